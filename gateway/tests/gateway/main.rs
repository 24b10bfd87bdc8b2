//! Gateway integration tests, through the router and against the real state machines. They share one binary to save
//! build time.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on fails")]

mod support;

mod accounts;
mod api;
mod back_office;
mod bank_transfers;
mod catalogue;
mod check_in;
mod checkout;
mod counter;
mod inventory;
mod jobs;
mod notifications;
mod operations;
mod organisations;
mod passes;
mod payments;
mod pricing;
mod queue;
mod receipts;
mod review;
mod rooms;
mod sales;
mod server;
