//! Organiser endpoints: venues, events, showtimes, queue control, box office, accounting, reports, email and webhooks.

mod amend;
mod blocked;
mod box_office;
mod check_in;
mod events;
mod ledger;
mod mail;
mod queue;
mod reports;
mod returns;
mod rooms;
mod showtimes;
mod transfers;
mod venues;
mod waitlist;
mod webhooks;
