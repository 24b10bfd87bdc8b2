//! Limits the requests of each buyer, house and API key, from whichever addresses they come.
//!
//! A token that is not valid counts for nobody, so nobody can use up the quota of another.

use super::gcra::Refused;
use super::{Quota, count_of, too_many};
use crate::services::Desk;
use crate::server::credential::{Shown, shown};
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use futures::FutureExt;
use futures::future::Either;
use std::sync::OnceLock;
use vestibule_engine::fingerprint;

#[derive(Default)]
pub(crate) struct Subjects {
    buyers: OnceLock<Quota>,
    /// And API keys.
    houses: OnceLock<Quota>,
}

impl Subjects {
    pub(crate) fn limit_buyers(&self, per_minute: u32, salt: u64) {
        self.buyers.get_or_init(|| Quota::new("subject", per_minute, salt));
    }

    pub(crate) fn limit_houses(&self, per_minute: u32, salt: u64) {
        self.houses.get_or_init(|| Quota::new("house", per_minute, salt));
    }

    /// Refuses a request if its sender has sent too many. Without limits it costs no allocation.
    pub(super) fn limit<'a>(
        &'a self,
        desk: &'a Desk,
        request: Request,
        next: Next,
    ) -> impl Future<Output = Response> + Send + 'a {
        let (path, is_on) = (request.uri().path(), self.buyers.get().is_some() || self.houses.get().is_some());
        let count = if is_on { count_of(request.method(), path) } else { 0 };
        let cookie = || if path.starts_with("/organiser") { "organiser" } else { "session" };
        match (count > 0).then(|| shown(desk, request.headers(), cookie())).flatten() {
            Some(shown) => Either::Left(self.count(desk, shown, count, request, next).boxed()),
            None => Either::Right(next.run(request)),
        }
    }

    async fn count(&self, desk: &Desk, shown: Shown, count: u32, request: Request, next: Next) -> Response {
        let Some((quota, key, who)) = self.quota_of(desk, shown).await else { return next.run(request).await };
        let (left, mut response) = match quota.spent.take(key, count) {
            Ok(left) => (left, next.run(request).await),
            Err(Refused { left, wait }) => {
                (left, too_many(desk, wait, format!("too many requests have come from {who}")))
            }
        };
        quota.tell(left, response.headers_mut());
        response
    }

    /// The quota that counts, the key in it, and whose that is in words. Operators have none.
    async fn quota_of(&self, desk: &Desk, shown: Shown) -> Option<(&Quota, u64, &'static str)> {
        let caller = match shown {
            Shown::ApiKey(key) => return Some((self.houses.get()?, fingerprint(&[key.as_bytes()]) as u64, "this key")),
            Shown::Token(token) => desk.tokens.verify(&token).await.ok()?.caller,
        };
        match caller.organiser() {
            Ok(organiser) => Some((self.houses.get()?, organiser.organisation().ok()?.0, "this organisation")),
            Err(_) => Some((self.buyers.get()?, (caller.user.0 >> 64) as u64 ^ caller.user.0 as u64, "this user")),
        }
    }
}
