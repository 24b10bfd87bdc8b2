//! The built-in deliverers.
//!
//! | Module | Sinks | One lane per |
//! |---|---|---|
//! | `mail`, with `bounces` | `mail`, `mail:news`, `mail:turns`, `mail:bulk`, `mail:ballots` | order, queue ticket, waitlist entry or excluded person |
//! | `mail` | `mail:accounts` | account or invitation |
//! | `sms_push` | `sms`, `push` | queue ticket or waitlist entry |
//! | `webhooks` | `webhooks` | endpoint and showtime, or endpoint and order |
//! | `brokers` | `broker:NAME` | showtime |
//!
//! `streams` decides which sink sends an email, and `daily_limit` holds bulk email back.
//! `turns` routes "your turn" notifications and waitlist offers, `ballots` a ballot's emails, and `exclusions` those of an
//! exclusion. `quota` rate-limits messages per recipient. `suppression` skips addresses that have bounced.
//! `text_format` and `text_response` belong to `sms_push`.

mod ballots;
mod bounces;
mod brokers;
mod daily_limit;
mod exclusions;
mod mail;
mod pass_transfers;
mod quota;
mod sms_push;
mod streams;
mod suppression;
mod text_format;
mod text_response;
mod turns;
mod webhooks;

pub use bounces::Bounces;
pub(crate) use brokers::BrokerDeliverer;
pub use mail::EmailTransport;
pub(crate) use mail::MailDeliverer;
pub(crate) use sms_push::{TextChannel, TextDeliverer, TextSettings};
pub(crate) use webhooks::WebhookDeliverer;
