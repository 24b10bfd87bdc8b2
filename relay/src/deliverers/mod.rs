//! The couriers that there are.
//!
//! | Module | Sinks | A lane is |
//! |---|---|---|
//! | `mail`, with `bounces` | `mail`, `mail:news`, `mail:turns` | an order, or a ticket in line |
//! | `mail` | `mail:accounts` | an account, or an invitation |
//! | `texts` | `sms`, `push` | a ticket in line |
//! | `webhooks` | `webhooks` | an endpoint and a showtime |
//! | `brokers` | `broker:NAME` | a showtime |
//!
//! `turns`: finds those whose turn has come. `quota`: how often one address is written to.

mod bounces;
mod brokers;
mod mail;
mod quota;
mod sms_push;
mod turns;
mod webhooks;

pub use bounces::Bounces;
pub(crate) use brokers::BrokerDeliverer;
pub(crate) use mail::MailDeliverer;
pub use mail::EmailTransport;
pub(crate) use sms_push::{TextDeliverer, TextSettings, TextChannel};
pub(crate) use webhooks::WebhookDeliverer;
