//! The `If-Match` condition of a change to a published showtime. [`versions`](super::versions) describes the version.

use crate::common::error::ServiceError;
use crate::services::context::Context;
use vestibule_engine::{
    InGroup, Refusal, RemembersRequest, RequestId, ShowtimeId, ShowtimeSettings, Timestamp, sale_digest,
};

/// The width of the digest in a version.
const DIGEST_BITS: u32 = u32::BITS;

/// The version of a showtime with this start and these settings.
pub(super) fn version_of(starts_at: Timestamp, settings: &ShowtimeSettings) -> u64 {
    start_half(starts_at) | u64::from(digest_of(settings))
}

const fn start_half(starts_at: Timestamp) -> u64 {
    (starts_at.0 / 1_000) << DIGEST_BITS
}

fn digest_of(settings: &ShowtimeSettings) -> u32 {
    sale_digest(&settings.sale(), &settings.prices, settings.accessible_hours, settings.counts_addresses)
}

/// The version that a request requires, and the version that the showtime had when the request arrived.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Precondition {
    pub(crate) expected: u64,
    pub(crate) current: u64,
}

impl Precondition {
    /// For rescheduling a showtime only if it still has this start.
    pub(crate) const fn of_start(starts_at: Timestamp) -> Self {
        Self { expected: start_half(starts_at), current: start_half(starts_at) }
    }

    pub(super) const fn is_met(self) -> bool {
        self.expected == self.current
    }

    /// The start that the request requires. `starts_at_secs` supplies the bits that a version has no room for.
    pub(super) const fn start_secs(self, starts_at_secs: u64) -> u64 {
        (starts_at_secs & !(u64::MAX >> DIGEST_BITS)) | (self.expected >> DIGEST_BITS)
    }

    /// Fails unless these settings are those of the required version. A retry is let through, because its first attempt
    /// has changed the version.
    pub(super) async fn check(
        self,
        ctx: &Context,
        showtime: ShowtimeId,
        request: RequestId,
        settings: &ShowtimeSettings,
    ) -> Result<(), ServiceError> {
        let is_met = self.is_met() && self.expected as u32 == digest_of(settings);
        if !is_met && !ctx.cluster.read(InGroup(showtime.group(), RemembersRequest(request))).await? {
            return Err(ServiceError::ShowtimeChanged);
        }
        Ok(())
    }
}

/// Replaces the engine's refusal, which knows only half of a version.
pub(super) fn explain_mismatch(error: ServiceError) -> ServiceError {
    match error {
        ServiceError::Refused { refusal: Refusal::VersionMismatch { .. } | Refusal::EditConflict, .. } => {
            ServiceError::ShowtimeChanged
        }
        other => other,
    }
}
