//! Samples of the organisation's settings, and of the confirmations before a showtime is changed.

use super::sample::{AnyPage, add_variant, copy_sample};
use super::{DAY, SATURDAY, Sample, euros, moment, show};
use std::collections::BTreeMap;
use vestibule_web::views::{
    ChangeShow, Forms, NewVenuePage, OrganisationPage, PerformanceLink, PerformanceNav, PlanCorrection, PlanLabel,
    PlanLabels, PlanShape, PlannerFieldError, PriceChange, SubmittedField, UnfinishedJob, VenueListPage, VenuePage,
    VenueStep,
};

fn venue_step(samples: &[Sample], name: &str) -> VenueStep {
    let mut sample = samples.iter().find(|sample| sample.name == name).expect("the step has a sample").clone();
    sample.venue_step().clone()
}

fn forms(wrong: &[(&str, &'static str)], done: Option<&str>) -> Forms {
    let values =
        [("name", "Theatre Royal"), ("city", "Cork"), ("timeZone", "Europe/Dublin"), ("email", "tickets@example.org")];
    let mut forms = Forms::default();
    forms.values.extend(values.map(|(name, value)| (name.to_owned(), value.to_owned())));
    forms.wrong.extend(wrong.iter().map(|&(name, why)| (name.to_owned(), why)));
    forms.done = done.map(str::to_owned);
    forms
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let mut labels = PlanLabels::default();
    let shape = |name: &str, top: i64| PlanShape {
        points: format!("40,{top} 160,{top} 160,{0} 40,{0}", top + 16),
        label: PlanLabel { name: name.to_owned(), x: 100, y: top + 8 },
        font_size: 10,
        band: 1,
    };
    labels.stage = Some(shape("", -54));
    labels.areas.push(shape("Standing", -35));
    labels.sections.push(PlanLabel { name: "Stalls".to_owned(), x: 100, y: 5 });
    labels.rows =
        ('A'..='T').zip((5..).step_by(10)).map(|(name, y)| PlanLabel { name: name.to_string(), x: 5, y }).collect();
    labels.bands = vec!["Premium".to_owned(), "Stalls".to_owned()];
    add_variant(samples, "plan-venue-taken", "labelled").venue_step().labels = labels.clone();
    let created_at = vestibule_web::views::Moment { millis: 1_790_000_000_000, zone: Some("Europe/Dublin".to_owned()) };
    let venue_dates = BTreeMap::from([("venue_3".to_owned(), created_at)]);
    add_variant(samples, "plan-venue", "dated").venue_step().venue_dates = venue_dates.clone();
    add_variant(samples, "plan-review", "transfers").review_step().has_bank_account = true;

    let [choose, invalid, taken] =
        ["plan-venue", "plan-venue-wrong", "plan-venue-taken"].map(|name| venue_step(samples, name));
    let organisation = |forms| {
        Box::new(OrganisationPage {
            forms,
            time_zones: vec!["Europe/Dublin".to_owned()],
            currencies: vec!["EUR", "GBP"],
        })
    };
    let wrong = [("email", "email"), ("phone", "phone"), ("termsUrl", "link"), ("currency", "choice")];
    let file_error = [("file".to_owned(), PlannerFieldError::File)].into();
    let invalid = VenueStep { venues: Vec::new(), ..invalid };
    let venue = VenuePage {
        id: "venue_1".to_owned(),
        forms: forms(&[], Some("venue")),
        now: VenueStep { labels, ..taken },
        correction: PlanCorrection::default(),
    };
    let pages: [(_, _, AnyPage); 7] = [
        ("seller", "", organisation(forms(&[], Some("seller")))),
        ("accounting", "", organisation(forms(&[], Some("accounting")))),
        ("wrong", "", organisation(forms(&wrong, None))),
        ("venues", "/venues", Box::new(VenueListPage { venues: choose.venues, venue_dates })),
        ("no-venues", "/venues", Box::new(VenueListPage { venues: Vec::new(), venue_dates: BTreeMap::new() })),
        ("new-venue", "/venues/new", Box::new(NewVenuePage { now: invalid, wrong: file_error })),
        ("venue", "/venues/venue_1", Box::new(venue)),
    ];
    for (name, path, page) in pages {
        let sample = copy_sample(samples, "organiser-no-drafts", &format!("settings-{name}"));
        sample.page = page;
        sample.frame.path = format!("/organiser/settings{path}");
    }
    add_confirmations(samples);
    for sample in samples {
        if let Some(path) = back_office_path(sample).filter(|path| !sample.frame.path.starts_with(path.as_str())) {
            sample.frame.path = path;
        }
    }
}

/// The path of a sample's page, from which the back office's navigation finds the current item.
fn back_office_path(sample: &Sample) -> Option<String> {
    let tab = |name: &str| format!("showtimes/{}/{name}", show().showtime);
    let path = match sample.page.template().strip_suffix(".html")? {
        "organiser/sale" => tab("sale"),
        "organiser/change" => tab("change"),
        "organiser/about" | "organiser/pricing" | "organiser/waitlist" => tab("about"),
        "organiser/blocked-seats" => tab("seats"),
        "organiser/report" => tab("report"),
        "organiser/guests" => tab("guests"),
        "notifications/messages" => tab("messages"),
        "organiser/statistics" => tab("figures"),
        "organiser/check-in" => tab("door"),
        "organiser/comparison" => "figures".to_owned(),
        "notifications/emails" | "notifications/email-template" | "organiser/branding" => "mail".to_owned(),
        "notifications/endpoints" | "notifications/endpoint" => "webhooks".to_owned(),
        "organiser/orders" | "organiser/order" | "organiser/refund" => "orders".to_owned(),
        "organiser/finance/ledger" | "organiser/finance/statement" | "organiser/finance/payout" => "money".to_owned(),
        _ => return None,
    };
    Some(format!("/organiser/{path}"))
}

fn add_confirmations(samples: &mut Vec<Sample>) {
    let id = show().showtime;
    let dates = vec![
        PerformanceLink { id: id.clone(), starts_at: moment(SATURDAY) },
        PerformanceLink { id: "showtime_22".to_owned(), starts_at: moment(SATURDAY + DAY) },
    ];
    let sample = copy_sample(samples, "office-change-move", "office-confirm");
    sample.frame.path = format!("/organiser/showtimes/{id}/change");
    sample.frame.performance = Some(PerformanceNav { show: show(), is_canceled: false, dates });
    sample.view::<ChangeShow>().pending.fields =
        vec![SubmittedField { name: "why".to_owned(), value: "The singer is ill.".to_owned() }];
    add_variant(samples, "office-confirm", "move").view::<ChangeShow>().pending.new_start =
        Some(moment(SATURDAY + 7 * DAY));
    add_variant(samples, "office-confirm-move", "by-email").frame.channels.mail = true;
    add_variant(samples, "office-confirm-move", "after-scans").view::<ChangeShow>().pending.resets_check_ins =
        Some(true);
    let job = |kind, title| UnfinishedJob { kind, title, begun_at: moment(SATURDAY - DAY), progress: None };
    let jobs = &mut add_variant(samples, "organiser-evenings", "jobs").frame.jobs;
    jobs.extend(["publish", "reschedule", "cancel", "relocate"].map(|kind| job(kind, Some(show().title))));
    jobs.extend(["tax", "statement", "erase", "settings", "plan", "other"].map(|kind| job(kind, None)));
    add_variant(samples, "office-confirm", "prices").view::<ChangeShow>().pending.new_prices =
        vec![PriceChange { band: "Stalls".to_owned(), old: euros(95), new: euros(9) }];
}
