//! The showtimes of a house, and how each sells.

use super::stats::figures;
use crate::services::{Desk, Draft};
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::view_models::{moment, show};
use crate::pages::visit::{FrameSettings, Visit, patiently};
use crate::tokens::Caller;
use axum::response::Response;
use futures::stream::{self, StreamExt};
use http::StatusCode;
use std::cmp::Reverse;
use vestibule_api::rights::Scope;
use vestibule_cluster::Consistency;
use vestibule_web::View;
use vestibule_web::views::{DraftRow, Evening, Evenings};

/// How many events are on a page of the list.
const EVENTS_MAX: u32 = 50;
/// How many showtimes are on a page of the list.
const EVENINGS_MAX: usize = 200;
/// How many showtimes are asked for their figures at once.
const AT_ONCE: usize = 8;

/// `GET /organiser`. With `?drafts=1` it lists the drafts.
pub(crate) async fn list(caller: Caller, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let house = caller.organiser()?.organisation()?;
    let drafts = patiently(|| desk.drafts_of(house)).await?;
    let draft_count = drafts.len() as u64;
    if query.text("drafts").is_some() {
        caller.may(Scope::Sales)?;
        let drafts = Some(draft_rows(&desk, caller, drafts).await?);
        let settings = FrameSettings { heading: desk.house_name(house).await, ..FrameSettings::default() };
        return visit
            .page(StatusCode::OK, &View::Evenings(Evenings { draft_count, drafts, ..Evenings::default() }), settings)
            .await;
    }
    let past = query.text("past").is_some();
    let after = query.parsed("cursor").ok().flatten();
    let (events, next) = patiently(|| desk.see_events_of(house, after, EVENTS_MAX)).await?;
    let now = desk.clock.now();
    let mut evenings = Vec::new();
    for event in events {
        let Ok(bill) = desk.on_the_bill(event).await else { continue };
        let wanted = bill.showtimes.iter().filter(|showtime| (showtime.starts_at <= now) == past);
        evenings.extend(wanted.map(|showtime| (showtime.showtime, showtime.starts_at, bill.clone())));
    }
    evenings.sort_by_key(|(id, starts_at, _)| (if past { Err(Reverse(*starts_at)) } else { Ok(*starts_at) }, *id));
    evenings.truncate(EVENINGS_MAX);
    let desk = &desk;
    let rows = stream::iter(evenings).map(|(id, _, bill)| async move {
        let showtime = desk.mirror.showtime(id).await.ok()?;
        let figures = match showtime.status().await {
            Ok(status) if caller.may(Scope::Reports).is_ok() => {
                figures(desk, caller, &showtime, Some(&bill), &status).await.ok()
            }
            _ => None,
        };
        Some((Evening { show: show(&showtime, Some(&bill)), figures }, (showtime, bill)))
    });
    let (rows, shown): (Vec<_>, Vec<_>) = rows.buffered(AT_ONCE).filter_map(std::future::ready).unzip().await;
    shown.iter().for_each(|(showtime, bill)| visit.tell_change(showtime, Some(bill)));
    let more = if past { "past=1&" } else { "" };
    let next = next.map(|next| format!("/organiser?{more}cursor={next}"));
    let name = desk.house_name(house).await;
    let settings = FrameSettings { heading: name, ..FrameSettings::default() };
    visit
        .page(StatusCode::OK, &View::Evenings(Evenings { rows, past, next, draft_count, drafts: None }), settings)
        .await
}

/// Drafts with their titles, in the time zones of their venues.
async fn draft_rows(desk: &Desk, caller: Caller, drafts: Vec<Draft>) -> Result<Vec<DraftRow>, Problem> {
    let venues = desk.own_venues(caller).await?;
    let mut rows = Vec::with_capacity(drafts.len());
    for draft in drafts {
        let zone = draft.outline.zone_among(&venues);
        let title = match draft.event {
            // The cache of events has none that have only drafts.
            Some(event) => {
                let event = desk.find_event(event, Consistency::AppliedMin(0)).await.ok().flatten();
                event.map(|event| event.details.title).unwrap_or_default()
            }
            None => draft.outline.event.title.clone(),
        };
        rows.push(DraftRow {
            draft: draft.id.to_string(),
            title,
            starts_at: draft.outline.dates.first().map(|&at| moment(at, zone)),
            more: draft.outline.dates.len().saturating_sub(1) as u64,
            saved_at: moment(draft.changed_at, zone),
        });
    }
    Ok(rows)
}
