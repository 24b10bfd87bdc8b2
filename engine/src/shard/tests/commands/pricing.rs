//! The commands about ticket types, promo codes and tax. They have weight 0, because `random/box_office.rs` runs them.

use super::money::{order_up_to_limit, parse_order};
use super::passes::parse_line_id;
use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![set_ticket_types(), put_promo_code(), place_priced_order(), set_tax_terms(), set_billing_address()]
}

/// Parses `Child:2500,1500,-`, followed by any of `:code`, `:counter`, `:companion`, `:retired`, `:max2` and `:tax7000`.
fn parse_type(word: &str) -> TicketType {
    let parts: Vec<&str> = word.split(':').collect();
    let number = |prefix| parts[2..].iter().find_map(|it| it.strip_prefix(prefix)?.parse().ok());
    TicketType {
        name: parts[0].into(),
        condition: "ID".into(),
        prices: parts[1].split(',').map(|price| price.parse().ok()).collect(),
        per_order_max: number("max"),
        audience: match parts.get(2) {
            Some(&"code") => TicketAudience::PromoCode,
            Some(&"counter") => TicketAudience::Counter,
            Some(&"companion") => TicketAudience::Companion,
            _ => TicketAudience::Anybody,
        },
        tax_rate: number("tax").map(TaxRate),
        is_retired: parts.contains(&"retired"),
    }
}

/// Parses the words like `A1=2`, `floor0=1` and `code=SPRING`.
pub(in crate::shard::tests) fn parse_selection(words: &[&str]) -> TicketSelection {
    let pairs = words.iter().filter_map(|word| word.split_once('='));
    let types = pairs.filter(|it| it.0.ends_with(|last: char| last.is_ascii_digit()));
    TicketSelection {
        types: types.map(|(line_id, number)| (parse_line_id(line_id), TicketTypeId(number.parse().unwrap()))).collect(),
        promo_code: value_of(words, "code").map(str::to_owned),
    }
}

fn types(showtime: ShowtimeId, version: u64, words: &[&str]) -> ShardCommand {
    let types = words.iter().map(|word| parse_type(word)).collect();
    ShardCommand::SetTicketTypes(SetTicketTypes { showtime, version, types })
}

/// Ticket types with prices that do not divide evenly.
pub(in crate::shard::tests) fn random_types(dice: &mut SeededRng, showtime: ShowtimeId, version: u64) -> ShardCommand {
    let first = dice.pick(&["Child:2501,1499,333:tax7000", "Child:2000,-,7:max1", "Child:1,1,1:retired"]);
    let mut words = vec![first, "Member:3999,1,0:code", "Companion:0,0,-:companion", "Press:7001,101,55:counter:tax0"];
    if dice.one_in(5) {
        words[3] =
            dice.pick(&["child:1,1,1", "Press:1,1", "Press:-1,1,1", "Press:1,1,1:max0", "Press:1,1,1:tax100001"]);
    }
    words.truncate(if dice.one_in(10) { 2 } else { 4 });
    types(showtime, version, &words)
}

fn set_ticket_types() -> Entry {
    let audiences = ["A:1,-,3:max2:tax7000", "B:-:code", "C:-:counter", "D:-:companion:retired"];
    Entry {
        verb: "types",
        // `types v0 Child:2500,1500,- Member:4000,2000,500:code`
        read: |Line { words, showtime, .. }| types(showtime, words[0][1..].parse().unwrap(), &words[1..]),
        samples: vec![(9_980, types(SHOWTIME, 3, &audiences))],
        valid_cases: vec![(types(SHOWTIME, 1, &["A:1,2,3", "B:0,-,1000000000000"]), |world| {
            script(world, "5s org types v0 A:1,1,1")
        })],
        refusal_cases: |_| {
            vec![
                row!(SetTicketTypes, "OutOfBounds", |args| args.types[1].name = "a".into()),
                row!(SetTicketTypes, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                dependent(row!(SetTicketTypes, "OutOfBounds", |args| args.types[0].prices.pop())),
                row!(SetTicketTypes, "VersionMismatch", |args| args.version += 10),
                row!(SetTicketTypes, "InUse", "5s org types v1 A:1,1,1 B:1,1,1 C:1,1,1", |args| args.version += 1),
            ]
        },
        weight: 0,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            let version = model.pricing_options(of.showtime).version + u64::from(dice.one_in(8));
            random_types(dice, of.showtime, version)
        },
    }
}

/// Parses `SPRING 10%`, `SPRING 500` or `SPRING type2`, with the options `uses=1` and `until=9s`.
fn promo(showtime: ShowtimeId, words: &[&str]) -> ShardCommand {
    let effect = match (words[1].strip_suffix('%'), words[1].strip_prefix("type")) {
        (Some(percent), _) => PromoEffect::Percent(percent.parse().unwrap()),
        (_, Some(number)) => PromoEffect::Unlock(TicketTypeId(number.parse().unwrap())),
        _ => PromoEffect::Amount(words[1].parse().unwrap()),
    };
    let uses_max = value_of(words, "uses").map(|uses| uses.parse().unwrap());
    let until = value_of(words, "until").map(|at| Timestamp(parse_time(at)));
    ShardCommand::PutPromoCode(PutPromoCode {
        showtime,
        promo: PromoCode { code: words[0].into(), effect, uses_max, until },
    })
}

pub(in crate::shard::tests) fn random_promo(dice: &mut SeededRng, showtime: ShowtimeId) -> ShardCommand {
    let code = if dice.one_in(20) { "one" } else { dice.pick(&["ONE", "TWO"]) };
    let effect = match dice.one_in(10) {
        true => dice.pick(&["0%", "101%", "0", "type0", "type9"]),
        false => dice.pick(&["15%", "33%", "100%", "1", "1001", "99999", "type2", "type2"]),
    };
    promo(showtime, &[code, effect, dice.pick(&["", "uses=1", "uses=1", "uses=2"]), dice.pick(&["", "", "until=3s"])])
}

fn put_promo_code() -> Entry {
    Entry {
        verb: "promo",
        read: |Line { words, showtime, .. }| promo(showtime, words),
        samples: vec![
            (9_981, promo(SHOWTIME, &["TEN", "10%", "uses=300", "until=9s"])),
            (9_982, promo(SHOWTIME, &["OFF", "500"])),
            (9_983, promo(SHOWTIME, &["KEY", "type2"])),
        ],
        valid_cases: vec![(promo(SHOWTIME, &["SPRING-26", "100%", "uses=1"]), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(PutPromoCode, "OutOfBounds", |args| args.promo.code = "spring".into()),
                row!(PutPromoCode, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                dependent(
                    row!(PutPromoCode, "OutOfBounds", |args| args.promo.effect = PromoEffect::Unlock(TicketTypeId(1)))
                ),
                row!(PutPromoCode, "AtCapacity", "5s org repeat 1000 promo NO{} 1", |_ask| {}),
            ]
        },
        weight: 0,
        may_have_effect: |_, _| true,
        generate: |dice, _, of| random_promo(dice, of.showtime),
    }
}

/// Types for some of a hold's places, and sometimes a promo code.
pub(super) fn random_selection(dice: &mut SeededRng, model: &Model, hold: HoldId) -> TicketSelection {
    let mut line_ids = model.holds.get(&hold).map_or(Vec::new(), |hold| hold.places.line_ids());
    line_ids.extend(dice.one_in(12).then_some(LineId(1)));
    line_ids.retain(|_| dice.one_in(2));
    let types = line_ids
        .into_iter()
        .map(|line_id| (line_id, TicketTypeId(dice.pick(&[0, 1, 1, 1, 1, 1, 1, 2, 3, 4]))))
        .collect();
    let code = if dice.one_in(15) { dice.pick(&["", "THREE"]) } else { dice.pick(&["ONE", " t wo"]) };
    TicketSelection { types, promo_code: dice.one_in(2).then(|| code.into()) }
}

/// Usually the total that a quote would show.
pub(super) fn random_total(dice: &mut SeededRng, model: &Model, request: &QuoteRequest) -> Money {
    model.answer_quote(request).ok().filter(|_| !dice.one_in(15)).map_or(eur(5_000), |quote| quote.total)
}

fn checkout(request: QuoteRequest, expected_total: Money, name: Option<String>) -> ShardCommand {
    let order = PlaceOrder { hold: request.hold, user: request.user, email: "a@b.example".into() };
    let reference = name.as_ref().map(|_| "cart".into());
    let selection = request.selection;
    ShardCommand::PlacePricedOrder(Box::new(PlacePricedOrder { order, name, reference, selection, expected_total }))
}

fn place_priced_order() -> Entry {
    let child = |user| QuoteRequest { hold: HOLD, user, selection: parse_selection(&["A1=1", "code=TEN"]) };
    Entry {
        verb: "checkout",
        // `checkout h1 7500 A1=1 code=TEN`
        read: |Line { words, user, .. }| {
            let request = QuoteRequest { hold: parse_hold(words), user, selection: parse_selection(words) };
            checkout(request, eur(words[1].parse().unwrap()), None)
        },
        samples: vec![(9_984, checkout(child(USER), eur(900), Some("Ann".into())))],
        valid_cases: vec![(checkout(child(user_id("ann")), eur(900), Some("Ann".into())), |world| {
            script(world, "5s org types v0 Child:1000,-,-; 5s org promo TEN 10%")
        })],
        refusal_cases: |_| {
            vec![
                row!(PlacePricedOrder, "OutOfBounds", |args| args.selection.types.push(args.selection.types[0])),
                exclusive_with(
                    row!(PlacePricedOrder, "NoSuchHold", |args| args.order.user = user_id("bob")),
                    &["HoldGone"],
                ),
                row!(PlacePricedOrder, "HoldGone", "5s ann release h1", |_ask| {}),
                exclusive_with(
                    row!(PlacePricedOrder, "HoldHasOrder", "5s ann order h1", |_ask| {}),
                    &["HoldGone", "AtCapacity"],
                ),
                exclusive_with(
                    with_setup(row!(PlacePricedOrder, "ShowtimeCanceled", |_ask| {}), cancel_but_keep_baskets),
                    &["HoldHasOrder", "AtCapacity"],
                ),
                exclusive_with(
                    row!(
                        PlacePricedOrder,
                        "AddressLimit",
                        "5s org addresses count; 5s org update perbuyer=2",
                        |args| { args.order.email = "eve@example.org".into() }
                    ),
                    &["HoldGone"],
                ),
                row!(PlacePricedOrder, "Pricing", "5s org promo TEN 10% until=5s", |_ask| {}),
                row!(PlacePricedOrder, "Pricing", |args| args.expected_total.amount += 1),
                with_setup(row!(PlacePricedOrder, "AtCapacity", |_ask| {}), order_up_to_limit),
            ]
        },
        weight: 0,
        may_have_effect: |model, _| model.holds.values().any(|hold| hold.order.is_none()),
        generate: |dice, model, &Targets { hold: (hold, user), .. }| {
            let request = QuoteRequest { hold, user, selection: random_selection(dice, model, hold) };
            let total = random_total(dice, model, &request);
            checkout(request, total, dice.one_in(4).then(|| any::name(dice)))
        },
    }
}

pub(in crate::shard::tests) fn tax(showtime: ShowtimeId, rate: u32, prefix: &str) -> ShardCommand {
    let seller = "Hall".into();
    let address = "Road\nTown".into();
    let tax_id = "DE1".into();
    let terms = TaxTerms { seller, address, tax_id, prefix: prefix.into(), rate: TaxRate(rate) };
    ShardCommand::SetTaxTerms(Box::new(SetTaxTerms { showtime, terms }))
}

fn set_tax_terms() -> Entry {
    Entry {
        verb: "tax",
        // `tax 19000 RH`
        read: |Line { words, showtime, .. }| tax(showtime, words[0].parse().unwrap(), words.get(1).unwrap_or(&"R")),
        samples: vec![(9_985, tax(SHOWTIME, 19_000, "RH"))],
        valid_cases: vec![(tax(SHOWTIME, 100_000, "ABCDE12345"), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(SetTaxTerms, "OutOfBounds", |args| args.terms.rate.0 += 1),
                row!(SetTaxTerms, "OutOfBounds", |args| args.terms.prefix.push('6')),
                row!(SetTaxTerms, "OutOfBounds", |args| args.terms.address = "line\n".repeat(9)),
                row!(SetTaxTerms, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(SetTaxTerms, "AtCapacity", "5s org repeat 100 tax {}", |_ask| {}),
            ]
        },
        weight: 0,
        may_have_effect: |_, _| true,
        generate: |dice, _, of| {
            tax(of.showtime, dice.pick(&[19_000, 8_875, 7_000, 100_001]), dice.pick(&["R", "R", "S", "r"]))
        },
    }
}

fn bill(order: OrderId, name: &str) -> ShardCommand {
    let billing = BillingAddress { name: name.into(), address: "Road".into(), tax_id: "AT1".into() };
    ShardCommand::SetBillingAddress(SetBillingAddress { order, billing })
}

fn set_billing_address() -> Entry {
    Entry {
        verb: "bill",
        read: |Line { words, .. }| bill(parse_order(words), words[1]),
        samples: vec![(9_986, bill(ORDER, "Acme"))],
        valid_cases: vec![(bill(ORDER, "Acme"), |world| {
            script(world, "5s org tax 19000; 5s eve pay o1 p1 ok 10000; 5s ann order h1; 5s ann cancel o2")
        })],
        refusal_cases: |_| {
            vec![
                row!(SetBillingAddress, "OutOfBounds", |args| args.billing.tax_id = text_of_len(51)),
                row!(SetBillingAddress, "NoSuchOrder", |args| args.order.0 += 9),
                row!(SetBillingAddress, "WrongOrderState", |args| args.order.0 += 1),
                row!(SetBillingAddress, "AtCapacity", "5s eve repeat 6 bill o1 Name{}", |_ask| {}),
            ]
        },
        weight: 0,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| bill(of.order.0, &any::name(dice)),
    }
}
