//! Tests of `services/bank_transfers`, through the API and the pages.

mod statements;
mod transfer_deadlines;
mod transfers;
mod unmatched_credits;
