//! Samples of runs, sale phases, entry days and plan corrections.

use super::sample::{add_variant, find_name, form_state};
use super::{OPENING, Sample, euros, moment, show};
use std::collections::BTreeMap;
use vestibule_web::views::{
    ChangeGroup, Checkout, Comparison, ConfirmTimes, CounterPerformances, DateForm, DateOption, EntryDaysPage,
    EntryWindowView, EventPage, InheritedView, JobProgress, LabelledPart, MarketingConsent, Moment, OpenTier,
    OrganiserOrder, OtherDatesPage, PagerView, PerformanceChoice, PerformanceChoices, PhaseStart, PhasesPage,
    PlanConflict, PlanStep, Planner, PriceBand, PriceRow, PricingPage, QueuePage, RunTotals, SaleSchedule, Seats,
    SettingChange, SettingPart, SettingPreview, ShowtimeListPage, TimeRow, Topic, UnfinishedJob, VenuePage,
};

const SETTINGS: &str = "price:Stalls type:Child code:FRIENDS10 hold:Press area:Floor access shared-code phases windows opening closing \
    returns transfers resale offers waitlist message tax limits timers admission gaps addresses accessible";
const PARTS: &str = "per-order per-buyer quota from until joining tax percent-off amount-off unlocks uses except rate active \
    days hours transfer-hours code-hours claim session hold hold-total payment capacity held";
const WORDS: &str =
    "dates-on dates-off dates-draw dates-fifo dates-passthrough dates-reject dates-if-wanted dates-own-code";
const CONFLICTS: &str = "dearer code invitations taken band type currency uses sold ordered full late replaced before-opening after-closing";

fn day(number: u8) -> Moment {
    moment(OPENING + i64::from(number) * 86_400_000)
}

fn fields(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
    pairs.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect()
}

fn schedule() -> SaleSchedule {
    SaleSchedule {
        ends_at: Some(day(90)),
        phase: "Presale".to_owned(),
        next: Some(PhaseStart { name: "General sale".to_owned(), starts_at: day(2) }),
        tier: Some(OpenTier { name: "Early bird".to_owned(), price: euros(39), until: Some(day(7)) }),
        sold_out_tiers: vec!["Friends".to_owned()],
        later_price: Some(euros(48)),
        needs_code: true,
        windows: vec![EntryWindowView {
            from: day(88),
            until: day(89),
            bands: vec!["Stalls".to_owned(), "Circle".to_owned()],
        }],
        ..SaleSchedule::default()
    }
}

/// Every kind of setting, part and conflict, in no meaningful combination.
fn previews() -> Vec<SettingPreview> {
    let numbers = PARTS.split(' ').map(|label| LabelledPart { label, part: SettingPart::Number(4) });
    let mut parts =
        numbers.chain(WORDS.split(' ').map(|word| LabelledPart { label: "", part: SettingPart::Word(word) })).cycle();
    let mut conflicts = CONFLICTS.split(' ');
    let preview = |name: &str| {
        let mut setting = SettingPreview::default();
        let mut change = SettingChange::default();
        change.parts[1] = parts.by_ref().take(2).collect();
        change.conflict = conflicts.next();
        change.is_possible = true;
        setting.name = name.to_owned();
        setting.changes = vec![ChangeGroup { change, dates: (1..5).map(day).collect() }];
        setting
    };
    SETTINGS.split(' ').map(preview).collect()
}

fn add_settings(samples: &mut Vec<Sample>) {
    let performance = samples.iter().filter_map(|it| it.frame.performance.clone()).find(|it| it.dates.len() > 1);
    for (kind, done, field, error) in [
        ("phases", "phases", "starts-0", "phase-start"),
        ("days", "days", "days", "days-outside"),
        ("days", "days", "days", "ends"),
        ("days", "days", "days", "ends-early"),
        ("days", "", "days", "days-overlap"),
        ("dates", "this-date", "dates", "dates-none"),
        ("dates", "dates", "dates", "dates-left"),
        ("dates", "", "dates", "dates-changed"),
        ("dates", "", "dates", "dates-busy"),
    ] {
        let sample = add_variant(samples, "pricing-empty", error);
        let bands = vec![
            PriceBand { name: "Stalls".to_owned(), price: euros(72) },
            PriceBand { name: "Circle".to_owned(), price: euros(48) },
        ];
        let forms = form_state(&[("admits", "invited"), ("max", "4")], &[(field, error)], Some(done));
        sample.name = format!("run-{error}");
        sample.frame.path = format!("/organiser/showtimes/{}/{kind}", show().showtime);
        sample.frame.performance.clone_from(&performance);
        sample.page = match kind {
            "phases" => Box::new(PhasesPage { show: show(), forms, bands, saved: 1, rows: 2, providers: Vec::new() }),
            "days" => Box::new(EntryDaysPage {
                show: show(),
                forms,
                schedule: (!done.is_empty()).then(schedule),
                bands,
                saved: 1,
                rows: 2,
            }),
            _ => Box::new(OtherDatesPage {
                show: show(),
                forms,
                dates: (1..5)
                    .map(|number| DateOption {
                        id: format!("showtime_{number}"),
                        starts_at: day(number),
                        is_chosen: true,
                    })
                    .collect(),
                settings: if done.is_empty() { Vec::new() } else { previews() },
                ..OtherDatesPage::default()
            }),
        };
    }
    add_variant(samples, "identity-gate", "run").frame.performance = performance;
}

fn add_corrections(samples: &mut Vec<Sample>) {
    for action in ["remove", "band", "mark", "add"] {
        let correction = &mut add_variant(samples, "settings-venue", action).view::<VenuePage>().correction;
        correction.seat_count = Some(2);
        correction.implausible_number = (action == "add").then(|| "3000".to_owned());
        correction.date_count = 12;
        correction.submitted = fields(&[
            ("fix", action),
            ("fix-seats", "Stalls A 1-2"),
            ("fix-band", "Circle"),
            ("fix-section", "Stalls"),
            ("fix-row", "A"),
            ("fix-numbers", "13, 14"),
        ]);
    }
    let sample = add_variant(samples, "settings-venue", "conflict");
    let conflict = PlanConflict { title: show().title, starts_at: day(1), seats: "Stalls A 1".to_owned() };
    sample.view::<VenuePage>().correction.conflicts = vec![conflict];
    let forms = &mut sample.view::<VenuePage>().forms;
    forms.wrong.extend(["fix-seats", "fix-numbers"].map(|field| (field.to_owned(), field)));
    forms.wrong.insert("timeZone".to_owned(), "zone-dates");
    forms.done = Some("fix".to_owned());
}

/// Every kind of time and conflict, in no meaningful combination.
fn add_timetables(samples: &mut Vec<Sample>) {
    let mut misfits = ["before-opening", "after-closing", "outside"].into_iter();
    let kinds = "prequeue opening phase type promo transfers returns closing start day-from day-until end".split(' ');
    let row =
        |kind| TimeRow { kind, name: "1".to_owned(), before: Some(day(1)), after: day(8), misfit: misfits.next() };
    let timetable: Vec<_> = kinds.map(row).collect();
    for (suffix, has_conflicts) in [("confirm-conflicts", true), ("confirm-times", false)] {
        let prices = Vec::from_iter(has_conflicts.then(|| PriceRow {
            name: "Stalls".to_owned(),
            before: euros(50),
            after: euros(5),
        }));
        let view = ConfirmTimes {
            show: show(),
            action: "/sale".to_owned(),
            fields: Vec::new(),
            has_conflicts,
            prices,
            timetable: timetable.clone(),
        };
        add_variant(samples, "organiser-live-early", suffix).page = Box::new(view);
    }
    let review =
        find_name(samples, |it: &Planner| matches!(&it.now, PlanStep::Review(step) if !step.overlaps.is_empty()));
    let review = add_variant(samples, &review, "times").review_step();
    let inherited = InheritedView {
        is_copy: false,
        exclusions: vec!["places", "ended-promo-codes"],
        rows: timetable,
        is_restricted: true,
        has_phase_prices: true,
        has_own_codes: true,
    };
    let exclusions = [
        "issued-codes",
        "uses",
        "ended-promo-codes",
        "unrecorded-phases",
        "access",
        "holds",
        "amounts",
        "missing-items",
    ];
    review.has_rounds = true;
    review.method = "passthrough".to_owned();
    review.opens_at = Some(day(1));
    review.replacements.insert(show().showtime, inherited.clone());
    review.inherited = Some(InheritedView { is_copy: true, exclusions: exclusions.into(), ..inherited });
}

fn pager(is_beyond_end: bool) -> Option<PagerView> {
    Some(PagerView {
        first: 51,
        last: 100,
        total: 3_000,
        previous: Some("/?cursor=0".to_owned()),
        next: Some("/?cursor=100".to_owned()),
        date_form: Some(DateForm { filters: Vec::new(), day: String::new(), is_beyond_end }),
    })
}

fn add_long_runs(samples: &mut Vec<Sample>) {
    add_variant(samples, "event", "paged").view::<EventPage>().pager = pager(true);
    add_variant(samples, "organiser-evenings", "paged").view::<ShowtimeListPage>().pager = pager(false);
    add_variant(samples, "counter-performances", "paged").view::<CounterPerformances>().pager = pager(false);
    add_variant(samples, "office-report-compared", "paged").view::<Comparison>().pager = pager(false);
    let all_path = "/organiser/orders".to_owned();
    let choices = vec![PerformanceChoice { show: show(), path: all_path.clone() }];
    add_variant(samples, "office-orders", "choose").page =
        Box::new(PerformanceChoices { choices, all_path, pager: pager(false) });
    for (base, suffix) in [("run-dates-left", "paged"), ("run-dates-changed", "omitted"), ("run-dates-busy", "running")]
    {
        let sample = add_variant(samples, base, suffix);
        let is_running = suffix == "running";
        if is_running {
            let progress = Some(JobProgress { done: 450, total: 2_999 });
            sample.frame.jobs =
                vec![UnfinishedJob { kind: "settings", title: Some(show().title), begun_at: day(0), progress }];
        }
        let page = sample.view::<OtherDatesPage>();
        page.total = 2_999;
        page.omitted_count = 12;
        page.is_running = is_running;
        page.shows_omitted = suffix == "omitted";
        if suffix == "paged" {
            page.pager = pager(false);
        }
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_settings(samples);
    add_corrections(samples);
    add_timetables(samples);
    add_long_runs(samples);
    add_variant(samples, "seats-standing", "ended").view::<Seats>().hints.schedule =
        Some(SaleSchedule { ended: vec!["Friday".to_owned()], ..schedule() });
    add_variant(samples, "checkout", "no-returns").view::<Checkout>().returns = Some("never");
    let checkout = add_variant(samples, "checkout-types", "returns").view::<Checkout>();
    checkout.returns = Some("waitlist");
    checkout.returns_until = Some(day(7));
    checkout.choices.as_mut().expect("the sample has choices").refusal = Some("amount_changed");
    let order = add_variant(samples, "office-order", "erased").view::<OrganiserOrder>();
    order.name = None;
    order.address = "erased@invalid".to_owned();
    add_variant(samples, "event-one", "phases");
    add_variant(samples, "queue-outside", "phases").view::<QueuePage>().hints.schedule = Some(schedule());
    add_variant(samples, "seats", "phases").view::<Seats>().hints.schedule = Some(schedule());
    for row in &mut add_variant(samples, "organiser-evenings", "run").view::<ShowtimeListPage>().rows {
        let other_net_sales = vec![vestibule_web::views::Money { amount: 1_248_000, currency: "GBP".to_owned() }];
        row.totals = Some(RunTotals { date_count: 120, summed_count: 100, other_net_sales, furthest_date: day(90) });
    }
    let pricing = add_variant(samples, "pricing-ticket-type", "quota").view::<PricingPage>();
    pricing.dearer_types = vec!["Member".to_owned()];
    pricing.types[0].quota_used = 37;
    pricing.types[0].quota = Some(100);
    pricing.types[0].until = Some(day(7));
    let consent = "Email me about future events.".to_owned();
    let mut given = MarketingConsent { given_at: day(0), ..MarketingConsent::default() };
    given.text.clone_from(&consent);
    add_variant(samples, "office-order", "consent").view::<OrganiserOrder>().consent = Some(given);
    add_variant(samples, "checkout", "consent").frame.seller.get_or_insert_default().consent = consent.into();
    add_variant(samples, "office-seats", "revoked").frame.path += "?revoked=1";
    for (name, orders) in [("orders", vec!["1-0042".to_owned(), "3-0007".to_owned()]), ("unknown", Vec::new())] {
        if let Topic::Privacy { order_numbers, .. } = add_variant(samples, "identity-privacy-asks", name).topic() {
            *order_numbers = Some(orders);
        }
    }
}
