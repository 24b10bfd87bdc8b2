//! A showtime's waitlist: its demand and its settings.

use super::cancelled;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{SaleChange, WaitlistOverview, WaitlistTermsChange};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{SalePatch, ShowtimeId};
use vestibule_web::views::{CategoryDemand, Forms, WaitlistSettingsPage};

/// The offer times that the form suggests, in minutes.
const OFFER_MINUTES: [u64; 11] = [15, 30, 60, 120, 240, 360, 720, 1_440, 2_880, 4_320, 10_080];

/// `GET /organiser/showtimes/{id}/waitlist`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, cached_event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    if let Some(path) = cancelled::redirect_path(&showtime).await {
        return visit.redirect(&path, None, None);
    }
    let waitlist = with_retry(|| app.queue.get_waitlist(caller, id)).await?;
    let offer_secs = waitlist.terms.offer_ttl.0 / 1_000;
    let checkbox = |is_on| if is_on { "1" } else { "" }.to_owned();
    let mut forms = Forms::default();
    forms.saved = BTreeMap::from([
        ("enabled".to_owned(), checkbox(waitlist.is_enabled)),
        ("open-early".to_owned(), checkbox(waitlist.terms.is_open)),
        ("offer-seconds".to_owned(), offer_secs.to_string()),
    ]);
    forms.values = forms.saved.clone();
    forms.done = query.text("done").map(str::to_owned);
    let choices: BTreeSet<u64> = OFFER_MINUTES.iter().map(|minutes| minutes * 60).chain([offer_secs]).collect();
    let page = WaitlistSettingsPage {
        show: visit.add_showtime(&showtime, Some(&cached_event)),
        forms,
        is_accepting: waitlist.status.is_accepting,
        waiting: waitlist.status.waiting,
        offered: waitlist.status.offered,
        demand: demand_by_category(&waitlist),
        offer_choices: choices.into_iter().collect(),
    };
    visit.frame.channels = app.notifications.cached_relay_capabilities(id.group()).await;
    visit.render(StatusCode::OK, page, FrameSettings::default()).await
}

/// `POST /organiser/showtimes/{id}/waitlist`: saves only the edited fields, so that a colleague's change is kept.
pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let reader = FormReader::new(&form);
    let change = WaitlistTermsChange {
        // Non-numeric input becomes 0, which is rejected as out of bounds.
        offer_secs: reader.edited_text("offer-seconds").map(|text| text.parse().unwrap_or(0)),
        is_open_early: reader.edited_checkbox("open-early"),
    };
    // The settings come first, because switching the waitlist on can make offers at once.
    with_retry(|| app.queue.update_waitlist_terms(caller, id, &form.key, change)).await?;
    if let Some(is_enabled) = reader.edited_checkbox("enabled") {
        let waitlist = Some(is_enabled);
        let key = form.key.step("enabled");
        let change =
            || SaleChange { settings: SalePatch { waitlist, ..SalePatch::default() }, ..SaleChange::default() };
        with_retry(|| app.sales.update_sale_settings(caller, id, &key, change())).await?;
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
