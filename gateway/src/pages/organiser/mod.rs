//! The pages of organisers. They show an organiser's own house, and nothing of others.
//!
//! `sign_in`: from a link to a session. `evenings`: the list of showtimes. `planner`: a new sale, step by step.
//! `console`: one showtime while it sells, with its `course` over time. `orders`: finds orders, and `order`: shows one
//! of them, with the `question` before a refund. `report`: sales and guests. `seats`: blocked seats. `terms`: the
//! settings of a sale that can be changed later. `seen`: tells of changes that somebody else has made meanwhile.
//! `change`: moves, reprices or cancels a showtime, and `about`: what buyers read of it; both send only what was `edited`.
//! `called_off`: where pages lead after a cancellation. `demand`: how far buyers got and how fast shows sold.
//! `money`: the ledger, and what staff book. `order_books`: the money of one order. `transfer_terms`: how long orders wait.
//! `post`: mail and webhooks.

pub(super) mod about;
mod cancelled;
pub(super) mod change;
pub(super) mod console;
mod sales_chart;
pub(super) mod demand;
mod edited_fields;
pub(super) mod showtimes;
mod fields;
mod stats;
pub(super) mod finance;
pub(super) mod order;
mod order_transactions;
pub(super) mod orders;
pub(super) mod planner;
pub(super) mod notifications;
mod refund_confirmation;
pub(super) mod report;
mod seat_plan;
pub(super) mod seats;
mod edit_conflicts;
pub(super) mod sign_in;
pub(super) mod terms;
mod transfer_terms;
