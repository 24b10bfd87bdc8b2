//! Samples of a ballot, and of the terms that limit resale.

use super::details::copy_sample;
use super::{DAY, OPENING, Sample, moment, show};
use serde::Serialize;
use serde_json::{Value, json};
use vestibule_web::views::{OrderState, PlannerFieldError, SerialisedView, Show};
use vestibule_web::{Page, PageView};

const STATES: [&str; 11] =
    ["not-yet", "open", "drawn", "over", "entered", "waiting", "invited", "used", "expired", "not-invited", "left"];

#[derive(Serialize)]
struct Ballot(Value);

impl PageView for Ballot {
    const TEMPLATE: &'static str = "tour/ballot.html";
}

#[derive(Serialize)]
struct Resale(Value);

impl PageView for Resale {
    const TEMPLATE: &'static str = "organiser/resale.html";
}

fn strict_terms() -> Value {
    let terms = json!([{"name": "codes", "hours": 24}, {"name": "names"}, {"name": "transfers-never"}]);
    json!({"terms": terms, "forbids_transfers": true, "codes_at": moment(OPENING + 59 * DAY)})
}

fn add_ballots(samples: &mut Vec<Sample>) {
    for (index, state) in STATES.into_iter().enumerate() {
        let view = json!({
            "show": Show { venue: None, ..show() },
            "round": "/showtimes/showtime_31",
            "state": state,
            "entries_open_at": moment(OPENING - 5 * DAY),
            "draw_at": (state != "not-yet").then(|| moment(OPENING)),
            "turn_seconds": 172_800,
            "limit": 4,
            "entries": 412_806,
            "invited": 9_120,
            "has_ended": state.ends_with("over") || state == "not-invited",
            "is_signed_in": index >= 4,
            "ticket": (index >= 4).then_some("ticket_13"),
            "place": (index >= 5).then_some(if state == "waiting" { 14_377 } else { 8_204 }),
            "claim_by": moment(OPENING + 2 * DAY),
        });
        let sample = copy_sample(samples, "tour-before", &format!("ballot-{state}"));
        sample.page = Page::from_view(&Ballot(view));
        let terms = json!({"terms": [{"name": "transfers-from", "hours": 72}], "varies": true});
        sample.details.pass_terms = Some(SerialisedView::part(&terms));
    }
    let event = copy_sample(samples, "event", "ballot-event");
    if let Page::Event(page) = &event.page {
        for (index, row) in page.showtimes.iter().enumerate() {
            let schedule = event.details.run.schedules.entry(row.show.showtime.clone()).or_default();
            schedule.is_ballot = true;
            schedule.entries_close_at = (index > 0).then(|| moment(OPENING));
        }
    }
    let figures = json!({"entries": 412_806, "invited": 9_120, "purchases": 6_411, "undeliverable": 38, "unsent": 500});
    for (base, name) in [("tour-dashboard", "ballot-dashboard"), ("tour-superseded", "ballot-dashboard-ended")] {
        copy_sample(samples, base, name).details.organiser.console.ballot = Some(SerialisedView::part(&figures));
    }
    if let Page::Planner(planner) = &mut copy_sample(samples, "tour-review", "ballot-review").page {
        planner.wrong = [("ballot".to_owned(), PlannerFieldError::Order)].into();
    }
}

fn add_withheld_tickets(samples: &mut Vec<Sample>) {
    let mut terms = strict_terms();
    for name in ["order-withheld", "order-withheld-undated"] {
        let sample = copy_sample(samples, "order-tickets", name);
        sample.details.pass_terms = Some(SerialisedView::part(&terms));
        if let Page::Order(order) = &mut sample.page
            && let OrderState::Paid { passes } = &mut order.state
        {
            passes.iter_mut().for_each(|pass| pass.code.clear());
        }
        terms["codes_at"] = Value::Null;
    }
    copy_sample(samples, "checkout", "checkout-resale").details.pass_terms = Some(SerialisedView::part(&terms));
}

fn add_resale_settings(samples: &mut Vec<Sample>) {
    let wrong = json!({"transfers": "resale-stricter", "code-hours": "resale-hours", "names": "resale-names"});
    let values = json!({"transfers": "from", "transfer-hours": "72", "code-hours": "2"});
    for (name, wrong, done) in [("resale", json!({}), Some("resale")), ("resale-wrong", wrong, None)] {
        let forms = json!({"values": values, "saved": {}, "wrong": wrong, "done": done});
        let late = json!({"emails": 30_000, "per_minute": 600, "hours_min": 3});
        let view = json!({"show": show(), "forms": forms, "late_mailing": late, "has_other_dates": true});
        let sample = copy_sample(samples, "organiser-terms", name);
        sample.page = Page::from_view(&Resale(view));
        sample.frame.path = sample.frame.path.replace("/sale", "/resale");
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_ballots(samples);
    add_withheld_tickets(samples);
    add_resale_settings(samples);
}
