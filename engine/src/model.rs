//! Reference models of the state machines, written to be obviously correct. They share types, limits and the validators
//! of input with the machines, so comparing them cannot reveal a validator's fault. Engine tests apply millions of random commands
//! to a machine and its model; the simulator applies every log entry of a run to both. For testing only: a model scans
//! all its data for every command.

pub use crate::directory::model::Model as DirectoryModel;
pub use crate::shard::model::Model as ShardModel;

use crate::{Envelope, EventRecord, Reply, Timestamp};

/// The interface that checkers use.
pub trait Model {
    /// The command type of the modelled state machine.
    type Command;

    /// Advances time and runs everything that is due.
    fn advance(&mut self, at: Timestamp);

    /// Applies a command at this time.
    fn apply(&mut self, at: Timestamp, envelope: &Envelope<Self::Command>) -> Reply;

    /// All events ever recorded, including pruned ones: event n is at index n - 1.
    fn records(&self) -> &[EventRecord];

    /// The number of pruned events. The oldest are pruned first.
    fn forgotten(&self) -> u64;
}
