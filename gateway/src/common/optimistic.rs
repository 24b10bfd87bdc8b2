//! Optimistic concurrency control, for records that the engine can only replace as a whole.

use super::error::ServiceError;
use vestibule_engine::Refusal;

/// In each round, one of the concurrent changes succeeds.
const ATTEMPTS_MAX: u32 = 8;

/// Repeats `attempt` while the engine refuses it because the record has another version. Each attempt must read the
/// record again and send the version that it has read.
///
/// The engine remembers a refusal under its request id, so each attempt needs its own. It gets its number, from 0.
pub(crate) async fn retry_on_conflict<T, F: Future<Output = Result<T, ServiceError>>>(
    attempt: impl Fn(u32) -> F,
) -> Result<T, ServiceError> {
    for number in 0..ATTEMPTS_MAX {
        match attempt(number).await {
            Err(ServiceError::Refused { refusal: Refusal::VersionMismatch { .. }, .. }) => {}
            result => return result,
        }
    }
    Err(ServiceError::Unavailable("too many concurrent changes: try again".to_owned()))
}

/// Whether a field that a patch relies on has changed.
pub(crate) const fn is_edit_conflict(error: &ServiceError) -> bool {
    matches!(error, ServiceError::Refused { refusal: Refusal::EditConflict, .. })
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_api::Code;

    async fn refuse_first(count: u32, refusal: Refusal) -> Result<u32, Code> {
        let refusal = &refusal;
        let attempt = |number| async move { if number < count { Err(refusal.clone().into()) } else { Ok(number) } };
        retry_on_conflict(attempt).await.map_err(|error| error.code())
    }

    #[tokio::test]
    async fn only_a_version_mismatch_is_retried_and_not_for_ever() {
        let mismatch = Refusal::VersionMismatch { expected: 1, actual: 2 };
        assert_eq!(refuse_first(3, mismatch.clone()).await, Ok(3));
        assert_eq!(refuse_first(ATTEMPTS_MAX, mismatch).await, Err(Code::Unavailable));
        assert_eq!(refuse_first(1, Refusal::EditConflict).await, Err(Code::VersionMismatch));
    }
}
