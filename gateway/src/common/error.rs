//! [`ServiceError`], the error type of every layer below the HTTP handlers.
//!
//! Each error has structured fields, a `Display` message and a public [`Code`]. `http/problem.rs` converts it to a
//! response.

use super::limits::FixedLimit;
use std::fmt::Display;
use vestibule_api::Code;
use vestibule_api::convert::time::time_text;
use vestibule_cluster::admin::AdminError;
use vestibule_cluster::{CallError, ProposeError};
use vestibule_engine::{GroupId, Outcome, Refusal, SeatIndex, ShowtimeId, Timestamp};

/// Why a service call failed.
///
/// `replayed` is set if the error comes from the stored reply to an earlier command with the same idempotency key.
#[derive(Debug, Clone, PartialEq, thiserror::Error)]
pub(crate) enum ServiceError {
    /// The engine refused the command, or would refuse it. `seats` holds the labels of the affected seats.
    #[error("{}", refusal_message(.refusal))]
    Refused { refusal: Refusal, seats: Vec<String>, replayed: bool },
    /// An error attributed to one input field.
    #[error("{error}")]
    InField { field: &'static str, error: Box<ServiceError> },

    // Authentication and authorisation.
    #[error(transparent)]
    Token(#[from] TokenError),
    #[error("{0}")]
    WrongToken(&'static str),
    #[error("{0}")]
    WrongRole(&'static str),
    #[error("this role or API key lacks the required scope {}", .0.as_str())]
    LacksScope(vestibule_api::rights::Scope),
    #[error("{0}: this needs the scope money")]
    NeedsMoneyScope(&'static str),
    #[error("the order has no receipt, because it was free or its showtime had no tax terms when it was paid")]
    NoTaxReceipt,
    #[error("the organiser shows the entry codes only shortly before the start")]
    CodesWithheld,
    #[error("second factor required: an authenticator (TOTP) code, a recovery code or a passkey")]
    SecondFactor,
    #[error("this requires a sign-in within the last ten minutes, with a second factor if the account has one")]
    SignInAgain,
    #[error(transparent)]
    WeakPassword(#[from] vestibule_auth::password::Weakness),
    #[error("there is no such API key")]
    NoSuchKey,
    /// A temporary error, because clients such as door scanners discard a key that is refused.
    #[error("this API key is suspended after a restore from a backup: an admin of the organisation must confirm it")]
    KeySuspended,
    /// An error with an OAuth 2 error code.
    #[error("{1}")]
    OAuth(Code, &'static str),
    #[error(transparent)]
    Busy(#[from] vestibule_auth::password::Busy),
    /// Throttled. Holds the number of seconds until a retry is allowed.
    #[error("too many attempts for this address")]
    Throttled(u32),
    /// Holds the number of seconds until a retry is allowed.
    #[error("too many passes of this order were sent in the last hour")]
    TransferRateLimited(u32),
    /// Holds the number of seconds until another code is allowed.
    #[error("this buyer, or guests at this address, have tried too many promo codes")]
    PromoCodesThrottled(u32),
    /// Holds the number of seconds until another code is allowed.
    #[error("this buyer has tried too many access codes")]
    AccessCodesThrottled(u32),
    #[error("many wrong access codes came from this address: send `altcha` with a solved challenge, or sign in")]
    ProofOfWorkRequired,
    #[error("an organisation can send {max} test emails an hour: wait, or use the preview")]
    TestEmailLimit { max: usize, retry_after_secs: u32 },
    #[error("this belongs to another organisation")]
    WrongOrganisation,
    #[error("{0}")]
    NotAdmitted(&'static str),
    #[error("seats in a channel require an access code")]
    CodeRequired,
    #[error("this code does not exist, or has expired")]
    NoSuchCode,
    #[error("the sale has no such personal access code")]
    NoSuchAccessCode,
    #[error("this link has already been used or has expired")]
    SignInLinkExpired,
    #[error("this link was replaced by a new one")]
    LinkReplaced,

    // Invalid input.
    #[error("an Idempotency-Key header is required, so that retries are safe")]
    IdempotencyKeyRequired,
    #[error("{0}")]
    Malformed(String),
    #[error("a request may name at most {max} seats")]
    TooManySeats { max: usize },
    #[error("a seat is named more than once")]
    DuplicateSeats { seats: Vec<String> },
    #[error("{} of the seats do not exist here", .seats.len())]
    UnknownSeats { seats: Vec<String> },
    #[error("there is no area called {area:?}")]
    UnknownArea { area: String },
    #[error("these seats are reserved for wheelchair users and their companions: set accessible to confirm the need")]
    NeedNotStated { seats: Vec<String> },
    #[error("unknown time zone {name:?}: expected an IANA name such as Europe/Vienna")]
    UnknownTimeZone { name: String },
    #[error("prices.{category}: every category needs a price")]
    PriceMissing { category: String },
    #[error("prices.{category}: the venue has no such category")]
    UnknownCategory { category: String },
    #[error("{field}: {reason}")]
    DraftIncomplete { field: String, reason: String },
    #[error("{0}")]
    WrongBeacon(String),
    #[error("the card is not known")]
    UnknownCard,
    #[error("the payment provider rejected this payment")]
    PaymentRefused,
    #[error("no such payment account or sandbox payment")]
    NoSuchAccount,
    #[error("invalid provider webhook: {0}")]
    InvalidWebhook(vestibule_payments::InvalidWebhook),
    #[error("the file cannot be used: {0}")]
    BadStatement(vestibule_payments::bank::statement::StatementError),
    #[error("invalid image: {0}")]
    InvalidImage(vestibule_picture::ImageError),

    // Conflicts with the current state.
    #[error("this ticket does not take part in a draw yet")]
    NoReceipt,
    #[error("only wheelchair spaces and companion seats are left: set accessible to request them")]
    OnlyAccessible { replayed: bool },
    #[error("the hold has expired, was released, or was bought")]
    HoldGone,
    #[error("the hold does not have this seat")]
    SeatNotHeld { seats: Vec<String>, replayed: bool },
    #[error("the hold has no places in this area")]
    AreaNotHeld { replayed: bool },
    #[error("the order does not have these places")]
    NotInOrder { replayed: bool },
    #[error("no payment provider is configured, so only free tickets are available")]
    NoPaymentProvider,
    /// The draft's opening time has passed. It would open immediately instead of as announced, and a draw would have no
    /// participants.
    #[error("{} has passed: plan another opening, or open now with openNow", time_text(*.0))]
    OpeningPassed(Timestamp),
    #[error("this showtime is on sale: change it with POST …/move, PATCH …/prices, PATCH …/sale or POST …/cancel")]
    AlreadyOnSale,
    #[error("the showtime has changed since you read it: read it again, and send the new ETag as If-Match")]
    ShowtimeChanged,
    /// Holds the overlapping showtimes and their start times.
    #[error(
        "the venue has another show at that time: name it in replaces if this one takes its place, or in alongside if both \
         take place"
    )]
    VenueTaken(Vec<(ShowtimeId, Timestamp)>),
    #[error("these seats were sold in {old}, which this showtime has replaced: refund or release them there")]
    SoldBefore { old: ShowtimeId, seats: Vec<String> },
    #[error("these seats were refunded while their guests were inside: release them first, once the guests have left")]
    Occupied { seats: Vec<String> },
    #[error(
        "{successor} has taken the place of this showtime, and sells its seats: \
         to exchange a ticket, sell the new seat there and refund the old one"
    )]
    Replaced { successor: ShowtimeId },
    #[error("this showtime cannot have a dedicated group: {0}")]
    CannotMove(&'static str),
    #[error("another request is booking bank statement lines: try again in a moment")]
    StatementInProgress,

    /// No relay has ever delivered this kind of message for the cluster.
    #[error("{0} is not set up here: the operator has to start a relay that sends it")]
    NotRelayed(&'static str),
    #[error("there is no such endpoint")]
    NoSuchEndpoint,
    #[error("there is no such room")]
    NoSuchRoom,
    #[error("there is no such tour")]
    NoSuchTour,

    // Cluster administration.
    #[error("this gateway is not configured to manage the cluster")]
    AdminNotConfigured,
    #[error("this gateway can view the cluster, but not change it: use `{command}`")]
    UseCommand { command: String },
    #[error("{0}")]
    OnlyOperators(String),
    #[error("{0}")]
    NoSuchNode(String),
    #[error("{reason}")]
    TooFewNodes { reason: String, left: u32 },
    #[error("{0}")]
    AdminFailed(String),

    // Server-side failures.
    #[error(transparent)]
    Cluster(CallError),
    #[error("{0}")]
    Unavailable(String),
    #[error("the payment provider did not respond")]
    ProviderTimeout,
    #[error("the payment provider cannot be reached just now")]
    ProviderUnavailable,
    #[error(
        "there are too many orders for one report (100,000 in an export, 200,000 guests or open amounts, or a million \
         of one showtime): narrow the filter, or page through GET /orders"
    )]
    TooManyOrders,
    #[error("too many open streams: poll every few seconds instead")]
    TooManyStreams,
    /// A bug: see [`ServiceError::internal`].
    #[error("something went wrong on our side")]
    Internal,
}

/// Why a token is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(crate) enum TokenError {
    #[error("the token is malformed")]
    Malformed,
    #[error("the token is signed with an unknown key")]
    UnknownKey,
    #[error("the signature of the token is not valid")]
    BadSignature,
    #[error("the token has expired")]
    Expired,
    #[error("the token is not valid yet")]
    NotYetValid,
    #[error("the token is for another service")]
    WrongAudience,
    #[error("the token is from another issuer")]
    UnknownIssuer,
    #[error("the token is signed with a key that was retired")]
    RetiredKey,
    #[error("the token's membership or API key is no longer valid")]
    Revoked,
    #[error("guests are not allowed here")]
    Guest,
}

impl ServiceError {
    /// Reports a bug. The cause is logged and is not shown to the client.
    pub(crate) fn internal(what: impl Display) -> Self {
        tracing::error!(event = "internal_error", %what, "internal error while handling a request");
        Self::Internal
    }

    /// Wraps an engine refusal. `names` maps seat ids to labels.
    pub(crate) fn refused(refusal: Refusal, names: Option<&SeatIndex>, replayed: bool) -> Self {
        let seats = match &refusal {
            Refusal::NoSuchSeat(seat) => std::slice::from_ref(seat),
            Refusal::SeatsUnavailable { seats } | Refusal::LeavesOrphan { seats } => seats,
            _ => &[],
        };
        let seats = seats.iter().filter_map(|&seat| names?.label(seat)).map(str::to_owned).collect();
        Self::Refused { refusal, seats, replayed }
    }

    /// Attributes this error to an input field.
    pub(crate) fn for_field(self, field: &'static str) -> Self {
        Self::InField { field, error: Box::new(self) }
    }

    /// The public problem code.
    pub(crate) fn code(&self) -> Code {
        match self {
            Self::Refused { refusal, .. } => code_of_refusal(refusal),
            Self::InField { error: service_error, .. } => service_error.code(),
            Self::Token(TokenError::Guest) => Code::GuestsNotAllowed,
            Self::Token(TokenError::Expired) => Code::TokenExpired,
            Self::Token(_) => Code::InvalidToken,
            Self::WrongToken(_) => Code::WrongToken,
            Self::WrongRole(_) | Self::LacksScope(_) | Self::NeedsMoneyScope(_) => Code::WrongRole,
            Self::NoTaxReceipt => Code::WrongOrderState,
            Self::CodesWithheld => Code::CodesWithheld,
            Self::SecondFactor => Code::SecondFactorRequired,
            Self::SignInAgain => Code::SignInAgain,
            Self::WeakPassword(_) => Code::WeakPassword,
            Self::NoSuchKey => Code::NoSuchKey,
            Self::KeySuspended => Code::KeySuspended,
            Self::OAuth(code, _) => *code,
            Self::Busy(_) => Code::Overloaded,
            Self::Throttled(_) | Self::PromoCodesThrottled(_) | Self::AccessCodesThrottled(_) => Code::TooManyTries,
            Self::ProofOfWorkRequired => Code::ProofOfWorkRequired,
            Self::TransferRateLimited(_) | Self::TestEmailLimit { .. } => Code::TooManyRequests,
            Self::WrongOrganisation => Code::WrongOrganisation,
            Self::NotAdmitted(_) => Code::NotAdmitted,
            Self::CodeRequired => Code::CodeRequired,
            Self::NoSuchCode => Code::NoSuchCode,
            Self::NoSuchAccessCode => Code::NoSuchAccessCode,
            Self::SignInLinkExpired => Code::NoSuchSignIn,
            Self::LinkReplaced => Code::LinkOver,
            Self::InvalidImage(_) => Code::NoPicture,
            Self::IdempotencyKeyRequired => Code::IdempotencyKeyRequired,
            Self::Malformed(_) => Code::MalformedRequest,
            Self::TooManySeats { .. } => Code::TooManySeats,
            Self::DuplicateSeats { .. } => Code::SeatNamedTwice,
            Self::UnknownSeats { .. } => Code::NoSuchSeat,
            Self::UnknownArea { .. } => Code::NoSuchArea,
            Self::NeedNotStated { .. } => Code::NeedNotStated,
            Self::UnknownTimeZone { .. } => Code::UnknownTimeZone,
            Self::PriceMissing { .. } => Code::PriceMissing,
            Self::UnknownCategory { .. } => Code::NoSuchCategory,
            Self::DraftIncomplete { .. } => Code::DraftIncomplete,
            Self::WrongBeacon(_) => Code::WrongBeacon,
            Self::UnknownCard => Code::UnknownCard,
            Self::PaymentRefused => Code::PaymentRefused,
            Self::NoSuchAccount | Self::NoSuchTour => Code::NotFound,
            Self::InvalidWebhook(_) => Code::InvalidNotice,
            Self::BadStatement(_) => Code::UnreadableFile,
            Self::ProviderUnavailable => Code::ProviderUnavailable,
            Self::NoReceipt => Code::NoReceipt,
            Self::OnlyAccessible { .. } => Code::NoSeatsFit,
            Self::HoldGone => Code::HoldGone,
            Self::SeatNotHeld { .. } | Self::AreaNotHeld { .. } => Code::NotHeld,
            Self::NotInOrder { .. } => Code::NotInOrder,
            Self::NoPaymentProvider => Code::NoPaymentProvider,
            Self::OpeningPassed(_) => Code::OpeningPassed,
            Self::AlreadyOnSale => Code::AlreadyOnSale,
            Self::ShowtimeChanged => Code::VersionMismatch,
            Self::VenueTaken(_) => Code::VenueTaken,
            Self::SoldBefore { .. } | Self::Occupied { .. } => Code::SeatsUnavailable,
            Self::Replaced { .. } => Code::Replaced,
            Self::CannotMove(_) => Code::CannotMove,
            Self::StatementInProgress => Code::Overloaded,
            Self::NotRelayed(_) => Code::NotRelayed,
            Self::NoSuchEndpoint => Code::NoSuchEndpoint,
            Self::NoSuchRoom => Code::NoSuchRoom,
            Self::AdminNotConfigured => Code::NoWayToNodes,
            Self::UseCommand { .. } | Self::OnlyOperators(_) => Code::OnlyOperators,
            Self::NoSuchNode(_) => Code::NoSuchNode,
            Self::TooFewNodes { .. } => Code::TooFewNodes,
            Self::AdminFailed(_) => Code::NotDone,
            Self::Cluster(error) => code_of_call(error),
            Self::Unavailable(_) => Code::Unavailable,
            Self::ProviderTimeout => Code::OutcomeUnknown,
            Self::TooManyOrders => Code::LimitReached,
            Self::TooManyStreams => Code::TooManyStreams,
            Self::Internal => Code::Internal,
        }
    }

    /// Whether the request was valid and failed on the server side.
    pub(crate) fn is_server_error(&self) -> bool {
        self.code().is_server_error()
    }

    /// Whether the resource does not exist or belongs to someone else.
    pub(crate) fn is_not_found(&self) -> bool {
        self.code().is_absence()
    }
}

impl From<Refusal> for ServiceError {
    fn from(refusal: Refusal) -> Self {
        Self::refused(refusal, None, false)
    }
}

impl From<vestibule_engine::Denial> for ServiceError {
    fn from(denial: vestibule_engine::Denial) -> Self {
        Refusal::from(denial).into()
    }
}

impl From<CallError> for ServiceError {
    fn from(error: CallError) -> Self {
        match error {
            CallError::Refused { refusal, replayed } => Self::refused(refusal, None, replayed),
            CallError::Bug(what) => Self::internal(what),
            error if code_of_call(&error) == Code::QueueFull => Refusal::QueueFull.into(),
            error => Self::Cluster(error),
        }
    }
}

impl From<vestibule_notifications::ComposeError> for ServiceError {
    fn from(error: vestibule_notifications::ComposeError) -> Self {
        match error {
            vestibule_notifications::ComposeError::Cluster(error) => error.into(),
            error => Self::internal(error),
        }
    }
}

impl From<AdminError> for ServiceError {
    fn from(error: AdminError) -> Self {
        let reason = error.to_string();
        match error {
            AdminError::Refused(refusal) => refusal.into(),
            AdminError::NotProposed(ProposeError::Forbidden(_)) => Self::OnlyOperators(reason),
            AdminError::NotProposed(error) => CallError::of_command(GroupId::DIRECTORY, error).into(),
            AdminError::NotRead(error) => CallError::from(error).into(),
            AdminError::NoSuchNode(_) => Self::NoSuchNode(reason),
            AdminError::TooFewNodes { left, .. } => Self::TooFewNodes { reason, left },
            AdminError::Failed(_) => Self::AdminFailed(reason),
            AdminError::Isolated(_) => Self::Unavailable(reason),
        }
    }
}

fn code_of_refusal(refusal: &Refusal) -> Code {
    if FixedLimit::of(refusal).is_some() { Code::LimitReached } else { Code::of(refusal) }
}

/// The code of a call to the cluster that failed.
pub(crate) fn code_of_call(error: &CallError) -> Code {
    match error {
        CallError::Refused { refusal, .. } => code_of_refusal(refusal),
        CallError::Unavailable(_) => Code::Unavailable,
        CallError::Upgrading => Code::Upgrading,
        CallError::NoLeader(_) => Code::NoLeader,
        CallError::Bug(_) => Code::Internal,
        CallError::Command(group, error) => match error {
            ProposeError::NoLeader(_) => Code::NoLeader,
            ProposeError::Overloaded(_) => Code::Overloaded,
            ProposeError::DiskFull(_) => Code::DiskFull,
            ProposeError::UnknownOutcome(_) => Code::OutcomeUnknown,
            ProposeError::TooLarge(_) => Code::CommandTooLarge,
            ProposeError::ShortOfMemory(_) if *group == GroupId::DIRECTORY => Code::ShortOfMemory,
            // Buyers see this as a full queue.
            ProposeError::ShortOfMemory(_) => Code::QueueFull,
            ProposeError::Forbidden(_) | ProposeError::Malformed(_) => Code::Internal,
        },
    }
}

/// The value of a field is not allowed.
pub(crate) fn out_of_bounds(field: &str, reason: impl Into<String>) -> ServiceError {
    Refusal::out_of_bounds(field, reason).into()
}

/// An internal error for an outcome that does not match its command.
pub(crate) fn unexpected(outcome: &Outcome) -> ServiceError {
    ServiceError::internal(format!("unexpected command outcome: {outcome:?}"))
}

pub(crate) fn no_such_event() -> ServiceError {
    Refusal::NoSuchEvent.into()
}

pub(crate) fn no_such_showtime() -> ServiceError {
    Refusal::NoSuchShowtime.into()
}

pub(crate) fn no_such_room() -> ServiceError {
    ServiceError::NoSuchRoom
}

pub(crate) fn no_such_ticket() -> ServiceError {
    Refusal::NoSuchTicket.into()
}

pub(crate) fn no_such_hold() -> ServiceError {
    Refusal::NoSuchHold.into()
}

pub(crate) fn no_such_order() -> ServiceError {
    Refusal::NoSuchOrder.into()
}

/// The message for a refusal whose remedy depends on the API, which the engine does not know.
const fn refusal_with_remedy(refusal: &Refusal) -> Option<&'static str> {
    Some(match refusal {
        Refusal::RequestIdReused => {
            "this Idempotency-Key was already used for a different request: use a new key for each new request"
        }
        Refusal::NotAdmitted => {
            "the buyer is not admitted: claim the queue ticket once it is called, and send the admissionToken as the \
             bearer token"
        }
        Refusal::WrongQueueState { state: vestibule_engine::QueueState::Scheduled, opens_at: None } => {
            "the queue has no opening time: the organiser must set sale.opensAt, or open it with POST …/queue/open"
        }
        Refusal::NoSeatsFit => {
            "no free seats match the request: ask for fewer or other seats, or hold standing places with area and quantity"
        }
        _ => return None,
    })
}

/// Formats a refusal, converting the engine's milliseconds for fields whose name ends in `Seconds`.
fn refusal_message(refusal: &Refusal) -> String {
    if let Some(message) = refusal_with_remedy(refusal) {
        return message.to_owned();
    }
    if let Some(limit) = FixedLimit::of(refusal) {
        return limit.message();
    }
    let Refusal::OutOfBounds { field, reason } = refusal else { return refusal.to_string() };
    // Other reasons are written in the API's units.
    if !field.ends_with("Seconds") || !reason.contains(" is not between ") {
        return refusal.to_string();
    }
    let in_seconds =
        |word: &str| word.parse().map_or_else(|_| word.to_owned(), |millis: u64| (millis / 1_000).to_string());
    let reason: Vec<String> = reason.split(' ').map(in_seconds).collect();
    Refusal::out_of_bounds(field, reason.join(" ")).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{Millis, Sale};

    #[test]
    fn bounds_are_reported_in_api_units() {
        let refused = |sale: Sale| ServiceError::from(sale.validate().expect_err("the sale is out of bounds"));
        let says = |sale| refused(sale).to_string();
        let hold = |secs| Sale { hold_ttl: Millis::from_secs(secs), ..Sale::default() };
        assert_eq!(says(hold(90_000)), "holdSeconds is out of bounds: 90000 is not between 1 and 86400");
        assert_eq!(says(hold(1_000)), "holdTotalSeconds is out of bounds: 900 is not between 1000 and 86400");
        let seats = Sale { seats_per_hold_max: 2_000, ..Sale::default() };
        assert_eq!(says(seats), "maxSeatsPerHold is out of bounds: 2000 is not between 1 and 100");
        let idle = ServiceError::from(Refusal::out_of_bounds("idleSeconds", "must be 60 to 3600"));
        assert_eq!(idle.to_string(), "idleSeconds is out of bounds: must be 60 to 3600");
    }
}
