//! The readiness check: what would stop a sale, days ahead. It only warns.
//!
//! `service` reads the facts of a draft or a sale, `rules` turns them into `warning`s, `dates` checks many dates at a bounded
//! cost, and `watcher` checks all upcoming sales for the metric and for `ctl status`.

mod dates;
mod results;
mod rules;
mod service;
pub(super) mod warning;
mod watcher;

pub(crate) use service::ReadinessService;
