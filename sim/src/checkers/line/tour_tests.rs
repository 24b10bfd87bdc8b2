//! Tests of the checks of a tour's supply and waitlists.

use super::Lines;
use crate::checkers::Checker;
use crate::checkers::tour_stage::{TourStage, in_events};
use crate::moment::Moment;
use vestibule_engine::{
    Event, HoldId, JoinWaitlist, OfferId, ReleaseHold, RoundCap, SeatId, ShardCommand, TourChange, UserId,
};

/// The first buyer joins the general sale, and holds this many seats.
fn hold(tour: &mut TourStage, seats: u32) {
    tour.join(tour.id.round(1), 1, None);
    tour.claim_and_hold(1, 0..seats);
}

fn hold_two_seats(event: &mut Event) {
    if let Event::SeatsHeld { places, .. } = event {
        places.seats = vec![SeatId(0), SeatId(1)].into();
    }
}

#[test]
fn detects_hold_of_a_promised_seat() {
    let mut tour = TourStage::on_general_sale(true);
    hold(&mut tour, 1);
    let what = tour.violation::<Lines>(in_events(hold_two_seats));
    assert!(what.contains("leaves 1 seats for winners who may buy 2"), "{what}");
}

#[test]
fn detects_hold_above_a_cap() {
    for cap in [RoundCap::Tickets(1), RoundCap::Percent(50)] {
        let mut tour = TourStage::on_general_sale(false);
        tour.change(TourChange::SetCap(tour.id.round(1).own_queue(), Some(cap)));
        hold(&mut tour, 1);
        let what = tour.violation::<Lines>(in_events(hold_two_seats));
        assert!(what.contains("has 2 seats, but its cap allows 1"), "{what}");
    }
}

#[test]
fn detects_supply_that_differs_from_the_recount() {
    let mut tour = TourStage::on_general_sale(false);
    hold(&mut tour, 1);
    let what = tour.violation::<Lines>(in_events(hold_two_seats));
    assert!(what.contains("the log has 1 open and 0 sold seats"), "{what}");
}

#[test]
fn detects_offer_by_arrival() {
    let mut tour = TourStage::on_general_sale(false);
    let group = tour.id.group();
    let showtime = tour.id.date(0);
    hold(&mut tour, 2);
    for user in [2, 3] {
        tour.join(tour.id.round(1), user, None);
    }
    for user in [3, 2].map(UserId) {
        let request = JoinWaitlist { showtime, user, quantity: 2, category: None, together: false };
        tour.run(ShardCommand::JoinWaitlist(request));
    }
    tour.run(ShardCommand::ReleaseHold(ReleaseHold { hold: HoldId::new(group, 1), user: UserId(1) }));

    let what = tour.violation::<Lines>(in_events(|event| match event {
        Event::SeatsHeld { user, .. } if *user == UserId(2) => *user = UserId(3),
        Event::WaitlistOffered { entry, user, .. } => {
            *entry = OfferId::new(group, 1);
            *user = UserId(3);
        }
        _ => {}
    }));
    assert!(what.contains("which ranks better"), "{what}");
    assert!(tour.check::<Lines>(|_| {}).is_ok_and(|mut lines| lines.take_moments().contains(&Moment::OfferedByDraw)));
}
