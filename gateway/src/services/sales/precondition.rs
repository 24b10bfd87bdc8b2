//! The `If-Match` condition of a change to a published showtime. [`versions`](super::versions) describes the version.

use crate::common::error::ServiceError;
use crate::services::context::Context;
use vestibule_engine::{
    AmendSale, InGroup, Refusal, RemembersRequest, RequestId, SaleAmendment, ShardCommand, ShowtimeId,
};

/// The width of the digest in a version.
pub(super) const DIGEST_BITS: u32 = u32::BITS;

/// The version that a request requires, and the version that the showtime had when the request arrived.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Precondition {
    pub(crate) expected: u64,
    pub(crate) current: u64,
}

impl Precondition {
    pub(super) const fn is_met(self) -> bool {
        self.expected == self.current
    }

    /// The start that the request requires. `starts_at_secs` supplies the bits that a version has no room for.
    pub(super) const fn start_secs(self, starts_at_secs: u64) -> u64 {
        (starts_at_secs & !(u64::MAX >> DIGEST_BITS)) | (self.expected >> DIGEST_BITS)
    }

    /// Builds the conditional command. A retry is let through, because its first attempt has changed the version.
    pub(super) async fn command(
        self,
        ctx: &Context,
        showtime: ShowtimeId,
        request: RequestId,
        change: SaleAmendment,
    ) -> Result<ShardCommand, ServiceError> {
        if !self.is_met() && !ctx.cluster.read(InGroup(showtime.group(), RemembersRequest(request))).await? {
            return Err(ServiceError::ShowtimeChanged);
        }
        Ok(ShardCommand::AmendSale(AmendSale { showtime, expected_digest: Some(self.expected as u32), change }))
    }
}

/// Replaces the engine's refusal, whose numbers are only halves of a version.
pub(super) fn explain_mismatch(error: ServiceError) -> ServiceError {
    match error {
        ServiceError::Refused { refusal: Refusal::VersionMismatch { .. }, .. } => ServiceError::ShowtimeChanged,
        other => other,
    }
}
