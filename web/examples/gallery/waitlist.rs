//! Samples of the waitlist pages, and of the pages that refer to a waitlist.

use super::sample::{AnyPage, add_variant};
use super::{OPENING, Sample, moment, prices, show};
use vestibule_web::views::{
    AddressRecord, CategoryDemand, Checkout, EventPage, Forms, Notice, QueuePage, Seats, ShowtimeState, Topic,
    TourRound, WaitlistDate, WaitlistOffer, WaitlistPage, WaitlistSettingsPage, WaitlistState,
};

const ENTRY: &str = "offer_0008000000006";

fn forms(values: &[(&str, &str)]) -> Forms {
    let mut forms = Forms::default();
    forms.values.extend(values.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())));
    forms
}

fn add(samples: &mut Vec<Sample>, name: &str, state: WaitlistState, forms: Forms, has_channels: bool) {
    add_page(samples, name, Box::new(WaitlistPage { show: show(), forms, state }), has_channels);
}

fn add_page(samples: &mut Vec<Sample>, name: &str, page: AnyPage, has_channels: bool) {
    let mut frame = samples[0].frame.clone();
    frame.channels.mail = has_channels;
    frame.channels.sms = has_channels;
    samples.push(Sample { name: format!("waitlist-{name}"), page, frame });
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_buyer_pages(samples);
    add_organiser_pages(samples);

    for base in ["queue-sold-out", "queue-returns", "queue-outside-full"] {
        add_variant(samples, base, "waitlist").view::<QueuePage>().hints.invites_to_waitlist = true;
    }
    add_variant(samples, "queue-sold-out", "waitlisted").view::<QueuePage>().hints.waitlist_position = Some(12);
    let seats = add_variant(samples, "seats-first", "waitlist");
    seats.frame.notice = Some(Notice::NoSeatsFit);
    seats.view::<Seats>().hints.invites_to_waitlist = true;
    let event = add_variant(samples, "event-one", "waitlist");
    let view = event.view::<EventPage>();
    view.showtimes[0].state = ShowtimeState::SoldOut;
    view.showtimes[0].invites_to_waitlist = true;
    let checkout = add_variant(samples, "checkout", "offer");
    checkout.view::<Checkout>().offer = Some(WaitlistOffer { entry: ENTRY.to_owned(), expires_at: moment(OPENING) });
    let view = checkout.view::<Checkout>();
    view.hold.left = 43_080;
    view.hold.extend_seconds = None;
    let erasure = samples.iter().find(|sample| sample.name.ends_with("privacy-asks")).expect("a sample").name.clone();
    if let Topic::Privacy { records, related_addresses, .. } = add_variant(samples, &erasure, "records").topic() {
        *records = vec![AddressRecord::Entry(show()), AddressRecord::Transfer(show())];
        *related_addresses = vec!["ann+tickets@example.org".to_owned()];
    }
}

fn add_buyer_pages(samples: &mut Vec<Sample>) {
    let join_in = |prices, is_tour| WaitlistState::Join {
        prices,
        quantity_max: 6,
        offer_seconds: 43_200,
        has_spaces: is_tour,
        follows_draw: is_tour,
    };
    let join = |prices| join_in(prices, false);
    let request = forms(&[("quantity", "2"), ("together", "1"), ("email", "ann@example.org")]);
    add(samples, "join", join(prices()), request.clone(), true);
    let mut over_limit = request.clone();
    over_limit.wrong.insert("email".to_owned(), "waitlist-address-limit");
    over_limit.wrong.insert("category".to_owned(), "waitlist-category");
    add(samples, "join-tour-refused", join_in(prices(), true), over_limit, true);
    let space = forms(&[("quantity", "2"), ("wheelchair", "1"), ("email", "ann@example.org")]);
    add(samples, "join-wheelchair", join_in(prices(), true), space.clone(), true);
    for (name, position) in [("waiting-wheelchair", None), ("waiting-skipped", Some(3))] {
        let state = WaitlistState::Waiting {
            entry: ENTRY.to_owned(),
            position,
            quantity: 2,
            is_paused: false,
            is_skipped: position.is_some(),
            follows_draw: true,
        };
        add(samples, name, state, space.clone(), true);
    }
    let date =
        WaitlistDate { showtime: show().showtime, starts_at: moment(OPENING), venue: "Theatre Royal".to_owned() };
    let mut taken = request.clone();
    taken.wrong.insert("entry".to_owned(), "exists");
    add(samples, "join-taken", join(prices()), taken, true);
    let mut too_many = request.clone();
    too_many.wrong.insert("quantity".to_owned(), "waitlist-too-many");
    add(samples, "join-too-many", join(prices()), too_many, true);
    let mut refused = request.clone();
    refused.wrong.insert("seats".to_owned(), "available");
    add(samples, "join-refused", join(prices()[..1].to_vec()), refused, false);

    let waiting = |is_paused| WaitlistState::Waiting {
        entry: ENTRY.to_owned(),
        position: Some(12),
        quantity: 2,
        is_paused,
        is_skipped: false,
        follows_draw: false,
    };
    let mut entry = request;
    entry.saved.insert("email".to_owned(), "ann@example.org".to_owned());
    add(samples, "waiting", waiting(false), entry.clone(), true);
    entry.wrong.insert("entry".to_owned(), "exists");
    add(samples, "waiting-paused", waiting(true), entry, true);
    let last_round =
        TourRound { round: "showtime_32".to_owned(), opens_at: Some(moment(OPENING)), ..TourRound::default() };
    for (name, page) in [
        ("dates", WaitlistState::Dates { dates: vec![date] }),
        ("needs-place", WaitlistState::NeedsPlace { last_round: None }),
        ("needs-round", WaitlistState::NeedsPlace { last_round: Some(last_round) }),
        ("no-spaces", WaitlistState::NoSpaces),
        ("not-yet", WaitlistState::NotYet),
        ("after-rounds", WaitlistState::AfterRounds),
        ("closed", WaitlistState::Closed),
        ("left", WaitlistState::Left),
        ("offer-bought", WaitlistState::OfferBought),
        ("offer-ended", WaitlistState::OfferEnded),
    ] {
        add(samples, name, page, Forms::default(), true);
    }
}

fn add_organiser_pages(samples: &mut Vec<Sample>) {
    let row = |(category, entries, seats): (Option<&str>, u64, u64)| CategoryDemand {
        category: category.map(str::to_owned),
        entries,
        seats,
    };
    for (name, enabled, demand) in [
        ("organiser", "1", [(None, 31, 70), (Some("Stalls"), 12, 26)].map(row).to_vec()),
        ("organiser-not-open", "1", Vec::new()),
        ("organiser-off", "", Vec::new()),
    ] {
        let mut forms = forms(&[("enabled", enabled), ("open-early", ""), ("offer-seconds", "43200")]);
        forms.values.retain(|_, value| !value.is_empty());
        forms.saved.clone_from(&forms.values);
        let is_accepting = !demand.is_empty();
        let waiting = demand.iter().map(|row| row.entries).sum();
        forms.done = is_accepting.then(|| "waitlist".to_owned());
        let offer_choices = vec![3_600, 43_200];
        let page = WaitlistSettingsPage {
            show: show(),
            forms,
            is_accepting,
            waiting,
            offered: 2,
            wheelchair_requests: if is_accepting { 3 } else { 0 },
            demand,
            offer_choices,
        };
        add_page(samples, name, Box::new(page), is_accepting);
    }
}
