//! Relay commands. In a transcript the sender is the lease owner. `r1` is the lane of receiver 1, `r1/5` adds a key,
//! and `r1:7,8` names messages 7 and 8.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![lease_sink(), acknowledge_leased(), park_deliveries(), resolve_dead_letters(), redeliver()]
}

const LANE: Lane = Lane { receiver: 1, showtime: Some(SHOWTIME), key: 0 };

fn message(sequence: Sequence) -> OutboxMessage {
    let at = Timestamp(sequence);
    let event = Event::QueueOpened;
    OutboxMessage { record: EventRecord { sequence, at, showtime: Some(SHOWTIME), event, chain: [1; 32] }, part: 0 }
}

fn failure(next_at: Option<Timestamp>) -> DeliveryFailure {
    DeliveryFailure { next_at, why: "down".into() }
}

fn delivery_attempt(receiver: u64, message: OutboxMessage, at: Timestamp) -> DeliveryAttempt {
    DeliveryAttempt { receiver, outbox_message: message, at, took: 300, is_delivered: true, said: "200".into() }
}

/// Parses a lane and its messages from a word like `r1/5:7,8`.
fn parse_lane(word: &str) -> (Lane, Vec<OutboxMessage>) {
    let (lane, messages) = word.split_once(':').unwrap_or((word, ""));
    let (receiver, key) = lane[1..].split_once('/').unwrap_or((&lane[1..], "0"));
    let messages = messages.split_terminator(',').map(|sequence| message(sequence.parse().unwrap()));
    (Lane { receiver: receiver.parse().unwrap(), key: key.parse().unwrap(), ..LANE }, messages.collect())
}

/// Parses a delivery failure from `again=10s` or `again=never`.
fn parse_failure(words: &[&str]) -> Option<DeliveryFailure> {
    value_of(words, "again").map(|at| failure((at != "never").then(|| Timestamp(parse_time(at)))))
}

fn any_sink(dice: &mut SeededRng, model: &Model) -> String {
    let leased: Vec<String> = model.leases.keys().cloned().collect();
    match dice.below(10) {
        0 => any::sink(dice),
        1 => "hooks".into(),
        _ if leased.is_empty() => "mail".into(),
        _ => dice.pick(&leased),
    }
}

/// Picks a sink, usually with the relay that owns its lease.
fn any_lease(dice: &mut SeededRng, model: &Model) -> (String, u128) {
    let sink = any_sink(dice, model);
    let owner = model.leases.get(&sink).filter(|_| !dice.one_in(8)).map(|lease| lease.owner);
    (sink, owner.unwrap_or_else(|| dice.below(3).into()))
}

fn any_seconds(dice: &mut SeededRng) -> u32 {
    if dice.one_in(30) { 301 } else { dice.pick(&[0, 1, 1, 30, 300]) }
}

/// Picks a lane, usually a dead-lettered one.
fn any_lane(dice: &mut SeededRng, model: &Model) -> Lane {
    if model.lanes.is_empty() || dice.one_in(2) {
        let showtime = dice.pick(&[None, Some(SHOWTIME), Some(SHOWTIME)]);
        return Lane { receiver: dice.below(3), showtime, key: dice.pick(&[0, 0, u64::MAX]) };
    }
    dice.pick(&model.lanes).lane
}

fn any_message(dice: &mut SeededRng) -> OutboxMessage {
    let mut outbox_message = OutboxMessage { part: u64::from(dice.one_in(6)), ..message(1 + dice.below(5)) };
    if dice.one_in(6) {
        outbox_message.record.event =
            Event::QueueMessageSet { text: Some(text_of_len(dice.pick(&[300, 1_500, 40_000]))) };
    }
    outbox_message
}

fn any_response(dice: &mut SeededRng) -> String {
    text_of_len(if dice.one_in(40) { 301 } else { dice.pick(&[0, 3, 300]) })
}

fn any_failure(dice: &mut SeededRng, model: &Model) -> DeliveryFailure {
    DeliveryFailure {
        next_at: dice.pick(&[None, Some(model.now), Some(model.now + Millis(900))]),
        why: any_response(dice),
    }
}

fn lease_command(sink: &str, owner: u128, seconds: u32) -> ShardCommand {
    ShardCommand::LeaseSink(LeaseSink { sink: sink.into(), owner, seconds })
}

fn lease_mail(world: &mut World) {
    apply_request(world, None, lease_command("mail", 1, 30)).unwrap();
}

fn lease_sink() -> Entry {
    Entry {
        verb: "lease",
        read: |Line { words, user, .. }| lease_command(words[0], user.0, (parse_time(words[1]) / 1_000) as u32),
        samples: vec![(8_200, lease_command("mail", 1, 30))],
        valid_cases: vec![(lease_command("mail", 1, 30), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(LeaseSink, "OutOfBounds", |args| args.sink.clear()),
                row!(LeaseSink, "OutOfBounds", |args| args.seconds = 301),
                row!(LeaseSink, "AtCapacity", "5s repeat 100 org register sink{}", |_ask| {}),
            ]
        },
        weight: 5,
        may_have_effect: |_, _| true,
        generate: |dice, model, _| lease_command(&any_sink(dice, model), dice.below(3).into(), any_seconds(dice)),
    }
}

fn acknowledge_leased() -> Entry {
    let sample = ShardCommand::AcknowledgeLeased(AcknowledgeLeased {
        sink: "mail".into(),
        owner: 1,
        seconds: 30,
        sequence: 2,
        closes_gap: true,
        progress: vec![LaneProgress { lane: LANE, delivered: vec![(1, 0)], delivery_failure: Some(failure(None)) }],
        tries: vec![delivery_attempt(1, message(1), Timestamp(7))],
    });
    Entry {
        verb: "reached",
        read: |Line { words, user, .. }| {
            let progress = value_of(words, "sent").map(parse_lane).map(|(lane, messages)| LaneProgress {
                lane,
                delivered: messages.iter().map(OutboxMessage::id).collect(),
                delivery_failure: parse_failure(words),
            });
            let (lane, logged) = value_of(words, "tried").map(parse_lane).unwrap_or_default();
            let logged = logged.into_iter().map(|outbox_message| {
                delivery_attempt(lane.receiver, outbox_message.clone(), outbox_message.record.at)
            });
            ShardCommand::AcknowledgeLeased(AcknowledgeLeased {
                sink: words[0].into(),
                owner: user.0,
                seconds: value_of(words, "for").map_or(30, |span| (parse_time(span) / 1_000) as u32),
                sequence: words[1].parse().unwrap(),
                closes_gap: words.contains(&"gap"),
                progress: progress.into_iter().collect(),
                tries: logged.collect(),
            })
        },
        samples: vec![(8_220, sample.clone())],
        valid_cases: vec![(sample, lease_mail)],
        refusal_cases: |_| {
            vec![
                row!(AcknowledgeLeased, "OutOfBounds", |args| args.seconds = 301),
                row!(AcknowledgeLeased, "OutOfBounds", |args| args.sequence = 1_000_000),
                row!(AcknowledgeLeased, "OutOfBounds", |args| args.progress[0].delivered = vec![(1, 0); 1_001]),
                row!(AcknowledgeLeased, "OutOfBounds", |args| args.tries = vec![args.tries[0].clone(); 1_001]),
                row!(AcknowledgeLeased, "OutOfBounds", |args| args.tries[0].said = text_of_len(301)),
                row!(AcknowledgeLeased, "NoSuchSink", |args| args.sink = "other".into()),
                row!(AcknowledgeLeased, "NotLeased", |args| args.owner = 2),
                with_setup(row!(AcknowledgeLeased, "SinkLapsed", |_ask| {}), |world| {
                    world.shard.state.journal.sinks.get_mut("mail").unwrap().is_lapsed = true;
                }),
            ]
        },
        weight: 8,
        may_have_effect: |model, _| !model.leases.is_empty(),
        generate: |dice, model, _| {
            let (sink, owner) = any_lease(dice, model);
            let progress = (0..dice.below(3)).map(|_| LaneProgress {
                lane: any_lane(dice, model),
                delivered: (0..dice.below(3)).map(|_| any_message(dice).id()).collect(),
                delivery_failure: dice.one_in(2).then(|| any_failure(dice, model)),
            });
            let progress = progress.collect();
            let tries = (0..dice.below(4)).map(|_| DeliveryAttempt {
                said: any_response(dice),
                ..delivery_attempt(dice.below(3), any_message(dice), model.now)
            });
            let tries = tries.collect();
            let seconds = any_seconds(dice);
            let closes_gap = dice.one_in(4);
            let sequence = (model.last_sequence() + 1).saturating_sub(dice.below(30));
            let args = AcknowledgeLeased { sink, owner, seconds, sequence, closes_gap, progress, tries };
            ShardCommand::AcknowledgeLeased(args)
        },
    }
}

fn park_deliveries() -> Entry {
    let lane = ParkDelivery {
        lane: LANE,
        outbox_messages: vec![message(1), message(2)],
        delivery_failure: failure(Some(Timestamp(9))),
    };
    let sample = ShardCommand::ParkDeliveries(ParkDeliveries { sink: "mail".into(), owner: 1, lanes: vec![lane] });
    Entry {
        verb: "park",
        read: |Line { words, user, .. }| {
            let delivery_failure = parse_failure(words).unwrap_or(failure(None));
            let lanes = words[1..].iter().filter(|word| !word.contains('=')).map(|word| parse_lane(word));
            let lanes = lanes.map(|(lane, messages)| ParkDelivery {
                lane,
                outbox_messages: messages,
                delivery_failure: delivery_failure.clone(),
            });
            ShardCommand::ParkDeliveries(ParkDeliveries {
                sink: words[0].into(),
                owner: user.0,
                lanes: lanes.collect(),
            })
        },
        samples: vec![(8_210, sample.clone())],
        valid_cases: vec![(sample, lease_mail)],
        refusal_cases: |_| {
            vec![
                row!(ParkDeliveries, "OutOfBounds", |args| args.lanes[0].outbox_messages.clear()),
                row!(ParkDeliveries, "OutOfBounds", |args| args.lanes[0].outbox_messages = vec![message(1); 1_001]),
                row!(ParkDeliveries, "OutOfBounds", |args| args.lanes[0].lane.showtime = Some(ShowtimeId(0))),
                row!(ParkDeliveries, "OutOfBounds", |args| args.lanes[0].delivery_failure.why = text_of_len(301)),
                row!(ParkDeliveries, "NoSuchSink", |args| args.sink = "other".into()),
                row!(ParkDeliveries, "NotLeased", |args| args.owner = 2),
            ]
        },
        weight: 8,
        may_have_effect: |model, _| !model.leases.is_empty(),
        generate: |dice, model, _| {
            let (sink, owner) = any_lease(dice, model);
            let lanes = (0..=dice.below(3)).map(|_| {
                let count = if dice.one_in(40) { 0 } else { 1 + dice.below(4) };
                let messages = (0..count).map(|_| any_message(dice)).collect();
                ParkDelivery {
                    lane: any_lane(dice, model),
                    outbox_messages: messages,
                    delivery_failure: any_failure(dice, model),
                }
            });
            ShardCommand::ParkDeliveries(ParkDeliveries { sink, owner, lanes: lanes.collect() })
        },
    }
}

fn dead_letter_command(sink: &str, lanes: Lanes, remedy: DeadLetterAction) -> ShardCommand {
    ShardCommand::ResolveDeadLetters(ResolveDeadLetters { sink: sink.into(), lanes, remedy })
}

fn resolve_dead_letters() -> Entry {
    Entry {
        verb: "dead-letters",
        read: |Line { words, .. }| {
            let lanes = match words[1] {
                "all" => Lanes::All,
                one if one.contains('/') => Lanes::One(parse_lane(one).0),
                receiver => Lanes::Of(parse_lane(receiver).0.receiver),
            };
            let remedy = match words[2] {
                "retry" => DeadLetterAction::Retry,
                "drop" => DeadLetterAction::Drop,
                _ => DeadLetterAction::Skip((value_of(words, "skip").unwrap().parse().unwrap(), 0)),
            };
            dead_letter_command(words[0], lanes, remedy)
        },
        samples: vec![
            (8_240, dead_letter_command("mail", Lanes::All, DeadLetterAction::Retry)),
            (8_241, dead_letter_command("mail", Lanes::One(LANE), DeadLetterAction::Skip((1, 0)))),
            (8_242, dead_letter_command("mail", Lanes::Of(1), DeadLetterAction::Drop)),
        ],
        valid_cases: vec![(dead_letter_command("mail", Lanes::All, DeadLetterAction::Retry), lease_mail)],
        refusal_cases: |_| vec![row!(ResolveDeadLetters, "NoSuchSink", |args| args.sink = "other".into())],
        weight: 4,
        may_have_effect: |model, _| !model.lanes.is_empty(),
        generate: |dice, model, _| {
            let lane = any_lane(dice, model);
            let id = any_message(dice).id();
            let lanes = dice.pick(&[Lanes::All, Lanes::Of(lane.receiver), Lanes::One(lane)]);
            dead_letter_command(
                &any_sink(dice, model),
                lanes,
                dice.pick(&[DeadLetterAction::Retry, DeadLetterAction::Drop, DeadLetterAction::Skip(id)]),
            )
        },
    }
}

fn redeliver_command(sink: &str, receiver: u64, message: OutboxMessageId) -> ShardCommand {
    ShardCommand::Redeliver(Redeliver { sink: sink.into(), receiver, outbox_message: message })
}

fn redeliver() -> Entry {
    Entry {
        verb: "redeliver",
        read: |Line { words, .. }| {
            let (lane, messages) = parse_lane(words[1]);
            redeliver_command(words[0], lane.receiver, messages[0].id())
        },
        samples: vec![(8_230, redeliver_command("mail", 1, (1, 0)))],
        valid_cases: vec![(redeliver_command("mail", 1, (1, 0)), |world| {
            script(world, "5s one lease mail 30s; 5s one reached mail 1 tried=r1:1");
        })],
        refusal_cases: |_| {
            vec![
                row!(Redeliver, "NoSuchSink", |args| args.sink = "other".into()),
                row!(Redeliver, "NoSuchDelivery", |args| args.outbox_message = (2, 0)),
                row!(Redeliver, "AtCapacity", "5s one park mail r1/1:1 r1/2:1", |_ask| {}),
            ]
        },
        weight: 3,
        may_have_effect: |model, _| !model.logs.is_empty(),
        generate: |dice, model, _| {
            if model.logs.is_empty() || dice.one_in(5) {
                return redeliver_command(&any_sink(dice, model), dice.below(3), any_message(dice).id());
            }
            let log = dice.pick(&model.logs);
            redeliver_command(&log.sink, log.receiver, dice.pick(&log.attempts).outbox_message.id())
        },
    }
}
