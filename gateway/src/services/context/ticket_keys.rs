//! Lookups of the keys that sign passes and ticket links.

use super::service::Context;
use crate::common::error::ServiceError;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::PassKey;
use vestibule_notifications::links::LinkKey;
use vestibule_notifications::passes::stored_pass_keys;

/// How long the key is cached. It changes only if the cluster is restored to a point before the key existed.
const LINK_KEY_TTL: Duration = Duration::from_secs(60);

impl Context {
    pub(in crate::services) async fn link_key(&self) -> Result<LinkKey, ServiceError> {
        let known = self.link_key.read().clone();
        if let Some((key, _)) = known.filter(|(_, read_at)| read_at.elapsed() < LINK_KEY_TTL) {
            return Ok(key);
        }
        let keys = self.stored_pass_keys().await?;
        let key = LinkKey::new(keys.first().ok_or_else(|| ServiceError::internal("there is no pass key"))?);
        *self.link_key.write() = Some((key.clone(), Instant::now()));
        Ok(key)
    }

    pub(in crate::services) async fn stored_pass_keys(&self) -> Result<Vec<PassKey>, ServiceError> {
        Ok(stored_pass_keys(&self.cluster, &*self.ids, self.clock.now()).await?)
    }
}
