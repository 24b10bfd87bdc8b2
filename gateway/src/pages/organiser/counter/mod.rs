//! The box office. One form holds a customer's whole sale, so the server keeps only the hold.
//!
//! `performances` is the start page. `handlers` acts on the form, whose values are `fields`. `page` renders the picker
//! with the `basket`, or with an `order` that was just sold or is being exchanged.

mod basket;
mod fields;
pub(crate) mod handlers;
mod order;
mod page;
pub(crate) mod performances;
