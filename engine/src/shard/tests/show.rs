//! The verb `show`, which prints a part of the state.

use super::*;
use data_encoding::HEXLOWER;

impl World {
    pub(super) fn show(&mut self, what: &str, showtime: ShowtimeId, user: UserId) -> String {
        match what {
            "line" => {
                let ShardAnswer::Showtime(Some(view)) = self.shard.query(&ShardQuery::Showtime(showtime)) else {
                    return "nothing".into();
                };
                let message = view.message.map_or(String::new(), |text| format!(", message {text:?}"));
                format!(
                    "{}, {} joined, {} entrants, cursor {}, {} active{message}",
                    view.state, view.joined, view.entrants, view.cursor, view.active
                )
            }
            "ticket" => match self.shard.query(&ShardQuery::TicketOf { showtime, user }) {
                ShardAnswer::Ticket(Some(view)) => ticket_text(&view),
                _ => "no ticket".into(),
            },
            place if place.starts_with("place") => {
                let place = place["place".len()..].parse().unwrap();
                match self.shard.query(&ShardQuery::TicketAt { showtime, place }) {
                    ShardAnswer::Ticket(Some(view)) => {
                        assert_eq!(view.place, Some(place), "the ticket at this place reports a different place");
                        format!("{} of {}", view.number, user_name(view.user))
                    }
                    _ => "no ticket".into(),
                }
            }
            "seats" => {
                let ShardAnswer::Seats(Some(view)) = self.shard.query(&ShardQuery::Seats(showtime)) else {
                    return "nothing".into();
                };
                let letters: String =
                    view.states.iter().map(|&state| char::from(b".hS#"[usize::from(state)])).collect();
                let area = view.areas[0];
                let (a, b) = letters.split_at(8);
                format!("A {a} B {b} floor {} held {} sold of {}", area.held, area.sold, area.capacity)
            }
            "counts" => {
                let ShardAnswer::Showtime(Some(view)) = self.shard.query(&ShardQuery::Showtime(showtime)) else {
                    return "nothing".into();
                };
                let counts = view.availability.iter();
                let texts = counts.map(|c| format!("{} {}/{}/{}/{}", c.name, c.available, c.held, c.sold, c.blocked));
                texts.collect::<Vec<_>>().join(", ")
            }
            "events" => {
                let events = self.shard.events(self.seen + 1, 1_000).unwrap();
                self.seen = self.shard.last_sequence();
                events.iter().map(|record| record.event.kind()).collect::<Vec<_>>().join(" ")
            }
            "blocks" => {
                let ShardAnswer::Blocks(Some(blocks)) = self.shard.query(&ShardQuery::Blocks(showtime)) else {
                    panic!()
                };
                blocks_text(&blocks)
            }
            "calls" => {
                let ShardAnswer::Calls(calls) = self.shard.query(&ShardQuery::Calls(showtime)) else { panic!() };
                let of = |calls: Calls| {
                    let late = calls.in_last_minute(self.shard.now());
                    format!("{:?} a minute since {}, {late} of late", calls.counts, time(calls.since))
                };
                calls.map_or("nobody counts".into(), of)
            }
            "sales" => {
                let days = vec![Timestamp(0), Timestamp(10_000)];
                let ShardAnswer::Sales(Some(sales)) = self.shard.query(&ShardQuery::Sales { showtime, days }) else {
                    panic!()
                };
                let of = |sold: &SoldOnDay| {
                    let channel = sold.channel.as_deref().unwrap_or("everybody");
                    format!("day {} {channel} category {}: {}", sold.day, sold.category.0, sold.quantity)
                };
                let back = |back: &ReturnedOnDay| {
                    let channel = back.channel.as_deref().unwrap_or("everybody");
                    format!("day {} {channel} returned {}", back.day, back.amount.amount)
                };
                sales.sold.iter().map(of).chain(sales.returned.iter().map(back)).collect::<Vec<_>>().join(", ")
            }
            "revenue" => {
                let ShardAnswer::Report(Some(report)) = self.shard.query(&ShardQuery::Report(showtime)) else {
                    panic!()
                };
                let query = ShardQuery::SalesValues { showtime, days: vec![Timestamp(0)] };
                let ShardAnswer::SalesValues(Some((_, worth))) = self.shard.query(&query) else { panic!() };
                let amounts = |all: &[Money]| all.iter().map(|money| money.amount).collect::<Vec<_>>();
                format!("{:?}, of the day {:?}", amounts(&report.revenue), amounts(&worth))
            }
            "repayment" => {
                let ShardAnswer::Repayment(Some(found)) = self.shard.query(&ShardQuery::Repayment(showtime)) else {
                    panic!()
                };
                let RefundProgress { waiting, under_way, refunded, returned, outstanding, failures, .. } = *found;
                let failed: Vec<_> = failures.iter().map(|(order, _)| order.counter()).collect();
                let money = format!("{} back, {} to go", returned.amount, outstanding.amount);
                format!("{waiting} wait, {under_way} under way, {failed:?} failed, {refunded} refunded, {money}")
            }
            "underway" => {
                let query = ShardQuery::PaymentsUnderWay { after: None, limit: 100 };
                let ShardAnswer::PaymentsUnderWay(found) = self.shard.query(&query) else { panic!() };
                let view = |view: MoneyUnderWay| {
                    let begun = view.payment.map(|(payment, at)| format!(", {payment} since {}", time(at)));
                    let back = view.refund.map(|refund| {
                        let after = if refund.failures > 0 {
                            format!(" after {} failed", refund.failures)
                        } else {
                            String::new()
                        };
                        format!(", {} to go back from {}{after}", refund.amount, time(refund.from))
                    });
                    format!("o{}{}{}", view.order.order.counter(), begun.unwrap_or_default(), back.unwrap_or_default())
                };
                if found.is_empty() {
                    return "nothing".into();
                }
                found.into_iter().map(view).collect::<Vec<_>>().join("; ")
            }
            "fingerprint" | "memos" | "problems" => self.show_corrections(what),
            "lines" | "passlist" | "arrivals" | "demand" | "passevents" => self.show_passes(what),
            "ledger" | "asked" => self.show_money(what),
            "sink" | "lanes" | "tries" => self.show_relays(what),
            "news" | "contacts" | "mails" => self.show_notifications(what),
            "settings" | "round" | "pastphases" | "promos" => self.show_settings(what, showtime),
            "taken" => match self.shard.query(&ShardQuery::Buyer { showtime, user }) {
                ShardAnswer::Buyer(Some(view)) => format!("{} taken", view.taken),
                _ => "nothing".into(),
            },
            "consent" => self.show_consent(),
            "forgotten" | "traces" | "acting" => self.show_identity(what, user),
            "last" => {
                let from = self.shard.last_sequence().saturating_sub(2).max(1);
                let events = self.shard.events(from, 3).unwrap();
                events.iter().map(|record| format!("{:?}", record.event)).collect::<Vec<_>>().join(", ")
            }
            "log" => {
                let oldest = self.shard.events(1, 1).map_or_else(|oldest| oldest, |_| 1);
                format!("events {oldest} to {}", self.shard.last_sequence())
            }
            "due" => self.shard.next_due().map_or("nothing due".into(), |at| format!("due at {}", time(at))),
            "draw" => match self.shard.query(&ShardQuery::Draw(showtime)) {
                ShardAnswer::Draw(Some(DrawView { bundle: Some(bundle), commitment })) => {
                    assert_eq!(bundle.commitment, commitment);
                    assert_eq!(bundle.seed, draw::seed(&bundle.secret, &bundle.merkle_root, bundle.beacon.as_deref()));
                    format!("{} entrants, seed {}…", bundle.entrants, HEXLOWER.encode(&bundle.seed[..4]))
                }
                ShardAnswer::Draw(Some(_)) => "not drawn".into(),
                _ => "nothing".into(),
            },
            "drawtimes" => {
                let ShardAnswer::DrawTimes(times) = self.shard.query(&ShardQuery::DrawTimes(showtime)) else {
                    panic!()
                };
                let closed = times.closed_at.map_or("not closed".into(), |at| format!("closed at {}", time(at)));
                let moved = times.moved.map(|moved| format!(", moved from {} at {}", time(moved.from), time(moved.at)));
                format!("{closed}{}", moved.unwrap_or_default())
            }
            "entrants" => match self.shard.query(&ShardQuery::Entrants(showtime)) {
                ShardAnswer::Entrants(Some(Entrants { count, merkle_root })) => {
                    format!("{count} entrants, root {}…", HEXLOWER.encode(&merkle_root[..4]))
                }
                _ => "not fixed".into(),
            },
            "proof" => {
                let ShardAnswer::Ticket(Some(ticket)) = self.shard.query(&ShardQuery::TicketOf { showtime, user })
                else {
                    return "no ticket".into();
                };
                let number = ticket.number;
                let ShardAnswer::Inclusion(Some(proof)) = self.shard.query(&ShardQuery::Inclusion { showtime, number })
                else {
                    return "no proof".into();
                };
                let ShardAnswer::Entrants(Some(fixed)) = self.shard.query(&ShardQuery::Entrants(showtime)) else {
                    panic!()
                };
                let leaf = merkle::leaf_hash(&merkle::leaf_data(number, &merkle::subject_hash(user)));
                assert!(merkle::verify(&leaf, number.0 - 1, fixed.count, &proof.proof, &fixed.merkle_root));
                assert_eq!((proof.leaf, proof.merkle_root), (leaf, fixed.merkle_root));
                format!("{number} proved by {} hashes", proof.proof.len())
            }
            "receipt" => {
                let ShardAnswer::Ticket(Some(ticket)) = self.shard.query(&ShardQuery::TicketOf { showtime, user })
                else {
                    return "no ticket".into();
                };
                let number = ticket.number;
                match self.shard.query(&ShardQuery::Receipt { showtime, number }) {
                    ShardAnswer::Receipt(Some(receipt)) => {
                        let ShardAnswer::Draw(Some(view)) = self.shard.query(&ShardQuery::Draw(showtime)) else {
                            panic!()
                        };
                        let bundle = view.bundle.unwrap();
                        let data = merkle::leaf_data(number, &merkle::subject_hash(user));
                        assert_eq!(receipt.leaf, merkle::leaf_hash(&data));
                        let index = number.0 - 1;
                        let root = &bundle.merkle_root;
                        assert!(merkle::verify(&receipt.leaf, index, bundle.entrants, &receipt.proof, root));
                        let shuffle = draw::Shuffle::new(bundle.seed, bundle.entrants);
                        assert_eq!(shuffle.position_of(index), Some(receipt.place - 1));
                        assert_eq!(ticket.place, Some(receipt.place));
                        format!("{number} proved by {} hashes, place {}", receipt.proof.len(), receipt.place)
                    }
                    _ => "no receipt".into(),
                }
            }
            "report" => {
                let ShardAnswer::Report(Some(report)) = self.shard.query(&ShardQuery::Report(showtime)) else {
                    return "nothing".into();
                };
                let orders: Vec<String> = report.orders.iter().map(|(state, n)| format!("{n} {state}")).collect();
                format!(
                    "revenue {}, captured {}, due {}, refunded {}, {} holds, orders: {}",
                    report.revenue.iter().map(|money| money.amount).sum::<i64>(),
                    report.captured.amount,
                    report.refund_due.amount,
                    report.refunded.amount,
                    report.holds,
                    orders.join(", ")
                )
            }
            entry if entry.starts_with('w') => {
                match self.shard.query(&ShardQuery::Waitlist(OfferId::new(GROUP, entry[1..].parse().unwrap()))) {
                    ShardAnswer::Waitlist(Some(view)) => match view.hold {
                        Some(hold) => format!("{entry} offered h{}", hold.counter()),
                        None => format!("{entry} waiting for {}, {} ahead", view.quantity, view.ahead.unwrap()),
                    },
                    _ => "no entry".into(),
                }
            }
            hold if hold.starts_with('h') => {
                match self.shard.query(&ShardQuery::Hold(HoldId::new(GROUP, hold[1..].parse().unwrap()))) {
                    ShardAnswer::Hold(HoldAnswer::Live(view)) => hold_text(&view),
                    ShardAnswer::Hold(answer) => format!("{answer:?}").to_lowercase(),
                    _ => unreachable!(),
                }
            }
            order => match self.shard.query(&ShardQuery::Order(OrderId::new(GROUP, order[1..].parse().unwrap()))) {
                ShardAnswer::Order(Some(view)) => order_text(&view),
                _ => "no order".into(),
            },
        }
    }
}
