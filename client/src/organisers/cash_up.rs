//! Reading the cash-up, and paying out refunds at the counter.

use super::reports::file_call;
use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    CashUp, CashUpFilter, Client, CounterRefund, Error, FileFormat, IdempotencyKey, OrderDetails, OrderId, Token,
};
use bytes::Bytes;

/// The cash-up. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// One day at the counter, by clerk and payment method.
    pub async fn cash_up(&self, token: &Token, filter: &CashUpFilter) -> Result<CashUp, Error> {
        let call = Call::get("/cash-up")
            .query("day", filter.day.as_deref())
            .query("startHour", filter.start_hour.map(|it| it.to_string()).as_deref());
        self.fetch_json(call.page(filter.limit, filter.cursor.as_deref()).token(token)).await
    }

    /// Exports the entries of [`cash_up`](Self::cash_up) as a spreadsheet file.
    pub async fn cash_up_file(&self, token: &Token, filter: &CashUpFilter, format: FileFormat) -> Result<Bytes, Error> {
        let call = file_call("/cash-up".to_owned(), format)
            .query("day", filter.day.as_deref())
            .query("startHour", filter.start_hour.map(|it| it.to_string()).as_deref());
        Ok(self.send(call.token(token)).await?.body)
    }

    /// Records that a clerk has paid out money that an order is owed.
    pub async fn refund_at_counter(
        &self,
        token: &Token,
        order: &OrderId,
        refund: &CounterRefund,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "counter-refunds"]).token(token).key(key).json(refund))
            .await
    }
}
