//! Stores an organisation's settings in the directory.

use serde::Serialize;
use vestibule_engine::{DirectoryCommand, OrganisationId, PutSetting, Secret};

/// Returns the command that stores a setting as JSON, or deletes it if `value` is `None`.
pub(crate) fn put_setting_command(
    organisation: OrganisationId,
    name: String,
    expected_version: Option<u64>,
    value: Option<&impl Serialize>,
) -> DirectoryCommand {
    let value = value.map(|value| Secret(serde_json::to_string(value).unwrap_or_default()));
    DirectoryCommand::PutSetting(PutSetting { organisation, name, expected_version, value })
}
