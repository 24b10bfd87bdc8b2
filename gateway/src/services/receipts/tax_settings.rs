//! Saves an organisation's tax terms, and copies them to its current showtimes.

use super::party::parse_party;
use super::service::{CONCURRENCY, ReceiptService};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::tax_terms::TAX_SETTING;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use vestibule_cluster::CallError;
use vestibule_engine::{
    BillingAddress, DirectoryCommand, Level, Millis, OrganisationId, PutSetting, Secret, ShowtimeRecord, ShowtimeState,
    TaxTerms,
};

/// The first level that issues receipts.
const RECEIPTS_LEVEL: Level = 4;
/// How long after its start a showtime still gets new terms. The counter sells during shows, which may last for days.
const CURRENT_AFTER_START: Millis = Millis::from_secs(14 * 86_400);

pub(crate) struct TaxSettings {
    pub(crate) terms: Option<TaxTerms>,
    /// The current showtimes that have other terms or did not answer, soonest first.
    pub(crate) behind: Vec<ShowtimeRecord>,
}

impl ReceiptService {
    /// Whether the cluster's level allows tax terms.
    pub(crate) async fn is_tax_supported(&self) -> Result<bool, ServiceError> {
        Ok(self.ctx.cluster.level().await? >= Some(RECEIPTS_LEVEL))
    }

    pub(crate) async fn get_tax_terms(&self, caller: Caller) -> Result<Option<TaxTerms>, ServiceError> {
        self.ctx.organisation_tax_terms(caller.organiser()?.organisation()?).await
    }

    pub(crate) async fn get_tax_settings(&self, caller: Caller) -> Result<TaxSettings, ServiceError> {
        self.compare_showtimes(caller.organiser()?.organisation()?, false).await
    }

    /// Stores the terms and copies them. A showtime that cannot be updated is listed, and a repetition updates it.
    pub(crate) async fn set_tax_terms(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        terms: TaxTerms,
    ) -> Result<WriteResult<TaxSettings>, ServiceError> {
        let organiser = caller.organiser()?;
        let organisation = organiser.organisation()?;
        let value = Some(Secret(serde_json::to_string(&parse_terms(terms)?).map_err(ServiceError::internal)?));
        if !self.is_tax_supported().await? {
            return Err(CallError::Upgrading.into());
        }
        let setting = PutSetting { organisation, name: TAX_SETTING.to_owned(), expected_version: None, value };
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let applied = self.ctx.cluster.directory(request, DirectoryCommand::PutSetting(setting)).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        // The terms are read again, so that a replayed request does not copy terms that have since been replaced.
        let settings = self.compare_showtimes(organisation, true).await?;
        Ok(written.map(|()| settings))
    }

    async fn compare_showtimes(
        &self,
        organisation: OrganisationId,
        updates: bool,
    ) -> Result<TaxSettings, ServiceError> {
        let Some(terms) = self.ctx.organisation_tax_terms(organisation).await? else {
            return Ok(TaxSettings { terms: None, behind: Vec::new() });
        };
        let events = stream::iter(self.ctx.read_organisation_events(organisation).await?);
        let mut records: Vec<ShowtimeRecord> =
            events.map(|event| self.ctx.read_showtimes(event)).buffered(CONCURRENCY).try_concat().await?;
        let now = self.ctx.clock.now();
        records.retain(|it| it.state == ShowtimeState::Active && it.starts_at + CURRENT_AFTER_START > now);
        records.sort_by_key(|it| it.starts_at);
        let checks = stream::iter(records).map(|record| self.if_behind(record, &terms, updates));
        let behind = checks.buffered(CONCURRENCY).filter_map(std::future::ready).collect().await;
        Ok(TaxSettings { terms: Some(terms), behind })
    }

    async fn if_behind(&self, record: ShowtimeRecord, terms: &TaxTerms, updates: bool) -> Option<ShowtimeRecord> {
        let is_current = if updates {
            self.ctx.set_showtime_tax_terms(record.showtime, terms.clone()).await.is_ok()
        } else {
            self.ctx.cluster.pricing_options(record.showtime).await.is_ok_and(|it| it.tax.as_ref() == Some(terms))
        };
        (!is_current).then_some(record)
    }
}

/// The directory does not validate settings, so this must refuse everything that a shard would refuse.
fn parse_terms(TaxTerms { seller, address, tax_id, prefix, rate }: TaxTerms) -> Result<TaxTerms, ServiceError> {
    let party = parse_party("seller", &BillingAddress { name: seller, address, tax_id })?;
    let prefix = prefix.trim().to_ascii_uppercase();
    if !(1..=10).contains(&prefix.len()) || !prefix.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(out_of_bounds("prefix", "expected 1 to 10 letters from A to Z or digits"));
    }
    Ok(TaxTerms { seller: party.name, address: party.address, tax_id: party.tax_id, prefix, rate })
}
