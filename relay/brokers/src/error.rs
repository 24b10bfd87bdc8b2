//! Errors in broker settings.

/// Why broker settings are invalid. Messages never quote values, because a secret may be under the wrong key.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BrokerError {
    /// The program was built without this kind of broker.
    #[error("this program was built without {0}: build it with `--features {0}`")]
    NotBuiltIn(&'static str),
    /// A setting has an invalid value.
    #[error("`{key}` {why}")]
    BadSetting {
        /// The key in the table.
        key: &'static str,
        /// The problem, worded to follow the key.
        why: String,
    },
}

impl BrokerError {
    pub(crate) fn bad(key: &'static str, why: impl Into<String>) -> Self {
        Self::BadSetting { key, why: why.into() }
    }
}
