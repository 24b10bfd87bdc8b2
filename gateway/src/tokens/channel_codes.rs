//! Channel access codes, short enough to be read aloud: `0S3K-N7QX-…`.
//!
//! A code has 24 characters, which encode the expiry and 90 bits of HMACs. 30 of them are a tag of the channel, whose name
//! is for staff only. The others sign the showtime, the expiry and the tag, so that a guessed code causes no query.
//! The HMAC key is derived from a token key, so every gateway has it. Codes are not stored.
//!
//! A named code is the channel's name, followed by the expiry and one HMAC. Rehearsal tokens have this form, and so do
//! the codes from before level 7.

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
/// The bits of an unnamed code's signature. The rest of its `MAC_BITS` is the channel's tag.
const SIGNATURE_BITS: u32 = 60;
const MINUTE: u64 = 60_000;

/// A showtime, and the generations of its channels.
pub(super) type CodeScope<'a> = (ShowtimeId, &'a BTreeMap<String, u32>);

/// `revocations` counts how often the codes of each channel were revoked. Without any, the MAC is that of earlier releases.
fn mac(key: &hmac::Key, (showtime, revocations): CodeScope<'_>, channel: &str, minutes: u128) -> u128 {
    let minutes = u128::from(revocations.get(channel).copied().unwrap_or(0)) << 64 | minutes;
    let message = [&showtime.0.to_be_bytes(), &minutes.to_be_bytes()[..], channel.as_bytes()].concat();
    first_bits(hmac::sign(key, &message), MAC_BITS)
}

fn first_bits(tag: hmac::Tag, count: u32) -> u128 {
    tag.as_ref().iter().take(16).fold(0, |bits: u128, &byte| bits << 8 | u128::from(byte)) >> (128 - count)
}

/// Derives a separate key, so that no part of an unnamed code is part of a named one.
fn unnamed_key(key: &hmac::Key) -> hmac::Key {
    hmac::Key::new(hmac::HMAC_SHA256, hmac::sign(key, b"vestibule:unnamed-channel-code").as_ref())
}

/// Appends the signature to `signed`, which is the expiry and the channel's tag.
fn with_signature(key: &hmac::Key, showtime: ShowtimeId, signed: u128) -> u128 {
    let message = [&showtime.0.to_be_bytes()[..], &(signed as u64).to_be_bytes()].concat();
    signed << SIGNATURE_BITS | first_bits(hmac::sign(key, &message), SIGNATURE_BITS)
}

fn unnamed_value(key: &hmac::Key, scope: CodeScope<'_>, channel: &str, minutes: u128) -> u128 {
    let tag = mac(key, scope, channel, minutes) >> SIGNATURE_BITS;
    with_signature(key, scope.0, minutes << (MAC_BITS - SIGNATURE_BITS) | tag)
}

fn is_equal(wanted: u128, given: u128) -> bool {
    verify_slices_are_equal(&wanted.to_be_bytes(), &given.to_be_bytes()).is_ok()
}

fn minutes_of(until: Timestamp) -> u128 {
    u128::from(until.0 / MINUTE).min((1 << 30) - 1)
}

fn expiry_of(value: u128) -> Timestamp {
    Timestamp((value >> MAC_BITS) as u64 * MINUTE)
}

/// Writes a value in groups of four letters.
fn spell(value: u128) -> String {
    let mut letters = String::new();
    for place in (0..LETTERS_LEN).rev() {
        letters.push(char::from(LETTERS[(value >> (5 * place)) as usize % LETTERS.len()]));
        if place % 4 == 0 && place > 0 {
            letters.push('-');
        }
    }
    letters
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

/// An unnamed code whose signature is valid.
pub(crate) struct SignedCode {
    key: hmac::Key,
    value: u128,
}

impl SignedCode {
    /// Finds the code's channel among those of its showtime, unless the code was revoked. Also returns its expiry.
    pub(crate) fn resolve(&self, scope: CodeScope<'_>, channels: Vec<String>) -> Option<(String, Timestamp)> {
        let minutes = self.value >> MAC_BITS;
        let is_meant = |channel: &String| is_equal(unnamed_value(&self.key, scope, channel, minutes), self.value);
        Some((channels.into_iter().find(is_meant)?, expiry_of(self.value)))
    }
}

impl KeyRing {
    /// Creates a code that is valid until `until`, rounded down to the minute.
    pub(crate) fn channel_code(&self, scope: CodeScope<'_>, channel: &str, until: Timestamp) -> Option<String> {
        Some(spell(unnamed_value(&unnamed_key(self.codes.first()?), scope, channel, minutes_of(until))))
    }

    /// Checks that an unnamed code was issued for this showtime.
    pub(crate) fn verify_channel_code(&self, showtime: ShowtimeId, code: &str) -> Option<SignedCode> {
        let ("", value) = parse(code)? else { return None };
        let has_signed = |key: &hmac::Key| is_equal(with_signature(key, showtime, value >> SIGNATURE_BITS), value);
        Some(SignedCode { key: self.codes.iter().map(unnamed_key).find(has_signed)?, value })
    }

    /// Like [`Self::channel_code`], with the name. `None` if the name would make the code ambiguous.
    pub(crate) fn named_code(&self, scope: CodeScope<'_>, channel: &str, until: Timestamp) -> Option<String> {
        let minutes = minutes_of(until);
        let value = minutes << MAC_BITS | mac(self.codes.first()?, scope, channel, minutes);
        let code = format!("{channel}-{}", spell(value));
        (!channel.is_empty() && parse(&code) == Some((channel, value))).then_some(code)
    }

    /// Verifies a named code and returns its channel and expiry.
    pub(crate) fn verify_named_code(&self, scope: CodeScope<'_>, code: &str) -> Option<(String, Timestamp)> {
        let (channel, value) = parse(code)?;
        let minutes = value >> MAC_BITS;
        let given = value & ((1 << MAC_BITS) - 1);
        let is_ours =
            |channel: &String| self.codes.iter().any(|key| is_equal(mac(key, scope, channel, minutes), given));
        // Phones capitalise the first letter that is typed.
        let channel = [channel.to_owned(), channel.to_lowercase()].into_iter().find(is_ours)?;
        Some((channel, expiry_of(value)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tokens::key_ring::generate_keys;

    #[test]
    fn code_opens_one_channel_without_naming_it() {
        let ring = KeyRing::new(&vestibule_engine::KeySet {
            keys: generate_keys(Timestamp(7)).unwrap(),
            ..Default::default()
        })
        .unwrap();
        let until = Timestamp(1_795_165_200_000);
        let scope = (ShowtimeId(7), &BTreeMap::new());
        let open = |scope: CodeScope<'_>, code: &str| {
            ring.verify_channel_code(scope.0, code)?.resolve(scope, vec!["press".into(), "difficult guests".into()])
        };
        let code = ring.channel_code(scope, "difficult guests", until).unwrap();
        assert_eq!(code.len(), 29, "{code}");
        let typed = format!(" {} ", code.replace('-', " ").to_lowercase().replace('0', "o"));
        assert_eq!(open(scope, &typed), Some(("difficult guests".to_owned(), until)));
        assert_eq!(open((ShowtimeId(8), scope.1), &code), None);
        assert_eq!(open((scope.0, &[("difficult guests".to_owned(), 1)].into()), &code), None, "it was revoked");
        for at in (0..code.len()).filter(|at| at % 5 != 4) {
            let mut changed = code.clone();
            changed.replace_range(at..=at, if &code[at..=at] == "7" { "8" } else { "7" });
            assert!(ring.verify_channel_code(scope.0, &changed).is_none(), "{changed}");
        }
    }

    #[test]
    fn named_code_is_valid_only_for_its_channel() {
        let (ring, other) = [7, 8]
            .map(|now| {
                KeyRing::new(&vestibule_engine::KeySet {
                    keys: generate_keys(Timestamp(now)).unwrap(),
                    ..Default::default()
                })
                .unwrap()
            })
            .into();
        let showtime = (ShowtimeId(7), &BTreeMap::new());
        let until = Timestamp(1_795_165_200_000);
        for name in ["press", "Freunde des Hauses", "A-1", "ABCD", "клуб", "0"] {
            let code = ring.named_code(showtime, name, until).unwrap();
            let opened = Some((name.to_owned(), until));
            assert_eq!(ring.verify_named_code(showtime, &code), opened, "{code}");
            let (name, letters) = code.split_at(name.len());
            let typed =
                format!(" {name} {} ", letters.replace('-', " ").to_lowercase().replace('0', "o").replace('1', "l"));
            assert_eq!(ring.verify_named_code(showtime, &typed), opened, "{typed}");
            assert_eq!(ring.verify_named_code((ShowtimeId(8), &BTreeMap::new()), &code), None);
            assert_eq!(other.verify_named_code(showtime, &code), None);
            assert_eq!(ring.verify_named_code(showtime, &format!("x{code}")), None);
            // The first letters encode the expiry.
            for at in 0..letters.len() {
                let mut changed = letters.to_owned().into_bytes();
                if changed[at] != b'-' {
                    changed[at] = if changed[at] == b'7' { b'8' } else { b'7' };
                    let changed = format!("{name}{}", String::from_utf8(changed).unwrap());
                    assert_eq!(ring.verify_named_code(showtime, &changed), None, "{changed}");
                }
            }
        }
        let code = ring.named_code(showtime, "press", until).unwrap();
        for typed in [code.replace("press", "Press"), code.to_uppercase()] {
            assert_eq!(ring.verify_named_code(showtime, &typed), Some(("press".to_owned(), until)), "{typed}");
        }
        for name in ["", "press-", " press"] {
            assert_eq!(ring.named_code(showtime, name, until), None, "{name:?}");
        }
        for code in ["", "-", "press", "press-0000-0000", &"0".repeat(10_000), "press-ÄÖÜ0-0000-0000-0000-0000-0000"]
        {
            assert_eq!(ring.verify_named_code(showtime, code), None);
        }
    }
}
