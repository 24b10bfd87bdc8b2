//! The queries of the state machines and their answers. New variants go at the end of each list.

mod directory;
mod shard;

pub use directory::*;
pub use shard::*;
