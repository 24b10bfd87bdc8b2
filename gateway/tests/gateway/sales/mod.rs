//! Tests of `services/sales`, through the API and the pages.

mod address_limit;
pub(crate) mod amend;
mod ballots;
pub(crate) mod concurrent_edits;
mod conditional_changes;
mod console;
mod copies;
mod current_tiers;
mod dedicated_groups;
mod drafts;
mod list_conflicts;
mod long_runs;
mod organisers;
mod readiness;
mod readiness_links;
mod replacements;
pub(crate) mod runs;
mod sale_phases;
mod same_sale;
mod selling_prices;
mod timetables;
mod tour_pages;
mod tours;
mod two_tabs;
mod unusual_settings;
mod weekly_times;
mod wizard_conflicts;
