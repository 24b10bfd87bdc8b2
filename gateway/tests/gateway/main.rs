//! Gateway integration tests, through the router and against the real state machines. They share one binary to save
//! build time.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on fails")]

mod support;

mod about;
mod abuse_protection;
mod account_emails;
mod accounts;
mod amend;
mod api_clients;
mod back_office;
mod box_office;
mod buyers;
mod catalogue;
mod check_in;
mod checkout;
mod compact;
mod concurrent_edits;
mod console;
mod dedicated_groups;
mod demand;
mod drafts;
mod draws;
mod emails;
mod entry;
mod figures;
mod identity_pages;
mod keys;
mod ledger;
mod live;
mod openapi;
mod operators;
mod organiser_access;
mod organisers;
mod outages;
mod pages;
mod pass_transfers;
mod payment_emails;
mod payment_pages;
mod presence;
mod privacy;
mod providers;
mod queue_pages;
mod random_money;
mod rate_limits;
mod reconciler_isolation;
mod reconciliation;
mod refund_sync;
mod refunds;
mod reserved_seats;
mod response_cache;
mod returns;
mod sandbox;
mod seat_selection;
mod serve;
mod sso;
mod statements;
mod teams;
mod throughput;
mod tokens;
mod transfer_deadlines;
mod transfers;
mod venue_files;
mod waitlist;
mod webhooks;
