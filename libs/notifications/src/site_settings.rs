//! What one kind of process stores in the directory for the others, as JSON.

use crate::setting::put_setting_command;
use serde::Serialize;
use serde::de::DeserializeOwned;
use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{GetSettings, OrganisationId, RequestId};

/// How many emails a minute the relays may send. It is absent if they have no limit.
pub const MAIL_PER_MINUTE: &str = "mail-per-minute";

/// Reads a setting.
pub async fn read<T: DeserializeOwned>(cluster: &ClusterCalls, name: &str) -> Result<Option<T>, CallError> {
    let stored = cluster.read(GetSettings(OrganisationId::SITE)).await?.remove(name);
    Ok(stored.and_then(|setting| serde_json::from_str(&setting.value.0).ok()))
}

/// Stores or removes a setting, if it has changed.
pub async fn store(
    cluster: &ClusterCalls,
    request: RequestId,
    name: &str,
    value: Option<&(impl Serialize + Sync)>,
) -> Result<(), CallError> {
    let wanted = value.and_then(|value| serde_json::to_value(value).ok());
    if read::<serde_json::Value>(cluster, name).await? != wanted {
        let command = put_setting_command(OrganisationId::SITE, name.to_owned(), None, value);
        cluster.directory(request, command).await?.outcome()?;
    }
    Ok(())
}
