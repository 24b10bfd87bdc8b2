//! The harness for transcripts about review, exclusion and support.

use super::commands::review::parse_filter;
use super::commands::tours::TOUR;
use super::*;

/// Runs a transcript with the small bounds. A line concerns the first round unless it has `on=`, and an answer shows only
/// the number and state of a queue ticket. There are these further lines:
///
/// - `tour WORDS` creates a tour with review, one date, and a round as `tour create` does.
/// - `open N` leaves N seats of the date on sale, and `restore` pauses the sale as a restore does.
/// - `TIME WHO orders SEATS [mail=ADDRESS]` claims a turn, holds and orders. `buys SEATS [card=N]` also pays.
/// - `TIME WHO see WHAT` answers a query: see [`World::see`].
#[track_caller]
pub(super) fn check(expect: Expect) {
    let mut world = World::for_transcript(&expect, Bounds::SMALL);
    crate::testing::transcript::check(expect, |line| match line.split_whitespace().collect::<Vec<_>>()[..] {
        ["tour", ..] => {
            let date = "0s org sale fifo waitlist=yes on=date1; 0s org tour join on=date1; 0s org tour review on";
            commands::script(&mut world, &format!("0s org {}; {date}", line.replacen("tour", "tour create", 1)));
            "created".to_owned()
        }
        ["open", count] => {
            let seats = seat_names(&Vec::from_iter((count.parse().unwrap()..16).map(SeatId)));
            commands::script(&mut world, &format!("0s org block {seats} on=date1; 0s org size capacity=0 on=date1"));
            "done".to_owned()
        }
        ["restore"] => {
            world.shard.mark_restored(Timestamp(1_000), true);
            "paused".to_owned()
        }
        [at, who, "orders", ref words @ ..] => world.claim_and_order(&format!("{at} {who}"), words),
        [at, who, "buys", ref words @ ..] => world.claim_and_buy(&format!("{at} {who}"), words),
        [at, who, "see", ref words @ ..] => {
            world.run(&format!("{at} org show due"));
            world.see(user_id(who), words)
        }
        _ if line.contains(" on=") => without_position(world.run(line)),
        _ => without_position(world.run(&format!("{line} on=round1"))),
    });
}

/// Removes what follows a queue ticket's state, except for a remark in parentheses.
fn without_position(mut answer: String) -> String {
    if let Some(start) = answer.find(", place ") {
        answer.replace_range(start..answer.find(" (").unwrap_or(answer.len()), "");
    }
    answer
}

fn names(people: impl IntoIterator<Item = UserId>) -> String {
    list(people.into_iter().map(user_name), ", ")
}

/// Lists the counts that are not zero.
fn counts_text(counts: &[(&str, u32)]) -> String {
    list(counts.iter().filter(|(_, count)| *count > 0).map(|(name, count)| format!("{name} {count}")), ", ")
}

fn exclusion_text(view: &ExclusionView) -> String {
    let ExclusionCounts { people, places, refunded_orders, refunded_tickets, readmitted } = view.counts;
    let counts = counts_text(&[
        ("people", people),
        ("places", places),
        ("orders", refunded_orders),
        ("tickets", refunded_tickets),
        ("readmitted", readmitted),
    ]);
    let erased = if view.is_erased && view.reason.is_empty() && view.contact.is_empty() { " and erased" } else { "" };
    format!("{:?}{erased}: {counts}", view.stage)
}

fn impact_text(impact: &ExclusionImpact) -> String {
    counts_text(&[
        ("people", impact.people),
        ("excluded", impact.already_excluded),
        ("places", impact.places),
        ("unpaid", impact.unpaid_orders),
        ("orders", impact.orders),
        ("tickets", impact.tickets),
        ("transferred", impact.transferred_tickets),
        ("used", impact.used_tickets),
        ("amount", impact.amounts.iter().map(|money| money.amount as u32).sum()),
    ])
}

fn notice_text(notice: &ExclusionNotice) -> String {
    let state = notice.readmitted_at.map_or("barred".to_owned(), |at| format!("readmitted at {}", time(at)));
    let counts =
        [("places", notice.has_place.into()), ("tickets", notice.tickets), ("refunded", notice.refunded_tickets)];
    let email = notice.email.as_ref().map_or("no address", |(email, _)| email);
    format!("exclusion {}, {state}: {}; {email}", notice.exclusion.number.0, counts_text(&counts))
}

fn place_text(place: &PlaceRecord) -> String {
    let mut text = format!("{} {}", place.ticket.number, place.ticket.state);
    text.extend(place.ending.map(|ending| format!(" ({ending:?})")));
    text.extend(place.has_chosen_seats.then_some(", chose seats"));
    for turn in &place.restored_turns {
        text += &format!(", {} at {}", if turn.is_readmission { "readmitted" } else { "restored" }, time(turn.at));
    }
    text
}

/// Parses `ann`, `#1`, `o1` or `ann@example.org`.
fn parse_key(word: &str) -> PersonKey {
    let queue = TOUR.first_round().own_queue();
    match (&word[..1], word[1..].parse()) {
        ("#", Ok(number)) => PersonKey::Ticket(TicketId { queue, number: TicketNumber(number) }),
        ("o", Ok(number)) => PersonKey::Order(OrderId::new(GROUP, number)),
        _ if word.contains('@') => PersonKey::Address(ExactAddress::of(word)),
        _ => PersonKey::User(user_id(word)),
    }
}

/// Concatenates the pages of a scan.
fn scan<T>(page: impl Fn(ScanCursor) -> (Vec<T>, Option<ScanCursor>)) -> Vec<T> {
    let mut items = Vec::new();
    let mut from = ScanCursor::default();
    loop {
        let (more, next) = page(from);
        items.extend(more);
        let Some(next) = next else { return items };
        assert_ne!(next, from, "a scan does not advance");
        from = next;
    }
}

pub(super) fn all_signals(shard: &Shard, kind: SignalKind, filter: SignalFilter) -> Vec<u64> {
    scan(|from| match shard.query(&ShardQuery::Signals { tour: TOUR, kind, filter, from }) {
        ShardAnswer::Signals(page) => (page.values, page.next),
        other => panic!("{other:?}"),
    })
}

pub(super) fn all_reviewed_orders(shard: &Shard, filter: SignalFilter) -> Vec<ReviewedOrder> {
    scan(|from| match shard.query(&ShardQuery::ReviewedOrders { tour: TOUR, filter, from }) {
        ShardAnswer::ReviewedOrders(page) => (page.orders, page.next),
        other => panic!("{other:?}"),
    })
}

pub(super) fn all_members(shard: &Shard, filter: SignalFilter, cutoff: Option<&ReviewCutoff>) -> Vec<UserId> {
    let query = |from| ShardQuery::GroupMembers { tour: TOUR, filter, cutoff: cutoff.cloned(), from, limit: 2 };
    scan(|from| match shard.query(&query(from)) {
        ShardAnswer::GroupMembers(page) => (page.people, page.next),
        other => panic!("{other:?}"),
    })
}

impl World {
    /// `buyer` is the start of a line: its time and a name.
    fn claim_and_order(&mut self, buyer: &str, words: &[&str]) -> String {
        let seats = list(words.iter().filter(|word| !word.contains('=')).map(|&seat| seat.to_owned()), " ");
        commands::script(self, &format!("{buyer} claim on=round1; {buyer} hold {seats} on=date1"));
        let email = words.iter().find_map(|word| word.strip_prefix("mail=")).unwrap_or_default();
        self.run(&format!("{buyer} order h{} {email}", self.shard.counters.hold))
    }

    fn claim_and_buy(&mut self, buyer: &str, words: &[&str]) -> String {
        let answer = self.claim_and_order(buyer, words);
        assert!(!answer.starts_with("refused"), "{buyer} could not order: {answer}");
        let number = self.shard.counters.order;
        let payment = format!("o{number} p{number} ok {}", self.shard.orders.get(number).unwrap().total.amount);
        match words.iter().find(|word| word.starts_with("card=")) {
            Some(card) => self.run(&format!("{buyer} paycard {payment} {card}")),
            None => self.run(&format!("{buyer} pay {payment}")),
        }
    }

    fn places_of(&self, user: UserId) -> Vec<PlaceRecord> {
        match self.shard.query(&ShardQuery::Participants(TOUR, vec![user])) {
            ShardAnswer::Participants(mut people) => people.remove(0).places,
            other => panic!("{other:?}"),
        }
    }

    /// The first round's tickets in order of their positions.
    fn queue_text(&self) -> String {
        let ticket_at = |place| match self.shard.query(&ShardQuery::TicketAt { showtime: TOUR.first_round(), place }) {
            ShardAnswer::Ticket(Some(ticket)) => Some(format!("{} {}", user_name(ticket.user), ticket.state)),
            _ => None,
        };
        list((1..).map_while(ticket_at), ", ")
    }

    fn see(&self, user: UserId, words: &[&str]) -> String {
        let shard = &self.shard;
        let rest = &words[1..];
        let times = |time_of: fn(&PlaceRecord) -> Option<Timestamp>| {
            list(self.places_of(user).iter().filter_map(time_of).map(time), ", ")
        };
        match words[0] {
            "queue" => self.queue_text(),
            "announcements" => {
                let announcement = |record: &EventRecord| match record.event {
                    Event::BuyerExcluded { user, .. } => Some(format!("{} excluded", user_name(user))),
                    Event::BuyerReadmitted { user, .. } => Some(format!("{} readmitted", user_name(user))),
                    _ => None,
                };
                list(shard.events(1, 1_000).unwrap().iter().filter_map(announcement), ", ")
            }
            "objections" => {
                let order = OrderId::new(GROUP, rest[0][1..].parse().unwrap());
                let objection = |note: OrderNote| match note.change {
                    OrderChanged::PaymentBarred { amount, contact } => Some(format!("{} at {contact}", amount.amount)),
                    _ => None,
                };
                list(shard.order_notes(order).into_iter().filter_map(objection), ", ")
            }
            "history" => list(self.places_of(user).iter().map(place_text), "; "),
            "reached" => times(|place| place.reached_at),
            "deadline" => times(|place| place.ticket.claim_by),
            "networks" => {
                list(all_signals(shard, SignalKind::Network, parse_filter(rest)).iter().map(u64::to_string), ", ")
            }
            "group" => names(all_members(shard, parse_filter(rest), None)),
            "cards" => {
                let card = |order: &ReviewedOrder| order.card.map_or("none".to_owned(), |card| card.0.to_string());
                let orders = all_reviewed_orders(shard, parse_filter(rest));
                list(orders.iter().map(|order| format!("{} {}", user_name(order.user), card(order))), ", ")
            }
            "rows" => shard.rows().iter().any(|row| (0xe0..=0xeb).contains(&row.key[0])).to_string(),
            what => self.see_answer(match what {
                "exclusions" => ShardQuery::Exclusions(TOUR),
                "notice" => ShardQuery::ExclusionNotice(TOUR, user),
                "impact" => ShardQuery::ExclusionImpact(TOUR, rest.iter().map(|name| user_id(name)).collect()),
                "people" => ShardQuery::People(TOUR, rest.iter().map(|word| parse_key(word)).collect()),
                "ending" => ShardQuery::EndedWaitlistEntry(OfferId::new(GROUP, rest[0][1..].parse().unwrap())),
                "entrants" => {
                    let after = TicketNumber(rest[0].parse().unwrap());
                    ShardQuery::BallotEntrants { round: TOUR.first_round().own_queue(), after, limit: 2 }
                }
                _ => panic!("nothing to see: {what}"),
            }),
        }
    }

    fn see_answer(&self, query: ShardQuery) -> String {
        let entrant = |it: &BallotEntrant| {
            let excluded = if it.is_excluded { " (excluded)" } else { "" };
            format!("{} {} {}{excluded}", it.number, user_name(it.account), it.state)
        };
        match self.shard.query(&query) {
            ShardAnswer::Exclusions(views) => list(views.iter().map(exclusion_text), "; "),
            ShardAnswer::ExclusionNotice(notice) => list(notice.iter().map(|notice| notice_text(notice)), ""),
            ShardAnswer::ExclusionImpact(impact) => impact_text(&impact),
            ShardAnswer::People(people) => list(people.into_iter().map(names), "; "),
            ShardAnswer::EndedWaitlistEntry(entry) => list(entry.iter().map(|it| format!("{:?}", it.ending)), ""),
            ShardAnswer::BallotEntrants(entrants) => list(entrants.iter().flatten().map(entrant), ", "),
            other => panic!("{other:?}"),
        }
    }
}
