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
        granted: vec![(ShardCommand::JoinQueue(JoinQueue { showtime: SHOWTIME, user: user_id("gus") }), nothing)],
        refused: |_| {
            vec![
                row!(JoinQueue, "NoSuchShowtime", |ask| ask.showtime = another()),
                // Mutually exclusive: a sale has only one method.
                apart(
                    prepared(row!(JoinQueue, "SaleRejects", |_ask| {}), |world| set_method(world, Method::Reject)),
                    &["NoLine"],
                ),
                prepared(row!(JoinQueue, "NoLine", |_ask| {}), |world| set_method(world, Method::Passthrough)),
                row!(JoinQueue, "WrongQueueState", "5s org close", |_ask| {}),
                prepared(row!(JoinQueue, "QueueFull", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    showtime.queue.head.joined = crate::group_state::TICKETS_MAX;
                }),
                // Dan left, and joins again.
                prepared(row!(JoinQueue, "BuyerLimit", |ask| ask.user = user_id("dan")), |world| {
                    script(world, "5s org raise 2");
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    showtime.buyers.entry(user_id("dan")).or_default().taken = 6;
                }),
            ]
        },
        weight: 90,
        may_matter: |_, show| {
            let has_room = show.tickets.len() < 12 || has_ticket(show, |at| *at == ModelTicketState::Missed);
            matches!(show.sale.method, Method::Fifo | Method::Draw) && has_room
        },
        draw: |dice, _, &Subject { showtime, user, .. }| {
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
        granted: vec![(
            ShardCommand::LeaveQueue(LeaveQueue { showtime: SHOWTIME, user: user_id("ann"), ticket: TICKET }),
            nothing,
        )],
        refused: |_| {
            vec![
                row!(LeaveQueue, "NoSuchShowtime", |ask| ask.showtime = another()),
                // Whichever ticket is named, one of the two reasons applies.
                apart(row!(LeaveQueue, "NoSuchTicket", |ask| ask.ticket = TicketNumber(99)), &["TicketOver"]),
                prepared(row!(LeaveQueue, "TicketOver", |_ask| {}), |world| {
                    script(world, "5s org update session=1s; 5s org tick; 604s org tick");
                }),
            ]
        },
        weight: 14,
        may_matter: |_, show| {
            has_ticket(show, |at| {
                matches!(
                    at,
                    ModelTicketState::InLine
                        | ModelTicketState::Back
                        | ModelTicketState::Called(_)
                        | ModelTicketState::Shopping(_)
                )
            })
        },
        draw: |_, _, &Subject { showtime, user, ticket, .. }| {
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
        granted: vec![(
            ShardCommand::ClaimAdmission(ClaimAdmission { showtime: SHOWTIME, user: user_id("ann"), ticket: TICKET }),
            nothing,
        )],
        refused: |_| {
            vec![
                row!(ClaimAdmission, "NoSuchShowtime", |ask| ask.showtime = another()),
                apart(
                    row!(ClaimAdmission, "NoSuchTicket", |ask| ask.ticket = TicketNumber(99)),
                    &["NotCalledYet", "TicketOver"],
                ),
                row!(ClaimAdmission, "WrongQueueState", "5s org close", |_ask| {}),
                // Mutually exclusive: a ticket has only one state.
                apart(
                    row!(ClaimAdmission, "NotCalledYet", |ask| {
                        (ask.user, ask.ticket) = (user_id("bob"), TicketNumber(5))
                    }),
                    &["TicketOver"],
                ),
                row!(ClaimAdmission, "TicketOver", |ask| (ask.user, ask.ticket) = (user_id("dan"), TicketNumber(2))),
            ]
        },
        weight: 90,
        may_matter: |_, show| {
            has_ticket(show, |at| matches!(at, ModelTicketState::Called(_)))
                || show.state == QueueState::Open && has_ticket(show, |at| *at == ModelTicketState::InLine)
        },
        draw: |_, _, &Subject { showtime, user, ticket, .. }| {
            ShardCommand::ClaimAdmission(ClaimAdmission { showtime, user, ticket })
        },
    }
}

fn report_presence() -> Entry {
    Entry {
        verb: "hear",
        read: |Line { words, showtime, .. }| {
            let heard = words.iter().map(|number| TicketNumber(number.parse().unwrap())).collect();
            ShardCommand::ReportPresence(ReportPresence { showtime, heard })
        },
        samples: vec![(400, ShardCommand::ReportPresence(ReportPresence { showtime: SHOWTIME, heard: vec![TICKET] }))],
        granted: vec![(
            ShardCommand::ReportPresence(ReportPresence { showtime: SHOWTIME, heard: vec![TICKET] }),
            nothing,
        )],
        refused: |_| {
            vec![
                row!(ReportPresence, "OutOfBounds", |ask| ask.heard = vec![TicketNumber(1); 10_001]),
                row!(ReportPresence, "NoSuchShowtime", |ask| ask.showtime = another()),
            ]
        },
        weight: 30,
        may_matter: |_, show| {
            has_ticket(show, |at| matches!(at, ModelTicketState::Called(_) | ModelTicketState::Shopping(_)))
        },
        draw: |dice, _, &Subject { showtime, .. }| {
            let count = if dice.one_in(60) { 10_001 } else { dice.below(4) };
            let heard = (0..count).map(|_| TicketNumber(dice.below(14))).collect();
            ShardCommand::ReportPresence(ReportPresence { showtime, heard })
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
        granted: vec![(
            ShardCommand::ExtendSession(ExtendSession {
                showtime: SHOWTIME,
                user: user_id("ann"),
                ticket: TicketNumber(1),
            }),
            nothing,
        )],
        refused: |_| {
            vec![
                row!(ExtendSession, "NoSuchShowtime", |ask| ask.showtime = another()),
                apart(
                    row!(ExtendSession, "NoSuchTicket", |ask| ask.ticket = TicketNumber(99)),
                    &["TicketOver", "NotAdmitted", "SessionTotalReached"],
                ),
                row!(ExtendSession, "WrongQueueState", "5s org close", |_ask| {}),
                // Mutually exclusive: a ticket has only one state.
                apart(
                    row!(ExtendSession, "TicketOver", |ask| (ask.user, ask.ticket) = (user_id("dan"), TicketNumber(2))),
                    &["NotAdmitted"],
                ),
                row!(ExtendSession, "NotAdmitted", |ask| (ask.user, ask.ticket) = (user_id("bob"), TicketNumber(5))),
                row!(ExtendSession, "SessionTotalReached", "5s org update hold=4s total=4s", |_ask| {}),
            ]
        },
        weight: 20,
        may_matter: |_, show| has_shopper(show),
        draw: |_, _, &Subject { showtime, user, ticket, .. }| {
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
        granted: vec![(
            ShardCommand::JoinWaitlist(JoinWaitlist {
                showtime: SHOWTIME,
                user: user_id("fay"),
                quantity: 2,
                category: Some("back".into()),
                together: false,
            }),
            sell_out,
        )],
        refused: |_| {
            vec![
                row!(JoinWaitlist, "OutOfBounds", |ask| ask.category = Some(long(401))),
                row!(JoinWaitlist, "NoSuchShowtime", |ask| ask.showtime = another()),
                dependent(row!(JoinWaitlist, "OutOfBounds", |ask| ask.quantity = 5)),
                row!(JoinWaitlist, "AlreadyExists", |ask| ask.user = user_id("gus")),
                prepared(row!(JoinWaitlist, "SaleRejects", |_ask| {}), |world| set_method(world, Method::Reject)),
                prepared(row!(JoinWaitlist, "NoWaitlist", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    let sale = Sale { waitlist: false, ..showtime.sale().clone() };
                    showtime.set_sale(sale);
                }),
                // Closing the sale removes the waiting entries.
                apart(row!(JoinWaitlist, "WrongQueueState", "5s org close", |_ask| {}), &["AlreadyExists"]),
                prepared(row!(JoinWaitlist, "BuyerLimit", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    for name in ["fay", "gus"] {
                        showtime.buyers.entry(user_id(name)).or_default().taken = 6;
                    }
                }),
                prepared(row!(JoinWaitlist, "SeatsFit", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    showtime.unblock(seat_id("B1"));
                    showtime.unblock(seat_id("B2"));
                }),
                prepared(row!(JoinWaitlist, "AtCapacity", |_ask| {}), |world| {
                    for number in 0..500 {
                        let (user, category) = (UserId(1 << 100 | number), Some("back".into()));
                        let (showtime, quantity) = (showtime_id(), 4);
                        let wish = JoinWaitlist { showtime, user, quantity, category, together: true };
                        let _ = ask(world, None, ShardCommand::JoinWaitlist(wish));
                    }
                }),
            ]
        },
        weight: 76,
        may_matter: |_, show| show.sale.waitlist && !is_ahead(show),
        draw: |dice, _, &Subject { showtime, user, .. }| {
            let quantity = if dice.one_in(20) { 0 } else { 1 + dice.below(4) as u32 };
            let (category, together) = (any::category(dice), dice.one_in(2));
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
        granted: vec![(
            ShardCommand::LeaveWaitlist(LeaveWaitlist { entry: OfferId::new(GROUP, 1), user: user_id("fay") }),
            |world| {
                script(world, "5s org block A2 A5 A6 A7 A8; 5s fay waitlist 2 category=front");
            },
        )],
        refused: |_| vec![row!(LeaveWaitlist, "NoSuchEntry", |ask| ask.user = user_id("bob"))],
        weight: 6,
        may_matter: |model, _| !model.entry_views().is_empty(),
        draw: |_, _, of| ShardCommand::LeaveWaitlist(LeaveWaitlist { entry: of.entry.0, user: of.entry.1 }),
    }
}

/// Sells out the back category, and puts Gus on its waitlist.
fn sell_out(world: &mut World) {
    script(world, "5s org block B1 B2 B3 B4 B5 B6 B7 B8; 5s gus waitlist 1 category=back");
}
