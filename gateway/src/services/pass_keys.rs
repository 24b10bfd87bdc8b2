//! The keys that sign the codes of passes.

use super::state::AppState;
use crate::common::error::ServiceError;
use vestibule_engine::PassKey;
use vestibule_notifications::passes::{PassKeys, stored_pass_keys};

impl AppState {
    /// The pass keys. If the cluster has none yet, this makes them.
    pub(crate) async fn pass_keys(&self) -> Result<PassKeys, ServiceError> {
        Ok(PassKeys::new(&self.stored_pass_keys().await?)?)
    }

    pub(super) async fn stored_pass_keys(&self) -> Result<Vec<PassKey>, ServiceError> {
        Ok(stored_pass_keys(&self.cluster, &*self.ids, self.clock.now()).await?)
    }
}
