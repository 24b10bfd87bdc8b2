//! API handlers for tax terms, receipts and invoices.

use super::pagination::Page;
use super::reports::{export_response, parse_format, slug};
use crate::common::idempotency::IdempotencyKey;
use crate::common::spreadsheet::export_text;
use crate::http::extract::{Body, Id, Query};
use crate::http::language::ReaderLanguage;
use crate::http::responses::{ApiResult, Reply, download, json, replayed};
use crate::services::{AppState, LedgerSelection, OrganisationTax, ReceiptJournal, TaxSettings};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::receipts::{
    BillingAddressBody, BillingAddressInput, OrderReceiptsBody, TaxReceiptBody, TaxReceiptList, TaxSettingsBody,
    TaxSumBody, TaxTermsInput,
};
use vestibule_api::endpoint::Raw;
use vestibule_engine::{OrderId, OrderView};

pub(super) async fn show_tax(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<TaxSettingsBody> {
    settings_response(app.receipts.get_tax_settings(caller).await?)
}

pub(super) async fn set_tax(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(mut input): Body<TaxTermsInput>,
) -> ApiResult<TaxSettingsBody> {
    let exemption_note = input.exemption_note.take().unwrap_or_default();
    let postal_address = input.postal_address.take().map(Into::into);
    let written = app
        .receipts
        .set_tax_terms(caller, &key, None, OrganisationTax { terms: input.into(), exemption_note, postal_address })
        .await?;
    Ok(replayed(settings_response(written.value)?, written.replayed))
}

fn settings_response(TaxSettings { terms: tax, behind, missing }: TaxSettings) -> ApiResult<TaxSettingsBody> {
    let mut body = TaxSettingsBody::new(
        tax.as_ref().map(|it| it.terms.clone()),
        behind.iter().map(|it| it.showtime.into()).collect(),
    );
    if let Some((terms, tax)) = body.terms.as_mut().zip(tax) {
        terms.exemption_note = Some(tax.exemption_note).filter(|it| !it.is_empty());
        terms.postal_address = tax.postal_address.map(Into::into);
    }
    body.missing = missing.into_iter().map(str::to_owned).collect();
    json(StatusCode::OK, &body)
}

pub(super) async fn list(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> ApiResult<TaxReceiptList> {
    let zone = query.text("timeZone").map(str::to_owned);
    let format = parse_format(&query)?;
    let span = LedgerSelection { from: query.day("from")?, to: query.day("to")?, zone, method: None };
    let mut journal = app.receipts.get_journal(caller, &span).await?;
    let days = [journal.period.from, journal.period.to].map(|day| day.to_string());
    if let Some(format) = format {
        let name = slug(&format!("{} {}", export_text("receipts", "file", language), days.join(" ")));
        let titles = app.receipts.journal_titles(&journal).await;
        return export_response(&app, move || journal.table(&titles, language), format, &name)
            .await
            .map(Reply::encoded);
    }
    let render = move || {
        let mut page = Page::of(&query);
        let taxes = tax_sums(&journal);
        page.select(&mut journal.receipts, |it| it.receipt.number.clone());
        let items = journal.receipts.iter().map(TaxReceiptBody::from).collect();
        let [from, to] = days;
        page.respond(&TaxReceiptList { from, to, time_zone: journal.period.zone, items, taxes, next_cursor: None })
    };
    app.ctx.file_pool.run(render).await?
}

pub(super) fn tax_sums(journal: &ReceiptJournal) -> Vec<TaxSumBody> {
    journal.totals().iter().map(|(currency, total)| TaxSumBody::new(*currency, total)).collect()
}

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> ApiResult<OrderReceiptsBody> {
    let order = app.checkout.get_order(caller, id).await?.order;
    order_response(&app, &order).await
}

pub(super) async fn pdf(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
) -> ApiResult<Raw> {
    let order = app.checkout.get_order(caller, id).await?.order;
    download(app.receipts.render_receipts(&order, language).await?).map(Reply::encoded)
}

pub(super) async fn set_billing_address(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(mut input): Body<BillingAddressInput>,
) -> ApiResult<OrderReceiptsBody> {
    let order = app.checkout.get_order(caller, id).await?.order;
    let fields = input.postal_address.take().map(Into::into);
    let written = app.receipts.set_billing_address(&order, caller.user, &key, (input.into(), fields)).await?;
    Ok(replayed(order_response(&app, &order).await?, written.replayed))
}

async fn order_response(app: &AppState, order: &OrderView) -> ApiResult<OrderReceiptsBody> {
    let found = app.receipts.get_order_receipts(order).await?;
    let receipts = found.receipts.iter().map(|(receipt, _)| TaxReceiptBody::from(receipt)).collect();
    let mut address = found.invoice.map(|invoice| BillingAddressBody::new(order.order, invoice.billing));
    if let Some(address) = &mut address {
        address.postal_address = app.receipts.get_postal_address(order).await?.map(Into::into);
    }
    json(StatusCode::OK, &OrderReceiptsBody { receipts, billing_address: address })
}
