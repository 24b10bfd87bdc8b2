//! Money on its way, for buyers and for the house.

use super::{Forms, Moment, Money, OrderStatusView};
use serde::Serialize;

/// How a buyer can pay, besides the test cards.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PaymentOptions {
    /// Whether the provider has a page.
    pub has_page: bool,
    /// Whether it moves no real money.
    pub is_test: bool,
    /// Until when the order would wait for a transfer, if one is offered.
    pub transfer_by: Option<Moment>,
}

/// What an order that is not paid waits for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "what", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Awaited {
    /// The buyer is sent to the provider now.
    Leaving {
        /// The address of its page.
        url: String,
    },
    /// The provider does not say whether the buyer has paid.
    Checking {
        /// The address of its page.
        url: String,
    },
    /// A bank has yet to confirm the payment.
    Pending,
    /// A bank transfer.
    Transfer(Box<Invoice>),
}

/// What a buyer has to transfer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Invoice {
    /// `accountHolder`, `iban`, perhaps `bic`, and `reference`, each with its text. Empty if the house has no account any more.
    pub fields: Vec<(&'static str, String)>,
    /// The text of a QR code for banking apps.
    pub code: Option<String>,
    /// What is missing.
    pub amount: Money,
    /// What has arrived.
    pub arrived: Money,
    /// When the order was made.
    pub placed_at: Moment,
    /// Until when it waits.
    pub pay_by: Moment,
}

/// The page of a payment in the sandbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SandboxPage {
    /// The number of its order.
    pub number: String,
    /// How much.
    pub amount: Money,
    /// `open`, `bank` (the bank asks first) or `over`.
    pub step: &'static str,
    /// What was chosen for notices.
    pub notices: String,
    /// What was chosen for refunds.
    pub refunds: String,
    /// Where the buyer goes back to.
    pub back_href: String,
}

/// How a payment stands, in another browser than the buyer's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PaidElsewhere {
    /// The number of its order.
    pub number: String,
    /// `paid`, `pending` or `unpaid`.
    pub state: &'static str,
}

/// The books of a house.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MoneyPage {
    /// `from`, `to` and `way` of the ledger, the bank account, and the two files.
    pub forms: Forms,
    /// `None` if the days were refused.
    pub ledger: Option<LedgerPart>,
    /// The first orders that owe money.
    pub owing: Vec<OwingRow>,
    /// How many more there are.
    pub owing_more: u64,
    /// The id of the organisation, for the settings of its account.
    pub organisation: String,
    /// The name of its account at a provider, and whether that moves no real money.
    pub account: Option<(String, bool)>,
    /// Why a file was refused.
    pub unreadable: Option<Unreadable>,
}

/// Why a file was refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Unreadable {
    /// `statement` or `payout`.
    pub of: &'static str,
    /// The end of the id of a text that begins with `money-file-`.
    pub why: String,
    /// The line that it is about, or the most lines.
    pub line: u64,
}

/// The ledger of some days.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LedgerPart {
    /// The time zone of the days.
    pub zone: String,
    /// The query of its files.
    pub query: String,
    /// For each way and currency: paid, refunded, withdrawn, and what is left. Without a way: all of them.
    pub sums: Vec<(Option<String>, [Money; 4])>,
    /// The ways to choose from.
    pub ways: Vec<String>,
    /// The newest lines.
    pub rows: Vec<MoneyRow>,
    /// How many lines there are.
    pub count: u64,
}

/// Money that has moved, or is meant to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MoneyRow {
    /// When.
    pub at: Moment,
    /// The end of the id of a text that begins with `money-kind-`.
    pub kind: &'static str,
    /// `open`, `pending`, `done`, `failed` or `ended`.
    pub state: &'static str,
    /// The name of an account, `transfer` or `cash`.
    pub way: String,
    /// How much.
    pub amount: Money,
    /// The id and the number of its order.
    pub order: (String, String),
    /// What the provider or the house calls it.
    pub reference: String,
}

/// An order that owes money, or has a part of it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OwingRow {
    /// Its id and its number.
    pub order: (String, String),
    /// The buyer's address.
    pub email: String,
    /// How much.
    pub amount: Money,
    /// `by_hand`, `failed`, `pending`, `asked`, `unanswered`, `disputed` or `part`.
    pub state: &'static str,
}

/// The money of one order, for its house.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderFinances {
    /// The oldest first.
    pub rows: Vec<MoneyRow>,
    /// If the buyer has chosen a transfer and has no tickets: its reference, what is missing, and the deadline.
    pub transfer: Option<(String, Money, Moment)>,
    /// If the order owes money: how much, and how that stands, as in [`OwingRow::state`].
    pub owes: Option<(Money, &'static str)>,
    /// The forms that book money.
    pub forms: Forms,
}

/// What has become of the lines of a bank statement.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct StatementPage {
    /// How many lines have each result.
    pub counts: Vec<(&'static str, u64)>,
    /// The first lines, those that need somebody first.
    pub rows: Vec<StatementRow>,
    /// How many are not shown.
    pub more: u64,
    /// How many lines are no money that has arrived.
    pub others: u64,
}

/// A line of a bank statement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct StatementRow {
    /// The day on which the bank booked it.
    pub day: Moment,
    /// How much.
    pub amount: Money,
    /// Who sent it.
    pub payer: String,
    /// What they wrote.
    pub text: String,
    /// The end of the id of a text that begins with `statement-`.
    pub result: &'static str,
    /// The id and the number of its order.
    pub order: Option<(String, String)>,
    /// If it is not booked: the line, encoded by the gateway. The form sends it back unchanged.
    pub carried: String,
    /// A number that was typed for it and refused.
    pub refused: Option<String>,
    /// Before it is booked for a number that was typed: whose order that is, its price, and how it stands.
    pub buyer: Option<(String, Money, OrderStatusView)>,
}

/// A provider's payout list beside the ledger.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PayoutPage {
    /// Gross, fees and net, for each currency.
    pub sums: Vec<[Money; 3]>,
    /// How many lines of either side have no equal on the other.
    pub differences: u64,
    /// The first lines, the differences first.
    pub rows: Vec<PayoutRow>,
    /// How many are not shown.
    pub more: u64,
}

/// A line of a payout list, or one of the ledger that the list lacks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PayoutRow {
    /// What the provider calls it.
    pub label: String,
    /// `same`, `differs`, `unknown`, `account` or `missing`.
    pub result: &'static str,
    /// Its line in the file, its amount there, and its fee.
    pub theirs: Option<(u64, Money, Money)>,
    /// The id and the number of its order, and its amount in the ledger.
    pub ours: Option<((String, String), Money)>,
}
