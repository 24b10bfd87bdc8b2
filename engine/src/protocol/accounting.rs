//! What an order owes, what staff gave away, and the stored content of documents. All of this needs level 5 or later.

use crate::{
    BillingAddress, CounterEntry, CounterEntryKind, Invoice, LineId, Money, OrderId, PaymentId, TaxRate, Tender,
    TicketTypeId, Timestamp, UserId,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum length of a note on a tax exemption, in characters.
pub const EXEMPTION_NOTE_LEN_MAX: usize = 200;
/// How often the ticket types of a showtime with orders can change their name or condition.
pub(crate) const FORMER_TICKET_TYPES_MAX: usize = 200;

/// Changes an order's balance or invoice. Returns [`Outcome::Ordered`](crate::Outcome::Ordered), unless the amendment
/// names another command.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AmendOrder {
    /// The order.
    pub order: OrderId,
    /// The change.
    pub amendment: OrderAmendment,
}

/// The change that [`AmendOrder`] makes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OrderAmendment {
    /// Like [`ReverseEntry`](crate::ReverseEntry) with this entry, memo and deadline, for a transfer that the bank has
    /// recalled. The part that was already paid back becomes the order's shortfall.
    Recall(PaymentId, String, Timestamp),
    /// A clerk takes the [outstanding amount](OrderAccount::outstanding), which must be this one, under a new payment id.
    PayAtCounter(UserId, PaymentId, Tender, Money),
    /// Writes off the shortfall, which must be this amount.
    WriteOff(Money),
    /// Like [`SetBillingAddress`](crate::SetBillingAddress), but also stores the fields of the address.
    BillingAddress(BillingAddress, PostalAddress),
    /// This exchange of the same order, unless it raises the [counter outflow](OrderAccount::counter_outflow) above the limit.
    Exchange(Box<crate::ExchangeSeats>, i64),
    /// Like [`RenewLink`](crate::RenewLink), gives the unused passes that the buyer holds new entry codes, and emails them.
    RenewLinkAndCodes,
    /// Like `Exchange`, and also unless it raises the order's [reductions](CounterAccount::reduced) above the second
    /// limit. Needs level 6.
    ExchangeWithReductionLimit(Box<crate::ExchangeSeats>, i64, i64),
}

impl OrderAmendment {
    pub(crate) const fn is_level_6(&self) -> bool {
        matches!(self, Self::ExchangeWithReductionLimit(..))
    }
}

/// A shortfall that staff have given up on. Its order's `captured` still includes the amount.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriteOff {
    /// The order.
    pub order: OrderId,
    /// The time.
    pub at: Timestamp,
    /// The amount, in minor units.
    pub amount: i64,
}

/// What an order's counter entries record from level 6, in minor units.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterAccount {
    /// The order.
    pub order: OrderId,
    /// The cash that the order has brought into the drawer, before rounding. It is 0 below level 6.
    pub cash: i64,
    /// The details of the entries that have any, by their payment id and kind.
    pub entries: BTreeMap<(PaymentId, CounterEntryKind), EntryDetails>,
}

/// The details of one counter entry, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntryDetails {
    /// What ticket types and a promo code took off the prices that everybody pays. Free tickets count as
    /// [given away](OrderAccount::given_away) instead.
    pub reduced: i64,
    /// For a cash entry, the order's [cash](CounterAccount::cash) before it. Rounding the order's total instead of each
    /// entry keeps the differences from adding up.
    pub cash_before: i64,
}

impl CounterAccount {
    /// The subject of the `AtCapacity` refusal of an exchange above the limit on reductions.
    pub const LIMIT_NAME: &str = "reductions of the order";

    /// The details of one of the order's entries.
    pub fn details_of(&self, entry: &CounterEntry) -> EntryDetails {
        self.entries.get(&(entry.payment, entry.kind)).copied().unwrap_or_default()
    }

    /// The reductions of all entries.
    pub fn reduced(&self) -> i64 {
        self.entries.values().fold(0, |sum, it| sum.saturating_add(it.reduced))
    }
}

/// A postal address in fields.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostalAddress {
    /// The street and number, or the post office box.
    pub line1: String,
    /// The optional second line.
    pub line2: String,
    /// The postal code, if the country has them.
    pub postal_code: String,
    /// The town or city.
    pub city: String,
    /// The ISO 3166-1 alpha-2 code.
    pub country: String,
}

/// An order's debts, waivers and refunds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderAccount {
    /// The order.
    pub order: OrderId,
    /// The rest of an unpaid order's total, plus the shortfall.
    pub outstanding: Money,
    /// Money that the buyer got back twice, through a refund and a recall, and still owes.
    pub shortfall: Money,
    /// The shortfall that was written off.
    pub written_off: Money,
    /// What was waived or given away, in minor units, by the payment id of the counter entry.
    pub given_away: BTreeMap<PaymentId, i64>,
    /// The amount of each of the first 100 refunds, with the lines that it took back. Empty after one refund of everything.
    pub refunds: Vec<(i64, Vec<LineId>)>,
    /// What the buyer's own returns have made due, in minor units.
    pub returned: i64,
    /// The waived differences that the customer would have got back, like `given_away`.
    pub retained: BTreeMap<PaymentId, i64>,
    /// When the buyer gave marketing consent, and to which text.
    pub consent: Option<(Timestamp, String)>,
    /// The places that the order had when its showtime was cancelled.
    pub cancelled_places: Option<crate::Places>,
}

impl OrderAccount {
    /// The subject of the `AtCapacity` refusal of an [`OrderAmendment::Exchange`] above its limit.
    pub const LIMIT_NAME: &str = "payouts and waivers of the order";

    /// What was waived, given away, returned by the buyer, or refunded without taking a ticket back, in minor units.
    pub fn counter_outflow(&self) -> i64 {
        let refunds = self.refunds.iter().filter(|it| it.1.is_empty()).map(|it| &it.0);
        let waived = self.given_away.values().chain(self.retained.values());
        waived.chain(refunds).fold(self.returned, |sum, it| sum.saturating_add(*it))
    }
}

/// What a showtime's documents say besides their amounts and terms.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DocumentDetails {
    /// The event's title.
    pub title: String,
    /// The date of supply.
    pub starts_at: Timestamp,
    /// The venue's name.
    pub venue: String,
    /// The venue's city.
    pub city: String,
    /// The time zone of `starts_at`.
    pub venue_zone: Option<String>,
    /// The time zone of the date of issue.
    pub issue_zone: Option<String>,
    /// Why lines at rate 0 are exempt.
    pub exemption_note: String,
    /// The fields of the seller's address.
    pub seller_address: Option<PostalAddress>,
}

/// The stored content of one receipt or credit note.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DocumentContent {
    /// `None` if the showtime has not changed since before level 5, so that its current details apply.
    pub details: Option<DocumentDetails>,
    /// The buyer's address on this document.
    pub invoice: Option<Invoice>,
    /// Its fields.
    pub buyer_address: Option<PostalAddress>,
    /// When the money arrived, if that was before the document was issued.
    pub paid_at: Option<Timestamp>,
}

/// Which tickets of an order a promo code applies to.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PromoLimits {
    /// How many tickets get the discount or the unlocked type. A discount goes to the dearest ones.
    pub tickets_max: Option<u32>,
    /// The types that get no discount.
    pub excluded_types: BTreeSet<TicketTypeId>,
}

/// A showtime's pricing settings that [`PricingOptions`](crate::PricingOptions) lacks.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PricingDetails {
    /// The limits of the promo codes that have any.
    pub promo_limits: BTreeMap<String, PromoLimits>,
    /// The showtime's own tax rate and exemption note.
    pub own_tax: Option<(TaxRate, String)>,
    /// The details of new documents.
    pub documents: Option<DocumentDetails>,
    /// The former names and conditions of ticket types. In a [`ListedPass`](crate::ListedPass), their ids follow
    /// [`TICKET_TYPES_MAX`](crate::TICKET_TYPES_MAX).
    pub former_types: Vec<(String, String)>,
    /// Phases, limits of ticket types and entry windows.
    pub options: crate::ShowtimeOptions,
    /// The end of the last entry window that has passed in log time. Guests who entered before it count as outside.
    pub presence_since: Option<Timestamp>,
}

/// What a page of a group's recent orders needs from payment providers.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderUse {
    /// The payment methods and accounts of the orders that are not fully refunded.
    pub methods: BTreeSet<String>,
    /// The orders with a dispute that the seller has not won.
    pub disputed: Vec<OrderId>,
    /// The cursor for the next page.
    pub next: Option<u64>,
}

/// What a cancellation leaves to staff, for a page of the showtime's orders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancellationTasks {
    /// The orders without an email address that have tickets or are owed money.
    pub unreachable: Vec<OrderId>,
    /// What staff must pay out in cash, by terminal and by bank transfer, in minor units.
    pub payouts: [i64; 3],
    /// The cursor for the next page.
    pub next: Option<u64>,
}
