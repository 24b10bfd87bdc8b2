//! Sample pages for event information, rescheduled and cancelled showtimes, and ticket links.

use super::sample::{add_variant, copy_sample};
use super::{DAY, SATURDAY, Sample, euros, moment, show};
use vestibule_web::views::{
    CanceledPage, Change, ChangeShow, Checkout, DescribeShow, EventPage, Facts, FailedRefund, Forms, Home, MyTickets,
    Notice, Order, OrderLink, OrderState, PendingChange, Picture, RejectedCode, Repayment, SeatMark, Seller,
    SellerLink, ShortLink, Show, ShowtimeState, VenueAccess,
};

fn seller() -> Option<Seller> {
    let link = |what| SellerLink { kind: what, url: format!("https://theatre.example/{what}") };
    Some(Seller {
        name: "Theatre Royal".to_owned(),
        email: Some("tickets@example.org".to_owned()),
        phone: Some("+353 21 000 0000".to_owned()),
        returns: Some("We take tickets back until a week before the show.".to_owned()),
        links: ["terms", "imprint", "privacy", "accessibility"].map(link).into(),
        consent: None,
    })
}

fn picture() -> Option<Picture> {
    let path = format!("{}/icon.svg", vestibule_web::assets_url());
    Some(Picture { small: path.clone(), large: path.clone(), url: path, text: "A ship in a storm.".to_owned() })
}

fn directions() -> VenueAccess {
    VenueAccess {
        address: Some("1 Example Quay".to_owned()),
        access: Some("A lift serves all floors.".to_owned()),
        map: Some("https://map.example/".to_owned()),
    }
}

fn canceled() -> Option<Change> {
    Some(Change { moved_from: None, reason: "A storm is coming.".to_owned() })
}

fn moved() -> Option<Change> {
    Some(Change { moved_from: Some(moment(SATURDAY - 7 * DAY)), reason: "The singer is ill.".to_owned() })
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_catalogue_pages(samples);
    add_ticket_pages(samples);
    add_organiser_pages(samples);
}

fn add_catalogue_pages(samples: &mut Vec<Sample>) {
    let sample = add_variant(samples, "home", "pictures");
    sample.frame.seller = seller();
    let cards = &mut sample.view::<Home>().events;
    cards[0].picture = picture();
    cards[0].performers = vec!["The Harbour Players".to_owned()];
    cards[0].venue = Some("Main stage".to_owned());
    cards[0].is_upcoming = true;
    cards[1].is_sold_out = true;
    cards[3].is_canceled = true;

    let sample = add_variant(samples, "event", "told");
    sample.frame.seller = seller();
    let event = sample.view::<EventPage>();
    event.picture = picture();
    event.facts = Facts { length: Some(165), interval: Some(20), doors: Some(45), age: Some(12) };
    event.directions = directions();
    event.url = Some("https://tickets.example/".to_owned());
    event.showtimes[0].show.change = canceled();
    event.showtimes[1].show.change = moved();
    copy_sample(samples, "event-one", "event-sold-out").view::<EventPage>().showtimes[0].state = ShowtimeState::SoldOut;
    let row = &mut copy_sample(samples, "event-one", "event-few-left").view::<EventPage>().showtimes[0];
    row.state = ShowtimeState::Open;
    row.left = Some(12);
}

fn add_ticket_pages(samples: &mut Vec<Sample>) {
    let sample = add_variant(samples, "order-tickets", "linked");
    sample.frame.seller = seller();
    let order = sample.view::<Order>();
    let code = "0070-0001-7Q2M-X9AB-CDEF";
    order.show.thumbnail = picture().map(|it| it.small);
    order.directions = directions();
    order.link = Some(ShortLink { url: format!("https://tickets.example/t/{code}"), code: code.to_owned() });
    order.number = "8-0001".to_owned();
    order.doors_at = Some(moment(SATURDAY - 45 * 60_000));
    if let OrderState::Paid { passes } = &mut order.state {
        let marks = [vec![SeatMark::Wheelchair], vec![SeatMark::Companion, SeatMark::Restricted]];
        for (seat, marks) in passes.iter_mut().flat_map(|pass| &mut pass.seat).zip(marks) {
            seat.marks = marks;
        }
    }
    add_variant(samples, "order-tickets-linked", "renewed").view::<Order>().renewed = true;
    add_variant(samples, "order-tickets-linked", "gift").view::<Order>().gift = true;
    add_variant(samples, "order-tickets-linked", "by-link").view::<Order>().by_link = true;
    add_variant(samples, "order-tickets-linked", "moved").view::<Order>().show.change = moved();
    add_variant(samples, "order-refunding", "called-off").view::<Order>().show.change = canceled();
    add_variant(samples, "order-canceled", "called-off").view::<Order>().show.change = canceled();
    let tickets = add_variant(samples, "tickets", "called-off").view::<MyTickets>();
    tickets.orders.iter_mut().for_each(|order| order.show.change = canceled());
    let tickets = add_variant(samples, "tickets", "moved").view::<MyTickets>();
    tickets.orders.iter_mut().for_each(|order| order.show.change = moved());
    tickets.orders[0].returned = Some(euros(95));
    add_variant(samples, "tickets-none", "wrong").view::<MyTickets>().wrong_code =
        Some(RejectedCode { code: code.to_owned(), is_replaced: false });
    add_variant(samples, "tickets-none", "replaced").view::<MyTickets>().wrong_code =
        Some(RejectedCode { code: code.to_owned(), is_replaced: true });

    copy_sample(samples, "order-canceled-called-off", "called-off").page =
        Box::new(CanceledPage { show: Show { change: canceled(), ..show() } });
    add_variant(samples, "checkout", "moved").view::<Checkout>().show.change = moved();
    let frame = &mut copy_sample(samples, "checkout-moved", "just-now").frame;
    frame.notice = Some(Notice::HoldChanged);
    frame.is_just_moved = true;
}

fn forms(values: &[(&str, &str)], wrong: &[(&str, &'static str)], done: Option<&str>) -> Forms {
    let mut forms = Forms::default();
    forms.values = values.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
    forms.saved = forms.values.clone();
    forms.wrong = wrong.iter().map(|&(name, why)| (name.to_owned(), why)).collect();
    forms.done = done.map(str::to_owned);
    forms
}

fn add_organiser_pages(samples: &mut Vec<Sample>) {
    let change = |[waiting, under_way, failed, refunded]: [u64; 4], wrong: &[_], done| {
        let failures = (0..failed)
            .map(|at| FailedRefund {
                order: OrderLink { id: format!("order_{at}"), number: format!("8-000{at}") },
                due: euros(95),
            })
            .collect();
        let returned = euros(95 * refunded as i64);
        let outstanding = euros(95 * (waiting + under_way + failed) as i64);
        let by_hand = under_way == 1;
        Box::new(ChangeShow {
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
            pending: PendingChange::default(),
            unreachable: Vec::new(),
            payouts: Vec::new(),
            dearer_types: Vec::new(),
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
        sample.view::<ChangeShow>().show.change = canceled();
    }

    let describe = |wrong: &[_], done| {
        let values = [("title", "The Tempest"), ("category", "Theatre"), ("venueId", "venue_1")];
        Box::new(DescribeShow {
            show: show(),
            forms: forms(&values, wrong, done),
            zones: vec!["Europe/Dublin".to_owned()],
            picture: None,
        })
    };
    let sample = copy_sample(samples, "event-bare", "office-about-show");
    sample.page = describe(&[], Some("show"));
    sample.frame.seller = seller();
    sample.view::<DescribeShow>().picture = picture();
    for why in ["no-picture", "large", "small", "quota"] {
        let wrong = [("picture", why), ("ageMin", "number"), ("pictureText", "text")];
        copy_sample(samples, "event-bare", &format!("office-about-{why}")).page = describe(&wrong, None);
    }
}
