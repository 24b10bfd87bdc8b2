//! Writes to the audit log when staff read an order's entry codes or its ticket link, since either admits a guest.

use super::service::CheckoutService;
use crate::common::effects::Effects;
use crate::common::error::ServiceError;
use crate::services::context::orders::OrderWithShowtime;
use crate::tokens::Caller;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::READ_CODES_ACTION;

/// One entry covers a reader's further requests for the same order for this long.
const ENTRY_COVERS: Duration = Duration::from_secs(10 * 60);

impl CheckoutService {
    /// Call this before giving out the codes. It logs nothing for the order's buyer.
    pub(super) async fn audit_code_read(&self, caller: Caller, loaded: &OrderWithShowtime) -> Result<(), ServiceError> {
        if caller.organiser().is_err() || caller.user == loaded.order.user {
            return Ok(());
        }
        let id = loaded.order.order;
        let is_logged = self.logged_reads.lock().get(&(caller.user, id)).is_some_and(|at| at.elapsed() < ENTRY_COVERS);
        if is_logged {
            return Ok(());
        }
        let organisation = loaded.showtime.info.organisation;
        let subjects = vec![id.to_string()];
        if let Some(number) =
            self.organisations.begin_audit_entry(caller, organisation, READ_CODES_ACTION, subjects).await?
        {
            let mut effects = Effects::default();
            effects.has_changed = true;
            self.organisations.complete_audit_entry(organisation, number, effects).await;
            self.logged_reads.lock().put((caller.user, id), Instant::now());
        }
        Ok(())
    }
}
