//! OpenAPI operations for tax terms, receipts and invoices.

use super::call::{Call, Group, call, file, one_of, text};
use super::money::XLSX;
use crate::bodies::accounting::ShowtimeTax;
use crate::bodies::receipts::{BillingAddressInput, OrderReceiptsBody, TaxReceiptList, TaxSettingsBody, TaxTermsInput};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[Group {
    name: "Tax and receipts",
    about: "Numbered receipts, credit notes and invoices. Prices include tax.",
    calls: receipts,
}];

fn receipts() -> Vec<Call> {
    vec![
        call("getTaxSettings", "GET /tax", "Returns your organisation's tax terms.")
            .returns::<TaxSettingsBody>(200, "The settings"),
        call("setTaxTerms", "POST /tax", "Sets the tax terms of your current and future showtimes.")
            .about("Orders that are paid from now on get receipts. Issued receipts never change.")
            .takes_idempotency_key()
            .takes::<TaxTermsInput>(json!({
                "seller": "Theatre Royal Ltd", "address": "1 King Street\nCork", "taxId": "IE1234567T",
                "prefix": "TR", "rate": "9",
            }))
            .returns::<TaxSettingsBody>(200, "The settings")
            .errors(&[Code::OutOfBounds, Code::AtCapacity]),
        call("getShowtimeTax", "GET /showtimes/{showtime}/tax", "Returns a showtime's own tax rate.")
            .returns::<ShowtimeTax>(200, "The rate"),
        call("changeShowtimeTax", "PATCH /showtimes/{showtime}/tax", "Sets the rate of a showtime's future receipts.")
            .takes_idempotency_key()
            .takes::<ShowtimeTax>(json!({"rate": "19"}))
            .returns::<ShowtimeTax>(200, "The rate")
            .errors(&[Code::OutOfBounds]),
        call("listReceipts", "GET /receipts", "Lists your receipts and credit notes for a date range.")
            .about("Limited to 200,000 documents. A file has one row for each document and rate.")
            .query("from", text(), "The first day, such as `2027-01-01`. Default: the start of the month of `to`.")
            .query("to", text(), "The last day. Default: today.")
            .query("timeZone", text(), "The time zone of the dates. Default: that of your organisation.")
            .paged()
            .query("format", one_of(&["json", "csv", "xlsx"]), "Default `json`.")
            .returns::<TaxReceiptList>(200, "The documents")
            .returns_as(200, "text/csv", Some(file), "The documents")
            .returns_as(200, XLSX, Some(file), "The documents")
            .errors(&[Code::OutOfBounds, Code::UnknownTimeZone]),
        call("getOrderReceipts", "GET /orders/{order}/receipts", "Returns an order's receipts and credit notes.")
            .returns::<OrderReceiptsBody>(200, "The documents"),
        call("getReceiptsPdf", "GET /orders/{order}/receipts.pdf", "Returns an order's documents in one PDF.")
            .returns_as(200, "application/pdf", Some(file), "The PDF")
            .errors(&[Code::WrongOrderState]),
        call("setBillingAddress", "POST /orders/{order}/billing-address", "Turns an order's receipts into invoices.")
            .about(
                "The order must have a receipt, or await its payment in a showtime with tax terms. The address can be \
                 corrected five times. If the order has a receipt, each change issues a credit note and a new invoice.",
            )
            .takes_idempotency_key()
            .takes::<BillingAddressInput>(json!({"name": "Acme Ltd", "address": "2 Mill Lane\nCork"}))
            .returns::<OrderReceiptsBody>(200, "The documents")
            .errors(&[Code::OutOfBounds, Code::WrongOrderState, Code::AtCapacity]),
    ]
}
