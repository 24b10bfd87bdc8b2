//! Random runs with signals, exclusions and restored turns, which compare the queries of review and support.

use super::commands::review::{random_join, staff_command};
use super::commands::tours::{
    TOUR, random_ballot_creation, random_creation, random_drawn_creation, random_open_creation,
};
use super::tours::{created_dates, tour_generator};
use super::*;
use crate::shard::tests::review_scripts::{all_members, all_reviewed_orders, all_signals};

const MIX: &[(&str, usize)] = &[
    ("JoinRound", 10),
    ("RecordCardPayment", 10),
    ("LeaveQueue", 3),
    ("TransferPass", 1),
    ("AcceptPassTransfer", 1),
    ("RecordScans", 1),
    ("PutContact", 1),
];

/// The highest user id that random commands prefer.
const USERS: u128 = 12;

/// Filters of each kind, of two kinds, and of none.
fn filters() -> [SignalFilter; 6] {
    let all = SignalFilter::default();
    let network = all.with(SignalKind::Network, 1);
    [
        all,
        network,
        all.with(SignalKind::Label, 1),
        all.with(SignalKind::Card, 1),
        network.with(SignalKind::MailDomain, 2),
        network.with(SignalKind::Card, 2),
    ]
}

impl MachineAndModel {
    pub(super) fn compare_review(&self) -> Result<(), String> {
        self.compare_query(ShardQuery::ReviewCutoff(TOUR), ShardAnswer::ReviewCutoff(self.model.review_cutoff(TOUR)))?;
        filters().into_iter().try_for_each(|filter| self.compare_group(filter))?;
        self.compare_exclusions()?;
        self.compare_people()?;
        self.model.rounds(TOUR).into_iter().try_for_each(|round| self.compare_entrants(round))
    }

    fn compare_group(&self, filter: SignalFilter) -> Result<(), String> {
        let Self { shard, model, .. } = self;
        for kind in SignalKind::ALL {
            require_equal("signals", &all_signals(shard, kind, filter), &model.signal_values(TOUR, kind, &filter))?;
        }
        require_equal("reviewed orders", &all_reviewed_orders(shard, filter), &model.reviewed_orders(TOUR, &filter))?;
        for cutoff in [None, Some(&ReviewCutoff { joined: vec![5], last_order: 3 })] {
            require_equal("members", &all_members(shard, filter, cutoff), &model.group_members(TOUR, &filter, cutoff))?;
        }
        Ok(())
    }

    fn compare_exclusions(&self) -> Result<(), String> {
        let views = self.model.exclusions_of(TOUR).map(|exclusion| exclusion.view.clone()).collect();
        self.compare_query(ShardQuery::Exclusions(TOUR), ShardAnswer::Exclusions(views))?;
        for exclusion in self.model.exclusions_of(TOUR) {
            for (after, limit) in [(None, u32::MAX), (Some(UserId(3)), 2)] {
                let people = exclusion.people.keys().copied().filter(|&user| Some(user) > after).take(limit as usize);
                let query = ShardQuery::ExcludedPeople { tour: TOUR, exclusion: exclusion.view.number, after, limit };
                self.compare_query(query, ShardAnswer::ExcludedPeople(people.collect()))?;
            }
        }
        Ok(())
    }

    fn compare_people(&self) -> Result<(), String> {
        let model = &self.model;
        let users = Vec::from_iter((1..=USERS).map(UserId));
        for &user in &users {
            let notice = model.exclusion_notice(TOUR, user).map(Box::new);
            self.compare_query(ShardQuery::ExclusionNotice(TOUR, user), ShardAnswer::ExclusionNotice(notice))?;
            let participants = ShardAnswer::Participants(vec![model.participant(TOUR, user)]);
            self.compare_query(ShardQuery::Participants(TOUR, vec![user]), participants)?;
        }
        let impact = ShardAnswer::ExclusionImpact(model.exclusion_impact(TOUR, &users));
        self.compare_query(ShardQuery::ExclusionImpact(TOUR, users.clone()), impact)?;

        let mut keys = Vec::from_iter(users.into_iter().map(PersonKey::User));
        keys.extend(["a@b.example", "ab@gmail.com"].map(|email| PersonKey::Address(ExactAddress::of(email))));
        for number in [0, 1, 4, 9] {
            keys.push(PersonKey::Order(OrderId::new(GROUP, number)));
            for id in [TOUR.first_round(), TOUR.round(1), TOUR.date(0)] {
                keys.push(PersonKey::Ticket(TicketId { queue: id.own_queue(), number: TicketNumber(number) }));
            }
        }
        let people = keys.iter().map(|&key| model.find_people(TOUR, key)).collect();
        self.compare_query(ShardQuery::People(TOUR, keys), ShardAnswer::People(people))
    }

    fn compare_entrants(&self, id: ShowtimeId) -> Result<(), String> {
        for (after, limit) in [(0, u32::MAX), (2, 3)] {
            let page = |all: Vec<BallotEntrant>| all.into_iter().skip(after as usize).take(limit as usize).collect();
            let query = ShardQuery::BallotEntrants { round: id.own_queue(), after: TicketNumber(after), limit };
            self.compare_query(query, ShardAnswer::BallotEntrants(self.model.ballot_entrants(id).map(page)))?;
        }
        Ok(())
    }
}

/// The stages, obstacles and endings that the tour shows now, and whether a card has cost an order.
pub(super) fn details(model: &Model, events: &[EventRecord]) -> Vec<String> {
    let mut details = Vec::new();
    for ExclusionView { stage, is_erased, counts, .. } in model.exclusions_of(TOUR).map(|exclusion| &exclusion.view) {
        details.push(format!("{stage:?}"));
        details.extend(is_erased.then(|| "Erased".to_owned()));
        details.extend((counts.refunded_orders > 0).then(|| "Refunded".to_owned()));
    }
    for round in model.rounds(TOUR) {
        for number in 1..=model.shows[&round].tickets.len() as u64 {
            let place = TicketId { queue: round.own_queue(), number: TicketNumber(number) };
            details.extend(model.turn_obstacle(place, false).map(|obstacle| format!("obstacle {obstacle:?}")));
            details.extend(model.place_ending(TOUR, place).map(|ending| format!("ending {ending:?}")));
        }
    }
    for record in events {
        match &record.event {
            Event::RefundDue { reason, .. } if reason.contains("excluded") => details.push("PaymentBarred".to_owned()),
            Event::PlaceRestored { is_passed, .. } => details.push(format!("restored {is_passed}")),
            _ => {}
        }
    }
    details
}

fn leave(user: u128, number: u64) -> ShardCommand {
    let showtime = TOUR.first_round();
    ShardCommand::LeaveQueue(LeaveQueue { showtime, user: UserId(user), ticket: TicketNumber(number) })
}

fn random_joins(dice: &mut SeededRng, is_signed_in: bool) -> Vec<ShardCommand> {
    let mut joins = Vec::new();
    for user in 1..=6 + dice.below(6) {
        joins.push(random_join(dice, TOUR.first_round(), UserId(user.into()), is_signed_in));
    }
    joins
}

/// A tour with review, whose first entrants reach the obstacles that random commands hardly do.
fn plan(dice: &mut SeededRng, mut dates: Vec<ShardCommand>) -> Vec<ShardCommand> {
    for date in created_dates(&mut dates) {
        date.sale = Sale { method: Method::Fifo, hold_ttl: Millis(30_000), seats_per_hold_max: 4, ..date.sale.clone() };
    }
    let (creation, entries) = match dice.below(8) {
        0 => (random_creation(dice), Vec::new()),
        1 | 2 => {
            let closing = ShardCommand::Identity(Box::new(IdentityCommand::WithdrawEntries(UserId(1))));
            (random_ballot_creation(dice), [random_joins(dice, true), vec![closing]].concat())
        }
        3 | 4 => {
            let again = random_join(dice, TOUR.first_round(), UserId(1), false);
            let second_draw = vec![again.clone(), leave(1, 1), again, leave(1, 2)];
            (random_drawn_creation(dice), [second_draw, random_joins(dice, false)].concat())
        }
        5 => {
            let turns = (0..RESTORED_TURNS_MAX).flat_map(|_| [leave(1, 1), staff_command("restore 1")]);
            (
                random_open_creation(dice),
                random_joins(dice, false).into_iter().chain(turns).chain([leave(1, 1)]).collect(),
            )
        }
        _ => (random_open_creation(dice), random_joins(dice, false)),
    };
    [vec![creation, staff_command("review on")], dates, entries].concat()
}

fn run_seeds(commands: u64) -> Coverage {
    let mut tally = Coverage::default();
    for seed in (4..).filter(|seed| (2..198).contains(&(seed % 200))).take(commands as usize / 250) {
        let mut generator = tour_generator(seed, MIX, plan);
        generator.favours_review = true;
        run(generator, seed, 250, &mut tally);
    }
    for kind in [EventKind::BuyerExcluded, EventKind::BuyerReadmitted, EventKind::PlaceRestored] {
        assert!(tally.events.get(&kind) >= Some(&10), "{kind:?} hardly happened: {:?}", tally.events);
    }
    for command in ["JoinRound", "RecordCardPayment"] {
        assert!(tally.done.get(command) >= Some(&20), "{command} hardly succeeded: {:?}", tally.done);
    }
    tally
}

fn require_details(tally: &Coverage, wanted: &str) {
    let missing: Vec<_> = wanted.split(',').filter(|detail| !tally.details.contains(*detail)).collect();
    assert!(missing.is_empty(), "these never occurred: {missing:?}");
}

#[test]
fn machine_and_model_agree_on_exclusions() {
    let tally = run_seeds(command_count(10_000));
    require_details(&tally, "Barring,Waiting,Finished,Undone,Refunded,restored true,restored false");
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_on_exclusions() {
    let tally = run_seeds(command_count(LONG) / 6);
    require_details(
        &tally,
        "Barring,Waiting,Refunding,Finished,Undoing,Undone,Erased,Refunded,PaymentBarred,obstacle RoundEnded,\
         obstacle NotEnded,obstacle Excluded,obstacle NotEligible,obstacle HasBetterPlace,obstacle HadOtherEntry,\
         obstacle AtLimit,obstacle TooOften,ending GivenUp,ending TurnGivenUp,ending MissedCall,ending TimedOut,\
         ending Bought,ending Excluded,ending RoundEnded",
    );
    let barred = ["JoinQueue", "JoinRound", "HoldSeats", "PlaceOrder", "EnterWaitlist"].map(|it| (it, "Excluded"));
    let of_staff = ["NoSuchExclusion", "NoSuchUser", "NoSuchTicket", "TurnNotRestorable"].map(|it| ("ChangeTour", it));
    for (command, refusal) in barred.into_iter().chain(of_staff) {
        assert!(tally.reasons.contains(&(command.into(), refusal.into())), "{command} never got {refusal}");
    }
}
