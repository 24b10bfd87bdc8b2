//! An organisation's tax terms. They are stored in its settings, and each showtime needs a copy to issue receipts.

use super::service::Context;
use crate::common::error::ServiceError;
use vestibule_engine::{OrganisationId, SetTaxTerms, ShardCommand, ShowtimeId, ShowtimeRecord, TaxTerms};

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

    /// Idempotent.
    pub(in crate::services) async fn set_showtime_tax_terms(
        &self,
        showtime: ShowtimeId,
        terms: TaxTerms,
    ) -> Result<(), ServiceError> {
        let command = ShardCommand::SetTaxTerms(Box::new(SetTaxTerms { showtime, terms }));
        self.cluster.shard_idempotent(showtime.group(), command).await?.outcome()?;
        Ok(())
    }

    /// Gives a new showtime its organisation's tax terms, if there are any. Idempotent.
    pub(in crate::services) async fn init_tax_terms(&self, record: &ShowtimeRecord) -> Result<(), ServiceError> {
        match self.organisation_tax_terms(record.organisation).await? {
            Some(terms) => self.set_showtime_tax_terms(record.showtime, terms).await,
            None => Ok(()),
        }
    }
}
