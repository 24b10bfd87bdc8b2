//! Gives dates the settings of another.

use super::date_settings::{CONCURRENCY, DateSettings};
use super::differences::Comparison;
use super::omitted_dates::OmittedDates;
use crate::common::cluster_level::Feature;
use crate::common::error::ServiceError;
use crate::services::context::Context;
use crate::services::context::jobs::{RefusedChanges, SettingsCopy};
use futures::{StreamExt, stream};
use std::collections::BTreeSet;
use vestibule_engine::{Job, ShowtimeChange, ShowtimeId, fingerprint};

/// One step of a job. It compares the dates again, so a repeated step finds nothing to do.
pub(super) async fn copy_settings(
    ctx: &Context,
    job: u64,
    (from, to): (ShowtimeId, ShowtimeId),
    names: &BTreeSet<String>,
) -> Result<(), ServiceError> {
    let (source, target) = futures::try_join!(DateSettings::read(ctx, from), DateSettings::read(ctx, to))?;
    let is_wanted = |_, name: &str| names.contains(name);
    let changes = Comparison::new(&source, &target, ctx.clock.now(), &is_wanted).changes;
    apply_setting_changes(ctx, job, to, changes).await.map(drop)
}

/// Like [`Context::apply_changes`]. Until the cluster's level is raised, the shared code needs a command of its own.
pub(super) async fn apply_setting_changes(
    ctx: &Context,
    job: u64,
    id: ShowtimeId,
    mut changes: Vec<ShowtimeChange>,
) -> Result<RefusedChanges, ServiceError> {
    let mut refused = RefusedChanges::new();
    if let Some(index) = changes.iter().position(|it| matches!(it, ShowtimeChange::SharedCode(_)))
        && !ctx.level.supports(Feature::SettingsPatches).await?
        && let Some(command) = changes[index].to_command(id)
    {
        let change = changes.remove(index);
        let applied = ctx.cluster.shard_idempotent(id.group(), command).await?;
        refused.extend(applied.result.err().map(|refusal| (change, refusal)));
    }
    if !changes.is_empty() {
        refused.extend(ctx.apply_changes(job, id, changes).await?);
    }
    Ok(refused)
}

/// A fingerprint of a date's values of the named settings.
pub(super) fn fingerprint_values(ctx: &Context, date: &DateSettings, names: &BTreeSet<String>) -> u64 {
    let wanted = |_, name: &str| names.contains(name);
    let values = Comparison::new(date, date, ctx.clock.now(), &wanted).matching;
    fingerprint(&[format!("{values:?}").as_bytes()]) as u64
}

/// The steps of a batch for these of its dates. Records those that keep another value.
pub(super) async fn copy_to_batch(
    ctx: &Context,
    job: &Job,
    change: u64,
    copy: &SettingsCopy,
    ids: &[ShowtimeId],
) -> Result<(), ServiceError> {
    let cluster = &ctx.cluster.with_read_barrier();
    let source = DateSettings::read_through(ctx, cluster, copy.source).await?;
    let is_as_previewed = fingerprint_values(ctx, &source, &copy.names) == copy.values;
    let wanted = |_, name: &str| copy.names.contains(name);
    let source = &source;
    let wanted = &wanted;
    let copy_to = move |id: ShowtimeId| async move {
        let target = DateSettings::read_through(ctx, cluster, id).await?;
        let Comparison { differences, changes, .. } = Comparison::new(source, &target, ctx.clock.now(), wanted);
        let mut is_complete = differences.iter().all(|it| is_as_previewed && it.is_possible);
        if is_as_previewed {
            is_complete &= apply_setting_changes(ctx, job.number, id, changes).await?.is_empty();
        }
        Ok::<_, ServiceError>((!is_complete).then_some(id))
    };
    let results: Vec<_> = stream::iter(ids.to_vec()).map(copy_to).buffered(CONCURRENCY).collect().await;
    let omitted: Vec<_> = results.iter().flatten().flatten().copied().collect();
    if !omitted.is_empty() {
        OmittedDates::of_batch(copy.event, change, job.number, &omitted).store(ctx, job.organisation).await?;
    }
    results.into_iter().try_for_each(|it| it.map(drop))
}
