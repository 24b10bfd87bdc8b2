//! Tax terms, receipts and invoices.

use super::reports::file_call;
use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, FileFormat, IdempotencyKey, NewBillingAddress, OrderId, OrderReceipts, ReceiptFilter,
    TaxReceiptList, TaxSettings, TaxTerms, Token,
};
use bytes::Bytes;

/// Tax and receipts. The calls about one order also accept its buyer's token.
impl<C: Connector> Client<C> {
    /// The organisation's tax terms.
    pub async fn tax_settings(&self, token: &Token) -> Result<TaxSettings, Error> {
        self.fetch_json(Call::get("/tax").token(token)).await
    }

    /// Sets the tax terms of current and future showtimes. Orders that are paid from now on get receipts.
    pub async fn set_tax_terms(
        &self,
        token: &Token,
        terms: &TaxTerms,
        key: &IdempotencyKey,
    ) -> Result<TaxSettings, Error> {
        self.fetch_json(Call::post("/tax").token(token).key(key).json(terms)).await
    }

    /// The organisation's receipts and credit notes for a date range.
    pub async fn receipts(&self, token: &Token, filter: &ReceiptFilter) -> Result<TaxReceiptList, Error> {
        self.fetch_json(filtered(Call::get("/receipts"), filter).token(token)).await
    }

    /// Exports [`receipts`](Self::receipts) as a spreadsheet file.
    pub async fn receipts_file(
        &self,
        token: &Token,
        filter: &ReceiptFilter,
        format: FileFormat,
    ) -> Result<Bytes, Error> {
        Ok(self.send(filtered(file_call("/receipts".to_owned(), format), filter).token(token)).await?.body)
    }

    /// An order's receipts and credit notes.
    pub async fn order_receipts(&self, token: &Token, order: &OrderId) -> Result<OrderReceipts, Error> {
        self.fetch_json(Call::get(segments!["orders", order, "receipts"]).token(token)).await
    }

    /// An order's documents in one PDF. Fails with `wrong_order_state` if there are none.
    pub async fn receipts_pdf(&self, token: &Token, order: &OrderId) -> Result<Bytes, Error> {
        Ok(self.send(Call::get(segments!["orders", order, "receipts.pdf"]).token(token)).await?.body)
    }

    /// Turns an order's receipts into invoices, or corrects their address.
    pub async fn set_billing_address(
        &self,
        token: &Token,
        order: &OrderId,
        address: &NewBillingAddress,
        key: &IdempotencyKey,
    ) -> Result<OrderReceipts, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "billing-address"]).token(token).key(key).json(address))
            .await
    }
}

fn filtered<'a>(call: Call<'a>, filter: &ReceiptFilter) -> Call<'a> {
    call.query("from", filter.from.as_deref())
        .query("to", filter.to.as_deref())
        .query("timeZone", filter.time_zone.as_deref())
        .page(filter.limit, filter.cursor.as_deref())
}
