//! The calls of organisers: venues, events, showtimes, control of the line, the box office, money, reports, mail and webhooks.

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
