//! Gives dates the settings of another.

use super::date_settings::{CONCURRENCY, DateSettings};
use super::differences::{Comparison, Wanted};
use super::omitted_dates::OmittedDates;
use crate::common::error::ServiceError;
use crate::services::context::Context;
use crate::services::context::jobs::{RefusedChanges, SettingsCopy};
use futures::{StreamExt, stream};
use std::collections::BTreeSet;
use vestibule_engine::{Job, ShowtimeId, fingerprint};

/// One step of a job. It compares the dates again, so a repeated step finds nothing to do.
pub(super) async fn copy_settings(
    ctx: &Context,
    job: u64,
    (from, to): (ShowtimeId, ShowtimeId),
    wanted: &Wanted<'_>,
) -> Result<RefusedChanges, ServiceError> {
    let (source, target) = futures::try_join!(DateSettings::read(ctx, from), DateSettings::read(ctx, to))?;
    let changes = Comparison::new(&source, &target, ctx.clock.now(), wanted).changes;
    if changes.is_empty() { Ok(Vec::new()) } else { ctx.apply_changes(job, to, changes).await }
}

/// A fingerprint of a date's values of the named settings.
pub(super) fn fingerprint_values(ctx: &Context, date: &DateSettings, names: &BTreeSet<String>) -> u64 {
    let wanted = Wanted { includes: &|_, name| names.contains(name), is_new: false };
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
    let wanted = Wanted { includes: &|_, name| copy.names.contains(name), is_new: false };
    let source = &source;
    let wanted = &wanted;
    let copy_to = move |id: ShowtimeId| async move {
        let target = DateSettings::read_through(ctx, cluster, id).await?;
        let Comparison { differences, changes, .. } = Comparison::new(source, &target, ctx.clock.now(), wanted);
        let mut is_complete = differences.iter().all(|it| is_as_previewed && it.is_possible);
        if is_as_previewed && !changes.is_empty() {
            is_complete &= ctx.apply_changes(job.number, id, changes).await?.is_empty();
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
