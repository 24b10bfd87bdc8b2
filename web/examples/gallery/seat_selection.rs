//! Samples of the seat selection page with offers, limits and an access code.

use super::{Sample, euros, hold, seats};
use vestibule_web::views::{Code, HoldItem, OfferReason, SeatMark, SeatOffer, Seats};

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let base = samples.iter().find(|sample| sample.name == "seats").expect("a sample of the seats").clone();
    let mut add = |name: &str, view: Seats, change: &dyn Fn(&mut Seats)| {
        let mut sample = Sample { name: format!("seats-{name}"), page: Box::new(view), ..base.clone() };
        let page = sample.view::<Seats>();
        page.hold_seconds = 120;
        page.person_max = 6;
        change(page);
        page.hold.iter_mut().for_each(|hold| mark_seats(&mut hold.items));
        page.offer.iter_mut().for_each(|offer| mark_seats(&mut offer.items));
        samples.push(sample);
    };
    let offer = |reason, can_swap| {
        let mut offer = SeatOffer::new(reason, 2);
        offer.items = hold().items;
        offer.total = Some(euros(190));
        offer.can_swap = can_swap;
        offer.can_add = true;
        Some(offer)
    };
    for (name, reason) in [
        ("swap", OfferReason::AsWished),
        ("next-best", OfferReason::NextBest),
        ("move", OfferReason::MoveTogether),
        ("nearest", OfferReason::Nearest),
    ] {
        add(name, seats(Some(hold())), &|page| page.offer = offer(reason, reason != OfferReason::Nearest));
    }
    for (name, reason) in [
        ("found", OfferReason::AsWished),
        ("split", OfferReason::Split),
        ("elsewhere", OfferReason::Elsewhere),
        ("beyond-code", OfferReason::BeyondCode),
        ("too-few", OfferReason::TooFew),
    ] {
        add(name, seats(None), &|page| page.offer = offer(reason, false));
    }
    for (name, reason) in [("no-space", OfferReason::NoSpace), ("no-others", OfferReason::NoOthers)] {
        add(name, seats(Some(hold())), &|page| page.offer = Some(SeatOffer::new(reason, 2)));
    }
    add("limit", Seats { max_seats: 4, ..seats(None) }, &|page| {
        page.bought = 2;
        page.offer = Some(SeatOffer::new(OfferReason::Limit, 5));
    });
    add("bought", Seats { max_seats: 0, ..seats(None) }, &|page| page.bought = 6);
    let code = Code::Opened;
    add("code", Seats { code, opened: vec![30, 31], ..seats(None) }, &|page| {
        page.by_code = ["Stalls-B-3", "Stalls-B-4"].map(|seat| (seat.to_owned(), true)).into();
    });
    add("new-prices", seats(Some(hold())), &|page| page.price_list.has_changed = true);
    let mut taken = seats(None);
    taken.sections.iter_mut().for_each(|section| section.free = 0);
    add("all-taken", taken, &|_| {});
}

fn mark_seats(items: &mut [HoldItem]) {
    let marks = [vec![SeatMark::Companion, SeatMark::Restricted], vec![SeatMark::Wheelchair]];
    for (item, marks) in items.iter_mut().zip(marks) {
        if let HoldItem::Seat { name, .. } = item {
            name.marks = marks;
        }
    }
}
