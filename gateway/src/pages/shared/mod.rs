//! What the pages of several audiences need.
//!
//! - Requests: `visit` (the visitor and their cookies), `retry`, `upload`, `html` and `problem` (error pages).
//! - Forms: `form` holds the submitted fields, `edits` finds conflicts with other people's changes, and `form_reader`
//!   parses the fields. `address_form` and `invoice_form` are forms that buyers and staff share.
//! - View models: `view_models`, `showtime_context`, `about` (event and seller), `sale_schedule`, `entry_requirements`,
//!   `position`, `chances`, `tour`, `pager`, `pass_rows`, `pass_terms` and `receipt_views`.
//! - Parts of every page: `queue_banner` for buyers, and `performance_nav` for staff.
//! - Others: `local_time` (the venue's time zone), `next_path`, `saved_buyer`, `join_receipt` and `email_frame`.

pub(super) mod about;
pub(super) mod address_form;
pub(super) mod chances;
pub(super) mod edits;
pub(super) mod email_frame;
pub(super) mod entry_requirements;
pub(super) mod form;
pub(super) mod form_reader;
pub(super) mod html;
pub(super) mod invoice_form;
pub(super) mod join_receipt;
pub(super) mod local_time;
pub(super) mod next_path;
pub(super) mod pager;
pub(super) mod pass_rows;
pub(super) mod pass_terms;
mod performance_nav;
pub(super) mod position;
pub(crate) mod problem;
pub(super) mod queue_banner;
pub(super) mod receipt_views;
pub(super) mod retry;
pub(super) mod sale_schedule;
pub(super) mod sale_terms;
pub(super) mod saved_buyer;
pub(super) mod showtime_context;
pub(super) mod tour;
mod upload;
pub(super) mod view_models;
pub(super) mod visit;
