//! Short codes that share a queue position with another device. A place token is too long for a QR code that phones can
//! scan from a screen, so the link carries a code that is exchanged for the token.
//!
//! A code holds the token's claims, followed by a 128-bit HMAC. Nothing is stored.

use super::caller::{Caller, Grant};
use super::issuer::PlaceGrant;
use super::key_ring::KeyRing;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use vestibule_engine::{ShowtimeId, TicketId, TicketNumber, Timestamp, UserId};

/// The length of the truncated HMAC, in bytes.
const MAC_LEN: usize = 16;
const MINUTE: u64 = 60_000;

/// Derives a separate key, so that the MAC of another kind of code is never valid here.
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
    /// Creates a code that is valid until `until`, rounded down to the minute. `None` for staff, because only a token
    /// can carry their organisation.
    pub(crate) fn place_code(&self, grant: &PlaceGrant, until: Timestamp) -> Option<String> {
        let PlaceGrant { owner, ticket, position, .. } = grant;
        if owner.staff.is_some() {
            return None;
        }
        let mut bytes = [
            &owner.user.0.to_be_bytes()[..],
            &[u8::from(owner.is_guest)],
            &ticket.queue.showtime().0.to_be_bytes(),
            &u32::try_from(ticket.number.0).ok()?.to_be_bytes(),
            &position.to_be_bytes(),
            &u32::try_from(until.0 / MINUTE).ok()?.to_be_bytes(),
        ]
        .concat();
        bytes.extend(mac(self.codes.first()?, &bytes));
        Some(BASE64_URL_SAFE_NO_PAD.encode(bytes))
    }

    /// Verifies a code and returns its grant and expiry. The grant's `starts_at` is not set.
    pub(crate) fn verify_place_code(&self, code: &str) -> Option<(PlaceGrant, Timestamp)> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(code).ok()?;
        let (mut payload, given) = bytes.split_last_chunk::<MAC_LEN>()?;
        let key = self.codes.iter().position(|key| verify_slices_are_equal(&mac(key, payload), given).is_ok())?;
        // A retired key may be compromised, so account holders must sign in instead.
        let user = Some(UserId(u128::from_be_bytes(take_bytes(&mut payload)?)))
            .filter(|user| key < self.current_code_keys || user.home().is_none())?;
        let is_guest = take_bytes(&mut payload)? != [0];
        let showtime = ShowtimeId(u64::from_be_bytes(take_bytes(&mut payload)?));
        let number = TicketNumber(u32::from_be_bytes(take_bytes(&mut payload)?).into());
        let position = u64::from_be_bytes(take_bytes(&mut payload)?);
        let until = Timestamp(u64::from(u32::from_be_bytes(take_bytes(&mut payload)?)) * MINUTE);
        let owner = Caller::without_staff_role(user, Grant::DeviceLink { showtime, log_index: position }, is_guest);
        let ticket = TicketId { queue: showtime.own_queue(), number };
        Some((PlaceGrant { owner, ticket, position, starts_at: Timestamp::default() }, until))
    }
}
