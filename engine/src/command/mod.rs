//! The commands of both state machines. New commands go at the end of each list: old logs must stay readable.
//!
//! A command carries the caller and the request, and nothing that the engine can find out itself. So a client that
//! repeats a request repeats the command. New ids are assigned when a command is applied.

mod amend;
mod directory;
mod draft;
mod group;
mod groups;
mod money;
mod order;
mod post;
mod relay;
mod shard;

pub use amend::*;
pub use directory::*;
pub use draft::*;
pub use group::*;
pub use groups::*;
pub use money::*;
pub use order::*;
pub use post::*;
pub use relay::*;
pub use shard::*;
