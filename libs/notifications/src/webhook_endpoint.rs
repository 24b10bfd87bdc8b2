//! An endpoint of a house for webhooks.

use crate::organisation::put_setting_command;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::{Deserialize, Serialize};
use vestibule_cluster::seams::IdSource;
use vestibule_engine::{DirectoryCommand, Millis, OrganisationId, Secret, Timestamp};
use vestibule_outbound::{Address, BadAddress};

/// The most endpoints of a house.
pub const ENDPOINTS_MAX: usize = 10;
/// For how long a secret still signs after it was replaced.
pub const SECRET_OVERLAP: Millis = Millis::from_secs(24 * 60 * 60);
const SWITCHES_MAX: usize = 16;
/// How the names of endpoints begin, as ids and as settings.
pub(crate) const PREFIX: &str = "endpoint_";

/// An endpoint of a house for webhooks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Endpoint {
    /// Random bits, not 0.
    pub id: u64,
    /// That of the setting, when it was read; 0 for a new one.
    #[serde(skip)]
    pub version: u64,
    /// Where it is.
    pub url: String,
    /// The types of the events that it gets, also as `orders.*` or `*`.
    pub events: Vec<String>,
    /// It gets no event from before this.
    pub created_at: Timestamp,
    /// `whsec_` and 32 random bytes.
    pub secret: Secret,
    /// The secret before, and until when it signs too.
    pub former: Option<(Secret, Timestamp)>,
    /// Set if it gets no new events.
    pub off: Option<DisabledReason>,
    /// When it was last switched off and on again, the latest last. A relay may read an event long after its time.
    pub switched: Vec<Timestamp>,
    /// Stands for the request that has made its secret, so that a repeat of that request changes nothing.
    pub made_by: u64,
}

/// Why an endpoint gets no new events.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum DisabledReason {
    /// The house has switched it off.
    ByHand,
    /// It has answered 410.
    Gone,
    /// It has failed for three days, or more was waiting for it than there is room for.
    Failing,
}

impl DisabledReason {
    /// Its name in the API.
    pub const fn name(self) -> &'static str {
        match self {
            Self::ByHand => "byHand",
            Self::Gone => "gone",
            Self::Failing => "failing",
        }
    }
}

/// The public id of an endpoint.
pub fn endpoint_name(id: u64) -> String {
    format!("{PREFIX}{id:016x}")
}

/// The endpoint that a public id names.
pub fn parse_endpoint_name(name: &str) -> Option<u64> {
    u64::from_str_radix(name.strip_prefix(PREFIX)?, 16).ok().filter(|id| endpoint_name(*id) == name)
}

/// Whether a type is the one of a pattern, or begins as the pattern does before its `*`.
pub fn matches_event_type(kind: &str, pattern: &str) -> bool {
    let start = pattern.strip_suffix('*').filter(|start| start.is_empty() || start.ends_with('.'));
    start.map_or(kind == pattern, |start| kind.starts_with(start))
}

impl Endpoint {
    /// A new secret.
    pub fn draw_secret(ids: &dyn IdSource) -> Secret {
        Secret(format!(
            "whsec_{}",
            BASE64_STANDARD.encode([ids.draw().to_be_bytes(), ids.draw().to_be_bytes()].concat())
        ))
    }

    /// Whether it gets an event of this type and time.
    pub fn wants(&self, kind: &str, at: Timestamp) -> bool {
        let was_on = self.switched.iter().filter(|switched| **switched <= at).count().is_multiple_of(2);
        was_on && at >= self.created_at && self.events.iter().any(|pattern| matches_event_type(kind, pattern))
    }

    /// Switches it off, or with `None` on.
    pub fn switch(&mut self, off: Option<DisabledReason>, now: Timestamp) {
        self.switched.extend((self.off.is_some() != off.is_some()).then_some(now));
        if self.switched.len() > SWITCHES_MAX {
            self.switched.drain(..2);
        }
        self.off = off;
    }

    /// Until when the secret before still signs, if it does.
    pub fn former_until(&self, now: Timestamp) -> Option<Timestamp> {
        self.former.as_ref().map(|(_, until)| *until).filter(|until| now < *until)
    }

    /// The secrets that sign at this time, the newest first.
    pub fn secrets(&self, now: Timestamp) -> impl Iterator<Item = &str> {
        let former = self.former.as_ref().filter(|(_, until)| now < *until).map(|(secret, _)| secret);
        std::iter::once(&self.secret).chain(former).map(|secret| secret.0.as_str())
    }

    /// The command that stores it, unless somebody has changed it since it was read.
    pub fn stored(&self, organisation: OrganisationId) -> DirectoryCommand {
        put_setting_command(organisation, endpoint_name(self.id), Some(self.version), Some(self))
    }

    /// The command that removes it.
    pub fn removed(&self, organisation: OrganisationId) -> DirectoryCommand {
        put_setting_command(organisation, endpoint_name(self.id), None, None::<&Self>)
    }
}

/// Hosts in the operator's own network that houses may name all the same. Without any, only the public internet is called.
#[derive(Debug, Clone, Default)]
pub struct PrivateHostAllowlist(pub Vec<String>);

impl PrivateHostAllowlist {
    /// The address of an endpoint, if it may be called.
    pub fn address(&self, url: &str) -> Result<Address, BadAddress> {
        let is_own = |address: &Address| self.0.iter().any(|own| own.eq_ignore_ascii_case(address.host()));
        Address::of_operator(url).ok().filter(is_own).map_or_else(|| Address::of_organiser(url), Ok)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn private_hosts_must_be_allowlisted() {
        let own = PrivateHostAllowlist(vec!["127.0.0.1".to_owned()]);
        let urls = ["http://127.0.0.1:9/a", "https://127.0.0.2/", "http://localhost/", "https://shop.example/"];
        assert_eq!(urls.map(|url| own.address(url).is_ok()), [true, false, false, true]);
        assert!(PrivateHostAllowlist::default().address(urls[0]).is_err());
    }

    #[test]
    fn delivery_depends_on_endpoint_state_at_event_time() {
        let (url, events, secret) = (String::new(), vec!["*".to_owned()], Secret(String::new()));
        let (created_at, switched) = (Timestamp(10), Vec::new());
        let mut endpoint = Endpoint {
            id: 1,
            version: 0,
            url,
            events,
            created_at,
            secret,
            former: None,
            off: None,
            switched,
            made_by: 1,
        };
        for (off, at) in
            [(Some(DisabledReason::Gone), 20), (Some(DisabledReason::ByHand), 25), (None, 30), (None, 35), (Some(DisabledReason::ByHand), 40)]
        {
            endpoint.switch(off, Timestamp(at));
        }
        let wanted = [9, 19, 20, 29, 30, 39, 40].map(|at| endpoint.wants("orders.completed", Timestamp(at)));
        assert_eq!(wanted, [false, true, false, false, true, true, false]);

        (50..149).for_each(|at| endpoint.switch((at % 2 == 1).then_some(DisabledReason::ByHand), Timestamp(at)));
        assert!(endpoint.switched.len() <= SWITCHES_MAX);
        assert_eq!([147, 148].map(|at| endpoint.wants("orders.completed", Timestamp(at))), [false, true]);
    }

    #[test]
    fn wildcard_matches_whole_segments() {
        let patterns = ["*", "orders.*", "orders.completed", "orders", "ord*", "orders.completed.*"];
        assert_eq!(patterns.map(|it| matches_event_type("orders.completed", it)), [true, true, true, false, false, false]);
    }
}
