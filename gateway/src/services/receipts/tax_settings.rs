//! Saves an organisation's tax terms, and copies them to its current showtimes.

use super::party::parse_party;
use super::service::{CONCURRENCY, ReceiptService};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::jobs::{Fence, Task, require_applied};
use crate::services::context::tax_terms::TAX_SETTING;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use vestibule_cluster::CallError;
use vestibule_engine::{
    BillingAddress, FirstCommand, Job, Level, Millis, OrganisationId, PutSetting, Secret, ShowtimeChange,
    ShowtimeRecord, ShowtimeState, TaxTerms,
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
        self.compare_showtimes(caller.organiser()?.organisation()?, None).await
    }

    /// Stores the terms and copies them. A showtime that cannot be updated is listed, and its job updates it later.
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
        let first = FirstCommand::PutSetting(setting);
        let begun = self
            .ctx
            .begin_job(request, Task::CopyTaxTerms.begin(organisation, Some(first.clone()), Vec::new())?)
            .await?;
        let has_job = begun.is_some();
        let applied = match begun {
            Some(applied) => applied,
            None => self.ctx.cluster.directory(request, first.to_command()).await?,
        };
        let written = applied.into_write_result(None, |_| Ok(()))?;
        let mut jobs = self.ctx.jobs_of(organisation).await?;
        jobs.retain(|job| matches!(Task::of(job), Ok(Task::CopyTaxTerms)));
        // The newest job does all that the others have left.
        for older in jobs.iter().rev().skip(1) {
            self.ctx.finish_job(organisation, older.number).await;
        }
        let settings = match jobs.last() {
            Some(job) => self.run_job(job).await?,
            None => self.compare_showtimes(organisation, (!has_job).then_some(Fence::Request(request))).await?,
        };
        Ok(written.map(|()| settings))
    }

    /// Copies the organisation's current terms, and deletes the job once no showtime is behind.
    pub(in crate::services) async fn run_job(&self, job: &Job) -> Result<TaxSettings, ServiceError> {
        let settings = self.compare_showtimes(job.organisation, Some(Fence::Job(job.number))).await?;
        if settings.behind.is_empty() {
            self.ctx.finish_job(job.organisation, job.number).await;
        }
        Ok(settings)
    }

    /// With a fence, this also updates the showtimes, including those that are being published.
    async fn compare_showtimes(
        &self,
        organisation: OrganisationId,
        update: Option<Fence>,
    ) -> Result<TaxSettings, ServiceError> {
        let Some(terms) = self.ctx.organisation_tax_terms(organisation).await? else {
            return Ok(TaxSettings { terms: None, behind: Vec::new() });
        };
        let events = stream::iter(self.ctx.read_organisation_events(organisation).await?);
        let mut records: Vec<ShowtimeRecord> =
            events.map(|event| self.ctx.read_showtimes(event)).buffered(CONCURRENCY).try_concat().await?;
        let now = self.ctx.clock.now();
        records.retain(|it| {
            it.state == ShowtimeState::Active || it.state == ShowtimeState::Provisioning && update.is_some()
        });
        records.retain(|it| it.starts_at + CURRENT_AFTER_START > now);
        records.sort_by_key(|it| it.starts_at);
        let checks = stream::iter(records).map(|record| self.if_behind(record, &terms, update));
        let behind = checks.buffered(CONCURRENCY).filter_map(std::future::ready).collect().await;
        Ok(TaxSettings { terms: Some(terms), behind })
    }

    async fn if_behind(
        &self,
        record: ShowtimeRecord,
        terms: &TaxTerms,
        update: Option<Fence>,
    ) -> Option<ShowtimeRecord> {
        let is_current = if let Some(fence) = update {
            let change = vec![ShowtimeChange::TaxTerms(Box::new(terms.clone()))];
            let applied = self.ctx.apply_changes(fence, record.showtime, change).await.and_then(require_applied);
            // A showtime that its shard does not have yet gets the terms from its publication.
            applied.err().is_none_or(|error| error.is_not_found())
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
