//! Bank transfer references: an ISO 11649 creditor reference that encodes the order id.
//!
//! Only digits follow `RF`. The first two are check digits, which both banks and this module verify. The next is the
//! number of four-digit blocks after the first, so that the end of a reference can be found in free text. The order's
//! group and counter come last.

use vestibule_engine::{GroupId, OrderId};

/// The remainder modulo 97 of `digits`, `RF` and `check`, concatenated. Letters count from A = 10.
fn remainder(digits: &str, check: &str) -> u32 {
    let all = digits.bytes().chain(*b"2715").chain(check.bytes());
    all.fold(0, |rest, digit| (rest * 10 + u32::from(digit - b'0')) % 97)
}

/// The reference of an order, without spaces.
pub fn of(order: OrderId) -> String {
    let blocks = (order.counter().to_string().len() + 1).div_ceil(4).max(2);
    let digits = format!("{blocks}{:04}{:0len$}", order.group().0, order.counter(), len = 4 * blocks - 1);
    format!("RF{:02}{digits}", 98 - remainder(&digits, "00"))
}

/// Formats a reference or an IBAN in blocks of four.
pub fn in_blocks(text: &str) -> String {
    text.chars().collect::<Vec<_>>().chunks(4).map(String::from_iter).collect::<Vec<_>>().join(" ")
}

/// Returns the distinct orders referenced in a text, ignoring whitespace, punctuation and case.
pub fn orders_in(text: &str) -> Vec<OrderId> {
    let plain: String = text.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_uppercase()).collect();
    let mut orders: Vec<OrderId> = plain.match_indices("RF").filter_map(|(at, _)| parse_prefix(&plain[at..])).collect();
    orders.sort_unstable();
    orders.dedup();
    orders
}

fn parse_prefix(text: &str) -> Option<OrderId> {
    let blocks: usize = text.get(4..5)?.parse().ok()?;
    let whole = text.get(..8 + 4 * blocks)?;
    let order = OrderId::new(GroupId(whole.get(5..9)?.parse().ok()?), whole.get(9..)?.parse().ok()?);
    (of(order) == whole).then_some(order)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn check_digits_follow_iso_11649() {
        assert_eq!(remainder("539007547034", "18"), 1);
        let ours = of(OrderId::new(GroupId(1), 42));
        assert_eq!((&ours[4..], remainder(&ours[4..], &ours[2..4])), ("200010000042", 1));
    }

    #[test]
    fn parsing_tolerates_formatting_but_not_wrong_digits() {
        for order in [(1, 42), (1_024, 9_999_999), (7, 10_000_000), (3, 4_096 << 26)]
            .map(|(group, number)| OrderId::new(GroupId(group), number))
        {
            let reference = of(order);
            assert!(reference.len() <= 25);
            let spaced = in_blocks(&reference).to_lowercase();
            for text in [
                reference.clone(),
                format!("Dorf 12, {spaced} 2 Karten"),
                format!("{}\n{spaced}", spaced.replace(' ', "-")),
            ] {
                assert_eq!(orders_in(&text), [order], "{text}");
            }
            for at in 2..reference.len() {
                let mut wrong = reference.clone().into_bytes();
                wrong[at] = b'0' + (wrong[at] - b'0' + 1) % 10;
                assert_eq!(orders_in(&String::from_utf8(wrong).unwrap()), [], "{reference} at {at}");
            }
        }
        assert_eq!(orders_in("RF RF00 RF0000000 RF18539007547034 äRF"), []);
    }
}
