//! Tests of the queue checker.

use super::super::stage::{Stage, StubReplica, joined};
use super::*;
use std::rc::Rc;
use vestibule_engine::{Admission, ClaimAdmission, JoinQueue, LeaveQueue, Millis};

/// Ten buyers join a queue with a burst of two, a rate of one per second and a concurrency limit of three. The
/// first buyer claims admission.
fn queue() -> (Stage, Observation) {
    let admission =
        Admission { rate_per_minute: 60, active_max: 3, claim_ttl: Millis(5_000), session_ttl: Millis(9_000) };
    let mut stage = Stage::new(Sale { admission, ..Sale::default() });
    let showtime = stage.showtime();
    let mut observations = vec![stage.open()];
    for user in (1..=10).map(UserId) {
        observations.push(stage.run(ShardCommand::JoinQueue(JoinQueue { showtime, user })));
    }
    let claim = ClaimAdmission { showtime, user: UserId(1), ticket: TicketNumber(1) };
    observations.push(stage.run(ShardCommand::ClaimAdmission(claim)));
    observations.extend((1..20).map(|second| stage.tick(second * 1_000)));
    let observation = joined(observations);
    (stage, observation)
}

fn check(change: impl FnOnce(&mut Vec<&mut EventRecord>)) -> Result<(), String> {
    let (_, mut observation) = queue();
    let events = observation.played.iter_mut().flat_map(|played| {
        let due = played.due.iter_mut();
        due.chain(played.commands.iter_mut().flat_map(|reported| &mut reported.events))
    });
    change(&mut events.filter(|record| record.event.kind().starts_with("queue.")).collect());
    Lines::default().observe(&observation)
}

fn find<'a, 'b>(events: &'a mut [&'b mut EventRecord], kind: &str, nth: usize) -> &'a mut &'b mut EventRecord {
    events.iter_mut().filter(|record| record.event.kind() == kind).nth(nth).expect("the fixture emits this event")
}

#[test]
fn detects_invalid_queue_events() {
    check(|_| {}).expect("the unmodified history is valid");
    check(|events| {
        let Event::QueueAdmitted { from, to, .. } = &mut find(events, "queue.admitted", 1).event else { return };
        *from += 1;
        *to += 1;
    })
    .expect_err("skipping a buyer must fail");
    check(|events| {
        let Event::QueueAdmitted { to, .. } = &mut find(events, "queue.admitted", 1).event else { return };
        *to += 1;
    })
    .expect_err("admitting beyond the limits must fail");
    check(|events| find(events, "queue.admitted", 1).at = Timestamp(1)).expect_err("exceeding the rate must fail");
    check(|events| find(events, "queue.unclaimed", 0).at.0 -= 1_000).expect_err("a claim must not expire early");
    check(|events| find(events, "queue.expired", 0).at.0 -= 1_000).expect_err("a session must not expire early");
    check(|events| find(events, "queue.claimed", 0).at.0 += 6_000).expect_err("a late claim must fail");
    check(|events| {
        let Event::QueueJoined { ticket, .. } = &mut find(events, "queue.joined", 3).event else { return };
        ticket.0 += 1;
    })
    .expect_err("a skipped ticket number must fail");
    check(|events| find(events, "queue.opened", 0).event = Event::QueueClosed).expect_err("the queue is shut");
}

#[test]
fn only_an_undone_opening_renews_the_burst() {
    let call_again_after = |interruption: Event| {
        let admission = Admission { rate_per_minute: 60, ..Admission::default() };
        let mut queue = QueueModel::new(Sale { admission, ..Sale::default() }, Timestamp(0));
        let join = |number| Event::QueueJoined { ticket: TicketNumber(number), user: UserId(number.into()) };
        let call = |place| Event::QueueAdmitted { from: place, to: place, claim_by: Timestamp(9_000) };
        let events = [Event::QueueOpened, join(1), join(2), call(1), interruption, Event::QueueOpened, call(2)];
        let template = Stage::without_queue().create().played[0].commands[0].events[0].clone();
        let record = |event| EventRecord { at: Timestamp(0), event, ..template.clone() };
        events.into_iter().try_for_each(|event| queue.event(&record(event)))
    };
    call_again_after(Event::PrequeueStarted).expect("an opening starts with a full burst");
    let error = call_again_after(Event::QueueClosed).expect_err("a closed queue earns no burst");
    assert!(error.contains("exceeds the admission rate"), "{error}");
}

#[test]
fn detects_hold_without_admission() {
    let (stage, observation) = queue();
    let mut checker = Lines::default();
    checker.observe(&observation).expect("the unmodified history is valid");
    let showtime = stage.showtime();
    checker.check_shopper(showtime, UserId(9), None).expect_err("shopping requires a ticket");
    checker.check_shopper(showtime, UserId(9), Some(TicketNumber(9))).expect_err("a waiting ticket must not shop");
    checker.check_shopper(showtime, UserId(9), Some(TicketNumber(1))).expect_err("another user's ticket must fail");
}

#[test]
fn detects_replica_queue_differing_from_log() {
    let (mut stage, observation) = queue();
    let mut checker = Lines::default();
    checker.observe(&observation).expect("the unmodified history is valid");
    let mut last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
    checker.finish(&last).expect("the replica matches the log");
    let showtime = stage.showtime();
    stage.run(ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(99) }));
    checker.finish(&last).expect_err("a replica with an extra ticket must fail");
    last.replicas.insert((1, stage.group()), Rc::new(StubReplica::default()));
    checker.finish(&last).expect_err("an empty replica must fail");
}

/// Runs a sale on a correct or a faulty engine.
pub(super) fn run_sale(
    is_correct: bool,
    admission: Admission,
    script: impl Fn(&mut Stage) -> Vec<Observation>,
) -> Observation {
    let sale = Sale { admission, seats_per_hold_max: 12, seats_per_buyer_max: 200, ..Sale::default() };
    let mut stage = if is_correct { Stage::new(sale) } else { Stage::faulty(sale) };
    let opened = stage.open();
    joined([opened].into_iter().chain(script(&mut stage)))
}

/// With a concurrency limit of one, the first buyer misses the call and rejoins while the second shops and a third
/// waits.
fn missed_call(stage: &mut Stage) -> Vec<Observation> {
    let showtime = stage.showtime();
    let mut observations: Vec<Observation> = (1..=3).map(|user| stage.join(user)).collect();
    observations.push(stage.tick(6_000));
    observations.extend([stage.claim(2, 2), stage.join(1)]);
    stage.set_time(8_000);
    let leave = LeaveQueue { showtime, user: UserId(2), ticket: TicketNumber(2) };
    observations.extend([stage.run(ShardCommand::LeaveQueue(leave)), stage.tick(9_000)]);
    observations
}

#[test]
fn detects_position_lost_after_missed_call() {
    let claim_ttl = Millis(5_000);
    let session_ttl = Millis(600_000);
    let admission = Admission { rate_per_minute: 6_000, active_max: 1, claim_ttl, session_ttl };
    let observation = run_sale(true, admission, missed_call);
    Lines::default().observe(&observation).expect("the unmodified history is valid");
    let lost = Lines::default().observe(&run_sale(false, admission, missed_call)).expect_err("the ticket is lost");
    assert!(lost.contains("lost their queue position"), "{lost}");

    let mut overtaken = observation;
    let events = overtaken.played.iter_mut().flat_map(|played| {
        let due = played.due.iter_mut();
        due.chain(played.commands.iter_mut().flat_map(|reported| &mut reported.events))
    });
    let is_recall = |record: &&mut EventRecord| matches!(record.event, Event::QueueRecalled { .. });
    let recall = { events }.find(is_recall).expect("the first buyer is called again");
    recall.event = Event::QueueAdmitted { from: 3, to: 3, claim_by: Timestamp(99_000) };
    let overtaken = Lines::default().observe(&overtaken).expect_err("the third buyer must not be overtaken");
    assert!(overtaken.contains("missed an earlier admission"), "{overtaken}");
}
