//! Samples of ticket types and promo codes, as buyers see them.

use super::sample::{add_variant, copy_sample};
use super::{Sample, euros};
use vestibule_web::views::{
    Checkout, EventPage, HoldItem, Order, PRICING_REFUSALS, PassRow, PlaceChoice, PricedItems, PricedLine, Seats,
    TicketChoices, TypeOption,
};

const CONDITION: &str = "Student or pensioner ID";

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let checkout = copy_sample(samples, "checkout", "checkout-types").view::<Checkout>();
    let options = vec![
        TypeOption { number: 1, name: "Concession".to_owned(), condition: CONDITION.to_owned(), price: euros(70) },
        TypeOption { number: 2, name: "Child".to_owned(), condition: String::new(), price: euros(40) },
    ];
    let mut choices = TicketChoices::default();
    let mut priced = PricedItems::default();
    checkout.hold.total = euros(-10);
    for (mut item, index) in checkout.hold.items.clone().into_iter().zip(0_u8..) {
        choices.places.push(PlaceChoice::new(format!("type-{index}"), item.clone(), options.clone(), 1));
        let (HoldItem::Seat { price, .. } | HoldItem::Places { price, .. }) = &mut item;
        *price = euros(70);
        checkout.hold.total.amount += price.amount;
        priced.lines.push(PricedLine { item, type_name: "Concession".to_owned() });
    }
    choices.takes_code = true;
    choices.promo_code = "SPRING".to_owned();
    choices.is_code_accepted = true;
    priced.discount = Some(euros(10));
    priced.promo_code = Some("SPRING".to_owned());
    checkout.choices = Some(choices.clone());
    checkout.priced = Some(priced.clone());

    let mut unused = choices.clone();
    let standing = HoldItem::Places { area: "Floor".to_owned(), quantity: 1, price: euros(95) };
    unused.places = vec![PlaceChoice::new("type-0".to_owned(), standing, options, 0)];
    let pay = add_variant(samples, "checkout-types", "unused-code").view::<Checkout>();
    pay.choices = Some(unused);
    pay.priced.iter_mut().for_each(|priced| priced.promo_code = None);

    for (index, refusal) in PRICING_REFUSALS.into_iter().chain(["tier_sold_out", "day_ended"]).enumerate() {
        let mut refused = choices.clone();
        refused.is_code_accepted = false;
        refused.max = 2;
        *(if index < 4 { &mut refused.code_refusal } else { &mut refused.refusal }) = Some(refusal);
        add_variant(samples, "checkout", refusal).view::<Checkout>().choices = Some(refused);
    }

    let mut concession = PassRow::default();
    let mut exchanged = PassRow::default();
    concession.type_name = "Concession".to_owned();
    concession.condition = CONDITION.to_owned();
    concession.windows = vec![[0, 7_200_000].map(|after| super::moment(super::SATURDAY + after))];
    let order = add_variant(samples, "order-tickets-linked", "types").view::<Order>();
    priced.promo_code = None;
    order.rows = vec![concession];
    order.priced = Some(priced);
    exchanged.is_exchanged = true;
    add_variant(samples, "order-tickets-used", "exchanged").view::<Order>().rows = vec![exchanged];

    let event = copy_sample(samples, "event", "event-reduced").view::<EventPage>();
    event.showtimes.iter_mut().for_each(|row| row.has_reduced_prices = true);
    let seats = add_variant(samples, "seats", "reduced").view::<Seats>();
    seats.has_reduced_prices = true;
    seats.hold_seconds = 600;
}
