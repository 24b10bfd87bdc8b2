//! Commands that change a showtime that is already on sale.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![cancel_showtime(), set_prices(), amend_sale(), renew_link(), put_picture()]
}

fn cancel_command(showtime: ShowtimeId, reason: &str) -> ShardCommand {
    ShardCommand::CancelShowtime(CancelShowtime { showtime, reason: reason.into() })
}

fn cancel_showtime() -> Entry {
    Entry {
        verb: "calloff",
        read: |Line { words, showtime, .. }| cancel_command(showtime, &words.join(" ")),
        samples: vec![(9_000, cancel_command(SHOWTIME, "some text"))],
        valid_cases: vec![(cancel_command(SHOWTIME, "Storm"), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(CancelShowtime, "OutOfBounds", |args| args.reason.clear()),
                row!(CancelShowtime, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
            ]
        },
        weight: 7,
        // Nothing is sold after a cancellation, so generate it late in the run.
        may_have_effect: |model, _| model.orders.len() > 3,
        generate: |dice, model, of| {
            let is_early = model.orders.len() < 2 || dice.one_in(10);
            cancel_command(of.showtime, if is_early { "" } else { "Storm" })
        },
    }
}

fn set_prices_command(showtime: ShowtimeId, amounts: impl IntoIterator<Item = Option<i64>>) -> ShardCommand {
    ShardCommand::SetPrices(SetPrices { showtime, prices: amounts.into_iter().map(|it| it.map(eur)).collect() })
}

fn set_prices() -> Entry {
    Entry {
        verb: "prices",
        read: |Line { words, showtime, .. }| set_prices_command(showtime, words.iter().map(|word| word.parse().ok())),
        samples: vec![(8_000, set_prices_command(SHOWTIME, [Some(6_000), None, None]))],
        valid_cases: vec![(set_prices_command(SHOWTIME, [None, Some(1), None]), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(SetPrices, "OutOfBounds", |args| args.prices[0] = Some(eur(-1))),
                row!(SetPrices, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                dependent(row!(SetPrices, "OutOfBounds", |args| args.prices.push(None))),
                row!(SetPrices, "ShowtimeCanceled", "5s org calloff Storm", |_ask| {}),
                exclusive_with(
                    row!(SetPrices, "AtCapacity", "5s repeat 100 org prices {} - -", |_ask| {}),
                    &["ShowtimeCanceled"],
                ),
            ]
        },
        weight: 6,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            let count =
                model.shows.get(&of.showtime).map_or(3, |show| show.prices.len()) + usize::from(dice.one_in(15));
            let amounts = [None, None, None, Some(0), Some(700), Some(2_500), Some(5_000), Some(9_900), Some(-1)];
            set_prices_command(of.showtime, (0..count).map(|_| dice.pick(&amounts)).collect::<Vec<_>>())
        },
    }
}

fn amend_command(showtime: ShowtimeId, expected_digest: Option<u32>, change: SaleAmendment) -> ShardCommand {
    ShardCommand::AmendSale(AmendSale { showtime, expected_digest, change })
}

fn first_price(amount: i64, categories: usize) -> SaleAmendment {
    SaleAmendment::Prices((0..categories).map(|at| (at == 0).then(|| eur(amount))).collect())
}

fn settings(rate: u32, hours: Option<u32>) -> SaleAmendment {
    let patch = Box::new(SalePatch { rate_per_minute: Some(rate), ..SalePatch::default() });
    SaleAmendment::Settings { patch, accessible_hours: hours.map(Some), counts_addresses: hours.map(|it| it > 24) }
}

fn amend_sale() -> Entry {
    Entry {
        verb: "amend",
        read: |Line { words, showtime, .. }| {
            let number = |name| value_of(words, name).map(|it| it.parse::<u32>().unwrap());
            let change = match number("first") {
                Some(amount) => first_price(amount.into(), 3),
                None => settings(60, number("hours")),
            };
            amend_command(showtime, number("if"), change)
        },
        samples: vec![
            (8_001, amend_command(SHOWTIME, Some(7), first_price(1, 3))),
            (8_002, amend_command(SHOWTIME, Some(7), settings(60, Some(48)))),
        ],
        valid_cases: vec![(amend_command(SHOWTIME, None, first_price(1, 3)), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(AmendSale, "OutOfBounds", |args| args.change = first_price(-1, 3)),
                row!(AmendSale, "NoSuchShowtime", |args| args.showtime = unknown_showtime()),
                row!(AmendSale, "VersionMismatch", |args| args.expected_digest = Some(7)),
                row!(AmendSale, "ShowtimeCanceled", "5s org calloff Storm", |_ask| {}),
            ]
        },
        weight: 8,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            let digest = model.sale_digest(of.showtime).ok();
            let terms = digest.map(|_| model.terms(of.showtime));
            // `SetPrices` covers the limit on price changes.
            let change = match terms.filter(|terms| terms.earlier.len() < PRICE_CHANGES_MAX && !dice.one_in(3)) {
                Some(terms) => first_price(dice.pick(&[0, 700, 5_000, -1]), terms.prices.len()),
                None if model.level >= 6 && dice.one_in(2) => SaleAmendment::SettingsAndPhases {
                    patch: Box::default(),
                    accessible_hours: None,
                    counts_addresses: None,
                    phase_starts: (0..dice.below(3)).map(|_| model.now + Millis::from_secs(dice.below(90))).collect(),
                },
                None => settings(6_000, dice.pick(&[None, Some(1), Some(48), Some(9_000)])),
            };
            amend_command(of.showtime, dice.pick(&[digest, digest, digest, None, Some(7)]), change)
        },
    }
}

fn renew_link() -> Entry {
    Entry {
        verb: "relink",
        read: |Line { words, .. }| {
            ShardCommand::RenewLink(RenewLink { order: OrderId::new(GROUP, words[0][1..].parse().unwrap()) })
        },
        samples: vec![(8_010, ShardCommand::RenewLink(RenewLink { order: ORDER }))],
        valid_cases: vec![(ShardCommand::RenewLink(RenewLink { order: ORDER }), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(RenewLink, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
                row!(RenewLink, "AtCapacity", "5s repeat 31 org relink o1", |_ask| {}),
            ]
        },
        weight: 2,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |_, _, of| ShardCommand::RenewLink(RenewLink { order: of.order.0 }),
    }
}

/// Stores a picture of this size. Size 0 removes the picture.
fn put_picture_command(organisation: u64, event: u64, size: usize) -> ShardCommand {
    let picture = (size > 0).then(|| Picture { small: vec![1], large: vec![2; size - 1] });
    ShardCommand::PutPicture(PutPicture { organisation: OrganisationId(organisation), event: EventId(event), picture })
}

fn put_picture() -> Entry {
    Entry {
        verb: "picture",
        read: |Line { words, .. }| {
            let [organisation, event, size] = [0, 1, 2].map(|at| words[at].parse().unwrap());
            put_picture_command(organisation, event, size as usize)
        },
        samples: vec![(8_020, put_picture_command(1, 1, 3))],
        valid_cases: vec![(put_picture_command(1, 1, 2_000), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(PutPicture, "OutOfBounds", |args| args.picture.as_mut().unwrap().small = vec![0; PICTURE_LEN_MAX]),
                row!(PutPicture, "AtCapacity", "5s org picture 1 2 3000", |_ask| {}),
            ]
        },
        weight: 3,
        may_have_effect: |_, _| true,
        generate: |dice, _, _| {
            put_picture_command(dice.below(3), dice.below(3), dice.pick(&[0, 1, 1_500, 2_500, 4_000]))
        },
    }
}
