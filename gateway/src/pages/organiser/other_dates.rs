//! The preview from which staff apply a performance's settings to other dates.

use super::change::field_of;
use super::run_page::{form_values, render_run_page};
use crate::cache::Layout;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::Visit;
use crate::services::{Fact, Facts, format_seats};
use crate::tokens::Caller;
use axum::response::Response;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::Code;
use vestibule_engine::ShowtimeId;
use vestibule_web::Page;
use vestibule_web::views::{Forms, RunPage, SettingChange, SettingPart, SettingPreview};

/// A form has at most 2,000 fields. Chosen settings come first.
const SETTINGS_MAX: usize = 200;

pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let chosen = query.text("settings").unwrap_or_default().lines().map(str::to_owned).collect();
    render(id, caller, visit, (chosen, None), form_values(Vec::new(), None, query.text("done"))).await
}

pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let versions: BTreeMap<_, _> =
        form.fields_with_prefix("setting-").map(|(name, version)| (name.to_owned(), version.to_owned())).collect();
    let dates: BTreeSet<ShowtimeId> = form.all("date").iter().filter_map(|it| it.parse().ok()).collect();
    let error = match with_retry(|| visit.app.runs.apply_to_dates(caller, id, &versions, &dates)).await {
        Ok(_) if versions.is_empty() || dates.is_empty() => "dates-none",
        Ok(left) if left.is_empty() => {
            return visit.redirect(&format!("/organiser/showtimes/{id}/dates?done=dates"), None, None);
        }
        Ok(_) => "dates-left",
        Err(problem) if problem.code() == Code::VersionMismatch || field_of(&problem) == "showtimeIds" => {
            "dates-changed"
        }
        Err(problem) => return Err(problem),
    };
    let forms = form_values(Vec::new(), Some((&form, [("dates".to_owned(), error)].into())), None);
    render(id, caller, visit, (versions.into_keys().collect(), Some(dates)), forms).await
}

fn parts(facts: Facts, layout: &Layout, zone: Option<&str>) -> Vec<(&'static str, SettingPart)> {
    let part = |fact| match fact {
        Fact::Text(text) => SettingPart::Text(text),
        Fact::Number(number) => SettingPart::Number(number),
        Fact::Money(it) => SettingPart::Money(money(it)),
        Fact::Time(at) => SettingPart::Time(moment(at, zone)),
        Fact::Span(span) => SettingPart::Span(span.0 / 1_000),
        Fact::Flag(is_on) => SettingPart::Word(if is_on { "dates-on" } else { "dates-off" }),
        Fact::Word(key) => SettingPart::Word(key),
        Fact::Seats(seats) => SettingPart::Text(format_seats(&seats, layout).join("; ")),
    };
    facts.into_iter().map(|(label, fact)| (label, part(fact))).collect()
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    (chosen, dates): (BTreeSet<String>, Option<BTreeSet<ShowtimeId>>),
    forms: Forms,
) -> Result<Response, Problem> {
    let mut settings = with_retry(|| visit.app.runs.list_differences(caller, id)).await?;
    let (showtime, event) = with_retry(|| visit.app.sales.reload_own_showtime(caller, id)).await?;
    let starts: BTreeMap<_, _> =
        event.on_offer().map(|it| (it.showtime, moment(it.starts_at, event.zone(it.venue)))).collect();
    let mut page = RunPage::default();
    let mut differing = BTreeSet::new();
    settings.sort_by_key(|it| !chosen.contains(&it.name));
    for setting in settings.into_iter().take(SETTINGS_MAX) {
        let mut preview = SettingPreview::default();
        preview.version = setting.version();
        preview.is_chosen = chosen.contains(&setting.name);
        preview.name = setting.name;
        for (date, it) in setting.dates {
            let (Some(start), mut change) = (starts.get(&date).cloned(), SettingChange::default()) else { continue };
            change.parts = [it.current, it.new].map(|facts| parts(facts, &showtime.layout, start.zone.as_deref()));
            change.conflict = it.conflict;
            change.is_possible = it.is_possible;
            differing.insert((start.millis, date));
            match preview.changes.iter_mut().find(|it| it.0 == change) {
                Some((_, all)) => all.push(start),
                None => preview.changes.push((change, vec![start])),
            }
        }
        page.settings.push(preview);
    }
    let date = |(_, id): (_, ShowtimeId)| {
        (id.to_string(), starts[&id].clone(), dates.as_ref().is_none_or(|it| it.contains(&id)))
    };
    page.dates = differing.into_iter().map(date).collect();
    render_run_page(visit, (showtime, event), forms, page, Page::OtherDates).await
}
