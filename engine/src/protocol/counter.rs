//! Counter sales, seat exchanges and the cash-up. All commands need level 4. `docs/engine/pricing.md` has the rules.

use crate::{
    HoldId, LineId, Millis, Money, OrderId, OrganisationId, PaymentId, Quote, SeatChoice, ShowtimeId, TicketSelection,
    TicketTypeId, Timestamp, UserId,
};
use serde::{Deserialize, Serialize};

/// The payment method name for cash.
pub const BY_CASH: &str = "cash";

/// The payment method name for the organiser's own card terminal. No provider account can have this name.
pub const BY_TERMINAL: &str = "card terminal";

/// How long the counter holds a customer's seats.
pub const COUNTER_HOLD_TTL: Millis = Millis::from_secs(15 * 60);

/// How long after a counter sale it can be voided.
pub const VOID_PERIOD: Millis = Millis::from_secs(30 * 60);

/// The maximum number of counter entries of one order.
pub(crate) const COUNTER_ENTRIES_MAX: usize = 100;

/// The maximum number of lines of one order, including void ones.
pub(crate) const ORDER_LINES_MAX: usize = 1_000;

impl UserId {
    /// The upper half of every counter customer's id.
    const COUNTER: u64 = u64::from_be_bytes(*b"counter:");

    /// The id of an anonymous customer at the counter. Use a new random `number` for each customer.
    pub const fn counter_customer(number: u64) -> Self {
        Self((Self::COUNTER as u128) << 64 | number as u128)
    }

    /// Whether this is the id of a customer at the counter, and therefore whether an order was sold there.
    pub const fn is_counter_customer(self) -> bool {
        (self.0 >> 64) as u64 == Self::COUNTER
    }
}

/// How money changes hands at the counter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Tender {
    /// Cash.
    Cash,
    /// The organiser's card terminal, which the clerk operates separately.
    Terminal,
}

impl Tender {
    /// The payment method name in transactions and the ledger.
    pub const fn payment_method(self) -> &'static str {
        match self {
            Self::Cash => BY_CASH,
            Self::Terminal => BY_TERMINAL,
        }
    }
}

/// How a counter sale is paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CounterPayment {
    /// At once.
    Now(Tender),
    /// By bank transfer. The order stays unpaid until the transfer is recorded.
    Invoice {
        /// The deadline, within [`TRANSFER_DAYS_MAX`](crate::TRANSFER_DAYS_MAX) days.
        pay_by: Timestamp,
    },
    /// Not at all: every ticket is discounted to zero.
    Complimentary {
        /// 1 to 200 characters.
        reason: String,
    },
}

/// The payment method of a [`CounterEntry`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum CounterMethod {
    /// Money changed hands.
    Tender(Tender),
    /// The amount was invoiced, and is not in the drawer.
    Invoice,
    /// The tickets were free.
    Complimentary,
    /// An exchange whose difference was zero, was waived or is refunded later.
    NoPayment,
}

/// What a [`CounterEntry`] records.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum CounterEntryKind {
    /// A sale or, without tickets, the payment of an earlier order.
    Sale,
    /// A voided sale or, without tickets, a voided payment.
    Void,
    /// A seat exchange.
    Exchange,
    /// A refund that was paid out.
    Refund,
    /// A payout that a [counter-entry](crate::ReverseEntry) has cancelled. It names the clerk of the payout.
    Reversal,
}

/// One line of the cash-up. Entries are never changed or removed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterEntry {
    /// The time.
    pub at: Timestamp,
    /// The member of staff.
    pub clerk: UserId,
    /// The order.
    pub order: OrderId,
    /// Its showtime.
    pub showtime: ShowtimeId,
    /// What happened.
    pub kind: CounterEntryKind,
    /// The payment method.
    pub method: CounterMethod,
    /// The amount, positive if the organisation received or invoiced it.
    pub amount: Money,
    /// The change in the number of sold tickets.
    pub tickets: i32,
    /// The id that the command gave its payment or refund.
    pub payment: PaymentId,
}

/// What happened to an order at the counter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterHistory {
    /// The entries, oldest first.
    pub entries: Vec<CounterEntry>,
    /// The reason for complimentary tickets. Erasure clears it.
    pub reason: String,
    /// The deadline for voiding the sale or the last payment, if nothing else prevents that.
    pub voidable_until: Option<Timestamp>,
}

/// Selects an organisation's counter entries in one group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterFilter {
    /// The organisation.
    pub organisation: OrganisationId,
    /// The start of the period, inclusive.
    pub from: Timestamp,
    /// The end of the period, exclusive.
    pub until: Timestamp,
    /// The previous page's `next`.
    pub after: Option<CounterCursor>,
}

/// A position among an organisation's counter entries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct CounterCursor {
    pub(crate) at: Timestamp,
    pub(crate) order: u64,
    pub(crate) index: u32,
}

/// Counter entries, oldest first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterPage {
    /// The entries.
    pub entries: Vec<CounterEntry>,
    /// The cursor for the next page, which may be empty.
    pub next: Option<CounterCursor>,
}

/// Creates or changes a counter customer's hold. It ignores the queue, the gate, the buyer's limits and the closing
/// time. Named seats may be blocked. Returns [`Outcome::Held`](crate::Outcome::Held). To end the hold, use
/// [`ReleaseHold`](crate::ReleaseHold).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldAtCounter {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// A [counter customer](UserId::counter_customer).
    pub customer: UserId,
    /// The places to add.
    pub add: Option<SeatChoice>,
    /// The places to release. The hold must not end up empty.
    pub remove: Option<SeatChoice>,
    /// A sales channel whose seats a best-seat search may also use. A new hold belongs to this channel.
    pub channel: Option<String>,
}

/// Places an order for a counter customer's hold and, unless it is invoiced, completes it. Returns
/// [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SellAtCounter {
    /// The hold.
    pub hold: HoldId,
    /// Its owner.
    pub customer: UserId,
    /// The member of staff.
    pub clerk: UserId,
    /// The selection. Complimentary tickets use no promo code.
    pub selection: TicketSelection,
    /// The quoted total, also for complimentary tickets.
    pub expected_total: Money,
    /// How it is paid.
    pub payment: CounterPayment,
    /// A new id for the payment.
    pub payment_id: PaymentId,
    /// The customer's address. Without one, the order has [`ERASED_ADDRESS`](crate::ERASED_ADDRESS).
    pub email: Option<String>,
    /// The customer's name.
    pub name: Option<String>,
}

/// Undoes a counter sale: the money is paid back as it was taken, blocked seats are blocked again, and a promo code gets
/// its use back. From level 6, if the order's last entry is the payment of a reservation, only that payment is undone, and
/// the order awaits its money again. Idempotent. Returns [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VoidSale {
    /// The order.
    pub order: OrderId,
    /// The member of staff.
    pub clerk: UserId,
    /// A new id for the refund.
    pub refund_id: PaymentId,
}

/// Pays out money that an order is owed, like [`RecordOwnRefund`](crate::RecordOwnRefund), and enters it in the cash-up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundAtCounter {
    /// The order.
    pub order: OrderId,
    /// The member of staff.
    pub clerk: UserId,
    /// A new id for the refund.
    pub refund_id: PaymentId,
    /// The amount.
    pub amount: Money,
    /// How it is paid out.
    pub tender: Tender,
    /// A note, which may be empty.
    pub memo: String,
}

/// Tickets of an order, and the places that replace them. As a query: [`ShardAnswer::ExchangeQuote`](crate::ShardAnswer).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exchange {
    /// The order.
    pub order: OrderId,
    /// The 1 to 100 lines to void. The buyer must have them, unused.
    pub line_ids: Vec<LineId>,
    /// A counter hold in the same showtime.
    pub hold: HoldId,
    /// Its owner.
    pub customer: UserId,
    /// The types of the new places, as in [`TicketSelection::types`].
    pub types: Vec<(LineId, TicketTypeId)>,
}

/// The price of an exchange.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeQuote {
    /// The new lines. The order's promo code applies to them, and a complimentary order's are free.
    pub new: Quote,
    /// The price of the old lines.
    pub old: Money,
    /// Positive if the customer owes it. A negative difference never exceeds the money that the order has kept.
    pub difference: Money,
}

/// What happens to the difference of an exchange.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Settlement {
    /// It becomes due, like any refund. It must not be positive.
    Refund,
    /// It is taken or paid out at the counter.
    Now(Tender),
    /// No money moves: the new tickets cost what the old ones did.
    Waive,
}

/// Voids tickets of a completed order and adds new ones. The order's `total` stays the one it was placed with. Returns
/// [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeSeats {
    /// The tickets and places.
    pub exchange: Exchange,
    /// The member of staff.
    pub clerk: UserId,
    /// The quoted difference, also if it is waived.
    pub expected_difference: Money,
    /// What happens to it.
    pub settlement: Settlement,
    /// A new id for the payment or refund.
    pub payment_id: PaymentId,
}
