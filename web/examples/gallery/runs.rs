//! Samples of runs, sale phases, entry days and plan corrections.

use super::office::copy_sample;
use super::{OPENING, Sample, euros, moment, show};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use vestibule_web::Page;
use vestibule_web::views::{
    Forms, MarketingConsent, Moment, PlanConflict, RunPage, SaleSchedule, SettingChange, SettingPart, SettingPreview,
    ShowtimeForm,
};
use vestibule_web::{PageView, views::SerialisedView};

const SETTINGS: &str = "price:Stalls type:Child code:FRIENDS10 hold:Press area:Floor access phases windows opening closing \
    returns transfers resale offers waitlist message tax limits timers admission gaps addresses accessible";
const PARTS: &str = "per-order per-buyer quota from until joining tax percent-off amount-off unlocks uses except rate active \
    days hours transfer-hours code-hours claim session hold hold-total payment capacity held";
const WORDS: &str = "dates-on dates-off dates-draw dates-fifo dates-passthrough dates-reject dates-if-wanted";
const CONFLICTS: &str = "dearer code invitations taken band type currency uses sold ordered full late replaced before-opening after-closing";

fn day(number: u8) -> Moment {
    moment(OPENING + i64::from(number) * 86_400_000)
}

fn fields(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
    pairs.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect()
}

fn schedules() -> BTreeMap<String, SaleSchedule> {
    let schedule = SaleSchedule {
        ends_at: Some(day(90)),
        phase: "Presale".to_owned(),
        next: Some(("General sale".to_owned(), day(2))),
        tier: Some(("Early bird".to_owned(), euros(39), Some(day(7)))),
        sold_out_tiers: vec!["Friends".to_owned()],
        later_price: Some(euros(48)),
        needs_code: true,
        windows: vec![(day(88), day(89), vec!["Stalls".to_owned(), "Circle".to_owned()])],
        ..SaleSchedule::default()
    };
    [(show().showtime, schedule)].into()
}

/// Every kind of setting, part and conflict, in no meaningful combination.
fn previews() -> Vec<SettingPreview> {
    let numbers = PARTS.split(' ').map(|label| (label, SettingPart::Number(4)));
    let mut parts = numbers.chain(WORDS.split(' ').map(|word| ("", SettingPart::Word(word)))).cycle();
    let mut conflicts = CONFLICTS.split(' ');
    let preview = |name: &str| {
        let mut setting = SettingPreview::default();
        let mut change = SettingChange::default();
        change.parts[1] = parts.by_ref().take(2).collect();
        change.conflict = conflicts.next();
        change.is_possible = true;
        setting.name = name.to_owned();
        setting.changes = vec![(change, (1..5).map(day).collect())];
        setting
    };
    SETTINGS.split(' ').map(preview).collect()
}

fn add_settings(samples: &mut Vec<Sample>) {
    let performance = samples.iter().filter_map(|it| it.details.performance.clone()).find(|it| it.dates.len() > 1);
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
        let sample = copy_sample(samples, "pricing-empty", error);
        let mut page = RunPage::default();
        let mut forms = Forms::default();
        page.saved = 1;
        page.rows = 2;
        page.bands = vec![("Stalls".to_owned(), euros(72)), ("Circle".to_owned(), euros(48))];
        page.dates = (1..5).map(|number| (format!("showtime_{number}"), day(number), true)).collect();
        if !done.is_empty() {
            page.settings = previews();
            sample.details.run.schedules = schedules();
        }
        forms.done = Some(done.to_owned());
        forms.values = fields(&[("admits", "invited"), ("max", "4")]);
        forms.wrong.insert(field.to_owned(), error);
        sample.name = format!("run-{error}");
        sample.frame.path = format!("/organiser/showtimes/{}/{kind}", show().showtime);
        sample.details.performance.clone_from(&performance);
        let view = ShowtimeForm::from(show()).with_forms(forms);
        sample.page = match kind {
            "phases" => Page::Phases(view, page),
            "days" => Page::EntryDays(view, page),
            _ => Page::OtherDates(view, page),
        };
    }
    copy_sample(samples, "identity-gate", "run").details.performance = performance;
}

fn add_corrections(samples: &mut Vec<Sample>) {
    for action in ["remove", "band", "mark", "add"] {
        let correction = &mut copy_sample(samples, "settings-venue", action).details.organiser.plan_correction;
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
    let sample = copy_sample(samples, "settings-venue", "conflict");
    let conflict = PlanConflict { title: show().title, starts_at: day(1), seats: "Stalls A 1".to_owned() };
    sample.details.organiser.plan_correction.conflicts = vec![conflict];
    if let Page::Settings(vestibule_web::views::SettingsPage::Venue { forms, .. }) = &mut sample.page {
        forms.wrong.extend(["fix-seats", "fix-numbers"].map(|field| (field.to_owned(), field)));
        forms.wrong.insert("timeZone".to_owned(), "zone-dates");
        forms.done = Some("fix".to_owned());
    }
}

#[derive(Serialize)]
struct ConfirmTimes(Value);

impl PageView for ConfirmTimes {
    const TEMPLATE: &'static str = "organiser/confirm-times.html";
}

/// Every kind of time and conflict, in no meaningful combination.
fn add_timetables(samples: &mut Vec<Sample>) {
    let mut misfits = ["before-opening", "after-closing", "outside"].into_iter();
    let kinds = "prequeue opening phase type transfers returns closing start day-from day-until end".split(' ');
    let row = |kind| json!({"kind": kind, "name": "1", "before": day(1), "after": day(8), "misfit": misfits.next()});
    let timetable = SerialisedView::part(&Vec::from_iter(kinds.map(row)));
    for (suffix, has_conflicts) in [("confirm-conflicts", true), ("confirm-times", false)] {
        let prices =
            Vec::from_iter(has_conflicts.then(|| json!({"name": "Stalls", "before": euros(50), "after": euros(5)})));
        let view =
            json!({"show": show(), "action": "/sale", "fields": [], "has_conflicts": has_conflicts, "prices": prices});
        let sample = copy_sample(samples, "organiser-live-early", suffix);
        sample.page = Page::from_view(&ConfirmTimes(view));
        sample.details.run.timetable = Some(timetable.clone());
    }
    let has_overlaps = |it: &&Sample| !it.details.organiser.planner.overlaps.is_empty();
    let review = samples.iter().find(has_overlaps).expect("a sample of the review").name.clone();
    let details = &mut copy_sample(samples, &review, "times").details;
    let inherited = json!({"rows": timetable, "is_restricted": true, "has_phase_prices": true, "loses_codes": true});
    details.organiser.planner.inherited = Some(SerialisedView::part(&inherited));
    details.organiser.planner.replacements.insert(show().showtime, SerialisedView::part(&inherited));
}

#[derive(Serialize)]
struct PerformanceChoices(Value);

impl PageView for PerformanceChoices {
    const TEMPLATE: &'static str = "organiser/choose-performance.html";
}

fn pager(is_beyond_end: bool) -> Option<SerialisedView> {
    let form = json!({"filters": [], "day": "", "is_beyond_end": is_beyond_end});
    Some(SerialisedView::part(&json!({
        "first": 51, "last": 100, "total": 3_000, "previous": "/?cursor=0", "next": "/?cursor=100", "date_form": form,
    })))
}

fn add_long_runs(samples: &mut Vec<Sample>) {
    copy_sample(samples, "event", "paged").details.pager = pager(true);
    for base in ["organiser-evenings", "counter-performances", "office-report-compared"] {
        copy_sample(samples, base, "paged").details.pager = pager(false);
    }
    let sample = copy_sample(samples, "office-orders", "choose");
    let choices = json!([{"show": show(), "path": "/organiser/orders"}]);
    sample.page = Page::from_view(&PerformanceChoices(json!({"choices": choices, "all_path": "/organiser/orders"})));
    sample.details.pager = pager(false);
    for (base, suffix) in [("run-dates-left", "paged"), ("run-dates-changed", "omitted"), ("run-dates-busy", "running")]
    {
        let sample = copy_sample(samples, base, suffix);
        let is_running = suffix == "running";
        if suffix == "paged" {
            sample.details.pager = pager(false);
        }
        if is_running {
            sample.details.jobs = vec![("settings", Some(show().title), day(0))];
            sample.details.run.job_progress = Some(SerialisedView::part(&json!([{"done": 450, "total": 2_999}])));
        }
        let scope = json!({"total": 2_999, "omitted_count": 12, "is_running": is_running, "shows_omitted": suffix == "omitted"});
        if let Page::OtherDates(_, page) = &mut sample.page {
            page.scope = Some(SerialisedView::part(&scope));
        }
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_settings(samples);
    add_corrections(samples);
    add_timetables(samples);
    add_long_runs(samples);
    let run = &mut copy_sample(samples, "seats-standing", "ended").details.run;
    run.schedules = schedules();
    run.schedules.values_mut().for_each(|it| it.ended.push("Friday".to_owned()));
    copy_sample(samples, "checkout", "no-returns").details.pay.returns = Some("never");
    let details = &mut copy_sample(samples, "checkout-types", "returns").details;
    details.pay.returns = Some("waitlist");
    details.ticket.passes.returns_until = Some(day(7));
    details.pay.choices.as_mut().expect("the sample has choices").refusal = Some("amount_changed");
    copy_sample(samples, "tickets", "waiting").details.waitlist.entries.insert(show().showtime, (3, None));
    if let Page::OrganiserOrder(order) = &mut copy_sample(samples, "office-order", "erased").page {
        order.name = None;
        order.address = "erased@invalid".to_owned();
    }
    for base in ["event-one", "queue-outside", "seats"] {
        copy_sample(samples, base, "phases").details.run.schedules = schedules();
    }
    copy_sample(samples, "organiser-evenings", "run").details.run.totals.insert(show().showtime, (120, 100, day(90)));
    let run = &mut copy_sample(samples, "pricing-ticket-type", "quota").details.run;
    run.dearer_types = vec!["Member".to_owned()];
    run.type_limits = vec![(37, Some(100), Some(day(7)))];
    let consent = "Email me about future events.".to_owned();
    let mut given = MarketingConsent { given_at: day(0), ..MarketingConsent::default() };
    given.text.clone_from(&consent);
    copy_sample(samples, "office-order", "consent").details.organiser.order.consent = Some(given);
    copy_sample(samples, "checkout", "consent").details.about.seller.get_or_insert_default().consent = consent.into();
    copy_sample(samples, "office-seats", "revoked").frame.path += "?revoked=1";
    for (name, orders) in [("orders", vec!["1-0042".to_owned(), "3-0007".to_owned()]), ("unknown", Vec::new())] {
        copy_sample(samples, "identity-privacy-asks", name).details.organiser.erasure.order_numbers = Some(orders);
    }
}
