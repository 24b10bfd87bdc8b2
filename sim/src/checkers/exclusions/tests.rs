//! Tests of the checker of exclusions, and that the other checkers accept an exclusion.

use super::Exclusions;
use crate::checkers::tour_stage::{TourStage, in_events};
use crate::checkers::{
    Checker, draw, durability, inventory, line, linearizable, money, passes, seats, tour_limit, waitlist,
};
use crate::history::Ask;
use crate::moment::Moment;
use crate::player::CommandResult;
use vestibule_engine::{
    CardHash, Event, ExclusionNumber, ExclusionTarget, JoinRound, Millis, NewExclusion, OrderView, Outcome, PaymentId,
    PaymentOutcome, PlaceOrder, RecordCardPayment, RecordPayment, RecordRefund, ReviewCutoff, ShardCommand,
    SignalFilter, SignalKind, Signals, TourChange, UserId,
};

const SIGNALS: Signals = Signals { network: [7; 6], mail_domain: [0; 6], label: [0; 4] };
const DELAY: Millis = Millis(4_000);
const FIRST: ExclusionNumber = ExclusionNumber(1);
const TOUT: UserId = UserId(1);
const NEIGHBOUR: UserId = UserId(2);
const TOUTS_CARD: CardHash = CardHash(1);

fn join(tour: &mut TourStage, user: u128) {
    let request = JoinRound { showtime: tour.id.round(1), user: UserId(user), credentials: None, signals: SIGNALS };
    tour.run(ShardCommand::JoinRound(Box::new(request)));
}

fn buy(tour: &mut TourStage, number: u64, seat: u32, card: CardHash) -> OrderView {
    let Outcome::Held { hold } = tour.claim_and_hold(number, [seat]) else { panic!("the seat is free") };
    let place = PlaceOrder { hold: hold.hold, user: hold.user, email: format!("buyer{number}@example.org") };
    let Outcome::Ordered { order } = tour.run(ShardCommand::PlaceOrder(place)) else { panic!("the hold is live") };
    let outcome = PaymentOutcome::Succeeded;
    let payment = RecordPayment { order: order.order, payment: PaymentId(number), outcome, amount: order.total };
    tour.run(ShardCommand::RecordCardPayment(Box::new(RecordCardPayment { payment, card })));
    *order
}

fn pay_back(tour: &mut TourStage, order: &OrderView) {
    let outcome = PaymentOutcome::Succeeded;
    let refund = RecordRefund { order: order.order, refund: PaymentId(99), outcome, amount: order.total };
    tour.run(ShardCommand::RecordRefund(refund));
}

/// Five buyers share a network. The tout and his neighbour have bought a seat each, the third buyer holds one, and the
/// fourth waits. Staff exclude those four, but not the fifth, who has joined after the preview. Returns the tout's order.
fn excluded() -> (TourStage, OrderView) {
    let mut tour = TourStage::on_general_sale(false);
    tour.change(TourChange::SetReview(true));
    for user in 1..=5 {
        join(&mut tour, user);
    }
    let order = buy(&mut tour, 1, 0, TOUTS_CARD);
    buy(&mut tour, 2, 1, CardHash(2));
    tour.claim_and_hold(3, [2]);

    let network = SIGNALS.value(SignalKind::Network).expect("the network is known");
    let filter = SignalFilter::default().with(SignalKind::Network, network);
    let cutoff = ReviewCutoff { joined: vec![0, 4], last_order: 2 };
    tour.change(TourChange::Exclude(NewExclusion {
        target: ExclusionTarget::Group { filter, cutoff, people_max: 10 },
        reason: "resale".to_owned(),
        contact: "appeals@example.org".to_owned(),
        refund_delay: DELAY,
    }));
    (tour, order)
}

/// Staff then readmit the neighbour and the fourth buyer. The fifth pays with the tout's card, the fourth gets the tout's
/// seat, and a sixth joins.
fn finished() -> TourStage {
    let (mut tour, touts_order) = excluded();
    tour.change(TourChange::Readmit(FIRST, NEIGHBOUR));
    tour.change(TourChange::Readmit(FIRST, UserId(4)));
    let cancelled = buy(&mut tour, 5, 2, TOUTS_CARD);
    tour.wait(DELAY);
    tour.wait(Millis(200));
    buy(&mut tour, 4, 0, CardHash(4));
    join(&mut tour, 6);
    pay_back(&mut tour, &touts_order);
    pay_back(&mut tour, &cancelled);
    tour
}

fn in_commands(change: impl Fn(&mut ShardCommand)) -> impl Fn(&mut CommandResult) {
    move |reported| {
        if let Ask::Shard(command) = &mut reported.ask {
            change(command);
        }
    }
}

fn in_exclusion(change: impl Fn(&mut NewExclusion)) -> impl Fn(&mut CommandResult) {
    in_commands(move |command| {
        if let ShardCommand::ChangeTour(request) = command
            && let TourChange::Exclude(new) = &mut request.change
        {
            change(new);
        }
    })
}

fn with_cutoff(joined: u64) -> impl Fn(&mut CommandResult) {
    in_exclusion(move |new| {
        if let ExclusionTarget::Group { cutoff, .. } = &mut new.target {
            cutoff.joined[1] = joined;
        }
    })
}

#[track_caller]
fn assert_reports(words: &str, change: impl Fn(&mut CommandResult)) {
    let what = finished().violation::<Exclusions>(change);
    assert!(what.contains(words), "{what}");
}

#[test]
fn other_checkers_accept_an_exclusion() {
    let tour = finished();
    let violations = [
        tour.check::<draw::Draw>(|_| {}).err(),
        tour.check::<durability::Durability>(|_| {}).err(),
        tour.check::<inventory::Inventory>(|_| {}).err(),
        tour.check::<line::Lines>(|_| {}).err(),
        tour.check::<linearizable::Linearizable>(|_| {}).err(),
        tour.check::<money::MoneyAtRest>(|_| {}).err(),
        tour.check::<passes::Passes>(|_| {}).err(),
        tour.check::<seats::Seats>(|_| {}).err(),
        tour.check::<tour_limit::TourLimits>(|_| {}).err(),
        tour.check::<waitlist::Waitlist>(|_| {}).err(),
    ];
    assert!(violations.iter().all(Option::is_none), "{violations:?}");
}

#[test]
fn exclusion_hits_its_coverage_probes() {
    use Moment::{BarredCardRefunded, BuyerReadmitted, ExcludedBuyerRefunded, TurnRestored};
    let moments = finished().check::<Exclusions>(|_| {}).expect("the history is valid").take_moments();
    assert_eq!(moments, [BuyerReadmitted, TurnRestored, BuyerReadmitted, BarredCardRefunded, ExcludedBuyerRefunded]);
}

#[test]
fn detects_barred_person_who_joins() {
    let tout_joins = |event: &mut Event| {
        if let Event::QueueJoined { user: user @ UserId(6), .. } = event {
            *user = TOUT;
        }
    };
    assert_reports("is barred", in_events(tout_joins));
}

#[test]
fn detects_purchase_with_a_barred_card() {
    let pay_with_touts_card = |command: &mut ShardCommand| {
        if let ShardCommand::RecordCardPayment(request) = command
            && request.card == CardHash(4)
        {
            request.card = TOUTS_CARD;
        }
    };
    assert_reports("the card is barred", in_commands(pay_with_touts_card));
}

#[test]
fn detects_order_with_a_barred_address() {
    assert_reports("the address is barred", |reported| {
        if let Ok(Outcome::Ordered { order }) = &mut reported.reply.result
            && order.user == UserId(4)
        {
            order.email = "buyer1@example.org".to_owned();
        }
    });
}

#[test]
fn detects_basket_that_outlasts_the_bar() {
    let what = "still has a hold";
    assert_reports(what, |reported| reported.events.retain(|it| !matches!(it.event, Event::HoldReleased { .. })));
}

#[test]
fn detects_barred_latecomer() {
    assert_reports("was not in the preview", with_cutoff(3));
}

#[test]
fn detects_member_who_was_never_barred() {
    assert_reports("has never barred", with_cutoff(5));
}

#[test]
fn detects_early_refund() {
    assert_reports("before the delay ended", in_exclusion(|new| new.refund_delay = Millis(60_000)));
}

#[test]
fn detects_refund_of_a_readmitted_person() {
    let ask_for_tout = in_commands(|command| {
        if let ShardCommand::ChangeTour(request) = command
            && request.change == TourChange::Readmit(FIRST, NEIGHBOUR)
        {
            request.change = TourChange::Readmit(FIRST, TOUT);
        }
    });
    let readmit_tout = in_events(|event| {
        if let Event::BuyerReadmitted { user: user @ NEIGHBOUR, .. } = event {
            *user = TOUT;
        }
    });
    assert_reports("was refunded, but", |reported| {
        ask_for_tout(reported);
        readmit_tout(reported);
    });
}

#[test]
fn detects_place_of_a_barred_person_that_is_given_back() {
    let what = "but got a place back";
    assert_reports(what, |reported| reported.events.retain(|it| !matches!(it.event, Event::BuyerReadmitted { .. })));
}

#[test]
fn detects_exclusion_that_never_ends() {
    let (tour, _) = excluded();
    let what = tour.check::<Exclusions>(|_| {}).err().expect("the refunds are still to come");
    assert!(what.contains("has never refunded"), "{what}");
}
