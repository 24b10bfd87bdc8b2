//! The API handler that finds the personal data of an email address apart from its orders.

use super::orders::shop_order_bodies;
use crate::common::time_zones;
use crate::http::extract::{Body, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json};
use crate::services::{AppState, PersonalRecords};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::accounts::AddressInput;
use vestibule_api::bodies::address_records::AddressRecordsBody;
use vestibule_api::bodies::address_records::{ConsentBody, PersonExportBody};
use vestibule_api::bodies::receipts::BillingAddressBody;
use vestibule_api::bodies::waitlist::WaitlistEntryBody;
use vestibule_engine::order_part;
use vestibule_notifications::links::order_number;

pub(super) async fn find(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    query: Query,
) -> ApiResult<AddressRecordsBody> {
    let records = app.accounts.find_personal_records(caller, query.text("email").unwrap_or_default()).await?;
    json(StatusCode::OK, &records_body(&records))
}

/// The address is in the body, so that no access log records it.
pub(super) async fn export(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<AddressInput>,
) -> ApiResult<PersonExportBody> {
    export_person(&app, caller, &input.email).await.map(Reply::encoded)
}

pub(super) fn too_many_records() -> Problem {
    let detail =
        "this address has 200 or more orders, waitlist entries or transfers, so the export would be incomplete";
    Problem::new(Code::LimitReached, detail)
}

pub(crate) async fn export_person(app: &AppState, caller: Caller, email: &str) -> Result<Response, Problem> {
    let orders = app.back_office.list_orders_of(caller, email).await?;
    let records = app.accounts.find_personal_records(caller, email).await?;
    if records.is_cut {
        return Err(too_many_records());
    }
    let ids: Vec<_> = orders.iter().map(|it| it.order.order).collect();
    let addresses = app.receipts.list_billing_addresses(ids.clone()).await?.into_iter();
    let mut summary = Vec::new();
    for it in &orders {
        let event = app.ctx.cached_event(it.showtime.info.event).await?;
        let day = time_zones::day(it.showtime.starts_at(), &time_zones::named(event.zone(it.showtime.info.venue)));
        summary.push(format!("{}: {}, {day}", order_number(it.order.order), event.event.details.title));
    }
    let accounts = app.ctx.read_orders(ids, order_part::Account).await?;
    let body = PersonExportBody {
        email: email.trim().to_owned(),
        summary,
        orders: shop_order_bodies(app, &orders).await?,
        billing_addresses: addresses.map(|(order, it)| BillingAddressBody::new(order, it)).collect(),
        marketing_consents: accounts.into_values().filter_map(|it| ConsentBody::of(*it)).collect(),
        records: records_body(&records),
    };
    // People read this file, so it is indented.
    let text = serde_json::to_string_pretty(&body).and_then(serde_json::value::RawValue::from_string);
    let mut response = json(StatusCode::OK, &text.map_err(Problem::internal)?)?;
    response
        .headers_mut()
        .insert(header::CONTENT_DISPOSITION, HeaderValue::from_static("attachment; filename=\"personal-data.json\""));
    Ok(response.into_response())
}

pub(super) fn records_body(records: &PersonalRecords) -> AddressRecordsBody {
    let entries = records.entries.iter().map(|it| WaitlistEntryBody::new(&it.entry, it.rank, &it.showtime.layout.map));
    AddressRecordsBody {
        waitlist_entries: entries.collect(),
        received_transfers: records.transfers.iter().map(|(transfer, _)| transfer.into()).collect(),
    }
}
