//! The commands on passes, and the waitlist's commands of level 4. A transcript names a seat as `A1`, and a standing
//! place as `floor0`.

use super::money::{has_order, parse_order};
use super::queue::sell_out;
use super::transactions::NO_ORDER;
use super::*;

const LINE_ID: LineId = LineId::seat(SeatId(2));
const TERMS: ReturnTerms = ReturnTerms { until: Timestamp(1 << 40), only_with_waitlist: false };

pub(super) fn entries() -> Vec<Entry> {
    vec![
        set_waitlist_terms(),
        enter_waitlist(),
        request_wheelchair_space(),
        record_scans(),
        transfer_pass(),
        accept_pass_transfer(),
        cancel_pass_transfer(),
        set_return_terms(),
        return_passes(),
        refund_passes(),
    ]
}

pub(super) fn parse_line_id(word: &str) -> LineId {
    match word.strip_prefix("floor") {
        Some(index) => LineId::standing(AreaId(0), index.parse().unwrap()),
        None => LineId::seat(seat_id(word)),
    }
}

/// The holder in `as=t0`, or else the buyer.
fn parse_holder(words: &[&str]) -> PassHolder {
    value_of(words, "as").map_or(PassHolder::Buyer, |it| PassHolder::Recipient(it[1..].parse().unwrap()))
}

fn pay(world: &mut World) {
    script(world, "5s eve pay o1 p1 ok 10000; 5s org returns 900s");
}

fn pay_and_send(world: &mut World) {
    pay(world);
    script(world, "5s eve give o1 A3 bob@b.example");
}

fn has_passes(model: &Model, _: &ModelShowtime) -> bool {
    has_order(model, OrderState::Completed)
}

/// A line with its order, usually a paid one.
fn some_line(dice: &mut SeededRng, model: &Model, of: &Targets) -> ((OrderId, UserId), ShowtimeId, Option<OrderLine>) {
    let paid: Vec<_> = model.orders.iter().filter(|it| it.state == OrderState::Completed).collect();
    let order = match paid.is_empty() || dice.one_in(6) {
        true => model.orders.iter().find(|it| it.order == of.order.0),
        false => Some(dice.pick(&paid)),
    };
    let Some(order) = order else { return (of.order, of.showtime, None) };
    let lines = model.order_lines(order).lines;
    let line = (!lines.is_empty() && !dice.one_in(15)).then(|| lines[dice.below(lines.len() as u64) as usize].clone());
    ((order.order, order.user), order.showtime, line)
}

fn some_line_ids(dice: &mut SeededRng, line: Option<OrderLine>) -> Vec<LineId> {
    let others = [LineId(1), LineId::standing(AreaId(0), 0), LineId::standing(AreaId(0), 1)];
    line.map(|it| it.line_id).into_iter().chain(dice.one_in(6).then(|| dice.pick(&others))).collect()
}

/// The latest transfer of some order.
fn some_transfer(dice: &mut SeededRng, model: &Model, of: &Targets) -> (OrderId, u32, PassHolder) {
    let last =
        model.passes.transfers.iter().filter_map(|(&order, all)| all.last().map(|it| (order, it.number, it.from)));
    let last: Vec<_> = last.collect();
    if last.is_empty() || dice.one_in(8) { (of.order.0, 0, PassHolder::Recipient(0)) } else { dice.pick(&last) }
}

fn waitlist_terms(showtime: ShowtimeId, offer_ttl: u64, is_open: bool) -> ShardCommand {
    let terms = WaitlistTerms { offer_ttl: Millis(offer_ttl), is_open };
    ShardCommand::SetWaitlistTerms(SetWaitlistTerms { showtime, terms })
}

fn set_waitlist_terms() -> Entry {
    Entry {
        verb: "offers",
        read: |Line { words, showtime, .. }| waitlist_terms(showtime, parse_time(words[0]), words.contains(&"open")),
        samples: vec![(9_940, waitlist_terms(SHOWTIME, 70_000, true))],
        valid_cases: vec![(waitlist_terms(SHOWTIME, OFFER_TTL_MAX.0, false), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(SetWaitlistTerms, "OutOfBounds", |args| args.terms.offer_ttl.0 += 1),
                row!(SetWaitlistTerms, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
            ]
        },
        weight: 4,
        may_have_effect: |_, show| show.sale.waitlist,
        generate: |dice, _, of| waitlist_terms(of.showtime, dice.pick(&[0, 20_000, 600_000, 1 << 40]), dice.one_in(3)),
    }
}

fn enter(request: JoinWaitlist, email: &str) -> ShardCommand {
    let email = Some(email.to_owned());
    let contact =
        Some(Contact { language: LanguageCode::USUAL, email, phone: None, push: None, place_code: String::new() });
    ShardCommand::EnterWaitlist(Box::new(EnterWaitlist { request, contact }))
}

fn change_sale(world: &mut World, change: fn(&mut Sale)) {
    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
    let mut sale = showtime.sale().clone();
    change(&mut sale);
    showtime.set_sale(sale);
}

fn enter_waitlist() -> Entry {
    let request =
        |user| JoinWaitlist { showtime: SHOWTIME, user, quantity: 2, category: Some("back".into()), together: false };
    Entry {
        verb: "enter",
        read: |Line { words, who, user, showtime, .. }| {
            let quantity = words[0].parse().unwrap();
            let category = value_of(words, "category").map(str::to_owned);
            let email = format!("{}@b.example", value_of(words, "mail").unwrap_or(who));
            enter(JoinWaitlist { showtime, user, quantity, category, together: false }, &email)
        },
        samples: vec![(9_941, enter(request(USER), "a@b.example"))],
        valid_cases: vec![(enter(request(user_id("fay")), "a@b.example"), |world| {
            sell_out(world);
            script(world, "5s org offers 0s open");
        })],
        refusal_cases: |_| {
            vec![
                row!(EnterWaitlist, "OutOfBounds", |args| args.contact.as_mut().unwrap().email = None),
                row!(EnterWaitlist, "NoSuchShowtime", |args| args.request.showtime = unknown_showtime()),
                row!(EnterWaitlist, "AlreadyExists", |args| args.request.user = user_id("gus")),
                with_setup(row!(EnterWaitlist, "SaleRejects", |_ask| {}), |world| set_method(world, Method::Reject)),
                with_setup(row!(EnterWaitlist, "NoWaitlist", |_ask| {}), |world| {
                    change_sale(world, |sale| sale.waitlist = false)
                }),
                exclusive_with(row!(EnterWaitlist, "WrongQueueState", "5s org close", |_ask| {}), &["AlreadyExists"]),
                row!(EnterWaitlist, "WaitlistNotOpen", "5s org offers 0s", |_ask| {}),
                with_setup(row!(EnterWaitlist, "BuyerLimit", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    showtime.buyers.entry(user_id("fay")).or_default().taken = 6;
                }),
                with_setup(row!(EnterWaitlist, "SeatsFit", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
                    ["B1", "B2"].into_iter().for_each(|seat| showtime.unblock(seat_id(seat)));
                }),
                with_setup(row!(EnterWaitlist, "AddressLimit", |_ask| {}), |world| fill_address(world, showtime_id())),
                with_setup(row!(EnterWaitlist, "AtCapacity", |_ask| {}), |world| {
                    world.shard.state.bounds.waitlist_len_max = 1
                }),
            ]
        },
        weight: 25,
        may_have_effect: |_, show| show.sale.waitlist && !is_before_opening(show),
        generate: |dice, _, &Targets { showtime, user, .. }| {
            let quantity = 1 + dice.below(4) as u32;
            let category = any::category(dice);
            let together = dice.one_in(2);
            let request = JoinWaitlist { showtime, user, quantity, category, together };
            match dice.one_in(5) {
                true => ShardCommand::EnterWaitlist(Box::new(EnterWaitlist { request, contact: None })),
                false if dice.one_in(2) => enter(request, &format!("{}@b.example", user.0)),
                false => enter(request, some_address(dice)),
            }
        },
    }
}

/// Puts the address of the valid cases over its limit.
fn fill_address(world: &mut World, id: ShowtimeId) {
    let command = ShardCommand::CountAddresses(CountAddresses { showtime: id, counts: true });
    // A closed sale refuses the entry for another reason.
    let _ = apply_request(world, None, command);
    let rules = world.shard.state.rules();
    let showtime = world.shard.showtimes.get_mut(&id).unwrap();
    showtime.addresses.insert(showtime.address_key("a@b.example", rules), 100);
}

/// Creates an open queue with a waitlist. A1 is a reserved wheelchair space, A2 its companion seat, and only B1 is on sale too.
pub(in crate::shard::tests) fn create_with_wheelchair_space(world: &mut World, showtime: ShowtimeId) {
    let mut map = SeatMap::clone(&small_venue());
    map.areas.clear();
    let seats = &mut map.sections[0].rows[0].seats;
    seats[0].flags = SEAT_WHEELCHAIR;
    seats[1].flags = SEAT_COMPANION;
    let sale = Sale { method: Method::Fifo, opens_at: Some(Timestamp(0)), waitlist: true, ..Sale::default() };
    let ShardCommand::CreateShowtime(args) = create_showtime_command(sale) else { unreachable!("another command") };
    let create = CreateShowtime { showtime, seat_map: map.into(), ..args };
    apply_request(world, None, ShardCommand::CreateShowtime(create)).unwrap();
    let seats = (2..8).chain(9..16).map(SeatId).collect();
    let block = BlockSeats { showtime, seats, reason: "Stage".into(), channel: None };
    apply_request(world, None, ShardCommand::BlockSeats(block)).unwrap();
    for command in reserve_accessible_seats(showtime) {
        apply_request(world, None, command).unwrap();
    }
}

/// Reserves the wheelchair spaces and companion seats for the first ten days.
pub(in crate::shard::tests) fn reserve_accessible_seats(showtime: ShowtimeId) -> [ShardCommand; 2] {
    [
        ShardCommand::KeepAccessible(KeepAccessible { showtime, hours: Some(1) }),
        ShardCommand::SetStart(SetStart { showtime, starts_at: Timestamp(241 * 3_600_000), version: 1 }),
    ]
}

fn request_wheelchair_space() -> Entry {
    const SECOND: ShowtimeId = ShowtimeId::new(GROUP, 2);
    fn for_space(command: ShardCommand) -> ShardCommand {
        let ShardCommand::EnterWaitlist(args) = command else { unreachable!("another command") };
        ShardCommand::RequestWheelchairSpace(args)
    }
    fn change_second(world: &mut World, change: fn(&mut Sale)) {
        let showtime = world.shard.showtimes.get_mut(&SECOND).unwrap();
        let mut sale = showtime.sale().clone();
        change(&mut sale);
        showtime.set_sale(sale);
    }
    let request = |showtime, user| {
        let request = JoinWaitlist { showtime, user, quantity: 2, category: Some("back".into()), together: false };
        for_space(enter(request, "a@b.example"))
    };
    Entry {
        verb: "wheelchair",
        read: |line| for_space(read("enter", line)),
        samples: vec![(10_536, request(SHOWTIME, USER))],
        valid_cases: vec![(request(SECOND, user_id("fay")), |world| {
            create_with_wheelchair_space(world, SECOND);
            script(world, "5s fay join on=2; 5s gus join on=2; 5s gus wheelchair 1 on=2");
        })],
        refusal_cases: |_| {
            vec![
                row!(RequestWheelchairSpace, "OutOfBounds", |args| args.contact.as_mut().unwrap().email = None),
                row!(RequestWheelchairSpace, "NoSuchShowtime", |args| args.request.showtime = unknown_showtime()),
                exclusive_with(
                    row!(RequestWheelchairSpace, "AlreadyExists", |args| args.request.user = user_id("gus")),
                    &["WrongQueueState", "NotAdmitted"],
                ),
                with_setup(row!(RequestWheelchairSpace, "SaleRejects", |_ask| {}), |world| {
                    change_second(world, |sale| sale.method = Method::Reject);
                }),
                row!(RequestWheelchairSpace, "WrongQueueState", "5s org close on=2", |_ask| {}),
                row!(RequestWheelchairSpace, "NotAdmitted", |args| args.request.user = user_id("ivy")),
                with_setup(row!(RequestWheelchairSpace, "BuyerLimit", |_ask| {}), |world| {
                    let showtime = world.shard.showtimes.get_mut(&SECOND).unwrap();
                    showtime.buyers.entry(user_id("fay")).or_default().taken = 100;
                }),
                with_setup(row!(RequestWheelchairSpace, "AddressLimit", |_ask| {}), |world| {
                    fill_address(world, SECOND)
                }),
                with_setup(row!(RequestWheelchairSpace, "AtCapacity", |_ask| {}), |world| {
                    world.shard.state.bounds.waitlist_len_max = 1;
                }),
            ]
        },
        weight: 0,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| for_space((enter_waitlist().generate)(dice, model, of)),
    }
}

fn some_address(dice: &mut SeededRng) -> &'static str {
    if dice.one_in(20) { "nobody" } else { dice.pick(&["a@b.example", "c@d.example"]) }
}

fn scans(showtime: ShowtimeId, door: &str, scans: Vec<Scan>) -> ShardCommand {
    ShardCommand::RecordScans(RecordScans { showtime, door: door.into(), scans })
}

fn record_scans() -> Entry {
    let scan =
        |action, offline_at| Scan { order: ORDER, line_id: LINE_ID, generation: Some(1), action, nonce: 7, offline_at };
    let all = [ScanAction::In, ScanAction::Out, ScanAction::Undo(Some(7))].map(|it| scan(it, Some(Timestamp(3))));
    Entry {
        verb: "scan",
        // `north scan o1 A1 n7 out gen=2 offline=5s`: the actor is the door, and `n7` is the nonce.
        read: |Line { words, who, showtime, .. }| {
            let action = match words.get(3) {
                Some(&"out") => ScanAction::Out,
                Some(&"undo") => ScanAction::Undo(value_of(words, "of").map(|it| it[1..].parse().unwrap())),
                _ => ScanAction::In,
            };
            let scan = Scan {
                order: parse_order(words),
                line_id: parse_line_id(words[1]),
                generation: value_of(words, "gen").map_or(Some(1), |it| it.parse().ok()),
                action,
                nonce: words[2][1..].parse().unwrap(),
                offline_at: value_of(words, "offline").map(|at| Timestamp(parse_time(at))),
            };
            scans(showtime, who, vec![scan])
        },
        samples: vec![(9_942, scans(SHOWTIME, "North", all.into()))],
        valid_cases: vec![(scans(SHOWTIME, "North", vec![scan(ScanAction::In, None); SCANS_MAX]), pay)],
        refusal_cases: |_| {
            vec![
                row!(RecordScans, "OutOfBounds", |args| args.door = text_of_len(DOOR_LEN_MAX + 1)),
                row!(RecordScans, "OutOfBounds", |args| args.scans.push(args.scans[0])),
                row!(RecordScans, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(RecordScans, "AtCapacity", "5s repeat 200 door{} scan o9 A1 n{} offline=1s", |_ask| {}),
            ]
        },
        weight: 14,
        may_have_effect: has_passes,
        generate: |dice, model, of| {
            let ((order, _), showtime, line) = some_line(dice, model, of);
            let (line_id, generation) = line.map_or((LineId(1), 1), |it| (it.line_id, it.generation));
            let showtime = if dice.one_in(10) { of.showtime } else { showtime };
            let count = dice.below(4);
            let scan = |_| {
                let undo = ScanAction::Undo(dice.one_in(2).then(|| dice.below(6)));
                let enter = ScanAction::In;
                Scan {
                    order,
                    line_id,
                    generation: dice.pick(&[Some(generation), Some(generation), None, Some(1), Some(2)]),
                    action: dice.pick(&[enter, enter, ScanAction::Out, undo]),
                    nonce: dice.below(6),
                    offline_at: dice.one_in(3).then(|| Timestamp(dice.below(60_000))),
                }
            };
            let all = (0..count).map(scan).collect();
            scans(showtime, dice.pick(&["North", "South"]), all)
        },
    }
}

fn give(order: OrderId, line_id: LineId, from: PassHolder, email: &str) -> ShardCommand {
    ShardCommand::TransferPass(TransferPass {
        order,
        line_id,
        from,
        email: email.into(),
        language: LanguageCode::USUAL,
    })
}

fn transfer_pass() -> Entry {
    Entry {
        verb: "give",
        read: |Line { words, .. }| give(parse_order(words), parse_line_id(words[1]), parse_holder(words), words[2]),
        samples: vec![(9_943, give(ORDER, LINE_ID, PassHolder::Recipient(3), "a@b.example"))],
        valid_cases: vec![(give(ORDER, LINE_ID, PassHolder::Buyer, "a@b.example"), pay)],
        refusal_cases: |_| {
            vec![
                row!(TransferPass, "OutOfBounds", |args| args.email = "nobody".into()),
                row!(TransferPass, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(TransferPass, "Pass", "5s north scan o1 A3 n1", |_ask| {}),
            ]
        },
        weight: 40,
        may_have_effect: has_passes,
        generate: |dice, model, of| {
            let ((order, _), _, line) = some_line(dice, model, of);
            let (line_id, holder) = line.map_or((LineId(1), PassHolder::Buyer), |it| (it.line_id, it.holder));
            give(order, line_id, if dice.one_in(6) { PassHolder::Buyer } else { holder }, some_address(dice))
        },
    }
}

fn accept(order: OrderId, transfer: u32) -> ShardCommand {
    ShardCommand::AcceptPassTransfer(AcceptPassTransfer { order, transfer })
}

fn accept_pass_transfer() -> Entry {
    Entry {
        verb: "accept",
        read: |Line { words, .. }| accept(parse_order(words), words[1][1..].parse().unwrap()),
        samples: vec![(9_944, accept(ORDER, 3))],
        valid_cases: vec![(accept(ORDER, 0), pay_and_send)],
        refusal_cases: |_| {
            vec![
                row!(AcceptPassTransfer, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(AcceptPassTransfer, "Pass", "5s eve takeback o1 t0", |_ask| {}),
            ]
        },
        weight: 20,
        may_have_effect: |model, _| !model.passes.transfers.is_empty(),
        generate: |dice, model, of| {
            let (order, transfer, _) = some_transfer(dice, model, of);
            accept(order, transfer)
        },
    }
}

fn take_back((order, transfer, by): (OrderId, u32, PassHolder)) -> ShardCommand {
    ShardCommand::CancelPassTransfer(CancelPassTransfer { order, transfer, by })
}

fn cancel_pass_transfer() -> Entry {
    Entry {
        verb: "takeback",
        read: |Line { words, .. }| take_back((parse_order(words), words[1][1..].parse().unwrap(), parse_holder(words))),
        samples: vec![(9_945, take_back((ORDER, 3, PassHolder::Buyer)))],
        valid_cases: vec![(take_back((ORDER, 0, PassHolder::Buyer)), pay_and_send)],
        refusal_cases: |_| {
            vec![
                row!(CancelPassTransfer, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(CancelPassTransfer, "Pass", "5s bob accept o1 t0", |_ask| {}),
            ]
        },
        weight: 14,
        may_have_effect: |model, _| !model.passes.transfers.is_empty(),
        generate: |dice, model, of| take_back(some_transfer(dice, model, of)),
    }
}

fn return_terms(showtime: ShowtimeId, terms: Option<ReturnTerms>) -> ShardCommand {
    ShardCommand::SetReturnTerms(SetReturnTerms { showtime, terms })
}

fn set_return_terms() -> Entry {
    Entry {
        verb: "returns",
        read: |Line { words, showtime, .. }| {
            let only_with_waitlist = words.contains(&"waitlist");
            let terms = words.first().map(|at| ReturnTerms { until: Timestamp(parse_time(at)), only_with_waitlist });
            return_terms(showtime, terms)
        },
        samples: vec![(9_946, return_terms(SHOWTIME, Some(TERMS)))],
        valid_cases: vec![(return_terms(SHOWTIME, None), no_setup)],
        refusal_cases: |_| vec![row!(SetReturnTerms, "NoSuchShowtime", |args| args.showtime = unknown_showtime())],
        weight: 16,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, model, of| {
            let until = model.now + Millis(dice.pick(&[0, 5_000, 1 << 30, 1 << 30]));
            let terms = ReturnTerms { until, only_with_waitlist: dice.one_in(4) };
            return_terms(of.showtime, (!dice.one_in(8)).then_some(terms))
        },
    }
}

fn give_back((order, user): (OrderId, UserId), line_ids: Vec<LineId>) -> ShardCommand {
    ShardCommand::ReturnPasses(ReturnPasses { order, user, line_ids })
}

fn parse_line_ids(words: &[&str]) -> Vec<LineId> {
    words[1..].iter().map(|word| parse_line_id(word)).collect()
}

fn return_passes() -> Entry {
    Entry {
        verb: "giveback",
        read: |Line { words, user, .. }| give_back((parse_order(words), user), parse_line_ids(words)),
        samples: vec![(9_947, give_back((ORDER, USER), vec![LINE_ID, LineId::standing(AreaId(1), 2)]))],
        valid_cases: vec![(give_back((ORDER, user_id("eve")), vec![LINE_ID]), pay)],
        refusal_cases: |_| {
            vec![
                row!(ReturnPasses, "OutOfBounds", |args| args.line_ids.clear()),
                row!(ReturnPasses, "NoSuchOrder", |args| args.user = user_id("bob")),
                row!(ReturnPasses, "Pass", "5s org returns", |_ask| {}),
            ]
        },
        weight: 80,
        may_have_effect: |model, show| has_passes(model, show) && !model.passes.return_terms.is_empty(),
        generate: |dice, model, of| {
            let (order, _, line) = some_line(dice, model, of);
            give_back(order, some_line_ids(dice, line))
        },
    }
}

fn refund(order: OrderId, line_ids: Vec<LineId>) -> ShardCommand {
    ShardCommand::RefundPasses(RefundPasses { order, line_ids, reason: text() })
}

fn refund_passes() -> Entry {
    Entry {
        verb: "void",
        read: |Line { words, .. }| refund(parse_order(words), parse_line_ids(words)),
        samples: vec![(9_948, refund(ORDER, vec![LINE_ID]))],
        valid_cases: vec![(refund(ORDER, vec![LINE_ID]), pay)],
        refusal_cases: |_| {
            vec![
                row!(RefundPasses, "OutOfBounds", |args| args.reason = text_of_len(201)),
                row!(RefundPasses, "NoSuchOrder", |args| args.order = NO_ORDER),
                row!(RefundPasses, "WrongOrderState", "5s org refund o1", |_ask| {}),
                row!(RefundPasses, "Pass", |args| args.line_ids.push(LineId(0))),
            ]
        },
        weight: 10,
        may_have_effect: has_passes,
        generate: |dice, model, of| {
            let ((order, _), _, line) = some_line(dice, model, of);
            refund(order, some_line_ids(dice, line))
        },
    }
}
