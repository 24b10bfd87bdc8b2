//! The back office pages. Organisers see only their own organisation's data.
//!
//! - `sign_in` exchanges a link for a session. `showtimes` is the start page, and `planner` the wizard for a new sale.
//! - Running a sale: `console` with its `sales_chart` and `readiness`, `seats` (blocked seats), `terms` (settings), `transfer_terms`
//!   (bank transfer deadlines), `return_terms`, `resale` and `waitlist`.
//! - Tours: `rounds` (their limit and rounds). Their dashboard is the `console` of a round, with `tour_stats` and `ballot`.
//!   `review` finds and excludes touts, and supports buyers.
//! - Changing a showtime: `change` (reschedule, reprice, cancel), `about` (public profiles) and `cancelled`
//!   (redirects).
//! - Orders: `orders` (search), `order_export`, `order`, `order_sale`, `order_transactions`, `receipts` and
//!   `refund_confirmation`.
//! - `pricing` and `pricing_forms` manage ticket types and promo codes.
//! - Reporting: `report` (sales and guest list), `demand` and `finance` (ledger and manual bookings).
//! - `counter` is the box office: sales, voids and exchanges.
//! - `arrivals` shows check-ins by door and pairs scanners. `scanner` is their page.
//! - `rooms` and `room_form` manage waiting rooms for outside sites, whose queues also use `console`.
//! - Settings: `settings` (the organisation), `tax`, `venues` and `notifications` (emails and webhooks). `profile_form`
//!   parses the profile forms.
//! - `form_state` has the values and errors that a form shows.

pub(super) mod about;
pub(super) mod arrivals;
pub(super) mod ballot;
mod cancelled;
pub(super) mod change;
pub(super) mod console;
pub(super) mod counter;
pub(super) mod demand;
pub(super) mod entrant_messages;
pub(super) mod entry_days;
mod fields;
pub(super) mod finance;
mod form_state;
mod jobs;
pub(super) mod notifications;
pub(super) mod order;
mod order_export;
mod order_sale;
mod order_transactions;
pub(super) mod orders;
pub(super) mod other_dates;
pub(super) mod phases;
pub(super) mod plan_correction;
pub(super) mod planner;
pub(super) mod pricing;
mod pricing_forms;
mod profile_form;
pub(super) mod readiness;
pub(super) mod receipts;
mod refund_confirmation;
pub(super) mod report;
pub(super) mod resale;
mod return_terms;
pub(super) mod review;
mod room_form;
pub(super) mod rooms;
mod round_cap;
pub(super) mod rounds;
mod row_list;
mod sale_form;
mod sales_chart;
pub(super) mod scanner;
mod seat_plan;
pub(super) mod seats;
pub(super) mod settings;
mod settings_page;
pub(super) mod showtimes;
pub(super) mod sign_in;
mod stats;
pub(super) mod tax;
pub(super) mod terms;
mod timetable;
mod tour_stats;
mod transfer_terms;
pub(super) mod venues;
pub(super) mod waitlist;
