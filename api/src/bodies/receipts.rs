//! Tax terms, receipts, credit notes and billing addresses.

use super::accounting::PostalAddressBody;
use super::pricing::TaxPercent;
use crate::ids::{OrderId, ShowtimeId};
use crate::money::MoneyBody;
use crate::serde_helpers::clearable;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /tax`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TaxTermsInput {
    /// Your legal name.
    #[schema(min_length = 1, max_length = 200)]
    pub seller: String,
    /// Your postal address, in up to 8 lines. Prefer `postalAddress`, which takes precedence.
    #[serde(default)]
    #[schema(max_length = 500)]
    pub address: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub postal_address: Option<PostalAddressBody>,
    /// Your VAT or tax number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 50)]
    pub tax_id: Option<String>,
    /// The start of every receipt number: letters from A to Z and digits.
    #[schema(min_length = 1, max_length = 10)]
    pub prefix: String,
    /// The rate of full-price tickets, and of ticket types without their own.
    pub rate: TaxPercent,
    /// Why tickets at rate 0 are exempt from VAT. Their documents show it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub exemption_note: Option<String>,
}

/// The seller and the rate that receipts show.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxTermsBody {
    pub seller: String,
    pub address: String,
    /// May be empty.
    pub tax_id: String,
    pub prefix: String,
    pub rate: TaxPercent,
    /// Missing if the address was given as free text.
    #[serde(default, deserialize_with = "super::tolerant::optional", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub postal_address: Option<PostalAddressBody>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub exemption_note: Option<String>,
}

/// An organisation's tax settings.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxSettingsBody {
    /// `null` until terms are saved. No receipts are issued without them.
    pub terms: Option<TaxTermsBody>,
    /// The ids of the current showtimes that are not known to have these terms. Save the terms again to update them.
    pub showtimes_behind: Vec<ShowtimeId>,
    /// The fields that a valid invoice needs and the terms lack: `taxId` and `exemptionNote`. Sales continue without them.
    pub missing: Vec<String>,
}

/// The sums at one tax rate in one currency. Credit notes count as negative.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TaxSumBody {
    pub rate: TaxPercent,
    pub net: MoneyBody,
    pub tax: MoneyBody,
    pub gross: MoneyBody,
}

/// A receipt or credit note. It never changes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxReceiptBody {
    /// The printed number. Each showtime has its own series without gaps, which credit notes share.
    pub number: String,
    /// `receipt` or `creditNote`.
    pub kind: String,
    pub issued_at: Time,
    /// When the tax counts. For a bank transfer that is the bank's day, so it can be before `issuedAt`. Only the list of a
    /// period has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub booked_at: Option<Time>,
    pub order_id: OrderId,
    pub showtime_id: ShowtimeId,
    /// The amount including tax. Negative for a credit note.
    pub gross: MoneyBody,
    pub taxes: Vec<TaxSumBody>,
    /// The numbers of the receipts that a credit note corrects, or that a corrected invoice replaces.
    pub corrects: Vec<String>,
}

/// An order's receipts and credit notes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrderReceiptsBody {
    /// The oldest first.
    pub receipts: Vec<TaxReceiptBody>,
    /// `null` unless an invoice was requested.
    pub billing_address: Option<BillingAddressBody>,
}

/// The response to `GET /receipts`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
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
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// The body of `POST /orders/{id}/billing-address`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BillingAddressInput {
    /// The person or company.
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    /// The postal address, in up to 8 lines. Prefer `postalAddress`, which takes precedence.
    #[serde(default)]
    #[schema(max_length = 500)]
    pub address: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub postal_address: Option<PostalAddressBody>,
    /// The buyer's VAT number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 50)]
    pub tax_id: Option<String>,
}

/// The buyer as an order's invoices name them.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BillingAddressBody {
    pub order_id: OrderId,
    pub name: String,
    pub address: String,
    /// May be empty.
    pub tax_id: String,
    /// Missing if the address was given as free text.
    #[serde(default, deserialize_with = "super::tolerant::optional", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub postal_address: Option<PostalAddressBody>,
}
