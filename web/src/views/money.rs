//! Payment pages for buyers, and finance pages for organisers.

use super::{CreditListView, Forms, Moment, Money, OrderLink, PageView, ReceiptJournalView};
use serde::Serialize;

/// The page of a payment in the sandbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SandboxPage {
    pub number: String,
    pub amount: Money,
    /// `open`, `bank` (the bank requests confirmation) or `over`.
    pub step: &'static str,
    /// The selected provider webhook behaviour.
    pub notices: String,
    pub refunds: String,
    /// The buyer's return URL.
    pub back_href: String,
}

impl PageView for SandboxPage {
    fn template(&self) -> &'static str {
        "sandbox.html"
    }
}

/// A payment's status, shown in a browser other than the buyer's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PaidElsewhere {
    pub number: String,
    /// `paid`, `pending` or `unpaid`.
    pub state: &'static str,
}

impl PageView for PaidElsewhere {
    fn template(&self) -> &'static str {
        "paid-elsewhere.html"
    }
}

/// An organisation's finance page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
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
    pub account: Option<ProviderAccount>,
    /// Why a file was refused.
    pub unreadable: Option<Unreadable>,
    /// The receipts in the ledger's date range, if there are any.
    pub receipts: Option<Box<ReceiptJournalView>>,
    /// The sums of all debts, for each currency.
    pub outstanding: Vec<Outstanding>,
    /// Whether a restore has paused refunds.
    pub are_refunds_paused: bool,
    /// The payments that no order has a record of.
    pub unmatched_payments: Vec<UnmatchedPaymentRow>,
    /// The oldest credits of bank statements that await a decision.
    pub credits: CreditListView,
    pub shortfalls: Vec<ShortfallRow>,
}

impl PageView for MoneyPage {
    fn template(&self) -> &'static str {
        "organiser/finance/ledger.html"
    }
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
    /// Whether the file does not give the fees of its payments.
    pub lacks_fees: bool,
    pub report: LineReportView,
}

impl PageView for PayoutPage {
    fn template(&self) -> &'static str {
        "organiser/finance/payout.html"
    }
}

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
        url: String,
    },
    /// The provider has not reported whether the buyer paid.
    Checking {
        url: String,
    },
    /// A bank has yet to confirm the payment.
    Pending,
    Transfer(Box<Invoice>),
}

/// Bank transfer instructions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Invoice {
    /// The values of `accountHolder`, `iban`, optionally `bic`, and `reference`. Empty if the organisation no longer
    /// has a bank account.
    pub fields: Vec<BankDetail>,
    /// The text of a QR code for banking apps.
    pub code: Option<String>,
    pub amount: Money,
    /// The amount received.
    pub arrived: Money,
    /// When the order was made.
    pub placed_at: Moment,
    /// The payment deadline.
    pub pay_by: Moment,
}

/// Why a file was refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Unreadable {
    /// The kind of file: `statement` or `payout`.
    pub of: &'static str,
    /// The suffix of the Fluent key `finance-file-`.
    pub why: String,
    /// The line number of the error or, if the file is too long, the maximum number of lines.
    pub line: u64,
    /// The name of the unreadable file, if that is in a ZIP archive.
    pub file: Option<String>,
}

/// The ledger for a date range.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LedgerPart {
    pub zone: String,
    /// The query string for the export links.
    pub query: String,
    /// Paid, refunded, withdrawn and net totals per payment method and currency. A method of `None` is the overall
    /// total.
    pub sums: Vec<LedgerSumRow>,
    /// The write-offs in each currency that has any. They are in none of the sums.
    pub written_off: Vec<Money>,
    /// The payment methods to filter by.
    pub methods: Vec<String>,
    /// The newest entries.
    pub rows: Vec<MoneyRow>,
    /// The total number of entries.
    pub count: u64,
}

/// A completed or attempted transaction.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MoneyRow {
    /// The booking time.
    pub at: Moment,
    /// When a ledger line was entered or imported, if that was on another day.
    pub recorded_at: Option<Moment>,
    /// The suffix of the Fluent key `money-kind-`.
    pub kind: &'static str,
    /// `open`, `pending`, `done`, `failed`, `ended` or `reversed`.
    pub state: &'static str,
    /// The payment method: a provider account's name, `transfer` or `cash`.
    pub method: String,
    pub amount: Money,
    pub order: OrderLink,
    /// The provider's or organisation's reference.
    pub reference: String,
}

/// An order with a refund due or a partial payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OwingRow {
    pub order: OrderLink,
    pub email: String,
    pub amount: Money,
    /// `by_hand`, `failed`, `pending`, `asked`, `unanswered`, `disputed` or `part`.
    pub state: &'static str,
}

/// The transactions and balances of one order, for organisers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderFinances {
    /// The transactions, oldest first.
    pub rows: Vec<MoneyRow>,
    /// Set for an unfulfilled bank transfer order.
    pub transfer: Option<AwaitedTransfer>,
    pub owes: Option<RefundDue>,
    /// The forms for recording transfers and refunds.
    pub forms: Forms,
}

/// A line of a payout list, or a ledger entry missing from the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PayoutRow {
    pub label: String,
    /// `same`, `differs`, `unknown`, `account` or `missing`.
    pub result: &'static str,
    pub theirs: Option<PayoutFileLine>,
    pub ours: Option<PayoutLedgerLine>,
}

/// A payment that no order has a record of.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnmatchedPaymentRow {
    /// The id that resolves it.
    pub id: String,
    /// The number of the order that it paid for.
    pub order_number: String,
    /// The provider's id.
    pub reference: String,
    /// When it began.
    pub at: Moment,
    pub amount: Money,
}

/// Money of one currency that an organisation has received but cannot count as its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Outstanding {
    /// Refunds that are not paid yet.
    pub refund_due: Money,
    /// Part payments of orders that await the rest.
    pub unallocated: Money,
    /// Shortfalls that were written off.
    pub written_off: Money,
}

impl Outstanding {
    /// Creates the amounts, with nothing written off.
    pub fn new(refund_due: Money, unallocated: Money) -> Self {
        let written_off = Money { amount: 0, currency: refund_due.currency.clone() };
        Self { refund_due, unallocated, written_off }
    }
}

/// An organisation's account with a payment provider.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ProviderAccount {
    pub name: String,
    pub is_test: bool,
}

/// An order with a shortfall.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShortfallRow {
    pub order: OrderLink,
    pub owed: Money,
    pub written_off: Money,
}

/// One of the details that a bank transfer needs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BankDetail {
    /// `accountHolder`, `iban`, `bic` or `reference`.
    pub name: &'static str,
    pub value: String,
}

/// The ledger's sums for one payment method and currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LedgerSumRow {
    /// `None` for the total.
    pub method: Option<String>,
    /// One amount for each column of the table.
    pub amounts: [Money; 4],
}

/// A bank transfer that has not arrived in full.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AwaitedTransfer {
    pub reference: String,
    pub outstanding: Money,
    pub pay_by: Moment,
}

/// A refund that is due.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RefundDue {
    pub amount: Money,
    /// As in [`OwingRow::state`].
    pub state: &'static str,
}

/// A line of the provider's payout file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PayoutFileLine {
    pub line: u64,
    pub amount: Money,
    pub fee: Money,
}

/// The line of the ledger that a payout is compared with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PayoutLedgerLine {
    pub order: OrderLink,
    pub amount: Money,
}

/// What became of each line of a statement or payout report.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct LineReportView {
    /// Whether the lines of a table are counted, and not entries.
    pub is_table: bool,
    /// The sum of `counts`.
    pub total: u64,
    /// Each result is the suffix of the Fluent key `file-line-`.
    pub counts: Vec<ResultCount>,
    /// The skipped lines that reference an order or may be a payment.
    pub skipped: Vec<SkippedLineRow>,
    /// The number of such lines that are not shown.
    pub more: u64,
    pub skipped_files: Vec<SkippedFileRow>,
}

/// A line that was not read as a payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SkippedLineRow {
    /// The name of the line's file, if that is in a ZIP archive.
    pub file: Option<String>,
    pub line: u64,
    /// The suffix of the Fluent key `file-line-`.
    pub reason: &'static str,
    pub text: String,
    pub orders: Vec<OrderLink>,
}

/// A file of a ZIP archive that was not read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SkippedFileRow {
    pub name: String,
    pub is_csv: bool,
}

/// How many of a file's lines have one result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ResultCount {
    pub result: &'static str,
    pub count: u64,
}
