//! Samples of a tour: the buyer's pages of a round, and the organiser's.

use super::exclusion::REFERENCE;
use super::organiser::sale_stats;
use super::sample::{copy_sample, form_state};
use super::{DAY, OPENING, Sample, euros, moment, show};
use vestibule_web::views::{
    Allowance, Bought, CapView, ChooseDate, Console, DateLimit, DateStats, EntryRequirements, Order, OtherBasket,
    Planner, PlannerFieldError, Preserialised, QueuePage, RemainingTurn, RoundLink, RoundRefusal, RoundRow, RoundStats,
    RoundsPage, SaleState, Seats, Show, SupplyView, TierStock, TourDate, TourNav, TourRound, TourStats, TourView,
};
use vestibule_web::{Language, Words};

const PRESALE: &str = "showtime_31";
const GENERAL: &str = "showtime_32";

fn date(number: i64, available: u64) -> TourDate {
    TourDate {
        showtime: format!("showtime_4{number}"),
        starts_at: moment(OPENING + (60 + number) * DAY),
        venue: "Harbour Arena".to_owned(),
        city: "Cork".to_owned(),
        prices: Some([euros(45), euros(95)]),
        available,
        shortage: (available == 0).then_some("soldOut"),
        is_sold_out: available == 0,
        offers_waitlist: available == 0,
    }
}

fn tour(next_round: Option<&str>) -> Option<Preserialised<TourView>> {
    let words = Words::of(Language::English);
    let round = |round: &str, name, state| TourRound { round: round.to_owned(), name, state, ..TourRound::default() };
    let general = TourRound {
        opens_at: Some(moment(OPENING + 2 * DAY)),
        ..round(GENERAL, words.word("round-general"), "prequeue")
    };
    Some(Preserialised::new(TourView {
        tour: "tour_3".to_owned(),
        is_round: true,
        is_ballot: false,
        has_review: false,
        limit: Some(4),
        dates: vec![date(1, 0), date(2, 5_200), date(3, 11_840)],
        is_sold_out: false,
        rounds: vec![
            TourRound { needs_code: true, is_shown: true, ..round(PRESALE, words.word("round-presale"), "open") },
            general.clone(),
            round("showtime_33", String::new(), "scheduled"),
        ],
        later_round: Some(general),
        next_round: next_round.map(str::to_owned),
    }))
}

fn nav(is_shared: bool) -> Option<TourNav> {
    let rounds = [(PRESALE, "Presale"), (GENERAL, "")]
        .map(|(round, name)| RoundLink { round: round.to_owned(), name: name.to_owned() });
    Some(TourNav {
        tour: "tour_3".to_owned(),
        round: PRESALE.to_owned(),
        is_shared,
        has_several_dates: true,
        counts_addresses: true,
        is_superseded: false,
        rounds: rounds.into(),
    })
}

fn add_buyer_pages(samples: &mut Vec<Sample>) {
    let allowance = |taken| Some(Allowance { max: 4, taken, spans_dates: false });
    for state in ["before", "waiting", "called", "closed"] {
        let sample = copy_sample(samples, &format!("queue-{state}"), &format!("tour-{state}"));
        sample.frame.tour = tour((state == "closed").then_some(GENERAL));
    }
    for taken in [0, 2, 4] {
        let sample = copy_sample(samples, "queue-called", &format!("tour-choose-{taken}"));
        sample.page = Box::new(ChooseDate {
            show: Show { venue: None, ..show() },
            ticket: "ticket_13".to_owned(),
            reference: Some(REFERENCE.to_owned()),
            session_left: Some(540),
            until: None,
            allowance: allowance(taken),
            baskets: vec!["showtime_42".to_owned()],
            supply: SupplyView::default(),
            message: None,
            pass_terms: None,
        });
        sample.frame.tour = tour(None);
    }
    let in_ballot = tour(None).map(|it| Preserialised::new(TourView { is_ballot: true, ..TourView::clone(&it) }));
    copy_sample(samples, "tour-choose-2", "tour-choose-ballot").frame.tour = in_ballot;
    let seats = copy_sample(samples, "seats", "tour-seats");
    seats.frame.tour = tour(None);
    seats.view::<Seats>().round = Some(PRESALE.to_owned());
    let at_limit = copy_sample(samples, "queue-outside", "tour-limit-reached");
    at_limit.frame.tour = tour(None);
    at_limit.frame.bought = Some(Bought { quantity: 4, href: "/tickets".to_owned() });
    at_limit.view::<QueuePage>().has_reached_limit = true;
    let turn =
        RemainingTurn { round: PRESALE.to_owned(), left: 420, until: None, allowance: allowance(2), basket: None };
    let basket = Some(OtherBasket { showtime: "showtime_42".to_owned(), quantity: 2 });
    let with_basket = RemainingTurn { allowance: allowance(4), basket, ..turn.clone() };
    copy_sample(samples, "order-tickets", "tour-paid-basket").view::<Order>().remaining_turn = Some(with_basket);
    copy_sample(samples, "order-tickets", "tour-paid").view::<Order>().remaining_turn = Some(turn);
    copy_sample(samples, "called-off", "tour-canceled").frame.tour = tour(None);
}

fn round_figures() -> Vec<RoundStats> {
    let round = |name: &str, state, taken, cap| RoundStats {
        round: PRESALE.to_owned(),
        name: name.to_owned(),
        state,
        taken,
        cap,
    };
    vec![
        round("Fan ballot", "closed", 400, Some(CapView { count: 400, unit: "tickets" })),
        round("Presale", "open", 1_166, Some(CapView { count: 20, unit: "percent" })),
        round("", "scheduled", 0, None),
    ]
}

fn add_dashboards(samples: &mut Vec<Sample>) {
    let figures = |state, sold, is_replaced| DateStats {
        show: show(),
        figures: sale_stats(state, sold),
        is_cancelled: false,
        is_replaced,
        tiers: Vec::new(),
    };
    let mut dates = vec![
        figures(SaleState::Closed, 12, true),
        figures(SaleState::SoldOut, 980, false),
        figures(SaleState::Selling, 574, false),
    ];
    dates[2].tiers = vec![TierStock { name: "Early bird".to_owned(), left: 14 }];
    let whole = copy_sample(samples, "organiser-live-selling", "tour-dashboard");
    whole.frame.tour_nav = nav(true);
    whole.view::<Console>().tour_dates =
        Some(TourStats { dates, has_one_currency: true, rounds: round_figures(), has_reached_cap: true, shortfall: 6 });
    let of_date = samples.iter().find_map(|it| it.frame.performance.clone());
    let single = &mut copy_sample(samples, "organiser-live-selling", "tour-date-dashboard").frame;
    single.tour_nav = nav(false);
    single.performance = of_date;
}

fn add_date_settings(samples: &mut Vec<Sample>) {
    for (base, name) in [("organiser-terms", "tour-date-sale"), ("run-phase-start", "tour-date-phases")] {
        copy_sample(samples, base, name).frame.tour_nav = nav(false);
    }
    copy_sample(samples, "organiser-live-closed", "tour-superseded").frame.tour_nav = Some(TourNav {
        tour: "tour_3".to_owned(),
        round: PRESALE.to_owned(),
        is_shared: true,
        is_superseded: true,
        ..TourNav::default()
    });
}

fn add_rounds(samples: &mut Vec<Sample>) {
    let round = |(number, state)| RoundRow {
        round: format!("showtime_3{number}"),
        name: String::new(),
        state,
        is_ahead: number > 2,
        is_ballot: number == 3,
        is_removable: number == 4,
        opens_too_late: number == 4,
        taken: 400,
        entry: EntryRequirements { admits: "invited", provider: String::new(), needs_work: false },
    };
    let wrong = [
        ("opens-new", "round-opens"),
        ("joins-new", "round-joins"),
        ("cap-new", "round-cap"),
        ("hours-showtime_33", "ballot-hours"),
        ("ends-showtime_33", "ballot-ends"),
        ("tour-limit", "ballot-gate"),
    ];
    let path = "/organiser/tours/tour_3";
    let refusals = [
        ("tour-rounds", "ballot-keeps-limit"),
        ("tour-rounds-unlimited", "round-times-refused"),
        ("tour-rounds-clash", "round-clash"),
        ("tour-rounds-too-late", "round-too-late"),
        ("tour-rounds-joined", "round-joined"),
        ("tour-rounds-only", "round-only"),
        ("tour-rounds-gone", "round-already-removed"),
    ];
    for (name, text) in refusals {
        let done = if text == "round-already-removed" { "round-removed" } else { "rounds" };
        let sample = copy_sample(samples, "tour-dashboard", name);
        sample.page = Box::new(RoundsPage {
            show: show(),
            path: path.to_owned(),
            forms: form_state(&[("tour-limit", "4"), ("addresses", "1")], &wrong, Some(done)),
            zone: "Europe/Dublin".to_owned(),
            rounds: (0..).zip(["closed", "open", "paused", "prequeue", "scheduled"]).map(round).collect(),
            can_add: true,
            has_limit: name != "tour-rounds-unlimited",
            lower_limits: vec![DateLimit {
                showtime: "showtime_41".to_owned(),
                starts_at: moment(OPENING + 61 * DAY),
                max: 2,
            }],
            refusal: Some(RoundRefusal { text, other: (text == "round-clash").then_some(3) }),
        });
        sample.frame.path = path.to_owned();
    }
}

fn add_reviews(samples: &mut Vec<Sample>) {
    let first = copy_sample(samples, "plan-review", "tour-review");
    first.review_step().has_rounds = true;
    first.review_step().asks_picture = true;
    let planner = first.view::<Planner>();
    planner.wrong.insert("general".to_owned(), PlannerFieldError::Number);
    planner.wrong.insert("cap".to_owned(), PlannerFieldError::Number);
    planner.wrong.insert("code".to_owned(), PlannerFieldError::Text);
    let added = copy_sample(samples, "plan-review", "tour-review-added");
    added.review_step().joinable_tour = Some("tour_3".to_owned());
    for step in ["schedule", "review"] {
        let copy = copy_sample(samples, &format!("plan-{step}"), &format!("tour-copy-{step}"));
        copy.view::<Planner>().adds_tour_date = true;
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_buyer_pages(samples);
    add_dashboards(samples);
    add_date_settings(samples);
    add_rounds(samples);
    add_reviews(samples);
}
