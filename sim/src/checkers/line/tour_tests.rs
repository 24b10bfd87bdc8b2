//! Tests of the checks of a tour's supply and waitlists.

use super::Lines;
use crate::checkers::stage::{Stage, joined};
use crate::checkers::{Checker, Observation};
use crate::moment::Moment;
use crate::venue::club;
use crate::workload::prices;
use std::sync::Arc;
use vestibule_engine::{
    AddressKey, Admission, ApplyChanges, ChangeTour, ClaimAdmission, CreateShowtime, Credentials, Event, Gate, GroupId,
    HoldId, HoldSeats, IdentityCommand, JoinWaitlist, LEVEL_MAX, Method, Millis, NewRound, OfferId, OpenQueue,
    OrganisationId, RaiseLevel, ReleaseHold, RoundCap, Sale, SaleAudience, SeatChoice, SeatId, ShardCommand,
    ShowtimeChange, ShowtimeId, TicketNumber, TourChange, TourId, TourLimit, UserId,
};

/// A tour with a limit of two, a ballot, a first-come general sale, and one date with three seats.
struct Tour {
    stage: Stage,
    id: TourId,
    observations: Vec<Observation>,
    now: u64,
}

impl Tour {
    /// Opens the general sale, after the ballot has invited its only entrant, if there is one.
    fn on_general_sale(has_winner: bool) -> Self {
        let id = TourId::new(GroupId(1), 1);
        let mut tour = Self { stage: Stage::without_queue(), id, observations: Vec::new(), now: 0 };
        let admission = Admission { rate_per_minute: 600, ..Admission::default() };
        let sale = |method| Sale { method, admission, ..Sale::default() };
        let round =
            |method, admits| NewRound::new(String::new(), sale(method), Gate { admits, needs_work: false }, [1; 32]);
        let ballot = NewRound { ballot_turn: Some(Millis(600_000)), ..round(Method::Draw, SaleAudience::Confirmed) };
        let rounds = vec![ballot, round(Method::Fifo, SaleAudience::Anybody)];
        let organisation = OrganisationId(1);
        tour.run(ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
        tour.change(TourChange::Create(
            organisation,
            TourLimit { seats_max: Some(2), counts_addresses: false },
            rounds,
        ));

        let showtime = id.date(0);
        let seat_map = Arc::new(club());
        let prices = prices(&seat_map);
        let sale = Sale { waitlist: true, ..sale(Method::Fifo) };
        let date = CreateShowtime { showtime, organisation, seat_map, prices, sale, draw_secret: [0; 32] };
        tour.run(ShardCommand::CreateShowtime(date));
        let changes = ApplyChanges::new(showtime, ApplyChanges::NO_JOB, vec![ShowtimeChange::JoinTour]);
        tour.run(ShardCommand::ApplyChanges(changes));
        if has_winner {
            tour.join(id.first_round(), 9, Some(AddressKey(9)));
        }
        tour.run(ShardCommand::OpenQueue(OpenQueue { showtime: id.first_round() }));
        tour.run(ShardCommand::OpenQueue(OpenQueue { showtime: id.round(1) }));
        tour
    }

    /// Runs a command, and the steps that follow it.
    fn run(&mut self, command: ShardCommand) {
        let observation = self.stage.run(command);
        observation.played[0].commands[0].reply.result.as_ref().expect("the fixture's commands succeed");
        self.now += 200;
        self.observations.extend([observation, self.stage.tick(self.now)]);
    }

    fn change(&mut self, change: TourChange) {
        self.run(ShardCommand::ChangeTour(Box::new(ChangeTour { tour: self.id, change })));
    }

    fn join(&mut self, showtime: ShowtimeId, user: u128, address: Option<AddressKey>) {
        let credentials = Credentials { address, ..Credentials::default() };
        let join = IdentityCommand::Qualify { showtime, user: UserId(user), credentials, joins: true };
        self.run(ShardCommand::Identity(Box::new(join)));
    }

    /// The first buyer joins the general sale, and holds this many seats.
    fn hold(&mut self, seats: u32) {
        let round = self.id.round(1);
        let user = UserId(1);
        let ticket = TicketNumber(1);
        self.join(round, user.0, None);
        self.run(ShardCommand::ClaimAdmission(ClaimAdmission { showtime: round, user, ticket }));
        let choice = SeatChoice::Named((0..seats).map(SeatId).collect());
        let showtime = self.id.date(0);
        self.run(ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: Some(ticket), channel: None, choice }));
    }

    /// Checks the history after each event was passed to `change`.
    fn check(&self, change: impl Fn(&mut Event)) -> Result<Lines, String> {
        let mut observation = joined(self.observations.clone());
        let commands = observation.played.iter_mut().flat_map(|played| &mut played.commands);
        commands.flat_map(|reported| &mut reported.events).for_each(|record| change(&mut record.event));
        let mut lines = Lines::default();
        lines.observe(&observation)?;
        lines.finish(&Observation { replicas: self.stage.replicas(&[1]), ..Observation::default() })?;
        Ok(lines)
    }

    fn violation(&self, change: impl Fn(&mut Event)) -> String {
        assert_eq!(self.check(|_| {}).err(), None, "the unmodified history is valid");
        self.check(change).err().expect("the modified history is invalid")
    }
}

fn hold_two_seats(event: &mut Event) {
    if let Event::SeatsHeld { places, .. } = event {
        places.seats = vec![SeatId(0), SeatId(1)].into();
    }
}

#[test]
fn detects_hold_of_a_promised_seat() {
    let mut tour = Tour::on_general_sale(true);
    tour.hold(1);
    let what = tour.violation(hold_two_seats);
    assert!(what.contains("leaves 1 seats for winners who may buy 2"), "{what}");
}

#[test]
fn detects_hold_above_a_cap() {
    for cap in [RoundCap::Tickets(1), RoundCap::Percent(50)] {
        let mut tour = Tour::on_general_sale(false);
        tour.change(TourChange::SetCap(tour.id.round(1).own_queue(), Some(cap)));
        tour.hold(1);
        let what = tour.violation(hold_two_seats);
        assert!(what.contains("has 2 seats, but its cap allows 1"), "{what}");
    }
}

#[test]
fn detects_supply_that_differs_from_the_recount() {
    let mut tour = Tour::on_general_sale(false);
    tour.hold(1);
    let what = tour.violation(hold_two_seats);
    assert!(what.contains("the log has 1 open and 0 sold seats"), "{what}");
}

#[test]
fn detects_offer_by_arrival() {
    let mut tour = Tour::on_general_sale(false);
    let group = tour.id.group();
    let showtime = tour.id.date(0);
    tour.hold(2);
    for user in [2, 3] {
        tour.join(tour.id.round(1), user, None);
    }
    for user in [3, 2].map(UserId) {
        let request = JoinWaitlist { showtime, user, quantity: 2, category: None, together: false };
        tour.run(ShardCommand::JoinWaitlist(request));
    }
    tour.run(ShardCommand::ReleaseHold(ReleaseHold { hold: HoldId::new(group, 1), user: UserId(1) }));

    let what = tour.violation(|event| match event {
        Event::SeatsHeld { user, .. } if *user == UserId(2) => *user = UserId(3),
        Event::WaitlistOffered { entry, user, .. } => {
            *entry = OfferId::new(group, 1);
            *user = UserId(3);
        }
        _ => {}
    });
    assert!(what.contains("which ranks better"), "{what}");
    assert!(tour.check(|_| {}).is_ok_and(|mut lines| lines.take_moments().contains(&Moment::OfferedByDraw)));
}
