//! Writes to the audit log when staff read an order's entry codes or its ticket link, since either admits a guest.

use super::service::CheckoutService;
use crate::common::effects::Effects;
use crate::common::error::ServiceError;
use crate::services::context::orders::OrderWithShowtime;
use crate::tokens::Caller;
use vestibule_engine::READ_CODES_ACTION;

impl CheckoutService {
    /// Call this before giving out the codes. It logs nothing for the order's buyer.
    pub(super) async fn audit_code_read(&self, caller: Caller, loaded: &OrderWithShowtime) -> Result<(), ServiceError> {
        if caller.organiser().is_err() || caller.user == loaded.order.user {
            return Ok(());
        }
        let id = loaded.order.order;
        if self.logged_reads.get_fresh(&(caller.user, id)).is_some() {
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
            self.logged_reads.put((caller.user, id), ());
        }
        Ok(())
    }
}
