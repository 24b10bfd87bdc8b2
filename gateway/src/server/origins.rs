//! Finds the [`Origin`] of a join, from which a tour with review takes the buyer's network and label.

use super::rate_limit::{TrustedProxies, peer_of};
use super::rehearsal;
use crate::common::origin::Origin;
use http::request::Parts;
use http::{HeaderName, Method};
use std::sync::OnceLock;
use vestibule_engine::ShowtimeId;

/// The routes on which a buyer can join a queue.
const JOIN_ROUTES: [&str; 3] =
    ["/api/v1/showtimes/{showtime}/queue/entries", "/showtimes/{showtime}/join", "/showtimes/{showtime}/entry"];

/// Whom and what the gateway believes about the origin of a request.
#[derive(Default)]
pub(super) struct Origins {
    /// Until they are named, any peer may be a CDN that all buyers share.
    pub(super) proxies: OnceLock<TrustedProxies>,
    pub(super) label_header: OnceLock<HeaderName>,
}

impl Origins {
    /// `None` unless the request may join a tour's queue, so that other requests pay nothing for review.
    pub(super) fn of_join(&self, route: &str, named: ShowtimeId, request: &Parts) -> Option<Origin> {
        if named.tour().is_none() || request.method != Method::POST || !JOIN_ROUTES.contains(&route) {
            return None;
        }
        // Only a request with a valid token gets as far as a rehearsal.
        if named.is_rehearsal() {
            return Some(Origin { address: rehearsal::simulated_address(&request.headers), ..Origin::default() });
        }
        let proxies = self.proxies.get()?;
        let peer = peer_of(&request.extensions)?.ip();
        let mut origin = Origin { address: proxies.client_ip(peer, &request.headers), ..Origin::default() };
        // A proxy that appends to the header leaves the client's own values before its own.
        if proxies.contains(peer.to_canonical())
            && let Some(name) = self.label_header.get()
            && let Some(value) = request.headers.get_all(name).iter().next_back()
            && !value.is_empty()
        {
            origin.label = Some(value.as_bytes().into());
        }
        Some(origin)
    }
}
