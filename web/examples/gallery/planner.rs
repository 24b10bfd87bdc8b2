//! Samples of every step of the new sale wizard.

use super::sample::AnyPage;
use super::{DAY, HOUR, OPENING, SATURDAY, euros, moment};
use std::collections::BTreeMap;
use vestibule_web::views::{
    ChosenVenue, CurrencyChoice, DraftRow, Drawing, LimitsStep, Missing, PlanNote, PlanStep, PlannedTypeRow, Planner,
    PlannerFieldError, PriceField, PricedGroup, PricesStep, ReviewStep, SavedType, ScheduleStep, ShowStep,
    ShowtimeListPage, VenueChoice, VenuePart, VenueStep,
};

fn words(words: &[&str]) -> Vec<String> {
    words.iter().map(|&word| word.to_owned()).collect()
}

pub(super) fn add_all(add: &mut dyn FnMut(&str, AnyPage)) {
    let mut step = |name: &str, now: PlanStep, wrong: BTreeMap<String, PlannerFieldError>| {
        let draft = (name != "new").then(|| "showtime_21".to_owned());
        let saved_at = draft.as_ref().map(|_| moment(OPENING - DAY));
        let version = draft.as_ref().map(|_| 7);
        add(
            &format!("plan-{name}"),
            Box::new(Planner {
                draft,
                saved_at,
                wrong,
                now,
                version,
                wants_dedicated_group: false,
                submitted: BTreeMap::new(),
                adds_tour_date: false,
            }),
        );
    };
    let none = BTreeMap::new;
    step("new", PlanStep::Show(ShowStep { dates: words(&["", ""]), ..ShowStep::default() }), none());
    let show = ShowStep {
        title: "The Tempest".to_owned(),
        category: "theatre".to_owned(),
        city: "Cork".to_owned(),
        description: "Three hours with one interval.".to_owned(),
        dates: words(&["2027-03-13T19:30", "2027-03-14T15:00", ""]),
        known: None,
    };
    step("show", PlanStep::Show(show.clone()), none());
    step("another", PlanStep::Show(ShowStep { known: Some("The Tempest".to_owned()), ..show.clone() }), none());
    // Show each kind of error on at least one field.
    let fields = ["title", "category", "city", "description", "date"];
    for (page, kinds) in PlannerFieldError::ALL.chunks(fields.len()).enumerate() {
        let wrong = fields.iter().map(|&field| field.to_owned()).zip(kinds.iter().copied()).collect();
        step(&format!("wrong-{page}"), PlanStep::Show(show.clone()), wrong);
    }

    let venue = |name: &str, venue: &str, number| VenueChoice {
        venue: venue.to_owned(),
        name: name.to_owned(),
        city: "Cork".to_owned(),
        seats: Some(1_204),
        number,
    };
    let choose = VenueStep {
        venues: vec![
            venue("Theatre Royal", "venue_1", Some(1)),
            venue("Studio", "venue_2", None),
            venue("Theatre Royal", "venue_3", Some(2)),
        ],
        source: "venue_1".to_owned(),
        city: "Cork".to_owned(),
        zone: "Europe/Dublin".to_owned(),
        zones: words(&["Europe/Berlin", "Europe/Dublin"]),
        ..VenueStep::default()
    };
    step("venue", PlanStep::Venue(Box::new(choose.clone())), none());
    let seats = |from: i64| (0..200).map(|at| format!("M{} {}h0", at % 20 * 10 + 5, from + at / 20 * 10)).collect();
    let drawing =
        Drawing { width: 200, height: 200, seats: vec![seats(5), seats(105)], marks: vec![[35, 45], [45, 45]] };
    let notes = vec![PlanNote { place: "line 12".to_owned(), message: "the seat has no category".to_owned() }];
    let read = VenueStep { notes: notes.clone(), drawing: Some(drawing.clone()), ..choose.clone() };
    step("venue-wrong", PlanStep::Venue(Box::new(read)), [("file".to_owned(), PlannerFieldError::File)].into());
    let part = |name: &str, rows, seats| VenuePart { name: name.to_owned(), rows, seats };
    let taken = ChosenVenue {
        name: "Theatre Royal".to_owned(),
        city: "Cork".to_owned(),
        seats: 1_204,
        parts: vec![part("Stalls", Some(20), 580), part("Circle", Some(12), 384), part("Standing", None, 240)],
        wheelchairs: 6,
        restricted: 54,
        blocked: 2,
    };
    let venue_step = VenueStep { taken: Some(taken.clone()), notes, drawing: Some(drawing), ..choose };
    step("venue-taken", PlanStep::Venue(Box::new(venue_step)), none());

    let group = |name: &str, seats: u64, price: Option<i64>| PriceField {
        name: name.to_owned(),
        seats,
        price: price.map(|price| format!("{price}.00")).unwrap_or_default(),
        total: price.map(|price| euros(price * seats.cast_signed())),
    };
    let empty_row = PlannedTypeRow { prices: words(&["", "", ""]), ..PlannedTypeRow::default() };
    let saved_row = |name: &str, price: i64| PlannedTypeRow {
        name: name.to_owned(),
        prices: words(&["", &format!("{price}.00"), ""]),
        saved: Some(SavedType {
            name: name.to_owned(),
            prices: [("Stalls".to_owned(), euros(price))].into(),
            until: None,
        }),
        ..empty_row.clone()
    };
    let early_bird = PlannedTypeRow { tier: "yes".to_owned(), quota: "100".to_owned(), ..saved_row("Early bird", 60) };
    let crew = PlannedTypeRow {
        audience: "counter".to_owned(),
        condition: "Crew pass".to_owned(),
        max: "2".to_owned(),
        tax: "7".to_owned(),
        ..saved_row("Crew", 10)
    };
    let ticket_types = vec![early_bird, crew, empty_row];
    let prices = PricesStep {
        venue: "venue_1".to_owned(),
        currency: "EUR".to_owned(),
        currencies: vec![
            CurrencyChoice { code: "EUR".to_owned(), unit: 100 },
            CurrencyChoice { code: "JPY".to_owned(), unit: 1 },
        ],
        missing: words(&["Circle"]),
        groups: vec![group("Premium", 154, Some(95)), group("Stalls", 454, Some(72)), group("Circle", 596, None)],
        seats: 1_204,
        total: None,
        ticket_types: ticket_types.clone(),
    };
    step("prices", PlanStep::Prices(prices.clone()), [("price-2".to_owned(), PlannerFieldError::Price)].into());
    step("prices-unpriced", PlanStep::Prices(prices.clone()), none());
    step(
        "prices-all",
        PlanStep::Prices(PricesStep { total: Some(euros(73_262)), missing: Vec::new(), ..prices }),
        none(),
    );
    step("prices-none", PlanStep::Prices(PricesStep::default()), none());

    let schedule = ScheduleStep {
        method: "draw".to_owned(),
        joins: "2027-01-11T09:30".to_owned(),
        opens: "2027-01-11T10:00".to_owned(),
        closes: String::new(),
        zone: "Europe/Dublin".to_owned(),
    };
    step("schedule", PlanStep::Schedule(schedule), none());
    let limits = LimitsStep {
        seats: "6".to_owned(),
        ignores_addresses: false,
        minutes: "5".to_owned(),
        no_single: true,
        expects_rush: false,
        has_line: true,
        rate: "40".to_owned(),
        inside: "60".to_owned(),
        claim: "2".to_owned(),
    };
    step("limits", PlanStep::Limits(limits), none());

    let review = ReviewStep {
        title: "The Tempest".to_owned(),
        dates: vec![moment(SATURDAY), moment(SATURDAY + DAY)],
        venue: Some(taken),
        groups: vec![
            PricedGroup { name: "Stalls".to_owned(), seats: 608, price: Some(euros(95)) },
            PricedGroup { name: "Circle".to_owned(), seats: 596, price: None },
        ],
        prices: Some([euros(28), euros(95)]),
        total: Some(euros(73_262)),
        method: "draw".to_owned(),
        joins_at: Some(moment(OPENING - HOUR / 2)),
        opens_at: Some(moment(OPENING)),
        closes_at: Some(moment(SATURDAY)),
        seats_max: 6,
        pay_seconds: 300,
        rate: 40,
        inside: 60,
        missing: Vec::new(),
        ..ReviewStep::default()
    };
    step("review", PlanStep::Review(Box::new(review.clone())), none());
    for (name, dates_without_transfers) in [("review-soon", 1), ("review-too-soon", 2)] {
        let ticket_types = ticket_types.clone();
        let soon = ReviewStep { has_bank_account: true, dates_without_transfers, ticket_types, ..review.clone() };
        step(name, PlanStep::Review(Box::new(soon)), none());
    }
    for method in ["draw", "fifo", "passthrough"] {
        let one = ReviewStep {
            method: method.to_owned(),
            prices: Some([euros(28), euros(28)]),
            joins_at: None,
            closes_at: None,
            seats_max: 1,
            ..review.clone()
        };
        step(&format!("review-{method}"), PlanStep::Review(Box::new(one)), none());
    }
    let gap = |(what, step): (&str, &str)| Missing { what: what.to_owned(), step: step.to_owned(), name: None };
    let missing = [
        ("title", "show"),
        ("date", "show"),
        ("passed", "show"),
        ("house", "house"),
        ("opens_late", "schedule"),
        ("ended", "schedule"),
    ];
    let price = Missing { name: Some("Circle".to_owned()), ..gap(("price", "prices")) };
    let missing = missing.into_iter().map(gap).chain([price]).collect();
    let bare = ReviewStep { method: "draw".to_owned(), missing, ..ReviewStep::default() };
    step("review-missing", PlanStep::Review(Box::new(bare)), none());

    let row = |title: &str, starts_at, more| DraftRow {
        draft: "showtime_21".to_owned(),
        title: title.to_owned(),
        starts_at,
        more,
        saved_at: moment(OPENING - DAY),
    };
    let drafts = vec![row("The Tempest", Some(moment(SATURDAY)), 2), row("", None, 0)];
    let list = |drafts: Vec<DraftRow>| ShowtimeListPage {
        draft_count: drafts.len() as u64,
        drafts: Some(drafts),
        ..ShowtimeListPage::default()
    };
    add("organiser-drafts", Box::new(list(drafts)));
    add("organiser-no-drafts", Box::new(list(Vec::new())));
}
