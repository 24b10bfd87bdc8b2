//! Commands that change a showtime that is already on sale.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![cancel_showtime(), set_prices(), renew_link(), put_picture()]
}

fn cancel_command(showtime: ShowtimeId, reason: &str) -> ShardCommand {
    ShardCommand::CancelShowtime(CancelShowtime { showtime, reason: reason.into() })
}

fn cancel_showtime() -> Entry {
    Entry {
        verb: "calloff",
        read: |Line { words, showtime, .. }| cancel_command(showtime, &words.join(" ")),
        samples: vec![(9_000, cancel_command(SHOWTIME, "some text"))],
        granted: vec![(cancel_command(SHOWTIME, "Storm"), nothing)],
        refused: |_| {
            vec![
                row!(CancelShowtime, "OutOfBounds", |ask| ask.reason.clear()),
                row!(CancelShowtime, "NoSuchShowtime", |ask| ask.showtime = another()),
            ]
        },
        weight: 7,
        // Nothing is sold after a cancellation, so generate it late in the run.
        may_matter: |model, _| model.orders.len() > 3,
        draw: |dice, model, of| {
            let is_early = model.orders.len() < 2 || dice.one_in(10);
            cancel_command(of.showtime, if is_early { "" } else { "Storm" })
        },
    }
}

fn priced(showtime: ShowtimeId, amounts: impl IntoIterator<Item = Option<i64>>) -> ShardCommand {
    ShardCommand::SetPrices(SetPrices { showtime, prices: amounts.into_iter().map(|it| it.map(eur)).collect() })
}

fn set_prices() -> Entry {
    Entry {
        verb: "prices",
        read: |Line { words, showtime, .. }| priced(showtime, words.iter().map(|word| word.parse().ok())),
        samples: vec![(8_000, priced(SHOWTIME, [Some(6_000), None, None]))],
        granted: vec![(priced(SHOWTIME, [None, Some(1), None]), nothing)],
        refused: |_| {
            vec![
                row!(SetPrices, "OutOfBounds", |ask| ask.prices[0] = Some(eur(-1))),
                row!(SetPrices, "NoSuchShowtime", |ask| ask.showtime = another()),
                dependent(row!(SetPrices, "OutOfBounds", |ask| ask.prices.push(None))),
                row!(SetPrices, "ShowtimeCanceled", "5s org calloff Storm", |_ask| {}),
                apart(
                    row!(SetPrices, "AtCapacity", "5s repeat 100 org prices {} - -", |_ask| {}),
                    &["ShowtimeCanceled"],
                ),
            ]
        },
        weight: 6,
        may_matter: |_, _| true,
        draw: |dice, model, of| {
            let count =
                model.shows.get(&of.showtime).map_or(3, |show| show.prices.len()) + usize::from(dice.one_in(15));
            let amounts = [None, None, None, Some(0), Some(700), Some(2_500), Some(5_000), Some(9_900), Some(-1)];
            priced(of.showtime, (0..count).map(|_| dice.pick(&amounts)).collect::<Vec<_>>())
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
        granted: vec![(ShardCommand::RenewLink(RenewLink { order: ORDER }), nothing)],
        refused: |_| {
            vec![
                row!(RenewLink, "NoSuchOrder", |ask| ask.order = OrderId::new(GROUP, 9)),
                row!(RenewLink, "AtCapacity", "5s repeat 31 org relink o1", |_ask| {}),
            ]
        },
        weight: 2,
        may_matter: |model, _| !model.orders.is_empty(),
        draw: |_, _, of| ShardCommand::RenewLink(RenewLink { order: of.order.0 }),
    }
}

/// Stores a picture of this size. Size 0 removes the picture.
fn pictured(organisation: u64, event: u64, size: usize) -> ShardCommand {
    let picture = (size > 0).then(|| Picture { small: vec![1], large: vec![2; size - 1] });
    ShardCommand::PutPicture(PutPicture { organisation: OrganisationId(organisation), event: EventId(event), picture })
}

fn put_picture() -> Entry {
    Entry {
        verb: "picture",
        read: |Line { words, .. }| {
            let [organisation, event, size] = [0, 1, 2].map(|at| words[at].parse().unwrap());
            pictured(organisation, event, size as usize)
        },
        samples: vec![(8_020, pictured(1, 1, 3))],
        granted: vec![(pictured(1, 1, 2_000), nothing)],
        refused: |_| {
            vec![
                row!(PutPicture, "OutOfBounds", |ask| ask.picture.as_mut().unwrap().small = vec![0; PICTURE_LEN_MAX]),
                row!(PutPicture, "AtCapacity", "5s org picture 1 2 3000", |_ask| {}),
            ]
        },
        weight: 3,
        may_matter: |_, _| true,
        draw: |dice, _, _| pictured(dice.below(3), dice.below(3), dice.pick(&[0, 1, 1_500, 2_500, 4_000])),
    }
}
