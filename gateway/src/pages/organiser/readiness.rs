//! The readiness check on the review step, the dashboard and the list of events, and the form that completes an
//! overdue draw.

use crate::cache::Queue;
use crate::common::error::ServiceError;
use crate::drand::{Chain, bytes_of_hex};
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_queue_event;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, Misfit, QueueControl, Risk, Slot, Warning};
use crate::tokens::Caller;
use axum::response::Response;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{BeaconPlan, ShowtimeId};
use vestibule_web::views::{Readiness, RowReadiness, RowWarning, WarningDate, WarningMessage, WarningView};

/// The public server from which staff can copy a round.
const DRAND_URL: &str = "https://api.drand.sh";
/// A warning names this many other dates, and counts the rest.
const NAMED_DATES_MAX: usize = 5;

/// `None` if the draft is ready. If the check failed, the page says so, and does not suggest that all is well.
pub(super) async fn readiness_view(app: &AppState, checked: Result<Vec<Warning>, ServiceError>) -> Option<Readiness> {
    let Ok(warnings) = checked else { return Some(Readiness { has_failed: true, ..Readiness::default() }) };
    let mut readiness = Readiness::default();
    for warning in &warnings {
        add_own(app, &mut readiness, warning).await;
    }
    (!warnings.is_empty()).then_some(readiness)
}

/// The warnings of a date or a round, and of the event's other upcoming dates. `None` if all are ready.
pub(super) async fn dashboard_readiness(app: &AppState, queue: &Queue) -> Option<Readiness> {
    let checked = match app.readiness.check_event(queue).await {
        Ok(checked) => checked,
        Err(error) => return readiness_view(app, Err(error)).await,
    };
    let mut readiness = Readiness { unchecked_count: checked.unchecked.len(), ..Readiness::default() };
    let mut by_date = BTreeMap::from_iter(checked.others);
    for warning in checked.own {
        if warning.showtime == queue.id() || warning.showtime.is_round() {
            add_own(app, &mut readiness, &warning).await;
        } else {
            by_date.entry(warning.showtime).or_default().push(warning);
        }
    }
    if let Some(event) = load_queue_event(app, queue).await {
        readiness.dates_path = Some(format!("/organiser?event={}", event.event.event));
        let mut dates: Vec<_> =
            event.showtimes.iter().filter_map(|it| Some((it, by_date.remove(&it.showtime)?))).collect();
        dates.sort_by_key(|(date, _)| date.starts_at);
        for (date, warnings) in dates {
            for warning in first_of_each_kind(&warnings) {
                let view = view_of(&mut readiness, warning);
                if view.dates.len() < NAMED_DATES_MAX {
                    let starts_at = moment(date.starts_at, event.zone(date.venue));
                    view.dates.push(WarningDate { starts_at, path: warning.path() });
                } else {
                    view.more_count += 1;
                }
            }
        }
    }
    // The cached event may lack a date that was just added.
    readiness.unchecked_count += by_date.len();
    (!readiness.warnings.is_empty() || readiness.unchecked_count > 0).then_some(readiness)
}

/// Sums up the dates of one row of the list of events. `None` if all are ready.
pub(super) fn row_readiness(
    dates: impl IntoIterator<Item = ShowtimeId>,
    checked: &BTreeMap<ShowtimeId, Vec<Warning>>,
) -> Option<RowReadiness> {
    let mut row = RowReadiness::default();
    for id in dates {
        let Some(warnings) = checked.get(&id) else {
            row.unchecked_count += 1;
            continue;
        };
        for warning in first_of_each_kind(warnings) {
            let code = warning.risk.code();
            match row.warnings.iter_mut().find(|it| it.code == code) {
                Some(known) => known.date_count += 1,
                None => row.warnings.push(RowWarning { code, date_count: 1, path: warning.path() }),
            }
        }
    }
    (row != RowReadiness::default()).then_some(row)
}

/// Several rounds of one date can have the same warning.
fn first_of_each_kind(warnings: &[Warning]) -> impl Iterator<Item = &Warning> {
    let mut codes = BTreeSet::new();
    warnings.iter().filter(move |it| codes.insert(it.risk.code()))
}

/// Adds a warning about the sale that the page shows, unless it has one of this kind already.
async fn add_own(app: &AppState, readiness: &mut Readiness, warning: &Warning) {
    if readiness.warnings.iter().any(|it| it.message.code == warning.risk.code()) {
        return;
    }
    let view = view_of(readiness, warning);
    view.is_own = true;
    let Risk::DrawOverdue { round } = warning.risk else {
        view.path = warning.control_path();
        return;
    };
    view.beacon_action = Some(format!("/organiser/showtimes/{}/beacon", warning.showtime));
    if let Ok(plan) = beacon_of(app, warning.showtime).await {
        view.beacon_url = Chain::of(&plan.source).map(|chain| format!("{DRAND_URL}/{}/public/{round}", chain.hash));
    }
}

/// The notice with this warning's message, which is added if it is the first.
fn view_of<'a>(readiness: &'a mut Readiness, warning: &Warning) -> &'a mut WarningView {
    let message = message_of(&warning.risk);
    let views = &mut readiness.warnings;
    let index = views.iter().position(|it| it.message == message).unwrap_or_else(|| {
        views.push(WarningView { message, ..WarningView::default() });
        views.len() - 1
    });
    &mut views[index]
}

fn message_of(risk: &Risk) -> WarningMessage {
    let mut message = WarningMessage { code: risk.code(), advice: risk.code(), ..WarningMessage::default() };
    match *risk {
        Risk::NoPaymentMethod { has_account: true, .. } => message.advice = "no_transfers",
        Risk::LateCodes { hours } => message.hours = hours,
        Risk::AbovePaymentLimit { rate, max }
        | Risk::AboveEmailLimit { rate, max }
        | Risk::AboveDailyEmailLimit { entries: rate, max } => {
            message.rate = rate;
            message.max = max;
        }
        Risk::TimetableConflict { conflict, .. } => {
            message.advice = match conflict.slot {
                Slot::Phase(_) => "phase_time",
                Slot::TypeEnd(_) => "type_time",
                Slot::PromoEnd(_) => "promo_time",
                Slot::DayFrom(_) | Slot::DayUntil(_) => "day_time",
                Slot::Transfers => "transfers_time",
                Slot::Returns => "returns_time",
                _ => "closing_time",
            };
            message.misfit = Some(match conflict.misfit {
                Misfit::BeforeOpening => "before-opening",
                Misfit::AfterClosing => "after-closing",
                Misfit::OutsidePerformance => "outside",
            });
        }
        _ => {}
    }
    message
}

async fn beacon_of(app: &AppState, id: ShowtimeId) -> Result<BeaconPlan, ServiceError> {
    let status = app.ctx.cache.queue(id.own_queue()).await?.require_sale()?.status().await?;
    status.view.sale.beacon.clone().ok_or_else(|| ServiceError::WrongBeacon("the draw needs none".to_owned()))
}

/// `POST /organiser/showtimes/{id}/beacon`. It takes a drand round as published, or any other value in hexadecimal.
pub(crate) async fn submit_beacon(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    with_retry(|| app.ctx.get_own_queue(caller, id)).await?;
    let BeaconPlan { source, round } = with_retry(|| beacon_of(&app, id)).await?;
    let text = form.text("value").to_owned();
    let parse = move || match Chain::of(&source) {
        Some(chain) => chain.read(round, text.as_bytes()).ok(),
        None => bytes_of_hex(&text).filter(|bytes| !bytes.is_empty()),
    };
    let dashboard = format!("/organiser/showtimes/{id}");
    let Some(randomness) = app.ctx.blocking_pool.run(parse).await? else {
        return visit.redirect(&format!("{dashboard}?wrong=beacon"), None, None);
    };
    let submit = || QueueControl::Beacon { round, randomness: randomness.clone() };
    let written = with_retry(|| app.sales.control_queue(caller, id, &form.key, submit())).await?;
    visit.redirect(&dashboard, Some((id.group(), written.index)), None)
}
