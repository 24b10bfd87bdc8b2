//! The API handler that finds the personal data of an email address apart from its orders.

use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::responses::json;
use crate::services::{AppState, PersonalRecords};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::address_records::AddressRecordsBody;
use vestibule_api::bodies::waitlist::WaitlistEntryBody;

/// `GET /address-records?email=`
pub(super) async fn find(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> Result<Response, Problem> {
    let records = app.accounts.find_personal_records(caller, query.text("email").unwrap_or_default()).await?;
    json(StatusCode::OK, &records_body(&records))
}

pub(super) fn records_body(records: &PersonalRecords) -> AddressRecordsBody {
    let entries = records.entries.iter().map(|(entry, showtime)| WaitlistEntryBody::new(entry, &showtime.layout.map));
    AddressRecordsBody::new(entries.collect(), records.transfers.iter().map(|(transfer, _)| transfer.into()).collect())
}
