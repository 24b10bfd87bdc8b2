//! The names of machines and of the payment provider.

use vestibule_raft::types::NodeId;

/// The port that nodes listen on.
pub(crate) const PORT: u16 = 7101;
/// The name under which the payment provider sends notices.
pub const PROVIDER: &str = "provider";
/// The machines of relays. A run has the first so many.
pub(crate) const RELAYS: [&str; 3] = ["relay-a", "relay-b", "relay-c"];

/// The name of a node's machine.
pub fn host_name(node: NodeId) -> String {
    format!("node-{node}")
}

/// Where a node is reached.
pub fn address(node: NodeId) -> String {
    format!("{}:{PORT}", host_name(node))
}

/// The name of a machine of visitors.
pub(crate) fn visitors_name(number: usize) -> String {
    format!("visitors-{number}")
}

/// Whether this name is reserved by the simulator.
pub(crate) fn is_taken(name: &str) -> bool {
    let sorts = ["buyer", "closer", "gateway", "node", "relay", "visitor", "visitors"];
    let names =
        ["caretaker", "inspector", "offender", "operator", "organiser", "promoter", "registrar", "sink", "world"];
    [PROVIDER, "accounts", "correspondent"].contains(&name)
        || names.contains(&name)
        || name.split_once('-').is_some_and(|(sort, _)| sorts.contains(&sort))
}

/// The name of a gateway's machine.
pub fn gateway_name(number: usize) -> String {
    format!("gateway-{number}")
}
