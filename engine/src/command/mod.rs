//! The commands of both state machines. New commands go at the end of each list: old logs must stay readable.
//!
//! A command carries the caller and the request, and nothing that the engine can find out itself. So a client that
//! repeats a request repeats the command. New ids are assigned when a command is applied.

mod amend;
mod directory;
mod draft;
mod group;
mod scaling;
mod money;
mod order;
mod notifications;
mod relay;
mod shard;

pub use amend::*;
pub use directory::*;
pub use draft::*;
pub use group::*;
pub use scaling::*;
pub use money::*;
pub use order::*;
pub use notifications::*;
pub use relay::*;
pub use shard::*;

#[doc(hidden)]
pub use crate::compat::command::*;
