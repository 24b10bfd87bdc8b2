//! Bank transfers and manual refunds.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    ArrivedTransfer, Client, Error, IdempotencyKey, OrderDetails, OrderId, OwnRefund, ShowtimeId, Statement,
    StatementOptions, Token, TransferOffer, TransferTerms,
};
use bytes::Bytes;
use http::Method;

/// Bank transfers. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Whether a sale takes bank transfers.
    pub async fn transfer_terms(&self, token: &Token, showtime: &ShowtimeId) -> Result<TransferTerms, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "transfer"]).token(token)).await
    }

    /// Lets buyers pay by bank transfer. Set the seller's bank account first, with
    /// [`change_seller`](Self::change_seller).
    pub async fn offer_transfer(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        offer: &TransferOffer,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(Call::post(segments!["showtimes", showtime, "transfer"]).token(token).key(key).json(offer))
            .await
    }

    /// Stops offering bank transfer. Orders already awaiting a transfer keep their deadline.
    pub async fn stop_transfers(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(
            Call::new(Method::DELETE, segments!["showtimes", showtime, "transfer"]).token(token).key(key),
        )
        .await
    }

    /// Records a received transfer. Partial payments accumulate, and overpayments are owed back to the buyer.
    pub async fn confirm_transfer(
        &self,
        token: &Token,
        order: &OrderId,
        transfer: &ArrivedTransfer,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "transfers"]).token(token).key(key).json(transfer)).await
    }

    /// Imports a bank statement (CAMT.053, MT940 or CSV), booking each transfer once. `currency` applies if the file
    /// names none, and defaults to that of the organisation. Other formats fail with
    /// `unreadable_file`.
    pub async fn load_statement(&self, token: &Token, file: Bytes, currency: Option<&str>) -> Result<Statement, Error> {
        self.fetch_json(Call::post("/statements").query("currency", currency).token(token).file(file)).await
    }

    /// Like [`load_statement`](Self::load_statement), with a dry run and a column mapping.
    pub async fn import_statement(
        &self,
        token: &Token,
        file: Bytes,
        options: &StatementOptions,
    ) -> Result<Statement, Error> {
        let columns = [
            ("dateColumn", options.date_column),
            ("amountColumn", options.amount_column),
            ("debitColumn", options.debit_column),
            ("signColumn", options.sign_column),
            ("currencyColumn", options.currency_column),
            ("textColumn", options.text_column),
            ("payerColumn", options.payer_column),
            ("ibanColumn", options.iban_column),
        ];
        let call = Call::post("/statements")
            .query("dryRun", options.dry_run.then_some("true"))
            .query("currency", options.currency.as_deref())
            .query("creditValues", options.credit_values.as_deref())
            .query("dateFormat", options.date_format.as_deref())
            .query("decimalSeparator", options.decimal_separator.as_deref());
        let call = columns
            .into_iter()
            .fold(call, |call, (name, number)| call.query(name, number.map(|it| it.to_string()).as_deref()));
        self.fetch_json(call.token(token).file(file)).await
    }

    /// Reads an order's payments, refunds and disputes from its provider, and records what has changed.
    pub async fn sync_order(&self, token: &Token, order: &OrderId) -> Result<crate::Transactions, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "sync"]).token(token)).await
    }

    /// Reverses a bank transfer or a manual refund with a counter-entry. Idempotent.
    pub async fn reverse_entry(
        &self,
        token: &Token,
        order: &OrderId,
        entry: &crate::PaymentId,
        reason: &str,
    ) -> Result<OrderDetails, Error> {
        let body = serde_json::json!({"paymentId": entry, "reason": reason});
        self.fetch_json(Call::post(segments!["orders", order, "reversals"]).token(token).json(&body)).await
    }

    /// Records a refund that the organisation paid manually.
    pub async fn book_own_refund(
        &self,
        token: &Token,
        order: &OrderId,
        refund: &OwnRefund,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "own-refunds"]).token(token).key(key).json(refund)).await
    }
}
