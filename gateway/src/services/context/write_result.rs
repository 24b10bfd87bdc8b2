//! The result of a committed write.

use crate::cache::Layout;
use crate::common::error::{ServiceError, unexpected};
use vestibule_cluster::Applied;
use vestibule_engine::Outcome;

/// A write's return value, with its replay flag and log index.
pub(crate) struct WriteResult<T> {
    pub(crate) value: T,
    /// Whether this replays the response to an earlier request with the same idempotency key.
    pub(crate) replayed: bool,
    /// The log index of the change: a replica that has applied it shows the change.
    pub(crate) index: u64,
}

impl<T> WriteResult<T> {
    /// Maps the value and keeps the metadata.
    pub(crate) fn map<U>(self, make: impl FnOnce(T) -> U) -> WriteResult<U> {
        WriteResult { value: make(self.value), replayed: self.replayed, index: self.index }
    }
}

/// Converts a command's reply into a [`WriteResult`].
pub(in crate::services) trait IntoWriteResult {
    /// Extracts the value with `pick`. An outcome that `pick` rejects is an internal error. Pass `layout` if a refusal
    /// may refer to seats.
    fn into_write_result<T>(
        self,
        layout: Option<&Layout>,
        pick: impl FnOnce(Outcome) -> Result<T, Outcome>,
    ) -> Result<WriteResult<T>, ServiceError>;
}

impl IntoWriteResult for Applied {
    fn into_write_result<T>(
        self,
        layout: Option<&Layout>,
        pick: impl FnOnce(Outcome) -> Result<T, Outcome>,
    ) -> Result<WriteResult<T>, ServiceError> {
        let replayed = self.replayed;
        let index = self.position.index;
        let outcome = self
            .result
            .map_err(|refusal| ServiceError::refused(refusal, layout.map(|layout| &layout.index), replayed))?;
        let value = pick(outcome).map_err(|other| unexpected(&other))?;
        Ok(WriteResult { value, replayed, index })
    }
}
