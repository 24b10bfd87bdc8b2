//! The keys that sign the codes of passes.

use super::service::CheckoutService;
use crate::common::error::ServiceError;
use vestibule_notifications::passes::PassKeys;

impl CheckoutService {
    /// Returns the pass signing keys, creating them if the cluster has none.
    pub(crate) async fn pass_keys(&self) -> Result<PassKeys, ServiceError> {
        Ok(PassKeys::new(&self.ctx.stored_pass_keys().await?)?)
    }
}
