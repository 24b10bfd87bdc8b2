//! Payment pages for buyers, and finance pages for organisers.

use super::{Forms, Moment, Money, OrderStatusView};
use serde::Serialize;

/// The payment methods offered besides the test cards.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PaymentOptions {
    /// Whether the provider has a hosted payment page.
    pub has_page: bool,
    /// Whether the provider is in test mode.
    pub is_test: bool,
    /// The deadline for a bank transfer, if offered.
    pub transfer_by: Option<Moment>,
}

/// The payment step that an unpaid order is waiting for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "what", rename_all = "snake_case")]
pub enum Awaited {
    /// The buyer is being redirected to the provider.
    Leaving {
        /// The URL of the provider's page.
        url: String,
    },
    /// The provider has not reported whether the buyer paid.
    Checking {
        /// The URL of the provider's page.
        url: String,
    },
    /// A bank has yet to confirm the payment.
    Pending,
    /// A bank transfer.
    Transfer(Box<Invoice>),
}

/// Bank transfer instructions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Invoice {
    /// The values of `accountHolder`, `iban`, optionally `bic`, and `reference`. Empty if the organisation no longer
    /// has a bank account.
    pub fields: Vec<(&'static str, String)>,
    /// The text of a QR code for banking apps.
    pub code: Option<String>,
    /// The outstanding amount.
    pub amount: Money,
    /// The amount received.
    pub arrived: Money,
    /// When the order was made.
    pub placed_at: Moment,
    /// The payment deadline.
    pub pay_by: Moment,
}

/// The page of a payment in the sandbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SandboxPage {
    /// The order number.
    pub number: String,
    /// The amount.
    pub amount: Money,
    /// `open`, `bank` (the bank requests confirmation) or `over`.
    pub step: &'static str,
    /// The selected provider webhook behaviour.
    pub notices: String,
    /// The selected refund behaviour.
    pub refunds: String,
    /// The buyer's return URL.
    pub back_href: String,
}

/// A payment's status, shown in a browser other than the buyer's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PaidElsewhere {
    /// The order number.
    pub number: String,
    /// `paid`, `pending` or `unpaid`.
    pub state: &'static str,
}

/// An organisation's finance page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MoneyPage {
    /// The ledger filter (`from`, `to`, `way`), the bank account and the two upload forms.
    pub forms: Forms,
    /// `None` if the date range is invalid.
    pub ledger: Option<LedgerPart>,
    /// A truncated list of the orders with an outstanding balance.
    pub owing: Vec<OwingRow>,
    /// The number of orders omitted from `owing`.
    pub owing_more: u64,
    /// The organisation id, for configuring its provider account.
    pub organisation: String,
    /// The name of the provider account, and whether it is in test mode.
    pub account: Option<(String, bool)>,
    /// Why a file was refused.
    pub unreadable: Option<Unreadable>,
}

/// Why a file was refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Unreadable {
    /// The kind of file: `statement` or `payout`.
    pub of: &'static str,
    /// The suffix of the Fluent key `money-file-`.
    pub why: String,
    /// The line number of the error or, if the file is too long, the maximum number of lines.
    pub line: u64,
}

/// The ledger for a date range.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LedgerPart {
    /// The time zone of the days.
    pub zone: String,
    /// The query string for the export links.
    pub query: String,
    /// Paid, refunded, withdrawn and net totals per payment method and currency. A method of `None` is the overall
    /// total.
    pub sums: Vec<(Option<String>, [Money; 4])>,
    /// The payment methods to filter by.
    pub ways: Vec<String>,
    /// The newest entries.
    pub rows: Vec<MoneyRow>,
    /// The total number of entries.
    pub count: u64,
}

/// A completed or attempted transaction.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MoneyRow {
    /// The time of the transaction.
    pub at: Moment,
    /// The suffix of the Fluent key `money-kind-`.
    pub kind: &'static str,
    /// `open`, `pending`, `done`, `failed`, `ended` or `reversed`.
    pub state: &'static str,
    /// The payment method: a provider account's name, `transfer` or `cash`.
    pub way: String,
    /// The amount.
    pub amount: Money,
    /// The order's id and number.
    pub order: (String, String),
    /// The provider's or organisation's reference.
    pub reference: String,
}

/// An order with a refund due or a partial payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OwingRow {
    /// The order's id and number.
    pub order: (String, String),
    /// The buyer's email address.
    pub email: String,
    /// The amount.
    pub amount: Money,
    /// `by_hand`, `failed`, `pending`, `asked`, `unanswered`, `disputed` or `part`.
    pub state: &'static str,
}

/// The transactions and balances of one order, for organisers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderFinances {
    /// The transactions, oldest first.
    pub rows: Vec<MoneyRow>,
    /// For an unfulfilled bank transfer order: the reference, outstanding amount and deadline.
    pub transfer: Option<(String, Money, Moment)>,
    /// If a refund is due: its amount and state, as in [`OwingRow::state`].
    pub owes: Option<(Money, &'static str)>,
    /// The forms for recording transfers and refunds.
    pub forms: Forms,
}

/// The result of a bank statement import.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatementPage {
    /// How many lines have each result.
    pub counts: Vec<(&'static str, u64)>,
    /// The lines to display, starting with those that need manual review.
    pub rows: Vec<StatementRow>,
    /// The number of lines that are not shown.
    pub more: u64,
    /// The number of lines that are not incoming payments.
    pub others: u64,
}

/// A line of a bank statement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct StatementRow {
    /// The bank's booking date.
    pub day: Moment,
    /// The amount.
    pub amount: Money,
    /// The payer's name.
    pub payer: String,
    /// The remittance text.
    pub text: String,
    /// The suffix of the Fluent key `statement-`.
    pub result: &'static str,
    /// The matched order's id and number.
    pub order: Option<(String, String)>,
    /// The statement line as encoded by the gateway, if it is not booked yet. The form sends this value back unchanged.
    pub carried: String,
    /// A rejected order number entered for this line.
    pub refused: Option<String>,
    /// The buyer, total and state of a manually matched order, for confirmation before booking.
    pub buyer: Option<(String, Money, OrderStatusView)>,
}

/// A provider's payout list, reconciled with the ledger.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PayoutPage {
    /// Gross, fees and net, for each currency.
    pub sums: Vec<[Money; 3]>,
    /// The number of unmatched lines on either side.
    pub differences: u64,
    /// The lines to display, starting with the differences.
    pub rows: Vec<PayoutRow>,
    /// The number of lines that are not shown.
    pub more: u64,
}

/// A line of a payout list, or a ledger entry missing from the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PayoutRow {
    /// The provider's label.
    pub label: String,
    /// `same`, `differs`, `unknown`, `account` or `missing`.
    pub result: &'static str,
    /// The line number, amount and fee in the file.
    pub theirs: Option<(u64, Money, Money)>,
    /// The order's id and number, and the amount in the ledger.
    pub ours: Option<((String, String), Money)>,
}
