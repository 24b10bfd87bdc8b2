//! Samples of a ballot, and of the terms that limit resale.

use super::exclusion::REFERENCE;
use super::sample::{copy_sample, form_state};
use super::{DAY, OPENING, Sample, moment, show};
use vestibule_web::views::{
    BallotPage, BallotState, BallotStats, Chance, ChancesView, Checkout, Console, EventPage, Forms, LateMailing,
    Message, Order, OrderState, PassTerm, PassTermsView, Planner, PlannerFieldError, ResalePage, SaleSchedule,
    SaleState, Show,
};

const STATES: [(&str, BallotState); 13] = [
    ("not-yet", BallotState::NotYet),
    ("open", BallotState::Open),
    ("drawn", BallotState::Drawn),
    ("over", BallotState::Over),
    ("entered", BallotState::Entered),
    ("waiting", BallotState::Waiting),
    ("invited", BallotState::Invited),
    ("used", BallotState::Used),
    ("expired", BallotState::Expired),
    ("not-invited", BallotState::NotInvited),
    ("left", BallotState::Left),
    ("awaiting-draw", BallotState::AwaitingDraw),
    ("no-dates", BallotState::NoDates),
];

fn strict_terms() -> PassTermsView {
    let terms =
        [("codes", Some(24)), ("names", None), ("transfers-never", None)].map(|(name, hours)| PassTerm { name, hours });
    PassTermsView {
        terms: terms.into(),
        varies: false,
        forbids_transfers: true,
        codes_at: Some(moment(OPENING + 59 * DAY)),
    }
}

fn add_ballots(samples: &mut Vec<Sample>) {
    let terms = PassTermsView {
        terms: [PassTerm { name: "transfers-from", hours: Some(72) }].into(),
        varies: true,
        ..PassTermsView::default()
    };
    for (index, (name, state)) in STATES.into_iter().enumerate() {
        let view = BallotPage {
            show: Show { venue: None, ..show() },
            round: "/showtimes/showtime_31".to_owned(),
            entries_open_at: Some(moment(OPENING - 5 * DAY)),
            draw_at: (state != BallotState::NotYet).then(|| moment(OPENING)),
            turn_seconds: 172_800,
            limit: Some(4),
            entries: 412_806,
            invited: 9_120,
            has_ended: matches!(state, BallotState::Over | BallotState::NotInvited),
            is_signed_in: index >= 4,
            ticket: (index >= 4).then(|| "ticket_13".to_owned()),
            reference: (index >= 4).then(|| REFERENCE.to_owned()),
            place: (state == BallotState::Waiting).then_some(14_377),
            chances: (state == BallotState::Waiting)
                .then_some(ChancesView { chance: Chance::VeryUnlikely, tickets: 0 }),
            takes_wheelchair_requests: true,
            message: (state == BallotState::Waiting)
                .then(|| Message { text: "We’ve added a third date.".to_owned(), at: None }),
            has_withdrawn: state == BallotState::Open,
            claim_by: Some(moment(OPENING + 2 * DAY)),
            pass_terms: Some(terms.clone()),
            state,
        };
        copy_sample(samples, "tour-before", &format!("ballot-{name}")).page = Box::new(view);
    }
    for (index, row) in
        copy_sample(samples, "event", "ballot-event").view::<EventPage>().showtimes.iter_mut().enumerate()
    {
        row.schedule = Some(SaleSchedule {
            is_ballot: true,
            entries_close_at: (index > 0).then(|| moment(OPENING)),
            ..SaleSchedule::default()
        });
    }
    let figures = BallotStats {
        entries: 412_806,
        invited: 9_120,
        purchases: 6_411,
        undeliverable: 38,
        unsent: 500,
        forms: Forms::default(),
    };
    for (base, name) in [("tour-dashboard", "ballot-dashboard"), ("tour-superseded", "ballot-dashboard-ended")] {
        copy_sample(samples, base, name).view::<Console>().ballot = Some(figures.clone());
    }
    copy_sample(samples, "ballot-dashboard", "ballot-dashboard-paused").view::<Console>().figures.state =
        SaleState::Paused;
    let values = [("to", "waiting"), ("subject", "A new date"), ("text", "Hello {name}")];
    for (name, wrong, done) in [
        ("sent", &[][..], Some("message")),
        ("limit", &[("to", "entrants-limit")], None),
        ("unsent", &[("to", "entrants-no-email"), ("text", "placeholder")], None),
    ] {
        let stats = BallotStats { forms: form_state(&values, wrong, done), ..figures.clone() };
        copy_sample(samples, "ballot-dashboard", &format!("ballot-message-{name}")).view::<Console>().ballot =
            Some(stats);
    }
    copy_sample(samples, "tour-review", "ballot-review-risks").review_step().ballot_risks =
        vec!["beacon_unreachable", "no_email"];
    let planner = copy_sample(samples, "tour-review", "ballot-review").view::<Planner>();
    planner.wrong = [("ballot".to_owned(), PlannerFieldError::Order)].into();
}

fn add_withheld_tickets(samples: &mut Vec<Sample>) {
    let mut terms = strict_terms();
    for name in ["order-withheld", "order-withheld-undated"] {
        let sample = copy_sample(samples, "order-tickets", name);
        sample.view::<Order>().pass_terms = Some(terms.clone());
        let order = sample.view::<Order>();
        if let OrderState::Paid { passes } = &mut order.state {
            passes.iter_mut().for_each(|pass| pass.code.clear());
        }
        terms.codes_at = None;
    }
    copy_sample(samples, "checkout", "checkout-resale").view::<Checkout>().pass_terms = Some(terms);
}

fn add_resale_settings(samples: &mut Vec<Sample>) {
    let wrong = [("transfers", "resale-stricter"), ("code-hours", "resale-hours"), ("names", "resale-names")];
    let values = [("transfers", "from"), ("transfer-hours", "72"), ("code-hours", "2")];
    for (name, wrong, done) in [("resale", &[][..], Some("resale")), ("resale-wrong", &wrong, None)] {
        let late_mailing = Some(LateMailing { emails: 30_000, per_minute: 600, per_day: Some(25_000), hours_min: 26 });
        let view =
            ResalePage { show: show(), forms: form_state(&values, wrong, done), late_mailing, has_other_dates: true };
        let sample = copy_sample(samples, "organiser-terms", name);
        sample.page = Box::new(view);
        sample.frame.path = sample.frame.path.replace("/sale", "/resale");
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_ballots(samples);
    add_withheld_tickets(samples);
    add_resale_settings(samples);
}
