//! The endpoints for receipts.

use crate::bodies::accounting::{ShowtimeTax, ShowtimeTaxPatch};
use crate::bodies::receipts::{BillingAddressInput, OrderReceiptsBody, TaxReceiptList, TaxSettingsBody, TaxTermsInput};
use crate::bodies::tolerant::Tolerant;
use crate::code::Code;
use crate::endpoint::ParameterType::{OneOf, Text};
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, query};
use crate::ids::{OrderId, ShowtimeId};
use crate::media::XLSX;
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag =
    Tag { name: "Tax and receipts", about: "Numbered receipts, credit notes and invoices. Prices include tax." };

endpoints!(
    /// Returns your organisation's tax terms.
    pub static GET_TAX_SETTINGS: Endpoint<(), (), TaxSettingsBody> =
        Endpoint::get("/api/v1/tax").for_organisation(Scope::Money).returns(200, "The settings");

    /// Sets the tax terms of your current and future showtimes.
    ///
    /// Orders that are paid from now on get receipts. Issued receipts never change.
    pub static SET_TAX_TERMS: Endpoint<(), TaxTermsInput, TaxSettingsBody> = Endpoint::post("/api/v1/tax")
        .for_organisation(Scope::Money)
        .audited_as("tax")
        .takes_idempotency_key()
        .takes(set_tax_terms_example)
        .returns(200, "The settings")
        .errors(&[Code::OutOfBounds, Code::AtCapacity]);

    /// Returns a showtime's own tax rate.
    pub static GET_SHOWTIME_TAX: Endpoint<ShowtimeId, (), Tolerant<ShowtimeTax>> =
        Endpoint::get("/api/v1/showtimes/{showtime}/tax")
            .for_organisation(Scope::Money)
            .returns_variant::<ShowtimeTax>(200, "The rate");

    /// Sets the rate of a showtime's future receipts.
    pub static CHANGE_SHOWTIME_TAX: Endpoint<ShowtimeId, ShowtimeTaxPatch, Tolerant<ShowtimeTax>> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/tax")
            .for_organisation(Scope::Money)
            .audited_as("tax")
            .takes_idempotency_key()
            .takes(|| json!({"rate": "19"}))
            .returns_variant::<ShowtimeTax>(200, "The rate")
            .errors(&[Code::OutOfBounds]);

    /// Lists your receipts and credit notes for a date range.
    ///
    /// Limited to 200,000 documents. A file has one row for each document and rate.
    pub static LIST_RECEIPTS: Endpoint<(), (), TaxReceiptList> = Endpoint::get("/api/v1/receipts")
        .for_organisation(Scope::Money)
        .parameters(&[
            query("from", Text, "The first day, such as `2027-01-01`. Default: the start of the month of `to`."),
            query("to", Text, "The last day. Default: today."),
            query("timeZone", Text, "The time zone of the dates. Default: that of your organisation."),
        ])
        .paged()
        .parameters(&[query("format", OneOf(&["json", "csv", "xlsx"]), "Default `json`.")])
        .returns(200, "The documents")
        .returns_file("text/csv", "The documents")
        .returns_file(XLSX, "The documents")
        .errors(&[Code::OutOfBounds, Code::UnknownTimeZone]);

    /// Returns an order's receipts and credit notes.
    pub static GET_ORDER_RECEIPTS: Endpoint<OrderId, (), OrderReceiptsBody> =
        Endpoint::get("/api/v1/orders/{order}/receipts")
            .for_owner_or_organisation(Scope::Orders)
            .returns(200, "The documents");

    /// Returns an order's documents in one PDF.
    pub static GET_RECEIPTS_PDF: Endpoint<OrderId, (), Raw> = Endpoint::get("/api/v1/orders/{order}/receipts.pdf")
        .for_owner_or_organisation(Scope::Orders)
        .returns_file("application/pdf", "The PDF")
        .errors(&[Code::WrongOrderState]);

    /// Turns an order's receipts into invoices.
    ///
    /// The order must have a receipt, or await its payment in a showtime with tax terms. The address can be corrected
    /// five times. If the order has a receipt, each change issues a credit note and a new invoice.
    pub static SET_BILLING_ADDRESS: Endpoint<OrderId, BillingAddressInput, OrderReceiptsBody> =
        Endpoint::post("/api/v1/orders/{order}/billing-address")
            .for_owner_or_organisation(Scope::Orders)
            .audited_as("billing-address")
            .takes_idempotency_key()
            .takes(|| json!({"name": "Acme Ltd", "address": "2 Mill Lane\nCork"}))
            .returns(200, "The documents")
            .errors(&[Code::OutOfBounds, Code::WrongOrderState, Code::AtCapacity]);
);

fn set_tax_terms_example() -> Value {
    json!({
        "seller": "Theatre Royal Ltd",
        "address": "1 King Street\nCork",
        "taxId": "IE1234567T",
        "prefix": "TR",
        "rate": "9",
    })
}
