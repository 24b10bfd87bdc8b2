//! The calls of organisers: venues, events, showtimes, control of the line, the box office and reports.

mod amend;
mod box_office;
mod events;
mod kept_back;
mod line;
mod reports;
mod showtimes;
mod venues;
