//! What an operator writes about the mail servers, and what can be wrong with it.

use serde::Deserialize;
use std::fmt;
use std::path::PathBuf;

/// The server that takes our mail.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SmtpSettings {
    /// Its name or IP address.
    pub host: String,
    /// By default 465 with `tls`, 587 with `starttls`, and 25 with `none`.
    pub port: Option<u16>,
    /// How the connection is protected.
    #[serde(default)]
    pub security: Security,
    /// Who logs in. It is set together with `password`.
    pub user: Option<String>,
    /// The password of `user`.
    pub password: Option<String>,
    /// A PEM file of authorities. They are trusted instead of those that browsers trust.
    pub ca_file: Option<PathBuf>,
    /// The name that we greet the server with. By default the domain of `from`.
    pub hello: Option<String>,
    /// The address that readers see, such as `tickets@house.example`.
    pub from: String,
    /// Where bounces go; by default to `from`. Its mailbox must also get the mail for `local+anything@domain`.
    pub bounces_to: Option<String>,
    /// How many mails are sent at a time: 1 to 64, and 4 by default.
    #[serde(default = "default_connections")]
    pub connections: usize,
}

/// The mailbox that bounces arrive in.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImapSettings {
    /// The server's name or IP address.
    pub host: String,
    /// By default 993 with `tls`, and else 143.
    pub port: Option<u16>,
    /// How the connection is protected.
    #[serde(default)]
    pub security: Security,
    /// Who logs in.
    pub user: String,
    /// The password of `user`.
    pub password: String,
    /// A PEM file of authorities. They are trusted instead of those that browsers trust.
    pub ca_file: Option<PathBuf>,
    /// The folder that is read. By default `INBOX`.
    #[serde(default = "default_folder")]
    pub folder: String,
}

/// How a connection is protected.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Security {
    /// TLS from the first byte.
    Tls,
    /// TLS after the greeting. A server that does not offer it gets no password and no mail.
    #[default]
    StartTls,
    /// No TLS. Only on this machine, or without a password.
    None,
}

/// Why the settings are of no use, or the mailbox was not read. It never holds a password.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum MailError {
    /// An operator has to change a setting.
    #[error("`{key}` {problem}")]
    Setting {
        /// The key in the table.
        key: &'static str,
        /// The rest of the sentence.
        problem: String,
    },
    /// The IMAP server is down or slow, or it refuses us.
    #[error("the mailbox cannot be read: {0}")]
    Unreadable(String),
}

impl MailError {
    pub(crate) fn setting(key: &'static str, problem: impl Into<String>) -> Self {
        Self::Setting { key, problem: problem.into() }
    }
}

impl fmt::Debug for SmtpSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SmtpSettings").field("host", &self.host).field("from", &self.from).finish_non_exhaustive()
    }
}

impl fmt::Debug for ImapSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ImapSettings").field("host", &self.host).field("folder", &self.folder).finish_non_exhaustive()
    }
}

fn default_connections() -> usize {
    4
}

fn default_folder() -> String {
    "INBOX".to_owned()
}
