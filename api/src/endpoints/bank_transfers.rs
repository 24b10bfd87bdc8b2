//! The endpoints for bank transfers.

use crate::bodies::money::{ArrivedInput, OwnRefundInput, TransferTermsBody, TransferTermsInput};
use crate::bodies::orders::OrderBody;
use crate::bodies::statements::{CreditActionInput, StatementImportBody, UnmatchedCreditList};
use crate::code::Code;
use crate::endpoint::ParameterType::{Flag, Number, OneOf, Text};
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, query};
use crate::ids::{OrderId, ShowtimeId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Transfers", about: "Bank transfers, which need no payment provider." };

endpoints!(
    /// Returns a sale's bank transfer terms.
    pub static GET_TRANSFER_TERMS: Endpoint<ShowtimeId, (), TransferTermsBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/transfer").for_organisation(Scope::Sales).returns(200, "The terms");

    /// Lets buyers pay by bank transfer.
    ///
    /// The seller needs `accountHolder` and `iban` (`changeSeller`). The payment deadline is the end of a working day
    /// at the venue, and never later than the showtime's start.
    pub static OFFER_TRANSFER: Endpoint<ShowtimeId, TransferTermsInput, ()> =
        Endpoint::post("/api/v1/showtimes/{showtime}/transfer")
            .for_organisation(Scope::Sales)
            .audited_as("sale")
            .takes_idempotency_key()
            .takes(|| json!({"days": 7, "until": "2027-04-05T22:00:00Z"}))
            .returns_empty(204, "Enabled")
            .errors(&[Code::OutOfBounds]);

    /// Stops offering bank transfer.
    ///
    /// Orders already awaiting a transfer keep their deadline.
    pub static STOP_TRANSFERS: Endpoint<ShowtimeId, (), ()> = Endpoint::delete("/api/v1/showtimes/{showtime}/transfer")
        .for_organisation(Scope::Sales)
        .audited_as("sale")
        .takes_idempotency_key()
        .returns_empty(204, "Disabled");

    /// Records a received bank transfer.
    ///
    /// Partial payments accumulate. An overpayment must be refunded, as must a payment that arrives after the order has
    /// ended and lost its seats.
    pub static CONFIRM_TRANSFER: Endpoint<OrderId, ArrivedInput, OrderBody> =
        Endpoint::post("/api/v1/orders/{order}/transfers")
            .for_organisation(Scope::Money)
            .audited_as("transfer")
            .requires_idempotency_key()
            .takes(|| json!({"amount": {"amount": 9000, "currency": "EUR"}}))
            .returns(200, "The order")
            .errors(&[Code::OutOfBounds, Code::WrongOrderState, Code::PaymentIdReused, Code::AtCapacity]);

    /// Imports a bank statement, booking each transfer once.
    ///
    /// Send the file as the raw body: CAMT.053, MT940, a ZIP of these, or CSV, at most 16 MiB and 20,000 lines.
    /// Importing it again is safe. Lines that are not booked become unmatched credits, and `lines` accounts for every line and
    /// file. For a CSV file, the parameters override what is detected. Without any, the mapping saved on the statement
    /// page applies. Columns are counted from 1, and 0 means that there is none.
    pub static LOAD_STATEMENT: Endpoint<(), Raw, StatementImportBody> = Endpoint::post("/api/v1/statements")
        .for_organisation(Scope::Money)
        .audited_as("statement")
        .parameters(&[
            query("dryRun", Flag, "Returns the expected results and books nothing."),
            query("currency", Text, "The currency to assume if the file has none. Default: that of your organisation."),
            query("dateColumn", Number(0, 256), "The booking date."),
            query("amountColumn", Number(0, 256), "The amount or, with `debitColumn`, the amount received."),
            query("debitColumn", Number(0, 256), "The amount paid out."),
            query("signColumn", Number(0, 256), "The debit or credit indicator. With 0, only a minus marks a debit."),
            query("creditValues", Text, "The sign column's values for a credit, separated by commas."),
            query("currencyColumn", Number(0, 256), "The currency code."),
            query("textColumn", Number(0, 256), "The remittance text. References are found in any column."),
            query("payerColumn", Number(0, 256), "The payer's name."),
            query("ibanColumn", Number(0, 256), "The payer's IBAN."),
            query("dateFormat", OneOf(&["dmy", "mdy", "ymd"]), "The order of day, month and year."),
            query("decimalSeparator", OneOf(&["point", "comma"]), "The decimal separator of the amounts."),
        ])
        .takes_file()
        .returns(200, "The result for each line")
        .errors(&[Code::UnreadableFile, Code::OutOfBounds, Code::AtCapacity]);

    /// Lists the credits of imported statements that are not booked in full.
    ///
    /// To match one to an order, send its `unbookedId` to `confirmTransfer`. A credit leaves the list when it is booked
    /// in full, and comes back if one of its transfers is reversed.
    pub static LIST_UNMATCHED_CREDITS: Endpoint<(), (), UnmatchedCreditList> =
        Endpoint::get("/api/v1/unmatched-credits")
            .for_organisation(Scope::Money)
            .parameters(&[
                query("status", OneOf(&["open", "closed"]), "Default `open`."),
                query("limit", Number(1, 200), "The page size. Default 100."),
                query("cursor", Text, "The `nextCursor` of the previous page."),
            ])
            .returns(200, "A page of credits")
            .errors(&[Code::OutOfBounds]);

    /// Returns, dismisses, reopens, erases or deletes unmatched credits.
    ///
    /// The action applies to all of the credits or to none. Repeating it changes nothing. No money is moved.
    pub static CHANGE_UNMATCHED_CREDITS: Endpoint<(), CreditActionInput, ()> =
        Endpoint::post("/api/v1/unmatched-credits/actions")
            .for_organisation(Scope::Money)
            .audited_as("credits")
            .takes(|| json!({"action": "dismiss", "credits": [{"lineId": "line_5f1c0e6b9a2d4c7e8b3a1d0f6e9c2b4a"}]}))
            .returns_empty(204, "Done")
            .errors(&[Code::OutOfBounds, Code::AtCapacity]);

    /// Records a refund that was paid manually.
    ///
    /// First reads the order's refunds and disputes from its provider. Refused if the provider has returned the money
    /// or is about to, to avoid paying twice. Cash that is paid today is entered in the cash-up.
    pub static BOOK_OWN_REFUND: Endpoint<OrderId, OwnRefundInput, OrderBody> =
        Endpoint::post("/api/v1/orders/{order}/own-refunds")
            .for_organisation(Scope::Money)
            .audited_as("refund")
            .requires_idempotency_key()
            .takes(|| json!({"amount": {"amount": 4500, "currency": "EUR"}, "way": "cash"}))
            .returns(200, "The order")
            .errors(&[
                Code::OutOfBounds,
                Code::PaymentInProgress,
                Code::MoreThanDue,
                Code::ProviderUnavailable,
                Code::PaymentIdReused,
                Code::AtCapacity,
            ]);
);
