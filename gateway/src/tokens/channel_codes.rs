//! Channel access codes, short enough to be read aloud: `press-0S3K-N7QX-…`.
//!
//! A code is the channel name followed by 24 characters, which encode the expiry and 90 bits of an HMAC over the
//! showtime, channel and expiry. The HMAC key is derived from a token key, so every gateway has it. Codes are not
//! stored and cannot be revoked: move the seats to another channel instead.

use super::key_ring::KeyRing;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use std::collections::BTreeMap;
use vestibule_engine::{ShowtimeId, Timestamp};
use vestibule_notifications::links::{LETTERS, digit};

/// The number of letters after the name, in groups of four.
const LETTERS_LEN: u32 = 24;
/// The bits of the HMAC. The expiry is in the 30 bits above.
const MAC_BITS: u32 = 90;
const MINUTE: u64 = 60_000;

/// A showtime, and the generations of its channels.
pub(super) type CodeScope<'a> = (ShowtimeId, &'a BTreeMap<String, u32>);

/// `revocations` counts how often the codes of each channel were revoked. Without any, the MAC is that of earlier releases.
fn mac(key: &hmac::Key, (showtime, revocations): CodeScope<'_>, channel: &str, minutes: u128) -> u128 {
    let minutes = u128::from(revocations.get(channel).copied().unwrap_or(0)) << 64 | minutes;
    let message = [&showtime.0.to_be_bytes(), &minutes.to_be_bytes()[..], channel.as_bytes()].concat();
    let tag = hmac::sign(key, &message);
    let first = tag.as_ref().iter().take(16).fold(0, |bits: u128, &byte| bits << 8 | u128::from(byte));
    first >> (128 - MAC_BITS)
}

/// Splits a code into its channel name and decoded value.
fn parse(code: &str) -> Option<(&str, u128)> {
    let mut value = 0;
    let mut count = 0;
    for (at, letter) in code.char_indices().rev().filter(|(_, letter)| !matches!(letter, '-' | ' ')) {
        value |= u128::from(digit(letter)?) << (5 * count);
        count += 1;
        if count == LETTERS_LEN {
            return Some((code[..at].trim_matches(['-', ' ']), value));
        }
    }
    None
}

impl KeyRing {
    /// Creates a channel code that is valid until `until`, rounded down to the minute. `None` if the name would make
    /// the code ambiguous.
    pub(crate) fn channel_code(&self, showtime: CodeScope<'_>, channel: &str, until: Timestamp) -> Option<String> {
        let minutes = u128::from(until.0 / MINUTE).min((1 << 30) - 1);
        let value = minutes << MAC_BITS | mac(self.codes.first()?, showtime, channel, minutes);
        let mut code = channel.to_owned();
        for place in (0..LETTERS_LEN).rev() {
            if place % 4 == 3 {
                code.push('-');
            }
            code.push(char::from(LETTERS[(value >> (5 * place)) as usize % LETTERS.len()]));
        }
        (!channel.is_empty() && parse(&code) == Some((channel, value))).then_some(code)
    }

    /// Verifies a code and returns its channel and expiry.
    pub(crate) fn verify_channel_code(&self, showtime: CodeScope<'_>, code: &str) -> Option<(String, Timestamp)> {
        let (channel, value) = parse(code)?;
        let minutes = value >> MAC_BITS;
        let given = value & ((1 << MAC_BITS) - 1);
        let is_ours = |channel: &String| {
            self.codes.iter().any(|key| {
                let wanted = mac(key, showtime, channel, minutes);
                verify_slices_are_equal(&wanted.to_be_bytes(), &given.to_be_bytes()).is_ok()
            })
        };
        let until = Timestamp(u64::try_from(minutes).ok()? * MINUTE);
        // Phones capitalise the first letter that is typed.
        let channel = [channel.to_owned(), channel.to_lowercase()].into_iter().find(is_ours)?;
        Some((channel, until))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tokens::key_ring::{generate_keys, initial_key_set};

    #[test]
    fn code_is_valid_only_for_its_channel() {
        let (ring, other) =
            [7, 8].map(|now| KeyRing::new(&initial_key_set(generate_keys(Timestamp(now)).unwrap())).unwrap()).into();
        let showtime = (ShowtimeId(7), &BTreeMap::new());
        let until = Timestamp(1_795_165_200_000);
        for name in ["press", "Freunde des Hauses", "A-1", "ABCD", "клуб", "0"] {
            let code = ring.channel_code(showtime, name, until).unwrap();
            let opened = Some((name.to_owned(), until));
            assert_eq!(ring.verify_channel_code(showtime, &code), opened, "{code}");
            let (name, letters) = code.split_at(name.len());
            let typed =
                format!(" {name} {} ", letters.replace('-', " ").to_lowercase().replace('0', "o").replace('1', "l"));
            assert_eq!(ring.verify_channel_code(showtime, &typed), opened, "{typed}");
            assert_eq!(ring.verify_channel_code((ShowtimeId(8), &BTreeMap::new()), &code), None);
            assert_eq!(other.verify_channel_code(showtime, &code), None);
            assert_eq!(ring.verify_channel_code(showtime, &format!("x{code}")), None);
            // The first letters encode the expiry.
            for at in 0..letters.len() {
                let mut changed = letters.to_owned().into_bytes();
                if changed[at] != b'-' {
                    changed[at] = if changed[at] == b'7' { b'8' } else { b'7' };
                    let changed = format!("{name}{}", String::from_utf8(changed).unwrap());
                    assert_eq!(ring.verify_channel_code(showtime, &changed), None, "{changed}");
                }
            }
        }
        let code = ring.channel_code(showtime, "press", until).unwrap();
        for typed in [code.replace("press", "Press"), code.to_uppercase()] {
            assert_eq!(ring.verify_channel_code(showtime, &typed), Some(("press".to_owned(), until)), "{typed}");
        }
        for name in ["", "press-", " press"] {
            assert_eq!(ring.channel_code(showtime, name, until), None, "{name:?}");
        }
        for code in ["", "-", "press", "press-0000-0000", &"0".repeat(10_000), "press-ÄÖÜ0-0000-0000-0000-0000-0000"]
        {
            assert_eq!(ring.verify_channel_code(showtime, code), None);
        }
    }
}
