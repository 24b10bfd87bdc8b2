//! Organiser endpoints: venues, events, showtimes, queue control, box office, accounting, reports, email and webhooks.

mod amend;
mod box_office;
mod events;
mod blocked;
mod ledger;
mod queue;
mod mail;
mod reports;
mod showtimes;
mod transfers;
mod venues;
mod webhooks;
