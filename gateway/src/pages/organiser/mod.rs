//! The back office pages. Organisers see only their own organisation's data.
//!
//! - `sign_in` exchanges a link for a session. `showtimes` is the start page, and `planner` the wizard for a new sale.
//! - Running a sale: `console` with its `sales_chart`, `seats` (blocked seats), `terms` (settings) and `transfer_terms`
//!   (bank transfer deadlines).
//! - Changing a showtime: `change` (reschedule, reprice, cancel), `about` (public profiles) and `cancelled`
//!   (redirects).
//! - Orders: `orders` (search), `order`, `order_transactions` and `refund_confirmation`.
//! - Reporting: `report` (sales and guest list), `demand` and `finance` (ledger and manual bookings).
//! - `notifications` manages emails and webhooks.
//! - `edit_conflicts` and `edited_fields` handle concurrent edits.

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
