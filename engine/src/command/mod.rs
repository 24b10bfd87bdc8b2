//! The commands of both state machines. Add new commands at the end of each enum, so that old logs stay readable.
//!
//! A command contains only the caller and the request, and nothing that the engine can derive. A retried request
//! therefore produces an identical command. New ids are assigned when a command is applied.

mod amend;
mod backup;
mod conditional;
mod directory;
mod draft;
mod group;
mod hold;
mod money;
mod node_name;
mod notifications;
mod order;
mod rehearsal;
mod relay;
mod room;
mod scaling;
mod shard;

pub use amend::*;
pub use backup::*;
pub use conditional::*;
pub use directory::*;
pub use draft::*;
pub use group::*;
pub use hold::*;
pub use money::*;
pub use node_name::*;
pub use notifications::*;
pub use order::*;
pub use rehearsal::*;
pub use relay::*;
pub use room::*;
pub use scaling::*;
pub use shard::*;

#[doc(hidden)]
pub use crate::compat::command::*;
