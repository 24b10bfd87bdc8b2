//! Back-office views: sales statistics and the change history of an order.

use crate::{Millis, Money, Timestamp};
use serde::{Deserialize, Serialize};

/// A showtime's conversion funnel and sales velocity.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Demand {
    /// The funnel, which counts every queue ticket once. `None` for a sale without a queue.
    pub line: Option<Funnel>,
    /// Buyers who ordered without a queue ticket and have not paid.
    pub direct_unpaid: FunnelStage,
    /// Buyers who ordered without a queue ticket and paid.
    pub direct_paid: u64,
    /// Seats and places that are free, held or sold. Blocked ones do not count.
    pub for_sale: u64,
    /// The number of seats and standing places sold. This and the following counts exclude refunded ones.
    pub sold: u64,
    /// When the sale opened, or if that is not known, when the first places were ordered.
    pub opened_at: Option<Timestamp>,
    /// Places ordered within each of [`Demand::SPANS`] after the opening.
    pub sold_within: [u64; 3],
    /// When sales reached each of [`Demand::PERCENTS`] of the places for sale, by order time.
    pub reached_at: [Option<Timestamp>; 4],
    /// Money taken, in minor units.
    pub gross: i64,
    /// Money refunded or due for refund, in minor units.
    pub returned: i64,
}

impl Demand {
    /// The periods for `sold_within`: ten minutes, an hour and a day.
    pub const SPANS: [Millis; 3] = [Millis(600_000), Millis(3_600_000), Millis(86_400_000)];
    /// The milestones for `reached_at`, as percentages of the places for sale.
    pub const PERCENTS: [u64; 4] = [25, 50, 90, 100];
}

/// The tickets of a queue, each at the furthest stage that it has reached.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Funnel {
    /// Buyers who have not been called.
    pub queued: FunnelStage,
    /// Buyers who were called but have not claimed admission.
    pub called: FunnelStage,
    /// Buyers who were admitted but have not held seats.
    pub entered: FunnelStage,
    /// Buyers who held seats but placed no order. `None` if the sale predates tracking of this stage; such buyers count
    /// as `entered`.
    pub chose: Option<FunnelStage>,
    /// Buyers who ordered but have not paid.
    pub ordered: FunnelStage,
    /// Buyers who paid, including those refunded later.
    pub paid: u64,
}

/// The buyers who reached a funnel stage but not the next.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FunnelStage {
    /// Buyers who can still proceed.
    pub still: u64,
    /// Buyers who left or timed out.
    pub gave_up: u64,
}

/// An entry in an order's change history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderNote {
    /// The time.
    pub at: Timestamp,
    /// The change.
    pub change: OrderChanged,
}

/// A change to an order. Variants are stored by position, so new ones go at the end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum OrderChanged {
    /// A refund was issued.
    Refunded {
        /// The amount. It is 0 for places that cost nothing or were already refunded.
        amount: Money,
        /// The reason as entered.
        reason: String,
    },
    /// The email address was changed.
    Readdressed {
        /// The previous address.
        from: String,
    },
    /// The buyer's name was changed.
    Renamed {
        /// The previous name, if any.
        from: Option<String>,
    },
    /// The tickets were resent.
    Resent {
        /// The recipient.
        to: String,
    },
    /// An email bounced. This is not an organiser's action.
    Bounced {
        /// The recipient.
        address: String,
        /// The mail server's response.
        why: String,
    },
}
