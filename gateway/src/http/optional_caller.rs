//! Who asks, where everybody may ask.

use super::extract::Query;
use crate::services::AppState;
use crate::presence::PresenceGuard;
use crate::tokens::Caller;
use axum::extract::{FromRequestParts, RawPathParams};
use http::request::Parts;
use std::convert::Infallible;
use std::sync::Arc;
use vestibule_engine::ShowtimeId;

/// Who sends a request that anybody may send, if a header or cookie shows it. A token that is not valid shows nothing.
pub(crate) struct OptionalCaller(Option<Caller>);

impl FromRequestParts<Arc<AppState>> for OptionalCaller {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Infallible> {
        Ok(Self(Caller::from_request_parts(parts, app).await.ok()))
    }
}

impl OptionalCaller {
    /// Notes that they have asked about this showtime.
    pub(crate) fn record_presence(&self, app: &AppState, showtime: ShowtimeId) {
        if let Some(caller) = self.0.filter(|caller| caller.covers_showtime(showtime)) {
            app.presence.record_request(showtime, caller.user);
        }
    }
}

/// Who opens a stream, if a header, a cookie or the parameter `token` shows it: browsers let programs set no headers
/// for streams.
pub(crate) struct StreamCaller(OptionalCaller);

impl FromRequestParts<Arc<AppState>> for StreamCaller {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Infallible> {
        if app.streams.is_full() {
            // Refusing many has to cost little.
            return Ok(Self(OptionalCaller(None)));
        }
        let query = Query::from_request_parts(parts, app).await.unwrap_or_default();
        let Some(token) = query.text("token") else {
            let Ok(caller) = OptionalCaller::from_request_parts(parts, app).await;
            return Ok(Self(caller));
        };
        // The stream is public, so it opens with an invalid token too.
        let verified = app.tokens.verify(token).await;
        let (Ok(verified), Ok(params)) = (verified, RawPathParams::from_request_parts(parts, app).await) else {
            return Ok(Self(OptionalCaller(None)));
        };
        Ok(Self(OptionalCaller(super::session::resolve_owner(app, verified.caller, &params).await.ok())))
    }
}

impl StreamCaller {
    /// They are here as long as the result exists.
    pub(crate) fn track_presence(&self, app: &AppState, showtime: ShowtimeId) -> Option<PresenceGuard> {
        let caller = self.0.0.filter(|caller| caller.covers_showtime(showtime))?;
        Some(app.presence.track_stream(showtime, caller.user))
    }
}
