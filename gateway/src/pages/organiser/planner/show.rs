//! The event and its dates.

use super::context::Scene;
use crate::common::error::Fault;
use crate::common::validation::{check_line, check_lines, check_name};
use crate::pages::form::Form;
use crate::pages::organiser::fields::{Wrongs, typed};
use vestibule_engine::Timestamp;
use vestibule_web::views::{ShowStep, Wrong};

/// How many empty fields are offered for more dates, and how many to somebody who asks for more without a script.
const MORE: usize = 2;
const MORE_ASKED: usize = 6;

pub(super) fn read(scene: &mut Scene, form: &Form) -> Wrongs {
    let mut wrong = Wrongs::new();
    let (clock, now) = (scene.clock(), scene.now);
    let outline = &mut scene.outline;
    if scene.known.is_none() {
        let event = &mut outline.event;
        let mut take = |name: &str, len_max: usize, check: fn(&str, &str) -> Result<(), Fault>| {
            // Forms send a line break as two characters.
            let text = form.text(name).replace("\r\n", "\n");
            if text.chars().count() > len_max || check(name, &text).is_err() {
                wrong.insert(name.to_owned(), Wrong::Text);
            }
            text
        };
        event.title = take("title", 300, check_name);
        event.category = take("category", 100, check_line);
        event.city = take("city", 200, check_line);
        event.description = take("description", 20_000, check_lines);
        if event.title.is_empty() {
            wrong.insert("title".to_owned(), Wrong::Needed);
        }
    }
    let times = form.all("date");
    let which = form.text("date-which");
    let dates: Result<Vec<Timestamp>, Wrong> =
        times.iter().map(|text| clock.read(text, which, &outline.dates)).collect();
    let (mut dates, fault) = match dates {
        Ok(dates) if dates.is_empty() => (dates, Some(Wrong::Needed)),
        Ok(dates) => {
            let fault = dates.iter().any(|date| *date <= now).then_some(Wrong::Passed);
            (dates, fault)
        }
        Err(fault) => (Vec::new(), Some(fault)),
    };
    wrong.extend(fault.map(|fault| ("date".to_owned(), fault)));
    dates.sort_unstable();
    dates.dedup();
    // The end of the sale is set relative to the first date, so it moves with it.
    if let (Some(closes_at), Some(&before), Some(&first)) =
        (outline.sale.closes_at, outline.dates.first(), dates.first())
    {
        outline.sale.closes_at = Some(Timestamp((closes_at.0 + first.0).saturating_sub(before.0)));
    }
    outline.dates = dates;
    if form.has("later") {
        // A draft may be incomplete.
        wrong.retain(|_, wrong| *wrong != Wrong::Needed);
    }
    wrong
}

/// Whether nothing was typed. The city is filled in from the start.
pub(super) fn is_blank(form: &Form) -> bool {
    ["title", "category", "description", "date"].iter().all(|name| form.all(name).is_empty())
}

pub(super) fn view(scene: &Scene, form: Option<&Form>) -> ShowStep {
    let (event, clock) = (&scene.outline.event, scene.clock());
    let kept = || scene.outline.dates.iter().map(|&date| clock.write(date)).collect();
    let mut dates: Vec<String> = form.map_or_else(kept, |form| form.all("date"));
    dates.extend(vec![String::new(); if form.is_some_and(|form| form.has("add")) { MORE_ASKED } else { MORE }]);
    ShowStep {
        known: scene.known.clone(),
        title: typed(form, "title", || event.title.clone()),
        category: typed(form, "category", || event.category.clone()),
        city: typed(form, "city", || event.city.clone()),
        description: typed(form, "description", || event.description.clone()),
        dates,
    }
}
