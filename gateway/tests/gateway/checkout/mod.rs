//! Tests of `services/checkout`, through the API and the pages.

mod browser_holds;
pub(crate) mod buyers;
mod checkout_page;
mod holds;
mod restricted_views;
mod seat_selection;
mod shop_orders;
