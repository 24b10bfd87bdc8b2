//! Putting a showtime on sale, changing its settings and prices, and cancelling it.

mod amend_sale;
mod cancel_showtime;
mod change_settings;
pub(crate) mod create_showtime;
mod former_sales;
mod phases;
mod set_prices;
mod settings_view;
mod update_sale;
