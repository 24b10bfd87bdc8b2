//! The commands of both state machines. Add new commands at the end of each enum, so that old logs stay readable.
//!
//! A command contains only the caller and the request, and nothing that the engine can derive. A retried request
//! therefore produces an identical command. New ids are assigned when a command is applied.

mod conversions;
mod directory;
mod shard;

pub use directory::*;
pub use shard::*;

/// Which clients of a node may send a command.
#[derive(PartialEq, Eq)]
enum Sender {
    Any,
    Operator,
}
