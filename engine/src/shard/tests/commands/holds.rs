//! The commands about seats: holds, blocks, the size of an area.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        hold_seats(),
        hold_with_latest_ticket(),
        change_hold(),
        extend_hold(),
        release_hold(),
        block_seats(),
        block_free_seats(),
        unblock_seats(),
        size_area(),
    ]
}

/// The refusal cases of a command that creates a hold: the `$common` ones, and those of its kind of choice.
macro_rules! choice_refusal_cases {
    ($command:ident, $common:ident) => {
        |command| match command {
            ShardCommand::$command(args) if args.showtime.tour().is_some() => vec![
                row!($command, "CapReached", "8s org tour cap 1 on=round2", |_ask| {}),
                row!($command, "SeatsPromised", "8s org tour limit limit=100", |_ask| {}),
            ],
            ShardCommand::$command($command { choice: SeatChoice::Named(_), .. }) => {
                let mut rows = $common();
                rows.extend([
                    row!($command, "OutOfBounds", |args| args.choice = SeatChoice::Named(vec![])),
                    row!($command, "NoSuchSeat", |args| {
                        let SeatChoice::Named(seats) = &mut args.choice else { return };
                        seats.push(SeatId(999));
                    }),
                    row!($command, "TooManySeats", |args| {
                        let SeatChoice::Named(named) = &mut args.choice else { return };
                        named.extend(seats(&["B1", "B2", "B3", "B4", "B5"]));
                    }),
                    row!($command, "SeatsUnavailable", |args| {
                        let SeatChoice::Named(named) = &mut args.choice else { return };
                        named.push(seat_id("A3"));
                    }),
                    row!($command, "LeavesOrphan", "5s org update orphans=refused", |args| {
                        let SeatChoice::Named(named) = &mut args.choice else { return };
                        named.push(seat_id("A7"));
                    }),
                ]);
                // An empty selection rules out all other refusals.
                for row in &mut rows {
                    if row.wanted == "OutOfBounds" {
                        row.incompatible_with = &["NoSuchSeat", "TooManySeats", "SeatsUnavailable", "LeavesOrphan"];
                    }
                }
                rows
            }
            ShardCommand::$command($command { choice: SeatChoice::Best(_), .. }) => {
                let mut rows = $common();
                rows.extend([
                    row!($command, "OutOfBounds", |args| args.channel = Some(text_of_len(101))),
                    dependent(row!($command, "OutOfBounds", |args| {
                        let SeatChoice::Best(best) = &mut args.choice else { return };
                        best.section = Some("Balcony".into());
                    })),
                    row!($command, "TooManySeats", |args| {
                        let SeatChoice::Best(best) = &mut args.choice else { return };
                        best.quantity = 5;
                    }),
                    with_setup(row!($command, "NoSeatsFit", |_ask| {}), |world| {
                        script(world, "5s org block A2 A5 A6 A7 A8 B1 B2 B3 B4 B5 B6 B7 B8");
                    }),
                ]);
                rows
            }
            ShardCommand::$command($command { choice: SeatChoice::Area { .. }, .. }) => {
                let mut rows = $common();
                rows.extend([
                    row!($command, "OutOfBounds", |args| args.channel = Some(text_of_len(101))),
                    row!($command, "NoSuchArea", |args| {
                        let SeatChoice::Area { area, .. } = &mut args.choice else { return };
                        *area = AreaId(9);
                    }),
                    row!($command, "TooManySeats", |args| {
                        let SeatChoice::Area { quantity, .. } = &mut args.choice else { return };
                        *quantity = 5;
                    }),
                    with_setup(row!($command, "AreaFull", |_ask| {}), |world| {
                        world.shard.showtimes.get_mut(&showtime_id()).unwrap().areas[0].sold = 10;
                    }),
                ]);
                rows
            }
            _ => unreachable!("another command"),
        }
    };
}

/// A hold in a tour's general sale, while a winner of its ballot has not bought yet.
fn hold_after_ballot() -> ShardCommand {
    ShardCommand::HoldSeats(HoldSeats {
        showtime: super::tours::TOUR.date(0),
        user: user_id("ann"),
        ticket: Some(TicketNumber(1)),
        channel: None,
        choice: SeatChoice::Best(best(2)),
    })
}

fn hold_seats() -> Entry {
    Entry {
        verb: "hold",
        read: |Line { words, user, showtime, ticket, channel, area, .. }| {
            let choice = choice(words, area);
            ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket, channel, choice })
        },
        samples: vec![
            (30, hold_command(USER, SeatChoice::Named(vec![SeatId(1), SeatId(2)]))),
            (40, hold_command(USER, SeatChoice::Best(best(2)))),
            (50, hold_command(USER, SeatChoice::Area { area: AreaId(0), quantity: 2 })),
        ],
        valid_cases: vec![
            (hold_command(user_id("ann"), SeatChoice::Named(seats(&["B1"]))), no_setup),
            (hold_command(user_id("ann"), SeatChoice::Best(best(2))), no_setup),
            (hold_command(user_id("ann"), SeatChoice::Area { area: AreaId(0), quantity: 2 }), no_setup),
            (hold_after_ballot(), |world| {
                script(
                    world,
                    "5s org tour create draw opens=6s ballot=100s limit=2; 5s org sale fifo on=date1; \
                     5s org tour join on=date1; 5s bob people qualify mail=bob@example.org on=round1; \
                     5s org tour round fifo opens=7s; 8s ann join on=round2; 8s ann claim on=round2",
                );
            }),
        ],
        refusal_cases: choice_refusal_cases!(HoldSeats, hold_refusal_cases),
        weight: 160,
        may_have_effect: |_, show| {
            has_shopper(show) || show.sale.method == Method::Passthrough && show.state == QueueState::Open
        },
        generate: |dice, _, of @ &Targets { showtime, user, ticket, .. }| {
            let ticket = (!dice.one_in(12)).then_some(ticket);
            let channel = any::channel(dice);
            let choice = of.choice(dice);
            ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket, channel, choice })
        },
    }
}

fn hold_with_latest_ticket() -> Entry {
    fn command(showtime: ShowtimeId, user: UserId, channel: Option<String>, choice: SeatChoice) -> ShardCommand {
        ShardCommand::HoldWithLatestTicket(HoldWithLatestTicket { showtime, user, channel, choice })
    }
    fn common_cases() -> Vec<ShardRow> {
        vec![
            row!(HoldWithLatestTicket, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
            with_setup(row!(HoldWithLatestTicket, "SaleRejects", |_ask| {}), |world| set_method(world, Method::Reject)),
            row!(HoldWithLatestTicket, "WrongQueueState", "5s org close", |_ask| {}),
            row!(HoldWithLatestTicket, "NotAdmitted", |args| args.user = UserId(999)),
            with_setup(row!(HoldWithLatestTicket, "BuyerLimit", |_ask| {}), reach_buyer_limit),
        ]
    }
    Entry {
        verb: "holdlatest",
        read: |Line { words, user, showtime, channel, area, .. }| command(showtime, user, channel, choice(words, area)),
        samples: vec![(9_996, command(SHOWTIME, USER, Some("press".into()), SeatChoice::Named(vec![SeatId(3)])))],
        valid_cases: vec![
            (command(SHOWTIME, user_id("ann"), None, SeatChoice::Named(seats(&["B1"]))), no_setup),
            (command(SHOWTIME, user_id("ann"), None, SeatChoice::Best(best(2))), no_setup),
            (command(SHOWTIME, user_id("ann"), None, SeatChoice::Area { area: AreaId(0), quantity: 2 }), no_setup),
        ],
        refusal_cases: choice_refusal_cases!(HoldWithLatestTicket, common_cases),
        weight: 20,
        may_have_effect: |_, show| {
            has_shopper(show) || show.sale.method == Method::Passthrough && show.state == QueueState::Open
        },
        generate: |dice, _, of @ &Targets { showtime, user, .. }| {
            command(showtime, user, any::channel(dice), of.choice(dice))
        },
    }
}

fn change_hold() -> Entry {
    Entry {
        verb: "change",
        read: |Line { words, user, area, .. }| {
            // `change h1 add A1 A2 remove floor x1`
            let part = |name: &str| {
                let from = 1 + words.iter().position(|word| *word == name)?;
                let len = words[from..].iter().take_while(|word| !["add", "remove"].contains(word)).count();
                Some(choice(&words[from..from + len], area))
            };
            ShardCommand::ChangeHold(ChangeHold {
                hold: parse_hold(words),
                user,
                add: part("add"),
                remove: part("remove"),
            })
        },
        samples: vec![(
            70,
            ShardCommand::ChangeHold(ChangeHold {
                hold: HoldId::new(GROUP, 3),
                user: USER,
                add: Some(SeatChoice::Named(vec![SeatId(12)])),
                remove: Some(SeatChoice::Area { area: AreaId(0), quantity: 1 }),
            }),
        )],
        valid_cases: vec![
            (change_hold_command(Some(SeatChoice::Named(seats(&["B1"]))), None), no_setup),
            (change_hold_command(Some(SeatChoice::Best(best(2))), None), no_setup),
            (change_hold_command(Some(SeatChoice::Area { area: AreaId(0), quantity: 2 }), None), no_setup),
            (change_hold_command(None, Some(SeatChoice::Named(seats(&["A2"])))), |world| {
                script(world, "5s ann change h1 add A2")
            }),
        ],
        refusal_cases: |command| match command {
            ShardCommand::ChangeHold(ChangeHold { add: Some(SeatChoice::Named(_)), .. }) => {
                let mut rows = change_refusal_cases();
                rows.extend([
                    row!(ChangeHold, "OutOfBounds", |args| args.remove = Some(SeatChoice::Best(best(1)))),
                    row!(ChangeHold, "NoSuchHold", |args| args.hold = unknown_hold()),
                    exclusive_with(
                        row!(ChangeHold, "HoldGone", "5s ann release h1", |_ask| {}),
                        &["HoldHasOrder", "HoldIsOffer"],
                    ),
                    row!(ChangeHold, "NoSuchSeat", |args| {
                        let Some(SeatChoice::Named(named)) = &mut args.add else { return };
                        named.push(SeatId(999));
                    }),
                    with_setup(row!(ChangeHold, "SaleRejects", |_ask| {}), |world| set_method(world, Method::Reject)),
                    row!(ChangeHold, "WrongQueueState", "5s org close", |_ask| {}),
                    with_setup(row!(ChangeHold, "NotAdmitted", |_ask| {}), |world| {
                        world.shard.holds.get_mut(1).into_iter().for_each(|hold| hold.ticket = None);
                    }),
                    row!(ChangeHold, "TooManySeats", |args| {
                        let Some(SeatChoice::Named(named)) = &mut args.add else { return };
                        named.extend(seats(&["B2", "B3", "B4", "B5"]));
                    }),
                    with_setup(row!(ChangeHold, "BuyerLimit", |_ask| {}), |world| {
                        let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                        showtime.buyers.entry(user_id("ann")).or_default().taken = 6;
                    }),
                    row!(ChangeHold, "SeatsUnavailable", |args| {
                        let Some(SeatChoice::Named(named)) = &mut args.add else { return };
                        named.push(seat_id("A3"));
                    }),
                    row!(ChangeHold, "LeavesOrphan", "5s org update orphans=refused", |args| {
                        let Some(SeatChoice::Named(named)) = &mut args.add else { return };
                        named.push(seat_id("A7"));
                    }),
                ]);
                rows
            }
            ShardCommand::ChangeHold(ChangeHold { add: Some(SeatChoice::Best(_)), .. }) => {
                let mut rows = change_refusal_cases();
                rows.extend([
                    dependent(row!(ChangeHold, "OutOfBounds", |args| {
                        let Some(SeatChoice::Best(best)) = &mut args.add else { return };
                        best.section = Some("Balcony".into());
                    })),
                    row!(ChangeHold, "TooManySeats", |args| {
                        let Some(SeatChoice::Best(best)) = &mut args.add else { return };
                        best.quantity = 4;
                    }),
                    row!(ChangeHold, "NoSeatsFit", "5s org block A2 A5 A6 A7 A8 B1 B2 B3 B4 B5 B6 B7 B8", |_ask| {}),
                ]);
                rows
            }
            ShardCommand::ChangeHold(ChangeHold { add: Some(SeatChoice::Area { .. }), .. }) => {
                let mut rows = change_refusal_cases();
                rows.extend([
                    row!(ChangeHold, "NoSuchArea", |args| {
                        let Some(SeatChoice::Area { area, .. }) = &mut args.add else { return };
                        *area = AreaId(9);
                    }),
                    with_setup(row!(ChangeHold, "AreaFull", |_ask| {}), |world| {
                        world.shard.showtimes.get_mut(&showtime_id()).unwrap().areas[0].sold = 10;
                    }),
                ]);
                rows
            }
            ShardCommand::ChangeHold(ChangeHold { add: None, .. }) => {
                let mut rows = change_refusal_cases();
                rows.extend([
                    row!(ChangeHold, "NoSuchSeat", |args| {
                        let Some(SeatChoice::Named(named)) = &mut args.remove else { return };
                        named.push(seat_id("B8"));
                    }),
                    dependent(row!(ChangeHold, "OutOfBounds", |args| {
                        let Some(SeatChoice::Named(named)) = &mut args.remove else { return };
                        named.push(seat_id("A1"));
                    })),
                ]);
                rows
            }
            _ => unreachable!("another command"),
        },
        weight: 76,
        may_have_effect: |model, _| model.holds.values().any(|hold| hold.order.is_none()),
        generate: |dice, model, of| {
            let add = (!dice.one_in(3)).then(|| of.choice(dice));
            let remove = (add.is_none() && !dice.one_in(10) || dice.one_in(2)).then(|| of.part(dice, model));
            // Offers are rare, so prefer one in order to cover the refusal to change it.
            let offered = model.entry_views().iter().find_map(|entry| Some((entry.hold?, entry.user)));
            let (hold, user) = offered.filter(|_| !dice.one_in(8)).unwrap_or(of.hold);
            ShardCommand::ChangeHold(ChangeHold { hold, user, add, remove })
        },
    }
}

fn extend_hold() -> Entry {
    Entry {
        verb: "extend",
        read: |Line { words, user, .. }| ShardCommand::ExtendHold(ExtendHold { hold: parse_hold(words), user }),
        samples: vec![(60, ShardCommand::ExtendHold(ExtendHold { hold: HOLD, user: USER }))],
        valid_cases: vec![(ShardCommand::ExtendHold(ExtendHold { hold: HOLD, user: user_id("ann") }), no_setup)],
        refusal_cases: |_| {
            vec![
                // These refusals are mutually exclusive: a hold exists or not, and either has an order or can be
                // extended.
                exclusive_with(
                    row!(ExtendHold, "NoSuchHold", |args| args.hold = unknown_hold()),
                    &["HoldGone", "HoldHasOrder"],
                ),
                exclusive_with(row!(ExtendHold, "NoSuchHold", |args| args.user = user_id("bob")), &["HoldGone"]),
                row!(ExtendHold, "HoldGone", "5s ann release h1", |_ask| {}),
                exclusive_with(row!(ExtendHold, "HoldHasOrder", "5s ann order h1", |_ask| {}), &["HoldGone"]),
                row!(ExtendHold, "HoldTotalReached", "5s org update hold=4s total=4s; 5s ann tick", |_ask| {}),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| model.holds.values().any(|hold| hold.order.is_none()),
        generate: |_, _, of| ShardCommand::ExtendHold(ExtendHold { hold: of.hold.0, user: of.hold.1 }),
    }
}

fn release_hold() -> Entry {
    Entry {
        verb: "release",
        read: |Line { words, user, .. }| ShardCommand::ReleaseHold(ReleaseHold { hold: parse_hold(words), user }),
        samples: vec![(240, ShardCommand::ReleaseHold(ReleaseHold { hold: HoldId::new(GROUP, 2), user: USER }))],
        valid_cases: vec![(ShardCommand::ReleaseHold(ReleaseHold { hold: HOLD, user: user_id("ann") }), no_setup)],
        refusal_cases: |_| {
            vec![
                exclusive_with(row!(ReleaseHold, "NoSuchHold", |args| args.user = user_id("bob")), &["HoldGone"]),
                row!(ReleaseHold, "HoldGone", "5s ann release h1", |_ask| {}),
                exclusive_with(row!(ReleaseHold, "HoldHasOrder", "5s ann order h1", |_ask| {}), &["HoldGone"]),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| model.holds.values().any(|hold| hold.order.is_none()),
        generate: |_, _, of| ShardCommand::ReleaseHold(ReleaseHold { hold: of.hold.0, user: of.hold.1 }),
    }
}

fn block_seats() -> Entry {
    Entry {
        verb: "block",
        read: |Line { words, showtime, channel, .. }| {
            ShardCommand::BlockSeats(BlockSeats { showtime, seats: seats(words), reason: "camera".into(), channel })
        },
        samples: vec![(
            250,
            ShardCommand::BlockSeats(BlockSeats {
                showtime: SHOWTIME,
                seats: vec![SeatId(1), SeatId(2)],
                reason: text(),
                channel: Some(text()),
            }),
        )],
        valid_cases: vec![(
            ShardCommand::BlockSeats(BlockSeats {
                showtime: SHOWTIME,
                seats: seats(&["B1"]),
                reason: "camera".into(),
                channel: None,
            }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(BlockSeats, "OutOfBounds", |args| args.reason.clear()),
                row!(BlockSeats, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(BlockSeats, "NoSuchSeat", |args| args.seats.push(SeatId(999))),
                row!(BlockSeats, "SeatsUnavailable", |args| args.seats.push(seat_id("A1"))),
                with_setup(row!(BlockSeats, "AtCapacity", |_ask| {}), fill_blocks),
            ]
        },
        weight: 10,
        may_have_effect: |_, _| true,
        generate: |dice, _, of| ShardCommand::BlockSeats(any_block(dice, of)),
    }
}

fn block_free_seats() -> Entry {
    Entry {
        verb: "blockfree",
        read: |Line { words, showtime, channel, .. }| {
            ShardCommand::BlockFreeSeats(BlockSeats { showtime, seats: seats(words), reason: "camera".into(), channel })
        },
        samples: vec![(
            410,
            ShardCommand::BlockFreeSeats(BlockSeats {
                showtime: SHOWTIME,
                seats: vec![SeatId(5)],
                reason: text(),
                channel: None,
            }),
        )],
        valid_cases: vec![(
            ShardCommand::BlockFreeSeats(BlockSeats {
                showtime: SHOWTIME,
                seats: seats(&["B1"]),
                reason: "camera".into(),
                channel: None,
            }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(BlockFreeSeats, "OutOfBounds", |args| args.reason.clear()),
                row!(BlockFreeSeats, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(BlockFreeSeats, "NoSuchSeat", |args| args.seats.push(SeatId(999))),
                exclusive_with(
                    row!(BlockFreeSeats, "SeatsUnavailable", |args| args.seats = seats(&["A1", "A3"])),
                    &["NoSuchSeat"],
                ),
                with_setup(row!(BlockFreeSeats, "AtCapacity", |_ask| {}), fill_blocks),
            ]
        },
        weight: 10,
        may_have_effect: |_, _| true,
        generate: |dice, _, of| ShardCommand::BlockFreeSeats(any_block(dice, of)),
    }
}

fn unblock_seats() -> Entry {
    Entry {
        verb: "unblock",
        read: |Line { words, showtime, .. }| {
            let seats = words.iter().map(|label| seat_id(label)).collect();
            ShardCommand::UnblockSeats(UnblockSeats { showtime, seats })
        },
        samples: vec![(
            260,
            ShardCommand::UnblockSeats(UnblockSeats { showtime: SHOWTIME, seats: vec![SeatId(1), SeatId(2)] }),
        )],
        valid_cases: vec![(
            ShardCommand::UnblockSeats(UnblockSeats { showtime: SHOWTIME, seats: seats(&["B1"]) }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(UnblockSeats, "OutOfBounds", |args| args.seats = vec![SeatId(999); 10_001]),
                row!(UnblockSeats, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(UnblockSeats, "NoSuchSeat", |args| args.seats.push(SeatId(999))),
            ]
        },
        weight: 20,
        may_have_effect: |_, _| true,
        generate: |dice, _, of @ &Targets { showtime, .. }| {
            let mut seats = of.seats(dice);
            if dice.one_in(20) {
                seats.clear();
            }
            ShardCommand::UnblockSeats(UnblockSeats { showtime, seats })
        },
    }
}

fn size_area() -> Entry {
    Entry {
        verb: "size",
        read: |Line { showtime, area, capacity, blocked, .. }| {
            ShardCommand::SizeArea(SizeArea { showtime, area, capacity, kept_back: blocked })
        },
        samples: vec![(
            440,
            ShardCommand::SizeArea(SizeArea {
                showtime: SHOWTIME,
                area: AreaId(0),
                capacity: Some(20),
                kept_back: Some(3),
            }),
        )],
        valid_cases: vec![(
            ShardCommand::SizeArea(SizeArea {
                showtime: SHOWTIME,
                area: AreaId(0),
                capacity: Some(20),
                kept_back: None,
            }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(SizeArea, "OutOfBounds", |args| args.capacity = Some(u32::MAX)),
                row!(SizeArea, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(SizeArea, "NoSuchArea", |args| args.area = AreaId(9)),
                dependent(row!(SizeArea, "OutOfBounds", |args| args.kept_back = Some(99))),
            ]
        },
        weight: 6,
        may_have_effect: |_, _| true,
        generate: |dice, _, &Targets { showtime, .. }| {
            let capacity = (!dice.one_in(3)).then(|| dice.below(14) as u32);
            let blocked = dice.one_in(2).then(|| dice.below(4) as u32);
            ShardCommand::SizeArea(SizeArea {
                showtime,
                area: AreaId(dice.below(2) as u16),
                capacity,
                kept_back: blocked,
            })
        },
    }
}

/// Adds blocks up to the limit.
fn fill_blocks(world: &mut World) {
    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
    showtime.block(&seats(&["A8"]), "lamp", None);
    let (_, block) = showtime.blocks.iter().next().map(|(id, block)| (*id, block.clone())).unwrap();
    for id in 0..crate::shard::seat_state::BLOCKS_MAX as u16 {
        showtime.blocks.insert(id + 1, block.clone());
    }
}

fn unknown_hold() -> HoldId {
    HoldId::new(GROUP, 99)
}

fn best(quantity: u32) -> BestSeats {
    BestSeats { quantity, category: None, section: None, accessible: false, companion: false, together: true }
}

/// Every refusal case for changing a hold.
fn change_refusal_cases() -> Vec<ShardRow> {
    vec![
        with_setup(row!(ChangeHold, "HoldHasOrder", |_ask| {}), |world| {
            world.shard.holds.get_mut(1).into_iter().for_each(|hold| hold.order = Some(OrderId::new(GROUP, 9)));
        }),
        with_setup(row!(ChangeHold, "HoldIsOffer", |_ask| {}), |world| {
            world.shard.holds.get_mut(1).into_iter().for_each(|hold| hold.offer = Some(OfferId::new(GROUP, 9)));
        }),
    ]
}

/// Every refusal case for creating a hold.
fn hold_refusal_cases() -> Vec<ShardRow> {
    vec![
        row!(HoldSeats, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
        // The state of another buyer's ticket is not checked, and a sale without a queue ignores tickets.
        exclusive_with(
            row!(HoldSeats, "NoSuchTicket", |args| args.ticket = Some(TicketNumber(3))),
            &["SaleRejects", "NotAdmitted"],
        ),
        exclusive_with(
            with_setup(row!(HoldSeats, "SaleRejects", |_ask| {}), |world| set_method(world, Method::Reject)),
            &["NoSuchTicket"],
        ),
        row!(HoldSeats, "WrongQueueState", "5s org close", |_ask| {}),
        row!(HoldSeats, "NotAdmitted", |args| args.ticket = None),
        with_setup(row!(HoldSeats, "BuyerLimit", |_ask| {}), reach_buyer_limit),
    ]
}

fn reach_buyer_limit(world: &mut World) {
    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
    showtime.buyers.get_mut(&user_id("ann")).unwrap().taken = 6;
}

fn hold_command(user: UserId, choice: SeatChoice) -> ShardCommand {
    ShardCommand::HoldSeats(HoldSeats { showtime: SHOWTIME, user, ticket: Some(TICKET), channel: None, choice })
}

fn change_hold_command(add: Option<SeatChoice>, remove: Option<SeatChoice>) -> ShardCommand {
    ShardCommand::ChangeHold(ChangeHold { hold: HOLD, user: user_id("ann"), add, remove })
}

fn any_block(dice: &mut SeededRng, of: &Targets) -> BlockSeats {
    let reason = if dice.one_in(20) { "" } else { "camera" }.into();
    let seats = of.seats(dice);
    let channel = any::channel(dice);
    BlockSeats { showtime: of.showtime, seats, reason, channel }
}
