//! The names of machines and of the payment provider.

use vestibule_raft::types::NodeId;

/// The port that nodes listen on.
pub(crate) const PORT: u16 = 7101;
/// The name under which the payment provider sends webhooks.
pub const PROVIDER: &str = "provider";
/// The host names of relays. A run with `n` relays uses the first `n`.
pub(crate) const RELAYS: [&str; 3] = ["relay-a", "relay-b", "relay-c"];

/// The machine of a scenario's organiser.
pub(crate) const ORGANISER_HOST: &str = "visitors-organiser";
/// The machine of the buyers who use the pages.
pub(crate) const BROWSERS_HOST: &str = "visitors-pages";

/// The name of a node's machine.
pub fn host_name(node: NodeId) -> String {
    format!("node-{node}")
}

/// A node's network address.
pub fn address(node: NodeId) -> String {
    format!("{}:{PORT}", host_name(node))
}

/// The name of a machine that runs HTTP clients.
pub(crate) fn visitors_name(number: usize) -> String {
    format!("visitors-{number}")
}

/// Whether this name is reserved by the simulator.
pub(crate) fn is_taken(name: &str) -> bool {
    let sorts = ["buyer", "clerk", "closer", "gateway", "node", "relay", "visitor", "visitors"];
    let names =
        ["caretaker", "inspector", "offender", "operator", "organiser", "promoter", "registrar", "sink", "world"];
    [PROVIDER, "accounts", "correspondent", "treasurer"].contains(&name)
        || names.contains(&name)
        || name.split_once('-').is_some_and(|(sort, _)| sorts.contains(&sort))
}

/// The name of a gateway's machine.
pub fn gateway_name(number: usize) -> String {
    format!("gateway-{number}")
}
