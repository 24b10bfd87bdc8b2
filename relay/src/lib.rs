//! Follows the event logs of a cluster and tells others: mail, webhooks, brokers, SMS and push.
