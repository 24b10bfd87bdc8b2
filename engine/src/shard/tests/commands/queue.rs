//! Queue and waitlist commands.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        join_queue(),
        leave_queue(),
        claim_admission(),
        report_presence(),
        extend_session(),
        join_waitlist(),
        leave_waitlist(),
    ]
}

fn join_queue() -> Entry {
    Entry {
        verb: "join",
        read: |Line { user, showtime, .. }| ShardCommand::JoinQueue(JoinQueue { showtime, user }),
        samples: vec![(10, ShardCommand::JoinQueue(JoinQueue { showtime: SHOWTIME, user: USER }))],
        valid_cases: vec![(ShardCommand::JoinQueue(JoinQueue { showtime: SHOWTIME, user: user_id("gus") }), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(JoinQueue, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                // Mutually exclusive: a sale has only one method.
                exclusive_with(
                    with_setup(row!(JoinQueue, "SaleRejects", |_ask| {}), |world| set_method(world, Method::Reject)),
                    &["NoLine"],
                ),
                with_setup(row!(JoinQueue, "NoLine", |_ask| {}), |world| set_method(world, Method::Passthrough)),
                row!(JoinQueue, "WrongQueueState", "5s org close", |_ask| {}),
                with_setup(row!(JoinQueue, "QueueFull", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    showtime.queue.head.joined = crate::group_state::TICKETS_MAX;
                }),
                // Dan left, and joins again.
                with_setup(row!(JoinQueue, "BuyerLimit", |args| args.user = user_id("dan")), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    showtime.buyers.entry(user_id("dan")).or_default().taken = 6;
                }),
            ]
        },
        weight: 90,
        may_have_effect: |_, show| {
            let has_room = show.tickets.len() < 12 || has_ticket(show, |at| *at == ModelTicketState::Missed);
            matches!(show.sale.method, Method::Fifo | Method::Draw) && has_room
        },
        generate: |dice, _, &Targets { showtime, user, .. }| {
            let user = if dice.one_in(4) { user } else { UserId(1 + u128::from(dice.below(12))) };
            ShardCommand::JoinQueue(JoinQueue { showtime, user })
        },
    }
}

fn leave_queue() -> Entry {
    Entry {
        verb: "leave",
        read: |Line { user, showtime, known, .. }| {
            ShardCommand::LeaveQueue(LeaveQueue { showtime, user, ticket: known })
        },
        samples: vec![(460, ShardCommand::LeaveQueue(LeaveQueue { showtime: SHOWTIME, user: USER, ticket: TICKET }))],
        valid_cases: vec![(
            ShardCommand::LeaveQueue(LeaveQueue { showtime: SHOWTIME, user: user_id("ann"), ticket: TICKET }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(LeaveQueue, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                // Whichever ticket is named, one of the two reasons applies.
                exclusive_with(
                    row!(LeaveQueue, "NoSuchTicket", |args| args.ticket = TicketNumber(99)),
                    &["TicketOver"],
                ),
                with_setup(row!(LeaveQueue, "TicketOver", |_ask| {}), |world| {
                    // Ann's session ends at 601 s.
                    world.tick_before(605_000);
                }),
            ]
        },
        weight: 14,
        may_have_effect: |_, show| {
            has_ticket(show, |at| {
                matches!(
                    at,
                    ModelTicketState::InLine
                        | ModelTicketState::Requeued
                        | ModelTicketState::Called(_)
                        | ModelTicketState::Shopping(_)
                )
            })
        },
        generate: |_, _, &Targets { showtime, user, ticket, .. }| {
            ShardCommand::LeaveQueue(LeaveQueue { showtime, user, ticket })
        },
    }
}

fn claim_admission() -> Entry {
    Entry {
        verb: "claim",
        read: |Line { user, showtime, known, .. }| {
            ShardCommand::ClaimAdmission(ClaimAdmission { showtime, user, ticket: known })
        },
        samples: vec![(
            20,
            ShardCommand::ClaimAdmission(ClaimAdmission { showtime: SHOWTIME, user: USER, ticket: TICKET }),
        )],
        valid_cases: vec![(
            ShardCommand::ClaimAdmission(ClaimAdmission { showtime: SHOWTIME, user: user_id("ann"), ticket: TICKET }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(ClaimAdmission, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                exclusive_with(
                    row!(ClaimAdmission, "NoSuchTicket", |args| args.ticket = TicketNumber(99)),
                    &["NotCalledYet", "TicketOver"],
                ),
                row!(ClaimAdmission, "WrongQueueState", "5s org close", |_ask| {}),
                // Mutually exclusive: a ticket has only one state.
                exclusive_with(
                    row!(ClaimAdmission, "NotCalledYet", |args| {
                        args.user = user_id("bob");
                        args.ticket = TicketNumber(5);
                    }),
                    &["TicketOver"],
                ),
                row!(ClaimAdmission, "TicketOver", |args| {
                    args.user = user_id("dan");
                    args.ticket = TicketNumber(2);
                }),
            ]
        },
        weight: 90,
        may_have_effect: |_, show| {
            has_ticket(show, |at| matches!(at, ModelTicketState::Called(_)))
                || show.state == QueueState::Open && has_ticket(show, |at| *at == ModelTicketState::InLine)
        },
        generate: |_, _, &Targets { showtime, user, ticket, .. }| {
            ShardCommand::ClaimAdmission(ClaimAdmission { showtime, user, ticket })
        },
    }
}

fn report_presence() -> Entry {
    Entry {
        verb: "hear",
        read: |Line { words, showtime, .. }| {
            let received = words.iter().map(|number| TicketNumber(number.parse().unwrap())).collect();
            ShardCommand::ReportPresence(ReportPresence { showtime, heard: received })
        },
        samples: vec![(400, ShardCommand::ReportPresence(ReportPresence { showtime: SHOWTIME, heard: vec![TICKET] }))],
        valid_cases: vec![(
            ShardCommand::ReportPresence(ReportPresence { showtime: SHOWTIME, heard: vec![TICKET] }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(ReportPresence, "OutOfBounds", |args| args.heard = vec![TicketNumber(1); 10_001]),
                row!(ReportPresence, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
            ]
        },
        weight: 30,
        may_have_effect: |_, show| {
            has_ticket(show, |at| matches!(at, ModelTicketState::Called(_) | ModelTicketState::Shopping(_)))
        },
        generate: |dice, _, &Targets { showtime, .. }| {
            let count = if dice.one_in(60) { 10_001 } else { dice.below(4) };
            let received = (0..count).map(|_| TicketNumber(dice.below(14))).collect();
            ShardCommand::ReportPresence(ReportPresence { showtime, heard: received })
        },
    }
}

fn extend_session() -> Entry {
    Entry {
        verb: "stay",
        read: |Line { user, showtime, known, .. }| {
            ShardCommand::ExtendSession(ExtendSession { showtime, user, ticket: known })
        },
        samples: vec![(
            420,
            ShardCommand::ExtendSession(ExtendSession { showtime: SHOWTIME, user: USER, ticket: TICKET }),
        )],
        valid_cases: vec![(
            ShardCommand::ExtendSession(ExtendSession {
                showtime: SHOWTIME,
                user: user_id("ann"),
                ticket: TicketNumber(1),
            }),
            no_setup,
        )],
        refusal_cases: |_| {
            vec![
                row!(ExtendSession, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                exclusive_with(
                    row!(ExtendSession, "NoSuchTicket", |args| args.ticket = TicketNumber(99)),
                    &["TicketOver", "NotAdmitted", "SessionTotalReached"],
                ),
                row!(ExtendSession, "WrongQueueState", "5s org close", |_ask| {}),
                // Mutually exclusive: a ticket has only one state.
                exclusive_with(
                    row!(ExtendSession, "TicketOver", |args| {
                        args.user = user_id("dan");
                        args.ticket = TicketNumber(2);
                    }),
                    &["NotAdmitted"],
                ),
                row!(ExtendSession, "NotAdmitted", |args| {
                    args.user = user_id("bob");
                    args.ticket = TicketNumber(5);
                }),
                row!(ExtendSession, "SessionTotalReached", "5s org update hold=4s total=4s", |_ask| {}),
            ]
        },
        weight: 20,
        may_have_effect: |_, show| has_shopper(show),
        generate: |_, _, &Targets { showtime, user, ticket, .. }| {
            ShardCommand::ExtendSession(ExtendSession { showtime, user, ticket })
        },
    }
}

fn join_waitlist() -> Entry {
    Entry {
        verb: "waitlist",
        read: |Line { words, user, showtime, .. }| {
            ShardCommand::JoinWaitlist(JoinWaitlist {
                showtime,
                user,
                quantity: words[0].parse().unwrap(),
                category: words.iter().find_map(|word| word.strip_prefix("category=")).map(str::to_owned),
                together: words.contains(&"together"),
            })
        },
        samples: vec![(
            270,
            ShardCommand::JoinWaitlist(JoinWaitlist {
                showtime: SHOWTIME,
                user: USER,
                quantity: 3,
                category: None,
                together: true,
            }),
        )],
        valid_cases: vec![(
            ShardCommand::JoinWaitlist(JoinWaitlist {
                showtime: SHOWTIME,
                user: user_id("fay"),
                quantity: 2,
                category: Some("back".into()),
                together: false,
            }),
            sell_out,
        )],
        refusal_cases: |_| {
            vec![
                row!(JoinWaitlist, "OutOfBounds", |args| args.category = Some(text_of_len(401))),
                row!(JoinWaitlist, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                dependent(row!(JoinWaitlist, "OutOfBounds", |args| args.quantity = 5)),
                row!(JoinWaitlist, "AlreadyExists", |args| args.user = user_id("gus")),
                with_setup(row!(JoinWaitlist, "SaleRejects", |_ask| {}), |world| set_method(world, Method::Reject)),
                with_setup(row!(JoinWaitlist, "NoWaitlist", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    let sale = Sale { waitlist: false, ..showtime.sale().clone() };
                    showtime.set_sale(sale);
                }),
                // Closing the sale removes the waiting entries.
                exclusive_with(row!(JoinWaitlist, "WrongQueueState", "5s org close", |_ask| {}), &["AlreadyExists"]),
                with_setup(row!(JoinWaitlist, "BuyerLimit", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    for name in ["fay", "gus"] {
                        showtime.buyers.entry(user_id(name)).or_default().taken = 6;
                    }
                }),
                with_setup(row!(JoinWaitlist, "SeatsFit", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    showtime.unblock(seat_id("B1"));
                    showtime.unblock(seat_id("B2"));
                }),
                with_setup(row!(JoinWaitlist, "AtCapacity", |_ask| {}), |world| {
                    for number in 0..500 {
                        let user = UserId(1 << 100 | number);
                        let category = Some("back".into());
                        let showtime = showtime_id();
                        let wish = JoinWaitlist { showtime, user, quantity: 4, category, together: true };
                        let _ = apply_request(world, None, ShardCommand::JoinWaitlist(wish));
                    }
                }),
            ]
        },
        weight: 76,
        may_have_effect: |_, show| show.sale.waitlist && !is_before_opening(show),
        generate: |dice, _, &Targets { showtime, user, .. }| {
            let quantity = if dice.one_in(20) { 0 } else { 1 + dice.below(4) as u32 };
            let category = any::category(dice);
            let together = dice.one_in(2);
            ShardCommand::JoinWaitlist(JoinWaitlist { showtime, user, quantity, category, together })
        },
    }
}

fn leave_waitlist() -> Entry {
    Entry {
        verb: "unwait",
        read: |Line { words, user, .. }| {
            let entry = OfferId::new(GROUP, words[0][1..].parse().unwrap());
            ShardCommand::LeaveWaitlist(LeaveWaitlist { entry, user })
        },
        samples: vec![(280, ShardCommand::LeaveWaitlist(LeaveWaitlist { entry: OfferId::new(GROUP, 1), user: USER }))],
        valid_cases: vec![(
            ShardCommand::LeaveWaitlist(LeaveWaitlist { entry: OfferId::new(GROUP, 1), user: user_id("fay") }),
            |world| {
                script(world, "5s org block A2 A5 A6 A7 A8; 5s fay waitlist 2 category=front");
            },
        )],
        refusal_cases: |_| vec![row!(LeaveWaitlist, "NoSuchEntry", |args| args.user = user_id("bob"))],
        weight: 6,
        may_have_effect: |model, _| !model.entry_views().is_empty(),
        generate: |_, _, of| ShardCommand::LeaveWaitlist(LeaveWaitlist { entry: of.entry.0, user: of.entry.1 }),
    }
}

/// Sells out the back category, and puts Gus on its waitlist.
pub(super) fn sell_out(world: &mut World) {
    script(world, "5s org block B1 B2 B3 B4 B5 B6 B7 B8; 5s gus waitlist 1 category=back");
}
