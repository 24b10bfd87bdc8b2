//! Sends mail by SMTP, and reads bounces by IMAP.
//!
//! [`Smtp`] hands a [`Mail`] to the operator's mail server. If that fails, [`Unsent`] says what to do next: try again, give up
//! the recipient, or give up the mail. Nothing is queued or repeated here; that is the caller's job.
//!
//! A server that has taken a mail may learn later that it cannot deliver it, and then it sends a report back. [`Inbox`] reads
//! those reports. The [`tag`](Mail::tag) of the mail returns in the [`Bounce`], and tells whose mail it was.
//!
//! `settings`: what an operator writes. `server`: TCP and TLS. `address`: which addresses can be written. `header`: text in
//! headers. `mail`: a mail, and its MIME form. `smtp`: sending. `unsent`: what a refusal means. `inbox`: reading. `bounce`: what
//! a report says.

mod address;
mod compat;
mod bounce;
mod header;
mod inbox;
mod mail;
mod server;
mod settings;
mod smtp;
mod send_error;

pub use bounce::Bounce;
pub use inbox::{Inbox, MESSAGES_PER_READ_MAX};
pub use mail::{Mail, Part, TAG_LEN_MAX};
pub use settings::{ImapSettings, MailError, Security, SmtpSettings};
pub use smtp::{MAIL_TIMEOUT, Smtp};
pub use send_error::Unsent;

#[doc(hidden)]
pub use crate::compat::root::*;
