//! Forward authentication: a reverse proxy asks whether a request may reach the site behind a room.
//!
//! `vestibule-room-guard` defines the cookies and the code. The visitor's way through the queue is in `pages`.

pub(crate) mod admission;
mod cloudflare;
mod forward_auth;

use crate::http::table::table;
pub(crate) use forward_auth::{admit_from_cache, is_denied};

/// The prefix of all paths in [`GUARD`].
pub(crate) const GUARD_PREFIX: &str = "/guard/";

table! {
    /// The routes that proxies call. Envoy asks with the method of the visitor's request.
    GUARD, routes below "":
    GET "/guard/{room}" Anybody => forward_auth::check;
    POST "/guard/{room}" Anybody => forward_auth::check;
    PUT "/guard/{room}" Anybody => forward_auth::check;
    PATCH "/guard/{room}" Anybody => forward_auth::check;
    DELETE "/guard/{room}" Anybody => forward_auth::check;
    OPTIONS "/guard/{room}" Anybody => forward_auth::check;
    GET "/guard/{room}/callback" Anybody => forward_auth::callback;
}
