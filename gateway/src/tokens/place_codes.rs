//! Codes that open a place in a queue on another device. A place token is too long for a QR code that phones can read
//! from a screen, so the link has this code, and whoever opens it gets the token.
//!
//! A code is what the token would say, followed by 128 bits of an HMAC over it. Nothing is stored.

use super::caller::{Caller, Grant};
use super::issuer::PlaceGrant;
use super::key_ring::KeyRing;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use vestibule_engine::{ShowtimeId, TicketId, TicketNumber, Timestamp, UserId};

/// The bytes of the HMAC.
const MAC_LEN: usize = 16;
const MINUTE: u64 = 60_000;

/// Uses a key of its own, so that no code of another kind has a seal that fits.
fn mac(key: &hmac::Key, payload: &[u8]) -> Vec<u8> {
    let own = hmac::Key::new(hmac::HMAC_SHA256, hmac::sign(key, b"vestibule:place-code").as_ref());
    hmac::sign(&own, payload).as_ref().iter().take(MAC_LEN).copied().collect()
}

/// Takes the next bytes.
fn take_bytes<const LEN: usize>(bytes: &mut &[u8]) -> Option<[u8; LEN]> {
    let (first, rest) = bytes.split_first_chunk()?;
    *bytes = rest;
    Some(*first)
}

impl KeyRing {
    /// The code for a place, until then, to the minute. `None` for the staff of a house: only a token says for whom they
    /// work.
    pub(crate) fn place_code(&self, grant: &PlaceGrant, until: Timestamp) -> Option<String> {
        let PlaceGrant { owner, ticket, position, .. } = grant;
        if owner.staff.is_some() {
            return None;
        }
        let mut bytes = [
            &owner.user.0.to_be_bytes()[..],
            &[u8::from(owner.is_guest)],
            &ticket.showtime.0.to_be_bytes(),
            &u32::try_from(ticket.number.0).ok()?.to_be_bytes(),
            &position.to_be_bytes(),
            &u32::try_from(until.0 / MINUTE).ok()?.to_be_bytes(),
        ]
        .concat();
        bytes.extend(mac(self.codes.first()?, &bytes));
        Some(BASE64_URL_SAFE_NO_PAD.encode(bytes))
    }

    /// What a code opens, and until when; `None` for a code that we have not made. The grant lacks the time of the show.
    pub(crate) fn verify_place_code(&self, code: &str) -> Option<(PlaceGrant, Timestamp)> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(code).ok()?;
        let (mut payload, given) = bytes.split_last_chunk::<MAC_LEN>()?;
        let key = self.codes.iter().position(|key| verify_slices_are_equal(&mac(key, payload), given).is_ok())?;
        // Whoever has an account signs in instead: a former key may be in other hands.
        let user = Some(UserId(u128::from_be_bytes(take_bytes(&mut payload)?)))
            .filter(|user| key < self.current_code_keys || user.home().is_none())?;
        let is_guest = take_bytes(&mut payload)? != [0];
        let showtime = ShowtimeId(u64::from_be_bytes(take_bytes(&mut payload)?));
        let number = TicketNumber(u32::from_be_bytes(take_bytes(&mut payload)?).into());
        let position = u64::from_be_bytes(take_bytes(&mut payload)?);
        let until = Timestamp(u64::from(u32::from_be_bytes(take_bytes(&mut payload)?)) * MINUTE);
        let owner = Caller::plain(user, Grant::Place { showtime, position }, is_guest);
        let ticket = TicketId { showtime, number };
        Some((PlaceGrant { owner, ticket, position, starts_at: Timestamp::default() }, until))
    }
}
