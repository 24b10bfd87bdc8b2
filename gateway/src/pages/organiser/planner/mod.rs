//! A new sale, step by step. Each step is saved in a draft that only its house sees, so an interrupted organiser can
//! continue later.
//!
//! ```text
//!   show ─▶ venue ─▶ prices ─▶ schedule ─▶ limits ─▶ review ─▶ on sale
//! ```
//!
//! Each step has a function that reads its fields into the outline (`read`), and one that makes its page from that, or
//! from the fields as they were typed (`view`).

mod changes;
pub(super) mod local_time;
mod currency;
mod drawing;
pub(crate) mod handlers;
mod limits;
mod overlaps;
mod page;
pub(super) mod prices;
mod publish;
mod questions;
mod review;
mod context;
mod schedule;
mod show;
mod step;
mod venue;
