//! Offline tools, which need no cluster.

pub(crate) mod capacity;
pub(crate) mod draw;
pub(crate) mod plan;
