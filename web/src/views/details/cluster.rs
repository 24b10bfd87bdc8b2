//! Optional data for the cluster status page.

use crate::views::Moment;
use serde::Serialize;
use std::collections::BTreeMap;

/// Optional data for the cluster status page. The messages are those of `ctl status`, in English.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ClusterDetails {
    /// Availability zones by node id, where configured.
    pub zones: BTreeMap<u64, String>,
    /// Non-urgent recommendations.
    pub advice: Vec<String>,
    /// Recent leader and voter changes, newest first: time, change and reason.
    pub moves: Vec<(Moment, String, String)>,
    /// Whether each node that the page can kill and restart is running, by node id. Empty outside the demo.
    pub running: BTreeMap<u64, bool>,
}
