//! Commands for sale settings and queue state.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        create_showtime(),
        update_sale(),
        open_queue(),
        pause_queue(),
        resume_queue(),
        close_queue(),
        close_unused(),
        await_opening(),
        set_queue_message(),
        record_beacon(),
        keep_accessible(),
        count_addresses(),
    ]
}

fn create_showtime() -> Entry {
    Entry {
        verb: "sale",
        read: |Line { words, showtime, price, .. }| {
            let mut sale = Sale { method: method(words[0]), ..Sale::default() };
            sale.opens_at = Some(Timestamp(0));
            let sale = patch(&words[1..]).apply(&sale);
            let prices = price.map_or(vec![eur(5_000), eur(3_000), eur(1_000)], |price| vec![price; 3]);
            ShardCommand::CreateShowtime(CreateShowtime {
                showtime,
                organisation: OrganisationId(1),
                seat_map: small_venue(),
                prices,
                sale,
                draw_secret: [9; 32],
            })
        },
        samples: vec![(1_000, create_showtime_command(crate::testing::golden::sale()))],
        valid_cases: vec![(
            ShardCommand::CreateShowtime(CreateShowtime {
                showtime: ShowtimeId::new(GROUP, 2),
                organisation: OrganisationId(1),
                seat_map: small_venue(),
                prices: vec![eur(5_000), eur(3_000), eur(1_000)],
                sale: Sale::default(),
                draw_secret: [1; 32],
            }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(CreateShowtime, "OutOfBounds", |args| args.prices[0].amount = -1),
                row!(CreateShowtime, "AlreadyExists", |args| args.showtime = showtime_id()),
                with_setup(row!(CreateShowtime, "AtCapacity", |_ask| {}), |world| {
                    for counter in 100..200 {
                        script(world, &format!("5s org sale fifo showtime={counter}"));
                        if world.shard.showtimes.len() == 7 {
                            return;
                        }
                    }
                }),
            ]
        },
        weight: 6,
        may_have_effect: |model, _| model.shows.len() < 3,
        generate: |dice, model, _| {
            let known: Vec<u64> = model.shows.keys().map(|id| id.counter()).collect();
            let number = 1 + dice.below(3);
            let mut args = any::create(dice, number);
            if !known.is_empty() && dice.one_in(3) {
                // Repeat the command that created an existing showtime.
                args = model.create_command(ShowtimeId::new(GROUP, dice.pick(&known)));
            }
            match dice.below(12) {
                0 => args.showtime = ShowtimeId::new(GroupId(8), 1),
                1 => drop(args.prices.pop()),
                2 => args.sale.hold_ttl = Millis(1),
                _ => {}
            }
            ShardCommand::CreateShowtime(args)
        },
    }
}

fn update_sale() -> Entry {
    Entry {
        verb: "update",
        read: |Line { words, showtime, .. }| ShardCommand::UpdateSale(UpdateSale { showtime, patch: patch(words) }),
        samples: vec![(
            300,
            ShardCommand::UpdateSale(UpdateSale {
                showtime: SHOWTIME,
                patch: SalePatch {
                    rate_per_minute: Some(6_000),
                    active_max: Some(50),
                    claim_ttl: Some(Millis(5_000)),
                    closes_at: Some(Some(Timestamp(1 << 40))),
                    beacon: Some(None),
                    ..SalePatch::default()
                },
            }),
        )],
        valid_cases: vec![(
            ShardCommand::UpdateSale(UpdateSale { showtime: SHOWTIME, patch: patch(&["rate=60"]) }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(UpdateSale, "OutOfBounds", |args| args.patch.rate_per_minute = Some(0)),
                row!(UpdateSale, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                dependent(row!(UpdateSale, "OutOfBounds", |args| args.patch.method = Some(Method::Draw))),
            ]
        },
        weight: 14,
        may_have_effect: |_, _| true,
        generate: |dice, model, &Targets { showtime, .. }| {
            let patch = any::patch(dice, model.now);
            ShardCommand::UpdateSale(UpdateSale { showtime, patch })
        },
    }
}

fn open_queue() -> Entry {
    Entry {
        verb: "open",
        read: |Line { showtime, .. }| ShardCommand::OpenQueue(OpenQueue { showtime }),
        samples: vec![(450, ShardCommand::OpenQueue(OpenQueue { showtime: SHOWTIME }))],
        valid_cases: vec![(ShardCommand::OpenQueue(OpenQueue { showtime: ShowtimeId::new(GROUP, 2) }), |world| {
            script(world, "5s org sale fifo opens=never showtime=2")
        })],
        refusal_cases: |_| {
            vec![
                row!(OpenQueue, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                exclusive_with(
                    row!(OpenQueue, "ShowtimeCanceled", "5s org calloff Storm showtime=2", |_ask| {}),
                    &["BeaconMissing", "DrawAnnounced"],
                ),
                row!(OpenQueue, "WrongQueueState", "5s org apply 1 replace showtime=2", |_ask| {}),
                // A closed queue never receives its beacon.
                with_setup(row!(OpenQueue, "BeaconMissing", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&ShowtimeId::new(GROUP, 2)).unwrap();
                    showtime.queue.await_beacon();
                }),
                // A queue awaits its beacon only from its opening time.
                exclusive_with(
                    with_setup(
                        row!(OpenQueue, "DrawAnnounced", |args| args.showtime = ShowtimeId::new(GROUP, 4)),
                        |world| {
                            script(world, "5s org sale draw showtime=4 opens=99s");
                        },
                    ),
                    &["NoSuchShowtime", "WrongQueueState", "BeaconMissing"],
                ),
            ]
        },
        weight: 14,
        may_have_effect: |_, show| is_before_opening(show) || show.state == QueueState::Closed,
        generate: |_, _, &Targets { showtime, .. }| ShardCommand::OpenQueue(OpenQueue { showtime }),
    }
}

fn pause_queue() -> Entry {
    Entry {
        verb: "pause",
        read: |Line { showtime, .. }| ShardCommand::PauseQueue(PauseQueue { showtime }),
        samples: vec![(370, ShardCommand::PauseQueue(PauseQueue { showtime: SHOWTIME }))],
        valid_cases: vec![(ShardCommand::PauseQueue(PauseQueue { showtime: SHOWTIME }), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(PauseQueue, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(PauseQueue, "WrongQueueState", "5s org close", |_ask| {}),
            ]
        },
        weight: 10,
        may_have_effect: |_, _| true,
        generate: |_, _, &Targets { showtime, .. }| ShardCommand::PauseQueue(PauseQueue { showtime }),
    }
}

fn resume_queue() -> Entry {
    Entry {
        verb: "resume",
        read: |Line { showtime, .. }| ShardCommand::ResumeQueue(ResumeQueue { showtime }),
        samples: vec![(380, ShardCommand::ResumeQueue(ResumeQueue { showtime: SHOWTIME }))],
        valid_cases: vec![(ShardCommand::ResumeQueue(ResumeQueue { showtime: SHOWTIME }), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(ResumeQueue, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(ResumeQueue, "WrongQueueState", "5s org close", |_ask| {}),
            ]
        },
        weight: 14,
        may_have_effect: |_, show| show.state == QueueState::Paused,
        generate: |_, _, &Targets { showtime, .. }| ShardCommand::ResumeQueue(ResumeQueue { showtime }),
    }
}

fn close_queue() -> Entry {
    Entry {
        verb: "close",
        read: |Line { showtime, .. }| ShardCommand::CloseQueue(CloseQueue { showtime }),
        samples: vec![(470, ShardCommand::CloseQueue(CloseQueue { showtime: SHOWTIME }))],
        valid_cases: vec![(ShardCommand::CloseQueue(CloseQueue { showtime: SHOWTIME }), no_setup)],
        refusal_cases: |_| vec![row!(CloseQueue, "NoSuchShowtime", |args| args.showtime = unknown_showtime())],
        weight: 2,
        may_have_effect: |_, _| true,
        generate: |_, _, &Targets { showtime, .. }| ShardCommand::CloseQueue(CloseQueue { showtime }),
    }
}

fn close_unused() -> Entry {
    Entry {
        verb: "unused",
        read: |Line { showtime, .. }| ShardCommand::CloseUnused(CloseUnused { showtime }),
        samples: vec![(465, ShardCommand::CloseUnused(CloseUnused { showtime: SHOWTIME }))],
        valid_cases: vec![(ShardCommand::CloseUnused(CloseUnused { showtime: ShowtimeId::new(GROUP, 2) }), |world| {
            script(world, "5s org sale fifo showtime=2")
        })],
        refusal_cases: |_| {
            vec![
                row!(CloseUnused, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(CloseUnused, "InUse", "5s ann join showtime=2", |_ask| {}),
                row!(CloseUnused, "WrongQueueState", "5s org pause showtime=2", |_ask| {}),
            ]
        },
        weight: 1,
        may_have_effect: |_, _| true,
        generate: |_, _, &Targets { showtime, .. }| ShardCommand::CloseUnused(CloseUnused { showtime }),
    }
}

fn await_opening() -> Entry {
    Entry {
        verb: "await",
        read: |Line { showtime, .. }| ShardCommand::AwaitOpening(AwaitOpening { showtime }),
        samples: vec![(390, ShardCommand::AwaitOpening(AwaitOpening { showtime: SHOWTIME }))],
        valid_cases: vec![(
            ShardCommand::AwaitOpening(AwaitOpening { showtime: ShowtimeId::new(GROUP, 2) }),
            |world| script(world, "5s org sale fifo opens=never showtime=2; 5s org open showtime=2"),
        )],
        refusal_cases: |_| {
            vec![
                row!(AwaitOpening, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(AwaitOpening, "WrongQueueState", "5s org close showtime=2", |_ask| {}),
            ]
        },
        weight: 30,
        may_have_effect: |model, show| !is_before_opening(show) && show.sale.opens_at.is_none_or(|at| at > model.now),
        generate: |_, _, &Targets { showtime, .. }| ShardCommand::AwaitOpening(AwaitOpening { showtime }),
    }
}

fn set_queue_message() -> Entry {
    Entry {
        verb: "message",
        read: |Line { words, showtime, .. }| {
            let text = (!words.is_empty()).then(|| words.join(" "));
            ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text })
        },
        samples: vec![(290, ShardCommand::SetQueueMessage(SetQueueMessage { showtime: SHOWTIME, text: Some(text()) }))],
        valid_cases: vec![(
            ShardCommand::SetQueueMessage(SetQueueMessage { showtime: SHOWTIME, text: Some("soon".into()) }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(SetQueueMessage, "OutOfBounds", |args| args.text = Some(text_of_len(501))),
                row!(SetQueueMessage, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
            ]
        },
        weight: 6,
        may_have_effect: |_, _| true,
        generate: |dice, _, &Targets { showtime, .. }| {
            let long = "x".repeat(501);
            let text = dice.pick(&[None, Some("soon"), Some("sorry"), Some(&*long)]).map(str::to_owned);
            ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text })
        },
    }
}

fn record_beacon() -> Entry {
    Entry {
        verb: "beacon",
        read: |Line { words, showtime, .. }| {
            ShardCommand::RecordBeacon(RecordBeacon {
                showtime,
                round: words[0].parse().unwrap(),
                randomness: words[1].bytes().collect(),
            })
        },
        samples: vec![(
            310,
            ShardCommand::RecordBeacon(RecordBeacon { showtime: SHOWTIME, round: 7, randomness: vec![1, 2, 3] }),
        )],
        valid_cases: vec![(
            ShardCommand::RecordBeacon(RecordBeacon {
                showtime: ShowtimeId::new(GROUP, 3),
                round: 7,
                randomness: vec![1],
            }),
            |world| script(world, "5s org sale draw showtime=3 opens=5s beacon=7"),
        )],
        refusal_cases: |_| {
            vec![
                row!(RecordBeacon, "OutOfBounds", |args| args.randomness.clear()),
                row!(RecordBeacon, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                dependent(row!(RecordBeacon, "OutOfBounds", |args| args.round = 8)),
                with_setup(row!(RecordBeacon, "AlreadyExists", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&ShowtimeId::new(GROUP, 3)).unwrap();
                    showtime.set_beacon(b"other".to_vec());
                }),
                row!(RecordBeacon, "WrongQueueState", "5s org close showtime=3", |_ask| {}),
            ]
        },
        weight: 10,
        may_have_effect: |_, show| show.sale.beacon.is_some() && is_before_opening(show),
        generate: |dice, _, &Targets { showtime, .. }| {
            let randomness = dice.pick(&[vec![1; 8], vec![1; 8], vec![1; 8], vec![2; 32], vec![]]);
            ShardCommand::RecordBeacon(RecordBeacon { showtime, round: 7 + dice.below(2), randomness })
        },
    }
}

fn keep_accessible() -> Entry {
    Entry {
        verb: "accessible",
        read: |Line { words, showtime, .. }| {
            ShardCommand::KeepAccessible(KeepAccessible { showtime, hours: words[0].parse().ok() })
        },
        samples: vec![(110, ShardCommand::KeepAccessible(KeepAccessible { showtime: SHOWTIME, hours: Some(24) }))],
        valid_cases: vec![(
            ShardCommand::KeepAccessible(KeepAccessible { showtime: SHOWTIME, hours: Some(24) }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(KeepAccessible, "OutOfBounds", |args| args.hours = Some(9_000)),
                row!(KeepAccessible, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
            ]
        },
        weight: 4,
        may_have_effect: |_, _| true,
        generate: |dice, _, &Targets { showtime, .. }| {
            let hours = dice.pick(&[None, Some(0), Some(24), Some(24), Some(9_000)]);
            ShardCommand::KeepAccessible(KeepAccessible { showtime, hours })
        },
    }
}

fn count_addresses() -> Entry {
    Entry {
        verb: "addresses",
        read: |Line { words, showtime, .. }| {
            ShardCommand::CountAddresses(CountAddresses { showtime, counts: words[0] == "count" })
        },
        samples: vec![(430, ShardCommand::CountAddresses(CountAddresses { showtime: SHOWTIME, counts: true }))],
        valid_cases: vec![(
            ShardCommand::CountAddresses(CountAddresses { showtime: SHOWTIME, counts: true }),
            no_setup,
        )],
        refusal_cases: |_| vec![row!(CountAddresses, "NoSuchShowtime", |args| args.showtime = unknown_showtime())],
        weight: 10,
        may_have_effect: |_, _| true,
        generate: |dice, _, &Targets { showtime, .. }| {
            ShardCommand::CountAddresses(CountAddresses { showtime, counts: !dice.one_in(3) })
        },
    }
}
