//! The commands of both state machines. New commands go at the end of each list: old logs must stay readable.
//!
//! A command carries the caller and the request, and nothing that the engine can find out itself. So a client that
//! repeats a request repeats the command. New ids are assigned when a command is applied.

mod amend;
mod directory;
mod draft;
mod group;
mod money;
mod notifications;
mod order;
mod relay;
mod scaling;
mod shard;

pub use amend::*;
pub use directory::*;
pub use draft::*;
pub use group::*;
pub use money::*;
pub use notifications::*;
pub use order::*;
pub use relay::*;
pub use scaling::*;
pub use shard::*;

#[doc(hidden)]
pub use crate::compat::command::*;
