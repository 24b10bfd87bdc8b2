//! The former names of modules and methods, for programs that still use them.

#[deprecated(note = "it is `vestibule_cluster::admin` now")]
pub mod admin {
    #![doc(hidden)]
    pub use vestibule_cluster::admin::*;
}

#[deprecated(note = "it is `data::backup` now")]
pub mod backup {
    #![doc(hidden)]
    pub use crate::data::backup::*;
}

#[deprecated(note = "it is the crate `vestibule-cluster` now")]
pub mod cluster {
    #![doc(hidden)]
    pub use vestibule_cluster::cluster::*;
    pub use vestibule_cluster::grpc::*;
}

#[deprecated(note = "it is `data` now")]
pub mod data_dir {
    #![doc(hidden)]
    pub use crate::data::*;
}

#[deprecated(note = "it is `node::inspect` now")]
pub mod inspect {
    #![doc(hidden)]
    pub use crate::node::inspect::*;
}

#[deprecated(note = "it is `group::log_store` now")]
pub mod log_store {
    #![doc(hidden)]
    pub use crate::group::log_store::*;
}

#[deprecated(note = "it is `node::metrics` now")]
pub mod metrics {
    #![doc(hidden)]
    pub use crate::node::metrics::*;
}

#[deprecated(note = "it is `seams::sled_store` now")]
pub mod sled_store {
    #![doc(hidden)]
    pub use crate::seams::sled_store::*;
}

#[deprecated(note = "it is `group::state_machine` now")]
pub mod state_machine {
    #![doc(hidden)]
    pub use crate::group::state_machine::*;
}

#[deprecated(note = "it is `seams::std_disk` now")]
pub mod std_disk {
    #![doc(hidden)]
    pub use crate::seams::std_disk::*;
}

#[deprecated(note = "it is `vestibule_cluster::tls` now")]
pub mod tls {
    #![doc(hidden)]
    pub use vestibule_cluster::tls::*;
}

#[deprecated(note = "it is `peers` and `group::network` now")]
pub mod transport {
    #![doc(hidden)]
    pub use crate::group::network::*;
    pub use crate::peers::*;
    pub use vestibule_cluster::wire::*;
}

#[deprecated(note = "it is `data::verify` now")]
pub mod verify {
    #![doc(hidden)]
    pub use crate::data::verify::*;
}

impl crate::peers::Peers {
    /// Returns the openraft network of one group.
    #[deprecated(note = "a node creates the networks of its groups itself")]
    pub fn network(
        self: &std::sync::Arc<Self>,
        group: vestibule_engine::GroupId,
    ) -> crate::group::network::GroupNetwork {
        crate::group::network::GroupNetwork::new(self.clone(), group)
    }
}
