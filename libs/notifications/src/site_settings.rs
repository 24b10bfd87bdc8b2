//! What one kind of process stores in the directory for the others, as JSON.

use crate::setting::put_setting_command;
use serde::Serialize;
use serde::de::DeserializeOwned;
use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{GetSettings, OrganisationId, RequestId};

/// How many emails a minute the relays may send. It is absent if they have no limit.
pub const MAIL_PER_MINUTE: &str = "mail-per-minute";
/// How many emails the mail server accepts in 24 hours. It is absent if the relays know of no limit.
pub const MAIL_PER_DAY: &str = "mail-per-day";
/// How many emails the relays have sent in the last day. They count only if they have a daily limit.
pub const MAIL_SENT: &str = "mail-sent";

/// Bulk email waits while this many emails were sent in the last day, so the rest of the limit is left for the others.
pub const fn bulk_emails_per_day(per_day: u32) -> u32 {
    per_day / 2
}

/// Reads a setting.
pub async fn read<T: DeserializeOwned>(cluster: &ClusterCalls, name: &str) -> Result<Option<T>, CallError> {
    let stored = cluster.read(GetSettings(OrganisationId::SITE)).await?.remove(name);
    Ok(stored.and_then(|setting| serde_json::from_str(&setting.value.0).ok()))
}

/// Changes a setting, and returns its new value. It is refused if another process has changed the setting meanwhile.
pub async fn update<T: Default + Serialize + DeserializeOwned + Send>(
    cluster: &ClusterCalls,
    request: RequestId,
    name: &str,
    change: impl FnOnce(&mut T) + Send,
) -> Result<T, CallError> {
    let stored = cluster.read(GetSettings(OrganisationId::SITE)).await?.remove(name);
    let version = stored.as_ref().map_or(0, |setting| setting.version);
    let mut value: T = stored.and_then(|setting| serde_json::from_str(&setting.value.0).ok()).unwrap_or_default();
    let before = serde_json::to_value(&value).ok();
    change(&mut value);
    if serde_json::to_value(&value).ok() != before {
        let command = put_setting_command(OrganisationId::SITE, name.to_owned(), Some(version), Some(&value));
        cluster.directory(request, command).await?.outcome()?;
    }
    Ok(value)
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
