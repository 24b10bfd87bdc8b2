//! Sample pages for event information, rescheduled and cancelled showtimes, and ticket links.

use super::details::{add_variant, copy_sample};
use super::{DAY, SATURDAY, Sample, euros, moment, show};
use vestibule_web::Page;
use vestibule_web::views::{About, Change, ChangeShow, DescribeShow, Forms, Picture, Repayment, Seller, ShowtimeState};

fn fill_about(about: &mut About) {
    let mut seller = Seller::default();
    "Theatre Royal".clone_into(&mut seller.name);
    seller.email = Some("tickets@example.org".to_owned());
    seller.phone = Some("+353 21 000 0000".to_owned());
    seller.returns = Some("We take tickets back until a week before the show.".to_owned());
    let link = |what| (what, format!("https://theatre.example/{what}"));
    seller.links = ["terms", "imprint", "privacy", "accessibility"].map(link).into();
    about.seller = Some(seller);
    let path = format!("{}/icon.svg", vestibule_web::assets_url());
    let picture =
        Picture { small: path.clone(), large: path.clone(), url: path, text: "A ship in a storm.".to_owned() };
    about.pictures = show().event.into_iter().chain(["event_1".to_owned()]).map(|id| (id, picture.clone())).collect();
    about.facts.length = Some(165);
    about.facts.interval = Some(20);
    about.facts.doors = Some(45);
    about.facts.age = Some(12);
    about.way.address = Some("1 Example Quay".to_owned());
    about.way.access = Some("A lift serves all floors.".to_owned());
    about.way.map = Some("https://map.example/".to_owned());
    about.url = Some("https://tickets.example/".to_owned());
}

fn canceled(showtime: &str) -> (String, Change) {
    (showtime.to_owned(), Change { moved_from: None, reason: "A storm is coming.".to_owned() })
}

fn moved(showtime: &str) -> (String, Change) {
    (
        showtime.to_owned(),
        Change { moved_from: Some(moment(SATURDAY - 7 * DAY)), reason: "The singer is ill.".to_owned() },
    )
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let id = &show().showtime;
    let about = &mut add_variant(samples, "home", "pictures").about;
    fill_about(about);
    about.sold_out = vec!["event_2".to_owned()];
    about.canceled = vec!["event_4".to_owned()];
    let card = about.cards.entry("event_1".to_owned()).or_default();
    card.performers = vec!["The Harbour Players".to_owned()];
    card.venue = Some("Main stage".to_owned());
    card.is_upcoming = true;
    let about = &mut add_variant(samples, "event", "told").about;
    fill_about(about);
    about.changes.extend([canceled("showtime_0"), moved("showtime_1")]);
    if let Page::Event(event) = &mut copy_sample(samples, "event-one", "event-sold-out").page {
        event.showtimes[0].state = ShowtimeState::SoldOut;
    }
    if let Page::Event(event) = &mut copy_sample(samples, "event-one", "event-few-left").page {
        event.showtimes[0].state = ShowtimeState::Open;
        event.showtimes[0].left = Some(12);
    }

    let details = add_variant(samples, "order-tickets", "linked");
    fill_about(&mut details.about);
    let code = "0070-0001-7Q2M-X9AB-CDEF";
    details.ticket.link = Some((format!("https://tickets.example/t/{code}"), code.to_owned()));
    details.ticket.number = "8-0001".to_owned();
    details.ticket.marks = vec![Some("wheelchair"), Some("companion")];
    details.ticket.doors_at = Some(moment(SATURDAY - 45 * 60_000));
    add_variant(samples, "order-tickets-linked", "renewed").ticket.renewed = true;
    let ticket = &mut add_variant(samples, "order-tickets-linked", "gift").ticket;
    ticket.gift = true;
    add_variant(samples, "order-tickets-linked", "by-link").ticket.by_link = true;
    add_variant(samples, "order-tickets-linked", "moved").about.changes.extend([moved(id)]);
    add_variant(samples, "order-refunding", "called-off").about.changes.extend([canceled(id)]);
    add_variant(samples, "order-canceled", "called-off").about.changes.extend([canceled(id)]);
    add_variant(samples, "tickets", "called-off").about.changes.extend([canceled(id)]);
    let details = add_variant(samples, "tickets", "moved");
    details.about.changes.extend([moved(id)]);
    details.ticket.returned.insert("order_8F3K22".to_owned(), euros(95));
    add_variant(samples, "tickets-none", "wrong").ticket.wrong_code = Some((code.to_owned(), false));
    add_variant(samples, "tickets-none", "replaced").ticket.wrong_code = Some((code.to_owned(), true));
    let sample = copy_sample(samples, "order-canceled-called-off", "called-off");
    sample.page = Page::Canceled(show());
    add_variant(samples, "checkout", "moved").about.changes.extend([moved(id)]);
    let sample = copy_sample(samples, "checkout-moved", "just-now");
    sample.frame.notice = Some(vestibule_web::views::Notice::HoldChanged);
    sample.details.about.is_just_moved = true;
    add_organiser_pages(samples, id);
}

fn forms(values: &[(&str, &str)], wrong: &[(&str, &'static str)], done: Option<&str>) -> Forms {
    let mut forms = Forms::default();
    forms.values = values.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
    forms.saved = forms.values.clone();
    forms.wrong = wrong.iter().map(|&(name, why)| (name.to_owned(), why)).collect();
    forms.done = done.map(str::to_owned);
    forms
}

fn add_organiser_pages(samples: &mut Vec<Sample>, id: &str) {
    let change = |[waiting, under_way, failed, refunded]: [u64; 4], wrong: &[_], done| {
        let failures = (0..failed).map(|at| (format!("order_{at}"), format!("8-000{at}"), euros(95))).collect();
        let returned = euros(95 * refunded as i64);
        let outstanding = euros(95 * (waiting + under_way + failed) as i64);
        let by_hand = under_way == 1;
        Page::ChangeShowtime(ChangeShow {
            show: show(),
            sale_ends_at: Some(moment(SATURDAY)),
            forms: forms(
                &[
                    ("reason", "The singer is ill"),
                    ("starts", "2027-03-13T19:30"),
                    ("price-0", "95.00"),
                    ("price-1", "28.00"),
                ],
                wrong,
                done,
            ),
            categories: vec!["Stalls".to_owned(), "Balcony".to_owned()],
            currency: "EUR".to_owned(),
            repayment: Repayment { waiting, under_way, failed, refunded, returned, outstanding, failures, by_hand },
        })
    };
    let selling = [63, 0, 0, 0];
    for done in ["move", "prices", "asked"] {
        copy_sample(samples, "event-bare", &format!("office-change-{done}")).page = change(selling, &[], Some(done));
    }
    for why in ["time", "same", "passed", "taken"] {
        let wrong = [("starts", why), ("price-1", "price"), ("reason", "needed")];
        copy_sample(samples, "event-bare", &format!("office-change-{why}")).page = change(selling, &wrong, None);
    }
    for (name, counts) in [("repaying", [8, 20, 2, 33]), ("repaid", [0, 0, 0, 63]), ("repaying-by-hand", [0, 1, 0, 0])]
    {
        let sample = copy_sample(samples, "event-bare", &format!("office-{name}"));
        sample.page = change(counts, &[], None);
        sample.frame.renew_after = (name == "repaying").then_some(5);
        sample.details.about.changes.extend([canceled(id)]);
    }

    let describe = |wrong: &[_], done| {
        let values = [("title", "The Tempest"), ("category", "Theatre"), ("venueId", "venue_1")];
        Page::EventDetails(DescribeShow {
            show: show(),
            forms: forms(&values, wrong, done),
            zones: vec!["Europe/Dublin".to_owned()],
        })
    };
    let sample = copy_sample(samples, "event-bare", "office-about-show");
    sample.page = describe(&[], Some("show"));
    fill_about(&mut sample.details.about);
    for why in ["no-picture", "large", "small", "quota"] {
        let wrong = [("picture", why), ("ageMin", "number"), ("pictureText", "text")];
        copy_sample(samples, "event-bare", &format!("office-about-{why}")).page = describe(&wrong, None);
    }
}
