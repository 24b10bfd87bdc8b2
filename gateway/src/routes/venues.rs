//! API handlers for venues and their layouts.

use super::pagination::paginate;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{DeferredBody, Id, Query, read_json};
use crate::http::negotiation::negotiate_media;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json, replayed};
use crate::services::{AppState, NewVenue, decode_body_text};
use crate::tokens::Caller;
use axum::extract::State;
use http::{HeaderMap, StatusCode};
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use vestibule_api::Code;
use vestibule_api::bodies::seat_map::SeatMapBody;
use vestibule_api::bodies::seating_plan::SeatingPlan;
use vestibule_api::bodies::venues::{MadeVenue, Severity, VenueBody, VenueInput, VenueList};
use vestibule_api::convert::venues::{areas_on_sale, remarks};
use vestibule_api::media::Media;
use vestibule_engine::VenueId;
use vestibule_engine::plan::{self, ExtraArea, PlanProblems};

fn invalid_plan(problems: &PlanProblems) -> Problem {
    let first = &problems.named[0];
    let path = match first.path.as_str() {
        path if path == "plan" || path.starts_with("areas[") => path.to_owned(),
        path => format!("plan.{path}"),
    };
    let others = problems.named.len() - 1 + problems.more;
    let others = if others == 0 { String::new() } else { format!(" (and {others} more)") };
    Problem::new(Code::InvalidPlan, format!("{first}{others}"))
        .with("path", path)
        .with("problems", json!(remarks(problems, Severity::Error)))
}

pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    body: DeferredBody<VenueInput>,
) -> ApiResult<MadeVenue> {
    caller.organiser()?.organisation()?;
    let body = body.read(&app, app.ctx.config.plan_len_max).await?;
    let (new, mut read) = app
        .ctx
        .file_pool
        .run(move || {
            let VenueInput { name, city, country, plan, areas, time_zone } =
                read_json(decode_body_text(&body)?.as_bytes())?;
            let missing = || Problem::malformed("a venue needs a plan, areas or both").with("field", "plan");
            let plan = plan.or_else(|| SeatingPlan::of_areas(&areas)).ok_or_else(missing)?;
            let areas: Vec<ExtraArea> = areas.into_iter().map(Into::into).collect();
            let mut new = NewVenue { name, city, country, time_zone };
            new.check()?;
            let read = plan::read(plan.0.get().as_bytes(), &areas).map_err(|found| invalid_plan(&found))?;
            Ok::<_, Problem>((new, read))
        })
        .await??;
    let mut map = Arc::new(read.map);
    if let Some(warning) = app.catalogue.drop_unsupported_shapes(&mut map).await? {
        read.warnings.push("plan".into(), "the plan".into(), warning);
    }
    let zone = new.time_zone.clone();
    let written = app.catalogue.create_venue(caller, &key, new, Arc::clone(&map)).await?;
    let (venue, version) = written.value;
    let body = MadeVenue {
        venue_id: venue.into(),
        version,
        time_zone: zone,
        seats: map.seat_count(),
        areas: areas_on_sale(&map),
        categories: map.categories.iter().map(|category| category.name.clone()).collect(),
        warnings: remarks(&read.warnings, Severity::Warning),
    };
    Ok(replayed(json(StatusCode::CREATED, &body)?, written.replayed))
}

/// The venues of the caller's organisation.
pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> ApiResult<VenueList> {
    let read = |text: &str| text.parse::<VenueId>().ok();
    let (venues, next) = paginate(app.catalogue.list_own_venues(caller).await?, &query, read, |venue| venue.venue)?;
    let items = venues.into_iter().map(|venue| VenueBody {
        venue_id: venue.venue.into(),
        name: venue.name,
        city: venue.city,
        country: venue.country,
        time_zone: venue.time_zone,
    });
    json(StatusCode::OK, &VenueList { items: items.collect(), next_cursor: next.map(|next| next.to_string()) })
}

pub(super) async fn seat_map(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    query: Query,
    headers: HeaderMap,
) -> ApiResult<SeatMapBody> {
    let layout = match query.parsed("version")? {
        Some(version) => app.ctx.cache.layout_version(id, version).await?,
        None => app.ctx.cache.latest_layout(id, Duration::from_secs(10)).await?,
    };
    let media = negotiate_media(&headers, Media::CompactSeatMap);
    layout.body(media).respond(&headers, &app.ctx.blocking_pool, media, "public, max-age=60").await.map(Reply::encoded)
}
