//! Error responses (RFC 9457 problem details), and the only conversion from service errors to responses.

use super::cache_control;
use crate::common::error::ServiceError;
use crate::common::limits::FixedLimit;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use serde_json::{Map, Value, json};
use vestibule_api::Code;
use vestibule_api::convert::time::time_text;
use vestibule_api::problem::ProblemBody;
use vestibule_api::words;
use vestibule_engine::{PricingRefusal, Refusal, ShowtimeId};

/// `Retry-After` when the nodes are low on memory. The condition lasts until an operator acts, so earlier retries only
/// add load.
const LOW_MEMORY_RETRY_SECS: u32 = 60;
/// The problem field that gives how long a group has been unresponsive. If it is present, waiting will not help.
pub(crate) const SILENT_SECONDS: &str = "silentSeconds";

/// An error response.
///
/// The edge middleware renders the body later, because it has the request id.
#[derive(Debug, Clone)]
pub(crate) struct Problem(Box<Parts>);

#[derive(Debug, Clone)]
struct Parts {
    status: StatusCode,
    code: Code,
    detail: String,
    members: Map<String, Value>,
    retry_after_secs: Option<u32>,
    replayed: bool,
}

impl Problem {
    pub(crate) fn new(code: Code, detail: impl Into<String>) -> Self {
        let status = StatusCode::from_u16(code.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let detail = detail.into();
        Self(Box::new(Parts { status, code, detail, members: Map::new(), retry_after_secs: None, replayed: false }))
    }

    /// The request cannot be read.
    pub(crate) fn malformed(detail: impl Into<String>) -> Self {
        Self::new(Code::MalformedRequest, detail)
    }

    /// Reports a bug. The cause is logged and is not shown to the client.
    pub(crate) fn internal(what: impl std::fmt::Display) -> Self {
        ServiceError::internal(what).into()
    }

    /// Overrides the code's default status, for requests rejected by hyper or axum.
    pub(crate) fn with_status(mut self, status: StatusCode) -> Self {
        self.0.status = status;
        self
    }

    /// Adds a member to the problem.
    pub(crate) fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.0.members.insert(name.to_owned(), value.into());
        self
    }

    /// Marks the problem as an idempotent replay.
    fn replayed(mut self, replayed: bool) -> Self {
        self.0.replayed = replayed;
        self
    }

    pub(crate) fn code(&self) -> Code {
        self.0.code
    }

    pub(crate) fn status(&self) -> StatusCode {
        self.0.status
    }

    /// Whether places were refused because their last entry day has ended.
    pub(crate) fn is_entry_ended(&self) -> bool {
        self.code() == Code::OutOfBounds && self.detail().contains(vestibule_engine::ENTRY_ENDED_REASON)
    }

    pub(crate) fn detail(&self) -> &str {
        &self.0.detail
    }

    /// One of the members that [`with`](Self::with) added.
    pub(crate) fn member(&self, name: &str) -> Option<&Value> {
        self.0.members.get(name)
    }

    /// The input field that the problem is about, as the API names it.
    pub(crate) fn field(&self) -> Option<&str> {
        self.member("field")?.as_str()
    }

    /// The `Retry-After` value, if a retry can help.
    pub(crate) fn retry_after_secs(&self) -> Option<u32> {
        self.0.retry_after_secs
    }

    /// Sets `Retry-After` on a 429 or 503 problem that has none yet.
    pub(crate) fn with_retry_after(mut self, secs: impl FnOnce() -> u32) -> Self {
        let is_transient = matches!(self.0.status, StatusCode::SERVICE_UNAVAILABLE | StatusCode::TOO_MANY_REQUESTS);
        if is_transient && self.0.retry_after_secs.is_none() {
            self.0.retry_after_secs = Some(secs());
        }
        self
    }

    /// The body as JSON, for the request with this id.
    pub(crate) fn body(&self, request_id: &str) -> String {
        let parts = &self.0;
        ProblemBody::new(parts.code, parts.status.as_u16(), &parts.detail, request_id).with_members(&parts.members)
    }

    /// The response with its body, for the request with this id.
    pub(crate) fn render(&self, request_id: &str) -> Response {
        let parts = &self.0;
        let mut response = (parts.status, self.body(request_id)).into_response();
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(cache_control::PRIVATE));
        if let Some(secs) = self.retry_after_secs() {
            headers.insert(header::RETRY_AFTER, HeaderValue::from(secs));
        }
        if parts.status == StatusCode::UNAUTHORIZED {
            headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        if parts.status == StatusCode::UPGRADE_REQUIRED {
            headers.insert(header::UPGRADE, HeaderValue::from_static("websocket"));
        }
        if parts.replayed {
            headers.insert("idempotency-replayed", HeaderValue::from_static("true"));
        }
        response
    }
}

impl From<ServiceError> for Problem {
    fn from(service_error: ServiceError) -> Self {
        let problem = Self::new(service_error.code(), service_error.to_string());
        match service_error {
            ServiceError::Refused { refusal, seats, replayed } => {
                with_refusal_fields(problem, refusal, seats).replayed(replayed)
            }
            ServiceError::InField { field, error: service_error } => Self::from(*service_error).with("field", field),
            ServiceError::CodeRequired | ServiceError::NoSuchCode => problem.with("field", "code"),
            ServiceError::LacksScope(scope) => problem.with("scope", scope.as_str()),
            ServiceError::NoTaxReceipt => problem.with("state", "completed"),
            ServiceError::NeedsMoneyScope(_) => problem.with("scope", "money"),
            ServiceError::WeakPassword(weakness) => problem.with("field", "password").with("reason", weakness.as_str()),
            ServiceError::OAuth(code, detail) => problem.with("error", code.as_str()).with("error_description", detail),
            ServiceError::Throttled(secs)
            | ServiceError::PromoCodesThrottled(secs)
            | ServiceError::AccessCodesThrottled(secs)
            | ServiceError::TransferRateLimited(secs) => problem.with_retry_after(|| secs),
            ServiceError::TestEmailLimit { retry_after_secs, .. } => problem.with_retry_after(|| retry_after_secs),
            ServiceError::ProofOfWorkRequired => problem.with_retry_after(|| 60),
            ServiceError::TooManySeats { max } => problem.with("max", max),
            ServiceError::DuplicateSeats { seats }
            | ServiceError::UnknownSeats { seats }
            | ServiceError::NeedNotStated { seats }
            | ServiceError::Occupied { seats }
            | ServiceError::SoldBefore { seats, .. } => problem.with("seats", seats),
            ServiceError::UnknownArea { area } => problem.with("area", area),
            ServiceError::UnknownTimeZone { .. } => problem.with("field", "timeZone"),
            ServiceError::PriceMissing { category } | ServiceError::UnknownCategory { category } => {
                problem.with("field", format!("prices.{category}"))
            }
            ServiceError::DraftIncomplete { field, .. } => problem.with("field", field),
            ServiceError::OnlyAccessible { replayed } => problem.with("onlyAccessible", true).replayed(replayed),
            ServiceError::SeatNotHeld { seats, replayed } => problem.with("seats", seats).replayed(replayed),
            ServiceError::AreaNotHeld { replayed } | ServiceError::NotInOrder { replayed } => {
                problem.replayed(replayed)
            }
            ServiceError::OpeningPassed(_) => problem.with("field", "sale.opensAt"),
            ServiceError::VenueTaken(others) => {
                let named =
                    |(id, at): (ShowtimeId, _)| json!({"showtimeId": id.to_string(), "startsAt": time_text(at)});
                problem.with("showtimes", others.into_iter().map(named).collect::<Vec<_>>())
            }
            ServiceError::Replaced { successor } => problem.with("showtimeId", successor.to_string()),
            ServiceError::UseCommand { command } => problem.with("command", command),
            ServiceError::TooFewNodes { left, .. } => problem.with("left", left),
            ServiceError::Cluster(_) if problem.code() == Code::ShortOfMemory => {
                problem.with_retry_after(|| LOW_MEMORY_RETRY_SECS)
            }
            ServiceError::Cluster(error) => match error.silent_for() {
                Some(silent) => problem.with(SILENT_SECONDS, silent.as_secs()),
                None => problem,
            },
            _ => problem,
        }
    }
}

/// Adds a refusal's data as problem fields. `seats` holds the labels of the affected seats.
fn with_refusal_fields(problem: Problem, refusal: Refusal, seats: Vec<String>) -> Problem {
    if let Some(limit) = FixedLimit::of(&refusal) {
        return problem.with("max", limit.max);
    }
    match refusal {
        Refusal::OutOfBounds { field, .. } => problem.with("field", field),
        Refusal::NoSuchSeat(_) | Refusal::SeatsUnavailable { .. } | Refusal::LeavesOrphan { .. } => {
            problem.with("seats", seats)
        }
        Refusal::VersionMismatch { expected, actual } => problem.with("expected", expected).with("actual", actual),
        Refusal::WrongQueueState { state, opens_at } => {
            problem.with("state", state.as_str()).with("opensAt", opens_at.map(time_text))
        }
        Refusal::NotCalledYet { ahead } => problem.with("ahead", ahead),
        Refusal::TooManySeats { max } => problem.with("max", max),
        Refusal::DrawAnnounced { opens_at } => problem.with("opensAt", time_text(opens_at)),
        Refusal::AddressLimit { max, taken } | Refusal::BuyerLimit { max, taken } => {
            problem.with("max", max).with("taken", taken)
        }
        Refusal::Pricing(PricingRefusal::TypeLimit { ticket_type, max }) => {
            problem.with("ticketType", ticket_type.0).with("max", max)
        }
        Refusal::Pricing(PricingRefusal::TypeNotAvailable(ticket_type)) => problem.with("ticketType", ticket_type.0),
        Refusal::Pricing(PricingRefusal::AmountChanged(amount)) => {
            let money = vestibule_web::views::Money { amount: amount.amount, currency: amount.currency.to_string() };
            let written = vestibule_web::Words::of(vestibule_web::Language::English).money_column(&money);
            Problem::new(problem.code(), format!("the amount has changed to {written}"))
                .with("amount", json!({"amount": amount.amount, "currency": amount.currency.to_string()}))
        }
        Refusal::Pricing(
            PricingRefusal::PromoCodeUnknown | PricingRefusal::PromoCodeExpired | PricingRefusal::PromoCodeUsedUp,
        ) => problem.with("field", "promoCode"),
        Refusal::TurnNotRestorable(obstacle) => problem.with("obstacle", words::TurnObstacle::from(obstacle).as_str()),
        Refusal::MoreThanDue { due } => problem.with("due", due),
        Refusal::AreaFull { available } | Refusal::CapReached { available } | Refusal::SeatsPromised { available } => {
            problem.with("available", available)
        }
        Refusal::WrongOrderState { state } => problem.with("state", state.as_str()),
        _ => problem,
    }
}

/// Marks an error response in another protocol's format, which must not be turned into a problem.
#[derive(Debug, Clone, Copy)]
pub(crate) struct OwnBody;

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let mut response = self.status().into_response();
        response.extensions_mut().insert(self);
        response
    }
}
