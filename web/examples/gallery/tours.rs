//! Samples of a tour: the buyer's pages of a round, and the organiser's.

use super::details::copy_sample;
use super::organiser::sale_stats;
use super::{DAY, OPENING, Sample, euros, moment, show};
use serde::Serialize;
use serde_json::{Value, json};
use vestibule_web::views::{Bought, PlannerFieldError, SaleState, SerialisedView, Show};
use vestibule_web::{Language, Page, PageView, Words};

const PRESALE: &str = "showtime_31";
const GENERAL: &str = "showtime_32";

#[derive(Serialize)]
struct ChooseDate(Value);

impl PageView for ChooseDate {
    const TEMPLATE: &'static str = "tour/choose-date.html";
}

#[derive(Serialize)]
struct Rounds(Value);

impl PageView for Rounds {
    const TEMPLATE: &'static str = "organiser/tour/rounds.html";
}

fn date(number: i64, available: u32) -> Value {
    json!({
        "showtime": format!("showtime_4{number}"),
        "starts_at": moment(OPENING + (60 + number) * DAY),
        "venue": "Harbour Arena",
        "city": "Cork",
        "prices": [euros(45), euros(95)],
        "available": available,
        "is_sold_out": available == 0,
        "offers_waitlist": available == 0,
    })
}

fn tour() -> Value {
    let words = Words::of(Language::English);
    let opens_at = moment(OPENING + 2 * DAY);
    json!({
        "tour": "tour_3",
        "is_round": true,
        "limit": 4,
        "dates": [date(1, 0), date(2, 5_200), date(3, 11_840)],
        "is_sold_out": false,
        "rounds": [
            {"round": PRESALE, "name": words.word("round-presale"), "state": "open", "needs_code": true, "is_shown": true},
            {"round": GENERAL, "name": words.word("round-general"), "state": "prequeue", "opens_at": opens_at},
            {"round": "showtime_33", "name": "", "state": "scheduled"},
        ],
    })
}

fn nav(is_shared: bool) -> Option<SerialisedView> {
    let rounds = json!([{"round": PRESALE, "name": "Presale"}, {"round": GENERAL, "name": ""}]);
    let nav = json!({"tour": "tour_3", "round": PRESALE, "is_shared": is_shared, "has_several_dates": true, "counts_addresses": true, "rounds": rounds});
    Some(SerialisedView::part(&nav))
}

fn add_buyer_pages(samples: &mut Vec<Sample>) {
    for state in ["before", "waiting", "called", "closed"] {
        let mut tour = tour();
        if state == "closed" {
            tour["next_round"] = GENERAL.into();
        }
        let sample = copy_sample(samples, &format!("queue-{state}"), &format!("tour-{state}"));
        sample.details.tour = Some(SerialisedView::part(&tour));
    }
    for taken in [0, 2, 4] {
        let view = json!({
            "show": Show { venue: None, ..show() },
            "ticket": "ticket_13",
            "session_left": 540,
            "allowance": {"max": 4, "taken": taken},
            "baskets": ["showtime_42"],
        });
        let sample = copy_sample(samples, "queue-called", &format!("tour-choose-{taken}"));
        sample.page = Page::from_view(&ChooseDate(view));
        sample.details.tour = Some(SerialisedView::part(&tour()));
    }
    let seats = &mut copy_sample(samples, "seats", "tour-seats").details;
    seats.tour = Some(SerialisedView::part(&tour()));
    seats.session.round = Some(PRESALE.to_owned());

    let at_limit = &mut copy_sample(samples, "queue-outside", "tour-limit-reached").details;
    at_limit.tour = Some(SerialisedView::part(&tour()));
    at_limit.queue.has_reached_limit = true;
    at_limit.pay.bought = Some(Bought { quantity: 4, href: "/tickets".to_owned() });
    let turn = json!({"round": PRESALE, "left": 420, "allowance": {"max": 4, "taken": 2}});
    copy_sample(samples, "order-tickets", "tour-paid").details.remaining_turn = Some(SerialisedView::part(&turn));
    copy_sample(samples, "called-off", "tour-canceled").details.tour = Some(SerialisedView::part(&tour()));
}

fn add_dashboards(samples: &mut Vec<Sample>) {
    let figures = |state, sold, is_replaced| json!({"show": show(), "figures": sale_stats(state, sold), "is_replaced": is_replaced});
    let mut dates = [
        figures(SaleState::Closed, 12, true),
        figures(SaleState::SoldOut, 980, false),
        figures(SaleState::Selling, 574, false),
    ];
    dates[2]["tiers"] = json!([{"name": "Early bird", "left": 14}]);
    let whole = &mut copy_sample(samples, "organiser-live-selling", "tour-dashboard").details;
    whole.tour_nav = nav(true);
    whole.organiser.console.tour_dates = Some(SerialisedView::part(&json!({"dates": dates, "has_one_currency": true})));

    let of_date = samples.iter().find_map(|it| it.details.performance.clone());
    let single = &mut copy_sample(samples, "organiser-live-selling", "tour-date-dashboard").details;
    single.tour_nav = nav(false);
    single.performance = of_date;
}

fn add_date_settings(samples: &mut Vec<Sample>) {
    for (base, name) in [("organiser-terms", "tour-date-sale"), ("run-phase-start", "tour-date-phases")] {
        copy_sample(samples, base, name).details.tour_nav = nav(false);
    }
    let superseded =
        json!({"tour": "tour_3", "round": PRESALE, "is_shared": true, "is_superseded": true, "rounds": []});
    let dashboard = copy_sample(samples, "organiser-live-closed", "tour-superseded");
    dashboard.details.tour_nav = Some(SerialisedView::part(&superseded));
}

fn add_rounds(samples: &mut Vec<Sample>) {
    let round = |(number, state)| {
        let entry = json!({"admits": "invited", "provider": ""});
        json!({"round": format!("showtime_3{number}"), "name": "", "state": state, "is_ahead": number > 2, "is_ballot": number == 3, "entry": entry})
    };
    let rounds: Vec<_> = (0..).zip(["closed", "open", "paused", "prequeue", "scheduled"]).map(round).collect();
    let wrong = json!({"opens-new": "round-opens", "joins-new": "round-joins", "hours-showtime_33": "ballot-hours", "ends-showtime_33": "ballot-ends", "tour-limit": "ballot-gate"});
    let forms = json!({"values": {"tour-limit": "4", "addresses": "1"}, "saved": {}, "wrong": wrong, "done": "rounds"});
    let path = "/organiser/tours/tour_3";
    let mut view = json!({"show": show(), "path": path, "forms": forms, "zone": "Europe/Dublin", "rounds": rounds, "can_add": true});
    for (name, has_limit) in [("tour-rounds", true), ("tour-rounds-unlimited", false)] {
        view["has_limit"] = has_limit.into();
        view["refusal"] = if has_limit { "ballot-keeps-limit" } else { "round-times-refused" }.into();
        let sample = copy_sample(samples, "tour-dashboard", name);
        sample.page = Page::from_view(&Rounds(view.clone()));
        sample.frame.path = path.to_owned();
    }
}

fn add_reviews(samples: &mut Vec<Sample>) {
    let first = copy_sample(samples, "plan-review", "tour-review");
    first.details.organiser.planner.has_rounds = true;
    first.details.organiser.planner.asks_picture = true;
    if let Page::Planner(planner) = &mut first.page {
        planner.wrong.insert("general".to_owned(), PlannerFieldError::Number);
        planner.wrong.insert("code".to_owned(), PlannerFieldError::Text);
    }
    let added = copy_sample(samples, "plan-review", "tour-review-added");
    added.details.organiser.planner.joinable_tour = Some("tour_3".to_owned());
    for step in ["schedule", "review"] {
        let copy = copy_sample(samples, &format!("plan-{step}"), &format!("tour-copy-{step}"));
        copy.details.organiser.planner.adds_tour_date = true;
        copy.details.organiser.planner.inherits_blocks = Some(true);
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_buyer_pages(samples);
    add_dashboards(samples);
    add_date_settings(samples);
    add_rounds(samples);
    add_reviews(samples);
}
