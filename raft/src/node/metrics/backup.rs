//! Metrics about full backups and continuous backup.

use super::{MetricSources, Scrape, signed};
use crate::host::desired_placement::ask_local;
use crate::host::log_pins::ArchiveLag;
use std::fmt;
use vestibule_engine::{GetLastBackup, GroupId};

pub(super) fn encode(sources: &MetricSources, scrape: &mut Scrape<'_>) -> fmt::Result {
    let MetricSources { groups, pins, clock, .. } = sources;
    let directory = groups.get(GroupId::DIRECTORY).ok();
    let seconds = directory.and_then(|it| ask_local(&it.state, GetLastBackup)?).map_or(0, |at| at.0 / 1_000);
    let help = "Unix time at which the cluster's last successful backup began, or 0 if it has none";
    scrape.gauge("last_backup_timestamp_seconds", help, signed(seconds))?;

    let lags = pins.lags(clock.now());
    let each = |figure: fn(&ArchiveLag) -> u64| {
        lags.iter().map(|it| ([("archive", format!("{:08x}", it.archive))], signed(figure(it)))).collect()
    };
    let help = "How far continuous backup is behind, by `archive`. Take the minimum over all nodes";
    scrape.gauges("archive_lag_seconds", help, each(|it| it.lag.as_secs()))?;
    let help = "Unix time up to which continuous backup can restore everything, or 0, by `archive`";
    scrape.gauges("archive_watermark_timestamp_seconds", help, each(|it| it.watermark.0 / 1_000))?;
    let pinned = groups.all().iter().filter_map(|it| Some(it.log.stored_bytes_from(pins.first_pinned(&it.log)?))).sum();
    scrape.gauge(
        "archive_pinned_bytes",
        "Log entries that are kept until continuous backup has stored them",
        signed(pinned),
    )?;
    scrape.counter("archive_lapses", "Times that the node stopped keeping entries for continuous backup", pins.lapses())
}
