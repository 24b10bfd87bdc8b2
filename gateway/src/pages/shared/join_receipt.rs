//! The cookie that carries the result of a join across its redirect, so that the first waiting page needs no query.

use crate::http::session::set_cookie;
use crate::services::AppState;
use crate::tokens::JoinReceipt;
use http::HeaderValue;
use vestibule_engine::{Millis, TicketView};

pub(crate) const COOKIE: &str = "joined";
const TTL_SECS: u64 = 10;

/// The cookie for a visitor who has nothing in the showtime but this ticket. Without it, the page asks a node.
pub(crate) async fn cookie(app: &AppState, ticket: TicketView, index: u64) -> Option<HeaderValue> {
    let value = app.ctx.tokens.ring().await.ok()?.sign_join(&JoinReceipt { ticket, index, at: app.ctx.clock.now() })?;
    set_cookie(COOKIE, &value, TTL_SECS, &app.ctx.site()).ok()
}

/// Caches the buyer's state from a valid cookie.
pub(crate) async fn accept(app: &AppState, value: &str) {
    let receipt = app.ctx.tokens.ring().await.ok().and_then(|ring| ring.verify_join(value));
    if let Some(receipt) = receipt.filter(|it| app.ctx.clock.now() < it.at + Millis::from_secs(TTL_SECS)) {
        app.queue.cache_new_buyer(receipt);
    }
}
