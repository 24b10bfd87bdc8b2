//! Extra request slots for admitted buyers and for doors, so that purchases and check-in continue during load shedding.
//!
//! Admission is proved by an admission token (a cookie, in browsers), without querying the cluster.

use super::credential::{Credential, extract_credential};
use super::load_shed::{Slot, Slots};
use crate::pages::ADMISSION_COOKIE;
use crate::services::AppState;
use crate::tokens::Grant;
use http::{HeaderMap, Method};
use std::sync::Arc;
use std::time::Duration;

/// Nearly all tokens verify immediately. This bounds the wait for the others, since the request holds no slot yet.
const VERIFY_TIMEOUT: Duration = Duration::from_millis(100);

pub(super) struct ReservedSlots {
    buyers: Arc<Slots>,
    doors: Arc<Slots>,
}

impl ReservedSlots {
    /// Reserves an additional quarter of `requests_max` for buyers, and another for doors.
    pub(super) fn new(requests_max: usize) -> Self {
        Self { buyers: Slots::new(requests_max / 4), doors: Slots::new(requests_max / 4) }
    }

    /// Takes a reserved slot for a request that would otherwise be shed, if it is eligible.
    pub(super) async fn take(&self, app: &AppState, method: &Method, path: &str, headers: &HeaderMap) -> Option<Slot> {
        // Verifying an API key can need a query, so the route does it. A wrong credential fails before the body is
        // read, which frees the slot.
        if is_check_in(path) {
            return extract_credential(app, headers, "organiser").and_then(|_| self.doors.take(path).ok());
        }
        let grant = async |cookie| match extract_credential(app, headers, cookie)? {
            Credential::Token(token) => Some(app.ctx.tokens.verify(&token).await.ok()?.caller.grant),
            Credential::ApiKey(_) => None,
        };
        let is_eligible = async {
            (is_buying(method, path) && grant("session").await.is_some())
                || matches!(grant(ADMISSION_COOKIE).await, Some(Grant::Admission { .. }))
        };
        tokio::time::timeout(VERIFY_TIMEOUT, is_eligible)
            .await
            .ok()
            .filter(|is_eligible| *is_eligible)
            .and_then(|_| self.buyers.take(path).ok())
    }
}

/// Whether a path is one that scanners need to stay online.
fn is_check_in(path: &str) -> bool {
    let rest = path.strip_prefix("/api/v1/showtimes/").and_then(|rest| rest.split_once('/'));
    matches!(rest, Some((_, "checkins" | "checkins/batch" | "arrivals" | "door")))
}

/// Whether a request is about a hold or an order, or claims an admission.
fn is_buying(method: &Method, path: &str) -> bool {
    let parts: Vec<&str> = path.strip_prefix("/api/v1").unwrap_or(path).split('/').skip(1).take(7).collect();
    match parts[..] {
        ["holds", id, ..] => id.starts_with("hold_"),
        ["orders", id, ..] => id.starts_with("order_"),
        ["orders"]
        | ["showtimes", _, "holds" | "hold" | "checkout" | "claim"]
        | ["showtimes", _, "queue", "entries", _, "claim"] => method == Method::POST,
        _ => false,
    }
}
