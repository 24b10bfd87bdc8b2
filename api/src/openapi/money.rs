//! OpenAPI operations for bank transfers, the ledger and provider webhooks.

use super::call::{Call, Group, call, file, one_of, text};
use crate::bodies::ledger::{LedgerBody, PayoutBody, StatementBody};
use crate::bodies::money::{
    ArrivedInput, OwnRefundInput, SandboxBody, SandboxInput, TransactionList, TransferTermsBody, TransferTermsInput,
};
use crate::bodies::orders::OrderBody;
use crate::code::Code;
use serde_json::{Value, json};

const XLSX: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Transfers", about: "Money that moves between bank accounts, without a provider.", calls: transfers },
    Group { name: "Books", about: "Every payment, refund and dispute.", calls: accounting },
    Group {
        name: "Payment providers",
        about: "Their notices, and the sandbox that stands in for them.",
        calls: providers,
    },
];

fn transfers() -> Vec<Call> {
    vec![
        call("getTransferTerms", "GET /showtimes/{showtime}/transfer", "Tells whether a sale takes bank transfers.")
            .returns::<TransferTermsBody>(200, "The terms"),
        call("offerTransfer", "POST /showtimes/{showtime}/transfer", "Lets buyers pay by bank transfer.")
            .about("The seller needs `accountHolder` and `iban` (`changeSeller`). No order waits beyond the start of its show.")
            .takes_idempotency_key()
            .takes::<TransferTermsInput>(json!({"days": 7, "until": "2027-04-05T22:00:00Z"}))
            .returns_empty(204, "They can")
            .errors(&[Code::OutOfBounds]),
        call("stopTransfers", "DELETE /showtimes/{showtime}/transfer", "Offers no more transfers.")
            .about("Orders that wait for one keep their deadline.")
            .takes_idempotency_key()
            .returns_empty(204, "None is offered"),
        call("confirmTransfer", "POST /orders/{order}/transfers", "Books a transfer that has arrived.")
            .about("Parts add up. What is too much, or comes for an order that has ended and lost its seats, is owed to the buyer.")
            .requires_idempotency_key()
            .takes::<ArrivedInput>(json!({"amount": {"amount": 9000, "currency": "EUR"}}))
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::OutOfBounds, Code::WrongOrderState, Code::PaymentIdReused, Code::AtCapacity]),
        call("loadStatement", "POST /statements", "Books the transfers in a bank statement, each line once.")
            .about("The file itself is the body: CAMT.053, MT940 or CSV, of at most 16 MiB and 20,000 lines. It may be loaded again.")
            .query("currency", text(), "Of a table that names none. Default `EUR`.")
            .takes_as("application/octet-stream", file, Value::Null)
            .returns::<StatementBody>(200, "What has become of each line")
            .errors(&[Code::UnreadableFile]),
        call("bookOwnRefund", "POST /orders/{order}/own-refunds", "Books money that the house has paid back itself.")
            .about("It is refused while a provider has a refund of the order, which would pay the buyer twice.")
            .requires_idempotency_key()
            .takes::<OwnRefundInput>(json!({"amount": {"amount": 4500, "currency": "EUR"}, "way": "cash"}))
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::OutOfBounds, Code::PaymentInProgress, Code::MoreThanDue, Code::PaymentIdReused, Code::AtCapacity]),
    ]
}

fn accounting() -> Vec<Call> {
    vec![
        call(
            "listTransactions",
            "GET /orders/{order}/transactions",
            "Lists the payments, refunds and disputes of an order.",
        )
        .about("Unlike the order's `payments`, it has those that are under way.")
        .returns::<TransactionList>(200, "The transactions"),
        call("getLedger", "GET /ledger", "Lists all money of your organisation that moved in a span of days.")
            .about("It has at most 200,000 lines.")
            .query("from", text(), "The first day, such as `2027-01-01`. Default: the first of the last day's month.")
            .query("to", text(), "The last day. Default: today.")
            .query("timeZone", text(), "In which days are counted. Default: that of your first venue.")
            .query("way", text(), "Only this way of payment.")
            .query("format", one_of(&["json", "csv", "xlsx"]), "Default `json`.")
            .returns::<LedgerBody>(200, "The ledger")
            .returns_as(200, "text/csv", Some(file), "The ledger")
            .returns_as(200, XLSX, Some(file), "The ledger")
            .errors(&[Code::OutOfBounds, Code::UnknownTimeZone]),
        call("comparePayout", "POST /payouts", "Compares a provider's payout list with the ledger, line by line.")
            .about("The file itself is the body: CSV from Stripe or Mollie. Nothing is changed.")
            .takes_as("application/octet-stream", file, Value::Null)
            .returns::<PayoutBody>(200, "The comparison")
            .errors(&[Code::UnreadableFile, Code::OutOfBounds]),
    ]
}

fn providers() -> Vec<Call> {
    vec![
        call("takeNotice", "POST /webhooks/payments/{provider}", "Takes a notice of a payment provider.")
            .about("It is signed as the provider does. The gateway asks the provider what has happened, so a repeat changes nothing.")
            .takes_as("application/octet-stream", file, Value::Null)
            .returns_empty(204, "It is dealt with")
            .errors(&[Code::InvalidNotice, Code::ProviderUnavailable, Code::MoreThanDue, Code::PaymentIdReused, Code::OutOfBounds]),
        call("playSandbox", "POST /sandbox/payments/{reference}", "Does what a buyer does on the page of the sandbox.")
            .takes::<SandboxInput>(json!({"action": "pay", "notices": "late"}))
            .returns::<SandboxBody>(200, "How the payment stands"),
    ]
}
