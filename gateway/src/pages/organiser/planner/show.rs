//! The first step: the event and its dates.

use super::context::PlannerContext;
use crate::common::error::ServiceError;
use crate::common::validation::{check_line, check_lines, check_name};
use crate::pages::organiser::fields::{PlannerErrors, submitted_or_saved};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::services::WeeklyRule;
use jiff::civil::{DateTime, Time, Weekday};
use std::collections::BTreeMap;
use vestibule_engine::Timestamp;
use vestibule_web::views::{PlannerFieldError, ShowStep};

/// The number of empty date fields shown by default, and after a user without JavaScript asks for more.
const EMPTY_DATE_FIELDS: usize = 2;
const EMPTY_DATE_FIELDS_EXPANDED: usize = 6;

pub(super) fn fields(saved: &PlannerContext) -> Vec<Field> {
    let event = &saved.outline.event;
    let clock = saved.clock();
    let dates: Vec<String> = saved.outline.dates.iter().map(|&date| clock.format(date)).collect();
    let shown = dates.join(", ").replace('T', " ");
    let inputs = dates.into_iter().map(|date| ("date".to_owned(), date)).collect();
    // A weekly rule adds dates, and its weekdays refer to them by position.
    let mut fields = vec![Field::list("date", &["date", "weekday-", "last-day"], inputs, shown).labelled("plan-when")];
    if saved.existing_title.is_none() {
        fields.extend([
            Field::text("title", &event.title).labelled("plan-title"),
            Field::text("category", &event.category).labelled("plan-category"),
            Field::text("city", &event.city).labelled("plan-city"),
            Field::text("description", &event.description).labelled("plan-description"),
            Field::time("ends", &saved_end(saved).unwrap_or_default()).labelled("plan-ends"),
        ]);
    }
    fields
}

pub(super) fn apply_form(context: &mut PlannerContext, form: &Form) -> PlannerErrors {
    let mut wrong = PlannerErrors::new();
    let clock = context.clock();
    let now = context.now;
    let outline = &mut context.outline;
    if context.existing_title.is_none() {
        let event = &mut outline.event;
        let mut take = |name: &str, len_max: usize, check: fn(&str, &str) -> Result<(), ServiceError>| {
            // Browsers submit line breaks as CRLF.
            let text = form.text(name).replace("\r\n", "\n");
            if text.chars().count() > len_max || check(name, &text).is_err() {
                wrong.insert(name.to_owned(), PlannerFieldError::Text);
            }
            text
        };
        event.title = take("title", 300, check_name);
        event.category = take("category", 100, check_line);
        event.city = take("city", 200, check_line);
        event.description = take("description", 20_000, check_lines);
        if event.title.is_empty() {
            wrong.insert("title".to_owned(), PlannerFieldError::Needed);
        }
    }
    let times = form.all("date");
    let which = form.text("date-which");
    let dates: Result<Vec<Timestamp>, PlannerFieldError> = if form.is_edited("date") {
        times.iter().map(|text| clock.parse(text, which, &outline.dates)).collect()
    } else {
        Ok(outline.dates.clone())
    };
    let (mut dates, error) = match dates {
        Ok(dates) if dates.is_empty() => (dates, Some(PlannerFieldError::Needed)),
        Ok(dates) => {
            let error = dates.iter().any(|date| *date <= now).then_some(PlannerFieldError::Passed);
            (dates, error)
        }
        Err(error) => (Vec::new(), Some(error)),
    };
    wrong.extend(error.map(|error| ("date".to_owned(), error)));
    dates.sort_unstable();
    dates.dedup();
    // The end of the sale is set relative to the first date, so it moves with it.
    if let (Some(&first), Some(_)) = (dates.first(), outline.sale.closes_at) {
        outline.sale.closes_at = outline.closing_in(first, &clock.zone());
    }
    outline.dates = dates;
    outline.restore_copied_closing();
    if let Some(&first) = outline.dates.first()
        && form.has("ends")
        && (form.is_edited("ends") || form.is_edited("date"))
    {
        outline.set_running_time(clock.running_time(first, form.text("ends")));
        wrong.extend(
            (outline.length_minutes.is_none() && !form.text("ends").is_empty())
                .then(|| ("ends".to_owned(), PlannerFieldError::Time)),
        );
    }
    let by_time = weekdays_by_time(form);
    if !outline.dates.is_empty() && (!by_time.is_empty() || !form.text("last-day").is_empty()) {
        let zone = outline.effective_time_zone(&context.venues).map(str::to_owned);
        let rule = form.parsed("last-day").map(|last_day| WeeklyRule { by_time, otherwise: None, last_day });
        if rule.is_none_or(|rule| outline.repeat(&rule, zone.as_deref()).is_err()) {
            wrong.insert("last-day".to_owned(), PlannerFieldError::Time);
        }
    }
    if form.has("later") {
        // A draft may be incomplete.
        wrong.retain(|_, wrong| *wrong != PlannerFieldError::Needed);
    }
    wrong
}

/// The name of a weekday's checkbox for the date field at this position.
fn weekday_field(position: usize, day: Weekday) -> String {
    let number = day.to_monday_one_offset();
    if position == 0 { format!("weekday-{number}") } else { format!("weekday-{number}-{position}") }
}

/// The ticked weekdays of each time of day.
fn weekdays_by_time(form: &Form) -> BTreeMap<Time, Vec<Weekday>> {
    let mut all = BTreeMap::<_, Vec<_>>::new();
    let dates = form.fields_with_prefix("date").filter(|(suffix, _)| suffix.is_empty());
    for (position, (_, text)) in dates.enumerate() {
        let Ok(start) = text.parse::<DateTime>() else { continue };
        for day in Weekday::Monday.cycle_forward().take(7).filter(|&day| form.has(&weekday_field(position, day))) {
            all.entry(start.time()).or_default().push(day);
        }
    }
    all
}

/// The submitted values for showing the form again. That omits empty date fields, so the weekdays move up with their dates.
pub(super) fn submitted_values(form: &Form) -> Vec<(String, String)> {
    let mut values = form.to_resend();
    values.retain(|(name, _)| !name.starts_with("weekday-"));
    let by_time = weekdays_by_time(form);
    for (position, text) in form.all("date").iter().enumerate() {
        let days = text.parse::<DateTime>().ok().and_then(|start| by_time.get(&start.time()));
        values.extend(days.into_iter().flatten().map(|&day| (weekday_field(position, day), "1".to_owned())));
    }
    values
}

/// Whether nothing was typed.
pub(super) fn is_blank(form: &Form) -> bool {
    ["title", "category", "city", "description", "date"].iter().all(|name| form.all(name).is_empty())
}

/// The end of the first date, as its field shows it.
pub(super) fn saved_end(context: &PlannerContext) -> Option<String> {
    let clock = context.clock();
    Some(clock.format(context.outline.running_time()?.end(*context.outline.dates.first()?, &clock.zone())))
}

pub(super) fn view(context: &PlannerContext, form: Option<&Form>) -> ShowStep {
    let event = &context.outline.event;
    let clock = context.clock();
    let kept = || context.outline.dates.iter().map(|&date| clock.format(date)).collect();
    let mut dates: Vec<String> = form.map_or_else(kept, |form| form.all("date"));
    dates.extend(vec![
        String::new();
        if form.is_some_and(|form| form.has("add")) {
            EMPTY_DATE_FIELDS_EXPANDED
        } else {
            EMPTY_DATE_FIELDS
        }
    ]);
    ShowStep {
        known: context.existing_title.clone(),
        title: submitted_or_saved(form, "title", || event.title.clone()),
        category: submitted_or_saved(form, "category", || event.category.clone()),
        city: submitted_or_saved(form, "city", || event.city.clone()),
        description: submitted_or_saved(form, "description", || event.description.clone()),
        dates,
    }
}
