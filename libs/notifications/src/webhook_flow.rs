//! A webhook endpoint's ordering and limits, which are stored in a setting of their own.

use crate::setting::put_setting_command;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use vestibule_engine::{DirectoryCommand, OrganisationId, Setting};

/// The prefix of the setting names. The endpoint's id follows in hexadecimal.
const PREFIX: &str = "flow_";

/// How fast, and in which order, an endpoint receives events.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WebhookFlow {
    /// Whether events are ordered per order instead of per showtime.
    pub is_ordered_per_order: bool,
    /// The maximum number of requests per second from each relay.
    pub per_second: Option<u32>,
    /// The maximum number of concurrent requests from each relay, if it is not the default.
    pub max_connections: Option<u32>,
}

impl WebhookFlow {
    /// The highest value of `per_second`.
    pub const PER_SECOND_MAX: u32 = 10_000;
    /// The highest value of `max_connections`.
    pub const CONNECTIONS_MAX: u32 = 64;
    /// The default of `max_connections`.
    pub const DEFAULT_CONNECTIONS: u32 = 32;

    /// Creates the settings. It does not check their bounds.
    pub fn new(is_ordered_per_order: bool, per_second: Option<u32>, max_connections: Option<u32>) -> Self {
        Self { is_ordered_per_order, per_second, max_connections }
    }

    /// Returns the command that stores these settings. The defaults need no setting, so they delete it.
    pub fn stored(
        &self,
        organisation: OrganisationId,
        endpoint: u64,
        expected_version: Option<u64>,
    ) -> DirectoryCommand {
        let value = (*self != Self::default()).then_some(self);
        put_setting_command(organisation, Self::setting_name(endpoint), expected_version, value)
    }

    pub(crate) fn setting_name(endpoint: u64) -> String {
        format!("{PREFIX}{endpoint:016x}")
    }

    /// Reads the settings of all endpoints, by endpoint id.
    pub(crate) fn read_all(settings: &BTreeMap<String, Setting>) -> BTreeMap<u64, Self> {
        let read = |(name, setting): (&String, &Setting)| {
            let endpoint = u64::from_str_radix(name.strip_prefix(PREFIX)?, 16).ok()?;
            Some((endpoint, serde_json::from_str(&setting.value.0).ok()?))
        };
        settings.iter().filter_map(read).collect()
    }
}
