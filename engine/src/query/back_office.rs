//! What organisers learn of a sale as a whole, and of what was done to an order.

use crate::{Millis, Money, Timestamp};
use serde::{Deserialize, Serialize};

/// How far buyers got, and how fast a showtime sold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Demand {
    /// Every ticket of the line, once; `None` in a sale without a line.
    pub line: Option<Funnel>,
    /// Buyers who ordered without a ticket and have not paid.
    pub direct_unpaid: FunnelStage,
    /// Buyers who ordered without a ticket and paid.
    pub direct_paid: u64,
    /// Seats and places that are free, held or sold. Blocked ones do not count.
    pub for_sale: u64,
    /// Those of them that are sold. Refunded places do not count, here and below.
    pub sold: u64,
    /// When the sale opened, or if that is not known, when the first places were ordered.
    pub opened_at: Option<Timestamp>,
    /// Places ordered within each of [`Demand::SPANS`] after the opening.
    pub sold_within: [u64; 3],
    /// When the order was placed with which each of [`Demand::PERCENTS`] of the places for sale was reached.
    pub reached_at: [Option<Timestamp>; 4],
    /// Money taken, in minor units.
    pub gross: i64,
    /// Money refunded or due for refund, in minor units.
    pub returned: i64,
}

impl Demand {
    /// Ten minutes, an hour, a day.
    pub const SPANS: [Millis; 3] = [Millis(600_000), Millis(3_600_000), Millis(86_400_000)];
    /// Shares of the places for sale.
    pub const PERCENTS: [u64; 4] = [25, 50, 90, 100];
}

/// The tickets of a line, each at the furthest stage that it has reached.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Funnel {
    /// Not called.
    pub queued: FunnelStage,
    /// Called, and not claimed.
    pub called: FunnelStage,
    /// Claimed, and nothing held.
    pub entered: FunnelStage,
    /// Held something, and ordered nothing. `None` if the line sold before its group recorded that: then they count as
    /// `entered`.
    pub chose: Option<FunnelStage>,
    /// Ordered, and not paid.
    pub ordered: FunnelStage,
    /// Paid, also if the money was refunded later.
    pub paid: u64,
}

/// Those who have reached a stage and not the next one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FunnelStage {
    /// They can still go on.
    pub still: u64,
    /// They have left, or their time ran out.
    pub gave_up: u64,
}

/// Something that an organiser did to an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderNote {
    /// When.
    pub at: Timestamp,
    /// What.
    pub change: OrderChanged,
}

/// What an organiser can do to an order. New variants go at the end: they are stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum OrderChanged {
    /// Made a refund.
    Refunded {
        /// How much; 0 for places that were free, or whose price was refunded before.
        amount: Money,
        /// Why, as it was typed.
        reason: String,
    },
    /// Changed the e-mail address.
    Readdressed {
        /// The address before.
        from: String,
    },
    /// Changed the buyer's name.
    Renamed {
        /// The name before, if there was one.
        from: Option<String>,
    },
    /// Had the tickets sent again.
    Resent {
        /// To this address.
        to: String,
    },
    /// Nothing that an organiser did: a mail has not arrived.
    Bounced {
        /// Where it was to go.
        address: String,
        /// What the mail server said.
        why: String,
    },
}
