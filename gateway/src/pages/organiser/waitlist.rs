//! A showtime's waitlist: its demand and its settings.

use super::cancelled;
use super::form_state::{RejectedForm, form_state};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::WaitlistOverview;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{Millis, Patch, SettingValue, ShowtimeId};
use vestibule_web::views::{CategoryDemand, WaitlistSettingsPage};

/// The offer times that the form suggests, in minutes.
const OFFER_MINUTES: [u64; 11] = [15, 30, 60, 120, 240, 360, 720, 1_440, 2_880, 4_320, 10_080];

fn fields(waitlist: &WaitlistOverview) -> [Field; 3] {
    let terms = waitlist.terms();
    let secs = terms.offer_ttl.0 / 1_000;
    let span =
        if secs.is_multiple_of(3_600) { format!("{} h", secs / 3_600) } else { format!("{} min", secs.div_ceil(60)) };
    [
        Field::checkbox("enabled", waitlist.settings.waitlist).labelled("waitlist-org-enabled"),
        Field::checkbox("open-early", terms.is_open).labelled("waitlist-org-open-early"),
        Field::text("offer-seconds", &secs.to_string()).shown_as(span),
    ]
}

/// `GET /organiser/showtimes/{id}/waitlist`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render(id, caller, visit, None, query.text("done")).await
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    rejected: Option<&Form>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, cached_event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    if let Some(path) = cancelled::redirect_path(&showtime).await {
        return visit.redirect(&path, None, None);
    }
    let waitlist = with_retry(|| app.queue.get_waitlist(caller, id)).await?;
    let mut choices: BTreeSet<u64> = OFFER_MINUTES.iter().map(|minutes| minutes * 60).collect();
    choices.insert(waitlist.terms().offer_ttl.0 / 1_000);
    let rejected = rejected.map(|form| RejectedForm { form, errors: FieldErrors::new() });
    let forms = form_state(&mut visit, &fields(&waitlist), rejected, done);
    let page = WaitlistSettingsPage {
        show: visit.add_showtime(&showtime, Some(&cached_event)),
        forms,
        is_accepting: waitlist.status.is_accepting,
        waiting: waitlist.status.waiting,
        offered: waitlist.status.offered,
        wheelchair_requests: waitlist.choices.wheelchair_requests,
        demand: demand_by_category(&waitlist),
        offer_choices: choices.into_iter().collect(),
    };
    visit.frame.channels = app.notifications.cached_relay_capabilities(id.group()).await;
    visit.render(StatusCode::OK, page, FrameSettings::default()).await
}

/// `POST /organiser/showtimes/{id}/waitlist`
pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let before = with_retry(|| app.queue.get_waitlist(caller, id)).await?;
    let merged = visit.merge(&form, &fields(&before));
    if visit.has_conflicts() {
        return render(id, caller, visit, Some(&form), None).await;
    }
    let reader = FormReader::new(&merged);
    // Non-numeric input becomes 0, which is rejected as out of bounds.
    let offer_ttl = reader.edited_text("offer-seconds").map(|text| Millis::from_secs(text.parse().unwrap_or(0)));
    let values = [
        reader.edited_checkbox("enabled").map(SettingValue::Waitlist),
        reader.edited_checkbox("open-early").map(SettingValue::IsWaitlistOpen),
        offer_ttl.map(|ttl| SettingValue::OfferTtl(Some(ttl))),
    ];
    let patch = Patch::new(values.into_iter().flatten()).unless_changed_since(&before.settings);
    if let Err(problem) = with_retry(|| app.sales.patch_settings(caller, id, &form.key, patch.clone())).await {
        visit.note_conflict(problem)?;
        return render(id, caller, visit, Some(&form), None).await;
    }
    visit.redirect(&format!("/organiser/showtimes/{id}/waitlist?done=waitlist"), None, None)
}

/// The demand for any category, followed by that for each category in the order of the layout.
fn demand_by_category(waitlist: &WaitlistOverview) -> Vec<CategoryDemand> {
    let mut rows: BTreeMap<Option<usize>, CategoryDemand> = BTreeMap::new();
    for demand in &waitlist.status.demand {
        let index = demand.category.map(|category| usize::from(category.0));
        let row = rows.entry(index).or_default();
        row.category = index.and_then(|index| Some(waitlist.showtime.layout.map.categories.get(index)?.name.clone()));
        row.entries += demand.entries;
        row.seats += demand.entries * u64::from(demand.quantity);
    }
    rows.into_values().collect()
}
