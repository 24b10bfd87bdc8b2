//! Commands common to all groups: limits, sinks and the level.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![tick(), set_limits(), register_sink(), acknowledge_events(), remove_sink(), raise_level()]
}

fn tick() -> Entry {
    Entry {
        verb: "tick",
        read: |_| ShardCommand::Tick,
        samples: vec![(480, ShardCommand::Tick)],
        valid_cases: vec![(ShardCommand::Tick, no_setup)],
        refusal_cases: |_| Vec::new(),
        weight: 30,
        may_have_effect: |_, _| true,
        generate: |_, _, _| ShardCommand::Tick,
    }
}

fn set_limits() -> Entry {
    Entry {
        verb: "limits",
        read: |Line { words, .. }| {
            ShardCommand::SetLimits(SetLimits {
                requests_max: words.iter().find_map(|word| word.strip_prefix("requests=")?.parse().ok()),
                request_age_max: words.iter().find_map(|w| Some(Millis(parse_time(w.strip_prefix("age=")?)))),
                event_age_min: words.iter().find_map(|w| Some(Millis(parse_time(w.strip_prefix("events=")?)))),
                events_max: words.iter().find_map(|word| word.strip_prefix("eventsmax=")?.parse().ok()),
                tickets_max: words.iter().find_map(|word| word.strip_prefix("tickets=")?.parse().ok()),
            })
        },
        samples: vec![(320, ShardCommand::SetLimits(SetLimits { requests_max: Some(5_000), ..SetLimits::default() }))],
        valid_cases: vec![(
            ShardCommand::SetLimits(SetLimits { requests_max: Some(5_000), ..SetLimits::default() }),
            no_setup,
        )],
        refusal_cases: |_| vec![row!(SetLimits, "OutOfBounds", |args| args.requests_max = Some(1))],
        weight: 6,
        may_have_effect: |_, _| true,
        generate: |dice, _, _| {
            ShardCommand::SetLimits(SetLimits {
                requests_max: dice.pick(&[None, None, Some(1_000), Some(1)]),
                request_age_max: dice.pick(&[None, Some(Millis(1_000)), Some(Millis(60_000))]),
                event_age_min: dice.pick(&[None, Some(Millis(0)), Some(Millis(5_000))]),
                events_max: dice.pick(&[None, None, Some(1_000), Some(999)]),
                tickets_max: dice.pick(&[None, Some(3), Some(20)]),
            })
        },
    }
}

fn register_sink() -> Entry {
    Entry {
        verb: "register",
        read: |Line { words, .. }| ShardCommand::RegisterSink(RegisterSink { sink: words.concat() }),
        samples: vec![(330, ShardCommand::RegisterSink(RegisterSink { sink: text() }))],
        valid_cases: vec![(ShardCommand::RegisterSink(RegisterSink { sink: "broker".into() }), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(RegisterSink, "OutOfBounds", |args| args.sink.clear()),
                exclusive_with(row!(RegisterSink, "NotLeased", "5s one lease broker 30s", |_ask| {}), &["AtCapacity"]),
                with_setup(row!(RegisterSink, "AtCapacity", |_ask| {}), |world| {
                    for number in 0..100 {
                        let sink = format!("sink{number}");
                        let _ = apply_request(world, None, ShardCommand::RegisterSink(RegisterSink { sink }));
                    }
                }),
            ]
        },
        weight: 6,
        may_have_effect: |_, _| true,
        generate: |dice, _, _| ShardCommand::RegisterSink(RegisterSink { sink: any::sink(dice) }),
    }
}

fn acknowledge_events() -> Entry {
    Entry {
        verb: "acknowledge",
        read: |Line { words, .. }| {
            ShardCommand::AcknowledgeEvents(AcknowledgeEvents {
                sink: words[0].to_owned(),
                sequence: words[1].parse().unwrap(),
            })
        },
        samples: vec![(340, ShardCommand::AcknowledgeEvents(AcknowledgeEvents { sink: text(), sequence: 1 }))],
        valid_cases: vec![(
            ShardCommand::AcknowledgeEvents(AcknowledgeEvents { sink: "broker".into(), sequence: 1 }),
            |world| {
                apply_request(world, None, ShardCommand::RegisterSink(RegisterSink { sink: "broker".into() })).unwrap();
            },
        )],
        refusal_cases: |_| {
            vec![
                row!(AcknowledgeEvents, "OutOfBounds", |args| args.sequence = 1_000_000),
                row!(AcknowledgeEvents, "NoSuchSink", |args| args.sink = "other".into()),
                row!(AcknowledgeEvents, "NotLeased", "5s one lease broker 30s", |_ask| {}),
                with_setup(row!(AcknowledgeEvents, "SinkLapsed", |_ask| {}), |world| {
                    world.shard.state.journal.sinks.get_mut("broker").unwrap().is_lapsed = true;
                }),
            ]
        },
        weight: 14,
        may_have_effect: |model, _| !model.sinks.is_empty(),
        generate: |dice, model, _| {
            let sequence = (model.last_sequence() + 1).saturating_sub(dice.below(40));
            ShardCommand::AcknowledgeEvents(AcknowledgeEvents { sink: any::sink(dice), sequence })
        },
    }
}

fn remove_sink() -> Entry {
    Entry {
        verb: "unregister",
        read: |Line { words, .. }| ShardCommand::RemoveSink(RemoveSink { sink: words.concat() }),
        samples: vec![(350, ShardCommand::RemoveSink(RemoveSink { sink: text() }))],
        valid_cases: vec![(ShardCommand::RemoveSink(RemoveSink { sink: "broker".into() }), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(RemoveSink, "OutOfBounds", |args| args.sink = text_of_len(101)),
                row!(RemoveSink, "InUse", "5s one lease broker 30s; 5s one park broker r1:1", |_ask| {}),
            ]
        },
        weight: 6,
        may_have_effect: |_, _| true,
        generate: |dice, _, _| ShardCommand::RemoveSink(RemoveSink { sink: any::sink(dice) }),
    }
}

fn raise_level() -> Entry {
    Entry {
        verb: "raise",
        read: |Line { words, .. }| {
            let to = words[0].parse().unwrap();
            let history = words.get(1).map_or(7, |word| word.parse().unwrap());
            ShardCommand::RaiseLevel(RaiseLevel { to, history })
        },
        samples: vec![(360, ShardCommand::RaiseLevel(RaiseLevel { to: 2, history: 1 << 40 }))],
        valid_cases: vec![(ShardCommand::RaiseLevel(RaiseLevel { to: 2, history: 1 }), no_setup)],
        refusal_cases: |_| vec![row!(RaiseLevel, "OutOfBounds", |args| args.to = 9)],
        weight: 4,
        may_have_effect: |_, _| true,
        generate: |dice, _, _| {
            let to = dice.pick(&[0, 1, 1, 2, 3, 4, 5, 6, 7, 8]);
            let history = dice.pick(&[0, 1, 2, 3]);
            ShardCommand::RaiseLevel(RaiseLevel { to, history })
        },
    }
}
