//! Preparing, publishing and changing sales.

mod accessible_seats;
pub(super) mod batches;
mod copy_settings;
pub(super) mod current_plan;
mod date_settings;
pub(super) mod dedicated_group;
pub(super) mod differences;
pub(super) mod draft_outline;
pub(super) mod drafts;
mod email_limit;
pub(super) mod expected_demand;
mod jobs;
mod new_showtime;
pub(super) mod occupied;
pub(super) mod omitted_dates;
pub(super) mod other_dates;
pub(super) mod overlap;
pub(super) mod phases;
pub(super) mod precondition;
pub(super) mod provisioning;
pub(super) mod queue_control;
pub(super) mod relocation;
pub(super) mod reschedule;
pub(super) mod runs;
pub(super) mod sale_settings;
mod service;
mod settings;
pub(super) mod showtime_changes;
pub(super) mod time_zone;
pub(super) mod timetable;
pub(super) mod timetable_preview;
pub(super) mod tour_publication;
pub(super) mod tours;
pub(super) mod transfer_deadlines;
pub(super) mod versions;

pub(crate) use service::SalesService;
