//! Rehearsal tokens, which open a [rehearsal](vestibule_engine::PutRehearsal) to the operator's load generator.
//!
//! Without its token, a rehearsal does not exist. With it, a buyer's requests are exempt from the address limit, because
//! they all come from one machine, and routes that name another showtime refuse them.

use crate::common::error::{ServiceError, no_such_showtime};
use crate::services::AppState;
use http::{HeaderMap, HeaderName};
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;
use vestibule_engine::{Millis, ShowtimeId};

/// The header that carries a token, which is the rehearsal's id, a dot and an access code for [`CHANNEL`].
const HEADER: HeaderName = HeaderName::from_static("vestibule-rehearsal");
const CHANNEL: &str = "rehearsal";
/// The header with the IP address that a simulated buyer stands for.
const ADDRESS_HEADER: HeaderName = HeaderName::from_static("vestibule-rehearsal-address");
/// The beginnings of the routes that simulated buyers use. Other routes ignore the header.
const BUYER_ROUTES: [&str; 4] =
    ["/api/v1/auth/guest", "/api/v1/showtimes/{showtime}", "/api/v1/holds", "/api/v1/orders"];
const BUYER_PAGES: [&str; 2] = ["/showtimes/{showtime}", "/showtimes/{showtime}/join"];

pub(super) async fn issue_token(app: &AppState, id: ShowtimeId, lives: Duration) -> Result<String, ServiceError> {
    let until = app.ctx.clock.now() + Millis::from_secs(lives.as_secs());
    let code = app.ctx.tokens.ring().await?.named_code((id, &BTreeMap::new()), CHANNEL, until);
    Ok(format!("{id}.{}", code.filter(|_| id.is_rehearsal()).ok_or_else(no_such_showtime)?))
}

/// The rehearsal for which a request has a valid token. An invalid token causes no query.
pub(super) fn of_request(app: &AppState, route: &str, headers: &HeaderMap) -> Option<ShowtimeId> {
    let (id, code) = headers.get(HEADER)?.to_str().ok()?.split_once('.')?;
    let id = id.parse::<ShowtimeId>().ok().filter(|id| id.is_rehearsal())?;
    let is_buyer_route = BUYER_PAGES.contains(&route) || BUYER_ROUTES.iter().any(|start| route.starts_with(start));
    (is_buyer_route && app.ctx.tokens.verify_named_code_locally(id, code)? == CHANNEL).then_some(id)
}

/// The address that a simulated buyer claims. Believe it only for a rehearsal.
pub(super) fn simulated_address(headers: &HeaderMap) -> Option<IpAddr> {
    headers.get(ADDRESS_HEADER)?.to_str().ok()?.parse().ok()
}

/// Whether a request with the token of `rehearsal`, or with none, may name this showtime.
pub(super) fn may_access(rehearsal: Option<ShowtimeId>, named: ShowtimeId) -> bool {
    rehearsal.map_or(!named.is_rehearsal(), |rehearsal| rehearsal.is_same_sale(named))
}
