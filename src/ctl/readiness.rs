//! What would stop the upcoming sales, as the gateways have last stored it.

use crate::cli::Nodes;
use std::sync::Arc;
use std::time::Duration;
use vestibule_api::bodies::readiness::{READINESS_SETTING, ReadinessBody, ReadinessItem};
use vestibule_cluster::ClusterCalls;
use vestibule_notifications::site_settings;

const TIMEOUT: Duration = Duration::from_secs(1);

pub(super) async fn read(nodes: &Nodes) -> anyhow::Result<Vec<ReadinessItem>> {
    let cluster = ClusterCalls::new(crate::security::cluster(nodes)?, Arc::new(()), TIMEOUT, TIMEOUT);
    let report: Option<ReadinessBody> = site_settings::read(&cluster, READINESS_SETTING).await?;
    Ok(report.unwrap_or_default().items)
}

pub(super) fn describe(item: &ReadinessItem) -> String {
    format!("{} is not ready, for the {}: {} ({})", item.showtime_id, item.actor, item.detail, item.url)
}
