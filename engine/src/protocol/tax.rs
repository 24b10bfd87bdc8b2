//! Tax, numbered receipts and credit notes. All commands need level 4. `docs/engine/pricing.md` has the rules.

use crate::{Currency, LineId, Millis, OrderId, OrganisationId, ShowtimeId, Timestamp};
use serde::{Deserialize, Serialize};

/// The maximum number of versions of a showtime's tax terms.
pub(crate) const TAX_VERSIONS_MAX: usize = 100;
/// An order with this many receipts and credit notes gets no further refund that leaves its tickets valid.
pub(crate) const RECEIPTS_MAX: usize = 100;
/// How often an invoice's address can be corrected.
pub const INVOICE_CORRECTIONS_MAX: u32 = 5;
/// How long an invoice's address is kept, even after an erasure. This covers ten years from the end of the year.
pub(crate) const INVOICE_RETENTION: Millis = Millis::from_secs(11 * 366 * 86_400);

/// A tax rate in thousandths of a percent: 19 % is 19,000.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TaxRate(pub u32);

impl TaxRate {
    /// 100 %.
    pub const MAX: Self = Self(100_000);

    /// The tax that a gross amount of at least 0 includes, rounded half up.
    pub fn included_in(self, gross: i64) -> i64 {
        let rate = i128::from(self.0);
        let whole = i128::from(Self::MAX.0) + i128::from(self.0);
        ((2 * i128::from(gross) * rate + whole) / (2 * whole)) as i64
    }
}

/// The seller and the tax rate that a showtime's receipts show. Prices include tax.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxTerms {
    /// The seller's legal name, 1 to 200 characters.
    pub seller: String,
    /// The seller's postal address, 1 to 500 characters in several lines.
    pub address: String,
    /// The seller's tax or VAT number, up to 50 characters.
    pub tax_id: String,
    /// The start of every receipt number: 1 to 10 upper-case ASCII letters and digits.
    pub prefix: String,
    /// The rate of full-price tickets, and of types without their own.
    pub rate: TaxRate,
}

/// Whether a document charges or credits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReceiptKind {
    /// A receipt for tickets.
    Sale,
    /// A credit note. Its amounts are negative.
    CreditNote,
}

/// A line of a receipt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiptLine {
    /// The ticket. `None` for a refund that names no ticket.
    pub line_id: Option<LineId>,
    /// The name of the ticket type at that time. Empty for the full price.
    pub type_name: String,
    /// The amount including tax, in minor units.
    pub gross: i64,
    /// The rate.
    pub rate: TaxRate,
}

/// The sums at one rate, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxTotal {
    /// The rate.
    pub rate: TaxRate,
    /// The amount including tax.
    pub gross: i64,
    /// The tax.
    pub tax: i64,
}

impl TaxTotal {
    /// Adds up totals of one currency by rate, in order of rate.
    pub fn sum<'a>(totals: impl IntoIterator<Item = &'a Self>) -> Vec<Self> {
        let mut sums = std::collections::BTreeMap::new();
        for &Self { rate, gross, tax } in totals {
            let sum = sums.entry(rate).or_insert(Self { rate, gross: 0, tax: 0 });
            sum.gross = sum.gross.saturating_add(gross);
            sum.tax = sum.tax.saturating_add(tax);
        }
        sums.into_values().collect()
    }
}

/// A receipt or credit note. It never changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxReceipt {
    /// The printed number: the prefix, the series and `sequence`, as in `RH-2-17-00042`.
    pub number: String,
    /// The index of its series within the showtime. Restoring a backup begins a new series.
    pub series: u32,
    /// Its position in the series, from 1 and without gaps. Receipts and credit notes share the series.
    pub sequence: u64,
    /// The kind.
    pub kind: ReceiptKind,
    /// When it was issued.
    pub at: Timestamp,
    /// The order.
    pub order: OrderId,
    /// Its showtime.
    pub showtime: ShowtimeId,
    /// The version of the showtime's tax terms, from 0.
    pub terms_version: u32,
    /// The currency.
    pub currency: Currency,
    /// The lines.
    pub lines: Vec<ReceiptLine>,
    /// The sums, ordered by rate.
    pub taxes: Vec<TaxTotal>,
    /// For a credit note or a corrected invoice, the numbers of the receipts that it corrects.
    pub corrects: Vec<String>,
}

impl TaxReceipt {
    /// The amount including tax, in minor units.
    pub fn gross(&self) -> i64 {
        self.taxes.iter().fold(0, |sum, total| sum.saturating_add(total.gross))
    }
}

/// The buyer as an invoice names them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BillingAddress {
    /// The person or company, 1 to 200 characters.
    pub name: String,
    /// The postal address, 1 to 500 characters in several lines.
    pub address: String,
    /// The buyer's VAT number, up to 50 characters.
    pub tax_id: String,
}

/// The address that turns an order's receipts into invoices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invoice {
    /// The address.
    pub billing: BillingAddress,
    /// When it was given or last corrected.
    pub at: Timestamp,
    /// How often it was corrected.
    pub corrections: u32,
}

/// Everything that an order's documents show.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderReceipts {
    /// The receipts and credit notes, oldest first, each with its terms.
    pub receipts: Vec<(TaxReceipt, TaxTerms)>,
    /// The buyer's address, if an invoice was requested.
    pub invoice: Option<Invoice>,
}

/// Selects an organisation's receipts and credit notes in one group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiptFilter {
    /// The organisation.
    pub organisation: OrganisationId,
    /// Only this showtime.
    pub showtime: Option<ShowtimeId>,
    /// The start of the period, inclusive.
    pub from: Timestamp,
    /// The end of the period, exclusive.
    pub until: Timestamp,
    /// The previous page's `next`.
    pub before: Option<OrderId>,
}

/// Receipts and credit notes, with the newest order first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiptPage {
    /// The documents. A page may be empty although more follow.
    pub receipts: Vec<TaxReceipt>,
    /// The cursor for the next page.
    pub next: Option<OrderId>,
}

/// Adds a version of a showtime's tax terms. Orders that are paid from now on get receipts. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetTaxTerms {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The terms.
    pub terms: TaxTerms,
}

/// Sets or corrects the address on an order's invoices. The order must have a receipt, or await its payment in a
/// showtime with tax terms. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetBillingAddress {
    /// The order.
    pub order: OrderId,
    /// The address.
    pub billing: BillingAddress,
}

/// Selects an organisation's showtimes whose documents may not follow its tax terms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxGapFilter {
    /// The organisation.
    pub organisation: OrganisationId,
    /// Showtimes with other terms are selected.
    pub terms: TaxTerms,
    /// Whether showtimes with a ticket type at rate 0 are selected too.
    pub includes_exempt: bool,
}
