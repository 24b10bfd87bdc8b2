//! Webhook endpoints: event subscriptions, signing secrets and the private-host allowlist.

use crate::setting::put_setting_command;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::{Deserialize, Serialize};
use vestibule_cluster::seams::IdSource;
use vestibule_engine::{DirectoryCommand, Millis, OrganisationId, Secret, Timestamp};
use vestibule_outbound::{Address, BadAddress};

/// The maximum number of endpoints per organisation.
pub const ENDPOINTS_MAX: usize = 10;
/// How long the previous secret keeps signing after a rotation.
pub const SECRET_OVERLAP: Millis = Millis::from_secs(24 * 60 * 60);
const SWITCHES_MAX: usize = 16;
/// The prefix of endpoint ids and of their setting names.
pub(crate) const PREFIX: &str = "endpoint_";

/// An organisation's webhook endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Endpoint {
    /// A random, non-zero id.
    pub id: u64,
    /// The version of the stored setting when it was read; 0 for a new endpoint.
    #[serde(skip)]
    pub version: u64,
    /// The URL that receives the webhooks.
    pub url: String,
    /// The subscribed event types. Wildcards such as `orders.*` and `*` are allowed.
    pub events: Vec<String>,
    /// The creation time. Earlier events are not delivered.
    pub created_at: Timestamp,
    /// The signing secret: `whsec_` and 32 random bytes.
    pub secret: Secret,
    /// The previous secret and the time at which it stops signing.
    pub former: Option<(Secret, Timestamp)>,
    /// Set if the endpoint is disabled and receives no new events.
    pub off: Option<DisabledReason>,
    /// The recent times at which the endpoint was disabled and re-enabled, oldest first. They are needed because a
    /// relay may read an event long after it occurred.
    pub switched: Vec<Timestamp>,
    /// Identifies the request that generated the secret, which makes that request idempotent.
    pub made_by: u64,
}

/// Why an endpoint is disabled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum DisabledReason {
    /// The organisation disabled it.
    ByHand,
    /// The endpoint responded with 410 Gone.
    Gone,
    /// Deliveries failed for three days, or the backlog overflowed.
    Failing,
}

impl DisabledReason {
    /// The name used in the API.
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

/// Parses an endpoint's public id.
pub fn parse_endpoint_name(name: &str) -> Option<u64> {
    u64::from_str_radix(name.strip_prefix(PREFIX)?, 16).ok().filter(|id| endpoint_name(*id) == name)
}

/// Whether an event type matches a pattern, either exactly or through a trailing `*`.
pub fn matches_event_type(kind: &str, pattern: &str) -> bool {
    let start = pattern.strip_suffix('*').filter(|start| start.is_empty() || start.ends_with('.'));
    start.map_or(kind == pattern, |start| kind.starts_with(start))
}

impl Endpoint {
    /// Generates a signing secret.
    pub fn draw_secret(ids: &dyn IdSource) -> Secret {
        Secret(format!(
            "whsec_{}",
            BASE64_STANDARD.encode([ids.draw().to_be_bytes(), ids.draw().to_be_bytes()].concat())
        ))
    }

    /// Whether an event of this type and time is delivered to the endpoint.
    pub fn wants(&self, kind: &str, at: Timestamp) -> bool {
        let was_on = self.switched.iter().filter(|switched| **switched <= at).count().is_multiple_of(2);
        was_on && at >= self.created_at && self.events.iter().any(|pattern| matches_event_type(kind, pattern))
    }

    /// Disables the endpoint, or enables it if `off` is `None`.
    pub fn switch(&mut self, off: Option<DisabledReason>, now: Timestamp) {
        self.switched.extend((self.off.is_some() != off.is_some()).then_some(now));
        if self.switched.len() > SWITCHES_MAX {
            self.switched.drain(..2);
        }
        self.off = off;
    }

    /// When the previous secret expires, if it is still in use.
    pub fn former_until(&self, now: Timestamp) -> Option<Timestamp> {
        self.former.as_ref().map(|(_, until)| *until).filter(|until| now < *until)
    }

    /// The secrets that sign at `now`, newest first.
    pub fn secrets(&self, now: Timestamp) -> impl Iterator<Item = &str> {
        let former = self.former.as_ref().filter(|(_, until)| now < *until).map(|(secret, _)| secret);
        std::iter::once(&self.secret).chain(former).map(|secret| secret.0.as_str())
    }

    /// Returns the command that stores the endpoint, unless it has changed since it was read.
    pub fn stored(&self, organisation: OrganisationId) -> DirectoryCommand {
        put_setting_command(organisation, endpoint_name(self.id), Some(self.version), Some(self))
    }

    /// Returns the command that deletes the endpoint.
    pub fn removed(&self, organisation: OrganisationId) -> DirectoryCommand {
        put_setting_command(organisation, endpoint_name(self.id), None, None::<&Self>)
    }
}

/// Hosts in the operator's private network that organisations may use for webhooks. If empty, only public hosts are
/// called.
#[derive(Debug, Clone, Default)]
pub struct PrivateHostAllowlist(pub Vec<String>);

impl PrivateHostAllowlist {
    /// Validates an endpoint's URL.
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
        let events = vec!["*".to_owned()];
        let secret = Secret(String::new());
        let created_at = Timestamp(10);
        let mut endpoint = Endpoint {
            id: 1,
            version: 0,
            url: String::new(),
            events,
            created_at,
            secret,
            former: None,
            off: None,
            switched: Vec::new(),
            made_by: 1,
        };
        for (off, at) in [
            (Some(DisabledReason::Gone), 20),
            (Some(DisabledReason::ByHand), 25),
            (None, 30),
            (None, 35),
            (Some(DisabledReason::ByHand), 40),
        ] {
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
        assert_eq!(
            patterns.map(|it| matches_event_type("orders.completed", it)),
            [true, true, true, false, false, false]
        );
    }
}
