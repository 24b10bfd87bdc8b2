//! Request and response bodies, one file per resource.
//!
//! The doc comment of a type or field is its description in the OpenAPI document.

#![allow(missing_docs, reason = "self-explanatory fields need no OpenAPI description")]

/// Implements `Debug` without the fields, for bodies that contain passwords, codes or secret links.
macro_rules! redacted_debug {
    ($($body:ident),+ $(,)?) => {$(
        impl std::fmt::Debug for $body {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.debug_struct(stringify!($body)).finish_non_exhaustive()
            }
        }
    )+};
}

pub mod about;
pub mod accounting;
pub mod accounts;
pub mod address_records;
pub mod amend;
pub mod auth;
pub mod blocked;
pub mod bulk_refunds;
pub mod cash_up;
pub mod catalogue;
pub mod check_in;
pub mod cluster;
pub mod compact_seat_map;
pub mod counter;
pub mod drafts;
pub mod draw;
pub mod exclusions;
pub mod free_form;
pub mod health;
pub mod holds;
pub mod imports;
pub mod invitation_codes;
pub mod ledger;
pub mod mail;
pub mod money;
pub mod order_lines;
pub mod orders;
pub mod pass_terms;
pub mod passes;
pub mod preview;
pub mod pricing;
pub mod queue;
pub mod queue_status;
pub mod quotes;
pub mod readiness;
pub mod receipts;
pub mod reports;
pub mod rooms;
pub mod runs;
pub mod sale;
pub mod sales_breakdown;
pub mod seat_map;
pub mod seating;
pub mod seating_plan;
pub mod seats;
pub mod settings;
pub mod showtimes;
pub mod statements;
pub mod support;
pub mod teams;
pub mod tolerant;
pub mod tours;
pub mod venues;
pub mod waitlist;
pub mod webhooks;
