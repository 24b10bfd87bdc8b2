//! Vestibule's gRPC protocols: the `.proto` files and the code generated from them.
//!
//! [`v1::consensus_client`] is the protocol between nodes, [`v1::access_client`] that of gateways and tools with a
//! node, and [`v1::operations_client`] that for initialising and inspecting a node.

/// Version 1 of the protocols. Fields are added, never renumbered.
#[allow(missing_docs, clippy::all, reason = "generated; the .proto files are documented")]
pub mod v1 {
    // `just proto` writes this file, and CI checks that it matches the `.proto` files.
    include!("generated/vestibule.v1.rs");
}
