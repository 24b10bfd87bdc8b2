//! Reading the ledger, and comparing payouts with it.

use super::reports::file_call;
use crate::client::{Call, Connector};
use crate::{Balance, Client, Error, FileFormat, Ledger, LedgerFilter, Payout, Token};
use bytes::Bytes;

/// Accounting. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// The organisation's ledger for a date range.
    pub async fn ledger(&self, token: &Token, filter: &LedgerFilter) -> Result<Ledger, Error> {
        self.fetch_json(filtered(Call::get("/ledger"), filter).token(token)).await
    }

    /// Exports [`ledger`](Self::ledger) as a spreadsheet file.
    pub async fn ledger_file(&self, token: &Token, filter: &LedgerFilter, format: FileFormat) -> Result<Bytes, Error> {
        Ok(self.send(filtered(file_call("/ledger".to_owned(), format), filter).token(token)).await?.body)
    }

    /// The organisation's refunds due and part payments, with its time zone and currency.
    pub async fn balance(&self, token: &Token) -> Result<Balance, Error> {
        self.fetch_json(Call::get("/ledger/balance").token(token)).await
    }

    /// Marks an unmatched payment of the [`balance`](Self::balance) as resolved. No money moves.
    pub async fn resolve_unmatched_payment(&self, token: &Token, id: &str) -> Result<(), Error> {
        let call = Call::post("/ledger/unmatched-payments/resolve").token(token);
        self.send(call.json(&serde_json::json!({"id": id}))).await.map(drop)
    }

    /// Compares a Stripe or Mollie payout list (CSV) with the ledger, without changing anything. Other files fail with
    /// `unreadable_file`.
    pub async fn compare_payout(&self, token: &Token, file: Bytes) -> Result<Payout, Error> {
        self.fetch_json(Call::post("/payouts").token(token).file(file)).await
    }

    /// The [`balance`](Self::balance) with a page of its debts.
    pub async fn balance_page(
        &self,
        token: &Token,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<Balance, Error> {
        self.fetch_json(Call::get("/ledger/balance").token(token).page(limit, cursor)).await
    }
}

fn filtered<'a>(call: Call<'a>, filter: &LedgerFilter) -> Call<'a> {
    call.query("from", filter.from.as_deref())
        .query("to", filter.to.as_deref())
        .query("timeZone", filter.time_zone.as_deref())
        .query("way", filter.way.as_deref())
        .page(filter.limit, filter.cursor.as_deref())
}
