//! The form that corrects a venue's seating plan, and its confirmation.

use super::form_state::RejectedForm;
use super::venues::VenueFeedback;
use super::venues::render_venue;
use crate::cache::Layout;
use crate::common::error::out_of_bounds;
use crate::common::list_error::ListError;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::list_error_view;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::services::{Correction, SEAT_MARKS, format_seats, parse_new_numbers, parse_seats};
use crate::tokens::Caller;
use axum::response::Response;
use std::time::Duration;
use vestibule_engine::VenueId;
use vestibule_seatlist::is_plausible_seat_number;
use vestibule_web::views::{PlanConflict, PlanCorrection};

/// Reads the form. `None` if it names no action or price band of this venue.
fn parse(form: &Form, layout: &Layout) -> Result<Option<Correction>, ListError> {
    let category = |name| layout.map.category_id(form.text(name));
    let seats = || parse_seats(form.untrimmed("fix-seats"), layout);
    Ok(match form.text("fix") {
        "remove" => Some(Correction::Remove(seats()?)),
        "band" => {
            let seats = seats()?;
            category("fix-band").map(|category| Correction::Change(seats, Some(category), None))
        }
        "mark" => {
            let marks = SEAT_MARKS.iter().filter(|it| form.has(it.0)).map(|it| it.1).sum();
            Some(Correction::Change(seats()?, None, Some(marks)))
        }
        "add" => {
            let section = form.text("fix-section").to_owned();
            let typed = form.text("fix-row");
            let rows = layout.map.rows().filter(|it| it.section.name == section).map(|it| it.row.name.as_str());
            let row = rows
                .filter(|it| it.eq_ignore_ascii_case(typed))
                .min_by_key(|it| *it != typed)
                .unwrap_or(typed)
                .to_owned();
            let numbers = parse_new_numbers(form.untrimmed("fix-numbers"), &section, &row, layout)?;
            category("fix-new-band").map(|category| Correction::Add { section, row, numbers, category, marks: 0 })
        }
        _ => None,
    })
}

/// Gives the confirmation the seats as they were read, and the first new number that is implausible.
fn describe_seats(correction: &Correction, layout: &Layout, page: &mut PlanCorrection) {
    match correction {
        Correction::Remove(seats) | Correction::Change(seats, ..) => page.seats = format_seats(seats, layout),
        Correction::Add { section, row, numbers, .. } => {
            let rows = layout.map.rows().filter(|it| it.section.name == *section && it.row.name == *row);
            let existing = rows.flat_map(|it| &it.row.seats).map(|seat| &seat.number);
            let all: Vec<&str> = existing.chain(numbers).map(String::as_str).collect();
            let is_implausible = |number: &&String| {
                let others = all.iter().copied().filter(|other| other != number);
                !is_plausible_seat_number(number, &Vec::from_iter(others))
            };
            page.implausible_number = numbers.iter().find(is_implausible).cloned();
            page.seats = vec![format!("{section} {row} {}", numbers.join(", "))];
        }
    }
}

pub(crate) async fn save(Id(id): Id<VenueId>, caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let mut errors = FieldErrors::new();
    let (venue, _) = with_retry(|| app.catalogue.get_own_venue(caller, id)).await?;
    let layout = with_retry(|| app.ctx.cache.latest_layout(id, Duration::ZERO)).await?;
    let mut page = PlanCorrection::default();
    let mut list_error = None;
    let correction = parse(&form, &layout).unwrap_or_else(|error| {
        list_error = Some(list_error_view(error));
        None
    });
    if let Some(correction) = &correction {
        describe_seats(correction, &layout, &mut page);
    }
    let checked = match correction {
        Some(correction) => with_retry(|| app.inventory.check_correction(caller, id, correction.clone())).await,
        None => Err(out_of_bounds("seats", "the plan has no such seats").into()),
    };
    page.submitted = form.to_resend().into_iter().filter(|it| !["sure", "count", "dates"].contains(&&*it.0)).collect();
    match checked {
        Ok(it) if !it.conflicts.is_empty() => {
            for (showtime, seats) in it.conflicts.iter().take(20) {
                let conflict = PlanConflict {
                    title: app.ctx.cached_event(showtime.info.event).await?.event.details.title.clone(),
                    starts_at: moment(showtime.starts_at(), venue.time_zone.as_deref()),
                    seats: format_seats(seats, &layout).join("; "),
                };
                page.conflicts.push(conflict);
            }
        }
        Ok(it) if form.has("sure") => {
            app.inventory.correct_plan(caller, it, super::jobs::deadline()).await?;
            return visit.redirect(&format!("/organiser/settings/venues/{id}?done=fix"), None, None);
        }
        Ok(it) => {
            page.seat_count = Some(it.seats);
            page.date_count = it.dates.len();
            for event in it.events {
                page.events.insert(app.ctx.cached_event(event).await?.event.details.title.clone());
            }
        }
        Err(problem) => {
            let field = if form.text("fix") == "add" { "fix-numbers" } else { "fix-seats" };
            errors = FormReader::new(&form)
                .reject_refused(problem, &[("seats", field, field), ("numbers", field, field)])?;
        }
    }
    let refused = (!errors.is_empty()).then_some(RejectedForm { form: &form, errors });
    render_venue(id, caller, visit, VenueFeedback { refused, correction: page, list_error, ..VenueFeedback::default() })
        .await
}
