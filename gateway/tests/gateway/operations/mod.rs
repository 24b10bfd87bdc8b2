//! Tests of `services/operations`, through the API and the pages.

mod cluster_level;
mod keys;
mod operators;
mod outages;
mod rehearsals;
mod restore;
