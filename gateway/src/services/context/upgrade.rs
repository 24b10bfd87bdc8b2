//! Changes a showtime while the cluster is below level 5.

use super::jobs::RefusedChanges;
use super::service::Context;
use crate::common::error::ServiceError;
use crate::common::idempotency::step;
use vestibule_cluster::CallError;
use vestibule_engine::{PromoCode, Refusal, RequestId, ShowtimeChange, ShowtimeId};

impl Context {
    /// Sends one command for each change. Fails with `Upgrading` at a change that no older command can express,
    /// except for a shard's copies of the document details and of the start. The directory stores both.
    pub(super) async fn apply_one_by_one(
        &self,
        request: RequestId,
        id: ShowtimeId,
        changes: Vec<ShowtimeChange>,
    ) -> Result<RefusedChanges, ServiceError> {
        let mut refused = Vec::new();
        for mut change in changes {
            // Below level 5, documents show the current details.
            if matches!(change, ShowtimeChange::DocumentDetails(_)) {
                continue;
            }
            if let ShowtimeChange::PromoCode(PromoCode { uses_max: Some(max), .. }, uses) = &mut change {
                // Without a count of inherited uses, the code gets only its remaining ones.
                *max = max.saturating_sub(*uses);
                if *max == 0 {
                    continue;
                }
            }
            let derived = |name| step(request, &format!("{id} {name}"));
            let request = match change {
                ShowtimeChange::SaleEnd(_) => derived("end"),
                ShowtimeChange::TransferTerms(_) => derived("transfers"),
                ShowtimeChange::ReturnTerms(_) => derived("returns"),
                _ => RequestId(self.ids.draw()),
            };
            let applied =
                match self.cluster.shard(id.group(), request, change.to_command(id).ok_or(CallError::Upgrading)?).await
                {
                    Err(CallError::Upgrading) if matches!(change, ShowtimeChange::Start(..)) => continue,
                    applied => applied?,
                };
            self.record_change(id, &applied);
            // A reused request id means that an earlier attempt has already shifted the deadline.
            refused.extend(
                applied.result.err().filter(|it| *it != Refusal::RequestIdReused).map(|refusal| (change, refusal)),
            );
        }
        Ok(refused)
    }
}
