//! Tests of `services/rooms`, through the API and the pages.

mod guard;
mod guard_adapters;
mod guard_options;
mod management;
mod open_ended;
