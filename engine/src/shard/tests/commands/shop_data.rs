//! The commands about external references and return URLs.

use super::money::{order_up_to_limit, parse_order};
use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![place_referenced_order(), set_return_url()]
}

fn place(hold: HoldId, user: UserId, name: Option<String>, reference: &str) -> ShardCommand {
    let order = PlaceOrder { hold, user, email: "a@b.example".into() };
    ShardCommand::PlaceReferencedOrder(Box::new(PlaceReferencedOrder { order, name, reference: reference.into() }))
}

fn return_to(order: OrderId, url: &str) -> ShardCommand {
    ShardCommand::SetReturnUrl(SetReturnUrl { order, payment: PaymentId(1), url: url.into() })
}

fn place_referenced_order() -> Entry {
    Entry {
        verb: "shop-order",
        // `shop-order h1 cart-7`
        read: |Line { words, user, .. }| place(parse_hold(words), user, None, words[1]),
        samples: vec![(9_970, place(HOLD, USER, Some(text()), "some text"))],
        valid_cases: vec![(place(HOLD, user_id("ann"), Some(text()), &text_of_len(200)), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(PlaceReferencedOrder, "OutOfBounds", |args| args.reference = text_of_len(201)),
                exclusive_with(
                    row!(PlaceReferencedOrder, "NoSuchHold", |args| args.order.user = user_id("bob")),
                    &["HoldGone"],
                ),
                row!(PlaceReferencedOrder, "HoldGone", "5s ann release h1", |_ask| {}),
                exclusive_with(
                    row!(PlaceReferencedOrder, "HoldHasOrder", "5s ann order h1", |_ask| {}),
                    &["HoldGone", "AtCapacity"],
                ),
                with_setup(row!(PlaceReferencedOrder, "AtCapacity", |_ask| {}), order_up_to_limit),
                exclusive_with(
                    with_setup(row!(PlaceReferencedOrder, "ShowtimeCanceled", |_ask| {}), cancel_but_keep_baskets),
                    &["HoldHasOrder", "AtCapacity"],
                ),
                exclusive_with(
                    row!(
                        PlaceReferencedOrder,
                        "AddressLimit",
                        "5s org addresses count; 5s org update perbuyer=2",
                        |args| args.order.email = "eve@example.org".into()
                    ),
                    &["HoldGone"],
                ),
            ]
        },
        weight: 15,
        may_have_effect: |model, _| model.holds.values().any(|hold| hold.order.is_none()),
        generate: |dice, _, of| {
            let name = dice.one_in(2).then(|| any::name(dice));
            let reference = if dice.one_in(20) { dice.pick(&["", "a\nb"]) } else { dice.pick(&["b@c", "cart"]) };
            place(of.hold.0, of.hold.1, name, reference)
        },
    }
}

fn set_return_url() -> Entry {
    Entry {
        verb: "return-url",
        read: |Line { words, .. }| return_to(parse_order(words), words[1]),
        samples: vec![(9_971, return_to(ORDER, "some text"))],
        valid_cases: vec![(return_to(ORDER, &text_of_len(2_000)), no_setup)],
        refusal_cases: |_| {
            vec![
                row!(SetReturnUrl, "OutOfBounds", |args| args.url = text_of_len(2_001)),
                row!(SetReturnUrl, "NoSuchOrder", |args| args.order = OrderId::new(GROUP, 9)),
            ]
        },
        weight: 4,
        may_have_effect: |model, _| !model.orders.is_empty(),
        generate: |dice, _, of| return_to(of.order.0, dice.pick(&["https://a.example/", "https://b.example/", ""])),
    }
}
