//! The wizard that sets up a new sale. Each step is saved in a draft that only the organisation can see, so an
//! organiser can continue later.
//!
//! ```text
//!   show ─▶ venue ─▶ prices ─▶ schedule ─▶ limits ─▶ review ─▶ on sale
//! ```
//!
//! In each step, `fields` lists the saved values, `apply_form` parses the merged form into the draft's outline, and `view`
//! builds the page from the outline or from the submitted values.

mod changes;
mod context;
mod currency;
pub(super) mod drawing;
pub(crate) mod handlers;
mod limits;
mod overlaps;
mod page;
pub(super) mod prices;
mod publish;
mod questions;
mod review;
mod schedule;
mod show;
mod step;
mod ticket_types;
mod tour;
pub(super) mod venue;
