//! Sends email over SMTP and reads bounces over IMAP.
//!
//! [`Smtp`] submits a [`Mail`] to the operator's mail server. On failure, [`Unsent`] indicates whether to retry, or
//! whether the recipient or the message is permanently rejected. Queueing and retries are the caller's responsibility.
//!
//! A server may accept an email and later report that delivery failed. [`Inbox`] reads those reports. Each [`Bounce`]
//! carries the original email's [`tag`](Mail::tag).
//!
//! - Connections: `settings`, `server` (TCP and TLS), `login` (password or XOAUTH2).
//! - Messages: `address` (validation), `header` (encoding), `mail` (MIME).
//! - Sending: `smtp`, `send_error` (classification of SMTP errors).
//! - Bounces: `inbox` (IMAP), `bounce` (parsing).

mod address;
mod bounce;
mod header;
mod inbox;
mod login;
mod mail;
mod send_error;
mod server;
mod settings;
mod smtp;

pub use bounce::{Bounce, is_hard_bounce};
pub use inbox::{Inbox, MESSAGES_PER_READ_MAX};
pub use login::TokenSource;
pub use mail::{Mail, OutgoingMail, Part, TAG_LEN_MAX};
pub use send_error::{FailureScope, Unsent};
pub use settings::{ImapSettings, MailError, Security, SmtpSettings};
pub use smtp::{DATA_TIMEOUT, MAIL_TIMEOUT, Smtp};
