//! Optional authentication on public routes, used for presence tracking.

use super::extract::PathParams;
use super::extract::Query;
use crate::presence::PresenceGuard;
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::FromRequestParts;
use http::request::Parts;
use std::convert::Infallible;
use std::sync::Arc;
use vestibule_engine::ShowtimeId;

/// The caller of a public route, if a header or cookie identifies one. Invalid tokens are ignored.
pub(crate) struct OptionalCaller(Option<Caller>);

impl FromRequestParts<Arc<AppState>> for OptionalCaller {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Infallible> {
        Ok(Self(Caller::from_request_parts(parts, app).await.ok()))
    }
}

impl OptionalCaller {
    /// Records the caller as active in this showtime.
    pub(crate) fn record_presence(&self, app: &AppState, showtime: ShowtimeId) {
        if let Some(caller) = self.0.filter(|caller| caller.covers_showtime(showtime)) {
            app.queue.presence.record_request(showtime, caller.user);
        }
    }
}

/// The optional caller of a stream. The `token` query parameter is also accepted, because browser scripts cannot set
/// headers on streams.
pub(crate) struct StreamCaller(OptionalCaller);

impl FromRequestParts<Arc<AppState>> for StreamCaller {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Infallible> {
        if app.streams.is_full() {
            // The stream will be rejected, and rejections must be cheap.
            return Ok(Self(OptionalCaller(None)));
        }
        let query = Query::from_request_parts(parts, app).await.unwrap_or_default();
        let Some(token) = query.text("token") else {
            let Ok(caller) = OptionalCaller::from_request_parts(parts, app).await;
            return Ok(Self(caller));
        };
        // The stream is public, so it opens with an invalid token too.
        let verified = app.ctx.tokens.verify(token).await;
        let (Ok(verified), Ok(params)) = (verified, PathParams::from_request_parts(parts, app).await) else {
            return Ok(Self(OptionalCaller(None)));
        };
        Ok(Self(OptionalCaller(super::session::resolve_owner(app, verified.caller, &params).await.ok())))
    }
}

impl StreamCaller {
    /// Marks the caller as present until the guard is dropped.
    pub(crate) fn track_presence(&self, app: &AppState, showtime: ShowtimeId) -> Option<PresenceGuard> {
        let caller = self.0.0.filter(|caller| caller.covers_showtime(showtime))?;
        Some(app.queue.presence.track_stream(showtime, caller.user))
    }
}
