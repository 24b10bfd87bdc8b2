//! The session cookie: `ticket.expiry.renewal.binding.signature`.

use crate::signer::Signer;
use http::HeaderName;
use std::net::IpAddr;

/// The header that tells the site an admitted visitor's [ticket](Session::ticket).
pub const TICKET_HEADER: HeaderName = HeaderName::from_static("vestibule-ticket");

const PURPOSE: &str = "session";

/// A visitor's admission to the site.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Session {
    /// The id of the queue ticket, or [`Session::NO_TICKET`].
    pub ticket: String,
    /// The end of the session, in Unix seconds.
    pub expires_at: u64,
    /// From this time on, a page load takes the visitor through the gateway, which extends the session. It equals
    /// `expires_at` if the session cannot be extended.
    pub renews_at: u64,
    /// Whether the cookie is valid only from the IP address that received it.
    pub is_bound: bool,
}

impl Session {
    /// The ticket of a visitor who was let in without queueing.
    pub const NO_TICKET: &str = "none";

    /// Creates a session that cannot be extended. `ticket` may contain letters, digits, `-` and `_`.
    pub fn new(ticket: impl Into<String>, expires_at: u64, is_bound: bool) -> Self {
        Self { ticket: ticket.into(), expires_at, renews_at: expires_at, is_bound }
    }

    /// The signed cookie value for a visitor at `address`.
    pub fn sign(&self, signer: Signer<'_>, address: Option<IpAddr>) -> String {
        signer.sign(PURPOSE, &self.encode(), &self.context(address))
    }

    /// Verifies a cookie value at the Unix time `now`. `address` is called only for a bound session.
    pub fn verify(value: &str, signer: Signer<'_>, now: u64, address: impl FnOnce() -> Option<IpAddr>) -> Option<Self> {
        let (session, _) = Self::decode(value).filter(|(session, _)| now < session.expires_at)?;
        let address = if session.is_bound { address() } else { None };
        signer.verify(PURPOSE, value, &session.context(address)).map(|_| session)
    }

    pub(crate) fn encode(&self) -> String {
        format!("{}.{}.{}.{}", self.ticket, self.expires_at, self.renews_at, u8::from(self.is_bound))
    }

    /// Parses the session at the start of `text`, and returns the text after the next dot.
    pub(crate) fn decode(text: &str) -> Option<(Self, &str)> {
        let mut parts = text.splitn(5, '.');
        let session = Self {
            ticket: parts.next()?.to_owned(),
            expires_at: parts.next()?.parse().ok()?,
            renews_at: parts.next()?.parse().ok()?,
            is_bound: parts.next()? == "1",
        };
        Some((session, parts.next()?))
    }

    /// An IPv6 address counts by its /64 network, because devices change the rest regularly.
    fn context(&self, address: Option<IpAddr>) -> String {
        match address.filter(|_| self.is_bound).map(|address| address.to_canonical()) {
            None => String::new(),
            Some(IpAddr::V4(address)) => address.to_string(),
            Some(IpAddr::V6(address)) => format!("{:x}", address.to_bits() >> 64),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn signer() -> Signer<'static> {
        Signer::new("room", "secret", None)
    }

    /// Services and gateways of different versions must agree on these bytes.
    #[test]
    fn format_is_stable() {
        assert_eq!(
            Session::new("ticket_1", 100, false).sign(signer(), None),
            "ticket_1.100.100.0.01ecVp6Yfhwa8FplDnyS2A"
        );
    }

    #[test]
    fn bound_session_is_valid_only_from_its_network() {
        let is_valid = |issued_to: &str, used_from: &str| {
            let value = Session::new("ticket_1", 100, true).sign(signer(), issued_to.parse().ok());
            Session::verify(&value, signer(), 99, || used_from.parse().ok()).is_some()
        };
        assert!(is_valid("203.0.113.9", "::ffff:203.0.113.9") && is_valid("2001:db8::1", "2001:db8::2"));
        assert!(!is_valid("203.0.113.9", "203.0.113.10") && !is_valid("2001:db8::1", "2001:db8:0:1::1"));
        assert!(!is_valid("203.0.113.9", "unknown"));
    }
}
