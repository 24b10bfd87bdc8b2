//! The storage slot of one group's checkpoint.

use super::CheckpointMeta;
use std::sync::Arc;

/// The current slot of a group's checkpoint, and its content.
pub(super) struct Slot {
    pub(super) number: u8,
    /// The metadata as of the last write.
    pub(super) meta: CheckpointMeta,
    /// The metadata as of the last flush.
    pub(super) durable: CheckpointMeta,
    pub(super) pin: Arc<()>,
    pub(super) reservation: Arc<()>,
}

impl Slot {
    pub(super) fn new(number: u8, durable: CheckpointMeta) -> Self {
        Self { number, meta: durable.clone(), durable, pin: Arc::default(), reservation: Arc::default() }
    }

    /// Whether anybody is reading the checkpoint.
    pub(super) fn is_pinned(&self) -> bool {
        Arc::strong_count(&self.pin) > 1
    }
}
