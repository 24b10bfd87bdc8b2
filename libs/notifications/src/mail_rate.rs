//! The mail server's rate limit. Relays store it in the directory, so that gateways can warn organisers.

use crate::setting::put_setting_command;
use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{OrganisationId, RequestId};

const SETTING: &str = "mail-per-minute";

/// How many emails a minute the relays may send. `None` if they have no limit.
pub async fn read(cluster: &ClusterCalls) -> Result<Option<u32>, CallError> {
    Ok(cluster.settings(OrganisationId::SITE).await?.get(SETTING).and_then(|setting| setting.value.0.parse().ok()))
}

/// Stores the limit, if it has changed. The directory refuses it until the cluster is upgraded.
pub async fn store(cluster: &ClusterCalls, request: RequestId, per_minute: Option<u32>) -> Result<(), CallError> {
    if read(cluster).await? != per_minute {
        let command = put_setting_command(OrganisationId::SITE, SETTING.to_owned(), None, per_minute.as_ref());
        cluster.directory(request, command).await?.outcome()?;
    }
    Ok(())
}
