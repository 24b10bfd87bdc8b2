//! Samples of the organisation's settings, and of the confirmations before a showtime is changed.

use super::details::{add_variant, copy_sample};
use super::{DAY, SATURDAY, Sample, euros, moment, show};
use std::collections::BTreeMap;
use vestibule_web::Page;
use vestibule_web::views::{
    Forms, NotificationsPage, PerformanceNav, PlanLabels, PlanStep, PlannerFieldError, SettingsPage, VenueStep,
    WaitlistPage,
};

fn venue_step(samples: &[Sample], name: &str) -> Box<VenueStep> {
    let step = samples.iter().filter(|sample| sample.name == name).find_map(|sample| match &sample.page {
        Page::Planner(planner) => Some(planner.now.clone()),
        _ => None,
    });
    let Some(PlanStep::House(step)) = step else { panic!("{name} is not a sample of the venue step") };
    step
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
    labels.sections.push(("Stalls".to_owned(), [100, 5]));
    labels.rows = ('A'..='T').zip((5..).step_by(10)).map(|(name, y)| (name.to_string(), [5, y])).collect();
    labels.bands = vec!["Premium".to_owned(), "Stalls".to_owned()];
    add_variant(samples, "plan-venue-taken", "labelled").organiser.planner.labels = labels.clone();
    let created_at = vestibule_web::views::Moment { millis: 1_790_000_000_000, zone: Some("Europe/Dublin".to_owned()) };
    let venue_dates = BTreeMap::from([("venue_3".to_owned(), created_at)]);
    add_variant(samples, "plan-venue", "dated").organiser.planner.venue_dates = venue_dates.clone();
    add_variant(samples, "plan-review", "transfers").organiser.planner.has_bank_account = true;

    let [choose, invalid, taken] =
        ["plan-venue", "plan-venue-wrong", "plan-venue-taken"].map(|name| venue_step(samples, name));
    let organisation = |forms| SettingsPage::Organisation {
        forms,
        time_zones: vec!["Europe/Dublin".to_owned()],
        currencies: vec!["EUR", "GBP"],
    };
    let wrong = [("email", "email"), ("phone", "phone"), ("termsUrl", "link"), ("currency", "choice")];
    let file_error = [("file".to_owned(), PlannerFieldError::File)].into();
    let invalid = Box::new(VenueStep { venues: Vec::new(), ..*invalid });
    let venue = SettingsPage::Venue { id: "venue_1".to_owned(), forms: forms(&[], Some("venue")), now: taken, labels };
    let pages = [
        ("seller", "", organisation(forms(&[], Some("seller")))),
        ("accounting", "", organisation(forms(&[], Some("accounting")))),
        ("wrong", "", organisation(forms(&wrong, None))),
        ("venues", "/venues", SettingsPage::Venues { venues: choose.venues, venue_dates }),
        ("no-venues", "/venues", SettingsPage::Venues { venues: Vec::new(), venue_dates: BTreeMap::new() }),
        (
            "new-venue",
            "/venues/new",
            SettingsPage::NewVenue { now: invalid, wrong: file_error, upload: Box::default() },
        ),
        ("venue", "/venues/venue_1", venue),
    ];
    for (name, path, page) in pages {
        let sample = copy_sample(samples, "organiser-no-drafts", &format!("settings-{name}"));
        sample.page = Page::Settings(page);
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
    let path = match &sample.page {
        Page::SaleSettings(_) => tab("sale"),
        Page::ChangeShowtime(_) => tab("change"),
        Page::EventDetails(_) | Page::Pricing(..) | Page::Waitlist(_, WaitlistPage::Organiser { .. }) => tab("about"),
        Page::BlockedSeats(_) => tab("seats"),
        Page::SalesReport(_) => tab("report"),
        Page::GuestList(_) => tab("guests"),
        Page::Notifications(NotificationsPage::Messages { .. }) => tab("messages"),
        Page::Statistics(_) => tab("figures"),
        Page::CheckIn(_) => tab("door"),
        Page::Comparison(_) => "figures".to_owned(),
        Page::Notifications(NotificationsPage::Mails { .. } | NotificationsPage::Wording { .. })
        | Page::Branding(_) => "mail".to_owned(),
        Page::Notifications(NotificationsPage::Endpoints { .. } | NotificationsPage::Endpoint { .. }) => {
            "webhooks".to_owned()
        }
        Page::OrderList(_) | Page::OrganiserOrder(_) | Page::RefundConfirmation(_) => "orders".to_owned(),
        Page::Finance(_) | Page::Statement(_) | Page::Payout(_) => "money".to_owned(),
        _ => return None,
    };
    Some(format!("/organiser/{path}"))
}

fn add_confirmations(samples: &mut Vec<Sample>) {
    let id = show().showtime;
    let dates = vec![(id.clone(), moment(SATURDAY)), ("showtime_22".to_owned(), moment(SATURDAY + DAY))];
    let sample = copy_sample(samples, "office-change-move", "office-confirm");
    sample.frame.path = format!("/organiser/showtimes/{id}/change");
    sample.details.performance = Some(PerformanceNav { show: show(), is_canceled: false, dates });
    sample.details.organiser.change.fields = vec![("why".to_owned(), "The singer is ill.".to_owned())];
    add_variant(samples, "office-confirm", "move").organiser.change.new_start = Some(moment(SATURDAY + 7 * DAY));
    let details = add_variant(samples, "office-confirm-move", "by-email");
    details.channels.mail = true;
    details.ticket.passes.returns_until = Some(moment(SATURDAY - DAY));
    add_variant(samples, "office-confirm-move", "after-scans").organiser.change.resets_check_ins = Some(true);
    let begun_at = || moment(SATURDAY - DAY);
    let jobs = &mut add_variant(samples, "organiser-evenings", "jobs").jobs;
    jobs.extend(["publish", "reschedule", "cancel", "relocate"].map(|kind| (kind, Some(show().title), begun_at())));
    jobs.extend(["tax", "statement", "erase", "settings", "plan", "other"].map(|kind| (kind, None, begun_at())));
    add_variant(samples, "office-confirm", "prices").organiser.change.new_prices =
        vec![("Stalls".to_owned(), euros(95), euros(9))];
}
