//! Applies settings of one date to other dates of its event, after a preview.

use super::batches::{BATCH_LEN, Change, Completion, JOB_DATES_MAX, run_long_change_until};
use super::copy_settings::fingerprint_values;
use super::date_settings::{CONCURRENCY, DateSettings};
use super::differences::{Comparison, Difference, Fact, Facts};
use super::omitted_dates::OmittedDates;
use super::service::SalesService;
use super::settings::Setting;
use crate::common::audit_values::MASK;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::{audit_notes, effects};
use crate::services::context::Context;
use crate::services::context::jobs::{LongChange, SettingsCopy, Task, job_number};
use crate::tokens::Caller;
use futures::{StreamExt, stream};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tokio::time::{Instant, timeout_at};
use vestibule_api::convert::time::time_text;
use vestibule_api::rights::Scope;
use vestibule_engine::{JobOption, Refusal, RequestId, SeatId, ShowtimeId, fingerprint};
use vestibule_web::{Language, Words};

/// The most dates that one preview compares. A job can name them and their source.
pub(crate) const PREVIEWED_MAX: usize = JOB_DATES_MAX - 1;

/// Settings to apply to other dates.
pub(crate) struct CopyRequest {
    /// The version of each setting in the preview.
    pub(crate) versions: BTreeMap<String, String>,
    /// The dates that the preview has compared.
    pub(crate) previewed: Vec<ShowtimeId>,
    pub(crate) targets: Targets,
    /// When a change of many dates continues without its request.
    pub(crate) deadline: Instant,
}

/// The dates that get the settings.
pub(crate) enum Targets {
    /// Some of the previewed dates.
    Chosen(BTreeSet<ShowtimeId>),
    /// All other current dates of the event.
    All,
}

impl Targets {
    fn contains(&self, id: ShowtimeId) -> bool {
        match self {
            Self::Chosen(ids) => ids.contains(&id),
            Self::All => true,
        }
    }
}

/// The result of a [`CopyRequest`].
pub(crate) enum CopyResult {
    /// With the chosen settings that still differ on a previewed target.
    Finished(Vec<DifferingSetting>),
    Running,
}

/// What has become of an event's latest change of many dates.
pub(crate) struct CopyStatus {
    pub(crate) is_running: bool,
    pub(crate) omitted: OmittedDates,
}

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

impl Fact {
    /// A setting's value as text, for the API and the audit log.
    pub(crate) fn describe_all(facts: &Facts, describe_seats: impl Fn(&[SeatId]) -> String) -> String {
        let parts = facts.iter().map(|(label, fact)| {
            let value = match fact {
                Self::Text(text) => text.clone(),
                Self::Number(number) => number.to_string(),
                Self::Money(it) => format!("{} {}", it.amount, it.currency),
                Self::Time(at) => time_text(*at),
                Self::Span(span) => format!("{} s", span.0 / 1_000),
                Self::Flag(is_on) => is_on.to_string(),
                Self::Word(key) => Words::of(Language::English).word(key),
                Self::Seats(seats) => describe_seats(seats),
            };
            if label.is_empty() { value } else { format!("{label}: {value}") }
        });
        Vec::from_iter(parts).join(", ")
    }
}

/// The audit log masks the shared code, and only counts seats.
fn describe_facts(setting: &str, facts: &Facts) -> String {
    let mut facts = facts.clone();
    for (_, fact) in &mut facts {
        if setting == Setting::SharedCode.name()
            && let Fact::Text(code) = fact
        {
            MASK.clone_into(code);
        }
    }
    Fact::describe_all(&facts, |seats| format!("{} seats", seats.len()))
}

/// Compares the dates of an event, and copies settings between them.
pub(crate) struct OtherDatesService {
    ctx: Arc<Context>,
    sales: Arc<SalesService>,
}

impl OtherDatesService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, sales: &Arc<SalesService>) -> Self {
        Self { ctx: Arc::clone(ctx), sales: Arc::clone(sales) }
    }

    /// The event's other current dates, earliest first.
    pub(crate) async fn list_dates(&self, caller: Caller, id: ShowtimeId) -> Result<Vec<ShowtimeId>, ServiceError> {
        let (_, event) = self.sales.reload_own_showtime(caller, id).await?;
        Ok(event.other_dates(id, self.ctx.clock.now()).map(|it| it.showtime).collect())
    }

    /// The settings in which some of the [other dates](Self::other_dates) differ from this one.
    pub(crate) async fn list_differences(
        &self,
        caller: Caller,
        id: ShowtimeId,
        previewed: &[ShowtimeId],
    ) -> Result<Vec<DifferingSetting>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        let cluster = self.ctx.cluster.with_read_barrier();
        let read = |id| DateSettings::read_through(&self.ctx, &cluster, id);
        let source = read(id).await?;
        let is_allowed = |setting, _: &str| setting != Setting::Tax || caller.require_scope(Scope::Money).is_ok();
        let mut dates = stream::iter(previewed.to_vec()).map(read).buffered(CONCURRENCY);
        let mut all = Vec::new();
        let mut positions = BTreeMap::new();
        while let Some(date) = dates.next().await.transpose()? {
            for it in Comparison::new(&source, &date, self.ctx.clock.now(), &is_allowed).differences {
                let index = *positions.entry(it.name.clone()).or_insert_with(|| {
                    all.push(DifferingSetting { name: it.name.clone(), dates: Vec::new() });
                    all.len() - 1
                });
                all[index].dates.push((date.record.showtime, it));
            }
        }
        Ok(all)
    }

    pub(crate) async fn get_copy_status(&self, caller: Caller, id: ShowtimeId) -> Result<CopyStatus, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let organisation = showtime.info.organisation;
        let event = showtime.info.event;
        let changes = Change::group(self.ctx.jobs_of(organisation).await?);
        let is_running =
            changes.iter().any(|it| matches!(&it.long, Some(LongChange::Settings(it)) if it.event == event));
        Ok(CopyStatus { is_running, omitted: OmittedDates::read(&self.ctx, organisation, event).await? })
    }

    /// Applies settings, unless one of their previewed values has changed.
    pub(crate) async fn apply_to_dates(
        &self,
        caller: Caller,
        id: ShowtimeId,
        request: &CopyRequest,
    ) -> Result<CopyResult, ServiceError> {
        let CopyRequest { previewed, targets, deadline, .. } = request;
        let organisation = caller.organiser()?.organisation()?;
        let mut dates = self.list_dates(caller, id).await?;
        check_dates(request, &dates)?;
        dates.retain(|&it| targets.contains(it));
        dates.push(id);
        // A date skips the changes of an earlier job once it has a later job's changes of the same kind.
        let earlier = timeout_at(*deadline, effects::track(self.sales.finish_jobs_of(organisation, &dates)));
        earlier.await.map_err(|_| Refusal::InUse)?.0?;

        // If the source changes after this, either the comparison or the batches notice it.
        let source = DateSettings::read(&self.ctx, id).await?;
        let settings = self.list_differences(caller, id, previewed).await?;
        let Pending { names, ids } = Pending::of(request, &settings)?;
        if names.is_empty() {
            return Ok(CopyResult::Finished(self.list_remaining(caller, id, request).await?));
        }
        let is_for_all_dates = matches!(targets, Targets::All);
        let is_long = is_for_all_dates || ids.len() > BATCH_LEN;
        audit_notes::change("copied", "", Vec::from_iter(names.iter().map(String::as_str)).join(", ").as_str());
        for DifferingSetting { name, dates } in settings.iter().filter(|it| names.contains(&it.name)) {
            for (_, it) in dates.iter().filter(|(date, it)| it.is_possible && ids.contains(date)) {
                audit_notes::copied(name, &describe_facts(name, &it.current), &describe_facts(name, &it.new));
            }
        }
        let event = source.record.event;
        let task = if is_long {
            let values = fingerprint_values(&self.ctx, &source, &names);
            Task::Split(LongChange::Settings(SettingsCopy { event, source: id, names, values, is_for_all_dates }))
        } else {
            Task::CopySettings(id, names)
        };
        // The source is one of the job's showtimes, so that a change to it finishes the job first.
        let begin = task.begin(organisation, None, [id].into_iter().chain(ids).map(JobOption::Showtime).collect())?;
        let begun = self.ctx.begin_job(RequestId(self.ctx.ids.draw()), begin).await?;
        let number = job_number(begun)?;
        // If this fails, staff still see the omissions of the previous change.
        let _ = OmittedDates::none(event, number).store(&self.ctx, organisation).await;
        if !is_long {
            self.sales.finish_jobs_of(organisation, &[id]).await?;
            return Ok(CopyResult::Finished(self.list_remaining(caller, id, request).await?));
        }
        if run_long_change_until(&self.ctx, organisation, number, *deadline).await == Completion::Running {
            return Ok(CopyResult::Running);
        }
        match timeout_at(*deadline, self.list_remaining(caller, id, request)).await {
            Ok(left) => Ok(CopyResult::Finished(left?)),
            Err(_) => Ok(CopyResult::Running),
        }
    }

    /// The chosen settings that still differ on a previewed target.
    async fn list_remaining(
        &self,
        caller: Caller,
        id: ShowtimeId,
        request: &CopyRequest,
    ) -> Result<Vec<DifferingSetting>, ServiceError> {
        let mut left = self.list_differences(caller, id, &request.previewed).await?;
        left.retain(|it| {
            request.versions.contains_key(&it.name) && it.dates.iter().any(|(date, _)| request.targets.contains(*date))
        });
        Ok(left)
    }
}

fn check_dates(request: &CopyRequest, others: &[ShowtimeId]) -> Result<(), ServiceError> {
    let refuse = |reason| Err(out_of_bounds("showtimeIds", reason));
    let others = BTreeSet::from_iter(others);
    let chosen = match &request.targets {
        Targets::Chosen(ids) => Vec::from_iter(ids),
        Targets::All => Vec::new(),
    };
    if request.previewed.len() > PREVIEWED_MAX {
        return refuse(format!("a preview has at most {PREVIEWED_MAX} dates"));
    }
    if let Some(id) = request.previewed.iter().chain(chosen.iter().copied()).find(|id| !others.contains(id)) {
        return refuse(format!("{id} is not another current date of this event"));
    }
    match chosen.into_iter().find(|id| !request.previewed.contains(id)) {
        Some(id) => refuse(format!("{id} is on another page of the differences: send that page's cursor and limit")),
        None => Ok(()),
    }
}

/// What a request has to change.
struct Pending {
    names: BTreeSet<String>,
    /// The previewed dates that can get one of these settings.
    ids: BTreeSet<ShowtimeId>,
}

impl Pending {
    fn of(request: &CopyRequest, settings: &[DifferingSetting]) -> Result<Self, ServiceError> {
        let is_for_all_dates = matches!(request.targets, Targets::All);
        let mut pending = Self { names: BTreeSet::new(), ids: BTreeSet::new() };
        for setting in settings {
            let Some(seen) = request.versions.get(&setting.name) else { continue };
            let possible = setting.dates.iter().filter(|(id, it)| request.targets.contains(*id) && it.is_possible);
            let ids: Vec<_> = possible.map(|(id, _)| *id).collect();
            if ids.is_empty() && !is_for_all_dates {
                continue;
            }
            if *seen != setting.version() {
                return Err(ServiceError::ShowtimeChanged);
            }
            pending.ids.extend(ids);
            pending.names.insert(setting.name.clone());
        }
        // A setting that no longer differs in the preview may still differ on later dates.
        if is_for_all_dates && pending.names.len() < request.versions.len() {
            return Err(ServiceError::ShowtimeChanged);
        }
        Ok(pending)
    }
}
