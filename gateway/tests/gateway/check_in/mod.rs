//! Tests of `services/check_in`, through the API and the pages.

mod one_seat;
mod scans;
