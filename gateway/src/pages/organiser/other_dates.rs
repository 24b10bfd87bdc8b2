//! The preview from which staff apply a performance's settings to other dates.

use super::jobs;
use super::settings_page::{form_values, render_settings_page};
use crate::cache::Layout;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::pager::Pager;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::Visit;
use crate::services::{CopyRequest, CopyResult, Fact, Facts, Targets, format_seats};
use crate::tokens::Caller;
use axum::response::Response;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::Code;
use vestibule_engine::ShowtimeId;
use vestibule_web::views::{
    ChangeGroup, DateOption, Forms, LabelledPart, OtherDatesPage, SettingChange, SettingPart, SettingPreview,
};

/// A form has at most 2,000 fields. Chosen settings come first.
const SETTINGS_MAX: usize = 200;

/// The ticked settings and dates. Without `dates`, all are ticked.
struct Ticked {
    settings: BTreeSet<String>,
    dates: Option<BTreeSet<ShowtimeId>>,
}

/// With `omitted`, the page previews the dates that the last change has omitted.
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let settings = query.text("settings").unwrap_or_default().lines().map(str::to_owned).collect();
    let forms = form_values(Vec::new(), None, query.text("done"));
    render(id, caller, visit, &query, Ticked { settings, dates: None }, forms).await
}

/// The form's action has the query of the previewed page.
pub(crate) async fn save(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let versions: BTreeMap<_, _> =
        form.fields_with_prefix("setting-").map(|(name, version)| (name.to_owned(), version.to_owned())).collect();
    let dates: BTreeSet<ShowtimeId> = form.all("date").iter().filter_map(|it| it.parse().ok()).collect();
    let is_for_all_dates = form.has("all");
    let is_empty = versions.is_empty() || dates.is_empty() && !is_for_all_dates;
    let request = CopyRequest {
        versions,
        previewed: form.text("previewed").split(' ').filter_map(|it| it.parse().ok()).collect(),
        targets: if is_for_all_dates { Targets::All } else { Targets::Chosen(dates.clone()) },
        deadline: jobs::deadline(),
    };
    let done = format!("/organiser/showtimes/{id}/dates?done=dates");
    let error = match with_retry(|| visit.app.other_dates.apply_to_dates(caller, id, &request)).await {
        Ok(_) if is_empty => "dates-none",
        Ok(CopyResult::Finished(left)) if !left.is_empty() && !is_for_all_dates => "dates-left",
        Ok(_) => return visit.redirect(&done, None, None),
        Err(problem) if problem.code() == Code::InUse => "dates-busy",
        Err(problem) if problem.code() == Code::VersionMismatch || problem.field() == Some("showtimeIds") => {
            "dates-changed"
        }
        Err(problem) => return Err(problem),
    };
    let forms = form_values(Vec::new(), Some((&form, [("dates".to_owned(), error)].into())), None);
    let ticked = Ticked { settings: request.versions.into_keys().collect(), dates: Some(dates) };
    render(id, caller, visit, &query, ticked, forms).await
}

fn parts(facts: Facts, layout: &Layout, zone: Option<&str>) -> Vec<LabelledPart> {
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
    facts.into_iter().map(|(label, fact)| LabelledPart { label, part: part(fact) }).collect()
}

async fn render(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    query: &Query,
    Ticked { settings: chosen, dates }: Ticked,
    forms: Forms,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let status = with_retry(|| app.other_dates.get_copy_status(caller, id)).await?;
    let mut others: Vec<_> = event.other_dates(id, app.ctx.clock.now()).collect();
    let total = others.len();
    let shows_omitted = query.text("omitted").is_some() && status.omitted.count() > 0;
    if shows_omitted {
        others.retain(|it| status.omitted.examples.contains(&it.showtime));
    }
    if status.is_running {
        others.clear();
        jobs::add_unfinished_jobs(&mut visit, caller).await;
    }
    let listed = Pager::of(&visit.path).by_date(&others, |day| event.position_of_day(&others, day));
    let previewed: Vec<_> = listed.items.iter().map(|it| it.showtime).collect();
    let starts: BTreeMap<_, _> =
        listed.items.iter().map(|it| (it.showtime, moment(it.starts_at, event.zone(it.venue)))).collect();
    let mut settings = with_retry(|| app.other_dates.list_differences(caller, id, &previewed)).await?;
    let mut previews = Vec::new();
    let mut differing = BTreeSet::new();
    settings.sort_by_key(|it| !chosen.contains(&it.name));
    for setting in settings.into_iter().take(SETTINGS_MAX) {
        let mut preview = SettingPreview {
            version: setting.version(),
            is_chosen: chosen.contains(&setting.name),
            name: setting.name,
            ..SettingPreview::default()
        };
        for (date, it) in setting.dates {
            let (Some(start), mut change) = (starts.get(&date).cloned(), SettingChange::default()) else { continue };
            change.parts = [it.current, it.new].map(|facts| parts(facts, &showtime.layout, start.zone.as_deref()));
            change.conflict = it.conflict;
            change.is_possible = it.is_possible;
            differing.insert((start.millis, date));
            match preview.changes.iter_mut().find(|it| it.change == change) {
                Some(group) => group.dates.push(start),
                None => preview.changes.push(ChangeGroup { change, dates: vec![start] }),
            }
        }
        previews.push(preview);
    }
    let date = |(_, id): (_, ShowtimeId)| DateOption {
        id: id.to_string(),
        starts_at: starts[&id].clone(),
        is_chosen: dates.as_ref().is_none_or(|it| it.contains(&id)),
    };
    let build = |show, forms| OtherDatesPage {
        show,
        forms,
        dates: differing.into_iter().map(date).collect(),
        settings: previews,
        previewed: previewed.iter().map(ToString::to_string).collect(),
        total,
        is_running: status.is_running,
        omitted_count: status.omitted.count(),
        shows_omitted,
        pager: listed.pager,
    };
    render_settings_page(visit, &showtime, &event, forms, build).await
}
