//! The pages for operators: the cluster's status, and the deliveries of emails and webhooks.

pub(super) mod cluster;
pub(super) mod deliveries;
