//! Readable traces: normalised lines, the history of each order, hold and ticket, and HTML reports.

pub(crate) mod page;
mod spelling;

pub(crate) use spelling::brief;

use crate::trace::Line;
use std::collections::{BTreeMap, BTreeSet};

/// Id prefixes of the objects that have a history.
const SORTS: [&str; 3] = ["Order(g", "Hold(g", "Ticket(g"];

/// A run's trace lines, indexed by the objects that they mention.
pub(crate) struct TraceIndex {
    pub(crate) lines: Vec<Line>,
    /// The indexes of the request and response lines for each order, hold and ticket. An order's history includes that
    /// of its hold.
    pub(crate) stories: BTreeMap<String, BTreeSet<usize>>,
}

impl TraceIndex {
    pub(crate) fn new(mut lines: Vec<Line>) -> Self {
        // A call and its responses share a prefix such as `#7`. For HTTP requests the prefix is `@7`.
        let mut exchanges: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (index, line) in lines.iter_mut().enumerate() {
            line.what = brief(&line.what);
            let key = exchange(&line.what).map_or_else(|| index.to_string(), str::to_owned);
            exchanges.entry(key).or_default().push(index);
        }
        let mut stories: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
        let mut holds_of_orders = BTreeSet::new();
        for indexes in exchanges.values() {
            qualify_tickets(&mut lines, indexes);
            let named = |sort| indexes.iter().flat_map(|index| ids(&lines[*index].what, sort)).collect::<BTreeSet<_>>();
            let [orders, holds, tickets] = SORTS.map(named);
            if orders.len() == 1 && holds.len() == 1 {
                holds_of_orders
                    .extend(orders.iter().zip(&holds).map(|(order, hold)| (order.to_string(), hold.to_string())));
            }
            for id in orders.into_iter().chain(holds).chain(tickets) {
                stories.entry(id.to_owned()).or_default().extend(indexes);
            }
        }
        for (order, hold) in holds_of_orders {
            let before = stories[&hold].clone();
            stories.entry(order).or_default().extend(before);
        }
        Self { lines, stories }
    }

    /// The trace line that a checker's message refers to: the last line of the call or HTTP request that it names, or
    /// of its first id's history.
    pub(crate) fn line_for(&self, word: &str) -> Option<usize> {
        let named = word.split([' ', '(']).find_map(exchange);
        let of_call = named.and_then(|named| self.lines.iter().rposition(|line| exchange(&line.what) == Some(named)));
        let of_story = || SORTS.iter().flat_map(|sort| ids(word, sort)).find_map(|id| self.last_in_log(id));
        of_call.or_else(of_story)
    }

    /// The last log event in an object's history, or the history's last line if it has no events.
    fn last_in_log(&self, id: &str) -> Option<usize> {
        let story = self.stories.get(id)?;
        story.iter().rfind(|index| self.lines[**index].what.starts_with("event ")).or(story.last()).copied()
    }
}

/// The `#7` or `@7` that a text begins with.
fn exchange(text: &str) -> Option<&str> {
    let digits = text.strip_prefix(['#', '@'])?;
    let len = digits.find(|sign: char| !sign.is_ascii_digit()).unwrap_or(digits.len());
    (len > 0).then(|| &text[..=len])
}

/// All ids in a text that have the prefix `sort`.
fn ids<'a>(text: &'a str, sort: &'a str) -> impl Iterator<Item = &'a str> {
    text.match_indices(sort).filter_map(|(at, _)| Some(&text[at..=at + text[at..].find(')')?]))
}

/// Commands and events identify a ticket only by its number. Adds the showtime to each ticket, if these lines name one.
fn qualify_tickets(lines: &mut [Line], indexes: &[usize]) {
    let showtimes: BTreeSet<&str> = indexes.iter().flat_map(|index| ids(&lines[*index].what, "Showtime(g")).collect();
    let Some(showtime) = showtimes.first().filter(|_| showtimes.len() == 1) else { return };
    let named = format!("Ticket({}#", &showtime["Showtime(".len()..showtime.len() - 1]);
    for index in indexes {
        lines[*index].what = lines[*index].what.replace("TicketNumber(", &named);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    fn telling() -> TraceIndex {
        let lines = [
            "#1 asks g1: HoldSeats { showtime: Showtime(g1.1), ticket: Some(TicketNumber(4)) }",
            "#12 asks g1: something else",
            "#1 at 1.5: Held { hold: Hold(g1.7) }",
            "@1 Order(Hold(g1.7))",
            "@1: OrderSeen { order: Order(g1.2) }",
            "event 9 of Showtime(g1.1): AdmissionDone { ticket: TicketNumber(4) }",
            "pay_0000000000001 of order_0008000000002: Succeeded",
            "the end",
        ];
        TraceIndex::new(
            lines.map(|what| Line { at: Duration::ZERO, host: String::new(), what: what.to_owned() }).into(),
        )
    }

    #[test]
    fn order_history_includes_requests_responses_and_its_hold() {
        let story = |id: &str| Vec::from_iter(telling().stories[id].iter().copied());
        assert_eq!(story("Order(g1.2)"), [0, 2, 3, 4, 6]);
        assert_eq!(story("Ticket(g1.1#4)"), [0, 2, 5]);
    }

    #[test]
    fn violation_is_related_to_the_line_it_names() {
        let places = ["call #1 was read", "visit @1: no", "Order(g1.2) is wrong", "all is wrong"]
            .map(|word| telling().line_for(word));
        assert_eq!(places, [Some(2), Some(4), Some(6), None]);
    }
}
