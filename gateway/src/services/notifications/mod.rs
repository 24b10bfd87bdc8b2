//! Emails, outgoing webhooks and the dead-letter queue.

pub(super) mod dead_letters;
pub(super) mod emails;
pub(super) mod entrants;
mod outbox;
mod service;
mod test_email_quota;
mod unsubscribe;
pub(super) mod webhooks;

pub(crate) use service::NotificationService;
