//! Tests of `services/counter`, through the API and the pages.

mod accounting;
mod books;
mod sales;
