//! Tests of `services/organisations`, through the API and the pages.

mod api_clients;
mod audit_log;
mod audit_values;
mod key_owners;
mod organiser_access;
mod role_pages;
mod teams;
