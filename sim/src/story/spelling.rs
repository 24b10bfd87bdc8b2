//! Normalises the ids in trace lines, so that each id has a single format.

use crate::clock::EPOCH;
use std::fmt::Debug;
use std::str::FromStr;
use vestibule_engine::{
    EventId, HoldId, OfferId, OrderId, OrganisationId, PaymentId, ShowtimeId, TicketId, UserId, VenueId,
};

const COUNTER_BITS: u32 = 48;

/// Shortens the ids in a text. Order 41 of group 1 becomes `Order(g1.41)`, queue ticket 45 becomes `Ticket(g1.1#45)`,
/// and long random ids keep only their last digits. Timestamps become seconds since the start of the run.
pub(crate) fn brief(text: &str) -> String {
    const TICKET: (&str, &str, &str) = ("TicketId { queue: Showtime(", "), number: TicketNumber(", ") }");
    let mut text = shorten(&as_numbers(text));
    while let Some((before, rest)) = text.split_once(TICKET.0)
        && let Some((showtime, rest)) = rest.split_once(TICKET.1)
        && let Some((number, rest)) = rest.split_once(TICKET.2)
    {
        text = format!("{before}Ticket({showtime}#{number}){rest}");
    }
    let currency = |bytes: &str| bytes.split(", ").map(|byte| byte.parse::<u8>().ok().map(char::from)).collect();
    let time = |millis: &str| {
        let since = millis.parse::<u64>().ok()?.checked_sub(EPOCH.as_millis() as u64)?;
        Some(format!("{:.3}s", since as f64 / 1e3))
    };
    rewrite(&rewrite(&text, ("Currency([", "])"), currency), ("Timestamp(", ")"), time)
}

/// Replaces each span from `open` to `close`, delimiters included, for which `new` returns a replacement.
fn rewrite(text: &str, (open, close): (&str, &str), new: impl Fn(&str) -> Option<String>) -> String {
    let mut pieces = text.split(open);
    let mut out = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once(close).and_then(|(inner, rest)| Some((new(inner)?, rest))) {
            Some((new, rest)) => out.extend([&*new, rest]),
            None => out.extend([open, piece]),
        }
    }
    out
}

/// Converts the ids of the HTTP API to their `Debug` format.
fn as_numbers(text: &str) -> String {
    fn read<T: FromStr + Debug>(word: &str) -> Option<String> {
        word.parse::<T>().ok().map(|id| format!("{id:?}"))
    }
    let readers = [
        read::<OrderId>,
        read::<HoldId>,
        read::<ShowtimeId>,
        read::<TicketId>,
        read::<PaymentId>,
        read::<UserId>,
        read::<OfferId>,
        read::<EventId>,
        read::<VenueId>,
        read::<OrganisationId>,
    ];
    let is_end = |sign: char| !sign.is_ascii_alphanumeric() && sign != '_';
    let mut out = String::with_capacity(text.len());
    for piece in text.split_inclusive(is_end) {
        let word = piece.trim_end_matches(is_end);
        let id = word.contains('_').then(|| readers.iter().find_map(|read| read(word))).flatten();
        out.extend([id.as_deref().unwrap_or(word), &piece[word.len()..]]);
    }
    out
}

fn shorten(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find("Id(") {
        let before = &rest[..at];
        let tail = &rest[at + 3..];
        let len = tail.find(|c: char| !c.is_ascii_digit()).unwrap_or(tail.len());
        let id = tail[..len].parse::<u128>().ok().filter(|_| tail[len..].starts_with(')'));
        out.push_str(before);
        match id {
            Some(id) if id >> COUNTER_BITS == 0 => out.push_str(&format!("({id})")),
            Some(id) if id >> 64 == 0 && !before.ends_with("Payment") => {
                out.push_str(&format!("(g{}.{})", id >> COUNTER_BITS, id & ((1 << COUNTER_BITS) - 1)));
            }
            Some(id) => out.push_str(&format!("(…{:06})", id % 1_000_000)),
            None => {
                out.push_str("Id(");
                rest = tail;
                continue;
            }
        }
        rest = &tail[len + 1..];
    }
    out.push_str(rest);
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{GroupId, TicketNumber};

    #[test]
    fn ids_are_short() {
        assert_eq!(brief("hold: HoldId(281474976710843), SeatId(44)"), "hold: Hold(g1.187), Seat(44)");
        assert_eq!(brief("UserId(187828988803519728029106163914744161052) x"), "User(…161052) x");
        assert_eq!(brief("PaymentId(2393435617063861033)"), "Payment(…861033)");
        assert_eq!(
            brief("Currency([69, 85, 82]), Timestamp(1767225608786), Timestamp(0)"),
            "EUR, 8.786s, Timestamp(0)"
        );
        assert_eq!(brief("Id(x) and Id( order_x é"), "Id(x) and Id( order_x é");
    }

    #[test]
    fn an_id_has_one_spelling() {
        let order = OrderId::new(GroupId(1), 41);
        assert_eq!(brief(&format!("{order}, {order:?}: {order}")), "Order(g1.41), Order(g1.41): Order(g1.41)");
        let ticket = TicketId { queue: ShowtimeId::new(GroupId(2), 1).own_queue(), number: TicketNumber(45) };
        assert_eq!(brief(&format!("{ticket} {ticket:?}")), "Ticket(g2.1#45) Ticket(g2.1#45)");
    }
}
