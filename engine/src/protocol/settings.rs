//! An organisation's named settings.

use crate::OrganisationId;
use serde::{Deserialize, Serialize};

/// The maximum number of settings per organisation.
pub const SETTINGS_MAX: usize = 64;

/// The maximum size of one setting, in bytes.
pub(crate) const SETTING_LEN_MAX: usize = 16 << 10;

/// Stores or removes a private organisation setting in the directory, such as a webhook endpoint. Gateways and relays
/// define the names. An organisation's values are limited to 128 KiB in total. Returns
/// [`Outcome::Stored`](crate::Outcome::Stored).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutSetting {
    /// The organisation.
    pub organisation: OrganisationId,
    /// 1 to 40 bytes.
    pub name: String,
    /// The version that the caller read, 0 for a new setting; `None` skips the check.
    pub expected_version: Option<u64>,
    /// 1 to [`SETTING_LEN_MAX`] bytes. `None` removes it.
    pub value: Option<Secret>,
}

/// A string that is redacted in `Debug` output and logs.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Secret(pub String);

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "({} bytes)", self.0.len())
    }
}

/// A setting of an organisation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setting {
    /// Starts at 1, incremented on every change.
    pub version: u64,
    /// The stored value.
    pub value: Secret,
}
