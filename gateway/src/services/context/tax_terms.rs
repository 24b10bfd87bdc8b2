//! An organisation's tax terms. They are stored in its settings, and each showtime needs a copy to issue receipts.

use super::service::Context;
use crate::common::error::ServiceError;
use serde::{Deserialize, Serialize};
use vestibule_engine::{GetSettings, OrganisationId, PostalAddress, TaxTerms};

/// The name of the setting, whose value is JSON.
pub(in crate::services) const TAX_SETTING: &str = "tax";

/// An organisation's tax settings. Older releases read the same JSON as its [`TaxTerms`].
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct OrganisationTax {
    #[serde(flatten)]
    pub(crate) terms: TaxTerms,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) exemption_note: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) postal_address: Option<PostalAddress>,
}

impl Context {
    pub(in crate::services) async fn organisation_tax_terms(
        &self,
        organisation: OrganisationId,
    ) -> Result<Option<OrganisationTax>, ServiceError> {
        let setting = self.cluster.read(GetSettings(organisation)).await?.remove(TAX_SETTING);
        setting.map(|it| serde_json::from_str(&it.value.0).map_err(ServiceError::internal)).transpose()
    }
}
