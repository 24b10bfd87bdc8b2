//! Error codes: the name, HTTP status and description of each.

use std::fmt;
use vestibule_engine::{Denial, Refusal};

macro_rules! codes {
    ($($status:literal $code:ident $name:literal $meaning:literal;)+) => {
        /// A machine-readable error code. Codes may be added but are never renamed.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum Code {
            $(#[doc = $meaning] $code,)+
        }

        impl Code {
            /// All codes.
            pub const ALL: &[Self] = &[$(Self::$code),+];

            /// The value of the `code` field.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$code => $name,)+ }
            }

            /// The HTTP status for this code.
            pub const fn status(self) -> u16 {
                match self { $(Self::$code => $status,)+ }
            }

            /// The description in the API reference.
            pub const fn meaning(self) -> &'static str {
                match self { $(Self::$code => $meaning,)+ }
            }
        }
    };
}

codes! {
    400 MalformedRequest "malformed_request" "It cannot be read. `field` names the member or parameter.";
    400 UnknownField "unknown_field" "There is no such member. `field` names it.";
    400 IdempotencyKeyRequired "idempotency_key_required" "This call needs an `Idempotency-Key`.";
    400 InvalidIdempotencyKey "invalid_idempotency_key"
        "The `Idempotency-Key` is not 1 to 255 printable ASCII characters, or is there twice.";
    400 UnauthorizedClient "unauthorized_client" "No such program may have people sign in, or be sent back to this address.";
    400 InvalidGrant "invalid_grant" "The code or refresh token is wrong, used, or over.";
    400 InvalidScope "invalid_scope" "The key does not have this scope.";
    400 UnsupportedGrantType "unsupported_grant_type" "There is no such `grant_type`.";
    400 InvalidNotice "invalid_notice" "It is not signed by the provider of this account, is too old, or cannot be read.";
    400 Refused "refused" "It is refused for a reason that has no code. The status tells more.";
    401 InvalidClient "invalid_client" "There is no such API key, or it has ended.";
    401 WrongCredentials "wrong_credentials" "The address, the password or the code is wrong.";
    401 SecondFactorRequired "second_factor_required" "This needs the `code` of an authenticator, or a passkey.";
    401 SessionOver "session_over" "The session has ended. Sign in again.";
    401 TokenRequired "token_required" "This call needs a token.";
    401 TokenExpired "token_expired" "The token has expired.";
    401 InvalidToken "invalid_token" "The token is not one of this cluster.";
    403 NotAdmitted "not_admitted" "Seats are only for those whose ticket was called and claimed.";
    403 WrongToken "wrong_token" "The token only opens a ticket, or another showtime.";
    403 WrongRole "wrong_role" "The token is not for this: somebody else's role is needed.";
    403 WrongOrganisation "wrong_organisation" "It belongs to another house.";
    403 SignInAgain "sign_in_again" "This needs a sign-in of the last ten minutes, with a second factor if there is one.";
    403 NotEligible "not_eligible" "This sale is not open to everybody. Its `entry` says what it asks for.";
    403 NoSuchInvitationCode "no_such_invitation_code" "The sale has no such invitation code.";
    403 OtherAddress "other_address" "It is for another address than the account has confirmed.";
    403 OrganisationClosed "organisation_closed" "The organisation is closed.";
    403 ForeignOrigin "foreign_origin" "A cookie came along, but not from a page of this site.";
    403 GuestsNotAllowed "guests_not_allowed" "This gateway takes no guests.";
    403 CodeRequired "code_required" "These seats are for those who have a code of the channel.";
    403 NoSuchCode "no_such_code" "The code opens nothing here, or its time is over.";
    403 NoPaymentProvider "no_payment_provider" "Nobody takes money here, and this costs something.";
    403 OnlyOperators "only_operators" "The nodes take this only from operators. `detail` names the command.";
    404 NoSuchShowtime "no_such_showtime" "There is no such showtime.";
    404 NoSuchTicket "no_such_ticket" "There is no such ticket, or it is somebody else's.";
    404 NoSuchHold "no_such_hold" "There is no such hold, or it is somebody else's.";
    404 NoSuchOrder "no_such_order" "There is no such order, or it is somebody else's.";
    404 NoSuchOrganisation "no_such_organisation" "There is no such organisation.";
    404 NoSuchVenue "no_such_venue" "There is no such venue.";
    404 NoSuchEvent "no_such_event" "There is no such event.";
    404 NoSuchEntry "no_such_entry" "There is no such entry of a waitlist.";
    404 NoSuchUser "no_such_user" "There is no such user.";
    404 NoSuchKey "no_such_key" "There is no such API key.";
    404 NoSuchNode "no_such_node" "There is no such node.";
    404 NoSuchGroup "no_such_group" "There is no such group.";
    404 NoSuchSink "no_such_sink" "There is no such sink.";
    404 NoSuchDelivery "no_such_delivery" "There is no such delivery, or it is no longer in the log.";
    404 NoSuchEndpoint "no_such_endpoint" "There is no such endpoint for webhooks.";
    409 NotLeased "not_leased" "Another relay serves the sink.";
    409 NotRelayed "not_relayed" "No relay sends this.";
    404 NoSuchSignIn "no_such_sign_in" "The link has been used, or has ended.";
    404 NoReceipt "no_receipt" "The ticket takes part in no draw so far.";
    404 NotFound "not_found" "There is nothing at this path.";
    404 NoDraw "no_draw" "Of a page: this line is not drawn.";
    405 MethodNotAllowed "method_not_allowed" "This path does not support this method.";
    408 BodyTooSlow "body_too_slow" "The body did not arrive in time. Nothing was done.";
    409 AlreadyExists "already_exists" "It exists already, with another content.";
    409 AlreadyUsed "already_used" "Somebody else has entered this sale with this code, address or sign-in.";
    409 HasPlace "has_place" "This person has a place in this line already.";
    409 AddressTaken "address_taken" "Another account has this address or sign-in.";
    409 LastAdmin "last_admin" "The last admin of an organisation cannot leave.";
    409 LastWay "last_way" "Nobody could sign in to the account any more.";
    409 InUse "in_use" "It is still in use.";
    409 SaleRejects "sale_rejects" "The method of this sale is `reject`: nobody gets in.";
    409 NoWaitlist "no_waitlist" "This sale has no waitlist.";
    409 BeaconMissing "beacon_missing" "The line waits for the public randomness of its draw.";
    409 SeatsFit "seats_fit" "Free seats are like this: hold them instead of waiting.";
    409 NoLine "no_line" "This sale has no line: hold seats right away.";
    409 WrongQueueState "wrong_queue_state" "The line is not in a state for this. `state` says in which it is.";
    409 QueueFull "queue_full" "The line takes no more people.";
    409 NotCalledYet "not_called_yet" "It is not the ticket's turn yet. `ahead` says how many come before.";
    409 SeatsUnavailable "seats_unavailable" "Somebody else has some of the seats. `seats` names them.";
    409 NoSeatsFit "no_seats_fit" "No free seats are like this.";
    409 AreaFull "area_full" "The area has only `available` places left.";
    409 HoldHasOrder "hold_has_order" "An order was made of the hold already.";
    409 HoldTotalReached "hold_total_reached" "The hold cannot be extended any further.";
    409 WrongOrderState "wrong_order_state" "The order is not in a state for this. `state` says in which it is.";
    409 TooFewNodes "too_few_nodes" "Too few active nodes would be left. Ask with `force=true` to do it all the same.";
    409 HoldIsOffer "hold_is_offer" "The hold is an offer of the waitlist, which is taken or left as it is.";
    409 PaymentInProgress "payment_in_progress" "Another payment of this order is under way.";
    409 SessionTotalReached "session_total_reached" "The time to choose seats cannot be extended any further.";
    409 DrawAnnounced "draw_announced"
        "The draw was announced for `opensAt`, which people trust. To draw earlier, change `opensAt`.";
    409 VenueTaken "venue_taken" "The venue has another show at that time. `showtimes` names it: say which take place.";
    409 ShowtimeCanceled "showtime_canceled" "The showtime was called off. Its buyers get their money back.";
    409 AlreadyOnSale "already_on_sale" "The showtime is on sale. Only its sale can be changed.";
    409 OpeningPassed "opening_passed" "The planned opening has passed. Plan another, or say `openNow`.";
    409 Replaced "replaced" "Another showtime has taken the place of this one. `showtimeId` names it.";
    409 CannotMove "cannot_move" "The showtime shares its group and has to stay there. `detail` says why.";
    409 NotDone "not_done" "The cluster could not do it. `detail` says why.";
    410 HoldGone "hold_gone" "The hold has ended. Its seats are free again.";
    410 TicketOver "ticket_over" "The ticket was given up, missed or used up.";
    410 SinkLapsed "sink_lapsed" "The sink fell behind, and events that it has not read are gone.";
    410 LinkOver "link_over" "Of a page: the link has ended.";
    412 VersionMismatch "version_mismatch" "Somebody else changed it first. `actual` is its version now.";
    412 HoldChanged "hold_changed" "Of a form: the hold has other seats than its page showed.";
    413 BodyTooLarge "body_too_large" "The body is longer than 1 MiB, or than 16 MiB for a venue.";
    413 CommandTooLarge "command_too_large" "It is longer than what the cluster can store at once.";
    415 NotAFile "not_a_file" "The file itself has to be the body, and not a part of a form.";
    415 NotAForm "not_a_form" "Of a form: it is not encoded as browsers do it.";
    422 WeakPassword "weak_password" "The password is too short, or too easy to guess. `reason` says which.";
    422 NoPicture "no_picture" "The file is no picture that can be used. `detail` says why.";
    422 IdempotencyKeyReused "idempotency_key_reused" "The key was used before with another body.";
    422 OutOfBounds "out_of_bounds" "A member is not allowed as it is. `field` names it.";
    422 NoSuchSeat "no_such_seat" "The venue has no such seat. `seats` names it.";
    422 NoSuchArea "no_such_area" "The venue has no such area.";
    422 MoreThanDue "more_than_due" "More money would go back than was paid. `due` says how much can.";
    422 TooManySeats "too_many_seats" "One hold takes no more than `max` seats.";
    422 BuyerLimit "buyer_limit" "One buyer can have no more than `max` seats of this showtime.";
    422 LeavesOrphan "leaves_orphan" "A single free seat would be left alone. `seats` names it.";
    422 PaymentIdReused "payment_id_reused" "The id of the payment was used before for something else.";
    422 AddressLimit "address_limit" "All orders with one e-mail address can have no more than `max` seats of this showtime.";
    422 NotHeld "not_held" "The hold does not have these seats.";
    422 NotInOrder "not_in_order" "The order does not have these places, or not any more.";
    422 SeatNamedTwice "seat_named_twice" "A seat is named more than once.";
    422 NeedNotStated "need_not_stated" "These seats are for people who need them. Say so with `accessible`.";
    422 NoSuchCategory "no_such_category" "The venue has no such price category.";
    422 PriceMissing "price_missing" "A price category has no price. `field` names it.";
    422 DraftIncomplete "draft_incomplete" "Something has to be said before it can be published. `field` names it.";
    422 UnknownTimeZone "unknown_time_zone" "There is no such time zone.";
    422 UnknownCard "unknown_card" "The payment provider does not know the card.";
    422 PaymentRefused "payment_refused" "The payment provider does not take this payment, such as so small an amount.";
    422 UnreadableFile "unreadable_file" "The file is no statement or payout list. `detail` says why. Nothing was booked.";
    422 InvalidPlan "invalid_plan" "The plan has mistakes. `problems` lists them.";
    422 WrongBeacon "wrong_beacon" "This is not what the source published for the round.";
    422 NothingChosen "nothing_chosen" "Of a form: no seat or order was chosen.";
    426 UpgradeRequired "upgrade_required" "This is a WebSocket.";
    429 TooManyRequests "too_many_requests" "Your address, or the owner of your token, has sent too many. Nothing was done.";
    429 TooManyTries "too_many_tries" "Too many passwords, codes or mails were tried for this address.";
    431 HeadTooLarge "head_too_large" "The address and headers are too long.";
    500 Internal "internal" "Something went wrong on our side.";
    503 NoGroups "no_groups" "The cluster has no group that could sell it.";
    503 AtCapacity "at_capacity" "The cluster keeps as much of this as it can.";
    503 Unavailable "unavailable" "It cannot be read just now.";
    503 NoLeader "no_leader" "The group has no leader just now. Nothing was done.";
    503 Overloaded "overloaded" "Too much is asked at once. Nothing was done.";
    503 OutcomeUnknown "outcome_unknown" "It may still happen. Repeat it with the same key to find out.";
    503 ProviderUnavailable "provider_unavailable" "The payment provider cannot be reached just now. Nothing was charged.";
    503 DiskFull "disk_full" "A disk of the cluster is full.";
    503 ShortOfMemory "short_of_memory"
        "The nodes have too little memory for new venues, drafts and shows. Nothing was done, and what is on sale sells on.";
    503 Upgrading "upgrading" "The cluster is being upgraded, and cannot do this yet.";
    503 NotReady "not_ready" "The gateway cannot serve yet. `detail` says why.";
    503 TooManyStreams "too_many_streams" "Too many streams are open. Ask every few seconds instead.";
    503 NoWayToNodes "no_way_to_nodes" "This gateway was not told how to look after the cluster.";
}

impl Code {
    /// Looks up a code by name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|code| code.as_str() == name)
    }

    /// Whether this is a server error (5xx). A retry may succeed.
    pub const fn is_server_error(self) -> bool {
        self.status() >= 500
    }

    /// Whether this is a 404: the resource does not exist or belongs to somebody else.
    pub const fn is_absence(self) -> bool {
        self.status() == 404
    }

    /// Maps an engine refusal to its code.
    pub const fn of(refusal: &Refusal) -> Self {
        match refusal {
            Refusal::RequestIdReused => Self::IdempotencyKeyReused,
            Refusal::OutOfBounds { .. } => Self::OutOfBounds,
            Refusal::NoSuchShowtime => Self::NoSuchShowtime,
            Refusal::NoSuchTicket => Self::NoSuchTicket,
            Refusal::NoSuchHold => Self::NoSuchHold,
            Refusal::HoldGone => Self::HoldGone,
            Refusal::NoSuchOrder => Self::NoSuchOrder,
            Refusal::NoSuchSeat(_) => Self::NoSuchSeat,
            Refusal::NoSuchArea(_) => Self::NoSuchArea,
            Refusal::NoSuchOrganisation => Self::NoSuchOrganisation,
            Refusal::NoSuchVenue => Self::NoSuchVenue,
            Refusal::NoSuchEvent => Self::NoSuchEvent,
            Refusal::NoSuchEntry => Self::NoSuchEntry,
            Refusal::NoSuchUser => Self::NoSuchUser,
            Refusal::NoSuchNode => Self::NoSuchNode,
            Refusal::NoSuchGroup => Self::NoSuchGroup,
            Refusal::NoSuchSink => Self::NoSuchSink,
            Refusal::NoSuchDelivery => Self::NoSuchDelivery,
            Refusal::NotLeased => Self::NotLeased,
            Refusal::NoSuchSignIn => Self::NoSuchSignIn,
            Refusal::AlreadyExists => Self::AlreadyExists,
            Refusal::VersionMismatch { .. } => Self::VersionMismatch,
            Refusal::NoGroups => Self::NoGroups,
            Refusal::InUse => Self::InUse,
            Refusal::SaleRejects => Self::SaleRejects,
            Refusal::NoWaitlist => Self::NoWaitlist,
            Refusal::BeaconMissing => Self::BeaconMissing,
            Refusal::SeatsFit => Self::SeatsFit,
            Refusal::MoreThanDue { .. } => Self::MoreThanDue,
            Refusal::NoLine => Self::NoLine,
            Refusal::WrongQueueState { .. } => Self::WrongQueueState,
            Refusal::QueueFull => Self::QueueFull,
            Refusal::NotCalledYet { .. } => Self::NotCalledYet,
            Refusal::TicketOver => Self::TicketOver,
            Refusal::NotAdmitted => Self::NotAdmitted,
            Refusal::TooManySeats { .. } => Self::TooManySeats,
            Refusal::BuyerLimit { .. } => Self::BuyerLimit,
            Refusal::SeatsUnavailable { .. } => Self::SeatsUnavailable,
            Refusal::LeavesOrphan { .. } => Self::LeavesOrphan,
            Refusal::NoSeatsFit => Self::NoSeatsFit,
            Refusal::AreaFull { .. } => Self::AreaFull,
            Refusal::HoldHasOrder => Self::HoldHasOrder,
            Refusal::HoldTotalReached => Self::HoldTotalReached,
            Refusal::WrongOrderState { .. } => Self::WrongOrderState,
            Refusal::PaymentIdReused => Self::PaymentIdReused,
            Refusal::AtCapacity { .. } => Self::AtCapacity,
            Refusal::SinkLapsed { .. } => Self::SinkLapsed,
            Refusal::TooFewNodes { .. } => Self::TooFewNodes,
            Refusal::HoldIsOffer => Self::HoldIsOffer,
            Refusal::PaymentInProgress { .. } => Self::PaymentInProgress,
            Refusal::SessionTotalReached => Self::SessionTotalReached,
            Refusal::AddressLimit { .. } => Self::AddressLimit,
            Refusal::DrawAnnounced { .. } => Self::DrawAnnounced,
            Refusal::VenueTaken => Self::VenueTaken,
            Refusal::ShowtimeCanceled => Self::ShowtimeCanceled,
            Refusal::Denied(denial) => match denial {
                Denial::Credentials => Self::WrongCredentials,
                Denial::SessionOver => Self::SessionOver,
                Denial::TooOften(_) => Self::TooManyTries,
                Denial::Taken => Self::AddressTaken,
                Denial::LastWay => Self::LastWay,
                Denial::LastAdmin => Self::LastAdmin,
                Denial::OtherAddress => Self::OtherAddress,
                Denial::Closed => Self::OrganisationClosed,
                Denial::NotEligible => Self::NotEligible,
                Denial::NoSuchCode => Self::NoSuchInvitationCode,
                Denial::Used => Self::AlreadyUsed,
                Denial::HasPlace => Self::HasPlace,
            },
        }
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_have_unique_names_and_error_statuses() {
        for &code in Code::ALL {
            assert_eq!(Code::named(code.as_str()), Some(code));
            assert_eq!(code.as_str().replace('_', ""), format!("{code:?}").to_lowercase());
            assert!((400..600).contains(&code.status()), "{code}");
        }
    }
}
