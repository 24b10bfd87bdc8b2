//! The commands of jobs, and those that combine several changes to one order.

use super::*;

const ORGANISATION: OrganisationId = OrganisationId(1);

pub(super) fn entries() -> Vec<Entry> {
    vec![
        apply_changes(),
        create_order(),
        correct_email(),
        book_statement_line(),
        book_separate_transfer(),
        fence_bookings(),
    ]
}

/// A random instance of another command.
fn generate(name: &str, dice: &mut SeededRng, model: &Model, of: &Targets) -> ShardCommand {
    (ENTRIES.iter().find(|entry| entry.0 == name).unwrap().1.generate)(dice, model, of)
}

fn change(word: &str) -> ShowtimeChange {
    let promo = PromoCode { code: "ONCE".into(), effect: PromoEffect::Percent(50), uses_max: Some(1), until: None };
    match word.split_once('=').unwrap_or((word, "")) {
        ("hours", hours) => ShowtimeChange::AccessibleHours(hours.parse().unwrap()),
        ("message", text) => ShowtimeChange::QueueMessage(text.into()),
        ("block", seat) => ShowtimeChange::Block(BlockView { reason: text(), channel: None, seats: seats(&[seat]) }),
        ("used", uses) => ShowtimeChange::PromoCode(promo, uses.parse().unwrap()),
        ("end", secs) => ShowtimeChange::SaleEnd(Timestamp(secs.parse::<u64>().unwrap() * 1_000)),
        ("day", secs) => ShowtimeChange::EntryWindows(vec![EntryWindow {
            from: Timestamp(0),
            until: Timestamp(secs.parse::<u64>().unwrap() * 1_000),
            categories: [CategoryId(0)].into(),
        }]),
        ("terms", terms) => {
            let terms: Vec<_> = terms.split(',').collect();
            let hours = |name: &str| terms.iter().find_map(|it| it.strip_prefix(name)?.parse().ok());
            let later = hours("from").map_or(TransferPolicy::Always, TransferPolicy::FromHours);
            let transfers = if terms.contains(&"never") { TransferPolicy::Never } else { later };
            ShowtimeChange::PassTerms(PassTerms {
                transfers,
                code_hours: hours("codes"),
                checks_names: terms.contains(&"names"),
            })
        }
        ("former", sales) => ShowtimeChange::FormerSales(sales.split(',').map(parse_showtime).collect()),
        ("codes", sale) => ShowtimeChange::ShareCodes(parse_showtime(sale)),
        ("replace", _) => ShowtimeChange::Replace,
        ("reset", _) => ShowtimeChange::ResetScans,
        _ => panic!("no such change: {word}"),
    }
}

fn changes(showtime: ShowtimeId, job: u64, words: &[&str]) -> ShardCommand {
    ShardCommand::ApplyChanges(ApplyChanges::new(showtime, job, words.iter().copied().map(change).collect()))
}

/// Random quotas, phases, entry windows or corrections of the seat map. A few are invalid.
pub(super) fn random_option(dice: &mut SeededRng, model: &Model, id: ShowtimeId) -> Option<ShowtimeChange> {
    let mut map = SeatMap::clone(&model.shows.get(&id)?.seat_map);
    let categories = map.categories.len() as u64;
    let mut at = model.now;
    let category = |dice: &mut SeededRng| {
        CategoryId(if dice.one_in(30) { categories } else { dice.below(categories.max(1)) } as u16)
    };
    let mut later = |dice: &mut SeededRng| {
        at = at + Millis::from_secs(dice.pick(&[0, 1, 5, 20, 60, 60, 300, 3_000]));
        at
    };
    Some(match dice.below(if model.level >= 6 { 7 } else { 4 }) {
        6 => ShowtimeChange::PassTerms(tours::random_pass_terms(dice)),
        4 => ShowtimeChange::ShareCodes(dice.pick(&Vec::from_iter(model.shows.keys().copied()))),
        5 => {
            let elsewhere = ShowtimeId::new(GroupId(id.group().0 + 1), 1);
            let sales = Vec::from_iter(model.shows.keys().copied().chain([elsewhere]));
            let ticket_type = |dice: &mut SeededRng| TicketTypeId(1 + dice.below(2) as u8);
            let mut quota = || InheritedQuota {
                ticket_type: ticket_type(dice),
                former_sale: dice.pick(&sales),
                former_type: ticket_type(dice),
                used: 1,
            };
            ShowtimeChange::InheritedQuotas(vec![quota(), quota()])
        }
        0 => {
            let pricing = model.pricing_options(id);
            let mut limits = || TypeLimits {
                quota: (!dice.one_in(4)).then(|| dice.below(4) as u32),
                until: dice.one_in(4).then(|| later(dice)),
            };
            let mut types = Vec::from_iter(pricing.types.into_iter().map(|it| TypeSettings {
                ticket_type: it,
                limits: limits(),
                is_tier: None,
            }));
            if model.level >= 6 {
                types.iter_mut().for_each(|it| it.is_tier = dice.pick(&[None, None, Some(false), Some(true)]));
            }
            ShowtimeChange::for_types(pricing.version + u64::from(dice.one_in(10)), types)
        }
        1 => {
            let phases = (0..dice.below(3)).map(|_| SalePhase {
                name: "General sale".into(),
                starts_at: later(dice),
                gate: dice.one_in(2).then(Gate::default),
                prices: [(category(dice), dice.below(9_000) as i64)].into(),
                seats_per_buyer_max: dice.one_in(2).then(|| dice.below(12) as u32),
                rate_per_minute: dice.one_in(2).then_some(600),
            });
            ShowtimeChange::Phases("Presale".into(), phases.collect())
        }
        2 => {
            let windows = (0..dice.below(4)).map(|_| EntryWindow {
                from: later(dice),
                until: later(dice),
                categories: [category(dice)].into(),
            });
            ShowtimeChange::EntryWindows(windows.collect())
        }
        _ => {
            let section = map.sections.first()?.name.clone();
            let category = category(dice);
            let seats = [(); 2].map(|()| SeatId(dice.below(map.seat_count() as u64) as u32)).into();
            match dice.below(3) {
                0 => map.change_seats(&seats, |it| it.flags ^= SEAT_REMOVED),
                1 => map.change_seats(&seats, |it| it.category = category),
                _ => _ = map.add_seat([&section, "A", dice.pick(&["98", "99"])], category, 0),
            }
            ShowtimeChange::SeatMap(VenueId(1), 2, map.into())
        }
    })
}

fn apply_changes() -> Entry {
    const WORDS: [&str; 8] =
        ["hours=2", "hours=9999", "message=Hello", "block=B1", "used=0", "used=2", "reset", "replace"];
    Entry {
        verb: "apply",
        read: |Line { words, showtime, .. }| changes(showtime, words[0].parse().unwrap(), &words[1..]),
        samples: vec![(10_500, changes(SHOWTIME, 7, &WORDS)), (10_710, changes(SHOWTIME, 8, &["former=1,2"]))],
        valid_cases: vec![(changes(SHOWTIME, 7, &["hours=2"]), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(ApplyChanges, "OutOfBounds", |args| args.changes = vec![ShowtimeChange::Replace; 20_001]),
                row!(ApplyChanges, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
            ]
        },
        weight: 8,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            if model.level >= 5
                && dice.one_in(2)
                && let Some(change) = random_option(dice, model, of.showtime)
            {
                return ShardCommand::ApplyChanges(ApplyChanges::new(of.showtime, ApplyChanges::NO_JOB, vec![change]));
            }
            // Nodes refuse the command below level 5, whose scans a reset relies on. Nothing is sold after a replacement.
            let known = if model.level < 5 { 4 } else { 7 + usize::from(dice.one_in(8)) };
            let len = if dice.one_in(40) { 20_001 } else { 3 };
            changes(of.showtime, dice.below(6), &Vec::from_iter((0..len).map(|_| dice.pick(&WORDS[..known]))))
        },
    }
}

fn create(order: PlaceOrder, options: &[OrderOption]) -> ShardCommand {
    ShardCommand::CreateOrder(CreateOrder { order, options: options.to_vec() })
}

fn create_order() -> Entry {
    const GERMAN: OrderOption = OrderOption::Language(LanguageCode(*b"de"));
    const INVALID: OrderOption = OrderOption::Language(LanguageCode(*b"D1"));
    const FREE: OrderOption = OrderOption::CompleteIfFree(PaymentId(77));
    fn order(hold: HoldId, user: UserId) -> PlaceOrder {
        PlaceOrder { hold, user, email: "a@b.example".into() }
    }
    fn consent(text: &str) -> OrderOption {
        OrderOption::MarketingConsent(text.into())
    }
    let priced = OrderOption::Priced(TicketSelection::default(), eur(1));
    let all = [OrderOption::Name(text()), OrderOption::Reference(text()), priced, GERMAN, FREE];
    Entry {
        verb: "create",
        read: |Line { words, user, .. }| {
            let mut options = vec![GERMAN, FREE];
            options.extend(words.iter().filter_map(|word| word.strip_prefix("consent=")).map(consent));
            create(order(parse_hold(words), user), &options)
        },
        samples: vec![(10_510, create(order(HOLD, USER), &all))],
        valid_cases: vec![(create(order(HOLD, user_id("ann")), &[GERMAN, FREE]), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(CreateOrder, "OutOfBounds", |args| args.options.push(INVALID)),
                exclusive_with(row!(CreateOrder, "NoSuchHold", |args| args.order.user = user_id("bob")), &["HoldGone"]),
                row!(CreateOrder, "HoldGone", "5s ann release h1", |_ask| {}),
                exclusive_with(
                    row!(CreateOrder, "HoldHasOrder", "5s ann order h1", |_ask| {}),
                    &["HoldGone", "AtCapacity"],
                ),
                with_setup(row!(CreateOrder, "AtCapacity", |_ask| {}), money::order_up_to_limit),
                exclusive_with(
                    with_setup(row!(CreateOrder, "ShowtimeCanceled", |_ask| {}), cancel_but_keep_baskets),
                    &["HoldHasOrder", "AtCapacity"],
                ),
                exclusive_with(
                    row!(CreateOrder, "AddressLimit", "5s org addresses count; 5s org update perbuyer=2", |args| {
                        args.order.email = "eve@example.org".into()
                    }),
                    &["HoldGone"],
                ),
            ]
        },
        weight: 15,
        may_have_effect: |model, _| model.holds.values().any(|hold| hold.order.is_none()),
        generate: |dice, _, of| {
            let name = OrderOption::Name(text());
            let chances = [(GERMAN, 2), (FREE, 1), (name, 2), (INVALID, 30), (consent("News"), 2), (consent(""), 30)];
            let options = chances.into_iter().filter(|(_, odds)| dice.one_in(*odds)).map(|(option, _)| option);
            create(order(of.hold.0, of.hold.1), &Vec::from_iter(options))
        },
    }
}

fn correct(order: OrderId, email: &str, name: Option<&str>, option: Option<CorrectionOption>) -> ShardCommand {
    let options = name.map(|name| CorrectionOption::Name(name.into())).into_iter().chain(option);
    ShardCommand::CorrectEmail(CorrectEmail { order, email: email.into(), options: options.collect() })
}

const BY_BUYER: Option<CorrectionOption> = Some(CorrectionOption::ByBuyer);
const KEEP_CODES: Option<CorrectionOption> = Some(CorrectionOption::KeepCodes);

fn correct_email() -> Entry {
    Entry {
        verb: "correct",
        // `correct a@b.example` by the buyer, and by staff `correct a@b.example staff` or `correct a@b.example keep`
        read: |Line { words, .. }| match words.get(1).copied() {
            None => correct(ORDER, words[0], None, BY_BUYER),
            Some("keep") => correct(ORDER, words[0], None, KEEP_CODES),
            Some(_) => correct(ORDER, words[0], None, None),
        },
        samples: vec![(10_520, correct(ORDER, "c@b.example", Some("Ann"), BY_BUYER))],
        valid_cases: vec![(correct(ORDER, "ann@example.org", Some("Ann"), BY_BUYER), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(CorrectEmail, "OutOfBounds", |args| args.email = "nobody".into()),
                row!(CorrectEmail, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
                row!(
                    CorrectEmail,
                    "AddressLimit",
                    "5s ann order h1; 5s org addresses count; 5s org update perbuyer=2",
                    |_ask| {}
                ),
                row!(CorrectEmail, "AtCapacity", "5s repeat 31 org relink o1", |_ask| {}),
            ]
        },
        weight: 8,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| {
            let email = dice.pick(&["a@b.example", "a@b.example", "c@b.example", "nobody"]);
            let name = dice.pick(&[None, None, Some("Ann"), Some("")]);
            correct(of.order.0, email, name, dice.pick(&[BY_BUYER, BY_BUYER, None, None, KEEP_CODES]))
        },
    }
}

fn book(job: u64, transfer: ShardCommand) -> ShardCommand {
    let ShardCommand::RecordTransfer(transfer) = transfer else { unreachable!("another command") };
    ShardCommand::BookStatementLine(Box::new(BookStatementLine { organisation: ORGANISATION, job, transfer }))
}

fn book_statement_line() -> Entry {
    fn line(job: u64, reference: &str) -> ShardCommand {
        book(job, transactions::record_transfer_command(ORDER, 7, eur(10_000), reference))
    }
    Entry {
        verb: "bookline",
        read: |Line { words, .. }| line(words[0].parse().unwrap(), "line"),
        samples: vec![(10_530, line(7, "line"))],
        valid_cases: vec![(line(7, ""), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(BookStatementLine, "OutOfBounds", |args| args.transfer.amount.amount = 0),
                row!(BookStatementLine, "NoSuchOrder", |args| args.transfer.order = OrderId::new(GROUP, 9)),
                // A fenced job's transfer is not looked at.
                exclusive_with(
                    row!(BookStatementLine, "VersionMismatch", "5s org fence 7", |_ask| {}),
                    &["OutOfBounds", "NoSuchOrder"],
                ),
                row!(BookStatementLine, "WrongOrderState", "5s eve pay o1 p1 ok 10000", |_ask| {}),
                row!(BookStatementLine, "PaymentIdReused", "5s eve pay o1 p7 no 10000", |_ask| {}),
                with_setup(row!(BookStatementLine, "AtCapacity", |_ask| {}), transactions::fill_transactions),
            ]
        },
        weight: 10,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, model, of| book(dice.below(6), generate("RecordTransfer", dice, model, of)),
    }
}

fn book_separate_transfer() -> Entry {
    fn separate(job: u64, transfer: ShardCommand) -> ShardCommand {
        let ShardCommand::BookStatementLine(args) = book(job, transfer) else { unreachable!("another command") };
        ShardCommand::BookSeparateTransfer(args)
    }
    fn line(payment: u64, amount: i64, reference: &str) -> ShardCommand {
        separate(7, transactions::record_transfer_command(ORDER, payment, eur(amount), reference))
    }
    Entry {
        verb: "bookseparate",
        read: |Line { words, .. }| {
            line(transactions::parse_payment_id(words[0]).0, words[1].parse().unwrap(), &words[2]["line=".len()..])
        },
        samples: vec![(10_535, line(7, 10_000, "line"))],
        valid_cases: vec![(line(7, 10_000, ""), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(BookSeparateTransfer, "OutOfBounds", |args| args.transfer.amount.amount = 0),
                row!(BookSeparateTransfer, "NoSuchOrder", |args| args.transfer.order = OrderId::new(GROUP, 9)),
                exclusive_with(
                    row!(BookSeparateTransfer, "VersionMismatch", "5s org fence 7", |_ask| {}),
                    &["OutOfBounds", "NoSuchOrder"],
                ),
                row!(BookSeparateTransfer, "WrongOrderState", "5s eve pay o1 p1 ok 10000", |_ask| {}),
                row!(BookSeparateTransfer, "PaymentIdReused", "5s eve pay o1 p7 no 10000", |_ask| {}),
                with_setup(row!(BookSeparateTransfer, "AtCapacity", |_ask| {}), transactions::fill_transactions),
            ]
        },
        weight: 5,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, model, of| separate(dice.below(6), generate("RecordTransfer", dice, model, of)),
    }
}

fn fence_bookings() -> Entry {
    fn fence(job: u64) -> ShardCommand {
        ShardCommand::FenceBookings(FenceBookings { organisation: ORGANISATION, job })
    }
    Entry {
        verb: "fence",
        read: |Line { words, .. }| fence(words[0].parse().unwrap()),
        samples: vec![(10_540, fence(7))],
        valid_cases: vec![(fence(7), no_setup)],
        refusal_cases: |_| Vec::new(),
        weight: 2,
        may_have_effect: |_, _| true,
        generate: |dice, _, _| fence(dice.below(4)),
    }
}
