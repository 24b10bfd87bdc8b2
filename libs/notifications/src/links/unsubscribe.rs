//! The token in an unsubscribe link: the organisation and the hash of the address, followed by 128 bits of an HMAC.
//! Also the tag that identifies the recipient in a bounce.

use super::LinkKey;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use vestibule_engine::{ExactAddress, OrganisationId};

const MAC_LEN: usize = 16;

impl LinkKey {
    /// The token with which an address unsubscribes from an organisation's reminders and messages.
    pub(crate) fn unsubscribe_token(&self, organisation: OrganisationId, address: ExactAddress) -> String {
        let mut bytes = [&organisation.0.to_be_bytes()[..], &address.0.to_be_bytes()].concat();
        let mac = hmac::sign(&self.0, &[&b"unsubscribe"[..], &bytes].concat());
        bytes.extend(mac.as_ref().iter().take(MAC_LEN));
        BASE64_URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Verifies an unsubscribe token, and returns its organisation and address.
    pub fn read_unsubscribe_token(&self, token: &str) -> Option<(OrganisationId, ExactAddress)> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(token).ok()?;
        let (organisation, rest) = bytes.split_first_chunk()?;
        let organisation = OrganisationId(u64::from_be_bytes(*organisation));
        let address = ExactAddress(u128::from_be_bytes(*rest.first_chunk()?));
        verify_slices_are_equal(self.unsubscribe_token(organisation, address).as_bytes(), token.as_bytes()).ok()?;
        Some((organisation, address))
    }

    /// The bounce tag of an email that is not about an order.
    pub(crate) fn address_tag(&self, address: ExactAddress) -> String {
        let mac = hmac::sign(&self.0, &[&b"bounce of an address"[..], &address.0.to_be_bytes()].concat());
        format!("a-{:016x}", mac.as_ref().iter().take(8).fold(0, |bits, &byte| bits << 8 | u64::from(byte)))
    }
}
