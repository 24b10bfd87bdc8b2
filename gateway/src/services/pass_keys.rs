//! The keys that sign the codes of passes.

use super::state::AppState;
use crate::common::error::ServiceError;
use vestibule_engine::PassKey;
use vestibule_notifications::passes::{PassKeys, stored_pass_keys};

impl AppState {
    /// Returns the pass signing keys, creating them if the cluster has none.
    pub(crate) async fn pass_keys(&self) -> Result<PassKeys, ServiceError> {
        Ok(PassKeys::new(&self.stored_pass_keys().await?)?)
    }

    pub(super) async fn stored_pass_keys(&self) -> Result<Vec<PassKey>, ServiceError> {
        Ok(stored_pass_keys(&self.cluster, &*self.ids, self.clock.now()).await?)
    }
}
