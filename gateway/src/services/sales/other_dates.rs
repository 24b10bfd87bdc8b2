//! Applies settings of one date to other dates of its event, after a preview.

use super::date_settings::DateSettings;
use super::differences::{Comparison, Difference, Wanted};
use super::runs::RunService;
use super::settings::Setting;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::{audit_notes, effects};
use crate::services::context::jobs::{Task, job_number};
use crate::tokens::Caller;
use futures::{StreamExt, stream};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::rights::Scope;
use vestibule_cluster::CallError;
use vestibule_engine::{JobOption, RequestId, ShowtimeId, fingerprint};

const CONCURRENCY: usize = 8;
/// A job names at most 1,000 showtimes.
const DATES_MAX: usize = 999;

/// One setting, and the dates that differ in it.
pub(crate) struct DifferingSetting {
    pub(crate) name: String,
    pub(crate) dates: Vec<(ShowtimeId, Difference)>,
}

impl DifferingSetting {
    /// Changes whenever one of the previewed values does.
    pub(crate) fn version(&self) -> String {
        let values: Vec<_> = self.dates.iter().map(|(id, it)| (id, &it.current, &it.new)).collect();
        format!("{:016x}", fingerprint(&[format!("{values:?}").as_bytes()]) as u64)
    }
}

impl RunService {
    /// The settings in which the event's other current dates differ from this one.
    pub(crate) async fn list_differences(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<Vec<DifferingSetting>, ServiceError> {
        let others = self.other_dates(caller, id).await?;
        let source = DateSettings::read(&self.ctx, id).await?;
        let is_allowed = |setting, _: &str| setting != Setting::Tax || caller.require_scope(Scope::Money).is_ok();
        let wanted = Wanted { includes: &is_allowed, is_new: false };
        let mut dates = stream::iter(others).map(|id| DateSettings::read(&self.ctx, id)).buffered(CONCURRENCY);
        let mut all = Vec::new();
        let mut positions = BTreeMap::new();
        while let Some(date) = dates.next().await.transpose()? {
            for it in Comparison::new(&source, &date, self.ctx.clock.now(), &wanted).differences {
                let index = *positions.entry(it.name.clone()).or_insert_with(|| {
                    all.push(DifferingSetting { name: it.name.clone(), dates: Vec::new() });
                    all.len() - 1
                });
                all[index].dates.push((date.record.showtime, it));
            }
        }
        Ok(all)
    }

    async fn other_dates(&self, caller: Caller, id: ShowtimeId) -> Result<Vec<ShowtimeId>, ServiceError> {
        let (_, event) = self.sales.reload_own_showtime(caller, id).await?;
        Ok(event.other_dates(id, self.ctx.clock.now()).map(|it| it.showtime).take(DATES_MAX).collect())
    }

    /// Applies settings, each given with its version from the preview. Returns those that still differ on these dates.
    pub(crate) async fn apply_to_dates(
        &self,
        caller: Caller,
        id: ShowtimeId,
        versions: &BTreeMap<String, String>,
        dates: &BTreeSet<ShowtimeId>,
    ) -> Result<Vec<DifferingSetting>, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let others = self.other_dates(caller, id).await?;
        if let Some(other) = dates.iter().find(|it| !others.contains(it)) {
            return Err(out_of_bounds("showtimeIds", format!("{other} is not another current date of this event")));
        }
        // A date skips the changes of an earlier job once it has a later job's changes of the same kind.
        effects::track(self.sales.finish_jobs_of(organisation, &Vec::from_iter(dates.iter().copied()))).await.0?;
        let mut names = BTreeSet::new();
        let mut ids = BTreeSet::from([id]);
        for setting in self.list_differences(caller, id).await? {
            let pending = Vec::from_iter(
                setting.dates.iter().filter(|it| dates.contains(&it.0) && it.1.is_possible).map(|it| it.0),
            );
            let Some(seen) = versions.get(&setting.name).filter(|_| !pending.is_empty()) else { continue };
            if *seen != setting.version() {
                return Err(ServiceError::ShowtimeChanged);
            }
            ids.extend(pending);
            names.insert(setting.name);
        }
        if !names.is_empty() {
            audit_notes::change("copied", "", Vec::from_iter(names.iter().map(String::as_str)).join(", ").as_str());
            // The source is one of the job's showtimes, so that a change to it finishes the job first.
            let begin = Task::CopySettings(id, names).begin(
                organisation,
                None,
                ids.into_iter().map(JobOption::Showtime).collect(),
            )?;
            job_number(self.ctx.begin_job(RequestId(self.ctx.ids.draw()), begin).await?.ok_or(CallError::Upgrading)?)?;
            self.sales.finish_jobs_of(organisation, &[id]).await?;
        }
        let mut left = self.list_differences(caller, id).await?;
        left.retain(|it| versions.contains_key(&it.name) && it.dates.iter().any(|date| dates.contains(&date.0)));
        Ok(left)
    }
}
