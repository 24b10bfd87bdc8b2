//! Tests of `services/passes`, through the API and the pages.

mod pass_terms;
mod pass_transfers;
mod returns;
