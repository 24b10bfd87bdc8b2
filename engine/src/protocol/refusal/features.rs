//! The refusals that belong to one feature.

use crate::{LineId, Money, TicketTypeId, Timestamp};
use serde::{Deserialize, Serialize};

/// The reason for an authentication or authorisation failure.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Denial {
    /// The password has changed since it was checked, or the code was used before.
    #[error("the password or the code is wrong")]
    Credentials,
    /// There is no such session.
    #[error("the session has ended")]
    SessionOver,
    /// Rate limited until the given time.
    #[error("there were too many tries")]
    TooOften(Timestamp),
    /// The address or login belongs to another account.
    #[error("another account has this address or sign-in")]
    Taken,
    /// The change would remove the account's last sign-in method.
    #[error("this is the only way to sign in")]
    LastSignInMethod,
    /// The change would leave the team without an admin.
    #[error("the last admin cannot leave: make somebody else an admin first")]
    LastAdmin,
    /// The invitation is for another address.
    #[error("the invitation is for another address")]
    OtherAddress,
    /// The organisation is closed.
    #[error("the organisation is closed")]
    Closed,
    /// The buyer does not meet the sale's requirements.
    #[error("this sale is not open to everybody")]
    NotEligible,
    /// The sale has no such invitation code.
    #[error("there is no such invitation code")]
    NoSuchCode,
    /// Another user has already qualified with this invitation code, email address or login.
    #[error("somebody else has used this for this sale")]
    Used,
    /// The person is in this queue under another id.
    #[error("this person has a place in this line already")]
    HasPlace,
    /// The buyer entered a shared code that has no orders left, or was removed.
    #[error("the shared access code has been used up")]
    SharedCodeUsedUp,
    /// Entry to a ballot ends at its draw.
    #[error("the ballot has been drawn, and takes no more entries")]
    BallotDrawn,
    /// A ballot takes entries only while a date is on sale.
    #[error("the ballot has no date on sale, and takes no entries")]
    BallotWithoutDates,
}

/// Why a sale cannot be voided, or seats cannot be exchanged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum CounterRefusal {
    /// The order was not sold at the counter.
    #[error("the order was not sold at the counter")]
    NotCounterSale,
    /// [`VOID_PERIOD`](crate::VOID_PERIOD) has passed.
    #[error("the sale is too old to be voided: refund it instead")]
    VoidPeriodOver,
    /// Money has moved, or tickets have changed, since the sale.
    #[error("the order has changed since the sale: refund it instead")]
    OrderChanged,
    /// The price of a ticket to be exchanged has been refunded.
    #[error("the ticket has been refunded")]
    TicketRefunded,
    /// A new seat was refunded from this order earlier.
    #[error("the seat was refunded from this order: sell it in a new order")]
    SeatRefundedBefore,
    /// The new seats cost more, so the difference must be paid or waived.
    #[error("the new seats cost more: take the difference or waive it")]
    DifferenceUnpaid,
}

/// Why a pass cannot be transferred or returned.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassRefusal {
    /// The order has no such line or transfer.
    NotFound,
    /// The pass is void or unpaid, or its showtime is cancelled.
    NotValid,
    /// Somebody else has the pass.
    NotHolder,
    /// A transfer of the pass is pending.
    TransferPending,
    /// The pass has admitted somebody.
    Used,
    /// The pass was sent [`TRANSFERS_PER_PASS_MAX`](crate::TRANSFERS_PER_PASS_MAX) times.
    TooManyTransfers,
    /// The recipient has accepted the transfer.
    TransferAccepted,
    /// The sender took the transfer back.
    TransferCancelled,
    /// The organiser does not allow returns.
    ReturnsNotAllowed,
    /// The deadline for returns has passed, or the showtime has begun.
    ReturnsClosed,
    /// Returns need demand on the waitlist, and there is none for this category.
    NobodyWaiting,
    /// The showtime's terms do not allow transfers, or not yet.
    TransfersNotAllowed,
}

impl std::fmt::Display for PassRefusal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::NotFound => "the order has no such ticket or transfer",
            Self::NotValid => "the ticket is not valid",
            Self::NotHolder => "the ticket was transferred to somebody else",
            Self::TransferPending => "a transfer of the ticket is pending",
            Self::Used => "the ticket has been scanned",
            Self::TooManyTransfers => "the ticket has been sent too often",
            Self::TransferAccepted => "the transfer has been accepted",
            Self::TransferCancelled => "the transfer was taken back",
            Self::ReturnsNotAllowed => "the organiser does not allow returns",
            Self::ReturnsClosed => "the deadline for returns has passed",
            Self::NobodyWaiting => "nobody on the waitlist wants this ticket",
            Self::TransfersNotAllowed => "the organiser does not allow transfers at this time",
        })
    }
}

/// Why a selection cannot be ordered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum PricingRefusal {
    /// The selection names a place that the hold does not have.
    #[error("the selection names a place that the hold does not have")]
    PlaceNotHeld(LineId),
    /// The type is unknown or retired, has no price in the place's category, or is not for this buyer.
    #[error("the ticket type is not available for this place")]
    TypeNotAvailable(TicketTypeId),
    /// The order has too many tickets of a type.
    #[error("an order can have at most {max} tickets of this type")]
    TypeLimit {
        /// The type.
        ticket_type: TicketTypeId,
        /// Its limit per order.
        max: u32,
    },
    /// A companion ticket has no wheelchair space of its own, or is for the wheelchair space itself.
    #[error("each companion ticket needs a separate wheelchair space in the same order")]
    CompanionNeedsWheelchairSpace,
    /// The showtime has no such promo code.
    #[error("the promo code is unknown")]
    PromoCodeUnknown,
    /// The promo code has ended.
    #[error("the promo code has expired")]
    PromoCodeExpired,
    /// The promo code has no uses left.
    #[error("the promo code has been used up")]
    PromoCodeUsedUp,
    /// The amount differs from the one that the buyer or the clerk saw.
    #[error("the amount has changed to {0}")]
    AmountChanged(Money),
}

/// Why staff cannot give a place its turn back. If several apply, the first is given.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum TurnObstacle {
    /// The round has ended. A turn that an exclusion has cost still returns while the tour sells, and in a ballot only
    /// if seats can be promised.
    #[error("the round has ended")]
    RoundEnded,
    /// The place waits, or has its turn now.
    #[error("the place has not ended")]
    NotEnded,
    /// Its owner is barred.
    #[error("the buyer is excluded: readmit them instead")]
    Excluded,
    /// Its owner has lost their access code, or has closed the account with which they entered a ballot.
    #[error("the buyer may no longer take part in the round")]
    NotEligible,
    /// Its owner has a turn in the round, or waits further ahead.
    #[error("the buyer has a better place in the round")]
    HasBetterPlace,
    /// Its owner gave it up and had another entry in the draw, so that they could choose the better of two draws.
    #[error("the buyer gave this place up, and had another entry in the draw")]
    HadOtherEntry,
    /// Its owner has as many tickets as the tour allows.
    #[error("the buyer has reached the ticket limit")]
    AtLimit,
    /// Its turn was given back [`RESTORED_TURNS_MAX`](crate::RESTORED_TURNS_MAX) times.
    #[error("the turn was given back too often")]
    TooOften,
}
