//! The reference of a place in a tour's queue, such as `B-8F3K2-7Q`, which a buyer quotes to support.
//!
//! It has the round, the ticket's number and two check characters. Anybody can compute it, so it grants nothing.

use super::{ALPHABET, TicketId, TicketNumber, TourId};
use std::ops::RangeInclusive;

const ROUND_LETTERS: u8 = 26;
/// The number of digits of the ticket's number. Shorter numbers are padded.
const NUMBER_LEN: RangeInclusive<usize> = 5..=12;
/// The largest prime that fits the two check characters. It detects every single wrong digit and every swap of two.
const CHECK_MODULUS: u128 = 1_021;

/// `A` to `Z`, then `AA` and so on.
fn round_name(index: u8) -> String {
    let first = (index / ROUND_LETTERS).checked_sub(1);
    first.into_iter().chain([index % ROUND_LETTERS]).map(|letter| char::from(b'A' + letter)).collect()
}

fn digits(value: u64, len_min: usize) -> String {
    let len = len_min.max((u64::BITS - value.leading_zeros()).div_ceil(5) as usize);
    (0..len)
        .rev()
        .map(|place| char::from(ALPHABET[(value >> (5 * place)) as usize & 31].to_ascii_uppercase()))
        .collect()
}

/// Reads Crockford's base 32 as people type it: in any case, and with letters that look like digits.
fn parse_digits(text: &str) -> Option<u64> {
    text.bytes().try_fold(0_u64, |value, byte| {
        let byte = match byte.to_ascii_lowercase() {
            b'o' => b'0',
            b'i' | b'l' => b'1',
            byte => byte,
        };
        Some(value << 5 | ALPHABET.iter().position(|&known| known == byte)? as u64)
    })
}

impl TicketId {
    /// The reference of this place. `None` unless its queue is a tour's round.
    pub fn reference(self) -> Option<String> {
        let round = self.queue.showtime();
        round.is_round().then(|| {
            let number = digits(self.number.0, *NUMBER_LEN.start());
            format!("{}-{number}-{}", round_name(round.0 as u8), digits(self.check_value(), 2))
        })
    }

    /// It covers the tour's id too, so that a reference from another tour is almost never accepted.
    fn check_value(self) -> u64 {
        ((u128::from(self.queue.row_key()) << u64::BITS | u128::from(self.number.0)) % CHECK_MODULUS) as u64
    }
}

impl TourId {
    /// The place with this reference, which need not exist. `None` if the text is no reference of this tour.
    pub fn parse_reference(self, text: &str) -> Option<TicketId> {
        let [round, number, check] = text.trim().splitn(4, '-').collect::<Vec<_>>()[..] else { return None };
        if !NUMBER_LEN.contains(&number.len()) || check.len() != 2 {
            return None;
        }
        let index = (0..=u8::MAX).find(|&index| round_name(index).eq_ignore_ascii_case(round))?;
        let ticket = TicketId { queue: self.round(index).own_queue(), number: TicketNumber(parse_digits(number)?) };
        (parse_digits(check)? == ticket.check_value()).then_some(ticket)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::GroupId;

    const TOUR: TourId = TourId::new(GroupId(3), 7);

    fn ticket(round: u8, number: u64) -> TicketId {
        TicketId { queue: TOUR.round(round).own_queue(), number: TicketNumber(number) }
    }

    #[test]
    fn reference_is_read_as_people_type_it() {
        for (round, number, start) in [(0, 1, "A-00001-"), (25, 32, "Z-00010-"), (26, 1 << 25, "AA-100000-")] {
            let reference = ticket(round, number).reference().unwrap();
            assert!(reference.starts_with(start), "{reference}");
            let typed = format!(" {} ", reference.to_lowercase().replace('0', "o").replace('1', "l"));
            assert_eq!(TOUR.parse_reference(&typed), Some(ticket(round, number)));
        }
    }

    #[test]
    fn mistyped_reference_is_refused() {
        let reference = ticket(1, 8_884_834).reference().unwrap();
        for (at, letter) in reference.char_indices() {
            let changed =
                format!("{}{}{}", &reference[..at], if letter == 'C' { 'D' } else { 'C' }, &reference[at + 1..]);
            assert_eq!(TOUR.parse_reference(&changed), None, "{changed}");
        }
        for text in ["", "--", "1-0042", "Ä-ÄÄÄ-Ä", &format!("{reference}-0")] {
            assert_eq!(TOUR.parse_reference(text), None, "{text}");
        }
        assert_eq!(TourId::new(GroupId(3), 8).parse_reference(&reference), None);
    }

    #[test]
    fn only_a_round_has_references() {
        assert_eq!(TicketId { queue: TOUR.date(0).own_queue(), number: TicketNumber(1) }.reference(), None);
    }
}
