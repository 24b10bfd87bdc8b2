//! The keyed hashes that a tour with review stores in place of networks, mail domains, labels and cards.

use super::LinkKey;
use aws_lc_rs::hmac;
use std::net::IpAddr;
use vestibule_engine::{CardHash, TourId};

/// Hashes the [signals](vestibule_engine::Signals) of one tour. Its hashes mean nothing in another tour.
pub struct SignalKey(hmac::Key);

impl LinkKey {
    /// The key of a tour's signals. Like this key, it outlasts rotations and restores.
    pub fn signal_key(&self, tour: TourId) -> SignalKey {
        let derived = hmac::sign(&self.0, &[&b"signals"[..], &tour.0.to_be_bytes()].concat());
        SignalKey(hmac::Key::new(hmac::HMAC_SHA256, derived.as_ref()))
    }
}

impl SignalKey {
    /// Hashes an IPv4 address, or the /48 of an IPv6 address, which is the most that one subscriber usually gets.
    pub fn network(&self, address: IpAddr) -> [u8; 6] {
        match address.to_canonical() {
            IpAddr::V4(address) => self.hash(b"ipv4:", &address.octets()),
            IpAddr::V6(address) => self.hash(b"ipv6:", &address.octets()[..6]),
        }
    }

    /// Hashes the domain of an email address, such as `example.org`, ignoring case.
    pub fn mail_domain(&self, domain: &str) -> [u8; 6] {
        self.hash(b"domain:", domain.to_lowercase().as_bytes())
    }

    /// Hashes the whole value of the header in which a CDN rates a request.
    pub fn label(&self, value: &[u8]) -> [u8; 4] {
        self.hash(b"label:", value)
    }

    /// Hashes a payment provider's fingerprint of a card or a bank account.
    pub fn card(&self, fingerprint: &str) -> CardHash {
        CardHash(u64::from_be_bytes(self.hash(b"card:", fingerprint.as_bytes())))
    }

    fn hash<const LEN: usize>(&self, kind: &[u8], value: &[u8]) -> [u8; LEN] {
        let tag = hmac::sign(&self.0, &[kind, value].concat());
        std::array::from_fn(|index| tag.as_ref()[index])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{PassKey, Timestamp};

    fn key(seed: u8, tour: u64) -> SignalKey {
        LinkKey::new(&PassKey { number: 1, seed: [seed; 32], created_at: Timestamp(0) }).signal_key(TourId(tour))
    }

    #[test]
    fn network_is_an_ipv4_address_or_an_ipv6_48() {
        let network = |address: &str| key(7, 1).network(address.parse().unwrap());
        assert_eq!(network("203.0.113.7"), network("::ffff:203.0.113.7"));
        assert_ne!(network("203.0.113.7"), network("203.0.113.8"));
        assert_eq!(network("2001:db8:7:1::1"), network("2001:db8:7:ffff::9"));
        assert_ne!(network("2001:db8:7::1"), network("2001:db8:8::1"));
    }

    #[test]
    fn case_matters_in_a_card_but_not_in_a_domain() {
        let key = key(7, 1);
        assert_eq!(key.mail_domain("Tout.Example"), key.mail_domain("tout.example"));
        assert_ne!(key.card("Xt5EWLLD"), key.card("xt5ewlld"));
    }

    #[test]
    fn hashes_differ_between_tours_and_clusters() {
        let card = |seed, tour| key(seed, tour).card("Xt5EWLLD");
        assert_eq!(card(7, 1), card(7, 1));
        assert_ne!(card(7, 1), card(7, 2));
        assert_ne!(card(7, 1), card(8, 1));
    }
}
