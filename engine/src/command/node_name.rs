//! The command that gives a node a stable name.

use crate::NodeNumber;
use serde::{Deserialize, Serialize};

/// Registers a node under a name, or changes its address. Other holders of the name begin to leave the cluster. If this
/// node is leaving because another one took its name, it becomes active again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegisterNamedNode {
    /// Its number, at least 1. The command is refused if the number belongs to another name or other data.
    pub node: NodeNumber,
    /// Its name: see [`check_node_name`].
    pub name: String,
    /// The listen address, 1 to 300 bytes.
    pub address: String,
    /// Identifies the node's data directory.
    pub incarnation: u128,
}

/// Checks that a name is a DNS label, as certificates need, and cannot be mistaken for a node's number.
pub fn check_node_name(name: &str) -> Result<(), &'static str> {
    let is_label = name.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == b'-');
    match is_label && name.len() <= 63 && name.starts_with(|it: char| it.is_ascii_lowercase()) && !name.ends_with('-') {
        true => Ok(()),
        false => Err("expected up to 63 lower-case letters, digits and inner hyphens, beginning with a letter"),
    }
}
