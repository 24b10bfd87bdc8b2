//! Review, exclusion and support in tours.

mod api;
mod buyer_pages;
mod fixture;
mod pages;
mod signals;
mod trial;
