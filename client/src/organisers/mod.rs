//! Organiser endpoints: venues, events, showtimes, queue control, box office, accounting, reports, email and webhooks.

mod accounting;
mod amend;
mod blocked;
mod box_office;
mod cash_up;
mod check_in;
mod counter;
mod entry;
mod events;
mod ledger;
mod mail;
mod pricing;
mod queue;
mod receipts;
mod reports;
mod returns;
mod rooms;
mod runs;
mod settings;
mod showtimes;
mod teams;
mod tours;
mod transfers;
mod venues;
mod waitlist;
mod webhooks;
