//! Vestibule's GraphQL API at `/graphql`, on async-graphql.
//!
//! `schema` turns each root field into a call of the JSON API through `vestibule-dispatch`, and `types` and
//! `pricing` read the responses. `limits` bounds a document before it is validated. `http` serves queries and mutations,
//! and `websocket` serves subscriptions.
//!
//! No type that appears in a list has a field that calls the API, so the number of calls never depends on the data.

mod errors;
mod http;
mod labels;
mod limits;
mod pricing;
mod schema;
mod types;
mod websocket;

pub use http::{render_problem, routes};
pub use schema::sdl;
