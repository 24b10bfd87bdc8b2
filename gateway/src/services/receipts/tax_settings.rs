//! Saves an organisation's tax terms, and copies them to its current showtimes.

use super::party::{drop_echoed_fields, parse_party, parse_postal_address};
use super::service::{CONCURRENCY, ReceiptService};
use crate::common::audit_values::{AuditValues, note_changes};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_line;
use crate::services::context::jobs::{DocumentScope, Task, require_applied};
use crate::services::context::settings_notes::note_settings;
use crate::services::context::tax_terms::{OrganisationTax, TAX_SETTING};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::BTreeSet;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BillingAddress, EXEMPTION_NOTE_LEN_MAX, FirstCommand, GetPricingOptions, GetTaxGaps, InGroup, Job, Millis,
    OrganisationId, Patch, PutSetting, Secret, SettingValue, SettingsChange, ShowtimeChange, ShowtimeId,
    ShowtimeRecord, ShowtimeState, TaxGapFilter, TaxRate, TaxTerms,
};

/// How long after its start a showtime still gets new terms. The counter sells during shows, which may last for days.
const CURRENT_AFTER_START: Millis = Millis::from_secs(14 * 86_400);

pub(crate) struct TaxSettings {
    pub(crate) terms: Option<OrganisationTax>,
    /// The current showtimes that have other terms or did not answer, soonest first.
    pub(crate) behind: Vec<ShowtimeRecord>,
    /// The fields that a valid invoice needs and the terms lack.
    pub(crate) missing: Vec<&'static str>,
}

impl ReceiptService {
    /// The terms, and their version.
    pub(crate) async fn get_tax_terms(&self, caller: Caller) -> Result<(Option<OrganisationTax>, u64), ServiceError> {
        self.ctx.read_setting(caller.organiser()?.organisation()?, TAX_SETTING, Consistency::Linearizable).await
    }

    pub(crate) async fn get_tax_settings(&self, caller: Caller) -> Result<TaxSettings, ServiceError> {
        self.compare_showtimes(caller.organiser()?.organisation()?, None).await
    }

    /// Stores the terms and copies them. A showtime that cannot be updated is listed, and its job updates it later.
    /// Fails if `expected_version` does not match.
    pub(crate) async fn set_tax_terms(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        expected_version: Option<u64>,
        mut terms: OrganisationTax,
    ) -> Result<WriteResult<TaxSettings>, ServiceError> {
        let organiser = caller.organiser()?;
        let organisation = organiser.organisation()?;
        let before = self.ctx.organisation_tax_terms(organisation).await?;
        drop_echoed_fields(
            &mut terms.postal_address,
            before.as_ref().and_then(|it| it.postal_address.as_ref()),
            &terms.terms.address,
        );
        let note = terms.exemption_note.trim().to_owned();
        let terms = parse_terms(terms)?;
        note_changes(before.as_ref(), Some(&terms), describe_terms);
        let value = Some(Secret(serde_json::to_string(&terms).map_err(ServiceError::internal)?));
        if before.is_some_and(|before| before.exemption_note != note) {
            self.ctx.freeze_documents(organisation, DocumentScope::Organisation).await?;
        }
        let setting = PutSetting { organisation, name: TAX_SETTING.to_owned(), expected_version, value };
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let first = FirstCommand::PutSetting(setting);
        let applied =
            self.ctx.begin_job(request, Task::CopyTaxTerms.begin(organisation, Some(first), Vec::new())?).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        let mut jobs = self.ctx.jobs_of(organisation).await?;
        jobs.retain(|job| matches!(Task::of(job), Ok(Task::CopyTaxTerms)));
        // The newest job does all that the others have left.
        for older in jobs.iter().rev().skip(1) {
            self.ctx.finish_job(organisation, older.number).await;
        }
        let settings = match jobs.last() {
            Some(job) => self.run_job(job).await?,
            None => self.compare_showtimes(organisation, None).await?,
        };
        Ok(written.map(|()| settings))
    }

    /// Copies the organisation's current terms, and deletes the job once no showtime is behind.
    pub(in crate::services) async fn run_job(&self, job: &Job) -> Result<TaxSettings, ServiceError> {
        let settings = self.compare_showtimes(job.organisation, Some(job.number)).await?;
        if settings.behind.is_empty() {
            self.ctx.finish_job(job.organisation, job.number).await;
        }
        Ok(settings)
    }

    /// With the number of a job, this also updates the showtimes, including those that are being published.
    async fn compare_showtimes(
        &self,
        organisation: OrganisationId,
        update: Option<u64>,
    ) -> Result<TaxSettings, ServiceError> {
        let Some(terms) = self.ctx.organisation_tax_terms(organisation).await? else {
            return Ok(TaxSettings { terms: None, behind: Vec::new(), missing: Vec::new() });
        };
        let gaps = if update.is_none() { self.find_tax_gaps(organisation, &terms).await } else { None };
        let mut records = Vec::new();
        if gaps.as_ref().is_none_or(|gaps| !gaps.is_empty()) {
            let events = stream::iter(self.ctx.read_organisation_events(organisation).await?);
            records = events.map(|event| self.ctx.read_showtimes(event)).buffered(CONCURRENCY).try_concat().await?;
        }
        records.retain(|it: &ShowtimeRecord| gaps.as_ref().is_none_or(|gaps| gaps.contains(&it.showtime)));
        let now = self.ctx.clock.now();
        records.retain(|it| {
            it.state == ShowtimeState::Active || it.state == ShowtimeState::Provisioning && update.is_some()
        });
        records.retain(|it| it.starts_at + CURRENT_AFTER_START > now);
        records.sort_by_key(|it| it.starts_at);
        let checks = stream::iter(records).map(|record| self.compare_showtime(record, &terms, update));
        let checks: Vec<_> = checks.buffered(CONCURRENCY).collect().await;
        let lacks_note = terms.exemption_note.is_empty() && (terms.terms.rate.0 == 0 || checks.iter().any(|it| it.1));
        let missing = [terms.terms.tax_id.is_empty().then_some("taxId"), lacks_note.then_some("exemptionNote")]
            .into_iter()
            .flatten()
            .collect();
        Ok(TaxSettings { terms: Some(terms), behind: checks.into_iter().filter_map(|it| it.0).collect(), missing })
    }

    /// The only showtimes that are worth comparing. `None` if a group cannot say, so that each showtime is asked.
    async fn find_tax_gaps(&self, organisation: OrganisationId, tax: &OrganisationTax) -> Option<BTreeSet<ShowtimeId>> {
        let filter =
            TaxGapFilter { organisation, terms: tax.terms.clone(), includes_exempt: tax.exemption_note.is_empty() };
        let mut gaps = BTreeSet::new();
        for group in self.ctx.organisation_groups(organisation).await.ok()? {
            gaps.extend(self.ctx.cluster.read(InGroup(group, GetTaxGaps(Box::new(filter.clone())))).await.ok()?);
        }
        Some(gaps)
    }

    /// Returns the showtime if it lacks the terms, and whether it sells a ticket type at rate 0. With `update`, it first gets
    /// the terms.
    async fn compare_showtime(
        &self,
        record: ShowtimeRecord,
        tax: &OrganisationTax,
        update: Option<u64>,
    ) -> (Option<ShowtimeRecord>, bool) {
        let options = self.ctx.cluster.read(GetPricingOptions(record.showtime)).await.unwrap_or_default();
        let is_current = if let Some(job) = update {
            let applied = async {
                let details = ShowtimeChange::DocumentDetails(self.ctx.document_details(&record, Some(tax)).await?);
                require_applied(
                    self.ctx
                        .apply_changes(
                            job,
                            record.showtime,
                            vec![details, ShowtimeChange::TaxTerms(Box::new(tax.terms.clone()))],
                        )
                        .await?,
                )
            };
            // A showtime that its shard does not have yet gets the terms from its publication.
            applied.await.err().is_none_or(|error| error.is_not_found())
        } else {
            options.tax.as_ref() == Some(&tax.terms)
        };
        (
            (!is_current).then_some(record),
            options.types.iter().any(|it| !it.is_retired && it.tax_rate == Some(TaxRate(0))),
        )
    }

    /// Changes a showtime's own rate, its exemption note, or both.
    pub(crate) async fn patch_own_rate(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        mut patch: Patch<SettingValue>,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let removes_rate = patch.values.contains(&SettingValue::TaxRate(None));
        for value in &mut patch.values {
            if let SettingValue::ExemptionNote(note) = value {
                *note = parse_note(note)?;
                if removes_rate {
                    note.clear();
                }
            }
        }
        let before = self.ctx.read_settings(id).await?.settings;
        let after = Patch::new(patch.values.clone()).apply(&before)?;
        if after.tax_rate == Some(TaxRate(0)) && after.exemption_note.is_empty() {
            return Err(out_of_bounds("exemptionNote", "rate 0 requires the reason for the exemption"));
        }
        self.ctx.freeze_documents(showtime.info.organisation, DocumentScope::Event(showtime.info.event)).await?;
        note_settings(&showtime.queue(), &before, &after);
        self.ctx.change_settings(id, key.request_id(&*self.ctx.ids, caller.user), SettingsChange::Showtime(patch)).await
    }
}

fn describe_terms(values: &mut AuditValues, tax: &OrganisationTax) {
    // The text of the address is made from the postal address.
    let OrganisationTax { terms, exemption_note, postal_address: _ } = tax;
    let TaxTerms { seller, address, tax_id, prefix, rate } = terms;
    values.add("seller", seller);
    values.add("address", address);
    values.add("tax-id", tax_id);
    values.add("prefix", prefix);
    values.add("tax-rate", rate);
    values.add("exemption-note", exemption_note);
}

/// The directory does not validate settings, so this must refuse everything that a shard would refuse.
fn parse_terms(tax: OrganisationTax) -> Result<OrganisationTax, ServiceError> {
    let TaxTerms { seller, mut address, tax_id, prefix, rate } = tax.terms;
    let postal_address = parse_postal_address(tax.postal_address, &mut address)?;
    let party = parse_party("seller", &BillingAddress { name: seller, address, tax_id })?;
    let prefix = prefix.trim().to_ascii_uppercase();
    if !(1..=10).contains(&prefix.len()) || !prefix.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(out_of_bounds("prefix", "expected 1 to 10 letters from A to Z or digits"));
    }
    let terms = TaxTerms { seller: party.name, address: party.address, tax_id: party.tax_id, prefix, rate };
    Ok(OrganisationTax { terms, exemption_note: parse_note(&tax.exemption_note)?, postal_address })
}

fn parse_note(note: &str) -> Result<String, ServiceError> {
    check_line("exemptionNote", note)?;
    if note.chars().count() > EXEMPTION_NOTE_LEN_MAX {
        return Err(out_of_bounds("exemptionNote", format!("expected at most {EXEMPTION_NOTE_LEN_MAX} characters")));
    }
    Ok(note.trim().to_owned())
}
