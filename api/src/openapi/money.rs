//! OpenAPI operations for bank transfers, the ledger and provider webhooks.

use super::call::{Call, Group, call, file, flag, number, one_of, text};
use crate::bodies::cash_up::{CashUpBody, CounterRefundInput};
use crate::bodies::ledger::{BalanceBody, PayoutBody, ResolutionInput};
use crate::bodies::money::{
    ArrivedInput, OwnRefundInput, ReversalInput, SandboxBody, SandboxInput, TransactionList, TransferTermsBody,
    TransferTermsInput,
};
use crate::bodies::orders::OrderBody;
use crate::bodies::receipts::LedgerWithTaxBody;
use crate::bodies::statements::StatementImportBody;
use crate::code::Code;
use serde_json::{Value, json};

pub(super) const XLSX: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Transfers", about: "Bank transfers, which need no payment provider.", calls: transfers },
    Group { name: "Books", about: "Every payment, refund and dispute.", calls: accounting },
    Group { name: "Payment providers", about: "Provider webhooks and the payment sandbox.", calls: providers },
];

fn transfers() -> Vec<Call> {
    vec![
        call("getTransferTerms", "GET /showtimes/{showtime}/transfer", "Returns a sale's bank transfer terms.")
            .returns::<TransferTermsBody>(200, "The terms"),
        call("offerTransfer", "POST /showtimes/{showtime}/transfer", "Lets buyers pay by bank transfer.")
            .about(
                "The seller needs `accountHolder` and `iban` (`changeSeller`). \
             The payment deadline is the end of a working day at the venue, and never later than the showtime's start.",
            )
            .takes_idempotency_key()
            .takes::<TransferTermsInput>(json!({"days": 7, "until": "2027-04-05T22:00:00Z"}))
            .returns_empty(204, "Enabled")
            .errors(&[Code::OutOfBounds]),
        call("stopTransfers", "DELETE /showtimes/{showtime}/transfer", "Stops offering bank transfer.")
            .about("Orders already awaiting a transfer keep their deadline.")
            .takes_idempotency_key()
            .returns_empty(204, "Disabled"),
        call("confirmTransfer", "POST /orders/{order}/transfers", "Records a received bank transfer.")
            .about(
                "Partial payments accumulate. An overpayment must be refunded, as must a payment \
                 that arrives after the order has ended and lost its seats.",
            )
            .requires_idempotency_key()
            .takes::<ArrivedInput>(json!({"amount": {"amount": 9000, "currency": "EUR"}}))
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::OutOfBounds, Code::WrongOrderState, Code::PaymentIdReused, Code::AtCapacity]),
        call("loadStatement", "POST /statements", "Imports a bank statement, booking each transfer once.")
            .about(
                "Send the file as the raw body: CAMT.053, MT940, a ZIP of these, or CSV, at most 16 MiB and 20,000 \
                 lines. Importing it again is safe. Ambiguous lines are returned but not booked. For a CSV file, the \
                 parameters override what is detected. Without any, the mapping saved on the statement page applies. \
                 Columns are counted from 1, and 0 means that there is none.",
            )
            .query("dryRun", flag(), "Returns the expected results and books nothing.")
            .query(
                "currency",
                text(),
                "The currency to assume if the file has none. Default: that of your organisation.",
            )
            .query("dateColumn", number(0, 256), "The booking date.")
            .query("amountColumn", number(0, 256), "The amount or, with `debitColumn`, the amount received.")
            .query("debitColumn", number(0, 256), "The amount paid out.")
            .query("signColumn", number(0, 256), "The debit or credit indicator. With 0, only a minus marks a debit.")
            .query("creditValues", text(), "The sign column's values for a credit, separated by commas.")
            .query("currencyColumn", number(0, 256), "The currency code.")
            .query("textColumn", number(0, 256), "The remittance text. References are found in any column.")
            .query("payerColumn", number(0, 256), "The payer's name.")
            .query("ibanColumn", number(0, 256), "The payer's IBAN.")
            .query("dateFormat", one_of(&["dmy", "mdy", "ymd"]), "The order of day, month and year.")
            .query("decimalSeparator", one_of(&["point", "comma"]), "The decimal separator of the amounts.")
            .takes_as("application/octet-stream", file, Value::Null)
            .returns::<StatementImportBody>(200, "The result for each line")
            .errors(&[Code::UnreadableFile, Code::OutOfBounds]),
        call("bookOwnRefund", "POST /orders/{order}/own-refunds", "Records a refund that was paid manually.")
            .about(
                "First reads the order's refunds and disputes from its provider. Refused if the provider has returned \
             the money or is about to, to avoid paying twice. Cash that is paid today is entered in the cash-up.",
            )
            .requires_idempotency_key()
            .takes::<OwnRefundInput>(json!({"amount": {"amount": 4500, "currency": "EUR"}, "way": "cash"}))
            .returns::<OrderBody>(200, "The order")
            .errors(&[
                Code::OutOfBounds,
                Code::PaymentInProgress,
                Code::MoreThanDue,
                Code::ProviderUnavailable,
                Code::PaymentIdReused,
                Code::AtCapacity,
            ]),
    ]
}

fn accounting() -> Vec<Call> {
    vec![
        call(
            "listTransactions",
            "GET /orders/{order}/transactions",
            "Lists the payments, refunds and disputes of an order.",
        )
        .about("Unlike the order's `payments`, this includes transactions in progress.")
        .returns::<TransactionList>(200, "The transactions"),
        call(
            "syncOrder",
            "POST /orders/{order}/sync",
            "Reads an order's payments, refunds and disputes from its provider.",
        )
        .about("Use it if a webhook was lost, such as when a payout report shows an unknown dispute.")
        .returns::<TransactionList>(200, "The transactions")
        .errors(&[Code::ProviderUnavailable]),
        call("reverseEntry", "POST /orders/{order}/reversals", "Reverses a bank transfer or a manual refund.")
            .about(
                "The ledger keeps the entry and gains a counter-entry. An order that is no longer paid keeps its seats \
                 until its deadline, but its tickets are invalid. Repeating the request changes nothing.",
            )
            .takes::<ReversalInput>(json!({"paymentId": "pay_0000000000007", "reason": "Booked to the wrong order"}))
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::OutOfBounds, Code::MoreThanDue, Code::PaymentInProgress]),
        call("getLedger", "GET /ledger", "Returns your organisation's ledger for a date range.")
            .about("Limited to 200,000 entries.")
            .query("from", text(), "The first day, such as `2027-01-01`. Default: the start of the month of `to`.")
            .query("to", text(), "The last day. Default: today.")
            .query("timeZone", text(), "The time zone of the dates. Default: that of your organisation.")
            .query("way", text(), "Only this payment method or account.")
            .paged()
            .query("format", one_of(&["json", "csv", "xlsx"]), "Default `json`.")
            .returns::<LedgerWithTaxBody>(200, "The ledger")
            .returns_as(200, "text/csv", Some(file), "The ledger")
            .returns_as(200, XLSX, Some(file), "The ledger")
            .errors(&[Code::OutOfBounds, Code::UnknownTimeZone]),
        call("getCashUp", "GET /cash-up", "Returns one day at the counter, by clerk and payment method.")
            .about("Limited to 200,000 entries. The files list the entries.")
            .query("day", text(), "The day in your organisation's time zone, such as `2027-01-31`. Default: today.")
            .paged()
            .query("format", one_of(&["json", "csv", "xlsx"]), "Default `json`.")
            .query(
                "startHour",
                super::call::number(0, 23),
                "The hour at which the day begins and ends, such as 6 for a night. Default 0.",
            )
            .returns::<CashUpBody>(200, "The cash-up")
            .returns_as(200, "text/csv", Some(file), "The cash-up")
            .returns_as(200, XLSX, Some(file), "The cash-up")
            .errors(&[Code::OutOfBounds]),
        call("refundAtCounter", "POST /orders/{order}/counter-refunds", "Records a refund paid out at the counter.")
            .about(
                "Like `bookOwnRefund`, and enters the payout in the cash-up. Without the scope `money`, the order must \
                 have been sold or partly paid at the counter, and no provider may owe the amount.",
            )
            .requires_idempotency_key()
            .takes::<CounterRefundInput>(json!({"amount": {"amount": 4500, "currency": "EUR"}, "method": "cash"}))
            .returns::<OrderBody>(200, "The order")
            .errors(&[
                Code::OutOfBounds,
                Code::PaymentInProgress,
                Code::MoreThanDue,
                Code::ProviderUnavailable,
                Code::PaymentIdReused,
                Code::AtCapacity,
                Code::Upgrading,
            ]),
        call("getBalance", "GET /ledger/balance", "Lists your refunds due and part payments, in all currencies.")
            .about("Also returns your time zone and currency, which `changeSeller` sets.")
            .paged_as("The page size of `debts`. If omitted or 0, all are returned.")
            .returns::<BalanceBody>(200, "The balance"),
        call(
            "resolveUnmatchedPayment",
            "POST /ledger/unmatched-payments/resolve",
            "Marks an unmatched payment as resolved.",
        )
        .about("No money moves. Repeating the request changes nothing.")
        .takes::<ResolutionInput>(json!({"id": "5f3a9c01d2e4b687"}))
        .returns_empty(204, "The balance no longer lists the payment")
        .errors(&[Code::OutOfBounds]),
        call("comparePayout", "POST /payouts", "Compares a provider's payout list with the ledger, line by line.")
            .about("Send the file as the raw body: a payout CSV from Stripe or Mollie. Nothing is changed.")
            .takes_as("application/octet-stream", file, Value::Null)
            .returns::<PayoutBody>(200, "The comparison")
            .errors(&[Code::UnreadableFile, Code::OutOfBounds]),
    ]
}

fn providers() -> Vec<Call> {
    vec![
        call("takeNotice", "POST /webhooks/payments/{provider}", "Receives a payment provider's webhook.")
            .about(
                "Uses the provider's signature scheme. A webhook only triggers a status query to the \
             provider, so duplicates are harmless.",
            )
            .takes_as("application/octet-stream", file, Value::Null)
            .returns_empty(204, "Processed")
            .errors(&[
                Code::InvalidNotice,
                Code::ProviderUnavailable,
                Code::MoreThanDue,
                Code::PaymentIdReused,
                Code::OutOfBounds,
            ]),
        call("playSandbox", "POST /sandbox/payments/{reference}", "Simulates a buyer's action on the sandbox page.")
            .takes::<SandboxInput>(json!({"action": "pay", "notices": "late"}))
            .returns::<SandboxBody>(200, "The payment's status"),
    ]
}
