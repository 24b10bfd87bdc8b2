//! Random runs with a tour, and the rules that every step of a tour must keep.

use super::commands::tours::{
    TOUR, join_command, random_ballot_creation, random_cap_change, random_creation, random_open_creation,
    random_overlapping_rounds, random_pass_terms, random_quick_overlapping_rounds,
};
use super::*;

const MIX: &[(&str, usize)] = &[
    ("JoinQueue", 8),
    ("ClaimAdmission", 8),
    ("HoldSeats", 8),
    ("HoldWithLatestTicket", 4),
    ("ChangeHold", 2),
    ("PlaceOrder", 6),
    ("RecordPayment", 6),
    ("EnterWaitlist", 2),
    ("OpenQueue", 1),
    ("ChangeTour", 1),
];

impl MachineAndModel {
    /// Compares what the public status says of each tour.
    pub(super) fn compare_tours(&self) -> Result<(), String> {
        for (&tour, wanted) in &self.model.tours {
            let query = ShardQuery::SaleStatus(tour.first_round(), Timestamp(0));
            let ShardAnswer::SaleStatus(Some(status)) = self.shard.query(&query) else {
                return Err("the tour has no status".into());
            };
            let found = status.sale.tour.ok_or("the status has no tour")?;
            require_equal("limit", &found.limit, &wanted.limit)?;
            require_equal("review", &found.has_review, &self.model.review.tours.contains(&tour))?;
            let excluded_places: u32 = self.model.exclusions_of(tour).map(|it| it.view.counts.places).sum();
            require_equal("excluded places", &found.excluded_places, &excluded_places)?;
            require_equal("current round", &found.current_round, &self.model.current_round(tour))?;
            let names: Vec<_> = found.rounds.iter().map(|it| it.name.clone()).collect();
            let listed = self.model.listed_rounds(tour).into_iter();
            require_equal("names", &names, &listed.map(|id| self.model.round_name(tour, id)).collect())?;
            let supply = |id| (id, self.model.date_supply(tour.first_round(), id));
            let dates: Vec<_> = self.model.dates_on_sale(tour).into_iter().map(supply).collect();
            require_equal("dates", &found.dates.iter().map(|it| (it.showtime, it.supply)).collect(), &dates)?;
            for round in &found.rounds {
                require_equal("cap", &round.cap, &self.model.cap_of(round.round))?;
                require_equal("taken", &round.taken, &self.model.taken_in_round(round.round, None, true))?;
                let wanted =
                    self.model.ballots.get(&round.round).map(|it| (it.turn, it.unsent.len() as u64, it.undeliverable));
                require_equal("ballot", &round.ballot.map(|it| (it.turn, it.unsent, it.undeliverable)), &wanted)?;
            }
            for date in &found.dates {
                require_equal("pass rules", &date.pass_rules, &self.model.pass_rules(date.showtime))?;
                let mut names = Vec::new();
                let mut next = Some(0);
                while let Some(from) = next {
                    let ShardAnswer::LeadBookers(page) =
                        self.shard.query(&ShardQuery::LeadBookers(date.showtime, from))
                    else {
                        return Err("the date has no names".into());
                    };
                    names.extend(page.bookers);
                    next = page.next;
                }
                require_equal("names", &names, &self.model.lead_bookers(date.showtime))?;
            }
        }
        Ok(())
    }
}

/// The invariants in `docs/engine/tours.md`. The machine equals the model, which recounts everything.
pub(super) fn check_invariants(before: &Model, after: &Model, command: &ShardCommand) -> Result<(), String> {
    let require = |holds: bool, what: &str| if holds { Ok(()) } else { Err(what.to_owned()) };
    let limit = after.tours[&TOUR].limit;
    let max = limit.seats_max.unwrap_or(u32::MAX);
    // Merging two buyers adds up what they have.
    if !matches!(command, ShardCommand::Identity(_)) {
        let users = after.holds.values().map(|it| it.user).chain(after.orders.iter().map(|it| it.user));
        for user in users.filter(|user| !user.is_counter_customer()) {
            let allowed = before.taken_in_tour(TOUR, user).max(max);
            require(after.taken_in_tour(TOUR, user) <= allowed, "a buyer's total rose above the limit")?;
        }
    }
    for order in after.orders.iter().filter(|it| limit.counts_addresses && it.email != ERASED_ADDRESS) {
        let taken = |model: &Model| -> u32 {
            model
                .dates(TOUR)
                .into_iter()
                .filter(|&date| model.counts_in_tour(date))
                .map(|date| model.taken_by_address(date, &order.email))
                .sum()
        };
        require(taken(after) <= taken(before).max(max), "an address's total rose above the limit")?;
    }
    let events = after.events(before.last_sequence() + 1).unwrap_or_default();
    check_caps_and_promises(before, after, command, events)?;
    for round in after.rounds(TOUR) {
        let show = &after.shows[&round];
        let users: Vec<_> = show.tickets.iter().filter(|it| it.is_live()).map(|it| it.user).collect();
        require(BTreeSet::from_iter(&users).len() == users.len(), "a buyer has two places in a round")?;
        if events.last().is_some_and(|it| it.showtime == Some(round) && matches!(it.event, Event::QueueAdmitted { .. }))
        {
            let choosing = show.active() - show.tickets.iter().filter(|it| it.is_holding).count() as u64;
            require(choosing <= show.free, "more buyers were called than there are free seats")?;
        }
        if let Some(ballot) = after.ballots.get(&round) {
            let users = show.tickets.iter().filter(|it| it.at != ModelTicketState::Left).map(|it| it.user);
            require(BTreeSet::from_iter(users.clone()).len() == users.count(), "an account has two entries")?;
            let has_lapsed = |place: &u64| {
                show.tickets[show.queue_order[*place as usize - 1] as usize - 1].at == ModelTicketState::Missed
            };
            require(!ballot.unsent.iter().any(has_lapsed), "a turn expired before its invitation was sent")?;
        }
        let could_call = show.state == QueueState::Open && show.free_capacity() > 0 && !show.waiting().is_empty();
        require(!could_call || after.next_due().is_some(), "buyers wait, but no step is due")?;
        let earlier = before.shows.get(&round).map_or(&[][..], |it| &it.queue_order);
        require(show.queue_order.starts_with(earlier), "a place has changed")?;
    }
    let ahead = after.rounds(TOUR).into_iter().filter(|round| after.shows[round].state != QueueState::Closed);
    let openings = Vec::from_iter(ahead.filter_map(|round| after.shows[&round].sale.opens_at));
    require(BTreeSet::from_iter(&openings).len() == openings.len(), "two rounds open together")?;
    let calling = after.rounds(TOUR).into_iter().map(|round| after.shows[&round].state);
    require(calling.filter(|it| matches!(it, QueueState::Open | QueueState::Paused)).count() <= 1, "two rounds call")?;
    require(after.dates(TOUR).iter().all(|date| after.shows[date].tickets.is_empty()), "a date has a queue")
}

/// No buyer exceeds a cap or breaks a promise. Staff may do both.
fn check_caps_and_promises(
    before: &Model,
    after: &Model,
    command: &ShardCommand,
    events: &[EventRecord],
) -> Result<(), String> {
    let is_by_buyer = matches!(
        name_of(command).as_str(),
        "HoldSeats"
            | "HoldWithLatestTicket"
            | "ChangeHold"
            | "RecordPayment"
            | "RecordCardPayment"
            | "EnterWaitlist"
            | "JoinQueue"
            | "JoinRound"
            | "ReleaseHold"
    );
    // A deadline may have taken a date or some seats off sale, or moved the limit, before the command.
    let takes_seats = |it: &EventRecord| match it.event {
        Event::QueueClosed => it.showtime.is_some_and(|id| !id.is_round()),
        Event::SeatsBlocked { .. } | Event::AreaSized { .. } => true,
        _ => false,
    };
    if !is_by_buyer || events.iter().any(takes_seats) {
        return Ok(());
    }
    for round in before.rounds(TOUR) {
        let exceeds = |date, max: u64| {
            after.taken_in_round(round, date, true) > before.taken_in_round(round, date, true).max(max)
        };
        let is_exceeded = match after.cap_of(round) {
            None => false,
            Some(RoundCap::Tickets(tickets)) => exceeds(None, tickets.into()),
            Some(RoundCap::Percent(percent)) => {
                before.dates(TOUR).into_iter().any(|date| exceeds(Some(date), after.share_of(date, percent)))
            }
        };
        if is_exceeded {
            return Err("a round has exceeded its cap".into());
        }
    }
    if before.shortfall_of_tour(TOUR) == 0 && after.shortfall_of_tour(TOUR) > 0 {
        return Err("a buyer has taken the seats of a winner".into());
    }
    Ok(())
}

/// Gives a run's first commands, around those that add its dates.
type Plan = fn(&mut SeededRng, Vec<ShardCommand>) -> Vec<ShardCommand>;

/// Generates a tour's run, with these further commands in the mix.
pub(super) fn tour_generator(seed: u64, more: &[(&'static str, usize)], plan: Plan) -> CommandGenerator {
    let mix = Some([MIX, more].concat());
    let mut generator = CommandGenerator { mix, favours_relays: None, ..CommandGenerator::new(seed) };
    generator.favours_identity = seed.is_multiple_of(4);
    generator.favours_options = seed.is_multiple_of(5);
    let mut dates = Vec::new();
    for index in 0..generator.dice.pick(&[1, 2, 2, 3]) {
        let showtime = TOUR.date(index);
        dates.push(ShardCommand::CreateShowtime(CreateShowtime { showtime, ..any::create(&mut generator.dice, 1) }));
        dates.push(join_command(showtime));
    }
    let mut planned = vec![ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })];
    planned.extend(plan(&mut generator.dice, dates));
    planned.reverse();
    generator.planned = planned;
    generator
}

fn run_tours(more: &[(&'static str, usize)], commands: u64, plan: Plan) -> Coverage {
    let mut tally = Coverage::default();
    for seed in (4..).filter(|seed| (2..198).contains(&(seed % 200))).take(commands as usize / 500) {
        run(tour_generator(seed, more, plan), seed, 250, &mut tally);
    }
    tally
}

#[test]
fn machine_and_model_agree_on_tours() {
    let tally = run_tours(&[], command_count(20_000), |dice, dates| [vec![random_creation(dice)], dates].concat());
    for (command, refusal) in [("HoldSeats", "BuyerLimit"), ("JoinQueue", "BuyerLimit"), ("PlaceOrder", "AddressLimit")]
    {
        assert!(tally.reasons.contains(&(command.into(), refusal.into())), "{command} never got {refusal}");
    }
    assert!(tally.done["RecordPayment"] >= 100, "{tally:?}");
}

#[test]
fn machine_and_model_agree_on_ballots() {
    let tally = run_tours(&[("ChangeTour", 8), ("LeaveQueue", 1)], command_count(15_000), |dice, dates| {
        let entries = (1..=6 + dice.below(8)).map(ballot_entry);
        [vec![random_ballot_creation(dice)], dates, entries.collect()].concat()
    });
    for kind in [EventKind::ClaimsExtended, EventKind::ClaimsMissed, EventKind::BallotEnded, EventKind::OrderCompleted]
    {
        assert!(tally.events.contains_key(&kind), "no {kind:?}");
    }
}

fn run_ballots_whose_dates_change(commands: u64) {
    let more = [("ChangeTour", 6), ("SetStart", 2), ("CancelShowtime", 1), ("UpdateSale", 3), ("SetQueueMessage", 1)];
    let tally = run_tours(&more, commands, |dice, dates| {
        let starts_at = Timestamp(dice.pick(&[5_000, 40_000, 200_000]));
        let start = ShardCommand::SetStart(SetStart { showtime: TOUR.date(0), starts_at, version: 1 });
        // The last entrants use the addresses of the first, one of whom has closed their account.
        let enter = |number: u128| {
            let credentials = Credentials { address: Some(AddressKey(number % 6)), ..Credentials::default() };
            IdentityCommand::Qualify { showtime: TOUR.first_round(), user: UserId(number), credentials, joins: true }
        };
        let closing = IdentityCommand::WithdrawEntries(UserId(1));
        let entries = (1..=6).map(enter).chain([closing]).chain((7..=8).map(enter));
        let entries = entries.map(|command| ShardCommand::Identity(Box::new(command))).collect();
        [vec![random_ballot_creation(dice)], dates, vec![start], entries].concat()
    });
    for kind in [EventKind::EntrantsInformed, EventKind::BallotEnded, EventKind::StartChanged, EventKind::QueueLeft] {
        assert!(tally.events.contains_key(&kind), "no {kind:?}");
    }
}

#[test]
fn machine_and_model_agree_on_ballots_whose_dates_change() {
    run_ballots_whose_dates_change(command_count(1_500));
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_on_ballots_whose_dates_change() {
    run_ballots_whose_dates_change(command_count(LONG) / 6);
}

/// Most of these tours sell from their first command.
fn random_busy_creation(dice: &mut SeededRng) -> ShardCommand {
    if dice.one_in(3) { random_creation(dice) } else { random_open_creation(dice) }
}

pub(super) fn created_dates(commands: &mut [ShardCommand]) -> impl Iterator<Item = &mut CreateShowtime> {
    commands.iter_mut().filter_map(|it| if let ShardCommand::CreateShowtime(date) = it { Some(date) } else { None })
}

fn ballot_entry(number: u64) -> ShardCommand {
    let credentials = Credentials { address: Some(AddressKey(number.into())), ..Credentials::default() };
    let user = UserId(number.into());
    let entry = IdentityCommand::Qualify { showtime: TOUR.first_round(), user, credentials, joins: true };
    ShardCommand::Identity(Box::new(entry))
}

#[test]
fn machine_and_model_agree_on_caps() {
    let tally = run_tours(&[("ReleaseHold", 1), ("ChangeHold", 10)], command_count(10_000), |dice, mut dates| {
        let caps = vec![random_cap_change(dice, 0), random_cap_change(dice, 1)];
        for date in created_dates(&mut dates) {
            date.sale =
                Sale { method: Method::Fifo, hold_ttl: Millis(30_000), seats_per_hold_max: 4, ..date.sale.clone() };
        }
        [vec![random_busy_creation(dice)], dates, caps].concat()
    });
    for command in ["HoldSeats", "ChangeHold"] {
        assert!(tally.reasons.contains(&(command.into(), "CapReached".into())), "{command} never reached a cap");
    }
}

/// Two winners are promised eight of a date's nine seats, and the general sale calls a buyer for the last.
fn plan_one_unpromised_seat(dice: &mut SeededRng, mut dates: Vec<ShardCommand>) -> Vec<ShardCommand> {
    dates.truncate(2);
    let date = created_dates(&mut dates).next().unwrap();
    date.sale.method = Method::Fifo;
    date.sale.seats_per_hold_max = 4;
    date.sale.prevent_orphans = false;
    std::sync::Arc::make_mut(&mut date.seat_map).areas.clear();
    let free = date.seat_map.seats().zip(0..).filter(|(seat, _)| seat.flags & SEAT_BLOCKED == 0 && !seat.is_removed());
    let seats = free.skip(9).map(|(_, index)| SeatId(index)).collect();
    let block = BlockSeats { showtime: date.showtime, seats, reason: "Stage".into(), channel: None };
    let last = vec![ShardCommand::BlockSeats(block), ballot_entry(1), ballot_entry(2)];
    [vec![random_quick_overlapping_rounds(dice)], dates, last].concat()
}

fn run_general_sales_after_ballots(commands: u64) {
    let tally = run_tours(&[("LeaveQueue", 1)], commands, |dice, dates| {
        if !dice.one_in(3) {
            return plan_one_unpromised_seat(dice, dates);
        }
        let mut planned = [vec![random_overlapping_rounds(dice)], dates].concat();
        if dice.one_in(3) {
            planned.push(random_cap_change(dice, 0));
        }
        if dice.one_in(2) {
            let showtime = TOUR.date(0);
            let start = ShowtimeChange::Start(Timestamp(3_600_000 + dice.pick(&[20_000, 600_000])), 1);
            planned.push(ShardCommand::KeepAccessible(KeepAccessible { showtime, hours: Some(1) }));
            planned.push(ShardCommand::ApplyChanges(ApplyChanges::new(showtime, ApplyChanges::NO_JOB, vec![start])));
        }
        planned.extend((1..=2 + dice.below(4)).map(ballot_entry));
        planned
    });
    assert!(tally.reasons.contains(&("HoldSeats".into(), "SeatsPromised".into())), "no hold met a promise");
}

#[test]
fn machine_and_model_agree_on_a_general_sale_after_a_ballot() {
    run_general_sales_after_ballots(command_count(4_000));
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_on_a_general_sale_after_a_ballot() {
    run_general_sales_after_ballots(command_count(LONG) / 6);
}

#[test]
fn machine_and_model_agree_on_pass_terms() {
    let more = [("PlaceNamedOrder", 4), ("TransferPass", 6), ("AcceptPassTransfer", 4), ("ApplyChanges", 2)];
    let tally = run_tours(&more, command_count(15_000), |dice, dates| {
        let showtime = TOUR.date(0);
        let start = ShowtimeChange::Start(Timestamp(3_600_000 + dice.pick(&[20_000, 60_000, 120_000])), 1);
        let changes = vec![ShowtimeChange::PassTerms(random_pass_terms(dice)), start];
        let terms = ShardCommand::ApplyChanges(ApplyChanges::new(showtime, ApplyChanges::NO_JOB, changes));
        [vec![random_creation(dice)], dates, vec![terms]].concat()
    });
    assert!(tally.events.contains_key(&EventKind::TicketsReleased) && tally.done["TransferPass"] > 0, "{tally:?}");
}

/// The model asserts that no offer passes over a better-ranked entry.
fn run_waitlists(commands: u64) {
    let more = [
        ("EnterWaitlist", 12),
        ("RequestWheelchairSpace", 5),
        ("LeaveWaitlist", 2),
        ("UnblockSeats", 6),
        ("BlockSeats", 2),
    ];
    let tally = run_tours(&more, commands, |dice, mut dates| {
        let mut opened = Vec::new();
        for date in created_dates(&mut dates) {
            date.sale.method = Method::Fifo;
            date.sale.waitlist = !dice.one_in(5);
            // Free standing places would satisfy most requests, and keep the round calling.
            std::sync::Arc::make_mut(&mut date.seat_map).areas.clear();
            let showtime = date.showtime;
            opened.extend(commands::reserve_accessible_seats(showtime));
            let terms = WaitlistTerms { offer_ttl: Millis(20_000), is_open: true };
            opened.push(ShardCommand::SetWaitlistTerms(SetWaitlistTerms { showtime, terms }));
            let ordinary = date.seat_map.seats().zip(0..).filter(|(seat, _)| seat.flags & SEAT_WHEELCHAIR == 0);
            let seats = ordinary.map(|(_, index)| SeatId(index)).collect();
            opened.push(ShardCommand::BlockSeats(BlockSeats {
                showtime,
                seats,
                reason: "Stage".into(),
                channel: None,
            }));
            for user in (1..=4).map(UserId) {
                let request = JoinWaitlist {
                    showtime,
                    user,
                    quantity: 1 + dice.below(2) as u32,
                    category: None,
                    together: false,
                };
                opened.push(ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(5 - user.0) }));
                opened.push(ShardCommand::EnterWaitlist(Box::new(EnterWaitlist { request, contact: None })));
            }
        }
        [vec![random_busy_creation(dice)], dates, opened].concat()
    });
    assert!(tally.events.get(&EventKind::WaitlistOffered) >= Some(&20), "{tally:?}");
    assert!(tally.done.contains_key("RequestWheelchairSpace"), "{tally:?}");
}

#[test]
fn machine_and_model_agree_on_waitlists() {
    run_waitlists(command_count(6_000));
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_on_waitlists() {
    run_waitlists(command_count(LONG) / 6);
}
