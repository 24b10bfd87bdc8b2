//! Tests of the GraphQL API, on the gateway's test harness. They are a program of their own because only the feature
//! `graphql` builds that API: `just graphql` runs them.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on fails")]

#[allow(dead_code, unused_imports, reason = "the gateway's tests use the rest")]
#[path = "../../gateway/tests/gateway/support/mod.rs"]
mod support;

#[path = "../../gateway/tests/gateway/organisations/organiser_access/protocols.rs"]
mod isolation;

mod client;
mod limits;
mod operations;
mod subscriptions;
