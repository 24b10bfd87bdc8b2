//! Private settings of an organisation, as JSON, and those for refunds without an idempotency key.

use super::service::Context;
use crate::common::cluster_level::Feature;
use crate::common::error::ServiceError;
use crate::common::idempotency::step;
use serde::Serialize;
use serde::de::DeserializeOwned;
use vestibule_api::Code;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    DirectoryAnswer, DirectoryCommand, DirectoryQuery, OrganisationId, PutSetting, RequestId, Secret,
};

const REFUND_KEYS: &str = "refunds-require-key";
const REFUSES_DUPLICATES: &str = "refunds-refuse-duplicates";

/// What an organisation does with a refund that has no idempotency key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeylessRefunds {
    /// A retry pays again, as in version 0.4.0.
    Accepted,
    AcceptedUnlessRepeated,
    Refused,
}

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

    pub(crate) async fn keyless_refunds(&self, organisation: OrganisationId) -> Result<KeylessRefunds, ServiceError> {
        let settings = self.cluster.settings(organisation).await?;
        let is_on = |name| settings.get(name).is_some_and(|it| it.value.0 == "true");
        if is_on(REFUND_KEYS) {
            return Ok(KeylessRefunds::Refused);
        }
        if is_on(REFUSES_DUPLICATES) {
            return Ok(KeylessRefunds::AcceptedUnlessRepeated);
        }
        Ok(KeylessRefunds::Accepted)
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
        let setting = if self.level.supports(Feature::RefundOnce).await? {
            REFUSES_DUPLICATES
        } else if self.level.is_known_to_support(Feature::RefundKeys) {
            // A gateway of version 0.5.0 may still run, and it would let a retry pay twice.
            REFUND_KEYS
        } else {
            return Ok(id);
        };
        match self.write_setting(step(RequestId(id.0.into()), setting), id, setting, Some(0), &true).await {
            Err(error) if error.code() != Code::VersionMismatch => Err(error),
            _ => Ok(id),
        }
    }
}
