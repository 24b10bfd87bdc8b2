//! Private settings of an organisation, as JSON.

use super::service::Context;
use crate::common::error::ServiceError;
use serde::Serialize;
use serde::de::DeserializeOwned;
use vestibule_cluster::Consistency;
use vestibule_engine::{DirectoryCommand, GetSettings, OrganisationId, PutSetting, RequestId, Secret};

impl Context {
    /// A setting and its version. A missing one has the default value and version 0.
    pub(in crate::services) async fn read_setting<T: DeserializeOwned + Default>(
        &self,
        organisation: OrganisationId,
        name: &str,
        consistency: Consistency,
    ) -> Result<(T, u64), ServiceError> {
        let all = self.cluster.ask(GetSettings(organisation), consistency).await?;
        let Some(setting) = all.get(name) else { return Ok(Default::default()) };
        Ok((serde_json::from_str(&setting.value.0).map_err(ServiceError::internal)?, setting.version))
    }

    /// Replaces a setting if it still has the version that was read. Read and write inside
    /// [`retry_on_conflict`](crate::common::optimistic::retry_on_conflict).
    pub(in crate::services) async fn write_setting(
        &self,
        organisation: OrganisationId,
        name: &str,
        read_version: u64,
        value: &(impl Serialize + Sync),
    ) -> Result<(), ServiceError> {
        let value = Some(Secret(serde_json::to_string(value).map_err(ServiceError::internal)?));
        let put = PutSetting { organisation, name: name.to_owned(), expected_version: Some(read_version), value };
        self.cluster.directory(RequestId(self.ids.draw()), DirectoryCommand::PutSetting(put)).await?.outcome()?;
        Ok(())
    }
}
