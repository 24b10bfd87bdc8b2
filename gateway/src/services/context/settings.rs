//! Private settings of an organisation, as JSON, and the one that requires idempotency keys for refunds.

use super::service::Context;
use crate::common::error::ServiceError;
use crate::common::idempotency::step;
use serde::Serialize;
use serde::de::DeserializeOwned;
use vestibule_api::Code;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    DirectoryAnswer, DirectoryCommand, DirectoryQuery, Level, OrganisationId, PutSetting, RequestId, Secret,
};

const REFUND_KEYS: &str = "refunds-require-key";
/// From this level on, every gateway enforces that setting.
const REFUND_KEYS_LEVEL: Level = 5;

impl Context {
    /// A setting and its version. A missing one has the default value and version 0.
    pub(in crate::services) async fn read_setting<T: DeserializeOwned + Default>(
        &self,
        organisation: OrganisationId,
        name: &str,
        consistency: Consistency,
    ) -> Result<(T, u64), ServiceError> {
        let DirectoryAnswer::Settings(all) =
            self.cluster.ask_directory(&DirectoryQuery::Settings(organisation), consistency).await?
        else {
            return Err(ServiceError::internal("unexpected response to the settings query"));
        };
        let Some(setting) = all.get(name) else { return Ok(Default::default()) };
        Ok((serde_json::from_str(&setting.value.0).map_err(ServiceError::internal)?, setting.version))
    }

    pub(in crate::services) async fn write_setting(
        &self,
        request: RequestId,
        organisation: OrganisationId,
        name: &str,
        expected_version: Option<u64>,
        value: &(impl Serialize + Sync),
    ) -> Result<(), ServiceError> {
        let value = Some(Secret(serde_json::to_string(value).map_err(ServiceError::internal)?));
        let put = PutSetting { organisation, name: name.to_owned(), expected_version, value };
        self.cluster.directory(request, DirectoryCommand::PutSetting(put)).await?.outcome()?;
        Ok(())
    }

    pub(crate) async fn refunds_require_key(&self, organisation: OrganisationId) -> Result<bool, ServiceError> {
        Ok(self.cluster.settings(organisation).await?.get(REFUND_KEYS).is_some_and(|it| it.value.0 == "true"))
    }

    pub(crate) async fn set_refunds_require_key(
        &self,
        organisation: OrganisationId,
        is_required: bool,
    ) -> Result<(), ServiceError> {
        self.write_setting(RequestId(self.ids.draw()), organisation, REFUND_KEYS, None, &is_required).await
    }

    /// Stores the settings in which a new organisation differs from one of an earlier release.
    pub(in crate::services) async fn set_up_organisation(
        &self,
        id: OrganisationId,
    ) -> Result<OrganisationId, ServiceError> {
        if self.cluster.level().await? < Some(REFUND_KEYS_LEVEL) {
            return Ok(id);
        }
        match self.write_setting(step(RequestId(id.0.into()), REFUND_KEYS), id, REFUND_KEYS, Some(0), &true).await {
            Err(error) if error.code() != Code::VersionMismatch => Err(error),
            _ => Ok(id),
        }
    }
}
