//! HTTP helpers shared by API, page and stream handlers: extractors, authentication, cookies and responses.

pub(crate) mod account_cookies;
pub(crate) mod body;
pub(crate) mod cache_control;
pub(crate) mod client;
pub(crate) mod cluster_overview;
pub(crate) mod connection;
pub(crate) mod csrf;
pub(crate) mod dead_letters;
pub(crate) mod email_path;
pub(crate) mod endpoint;
pub(crate) mod etag;
pub(crate) mod extract;
pub(crate) mod forwarded;
pub(crate) mod language;
pub(crate) mod links;
pub(crate) mod negotiation;
pub(crate) mod optional_caller;
pub(crate) mod problem;
pub(crate) mod query_check;
pub(crate) mod responses;
pub(crate) mod session;
pub(crate) mod table;
