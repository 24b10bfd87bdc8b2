//! Who asks, where everybody may ask.

use super::extract::Query;
use crate::services::Desk;
use crate::presence::Stay;
use crate::tokens::Caller;
use axum::extract::{FromRequestParts, RawPathParams};
use http::request::Parts;
use std::convert::Infallible;
use std::sync::Arc;
use vestibule_engine::ShowtimeId;

/// Who sends a request that anybody may send, if a header or cookie shows it. A token that is not valid shows nothing.
pub(crate) struct Asker(Option<Caller>);

impl FromRequestParts<Arc<Desk>> for Asker {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, desk: &Arc<Desk>) -> Result<Self, Infallible> {
        Ok(Self(Caller::from_request_parts(parts, desk).await.ok()))
    }
}

impl Asker {
    /// Notes that they have asked about this showtime.
    pub(crate) fn is_here(&self, desk: &Desk, showtime: ShowtimeId) {
        if let Some(caller) = self.0.filter(|caller| caller.opens(showtime)) {
            desk.presence.heard(showtime, caller.user);
        }
    }
}

/// Who opens a stream, if a header, a cookie or the parameter `token` shows it: browsers let programs set no headers
/// for streams.
pub(crate) struct Watcher(Asker);

impl FromRequestParts<Arc<Desk>> for Watcher {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, desk: &Arc<Desk>) -> Result<Self, Infallible> {
        if desk.streams.is_full() {
            // Refusing many has to cost little.
            return Ok(Self(Asker(None)));
        }
        let query = Query::from_request_parts(parts, desk).await.unwrap_or_default();
        let Some(token) = query.text("token") else {
            let Ok(asker) = Asker::from_request_parts(parts, desk).await;
            return Ok(Self(asker));
        };
        // The stream is public, so it opens with an invalid token too.
        let verified = desk.tokens.verify(token).await;
        let (Ok(verified), Ok(params)) = (verified, RawPathParams::from_request_parts(parts, desk).await) else {
            return Ok(Self(Asker(None)));
        };
        Ok(Self(Asker(super::session::acting(desk, verified.caller, &params).await.ok())))
    }
}

impl Watcher {
    /// They are here as long as the result exists.
    pub(crate) fn stays(&self, desk: &Desk, showtime: ShowtimeId) -> Option<Stay> {
        let caller = self.0.0.filter(|caller| caller.opens(showtime))?;
        Some(desk.presence.stay(showtime, caller.user))
    }
}
