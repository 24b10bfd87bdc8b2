//! Gateway integration tests, through the router and against the real state machines. They share one binary to save
//! build time.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on fails")]

mod support;

mod about;
mod account_emails;
mod accounts;
mod amend;
mod box_office;
mod buyers;
mod catalogue;
mod checkout;
mod seat_selection;
mod concurrent_edits;
mod compact;
mod console;
mod abuse_protection;
mod demand;
mod drafts;
mod draws;
mod entry;
mod throughput;
mod dedicated_groups;
mod organiser_access;
mod reserved_seats;
mod keys;
mod ledger;
mod rate_limits;
mod live;
mod emails;
mod reconciliation;
mod back_office;
mod openapi;
mod operators;
mod organisers;
mod sso;
mod pages;
mod payment_pages;
mod identity_pages;
mod response_cache;
mod presence;
mod privacy;
mod api_clients;
mod providers;
mod outages;
mod refunds;
mod sandbox;
mod serve;
mod teams;
mod tokens;
mod transfers;
mod queue_pages;
mod venue_files;
mod webhooks;
