//! More for the page of the cluster.

use crate::views::Moment;
use serde::Serialize;
use std::collections::BTreeMap;

/// More for the page of the cluster. The sentences are those of `ctl status`, in English.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ClusterDetails {
    /// The zones of the nodes that name one.
    pub zones: BTreeMap<u64, String>,
    /// What works as it is, and could be better.
    pub advice: Vec<String>,
    /// The last changes of leaders and voters, the newest first: when, what and why.
    pub moves: Vec<(Moment, String, String)>,
}
