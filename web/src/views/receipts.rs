//! Receipts, credit notes and tax totals.

use super::{Forms, Moment, Money, OrderLink, TaxRow};
use serde::Serialize;

/// A receipt or credit note in a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReceiptRow {
    pub number: String,
    pub is_credit_note: bool,
    /// When it was issued or, in the list of a period, when its tax counts.
    pub at: Moment,
    /// When it was issued, if that was on another day.
    pub issued_at: Option<Moment>,
    pub order: OrderLink,
    pub amount: Money,
}

/// The documents of an order, and the form that requests an invoice.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderReceiptsView {
    /// The path of the order's page.
    pub base: String,
    /// The documents, oldest first.
    pub rows: Vec<ReceiptRow>,
    /// The lines of the billing address. Empty unless an invoice was requested.
    pub billing: Vec<String>,
    /// Whether the address can still be given or corrected.
    pub can_change: bool,
    /// The fields of the billing address.
    pub forms: Forms,
}

/// The receipts and credit notes in the ledger's date range.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ReceiptJournalView {
    /// The query string that selects the date range.
    pub query: String,
    pub totals: Vec<TaxRow>,
    /// The newest documents, newest first.
    pub rows: Vec<ReceiptRow>,
    /// The number of all documents.
    pub count: u64,
}
