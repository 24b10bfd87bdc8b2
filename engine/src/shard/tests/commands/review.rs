//! The commands of review, exclusion and support. They have weight 0, because `random/review.rs` runs them.

use super::money::{has_order, parse_order, parse_payment};
use super::tours::{TOUR, tour_command};
use super::*;

/// The reason of every valid exclusion.
pub(in crate::shard::tests) const REASON: &str = "Touting";

pub(super) fn entries() -> Vec<Entry> {
    vec![join_round(), record_card_payment()]
}

/// Signals with these [values](Signals::value).
fn signals(network: u8, mail_domain: u8, label: u8) -> Signals {
    Signals { network: [0, 0, 0, 0, 0, network], mail_domain: [0, 0, 0, 0, 0, mail_domain], label: [0, 0, 0, label] }
}

fn number_of<T: std::str::FromStr<Err: std::fmt::Debug>>(words: &[&str], name: &str) -> Option<T> {
    value_of(words, name).map(|text| text.parse().unwrap())
}

/// Parses `net=1 domain=2 card=3 label=4`, of which any may be missing.
pub(in crate::shard::tests) fn parse_filter(words: &[&str]) -> SignalFilter {
    let [network, mail_domain, card, label] = ["net", "domain", "card", "label"].map(|name| number_of(words, name));
    SignalFilter { network, mail_domain, card, label }
}

fn join_round_command(
    showtime: ShowtimeId,
    user: UserId,
    credentials: Option<Credentials>,
    signals: Signals,
) -> ShardCommand {
    ShardCommand::JoinRound(Box::new(JoinRound { showtime, user, credentials, signals }))
}

/// There are few different signals, so that groups form. Some are missing.
fn random_signals(dice: &mut SeededRng) -> Signals {
    signals(dice.pick(&[0, 1, 1, 1, 2, 2]), dice.pick(&[0, 1, 2]), dice.pick(&[0, 0, 1]))
}

/// Most buyers have an address of their own, and some use that of a random order.
fn random_address(dice: &mut SeededRng, user: UserId) -> AddressKey {
    if dice.one_in(6) { AddressKey::of_inbox("a@b.example") } else { AddressKey(100 + user.0 % 10) }
}

pub(in crate::shard::tests) fn random_join(
    dice: &mut SeededRng,
    showtime: ShowtimeId,
    user: UserId,
    is_signed_in: bool,
) -> ShardCommand {
    let credentials = is_signed_in.then(|| Credentials {
        address: Some(random_address(dice, user)),
        code: Some(dice.below(4).into()),
        ..Credentials::default()
    });
    join_round_command(showtime, user, credentials, random_signals(dice))
}

fn join_round() -> Entry {
    Entry {
        verb: "joinround",
        // `joinround net=1 domain=2 label=3`. A buyer who is signed in adds `mail=ann@example.org` or `code=1`.
        read: |Line { words, user, showtime, .. }| {
            let [network, domain, label] = ["net", "domain", "label"].map(|name| number_of(words, name).unwrap_or(0));
            let address = value_of(words, "mail").map(AddressKey::of_inbox);
            let shown = Credentials { address, code: number_of(words, "code"), ..Credentials::default() };
            let credentials = Some(shown).filter(|shown| *shown != Credentials::default());
            join_round_command(showtime, user, credentials, signals(network, domain, label))
        },
        samples: vec![
            (10_692, join_round_command(TOUR.first_round(), USER, None, signals(1, 2, 3))),
            (10_693, join_round_command(TOUR.first_round(), USER, Some(Credentials::default()), signals(1, 2, 3))),
        ],
        valid_cases: vec![(join_round_command(TOUR.first_round(), user_id("gus"), None, signals(1, 2, 3)), |world| {
            script(world, "5s org tour create fifo; 5s org tour review on");
        })],
        refusal_cases: |_| {
            vec![
                row!(JoinRound, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(JoinRound, "Excluded", "5s org tour exclude gus", |_ask| {}),
                row!(JoinRound, "WrongQueueState", "5s org close on=round1", |_ask| {}),
                row!(JoinRound, "Denied", "5s org people gate invited on=round1", |_ask| {}),
            ]
        },
        weight: 0,
        may_have_effect: |_, show| matches!(show.sale.method, Method::Fifo | Method::Draw),
        generate: |dice, _, of| {
            let user = if dice.one_in(4) { of.user } else { UserId(1 + u128::from(dice.below(12))) };
            let is_signed_in = dice.one_in(2);
            random_join(dice, of.showtime, user, is_signed_in)
        },
    }
}

fn card_payment_command(payment: RecordPayment, card: u64) -> ShardCommand {
    ShardCommand::RecordCardPayment(Box::new(RecordCardPayment { payment, card: CardHash(card) }))
}

fn record_card_payment() -> Entry {
    let paid =
        RecordPayment { order: ORDER, payment: PaymentId(1), outcome: PaymentOutcome::Succeeded, amount: eur(10_000) };
    Entry {
        verb: "paycard",
        // `paycard o1 p1 ok 5000 card=7`
        read: |Line { words, .. }| {
            let (payment, outcome, amount) = parse_payment(&words[..4]);
            let payment = RecordPayment { order: parse_order(words), payment, outcome, amount };
            card_payment_command(payment, number_of(words, "card").unwrap())
        },
        samples: vec![(10_691, card_payment_command(paid.clone(), 300))],
        valid_cases: vec![(card_payment_command(paid, 300), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(RecordCardPayment, "OutOfBounds", |args| args.payment.amount.amount = -1),
                row!(RecordCardPayment, "NoSuchOrder", |args| args.payment.order = OrderId::new(GROUP, 9)),
                row!(RecordCardPayment, "PaymentIdReused", "5s eve pay o1 p1 ok 4000", |_ask| {}),
            ]
        },
        weight: 0,
        may_have_effect: |model, _| has_order(model, OrderState::PendingPayment),
        generate: |dice, model, of| {
            let unpaid = Vec::from_iter(model.orders.iter().filter(|it| it.state == OrderState::PendingPayment));
            let (order, amount) = if unpaid.is_empty() || dice.one_in(4) {
                (of.order.0, of.amount(dice))
            } else {
                let order = dice.pick(&unpaid);
                (order.order, order.total)
            };
            let payment =
                RecordPayment { order, payment: PaymentId(dice.below(6)), outcome: any::outcome(dice), amount };
            card_payment_command(payment, dice.pick(&[1, 1, 2, 3]))
        },
    }
}

fn exclusion(target: ExclusionTarget, refund_delay: Millis) -> NewExclusion {
    NewExclusion { target, reason: REASON.into(), contact: "help@example.org".into(), refund_delay }
}

/// Parses `ann bob delay=100s`, or a group such as `net=1 max=2 joined=3 orders=1`. Its cutoff, for the first round, is
/// optional.
fn parse_exclusion(words: &[&str]) -> NewExclusion {
    let people = Vec::from_iter(words.iter().filter(|word| !word.contains('=')).map(|name| user_id(name)));
    let target = match number_of(words, "max") {
        Some(people_max) => {
            let joined = vec![number_of(words, "joined").unwrap_or(u64::MAX)];
            let cutoff = ReviewCutoff { joined, last_order: number_of(words, "orders").unwrap_or(u64::MAX) };
            ExclusionTarget::Group { filter: parse_filter(words), cutoff, people_max }
        }
        None => ExclusionTarget::People(people),
    };
    exclusion(target, value_of(words, "delay").map_or(REFUND_DELAY_DEFAULT, |delay| Millis(parse_time(delay))))
}

/// Parses the words after `tour`, if they belong to this topic.
pub(super) fn parse_change(words: &[&str], round: ShowtimeId) -> Option<TourChange> {
    let exclusion = |number: &str| ExclusionNumber(number.parse().unwrap());
    Some(match *words {
        ["review", switch] => TourChange::SetReview(switch == "on"),
        ["exclude", ..] => TourChange::Exclude(parse_exclusion(&words[1..])),
        ["undo", number] => TourChange::UndoExclusion(exclusion(number)),
        ["readmit", number, name] => TourChange::Readmit(exclusion(number), user_id(name)),
        ["bar", name, email] => TourChange::BarAddress(user_id(name), AddressKey::of_inbox(email)),
        ["restore", number] => TourChange::RestoreTurn(TicketId {
            queue: round.own_queue(),
            number: TicketNumber(number.parse().unwrap()),
        }),
        _ => return None,
    })
}

/// The command of these words after `tour`, for the first round.
pub(in crate::shard::tests) fn staff_command(text: &str) -> ShardCommand {
    let words: Vec<&str> = text.split(' ').collect();
    tour_command(TOUR, parse_change(&words, TOUR.first_round()).unwrap())
}

pub(super) fn change_samples() -> Vec<(u32, ShardCommand)> {
    let group =
        parse_exclusion(&["net=1", "domain=2", "card=3", "label=4", "max=5", "joined=6", "orders=7", "delay=1s"]);
    let changes = [
        TourChange::SetReview(true),
        TourChange::Exclude(exclusion(ExclusionTarget::People(vec![USER]), Millis(1_000))),
        TourChange::Exclude(group),
        TourChange::BarAddress(USER, AddressKey(300)),
        TourChange::Readmit(ExclusionNumber(1), USER),
        TourChange::UndoExclusion(ExclusionNumber(2)),
        TourChange::RestoreTurn(TicketId { queue: TOUR.first_round().own_queue(), number: TICKET }),
    ];
    (10_800..).zip(changes.map(|change| tour_command(TOUR, change))).collect()
}

pub(super) fn valid_changes() -> Vec<(ShardCommand, Prepare)> {
    vec![
        (staff_command("exclude gus"), |world| script(world, "5s org tour create fifo")),
        (staff_command("readmit 1 gus"), |world| script(world, "5s org tour create fifo; 5s org tour exclude gus")),
        (staff_command("restore 1"), |world| {
            script(world, "5s org tour create fifo; 5s gus join on=round1; 5s gus leave on=round1");
        }),
    ]
}

/// The refusal cases of one of [`valid_changes`].
pub(super) fn refusal_cases(change: &TourChange) -> Option<Vec<ShardRow>> {
    let mut rows = vec![row!(ChangeTour, "NoSuchShowtime", |args| args.tour = TourId::new(GROUP, 9))];
    match change {
        TourChange::Exclude(_) => rows.extend([
            row!(ChangeTour, "OutOfBounds", |args| args.change = TourChange::Exclude(parse_exclusion(&[]))),
            row!(ChangeTour, "AtCapacity", "5s org repeat 1000 tour exclude dan", |_ask| {}),
        ]),
        TourChange::Readmit(..) => rows.extend([
            row!(ChangeTour, "NoSuchExclusion", |args| if let TourChange::Readmit(number, _) = &mut args.change {
                *number = ExclusionNumber(9);
            }),
            row!(ChangeTour, "NoSuchUser", |args| if let TourChange::Readmit(_, user) = &mut args.change {
                *user = user_id("bob");
            }),
        ]),
        TourChange::RestoreTurn(_) => rows.extend([
            row!(ChangeTour, "NoSuchTicket", |args| if let TourChange::RestoreTurn(ticket) = &mut args.change {
                ticket.number = TicketNumber(99);
            }),
            row!(ChangeTour, "TurnNotRestorable", "5s org tour exclude gus", |_ask| {}),
        ]),
        _ => return None,
    }
    Some(rows)
}

fn random_user(dice: &mut SeededRng) -> UserId {
    if dice.one_in(40) { UserId::counter_customer(1) } else { UserId(1 + u128::from(dice.below(12))) }
}

fn random_filter(dice: &mut SeededRng) -> SignalFilter {
    let kinds = [SignalKind::Network, SignalKind::MailDomain, SignalKind::Card, SignalKind::Card, SignalKind::Label];
    let mut filter = SignalFilter::default();
    for _ in 0..dice.pick(&[0, 1, 1, 1, 1, 1, 1, 1, 2, 2]) {
        filter = filter.with(dice.pick(&kinds), dice.pick(&[1, 1, 2]));
    }
    filter
}

/// A few are invalid.
fn random_exclusion(dice: &mut SeededRng, model: &Model) -> NewExclusion {
    let target = if dice.one_in(2) {
        let buyers = Vec::from_iter(model.orders.iter().map(|order| order.user));
        let mut people = Vec::new();
        for _ in 0..dice.pick(&[0, 1, 1, 1, 1, 1, 2, 2, 3, 5]) {
            people.push(if buyers.is_empty() || dice.one_in(2) { random_user(dice) } else { dice.pick(&buyers) });
        }
        ExclusionTarget::People(people)
    } else {
        // The preview may be a few joins, orders or rounds old.
        let mut cutoff = model.review_cutoff(TOUR).unwrap_or_default();
        cutoff.joined.iter_mut().for_each(|joined| *joined = joined.saturating_sub(dice.below(3)));
        cutoff.joined.truncate(dice.pick(&[1, 9, 9, 9]));
        cutoff.last_order = cutoff.last_order.saturating_sub(dice.below(2));
        ExclusionTarget::Group { filter: random_filter(dice), cutoff, people_max: dice.pick(&[0, 1, 2, 3, 3, 9, 9, 9]) }
    };
    let mut new = exclusion(target, Millis(dice.pick(&[0, 0, 500, 3_000, 20_000])));
    match dice.below(60) {
        0 => new.reason.clear(),
        1 => new.contact = text_of_len(201),
        2 => new.refund_delay = Millis(REFUND_DELAY_MAX.0 + 1),
        _ => {}
    }
    new
}

/// Most are ended places of the tour.
fn random_place(dice: &mut SeededRng, model: &Model) -> TicketId {
    let mut ended = Vec::new();
    for round in model.rounds(TOUR) {
        let tickets = model.shows[&round].tickets.iter().zip(1..).filter(|(ticket, _)| !ticket.is_live());
        ended.extend(tickets.map(|(_, number)| TicketId { queue: round.own_queue(), number: TicketNumber(number) }));
    }
    if ended.is_empty() || dice.one_in(6) {
        let round = dice.pick(&[TOUR.first_round(), TOUR.first_round(), TOUR.round(1), TOUR.date(0)]);
        return TicketId { queue: round.own_queue(), number: TicketNumber(dice.below(12)) };
    }
    dice.pick(&ended)
}

/// A random decision of staff or of a relay, or an identity command that concerns signals and bars.
pub(in crate::shard::tests) fn random(dice: &mut SeededRng, model: &Model) -> ShardCommand {
    let mut barred = Vec::new();
    for exclusion in model.exclusions_of(TOUR) {
        let people = exclusion.people.iter().filter(|(_, person)| person.readmitted_at.is_none());
        barred.extend(people.map(|(&user, _)| (exclusion.view.number, user)));
    }
    let (number, user) = if barred.is_empty() || dice.one_in(5) {
        (ExclusionNumber(dice.below(4) as u16), random_user(dice))
    } else {
        dice.pick(&barred)
    };
    let change = match dice.below(40) {
        0..9 => TourChange::Exclude(random_exclusion(dice, model)),
        9..13 => TourChange::UndoExclusion(number),
        13..20 => TourChange::Readmit(number, user),
        20..22 => TourChange::BarAddress(user, random_address(dice, user)),
        22..34 => TourChange::RestoreTurn(random_place(dice, model)),
        34 => TourChange::SetReview(!dice.one_in(3)),
        35 => {
            let change = SettingsChange::Round(Patch::new([RoundValue::TourHasReview(!dice.one_in(3))]));
            return ShardCommand::ChangeSettings(Box::new(ChangeSettings { showtime: TOUR.first_round(), change }));
        }
        _ => return ShardCommand::Identity(Box::new(random_identity_command(dice, model))),
    };
    let tour = if dice.one_in(40) { TourId::new(GROUP, 9) } else { TOUR };
    tour_command(tour, change)
}

fn random_identity_command(dice: &mut SeededRng, model: &Model) -> IdentityCommand {
    let [user, other] = [(); 2].map(|()| UserId(1 + u128::from(dice.below(12))));
    match dice.below(8) {
        0..3 => IdentityCommand::Adopt { former: user, heir: other, showtimes: model.rounds(TOUR) },
        3..5 => IdentityCommand::WithdrawEntries(user),
        5..7 => IdentityCommand::Erase(OrganisationId(1), ExactAddress::of("a@b.example"), model.now),
        _ => {
            IdentityCommand::Forget(dice.pick(&[TOUR.first_round(), TOUR.round(1), TOUR.date(0)]), ErasureLevel::All, 0)
        }
    }
}
