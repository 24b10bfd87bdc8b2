//! Tests of `services/pricing`, through the API and the pages.

mod pricing_settings;
mod ticket_choices;
