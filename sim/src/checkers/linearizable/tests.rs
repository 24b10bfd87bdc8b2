//! Tests of the linearizability checker.

use super::super::stage::{Stage, joined};
use super::register::Register;
use super::*;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use vestibule_engine::{JoinWaitlist, ReleaseHold};

const ANN: UserId = UserId(7);
const BOB: UserId = UserId(8);

fn operation(effect: Effect, called: usize, returned: usize) -> Operation {
    Operation { effect, called, returned, is_optional: returned == usize::MAX }
}

fn explain(operations: &[Operation]) -> Result<(), String> {
    search(operations, &[], 1_000)
}

#[test]
fn only_orders_that_keep_real_time_explain_a_history() {
    let one = HoldId(1);
    let other = HoldId(2);
    let take = |hold, called, returned| operation(Effect::Take(hold), called, returned);
    let free = |hold, called, returned| operation(Effect::Free(hold), called, returned);
    explain(&[take(one, 0, 1), take(other, 2, 3)]).expect_err("overlapping holds must fail");
    explain(&[take(one, 0, 1), free(one, 2, 3), take(other, 4, 5)]).expect("a released seat may be held");
    explain(&[take(one, 0, 1), free(one, 4, 5), take(other, 2, 3)]).expect_err("the release must come first");
    explain(&[take(one, 0, 1), free(one, 2, 5), take(other, 3, 4)]).expect("a release may be concurrent");
    explain(&[take(one, 0, 1), free(one, 2, usize::MAX), take(other, 8, 9)]).expect("a release may apply late");
    explain(&[take(one, 0, 1), free(one, 7, usize::MAX), take(other, 3, 4)]).expect_err("the release is too late");
    let lost = Operation { is_optional: true, ..free(one, 2, 3) };
    explain(&[take(one, 0, 1), lost, operation(Effect::See(one), 4, 5), take(other, 6, 7)])
        .expect_err("a release that returned before the seat was seen held must not free it later");
    let seen = operation(Effect::SeeTaken, 2, 3);
    explain(&[seen]).expect_err("a seat seen as held needs a hold");
    explain(&[take(one, 0, 4), seen]).expect("a concurrent hold explains the read");
}

#[test]
fn only_the_counter_takes_a_blocked_seat() {
    use Effect::{Block, Exchange, Free, HaveAtCounter, Sell, Take, Void};
    let one = HoldId(1);
    let other = HoldId(2);
    let in_turn = |effects: &[Effect]| {
        let operations = effects.iter().zip(0..).map(|(&effect, at)| operation(effect, 2 * at, 2 * at + 1));
        explain(&operations.collect::<Vec<_>>())
    };
    in_turn(&[Block, Take(one)]).expect_err("a buyer must not take a blocked seat");
    in_turn(&[Take(other), HaveAtCounter(one)]).expect_err("the counter must not take a held seat");
    in_turn(&[Block, HaveAtCounter(one), Free(one), Take(other)]).expect_err("the block must return");
    in_turn(&[Block, HaveAtCounter(one), Sell(one), Void(one), Take(other)]).expect_err("a void restores it");
    in_turn(&[Block, HaveAtCounter(one), Sell(one), Free(one), Take(other)]).expect("a refund does not");
    let exchange = Exchange { from: one, to: other };
    in_turn(&[HaveAtCounter(one), exchange, Sell(other)]).expect("the order gets the seat");
    in_turn(&[HaveAtCounter(one), exchange, Take(HoldId(3))]).expect_err("the seat stays sold");
}

#[test]
fn no_op_may_be_linearized_later() {
    let operations = [
        operation(Effect::Block, 0, 1),
        operation(Effect::Unblock, 2, 6),
        operation(Effect::Block, 3, 7),
        operation(Effect::SeeTaken, 8, 9),
    ];
    explain(&operations).expect("a seat may be blocked, freed and blocked again");
}

#[test]
fn a_search_that_gives_up_has_failed() {
    let takes = (0..40).map(|hold| Operation { is_optional: false, ..operation(Effect::Take(HoldId(hold)), 0, 99) });
    let frees = (0..40).map(|hold| operation(Effect::Free(HoldId(hold)), 0, usize::MAX));
    let never = operation(Effect::See(HoldId(77)), 0, 99);
    let error = explain(&takes.chain(frees).chain([never]).collect::<Vec<_>>()).expect_err("no valid order exists");
    assert!(error.contains("gave up"), "{error}");
}

#[test]
fn equal_optional_operations_apply_once_each_and_keep_the_search_small() {
    let with_blocks = |count| {
        let rounds = (0..20).flat_map(|_| [Effect::SeeTaken, Effect::Unblock]);
        let required = rounds.zip(0..).map(|(effect, at)| operation(effect, 2 * at, 2 * at + 1));
        explain(&required.chain(vec![operation(Effect::Block, 0, usize::MAX); count]).collect::<Vec<_>>())
    };
    with_blocks(20).expect("each refusal has its block");
    let error = with_blocks(19).expect_err("one block is missing");
    assert!(error.contains("no linearization"), "{error}");
}

#[test]
fn holds_that_explain_nothing_keep_the_search_small() {
    let mut operations = vec![operation(Effect::See(HoldId(0)), 100, 101)];
    for hold in (1..=12).map(HoldId) {
        operations.push(operation(Effect::Take(hold), 0, usize::MAX));
        let free = |at| Operation { is_optional: true, ..operation(Effect::Free(hold), at, at + 1) };
        operations.extend((0..20).map(|round| free(2 * round)));
    }
    let error = explain(&operations).expect_err("nobody took the seat for the hold that was seen");
    assert!(error.contains("no linearization"), "{error}");
    operations.push(operation(Effect::Take(HoldId(0)), 0, usize::MAX));
    explain(&operations).expect("a call with an unknown outcome took the seat");
}

/// Tries every order of every subset that includes the required operations.
fn some_order_explains(operations: &[Operation], register: Register) -> bool {
    if operations.iter().all(|operation| operation.is_optional) {
        return true;
    }
    operations.iter().enumerate().any(|(index, first)| {
        let mut rest = operations.to_vec();
        rest.remove(index);
        rest.retain(|other| !other.is_optional || other.returned >= first.called);
        let is_in_time = rest.iter().all(|other| other.returned >= first.called);
        is_in_time && register.after(first.effect).is_some_and(|after| some_order_explains(&rest, after))
    })
}

#[test]
fn pruning_changes_no_result() {
    use Effect::{Block, Free, See, SeeTaken, Take, Unblock};
    let one = HoldId(1);
    let other = HoldId(2);
    let effects = [Take(one), Take(other), Free(one), Free(one), Free(other), See(one), SeeTaken, Block, Unblock];
    let mut random = StdRng::seed_from_u64(1);
    let mut explained = 0;
    for _ in 0..20_000 {
        let operations = [(); 8].map(|()| {
            let effect = effects[random.random_range(0..effects.len())];
            let called = random.random_range(0..12);
            let returned = called + random.random_range(0..8);
            Operation { effect, called, returned, is_optional: random.random() }
        });
        let expected = some_order_explains(&operations, Register::Free);
        assert_eq!(explain(&operations).is_ok(), expected, "{operations:?}");
        explained += usize::from(expected);
    }
    assert!((2_000..18_000).contains(&explained), "both results must be common: {explained}");
}

#[test]
fn unanswered_call_explains_one_refusal() {
    let refused = |called| operation(Effect::SeeTaken, called, called + 1);
    let one = operation(Effect::Take(HoldId(1)), 6, 7);
    let explain = |operations: &[Operation], strangers: &[usize]| search(operations, strangers, 1_000);
    explain(&[refused(2)], &[]).expect_err("a refusal requires a hold");
    explain(&[refused(2)], &[1]).expect("an unknown hold explains a refusal");
    explain(&[refused(2)], &[4]).expect_err("a later hold must not explain a refusal");
    explain(&[refused(2), refused(4), one], &[1]).expect("an unknown hold may have been released");
    let free = operation(Effect::Free(HoldId(1)), 8, 9);
    explain(&[refused(2), one, free, refused(10)], &[1]).expect_err("an unknown hold must apply only once");
    explain(&[refused(2), one, free, refused(10)], &[1, 3]).expect("each refusal has its own unknown hold");
    explain(&[one, operation(Effect::Take(HoldId(2)), 8, 9)], &[1]).expect_err("an unknown hold frees no seat");
}

#[test]
fn free_seat_is_sold_only_by_late_payment() {
    let take = operation(Effect::Take(HoldId(1)), 0, 1);
    let free = operation(Effect::Free(HoldId(1)), 2, 3);
    let sold = |effect| operation(effect, 4, 5);
    explain(&[take, free, sold(Effect::Sell(HoldId(1)))]).expect_err("a released hold must not be sold");
    explain(&[take, free, sold(Effect::SellLate(HoldId(1)))]).expect("a free seat may be sold late");
    let other = operation(Effect::Take(HoldId(2)), 3, 3);
    explain(&[take, free, other, sold(Effect::SellLate(HoldId(1)))]).expect_err("a retaken seat must not be sold");
}

fn check(observations: Vec<Observation>) -> Result<(), String> {
    let mut checker = Linearizable::default();
    checker.observe(&joined(observations))?;
    checker.finish(&Observation::default())
}

#[test]
fn a_seat_with_two_owners_is_noticed() {
    let epoch = EPOCH.as_millis() as u64;
    let mut stage = Stage::without_queue();
    stage.set_time(epoch);
    let opened = stage.open();
    let first = stage.hold(ANN, &[SeatId(4)]);
    let refused = stage.hold(BOB, &[SeatId(4)]);
    let hold = HoldId::new(stage.group(), 1);
    let released = stage.run(ShardCommand::ReleaseHold(ReleaseHold { hold, user: ANN }));
    let second = stage.hold(BOB, &[SeatId(4)]);
    let all = vec![opened.clone(), first.clone(), refused, released, second.clone()];
    check(all).expect("the unmodified history is valid");
    check(vec![opened, first, second]).expect_err("a second hold requires a release");
}

#[test]
fn replayed_reply_belongs_to_the_first_attempt() {
    let mut stage = Stage::without_queue();
    stage.set_time(EPOCH.as_millis() as u64);
    let opened = stage.open();
    let first = stage.hold(ANN, &[SeatId(4)]);
    let retry = stage.repeat();
    let hold = HoldId::new(stage.group(), 1);
    let released = stage.run(ShardCommand::ReleaseHold(ReleaseHold { hold, user: ANN }));
    let later = joined(vec![released.clone(), stage.hold(BOB, &[SeatId(4)]), retry.clone()]);
    let mut unanswered = first.clone();
    unanswered.happenings.pop();
    check(vec![opened.clone(), first, later.clone()]).expect("the retry repeats the first reply");
    check(vec![opened.clone(), unanswered.clone(), later.clone()]).expect("the first attempt took the seat");
    check(vec![opened.clone(), later]).expect_err("no earlier attempt explains the reply");
    let refused = stage.hold(ANN, &[SeatId(4)]);
    check(vec![opened, unanswered, retry, released, refused]).expect_err("one request takes the seat only once");
}

#[test]
fn removed_seat_belonged_to_its_hold() {
    let mut stage = Stage::without_queue();
    stage.set_time(EPOCH.as_millis() as u64);
    let opened = stage.open();
    let granted = stage.hold(ANN, &[SeatId(4), SeatId(5)]);
    let hold = HoldId::new(stage.group(), 1);
    let remove = Some(SeatChoice::Named(vec![SeatId(4)]));
    let changed = stage.run(ShardCommand::ChangeHold(ChangeHold { hold, user: ANN, add: None, remove }));
    let mut unanswered = granted.clone();
    unanswered.happenings.pop();
    check(vec![opened.clone(), unanswered, changed.clone()]).expect("a hold with an unknown outcome had the seat");

    let mut other = Stage::without_queue();
    other.set_time(EPOCH.as_millis() as u64);
    other.open();
    check(vec![opened, other.hold(ANN, &[SeatId(5)]), changed]).expect_err("a known hold never had the seat");
}

/// Ann holds seat 4 for 120 s. Then Bob is refused, but no client knows of her hold.
fn refused(answer: impl FnOnce(&mut Vec<Happening>)) -> Result<(), String> {
    let mut stage = Stage::without_queue();
    stage.set_time(EPOCH.as_millis() as u64);
    let opened = stage.open();
    let mut first = stage.hold(ANN, &[SeatId(4)]);
    answer(&mut first.happenings);
    check(vec![opened, first, stage.hold(BOB, &[SeatId(4)])])
}

#[test]
fn unobserved_hold_explains_refusal() {
    refused(|_| {}).expect("the known hold explains the refusal");
    refused(Vec::clear).expect_err("a refusal requires a hold");
    refused(|happenings| drop(happenings.pop())).expect("a hold with an unknown outcome explains the refusal");
}

#[test]
fn unobserved_offer_explains_refusal() {
    let waiting = |happenings: &mut Vec<Happening>| {
        let Some(Happening::Called(call)) = happenings.first() else { return };
        let showtime = ShowtimeId::new(call.group, 1);
        let request = JoinWaitlist { showtime, user: ANN, quantity: 3, category: None, together: true };
        let request = Ask::Shard(Box::new(ShardCommand::JoinWaitlist(request)));
        *happenings = vec![Happening::Called(Arc::new(Call { ask: request, ..(**call).clone() }))];
    };
    refused(waiting).expect("a waitlist offer may explain the refusal");
}
