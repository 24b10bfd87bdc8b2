//! gRPC metadata keys for calls between nodes. They identify the caller, the callee and their incarnations (the random
//! ids of their data directories).

/// Metadata of every call between nodes: the cluster's name.
pub(crate) const CLUSTER_KEY: &str = "vestibule-cluster";
/// Metadata of every call between nodes: the caller's node id.
pub(crate) const FROM_KEY: &str = "vestibule-from";
/// Metadata of every call between nodes: the caller's address. Other nodes can then reach a node that they do not know
/// yet.
pub(crate) const FROM_ADDRESS_KEY: &str = "vestibule-from-address";
/// Metadata of calls between nodes: the caller's name, if it has one.
pub(crate) const FROM_NAME_KEY: &str = "vestibule-from-name";
/// Metadata of every call between nodes: the callee's node id.
pub(crate) const TO_KEY: &str = "vestibule-to";
/// Metadata of every call between nodes: the incarnation of the caller's data, in hexadecimal.
pub(crate) const FROM_INCARNATION_KEY: &str = "vestibule-from-incarnation";
/// Metadata of calls between nodes: the incarnation that the callee's data must have, if known.
pub(crate) const TO_INCARNATION_KEY: &str = "vestibule-to-incarnation";
/// Metadata of calls from a restored node: its restore id.
pub(crate) const RESTORE_KEY: &str = "vestibule-restore";
/// Metadata of a permanent refusal: why the caller no longer belongs to the cluster.
pub(crate) const EXPELLED_KEY: &str = "vestibule-shut-out";
