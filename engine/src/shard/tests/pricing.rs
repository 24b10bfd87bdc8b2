//! Ticket types, promo codes, and refunds at the price that was paid.

use super::commands::{counter::parse_exchange, create_showtime_command, pricing::parse_selection};
use super::passes::line_name;
use super::*;
use expect_test::expect;

fn line_text(line_id: LineId, ticket_type: TicketTypeId, price: i64, discount: i64) -> String {
    let ticket_type = if ticket_type.0 == 0 { String::new() } else { format!("={}", ticket_type.0) };
    let discount = if discount == 0 { String::new() } else { format!(" ({discount} off)") };
    format!("{}{ticket_type} {price}{discount}", line_name(line_id))
}

fn quote_text(quote: &Quote) -> String {
    let lines = quote.lines.iter().map(|it| line_text(it.line_id, it.ticket_type, it.price, it.discount));
    format!("{}; total {}", list(lines, ", "), quote.total.amount)
}

fn receipt_text(receipt: &TaxReceipt) -> String {
    let taxes = receipt.taxes.iter().map(|it| format!("{} with {} at {}", it.gross, it.tax, it.rate.0));
    let corrects: String = receipt.corrects.iter().map(|number| format!(" for {number}")).collect();
    format!("{}{corrects}: {}", receipt.number, list(taxes, ", "))
}

impl World {
    /// Answers `ask quote h1 A1=1`, `ask exchange o1 h2 A1`, `ask prices o1`, `ask receipts o1`, `ask counter o1`,
    /// `ask codes` or `ask breakdown`.
    pub(super) fn ask(&self, words: &[&str], showtime: ShowtimeId, user: UserId) -> String {
        let number = || words[1][1..].parse().unwrap();
        let query = match words[0] {
            "quote" => {
                let hold = HoldId::new(GROUP, number());
                let selection = parse_selection(words);
                ShardQuery::Quote(Box::new(QuoteRequest { hold, user, selection }))
            }
            "exchange" => ShardQuery::ExchangeQuote(Box::new(parse_exchange(&words[1..], user))),
            "prices" | "counter" => ShardQuery::OrderLines(OrderId::new(GROUP, number())),
            "receipts" => ShardQuery::OrderReceipts(OrderId::new(GROUP, number())),
            "codes" => ShardQuery::PromoCodes(showtime),
            _ => ShardQuery::SalesBreakdown(showtime),
        };
        match self.shard.query(&query) {
            ShardAnswer::Quote(Err(refusal)) | ShardAnswer::ExchangeQuote(Err(refusal)) => {
                format!("refused: {refusal}")
            }
            ShardAnswer::Quote(Ok(quote)) => quote_text(&quote),
            ShardAnswer::ExchangeQuote(Ok(it)) => {
                format!("{}, difference {}", quote_text(&it.new), it.difference.amount)
            }
            ShardAnswer::OrderLines(Some(all)) if words[0] == "prices" => {
                let line = |it: &OrderLine| {
                    let state = if it.is_exchanged { "Exchanged".into() } else { format!("{:?}", it.state) };
                    format!("{} {state}", line_text(it.line_id, it.ticket_type, it.price.amount, it.discount.amount))
                };
                list(all.lines.iter().map(line), ", ")
            }
            ShardAnswer::OrderLines(Some(all)) => {
                let CounterHistory { entries, reason, voidable_until } = all.counter;
                let entries = entries
                    .iter()
                    .map(|it| format!("{:?} {:?} {} x{}", it.kind, it.method, it.amount.amount, it.tickets));
                let until = voidable_until.map(|at| format!("voidable until {}", time(at)));
                list(entries.chain(Some(reason).filter(|it| !it.is_empty())).chain(until), ", ")
            }
            ShardAnswer::OrderReceipts(Some(all)) => {
                let invoice =
                    all.invoice.map(|it| format!("to {}, corrected {} times", it.billing.name, it.corrections));
                list(all.receipts.iter().map(|it| receipt_text(&it.0)).chain(invoice), "; ")
            }
            ShardAnswer::PromoCodes(all) => {
                list(all.iter().map(|it| format!("{} used {}", it.promo.code, it.uses)), ", ")
            }
            ShardAnswer::SalesBreakdown(Some(all)) => {
                let text = |name: &str, it: &TypeSales| format!("{name}: {} for {}", it.quantity, it.revenue);
                let types = all.by_type.iter().map(|(key, it)| text(&format!("type {} in {}", key.0.0, key.1.0), it));
                let codes = all.by_promo_code.iter().map(|(code, it)| text(code, it));
                let taxes = all.taxes.iter().map(|it| format!("tax {} at {}", it.tax, it.rate.0));
                list(types.chain(codes).chain([text("counter", &all.at_counter)]).chain(taxes), ", ")
            }
            other => format!("{other:?}"),
        }
    }
}

#[test]
fn types_are_replaced_by_version_and_never_removed() {
    check(expect![[r#"
        0s org sale passthrough                                     => created 1
        1s org types v0 Child:2500,1500,-                           => done
        1s org types v0 Child:2500,1500,-                           => done
        1s org types v0 Student:4000,2000,-                         => refused: version mismatch: the current version is 1, not 0
        1s org types v1                                             => refused: the resource is still in use
        1s org types v1 Child:2500,1500                             => refused: prices is out of bounds: the seat map has 3 categories
        1s org types v1 Child:2500,1500,- child:1,1,1               => refused: name is out of bounds: two ticket types have this name
        2s ann hold A1 A2                                           => h1 of ann: A1 A2, 10000 until 302s
        2s ann checkout h1 7500 A2=1                                => o1 pendingPayment until 602s: A1 A2, 7500
        3s org types v1 Child:2500,1500,-:retired Child:100,100,100 => done
        3s org ask prices o1                                        => A1 5000 Unpaid, A2=1 2500 Unpaid
        3s bob hold A3                                              => h2 of bob: A3, 5000 until 303s
        3s bob ask quote h2 A3=1                                    => refused: the ticket type is not available for this place
        3s bob checkout h2 2500 A3=2                                => refused: the amount has changed to 100 EUR
    "#]]);
}

#[test]
fn buyers_get_only_the_types_that_are_offered_to_them() {
    check(expect![[r#"
        0s org sale passthrough                                                   => created 1
        0s org types v0 Child:2500,-,-:max1 Member:1,1,1:code Press:0,0,0:counter => done
        0s org promo CLUB type2                                                   => done
        1s ann hold A1 A2 B1                                                      => h1 of ann: A1 A2 B1, 13000 until 301s
        1s ann ask quote h1 A3=1                                                  => refused: the selection names a place that the hold does not have
        1s ann ask quote h1 B1=1                                                  => refused: the ticket type is not available for this place
        1s ann ask quote h1 A1=1 A2=1                                             => refused: an order can have at most 1 tickets of this type
        1s ann ask quote h1 A1=2                                                  => refused: the ticket type is not available for this place
        1s ann ask quote h1 A1=3 code=CLUB                                        => refused: the ticket type is not available for this place
        1s ann ask quote h1 A1=9                                                  => refused: the ticket type is not available for this place
        1s bob ask quote h1                                                       => refused: there is no such hold
        1s ann checkout h1 5501 A1=1 A2=2 code=club                               => o1 pendingPayment until 601s: A1 A2 B1, 5501
        1s ann ask quote h1                                                       => refused: the hold has an order already
        2s bob hold B2                                                            => h2 of bob: B2, 3000 until 302s
        2s bob checkout h2 3000 code=CLUB                                         => o2 pendingPayment until 602s: B2, 3000
        2s org ask codes                                                          => CLUB used 1
        3s @1 pick A3 A4 A5 A6                                                    => h3 of @1: A3 A4 A5 A6, 20000 until 903s
        3s @1 ask quote h3 A3=1 A4=1 A5=2 A6=3                                    => A3=1 2500, A4=1 2500, A5=2 1, A6=3 0; total 5001
    "#]]);
}

#[test]
fn each_companion_needs_a_wheelchair_space() {
    let mut create =
        create_showtime_command(Sale { method: Method::Passthrough, opens_at: Some(Timestamp(0)), ..Sale::default() });
    let ShardCommand::CreateShowtime(args) = &mut create else { panic!() };
    Arc::make_mut(&mut args.seat_map).sections[0].rows[0].seats[0].flags = SEAT_WHEELCHAIR;
    let mut world = World::new();
    world.apply(0, None, create);
    let transcript = expect![[r#"
        0s org types v0 Companion:0,0,-:companion => done
        1s ann hold A1 A2 A3                      => h1 of ann: A1 A2 A3, 15000 until 301s
        1s ann ask quote h1 A1=1                  => refused: each companion ticket needs a separate wheelchair space in the same order
        1s ann ask quote h1 A2=1 A3=1             => refused: each companion ticket needs a separate wheelchair space in the same order
        1s ann checkout h1 10000 A2=1             => o1 pendingPayment until 601s: A1 A2 A3, 10000
        2s bob hold B1 B2                         => h2 of bob: B1 B2, 6000 until 302s
        2s bob checkout h2 3000 B2=1              => refused: each companion ticket needs a separate wheelchair space in the same order
    "#]];
    crate::testing::transcript::check(transcript, |left| world.run(left));
}

#[test]
fn discount_is_spread_over_the_lines_and_never_exceeds_them() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        0s org types v0 Child:2505,-,-    => done
        0s org promo TEN 10% until=9s     => done
        0s org promo ONE 100              => done
        0s org promo ALL 99999            => done
        1s ann hold A1 A2 A3              => h1 of ann: A1 A2 A3, 15000 until 301s
        1s ann ask quote h1 code=ONE      => A1 4966 (34 off), A2 4967 (33 off), A3 4967 (33 off); total 14900
        1s ann ask quote h1 code=TEN A3=1 => A1 4500 (500 off), A2 4500 (500 off), A3=1 2254 (251 off); total 11254
        1s ann ask quote h1 code=NONE     => refused: the promo code is unknown
        9s ann checkout h1 13500 code=TEN => refused: the promo code has expired
        9s ann checkout h1 0 code=ALL     => o1 pendingPayment until 609s: A1 A2 A3, 0
        9s ann pay o1 p1 ok 0             => o1 completed: A1 A2 A3, 0
        9s org ask breakdown              => type 0 in 0: 3 for 0, ALL: 3 for 0, counter: 0 for 0
    "#]]);
}

#[test]
fn unpaid_order_gives_its_use_back_and_a_refunded_one_does_not() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        0s org promo ONCE 10% uses=1      => done
        1s ann hold A1                    => h1 of ann: A1, 5000 until 301s
        1s bob hold A2                    => h2 of bob: A2, 5000 until 301s
        1s ann checkout h1 4500 code=ONCE => o1 pendingPayment until 601s: A1, 4500
        1s bob checkout h2 4500 code=ONCE => refused: the promo code has been used up
        2s ann cancel o1                  => o1 canceled: A1, 4500
        2s bob checkout h2 4500 code=ONCE => o2 pendingPayment until 602s: A2, 4500
        2s bob pay o2 p1 ok 4500          => o2 completed: A2, 4500, captured 4500
        3s org refund o2                  => o2 refundDue: , 4500, captured 4500, due 4500
        3s org restart                    => restarted
        3s org promo ONCE 20% uses=2      => done
        3s org ask codes                  => ONCE used 1
    "#]]);
}

#[test]
fn late_payment_is_refunded_if_its_code_is_used_up() {
    check(expect![[r#"
        0s org sale passthrough payment=10s    => created 1
        0s org promo ONCE 10% uses=1 until=12s => done
        1s ann hold A1                         => h1 of ann: A1, 5000 until 301s
        1s ann checkout h1 4500 code=ONCE      => o1 pendingPayment until 11s: A1, 4500
        11s bob hold A2                        => h2 of bob: A2, 5000 until 311s
        11s bob checkout h2 4500 code=ONCE     => o2 pendingPayment until 21s: A2, 4500
        12s ann pay o1 p1 ok 4500              => o1 refundDue: A1, 4500, captured 4500, due 4500
        21s org ask codes                      => ONCE used 0
        22s bob pay o2 p1 ok 4500              => o2 completed: A2, 4500, captured 4500
        22s org ask codes                      => ONCE used 1
    "#]]);
}

#[test]
fn refund_returns_what_was_paid_for_the_childs_seat() {
    check(expect![[r#"
        0s org sale passthrough               => created 1
        0s org types v0 Child:2500,-,-        => done
        0s org promo TEN 10%                  => done
        1s ann hold A1 A2                     => h1 of ann: A1 A2, 10000 until 301s
        1s ann checkout h1 6750 A2=1 code=TEN => o1 pendingPayment until 601s: A1 A2, 6750
        1s ann pay o1 p1 ok 6750              => o1 completed: A1 A2, 6750, captured 6750
        2s org types v1 Child:9,-,-           => done
        2s org refund o1 A2                   => o1 completed: A1, 6750, captured 6750, due 2250
        2s org ask breakdown                  => type 0 in 0: 1 for 4500, TEN: 1 for 4500, counter: 0 for 0
        2s org show report                    => revenue 4500, captured 6750, due 2250, refunded 0, 0 holds, orders: 1 completed
        3s org return o1 A1 kept              => o1 completed: A1, 6750, captured 6750, due 6750
        3s org refund o1 A1                   => o1 refundDue: , 6750, captured 6750, due 6750
    "#]]);
}

#[test]
fn standing_places_keep_their_own_prices() {
    check(expect![[r#"
        0s org sale passthrough                       => created 1
        0s org types v0 Child:-,-,300 Student:-,-,700 => done
        1s ann hold floor x4                          => h1 of ann: floor x4, 4000 until 301s
        1s ann checkout h1 3000 floor0=1 floor3=2     => o1 pendingPayment until 601s: floor x4, 3000
        1s ann pay o1 p1 ok 3000                      => o1 completed: floor x4, 3000, captured 3000
        2s org return o1 floor x1 kept                => o1 completed: floor x4, 3000, captured 3000, due 700
        2s org void o1 floor0                         => o1 completed: floor x3, 3000, captured 3000, due 1000
        2s org return o1 floor x1                     => o1 completed: floor x2, 3000, captured 3000, due 2000
        2s org ask prices o1                          => floor0=1 300 Void, floor1 1000 Valid, floor2 1000 Void, floor3=2 700 RefundedButKept
        3s org void o1 floor3                         => o1 completed: floor x1, 3000, captured 3000, due 2000
        3s org refund o1                              => o1 refundDue: , 3000, captured 3000, due 3000
    "#]]);
}
