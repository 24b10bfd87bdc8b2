//! Tests of `services/notifications`, through the API and the pages.

mod emails;
mod exclusions;
mod flow_control;
mod mail_limits;
mod payment_emails;
mod suppression;
mod unpaid_emails;
mod webhooks;
