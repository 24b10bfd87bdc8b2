//! Tests of `services/catalogue`, through the API and the pages.

mod about;
mod branding;
mod concurrent_forms;
mod search;
mod settings;
mod venue_files;
mod venue_shapes;
