//! The order in which buyers are admitted, and the times of the sale.

use super::context::Scene;
use crate::pages::form::Form;
use crate::pages::organiser::fields::{Wrongs, typed};
use vestibule_engine::{Method, Timestamp};
use vestibule_web::views::{ScheduleStep, Wrong};

const MINUTE: u64 = 60_000;
const DAY: u64 = 24 * 60 * MINUTE;
/// Organisers who want to sell at once enter the current time, which has passed when the form is read. So recent times
/// are accepted.
const JUST_NOW: u64 = 60 * MINUTE;
/// How long before the opening people can join, unless the organiser sets another time.
const EARLY: u64 = 30 * MINUTE;

pub(super) fn read(scene: &mut Scene, form: &Form) -> Wrongs {
    let mut wrong = Wrongs::new();
    let (clock, now) = (scene.clock(), scene.now);
    let sale = &mut scene.outline.sale;
    let mut time = |name: &str, kept: Option<Timestamp>| match form.text(name) {
        "" => None,
        text => {
            let at = clock.read(text, form.text(&format!("{name}-which")), kept.as_slice());
            at.map_err(|fault| wrong.insert(name.to_owned(), fault)).ok()
        }
    };
    let (joins, opens, closes) =
        (time("joins", sale.prequeue_at), time("opens", sale.opens_at), time("closes", sale.closes_at));
    sale.method = match form.text("method") {
        "fifo" => Method::Fifo,
        "passthrough" => Method::Passthrough,
        _ => Method::Draw,
    };
    let early = opens.map(|at| Timestamp(at.0.saturating_sub(EARLY)));
    (sale.prequeue_at, sale.opens_at, sale.closes_at) = (joins.or(early), opens, closes);
    if sale.method == Method::Passthrough {
        sale.prequeue_at = None;
    }
    let starts_at = scene.outline.dates.first().copied();
    let is_after = |last: Option<Timestamp>| opens.zip(last).is_some_and(|(opens, last)| opens >= last);
    let faults = [
        ("opens", Wrong::Needed, opens.is_none()),
        ("opens", Wrong::Passed, opens.is_some_and(|at| at.0 + JUST_NOW < now.0)),
        ("opens", Wrong::Late, closes.is_none() && is_after(starts_at)),
        ("opens", Wrong::Order, is_after(closes)),
        ("joins", Wrong::Order, joins.zip(opens).is_some_and(|(joins, opens)| joins > opens)),
        ("closes", Wrong::Passed, closes.is_some_and(|at| at <= now)),
    ];
    for (field, fault, _) in faults.into_iter().filter(|(_, _, is_there)| *is_there) {
        wrong.entry(field.to_owned()).or_insert(fault);
    }
    wrong
}

pub(super) fn view(scene: &Scene, form: Option<&Form>) -> ScheduleStep {
    let (sale, clock) = (&scene.outline.sale, scene.clock());
    // Suggests tomorrow at ten, if that is before the show.
    let tomorrow = clock.write(Timestamp(scene.now.0 + DAY));
    let ten = tomorrow.split_once('T').and_then(|(day, _)| clock.read(&format!("{day}T10:00"), "", &[]).ok());
    let ten = ten.filter(|ten| scene.outline.dates.first().is_none_or(|first| ten < first));
    // A joining time that follows from the opening is left empty, so that it goes on following it.
    let joins = sale.prequeue_at.filter(|at| sale.opens_at.is_none_or(|opens| at.0 + EARLY != opens.0));
    let write = |at: Option<Timestamp>| at.map(|at| clock.write(at)).unwrap_or_default();
    ScheduleStep {
        method: typed(form, "method", || method_of(scene)),
        joins: typed(form, "joins", || write(joins)),
        opens: typed(form, "opens", || write(sale.opens_at.or(ten))),
        closes: typed(form, "closes", || write(sale.closes_at)),
        zone: scene.outline.zone_among(&scene.venues).unwrap_or("UTC").to_owned(),
    }
}

/// The method of the sale, as pages name it.
pub(super) fn method_of(scene: &Scene) -> String {
    match scene.outline.sale.method {
        Method::Draw => "draw",
        Method::Fifo => "fifo",
        Method::Passthrough | Method::Reject => "passthrough",
    }
    .to_owned()
}
