//! Tax terms, receipts, credit notes and billing addresses.

use super::accounting::PostalAddressBody;
use super::ledger::{LedgerBody, LedgerLineBody, LedgerSums};
use super::pricing::TaxPercent;
use crate::money::MoneyBody;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{BillingAddress, Currency, Money, OrderId, ReceiptKind, TaxReceipt, TaxTerms, TaxTotal};

/// The body of `POST /tax`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TaxTermsInput {
    /// Your legal name.
    #[schema(min_length = 1, max_length = 200)]
    pub seller: String,
    /// Your postal address, in up to 8 lines. Prefer `postalAddress`, which takes precedence.
    #[serde(default)]
    #[schema(max_length = 500)]
    pub address: String,
    pub postal_address: Option<PostalAddressBody>,
    /// Your VAT or tax number.
    #[schema(max_length = 50)]
    pub tax_id: Option<String>,
    /// The start of every receipt number: letters from A to Z and digits.
    #[schema(min_length = 1, max_length = 10)]
    pub prefix: String,
    /// The rate of full-price tickets, and of ticket types without their own.
    pub rate: TaxPercent,
    /// Why tickets at rate 0 are exempt from VAT. Their documents show it.
    #[schema(max_length = 200)]
    pub exemption_note: Option<String>,
}

impl From<TaxTermsInput> for TaxTerms {
    fn from(TaxTermsInput { seller, address, tax_id, prefix, rate, .. }: TaxTermsInput) -> Self {
        Self { seller, address, tax_id: tax_id.unwrap_or_default(), prefix, rate: rate.0 }
    }
}

/// The seller and the rate that receipts show.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxTermsBody {
    pub seller: String,
    pub address: String,
    /// May be empty.
    pub tax_id: String,
    pub prefix: String,
    pub rate: TaxPercent,
    /// Missing if the address was given as free text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub postal_address: Option<PostalAddressBody>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub exemption_note: Option<String>,
}

/// An organisation's tax settings.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxSettingsBody {
    /// `null` until terms are saved. No receipts are issued without them.
    pub terms: Option<TaxTermsBody>,
    /// The ids of the current showtimes that are not known to have these terms. Save the terms again to update them.
    pub showtimes_behind: Vec<String>,
    /// The fields that a valid invoice needs and the terms lack: `taxId` and `exemptionNote`. Sales continue without them.
    pub missing: Vec<&'static str>,
}

impl TaxSettingsBody {
    pub fn new(terms: Option<TaxTerms>, showtimes_behind: Vec<String>) -> Self {
        let terms = terms.map(|TaxTerms { seller, address, tax_id, prefix, rate }| TaxTermsBody {
            seller,
            address,
            tax_id,
            prefix,
            rate: TaxPercent(rate),
            postal_address: None,
            exemption_note: None,
        });
        Self { terms, showtimes_behind, missing: Vec::new() }
    }
}

/// The sums at one tax rate in one currency. Credit notes count as negative.
#[derive(Debug, Serialize, ToSchema)]
pub struct TaxSumBody {
    pub rate: TaxPercent,
    pub net: MoneyBody,
    pub tax: MoneyBody,
    pub gross: MoneyBody,
}

impl TaxSumBody {
    pub fn new(currency: Currency, total: &TaxTotal) -> Self {
        let [net, tax, gross] = [total.gross.saturating_sub(total.tax), total.tax, total.gross]
            .map(|amount| Money { amount, currency }.into());
        Self { rate: TaxPercent(total.rate), net, tax, gross }
    }
}

/// A receipt or credit note. It never changes.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxReceiptBody {
    /// The printed number. Each showtime has its own series without gaps, which credit notes share.
    pub number: String,
    /// `receipt` or `creditNote`.
    pub kind: &'static str,
    pub issued_at: Time,
    pub order_id: String,
    pub showtime_id: String,
    /// The amount including tax. Negative for a credit note.
    pub gross: MoneyBody,
    pub taxes: Vec<TaxSumBody>,
    /// The numbers of the receipts that a credit note corrects, or that a corrected invoice replaces.
    pub corrects: Vec<String>,
}

impl From<&TaxReceipt> for TaxReceiptBody {
    fn from(receipt: &TaxReceipt) -> Self {
        Self {
            number: receipt.number.clone(),
            kind: if receipt.kind == ReceiptKind::Sale { "receipt" } else { "creditNote" },
            issued_at: Time(receipt.at),
            order_id: receipt.order.to_string(),
            showtime_id: receipt.showtime.to_string(),
            gross: Money { amount: receipt.gross(), currency: receipt.currency }.into(),
            taxes: receipt.taxes.iter().map(|total| TaxSumBody::new(receipt.currency, total)).collect(),
            corrects: receipt.corrects.clone(),
        }
    }
}

/// An order's receipts and credit notes.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderReceiptsBody {
    /// The oldest first.
    pub receipts: Vec<TaxReceiptBody>,
    /// `null` unless an invoice was requested.
    pub billing_address: Option<BillingAddressBody>,
}

/// The response to `GET /receipts`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxReceiptList {
    /// The first day.
    pub from: String,
    /// The last day.
    pub to: String,
    pub time_zone: String,
    /// The oldest first.
    pub items: Vec<TaxReceiptBody>,
    /// The sums of the whole date range.
    pub taxes: Vec<TaxSumBody>,
}

impl TaxReceiptList {
    pub fn new([from, to]: [String; 2], time_zone: String, items: Vec<TaxReceiptBody>, taxes: Vec<TaxSumBody>) -> Self {
        Self { from, to, time_zone, items, taxes }
    }
}

/// The body of `POST /orders/{id}/billing-address`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BillingAddressInput {
    /// The person or company.
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    /// The postal address, in up to 8 lines. Prefer `postalAddress`, which takes precedence.
    #[serde(default)]
    #[schema(max_length = 500)]
    pub address: String,
    pub postal_address: Option<PostalAddressBody>,
    /// The buyer's VAT number.
    #[schema(max_length = 50)]
    pub tax_id: Option<String>,
}

impl From<BillingAddressInput> for BillingAddress {
    fn from(BillingAddressInput { name, address, tax_id, .. }: BillingAddressInput) -> Self {
        Self { name, address, tax_id: tax_id.unwrap_or_default() }
    }
}

/// The buyer as an order's invoices name them.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BillingAddressBody {
    pub order_id: String,
    pub name: String,
    pub address: String,
    /// May be empty.
    pub tax_id: String,
    /// Missing if the address was given as free text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub postal_address: Option<PostalAddressBody>,
}

impl BillingAddressBody {
    pub fn new(order: OrderId, BillingAddress { name, address, tax_id }: BillingAddress) -> Self {
        Self { order_id: order.to_string(), name, address, tax_id, postal_address: None }
    }
}

/// The response to `GET /ledger`.
// The released `LedgerBody` cannot gain fields, so this type takes its place in the OpenAPI document.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = LedgerBody)]
pub struct LedgerWithTaxBody {
    /// The first day.
    pub from: String,
    /// The last day.
    pub to: String,
    pub time_zone: String,
    /// The ledger entries, oldest first.
    pub items: Vec<LedgerLineBody>,
    pub sums: Vec<LedgerSums>,
    /// The sums of the receipts and credit notes that were issued in the date range, whatever `way` is.
    pub taxes: Vec<TaxSumBody>,
}

impl LedgerWithTaxBody {
    pub fn new(LedgerBody { from, to, time_zone, items, sums }: LedgerBody, taxes: Vec<TaxSumBody>) -> Self {
        Self { from, to, time_zone, items, sums, taxes }
    }
}
