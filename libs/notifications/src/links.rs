//! Ticket link codes, short enough to read aloud: `0070-0001-7Q2M-X9AB-CDEF`.
//!
//! A code contains a generation and an order id, followed by 60 bits of an HMAC over both. A guessed code is therefore
//! rejected without querying the order's shard, which stores only the current generation. The HMAC key is derived from
//! the first pass key, which is never retired, because a link must stay valid until the show.

mod pass_transfer;
mod signals;
mod unsubscribe;

pub use pass_transfer::{TransferToken, received_pass_path};
pub use signals::SignalKey;

use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use vestibule_engine::{GroupId, OrderId, PassKey};

/// Crockford's base 32 alphabet, which omits easily confused letters.
pub const LETTERS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// The length of the truncated HMAC, in characters.
const MAC_LEN: usize = 12;
const COUNTER_LEN_MIN: usize = 5;
/// The length of the prefix that encodes the generation and the group.
const PREFIX_LEN: usize = 3;
/// The maximum code length. The 48-bit order counter needs up to 10 characters.
const LEN_MAX: usize = PREFIX_LEN + 10 + MAC_LEN;

/// Creates and verifies link codes.
#[derive(Clone)]
pub struct LinkKey(hmac::Key);

/// Encodes a number as its last `len` base 32 digits.
fn encode_base32(value: u64, len: usize) -> impl Iterator<Item = char> {
    (0..len).rev().map(move |place| char::from(LETTERS[(value >> (5 * place)) as usize % LETTERS.len()]))
}

impl LinkKey {
    /// Derives the key from the first pass key.
    pub fn new(first: &PassKey) -> Self {
        let derived = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &first.seed), b"links to tickets");
        Self(hmac::Key::new(hmac::HMAC_SHA256, derived.as_ref()))
    }

    /// The code of the link to an order.
    pub fn code(&self, order: OrderId, generation: u8) -> String {
        let tag = hmac::sign(&self.0, &[&order.0.to_be_bytes()[..], &[generation]].concat());
        let seal = tag.as_ref().iter().take(8).fold(0, |bits, &byte| bits << 8 | u64::from(byte));
        let counter_len = (u64::BITS - order.counter().leading_zeros()).div_ceil(5) as usize;
        // Shards are numbered from 1 to 1,024.
        let head = u64::from(generation) << 10 | u64::from(order.group().0.saturating_sub(1));
        let all =
            encode_base32(head, PREFIX_LEN).chain(encode_base32(order.counter(), counter_len.max(COUNTER_LEN_MIN)));
        let mut code = String::new();
        for (place, letter) in all.chain(encode_base32(seal, MAC_LEN)).enumerate() {
            code.extend((place > 0 && place % 4 == 0).then_some('-'));
            code.push(letter);
        }
        code
    }

    /// Signs the payload of a waitlist offer's link.
    pub(crate) fn sign_offer(&self, payload: &[u8]) -> hmac::Tag {
        hmac::sign(&self.0, &[b"waitlist offer", payload].concat())
    }

    /// Returns the tag that identifies an order in a bounced email. The tag grants no access.
    pub fn tag(&self, order: OrderId) -> String {
        let seal = hmac::sign(&self.0, &[b"bounce", &order.0.to_be_bytes()[..]].concat());
        let seal = seal.as_ref().iter().take(8).fold(0, |bits, &byte| bits << 8 | u64::from(byte));
        format!("{}-{}-{seal:016x}", order.group().0, order.counter())
    }

    /// Verifies a bounce tag and returns its order.
    pub fn order_of_tag(&self, tag: &str) -> Option<OrderId> {
        let mut parts = tag.split('-');
        let group = parts.next()?.parse::<u16>().ok()?;
        let counter = parts.next()?.parse().ok().filter(|counter| *counter < 1 << 48)?;
        let order = OrderId::new(GroupId(group.into()), counter);
        verify_slices_are_equal(self.tag(order).as_bytes(), tag.to_ascii_lowercase().as_bytes()).ok().map(|()| order)
    }

    /// Verifies a code and returns its order and generation. Ignores case, spaces and hyphens.
    pub fn read(&self, typed: &str) -> Option<(OrderId, u8)> {
        let order = order_of_code(typed)?;
        let given = digits(typed)?;
        let generation = given[0];
        verify_slices_are_equal(&digits(&self.code(order, generation))?, &given).ok()?;
        Some((order, generation))
    }
}

/// The order that a code names. Only [`LinkKey::read`] says whether the code is valid.
pub fn order_of_code(typed: &str) -> Option<OrderId> {
    let given = digits(typed).filter(|digits| (PREFIX_LEN + MAC_LEN..=LEN_MAX).contains(&digits.len()))?;
    let value = |digits: &[u8]| digits.iter().fold(0, |value, &digit| value << 5 | u64::from(digit));
    let counter = Some(value(&given[PREFIX_LEN..given.len() - MAC_LEN])).filter(|counter| *counter < 1 << 48)?;
    Some(OrderId::new(GroupId(value(&given[1..PREFIX_LEN]) as u32 + 1), counter))
}

/// Decodes one base 32 character, accepting lower case and look-alike letters.
pub fn digit(letter: char) -> Option<u8> {
    let letter = match letter.to_ascii_uppercase() {
        'O' => '0',
        'I' | 'L' => '1',
        letter => letter,
    };
    LETTERS.iter().position(|&known| char::from(known) == letter).map(|digit| digit as u8)
}

/// The human-readable order number: the group, then the counter within the group.
pub fn order_number(order: OrderId) -> String {
    format!("{}-{:04}", order.group().0, order.counter())
}

/// Reads an order number such as `1-0042`, or a ticket number such as `1-0042-2`, whose last part is returned too.
pub fn parse_order_number(text: &str) -> Option<(OrderId, Option<usize>)> {
    let mut parts = text.splitn(3, '-');
    let group = vestibule_engine::GroupId(parts.next()?.parse().ok()?);
    let counter = parts.next()?.parse().ok()?;
    let position = parts.next().map(str::parse).transpose().ok()?;
    Some((OrderId::new(group, counter), position)).filter(|(id, _)| id.counter() == counter)
}

fn digits(typed: &str) -> Option<Vec<u8>> {
    typed.chars().filter(|letter| !matches!(letter, '-' | ' ')).take(LEN_MAX + 1).map(digit).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::Timestamp;

    #[test]
    fn code_round_trips_and_tampering_is_rejected() {
        let [key, other] =
            [7, 8].map(|seed| LinkKey::new(&PassKey { number: 1, seed: [seed; 32], created_at: Timestamp(0) }));
        for (group, counter, generation) in [(1, 1, 0), (1_024, (1 << 25) - 1, 31), (8, (1 << 48) - 1, 3)] {
            let order = OrderId::new(GroupId(group), counter);
            let code = key.code(order, generation);
            assert!(code.len() == 24 || counter >= 1 << 25, "{code}");
            let typed = code.replace('-', " ").to_lowercase().replace('0', "o").replace('1', "l");
            assert_eq!([key.read(&code), key.read(&typed)], [Some((order, generation)); 2], "{code}");
            assert_eq!(other.read(&code), None);
            assert_eq!([&key, &other].map(|it| it.order_of_tag(&key.tag(order))), [Some(order), None]);
            for (at, letter) in code.char_indices().filter(|(_, letter)| *letter != '-') {
                let changed = format!("{}{}{}", &code[..at], if letter == '7' { '8' } else { '7' }, &code[at + 1..]);
                assert_eq!(key.read(&changed), None, "{changed}");
            }
        }
        for typed in ["", "-", &"Z".repeat(15), &"Z".repeat(25), &"0".repeat(10_000), "ÄÖÜ0-0000-0000-0000-0000"] {
            assert_eq!(key.read(typed), None);
        }
    }
}
