//! Organisers' pages for orders: the list, refunds, and a single order.

mod timeline;

use super::{
    AuditEntryRow, BankDetail, CashUpRow, FormField, HoldItem, Moment, Money, OrderFinances, OrderReceiptsView,
    OrderStatusView, PageView, PagerView, PassRow, PricedItems, ShortLink, Show, SubmittedField, TypeCount,
};
use minijinja::{Value, value::Serde};
use serde::Serialize;
use std::collections::BTreeMap;

/// The order search page of an organisation.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct FoundOrders {
    pub search: Search,
    /// Shows to choose from.
    pub shows: Vec<Show>,
    /// The orders, the newest first.
    pub rows: Vec<FoundOrder>,
    pub next: Option<String>,
    /// The results of the refunds that were just made.
    pub outcomes: Vec<Outcome>,
    /// The number of orders on all pages.
    pub count: u64,
    /// Whether older orders may match, but are neither counted nor listed.
    pub is_cut: bool,
    /// The first day, as typed.
    pub from: String,
    /// The last day, as typed.
    pub to: String,
    /// Whether a day cannot be read, or the first is after the last.
    pub is_range_invalid: bool,
    /// `oldest`, `highest` or `lowest`. Any other value means the newest first.
    pub sort: String,
    pub zone: String,
    /// The URL of the list's first page.
    pub path: String,
    pub selection: OrderSelection,
}

impl PageView for FoundOrders {
    fn template(&self) -> &'static str {
        "organiser/orders.html"
    }
}

/// The confirmation page shown before a refund, since refunds cannot be reversed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RefundQuestion {
    /// The URL that the confirmation is posted to.
    pub action: String,
    /// The fields of the form, which are sent again with the confirmation.
    pub fields: Vec<SubmittedField>,
    /// The page to return to.
    pub back: String,
    /// One row for each order.
    pub rows: Vec<RefundRow>,
    /// The sum of all refunds. `None` if nothing can be refunded, or there are several currencies.
    pub total: Option<Money>,
    pub keeps_seats: bool,
}

impl PageView for RefundQuestion {
    fn template(&self) -> &'static str {
        "organiser/refund.html"
    }
}

/// The exclusion that bars the buyer of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BuyerExclusion {
    pub number: u16,
    pub at: Moment,
    pub reason: String,
    /// When it refunds the order, if that is still to come.
    pub refund_at: Option<Moment>,
}

/// The organiser's page for one order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrganiserOrder {
    pub order: String,
    /// The tour whose support page knows the buyer.
    pub tour: Option<String>,
    pub exclusion: Option<BuyerExclusion>,
    pub show: Show,
    pub address: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// The form field for changing the name.
    pub called: FormField,
    /// The form field for changing the email address.
    pub email: FormField,
    /// Its state.
    pub standing: OrderStatusView,
    /// The price of the whole order.
    pub total: Money,
    /// Its seats and places.
    pub items: Vec<HoldItem>,
    /// The refundable amount, if any.
    pub left: Option<Money>,
    /// The order's history, oldest first.
    pub history: Vec<OrderHistoryEntry>,
    /// The action that just succeeded.
    pub done: Option<OrderDone>,
    pub audit_entries: Vec<AuditEntryRow>,
    /// The changes made by organisers.
    pub notes: Vec<OrderNoteView>,
    /// The order's ticket types, promo code and entries at the counter.
    pub sale: OrderSale,
    /// The mail server's response, if the last email bounced.
    pub bounce: Option<String>,
    /// Whether the order has a ticket that the box office can exchange.
    pub can_exchange: bool,
    /// Whether the order is a counter sale that can still be voided.
    pub can_void: bool,
    /// Whether the cluster is still too old to replace the tickets when the address changes.
    pub keeps_readdressed_tickets: bool,
    /// Whether the tickets have no entry codes yet, so that they cannot be printed.
    pub withholds_codes: bool,
    /// When withheld codes appear.
    pub codes_at: Option<Moment>,
    /// Whether the tickets were just sent again.
    pub is_resent: bool,
    /// Whether a new email address was refused because it has too many tickets.
    pub is_over_email_limit: bool,
    /// Whether a refund was skipped because of an earlier one.
    pub is_refunded_before: bool,
    /// The order's transactions and balances.
    pub finances: Option<OrderFinances>,
    /// The IBANs that the order's transfers came from.
    pub payer_ibans: Vec<String>,
    /// While the order awaits a transfer: the account's `accountHolder`, `iban` and `bic`, with their values.
    pub payee: Vec<BankDetail>,
    /// The order's further debts, and the actions that correct its transactions.
    pub corrections: OrderCorrections,
    /// The seller's legal name, address and tax number, for the pro forma invoice.
    pub seller: Vec<String>,
    /// The order's places, in ranges.
    pub places: Vec<String>,
    /// The tickets, grouped by type and price.
    pub price_groups: Vec<ProFormaLine>,
    /// The marketing consent that the buyer gave.
    pub consent: Option<MarketingConsent>,
    /// The order's receipts, if it has or will get any.
    pub receipts: Option<Box<OrderReceiptsView>>,
    pub link: Option<ShortLink>,
    /// Whether the link was replaced just now.
    pub renewed: bool,
    /// The human-readable order number.
    pub number: String,
    /// The lines to show instead of the plain items.
    pub priced: Option<PricedItems>,
    pub passes: Vec<PassRow>,
}

impl PageView for OrganiserOrder {
    fn template(&self) -> &'static str {
        "organiser/order.html"
    }

    fn derived_list(&self, _: &str) -> Option<Value> {
        Some(Serde(&timeline::entries(self)).into())
    }
}

/// The list from which staff choose any performance as a filter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PerformanceChoices {
    pub choices: Vec<PerformanceChoice>,
    /// The orders of all performances.
    pub all_path: String,
    pub pager: Option<PagerView>,
}

impl PageView for PerformanceChoices {
    fn template(&self) -> &'static str {
        "organiser/choose-performance.html"
    }
}

/// The fields of the search, as they were typed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Search {
    /// Part of a name or address, a seat, or the id of an order.
    pub q: String,
    /// The showtime to filter by. Empty for all showtimes.
    pub showtime: String,
    /// The order state to filter by, using the API's name. Empty for all states.
    pub state: String,
}

/// An order in the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FoundOrder {
    pub order: String,
    pub show: Show,
    pub email: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// Its seats and places, row by row: `Stalls H 7, 9`.
    pub places: Vec<String>,
    /// Its state.
    pub standing: OrderStatusView,
    /// When the order was placed.
    pub placed_at: Moment,
    /// The price of the whole order.
    pub total: Money,
    pub number: String,
    pub payment_method: Option<String>,
}

/// The result for one order in a bulk refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Outcome {
    pub order: String,
    /// The API error code. `None` if the refund succeeded.
    pub problem: Option<String>,
    pub number: String,
}

/// The refund of one order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RefundRow {
    pub show: Show,
    pub email: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// The seats and places to refund, by row.
    pub places: Vec<String>,
    /// The amount; `None` if nothing can be refunded.
    pub amount: Option<Money>,
    /// How many of the tickets were scanned.
    pub scanned: usize,
    /// How many were transferred.
    pub transferred: usize,
    pub sending: Vec<PendingTransfer>,
}

/// An entry in the history of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderHistoryEntry {
    /// The event.
    pub what: OrderHistoryEvent,
    /// The time of the event, if known.
    pub at: Option<Moment>,
}

/// An event in an order's history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "fact", rename_all = "snake_case")]
pub enum OrderHistoryEvent {
    /// The buyer was admitted from the queue.
    CameIn {
        /// The queue position.
        place: u64,
    },
    /// The order was placed.
    Ordered {
        /// The channel through which its seats were held.
        channel: Option<String>,
    },
    Paid {
        amount: Money,
    },
    /// A payment failed.
    Declined {
        amount: Money,
    },
    /// A refund was paid.
    WentBack {
        amount: Money,
    },
    /// A refund failed.
    CameBack {
        amount: Money,
    },
    /// A refund is due, but not paid yet.
    Due {
        amount: Money,
    },
    /// Seats or standing places were returned.
    Returned {
        /// The seats and places, by row.
        places: Vec<String>,
    },
    /// The order was cancelled.
    Canceled,
    /// The order was not paid in time.
    Expired,
}

/// An action on an order, for the success message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderDone {
    Refund,
    Address,
    /// The link and the entry codes were replaced.
    Reissue,
}

impl OrderDone {
    /// All variants.
    pub const ALL: [Self; 3] = [Self::Refund, Self::Address, Self::Reissue];

    /// The name used in URLs.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Refund => "refund",
            Self::Address => "address",
            Self::Reissue => "reissue",
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PerformanceChoice {
    pub show: Show,
    pub path: String,
}

/// A ticket whose recipient has not accepted it yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PendingTransfer {
    pub email: String,
    pub places: Vec<String>,
}

/// The orders selected across the pages of a list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderSelection {
    /// The ids of all selected orders.
    pub ticked: Vec<String>,
    /// The selected orders that are on other pages.
    pub elsewhere: Vec<String>,
    /// Whether selecting another page could exceed the bulk refund limit.
    pub is_full: bool,
    /// The cursor of this page; empty for the first.
    pub cursor: String,
    /// The cursor of the next page; empty if there is none.
    pub next: String,
}

/// A change that an organiser made to an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderNoteView {
    /// `refunded`, `returned`, `readdressed`, `renamed` or `named`.
    pub what: String,
    /// The amount, for a refund.
    pub amount: Option<Money>,
    /// The reason for a refund, or the previous address or name.
    pub text: String,
    pub at: Moment,
    /// The number of order history entries that precede this note. At least 1.
    pub after: u64,
}

/// What staff need to correct an order's transactions.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderCorrections {
    /// The amounts owed in other currencies than that of [`OrderFinances::owes`].
    pub other_debts: Vec<Money>,
    /// For each of [`OrderFinances::rows`], its id if staff can reverse it.
    pub reversible: Vec<Option<String>>,
    /// If the provider's last refund failed: its reason, which may be empty.
    pub failure: Option<String>,
    /// Whether a provider knows any of the transactions.
    pub has_provider: bool,
    /// The outstanding amount, the shortfall, and what was written off.
    pub balance: Option<[Money; 3]>,
    /// The cash that the order has brought in so far, in minor units, from which further cash is rounded.
    pub cash_before: i64,
}

/// A buyer's marketing consent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct MarketingConsent {
    /// When it was given.
    pub given_at: Moment,
    /// The text to which the buyer agreed.
    pub text: String,
}

/// How an order was sold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderSale {
    /// The sale, exchanges and void at the counter, oldest first.
    pub entries: Vec<CashUpRow>,
    /// The reason for complimentary tickets.
    pub reason: String,
    /// The promo code that the order was placed with.
    pub promo_code: Option<String>,
    /// The number of valid tickets of each type other than the full price.
    pub ticket_types: Vec<TypeCount>,
    /// The number of tickets of each type, by seat id or standing area. The full price has an empty name.
    pub place_types: BTreeMap<String, BTreeMap<String, u64>>,
    /// Empty if the tickets of each standing area are alike.
    pub single_tickets: Vec<RefundableTicket>,
    /// Whether to show only the pro forma invoice, if the order awaits a bank transfer.
    pub shows_pro_forma: bool,
    /// The places that were given up in exchanges.
    pub exchanged: Vec<String>,
    /// Whether a clerk may pay out the refund that is due.
    pub is_payable_at_counter: bool,
}

/// Tickets of the same type and price on a pro forma invoice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ProFormaLine {
    pub quantity: usize,
    /// Empty for the full price.
    pub type_name: String,
    pub unit_price: Money,
    pub amount: Money,
}

/// A ticket that staff can choose to refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RefundableTicket {
    pub line_id: u32,
    pub price: Money,
    pub pass: crate::views::PassRow,
}
