//! Tax terms, receipts and invoices. A tax rate is a decimal number in percent, such as `19` or `8.875`.

use super::{Money, OrderId, PostalAddress, ShowtimeId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// The seller and the rate that receipts show.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TaxTerms {
    /// The legal name.
    pub seller: String,
    /// The postal address, in up to 8 lines.
    pub address: String,
    /// The VAT or tax number. May be empty.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub tax_id: String,
    /// The start of every receipt number: 1 to 10 letters and digits.
    pub prefix: String,
    /// The rate of full-price tickets, and of ticket types without their own.
    pub rate: String,
    /// The address in fields, which takes precedence over `address`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub postal_address: Option<PostalAddress>,
    /// Why tickets at rate 0 are exempt from VAT.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exemption_note: Option<String>,
}

impl TaxTerms {
    /// Creates terms without a tax number.
    pub fn new(seller: &str, address: &str, prefix: &str, rate: &str) -> Self {
        let [seller, address, prefix, rate] = [seller, address, prefix, rate].map(str::to_owned);
        Self { seller, address, tax_id: String::new(), prefix, rate, postal_address: None, exemption_note: None }
    }
}

/// An organisation's tax settings.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TaxSettings {
    /// The terms, once they are saved.
    pub terms: Option<TaxTerms>,
    /// The current showtimes that are not known to have these terms. Save the terms again to update them.
    pub showtimes_behind: Vec<ShowtimeId>,
    /// The fields that a valid invoice needs and the terms lack: `taxId` and `exemptionNote`.
    #[serde(default)]
    pub missing: Vec<String>,
}

/// The sums at one tax rate in one currency. Credit notes count as negative.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[non_exhaustive]
pub struct TaxSum {
    /// The rate.
    pub rate: String,
    /// The amount without tax.
    pub net: Money,
    /// The tax.
    pub tax: Money,
    /// The amount including tax.
    pub gross: Money,
}

/// A receipt or credit note.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TaxReceipt {
    /// The printed number.
    pub number: String,
    /// `receipt` or `creditNote`.
    pub kind: String,
    /// When it was issued.
    #[serde(with = "time::serde::rfc3339")]
    pub issued_at: OffsetDateTime,
    /// The order.
    pub order_id: OrderId,
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// The amount including tax. Negative for a credit note.
    pub gross: Money,
    /// The sums by rate.
    pub taxes: Vec<TaxSum>,
    /// The numbers of the receipts that a credit note corrects.
    pub corrects: Vec<String>,
}

/// An order's receipts and credit notes.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OrderReceipts {
    /// The documents, oldest first.
    pub receipts: Vec<TaxReceipt>,
    /// The buyer's address, if an invoice was requested.
    pub billing_address: Option<BillingAddress>,
}

/// Which receipts to list. Days are written as `2027-03-13`.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct ReceiptFilter {
    /// The first day. Default: the start of the month of `to`.
    pub from: Option<String>,
    /// The last day. Default: today.
    pub to: Option<String>,
    /// The time zone of the dates. Default: that of the organisation.
    pub time_zone: Option<String>,
    /// The page size. Default: all documents. Files are never paged.
    pub limit: Option<u32>,
    /// The cursor from the previous page.
    pub cursor: Option<String>,
}

/// An organisation's receipts and credit notes for a date range.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TaxReceiptList {
    /// The first day.
    pub from: String,
    /// The last day.
    pub to: String,
    /// The time zone of the dates.
    pub time_zone: String,
    /// The documents, oldest first.
    pub items: Vec<TaxReceipt>,
    /// The sums of the whole date range.
    pub taxes: Vec<TaxSum>,
    /// The cursor of the next page, if there is one.
    pub next_cursor: Option<String>,
}

/// The buyer to name on an order's invoices.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewBillingAddress {
    /// The person or company.
    pub name: String,
    /// The postal address, in up to 8 lines.
    pub address: String,
    /// The buyer's VAT number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tax_id: Option<String>,
    /// The address in fields, which takes precedence over `address`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub postal_address: Option<PostalAddress>,
}

impl NewBillingAddress {
    /// Creates an address without a VAT number.
    pub fn new(name: &str, address: &str) -> Self {
        Self { name: name.to_owned(), address: address.to_owned(), tax_id: None, postal_address: None }
    }
}

/// The buyer as an order's invoices name them.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BillingAddress {
    /// The order.
    pub order_id: OrderId,
    /// The person or company.
    pub name: String,
    /// The postal address.
    pub address: String,
    /// The buyer's VAT number. May be empty.
    pub tax_id: String,
    /// The address in fields, unless it was given as free text.
    pub postal_address: Option<PostalAddress>,
}
