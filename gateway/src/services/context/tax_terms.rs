//! An organisation's tax terms. They are stored in its settings, and each showtime needs a copy to issue receipts.

use super::service::Context;
use crate::common::error::ServiceError;
use vestibule_engine::{OrganisationId, TaxTerms};

/// The name of the setting, whose value is JSON.
pub(in crate::services) const TAX_SETTING: &str = "tax";

impl Context {
    pub(in crate::services) async fn organisation_tax_terms(
        &self,
        organisation: OrganisationId,
    ) -> Result<Option<TaxTerms>, ServiceError> {
        let setting = self.cluster.settings(organisation).await?.remove(TAX_SETTING);
        setting.map(|it| serde_json::from_str(&it.value.0).map_err(ServiceError::internal)).transpose()
    }
}
