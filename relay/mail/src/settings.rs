//! SMTP and IMAP configuration, and its errors.

use serde::Deserialize;
use std::fmt;
use std::path::PathBuf;

/// The outgoing SMTP server.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SmtpSettings {
    /// The server's host name or IP address.
    pub host: String,
    /// The port. Defaults to 465 with `tls`, 587 with `starttls`, and 25 with `none`.
    pub port: Option<u16>,
    /// `starttls` (the default), `tls` or `none`. `none` is allowed only for loopback, or without a password.
    #[serde(default)]
    pub security: Security,
    /// The user name. Requires `password` or `[mail_oauth]`.
    pub user: Option<String>,
    /// The password of `user`.
    pub password: Option<String>,
    /// A PEM file with the CAs to trust instead of the public root CAs.
    pub ca_file: Option<PathBuf>,
    /// The EHLO name. Defaults to the domain of `from`.
    pub hello: Option<String>,
    /// The `From` address, such as `tickets@theatre.example`.
    pub from: String,
    /// The address that receives bounces; `from` by default. Its mailbox must support plus addressing
    /// (`local+anything@domain`).
    pub bounces_to: Option<String>,
    /// The number of concurrent sends for each kind of email: 1 to 64, and 4 by default.
    #[serde(default = "default_connections")]
    pub connections: usize,
}

/// The mailbox that bounces arrive in.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImapSettings {
    /// The server's name or IP address.
    pub host: String,
    /// The port. Defaults to 993 with `tls`, and otherwise to 143.
    pub port: Option<u16>,
    /// `starttls` (the default), `tls` or `none`. `none` is allowed only for loopback.
    #[serde(default)]
    pub security: Security,
    /// The user name.
    pub user: String,
    /// The password of `user`. Required without `[mail_oauth]`.
    #[serde(default)]
    pub password: String,
    /// A PEM file with the CAs to trust instead of the public root CAs.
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
    /// Mandatory STARTTLS. If the server does not offer it, no password or email is sent.
    #[default]
    StartTls,
    /// No TLS. Allowed only for loopback, or without a password.
    None,
}

/// Invalid settings, or a failure to read the mailbox. Never contains a password.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum MailError {
    /// A setting is invalid.
    #[error("`{key}` {problem}")]
    Setting {
        /// The key in the table.
        key: &'static str,
        /// The problem, worded to follow the key.
        problem: String,
    },
    /// The IMAP server is unreachable, timed out or rejected the request.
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
