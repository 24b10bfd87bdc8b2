//! A fixture for checker tests: a tour on the real engine, with the history that it produces.

use super::stage::{Stage, joined};
use super::{Checker, Observation};
use crate::player::CommandResult;
use crate::venue::club;
use crate::workload::prices;
use std::sync::Arc;
use vestibule_engine::{
    AddressKey, Admission, ApplyChanges, ChangeTour, ClaimAdmission, CreateShowtime, Credentials, Event, Gate, GroupId,
    HoldSeats, IdentityCommand, LEVEL_MAX, Method, Millis, NewRound, OpenQueue, OrganisationId, Outcome, RaiseLevel,
    Sale, SaleAudience, SeatChoice, SeatId, ShardCommand, ShowtimeChange, ShowtimeId, TicketNumber, TourChange, TourId,
    TourLimit, UserId,
};

pub(super) const BALLOT_TURN: Millis = Millis(600_000);

/// A tour with a limit of two, a ballot, a first-come general sale, and one date with three seats.
pub(super) struct TourStage {
    pub(super) id: TourId,
    stage: Stage,
    observations: Vec<Observation>,
    now: u64,
}

impl TourStage {
    /// Opens the ballot, which invites its only entrant, user 9, if there is one.
    pub(super) fn in_ballot(has_winner: bool) -> Self {
        let id = TourId::new(GroupId(1), 1);
        let mut tour = Self { stage: Stage::without_queue(), id, observations: Vec::new(), now: 0 };
        let admission = Admission { rate_per_minute: 600, ..Admission::default() };
        let sale = |method| Sale { method, admission, ..Sale::default() };
        let round =
            |method, admits| NewRound::new(String::new(), sale(method), Gate { admits, needs_work: false }, [1; 32]);
        let ballot = NewRound { ballot_turn: Some(BALLOT_TURN), ..round(Method::Draw, SaleAudience::Confirmed) };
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
        tour
    }

    /// Opens the general sale after the ballot.
    pub(super) fn on_general_sale(has_winner: bool) -> Self {
        let mut tour = Self::in_ballot(has_winner);
        tour.run(ShardCommand::OpenQueue(OpenQueue { showtime: tour.id.round(1) }));
        tour
    }

    /// Runs a command, and the steps that follow it.
    pub(super) fn run(&mut self, command: ShardCommand) -> Outcome {
        let observation = self.stage.run(command);
        let outcome = observation.played[0].commands[0].reply.result.clone().expect("the fixture's commands succeed");
        self.observations.push(observation);
        self.wait(Millis(200));
        outcome
    }

    pub(super) fn wait(&mut self, duration: Millis) {
        self.now += duration.0;
        self.observations.push(self.stage.tick(self.now));
    }

    pub(super) fn change(&mut self, change: TourChange) {
        self.run(ShardCommand::ChangeTour(Box::new(ChangeTour { tour: self.id, change })));
    }

    pub(super) fn join(&mut self, showtime: ShowtimeId, user: u128, address: Option<AddressKey>) {
        let credentials = Credentials { address, ..Credentials::default() };
        let join = IdentityCommand::Qualify { showtime, user: UserId(user), credentials, joins: true };
        self.run(ShardCommand::Identity(Box::new(join)));
    }

    /// A buyer who is called in the general sale, and whose ticket has the number of their id, holds these seats.
    pub(super) fn claim_and_hold(&mut self, number: u64, seats: impl IntoIterator<Item = u32>) -> Outcome {
        let user = UserId(number.into());
        let ticket = TicketNumber(number);
        self.run(ShardCommand::ClaimAdmission(ClaimAdmission { showtime: self.id.round(1), user, ticket }));
        let choice = SeatChoice::Named(seats.into_iter().map(SeatId).collect());
        let showtime = self.id.date(0);
        self.run(ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: Some(ticket), channel: None, choice }))
    }

    pub(super) fn has_event(&self, is_wanted: impl Fn(&Event) -> bool) -> bool {
        let observation = joined(self.observations.clone());
        observation.played.iter().flat_map(|played| played.events()).any(|record| is_wanted(&record.event))
    }

    /// Runs a checker on the history, after the result of each command was passed to `change`.
    pub(super) fn check<C: Checker + Default>(&self, change: impl Fn(&mut CommandResult)) -> Result<C, String> {
        let mut checker = C::default();
        for mut observation in self.observations.iter().cloned() {
            observation.played.iter_mut().flat_map(|played| &mut played.commands).for_each(&change);
            checker.observe(&observation)?;
        }
        checker.finish(&Observation { replicas: self.stage.replicas(&[1]), ..Observation::default() })?;
        Ok(checker)
    }

    /// What a checker reports about the changed history. The unchanged one must pass.
    pub(super) fn violation<C: Checker + Default>(&self, change: impl Fn(&mut CommandResult)) -> String {
        assert_eq!(self.check::<C>(|_| {}).err(), None, "the unmodified history is valid");
        self.check::<C>(change).err().expect("the modified history is invalid")
    }
}

/// Turns a change of events into one of the commands that emit them.
pub(super) fn in_events(change: impl Fn(&mut Event)) -> impl Fn(&mut CommandResult) {
    move |reported| reported.events.iter_mut().for_each(|record| change(&mut record.event))
}
