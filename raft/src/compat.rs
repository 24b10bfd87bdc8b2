//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    #[deprecated(note = "moved to `vestibule_cluster::admin`")]
    pub mod admin {
        #![doc(hidden)]
        pub use vestibule_cluster::admin::*;
    }

    #[deprecated(note = "moved to `data::backup`")]
    pub mod backup {
        #![doc(hidden)]
        pub use crate::data::backup::*;
    }

    #[deprecated(note = "moved to the crate `vestibule-cluster`")]
    pub mod cluster {
        #![doc(hidden)]
        pub use vestibule_cluster::cluster::*;
        pub use vestibule_cluster::grpc::*;
    }

    #[deprecated(note = "moved to `data`")]
    pub mod data_dir {
        #![doc(hidden)]
        pub use crate::data::*;
    }

    #[deprecated(note = "moved to `node::inspect`")]
    pub mod inspect {
        #![doc(hidden)]
        pub use crate::node::inspect::*;
    }

    #[deprecated(note = "moved to `group::log_store`")]
    pub mod log_store {
        #![doc(hidden)]
        pub use crate::group::log_store::*;
    }

    #[deprecated(note = "moved to `node::metrics`")]
    pub mod metrics {
        #![doc(hidden)]
        pub use crate::node::metrics::*;
    }

    #[deprecated(note = "moved to `seams::sled_store`")]
    pub mod sled_store {
        #![doc(hidden)]
        pub use crate::seams::sled_store::*;
    }

    #[deprecated(note = "moved to `group::state_machine`")]
    pub mod state_machine {
        #![doc(hidden)]
        pub use crate::group::state_machine::*;
    }

    #[deprecated(note = "moved to `seams::std_disk`")]
    pub mod std_disk {
        #![doc(hidden)]
        pub use crate::seams::std_disk::*;
    }

    #[deprecated(note = "moved to `vestibule_cluster::tls`")]
    pub mod tls {
        #![doc(hidden)]
        pub use vestibule_cluster::tls::*;
    }

    #[deprecated(note = "moved to `peers` and `group::network`")]
    pub mod transport {
        #![doc(hidden)]
        pub use crate::group::network::*;
        pub use crate::peers::*;
        pub use vestibule_cluster::wire::*;
    }

    #[deprecated(note = "moved to `data::verify`")]
    pub mod verify {
        #![doc(hidden)]
        pub use crate::data::verify::*;
    }
}

pub(crate) mod controller {
    #[deprecated(note = "moved to `vestibule_cluster::placement`")]
    pub mod placing {
        #![doc(hidden)]
        pub use vestibule_cluster::placement::*;
    }
}

impl crate::peers::Peers {
    /// Returns the openraft network of one group.
    #[doc(hidden)]
    #[deprecated(note = "a node creates the networks of its groups itself")]
    pub fn network(
        self: &std::sync::Arc<Self>,
        group: vestibule_engine::GroupId,
    ) -> crate::group::network::GroupNetwork {
        crate::group::network::GroupNetwork::new(self.clone(), group)
    }
}
