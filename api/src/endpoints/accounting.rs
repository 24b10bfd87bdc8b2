//! The endpoints for accounting.

use crate::bodies::cash_up::{CashUpBody, CounterRefundInput};
use crate::bodies::ledger::{BalanceBody, LedgerBody, PayoutBody, ResolutionInput};
use crate::bodies::money::{ReversalInput, TransactionList};
use crate::bodies::orders::OrderBody;
use crate::code::Code;
use crate::endpoint::ParameterType::{Number, OneOf, Text};
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, query};
use crate::ids::OrderId;
use crate::media::XLSX;
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Books", about: "Every payment, refund and dispute." };

endpoints!(
    /// Lists the payments, refunds and disputes of an order.
    ///
    /// Unlike the order's `payments`, this includes transactions in progress.
    pub static LIST_TRANSACTIONS: Endpoint<OrderId, (), TransactionList> =
        Endpoint::get("/api/v1/orders/{order}/transactions")
            .for_owner_or_organisation(Scope::Orders)
            .returns(200, "The transactions");

    /// Reads an order's payments, refunds and disputes from its provider.
    ///
    /// Use it if a webhook was lost, such as when a payout report shows an unknown dispute.
    pub static SYNC_ORDER: Endpoint<OrderId, (), TransactionList> = Endpoint::post("/api/v1/orders/{order}/sync")
        .for_organisation(Scope::Money)
        .audited_as("sync")
        .returns(200, "The transactions")
        .errors(&[Code::ProviderUnavailable]);

    /// Reverses a bank transfer or a manual refund.
    ///
    /// The ledger keeps the entry and gains a counter-entry. An order that is no longer paid keeps its seats until its
    /// deadline, but its tickets are invalid. Repeating the request changes nothing.
    pub static REVERSE_ENTRY: Endpoint<OrderId, ReversalInput, OrderBody> =
        Endpoint::post("/api/v1/orders/{order}/reversals")
            .for_organisation(Scope::Money)
            .audited_as("reversal")
            .takes(|| json!({"paymentId": "pay_0000000000007", "reason": "Booked to the wrong order"}))
            .returns(200, "The order")
            .errors(&[Code::OutOfBounds, Code::MoreThanDue, Code::PaymentInProgress]);

    /// Returns your organisation's ledger for a date range.
    ///
    /// Limited to 200,000 entries.
    pub static GET_LEDGER: Endpoint<(), (), LedgerBody> = Endpoint::get("/api/v1/ledger")
        .for_organisation(Scope::Money)
        .parameters(&[
            query("from", Text, "The first day, such as `2027-01-01`. Default: the start of the month of `to`."),
            query("to", Text, "The last day. Default: today."),
            query("timeZone", Text, "The time zone of the dates. Default: that of your organisation."),
            query("way", Text, "Only this payment method or account."),
        ])
        .paged()
        .parameters(&[query("format", OneOf(&["json", "csv", "xlsx"]), "Default `json`.")])
        .returns(200, "The ledger")
        .returns_file("text/csv", "The ledger")
        .returns_file(XLSX, "The ledger")
        .errors(&[Code::OutOfBounds, Code::UnknownTimeZone]);

    /// Returns one day at the counter, by clerk and payment method.
    ///
    /// Limited to 200,000 entries. The files list the entries.
    pub static GET_CASH_UP: Endpoint<(), (), CashUpBody> = Endpoint::get("/api/v1/cash-up")
        .for_organisation(Scope::Orders)
        .parameters(&[query(
            "day",
            Text,
            "The day in your organisation's time zone, such as `2027-01-31`. Default: today.",
        )])
        .paged()
        .parameters(&[
            query("format", OneOf(&["json", "csv", "xlsx"]), "Default `json`."),
            query(
                "startHour",
                Number(0, 23),
                "The hour at which the day begins and ends, such as 6 for a night. Default 0.",
            ),
        ])
        .returns(200, "The cash-up")
        .returns_file("text/csv", "The cash-up")
        .returns_file(XLSX, "The cash-up")
        .errors(&[Code::OutOfBounds]);

    /// Records a refund paid out at the counter.
    ///
    /// Like `bookOwnRefund`, and enters the payout in the cash-up. Without the scope `money`, the order must have been
    /// sold or partly paid at the counter, and no provider may owe the amount.
    pub static REFUND_AT_COUNTER: Endpoint<OrderId, CounterRefundInput, OrderBody> =
        Endpoint::post("/api/v1/orders/{order}/counter-refunds")
            .for_organisation(Scope::Counter)
            .audited_as("refund")
            .requires_idempotency_key()
            .takes(|| json!({"amount": {"amount": 4500, "currency": "EUR"}, "method": "cash"}))
            .returns(200, "The order")
            .errors(&[
                Code::OutOfBounds,
                Code::PaymentInProgress,
                Code::MoreThanDue,
                Code::ProviderUnavailable,
                Code::PaymentIdReused,
                Code::AtCapacity,
                Code::Upgrading,
            ]);

    /// Lists your refunds due and part payments, in all currencies.
    ///
    /// Also returns your time zone and currency, which `changeSeller` sets.
    pub static GET_BALANCE: Endpoint<(), (), BalanceBody> = Endpoint::get("/api/v1/ledger/balance")
        .for_organisation(Scope::Money)
        .parameters(&[query(
            "limit",
            Number(0, u32::MAX),
            "The page size of `debts`. If omitted or 0, all are returned.",
        )])
        .with_cursor()
        .returns(200, "The balance");

    /// Marks an unmatched payment as resolved.
    ///
    /// No money moves. Repeating the request changes nothing.
    pub static RESOLVE_UNMATCHED_PAYMENT: Endpoint<(), ResolutionInput, ()> =
        Endpoint::post("/api/v1/ledger/unmatched-payments/resolve")
            .for_organisation(Scope::Money)
            .audited_as("resolve-payment")
            .takes(|| json!({"id": "5f3a9c01d2e4b687"}))
            .returns_empty(204, "The balance no longer lists the payment")
            .errors(&[Code::OutOfBounds]);

    /// Compares a provider's payout list with the ledger, line by line.
    ///
    /// Send the file as the raw body: a payout CSV from Stripe or Mollie. Nothing is changed.
    pub static COMPARE_PAYOUT: Endpoint<(), Raw, PayoutBody> = Endpoint::post("/api/v1/payouts")
        .for_organisation(Scope::Money)
        .takes_file()
        .returns(200, "The comparison")
        .errors(&[Code::UnreadableFile, Code::OutOfBounds]);
);
