//! Commands common to all groups: limits, sinks and the level.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        tick_entry(),
        set_limits_entry(),
        register_sink_entry(),
        acknowledge_events_entry(),
        remove_sink_entry(),
        raise_level_entry(),
    ]
}

fn tick_entry() -> Entry {
    Entry {
        verb: "tick",
        read: |_| DirectoryCommand::Tick,
        samples: vec![(101, DirectoryCommand::Tick)],
        valid_cases: vec![(DirectoryCommand::Tick, no_setup)],
        refusal_cases: || Vec::new(),
        generate: |_, _| DirectoryCommand::Tick,
    }
}

fn set_limits_entry() -> Entry {
    Entry {
        verb: "limits",
        read: |words| {
            DirectoryCommand::SetLimits(SetLimits {
                requests_max: words.number("requests"),
                request_age_max: words.option("age").map(|text| Millis(script::millis(&text))),
                event_age_min: words.option("events").map(|text| Millis(script::millis(&text))),
                events_max: words.number("eventsmax"),
                tickets_max: words.number("tickets"),
            })
        },
        samples: vec![(
            103,
            DirectoryCommand::SetLimits(SetLimits { requests_max: Some(5_000), ..SetLimits::default() }),
        )],
        valid_cases: vec![(
            DirectoryCommand::SetLimits(SetLimits { requests_max: Some(5_000), ..SetLimits::default() }),
            no_setup,
        )],
        refusal_cases: || vec![row!(SetLimits, "OutOfBounds", |args| args.requests_max = Some(1))],
        generate: |dice, _| {
            DirectoryCommand::SetLimits(SetLimits {
                requests_max: dice.pick(&[None, None, Some(999), Some(1_000), Some(100_000_000), Some(100_000_001)]),
                request_age_max: dice.pick(&[None, None, Some(999), Some(1_000), Some(60_000)]).map(Millis),
                event_age_min: dice.pick(&[None, None, Some(0), Some(365 * 86_400_000), Some(u64::MAX)]).map(Millis),
                events_max: dice.pick(&[None, None, None, Some(999), Some(1_000)]),
                tickets_max: dice.pick(&[None, None, Some(0), Some(1), Some(100_000_000)]),
            })
        },
    }
}

fn register_sink_entry() -> Entry {
    Entry {
        verb: "follow",
        read: |words| DirectoryCommand::RegisterSink(RegisterSink { sink: words.name() }),
        samples: vec![(104, sink("broker")), (105, sink("archive"))],
        valid_cases: vec![(sink("archive"), no_setup)],
        refusal_cases: || {
            vec![
                row!(RegisterSink, "OutOfBounds", |args| args.sink.clear()),
                row!(
                    RegisterSink,
                    "AtCapacity",
                    |world| fill_to_limit(world, |number| sink(&number.to_string())),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, _| DirectoryCommand::RegisterSink(RegisterSink { sink: dice.sink() }),
    }
}

fn acknowledge_events_entry() -> Entry {
    Entry {
        verb: "acknowledge",
        read: |words| {
            let sequence = words.plain[1].parse().unwrap();
            DirectoryCommand::AcknowledgeEvents(AcknowledgeEvents { sink: words.name(), sequence })
        },
        samples: vec![(
            129,
            DirectoryCommand::AcknowledgeEvents(AcknowledgeEvents { sink: "broker".into(), sequence: 3 }),
        )],
        valid_cases: vec![(
            DirectoryCommand::AcknowledgeEvents(AcknowledgeEvents { sink: "broker".into(), sequence: 1 }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(AcknowledgeEvents, "OutOfBounds", |args| args.sequence = 1_000_000),
                row!(AcknowledgeEvents, "NoSuchSink", |args| args.sink = "other".into()),
                row!(
                    AcknowledgeEvents,
                    "SinkLapsed",
                    |world| world.state.journal.sinks.get_mut("broker").unwrap().is_lapsed = true,
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            let sequence = dice.below(model.last_sequence() + 2);
            DirectoryCommand::AcknowledgeEvents(AcknowledgeEvents { sink: dice.sink(), sequence })
        },
    }
}

fn remove_sink_entry() -> Entry {
    Entry {
        verb: "unfollow",
        read: |words| DirectoryCommand::RemoveSink(RemoveSink { sink: words.name() }),
        samples: vec![(130, DirectoryCommand::RemoveSink(RemoveSink { sink: "archive".into() }))],
        valid_cases: vec![(DirectoryCommand::RemoveSink(RemoveSink { sink: "broker".into() }), no_setup)],
        refusal_cases: || vec![row!(RemoveSink, "OutOfBounds", |args| args.sink = text_of_len(101))],
        generate: |dice, _| DirectoryCommand::RemoveSink(RemoveSink { sink: dice.sink() }),
    }
}

fn raise_level_entry() -> Entry {
    Entry {
        verb: "raise",
        read: |words| {
            DirectoryCommand::RaiseLevel(RaiseLevel {
                to: words.plain[0].parse().unwrap(),
                history: words.number("history").unwrap_or(7),
            })
        },
        samples: vec![
            (201, DirectoryCommand::RaiseLevel(RaiseLevel { to: 2, history: 1 << 40 })),
            (301, DirectoryCommand::RaiseLevel(RaiseLevel { to: 3, history: 1 << 40 })),
        ],
        valid_cases: vec![(DirectoryCommand::RaiseLevel(RaiseLevel { to: 2, history: 1 }), no_setup)],
        refusal_cases: || vec![row!(RaiseLevel, "OutOfBounds", |args| args.to = 9)],
        generate: |dice, _| {
            DirectoryCommand::RaiseLevel(RaiseLevel {
                to: dice.pick(&[0, 1, 2, 2, 2, 2, 3, 4, 5, 6, 7, 8]),
                history: dice.below(5),
            })
        },
    }
}
