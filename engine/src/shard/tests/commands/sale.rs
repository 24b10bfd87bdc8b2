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
        samples: vec![(1_000, created(crate::golden::sale()))],
        granted: vec![(
            ShardCommand::CreateShowtime(CreateShowtime {
                showtime: ShowtimeId::new(GROUP, 2),
                organisation: OrganisationId(1),
                seat_map: small_venue(),
                prices: vec![eur(5_000), eur(3_000), eur(1_000)],
                sale: Sale::default(),
                draw_secret: [1; 32],
            }),
            nothing,
        )],
        refused: |_| {
            vec![
                row!(CreateShowtime, "OutOfBounds", |ask| ask.prices[0].amount = -1),
                row!(CreateShowtime, "AlreadyExists", |ask| ask.showtime = showtime_id()),
                prepared(row!(CreateShowtime, "AtCapacity", |_ask| {}), |world| {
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
        may_matter: |model, _| model.shows.len() < 3,
        draw: |dice, model, _| {
            let known: Vec<u64> = model.shows.keys().map(|id| id.counter()).collect();
            let number = 1 + dice.below(3);
            let mut ask = any::create(dice, number);
            if !known.is_empty() && dice.one_in(3) {
                // Repeat the command that created an existing showtime.
                ask = model.creation(ShowtimeId::new(GROUP, dice.pick(&known)));
            }
            match dice.below(12) {
                0 => ask.showtime = ShowtimeId::new(GroupId(8), 1),
                1 => drop(ask.prices.pop()),
                2 => ask.sale.hold_ttl = Millis(1),
                _ => {}
            }
            ShardCommand::CreateShowtime(ask)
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
        granted: vec![(
            ShardCommand::UpdateSale(UpdateSale { showtime: SHOWTIME, patch: patch(&["rate=60"]) }),
            nothing,
        )],
        refused: |_| {
            vec![
                row!(UpdateSale, "OutOfBounds", |ask| ask.patch.rate_per_minute = Some(0)),
                row!(UpdateSale, "NoSuchShowtime", |ask| ask.showtime = another()),
                dependent(row!(UpdateSale, "OutOfBounds", |ask| ask.patch.method = Some(Method::Draw))),
            ]
        },
        weight: 14,
        may_matter: |_, _| true,
        draw: |dice, model, &Subject { showtime, .. }| {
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
        granted: vec![(ShardCommand::OpenQueue(OpenQueue { showtime: ShowtimeId::new(GROUP, 2) }), |world| {
            script(world, "5s org sale fifo opens=never showtime=2")
        })],
        refused: |_| {
            vec![
                row!(OpenQueue, "NoSuchShowtime", |ask| ask.showtime = another()),
                apart(
                    row!(OpenQueue, "ShowtimeCanceled", "5s org calloff Storm showtime=2", |_ask| {}),
                    &["BeaconMissing", "DrawAnnounced"],
                ),
                row!(OpenQueue, "WrongQueueState", "5s org close showtime=2", |_ask| {}),
                // A closed queue never receives its beacon.
                prepared(row!(OpenQueue, "BeaconMissing", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&ShowtimeId::new(GROUP, 2)).unwrap();
                    showtime.queue.await_beacon();
                }),
                // A queue awaits its beacon only from its opening time.
                apart(
                    prepared(
                        row!(OpenQueue, "DrawAnnounced", |ask| ask.showtime = ShowtimeId::new(GROUP, 4)),
                        |world| {
                            script(world, "5s org raise 3; 5s org sale draw showtime=4 opens=99s");
                        },
                    ),
                    &["NoSuchShowtime", "WrongQueueState", "BeaconMissing"],
                ),
            ]
        },
        weight: 14,
        may_matter: |_, show| is_ahead(show) || show.state == QueueState::Closed,
        draw: |_, _, &Subject { showtime, .. }| ShardCommand::OpenQueue(OpenQueue { showtime }),
    }
}

fn pause_queue() -> Entry {
    Entry {
        verb: "pause",
        read: |Line { showtime, .. }| ShardCommand::PauseQueue(PauseQueue { showtime }),
        samples: vec![(370, ShardCommand::PauseQueue(PauseQueue { showtime: SHOWTIME }))],
        granted: vec![(ShardCommand::PauseQueue(PauseQueue { showtime: SHOWTIME }), nothing)],
        refused: |_| {
            vec![
                row!(PauseQueue, "NoSuchShowtime", |ask| ask.showtime = another()),
                row!(PauseQueue, "WrongQueueState", "5s org close", |_ask| {}),
            ]
        },
        weight: 10,
        may_matter: |_, _| true,
        draw: |_, _, &Subject { showtime, .. }| ShardCommand::PauseQueue(PauseQueue { showtime }),
    }
}

fn resume_queue() -> Entry {
    Entry {
        verb: "resume",
        read: |Line { showtime, .. }| ShardCommand::ResumeQueue(ResumeQueue { showtime }),
        samples: vec![(380, ShardCommand::ResumeQueue(ResumeQueue { showtime: SHOWTIME }))],
        granted: vec![(ShardCommand::ResumeQueue(ResumeQueue { showtime: SHOWTIME }), nothing)],
        refused: |_| {
            vec![
                row!(ResumeQueue, "NoSuchShowtime", |ask| ask.showtime = another()),
                row!(ResumeQueue, "WrongQueueState", "5s org close", |_ask| {}),
            ]
        },
        weight: 14,
        may_matter: |_, show| show.state == QueueState::Paused,
        draw: |_, _, &Subject { showtime, .. }| ShardCommand::ResumeQueue(ResumeQueue { showtime }),
    }
}

fn close_queue() -> Entry {
    Entry {
        verb: "close",
        read: |Line { showtime, .. }| ShardCommand::CloseQueue(CloseQueue { showtime }),
        samples: vec![(470, ShardCommand::CloseQueue(CloseQueue { showtime: SHOWTIME }))],
        granted: vec![(ShardCommand::CloseQueue(CloseQueue { showtime: SHOWTIME }), nothing)],
        refused: |_| vec![row!(CloseQueue, "NoSuchShowtime", |ask| ask.showtime = another())],
        weight: 2,
        may_matter: |_, _| true,
        draw: |_, _, &Subject { showtime, .. }| ShardCommand::CloseQueue(CloseQueue { showtime }),
    }
}

fn close_unused() -> Entry {
    Entry {
        verb: "unused",
        read: |Line { showtime, .. }| ShardCommand::CloseUnused(CloseUnused { showtime }),
        samples: vec![(465, ShardCommand::CloseUnused(CloseUnused { showtime: SHOWTIME }))],
        granted: vec![(ShardCommand::CloseUnused(CloseUnused { showtime: ShowtimeId::new(GROUP, 2) }), |world| {
            script(world, "5s org sale fifo showtime=2")
        })],
        refused: |_| {
            vec![
                row!(CloseUnused, "NoSuchShowtime", |ask| ask.showtime = another()),
                row!(CloseUnused, "InUse", "5s ann join showtime=2", |_ask| {}),
                row!(CloseUnused, "WrongQueueState", "5s org pause showtime=2", |_ask| {}),
            ]
        },
        weight: 1,
        may_matter: |_, _| true,
        draw: |_, _, &Subject { showtime, .. }| ShardCommand::CloseUnused(CloseUnused { showtime }),
    }
}

fn await_opening() -> Entry {
    Entry {
        verb: "await",
        read: |Line { showtime, .. }| ShardCommand::AwaitOpening(AwaitOpening { showtime }),
        samples: vec![(390, ShardCommand::AwaitOpening(AwaitOpening { showtime: SHOWTIME }))],
        granted: vec![(ShardCommand::AwaitOpening(AwaitOpening { showtime: ShowtimeId::new(GROUP, 2) }), |world| {
            script(world, "5s org sale fifo opens=never showtime=2; 5s org open showtime=2")
        })],
        refused: |_| {
            vec![
                row!(AwaitOpening, "NoSuchShowtime", |ask| ask.showtime = another()),
                row!(AwaitOpening, "WrongQueueState", "5s org close showtime=2", |_ask| {}),
            ]
        },
        weight: 30,
        may_matter: |model, show| !is_ahead(show) && show.sale.opens_at.is_none_or(|at| at > model.now),
        draw: |_, _, &Subject { showtime, .. }| ShardCommand::AwaitOpening(AwaitOpening { showtime }),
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
        granted: vec![(
            ShardCommand::SetQueueMessage(SetQueueMessage { showtime: SHOWTIME, text: Some("soon".into()) }),
            nothing,
        )],
        refused: |_| {
            vec![
                row!(SetQueueMessage, "OutOfBounds", |ask| ask.text = Some(long(501))),
                row!(SetQueueMessage, "NoSuchShowtime", |ask| ask.showtime = another()),
            ]
        },
        weight: 6,
        may_matter: |_, _| true,
        draw: |dice, _, &Subject { showtime, .. }| {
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
        granted: vec![(
            ShardCommand::RecordBeacon(RecordBeacon {
                showtime: ShowtimeId::new(GROUP, 3),
                round: 7,
                randomness: vec![1],
            }),
            |world| script(world, "5s org sale draw showtime=3 opens=5s beacon=7"),
        )],
        refused: |_| {
            vec![
                row!(RecordBeacon, "OutOfBounds", |ask| ask.randomness.clear()),
                row!(RecordBeacon, "NoSuchShowtime", |ask| ask.showtime = another()),
                dependent(row!(RecordBeacon, "OutOfBounds", |ask| ask.round = 8)),
                prepared(row!(RecordBeacon, "AlreadyExists", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&ShowtimeId::new(GROUP, 3)).unwrap();
                    showtime.set_beacon(b"other".to_vec());
                }),
                row!(RecordBeacon, "WrongQueueState", "5s org close showtime=3", |_ask| {}),
            ]
        },
        weight: 10,
        may_matter: |_, show| show.sale.beacon.is_some() && is_ahead(show),
        draw: |dice, _, &Subject { showtime, .. }| {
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
        granted: vec![(ShardCommand::KeepAccessible(KeepAccessible { showtime: SHOWTIME, hours: Some(24) }), nothing)],
        refused: |_| {
            vec![
                row!(KeepAccessible, "OutOfBounds", |ask| ask.hours = Some(9_000)),
                row!(KeepAccessible, "NoSuchShowtime", |ask| ask.showtime = another()),
            ]
        },
        weight: 4,
        may_matter: |_, _| true,
        draw: |dice, _, &Subject { showtime, .. }| {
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
        granted: vec![(ShardCommand::CountAddresses(CountAddresses { showtime: SHOWTIME, counts: true }), nothing)],
        refused: |_| vec![row!(CountAddresses, "NoSuchShowtime", |ask| ask.showtime = another())],
        weight: 10,
        may_matter: |_, _| true,
        draw: |dice, _, &Subject { showtime, .. }| {
            ShardCommand::CountAddresses(CountAddresses { showtime, counts: !dice.one_in(3) })
        },
    }
}
