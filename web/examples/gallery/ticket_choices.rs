//! Samples of ticket types and promo codes, as buyers see them.

use super::details::{add_variant, copy_sample};
use super::{Sample, euros};
use vestibule_web::Page;
use vestibule_web::views::{HoldItem, PRICING_REFUSALS, PassRow, PlaceChoice, PricedItems, TicketChoices, TypeOption};

const CONDITION: &str = "Student or pensioner ID";

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let sample = copy_sample(samples, "checkout", "checkout-types");
    let Page::Checkout(checkout) = &mut sample.page else { unreachable!("the sample is a checkout") };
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
        priced.lines.push((item, "Concession".to_owned()));
    }
    choices.takes_code = true;
    choices.promo_code = "SPRING".to_owned();
    choices.is_code_accepted = true;
    priced.discount = Some(euros(10));
    priced.promo_code = Some("SPRING".to_owned());
    sample.details.pay.choices = Some(choices.clone());
    sample.details.pay.priced = Some(priced.clone());

    let mut unused = choices.clone();
    let standing = HoldItem::Places { area: "Floor".to_owned(), quantity: 1, price: euros(95) };
    unused.places = vec![PlaceChoice::new("type-0".to_owned(), standing, options, 0)];
    let pay = &mut add_variant(samples, "checkout-types", "unused-code").pay;
    pay.choices = Some(unused);
    pay.priced.iter_mut().for_each(|priced| priced.promo_code = None);

    for (index, refusal) in PRICING_REFUSALS.into_iter().chain(["tier_sold_out", "day_ended"]).enumerate() {
        let mut refused = choices.clone();
        refused.is_code_accepted = false;
        refused.max = 2;
        *(if index < 4 { &mut refused.code_refusal } else { &mut refused.refusal }) = Some(refusal);
        add_variant(samples, "checkout", refusal).pay.choices = Some(refused);
    }

    let mut concession = PassRow::default();
    let mut exchanged = PassRow::default();
    concession.type_name = "Concession".to_owned();
    concession.condition = CONDITION.to_owned();
    concession.windows = vec![[0, 7_200_000].map(|after| super::moment(super::SATURDAY + after))];
    let order = add_variant(samples, "order-tickets-linked", "types");
    priced.promo_code = None;
    order.ticket.passes.rows = vec![concession];
    order.pay.priced = Some(priced);
    exchanged.is_exchanged = true;
    add_variant(samples, "order-tickets-used", "exchanged").ticket.passes.rows = vec![exchanged];

    let sample = copy_sample(samples, "event", "event-reduced");
    let Page::Event(event) = &sample.page else { unreachable!("the sample is an event") };
    sample.details.pay.reduced = event.showtimes.iter().map(|row| row.show.showtime.clone()).collect();
    let seats = add_variant(samples, "seats", "reduced");
    seats.pay.reduced = vec!["showtime_13".to_owned()];
    seats.seats.hold_seconds = 600;
}
