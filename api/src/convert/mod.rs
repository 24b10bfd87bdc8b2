//! Conversions between the engine's types and the API's. They need the feature `engine`, so clients build without it.

#![allow(missing_docs, reason = "the constructor of a body needs no description")]

mod about;
mod accounting;
mod address_records;
mod amend;
pub mod cash_up;
mod catalogue;
mod cluster;
mod code;
mod compact_seat_map;
mod counter;
pub mod draw;
mod exclusions;
mod ids;
pub mod invitation_codes;
pub mod money;
pub mod orders;
mod pass_terms;
mod passes;
pub mod path_ids;
mod pricing;
mod queue;
pub mod queue_pace;
mod quotes;
mod receipts;
mod rights;
pub mod rooms;
mod runs;
mod sale;
mod sales_breakdown;
mod seat_map;
pub mod seating;
mod settings;
mod support;
mod teams;
pub mod time;
pub mod tours;
pub mod venues;
mod waitlist;
pub mod words;
