//! The result of a change.

use crate::common::error::{ServiceError, unexpected};
use crate::cache::Layout;
use vestibule_cluster::Applied;
use vestibule_engine::Outcome;

/// The result of a change.
pub(crate) struct WriteResult<T> {
    pub(crate) value: T,
    /// Whether this is the remembered answer to an earlier request under the same key.
    pub(crate) replayed: bool,
    /// The log index of the change: a replica that has applied it shows the change.
    pub(crate) index: u64,
}

impl<T> WriteResult<T> {
    /// The same with the value converted.
    pub(crate) fn map<U>(self, make: impl FnOnce(T) -> U) -> WriteResult<U> {
        WriteResult { value: make(self.value), replayed: self.replayed, index: self.index }
    }
}

/// Makes the result of a change from the reply to its command.
pub(super) trait IntoWriteResult {
    /// Converts the outcome with `pick`. An outcome of another command is a bug of ours. `layout` is needed if a
    /// refusal may name seats.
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
        let (replayed, index) = (self.replayed, self.position.index);
        let outcome =
            self.result.map_err(|refusal| ServiceError::refused(refusal, layout.map(|layout| &layout.index), replayed))?;
        let value = pick(outcome).map_err(|other| unexpected(&other))?;
        Ok(WriteResult { value, replayed, index })
    }
}
