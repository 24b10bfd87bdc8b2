//! Rate limits per buyer, organisation and API key, regardless of IP address.
//!
//! Invalid tokens are not counted, so a client cannot exhaust another subject's quota.

use super::gcra::QuotaExceeded;
use super::{Quota, request_cost, too_many_requests};
use crate::server::credential::{Credential, extract_credential};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;
use futures::FutureExt;
use futures::future::Either;
use std::sync::OnceLock;
use vestibule_engine::fingerprint;

#[derive(Default)]
pub(crate) struct SubjectLimits {
    buyers: OnceLock<Quota>,
    /// Also used for API keys.
    organisations: OnceLock<Quota>,
}

impl SubjectLimits {
    pub(crate) fn limit_buyers(&self, per_minute: u32, salt: u64) {
        self.buyers.get_or_init(|| Quota::new("subject", per_minute, salt));
    }

    pub(crate) fn limit_organisations(&self, per_minute: u32, salt: u64) {
        self.organisations.get_or_init(|| Quota::new("house", per_minute, salt));
    }

    /// Rejects a request if its subject is over the limit. Does not allocate when limits are disabled.
    /// `verified` spares a second verification of its token.
    pub(super) fn limit<'a>(
        &'a self,
        app: &'a AppState,
        verified: Option<&'a Caller>,
        request: Request,
        next: Next,
    ) -> impl Future<Output = Response> + Send + 'a {
        let (path, is_on) = (request.uri().path(), self.buyers.get().is_some() || self.organisations.get().is_some());
        let count = if is_on { request_cost(request.method(), path) } else { 0 };
        let cookie = || if path.starts_with("/organiser") { "organiser" } else { "session" };
        match (count > 0).then(|| extract_credential(app, request.headers(), cookie())).flatten() {
            Some(credential) => Either::Left(self.count(app, credential, verified, count, request, next).boxed()),
            None => Either::Right(next.run(request)),
        }
    }

    async fn count(
        &self,
        app: &AppState,
        credential: Credential,
        verified: Option<&Caller>,
        count: u32,
        request: Request,
        next: Next,
    ) -> Response {
        let Some((quota, key, who)) = self.quota_of(app, credential, verified).await else {
            return next.run(request).await;
        };
        let (left, mut response) = match quota.limiter.take(key, count) {
            Ok(left) => (left, next.run(request).await),
            Err(QuotaExceeded { left, wait }) => {
                (left, too_many_requests(app, wait, format!("rate limit exceeded for {who}")))
            }
        };
        quota.add_headers(left, response.headers_mut());
        response
    }

    /// Returns the applicable quota, the subject's key and a description for error messages. Operators are not limited.
    async fn quota_of(
        &self,
        app: &AppState,
        credential: Credential,
        verified: Option<&Caller>,
    ) -> Option<(&Quota, u64, &'static str)> {
        let caller = match credential {
            Credential::ApiKey(key) => {
                return Some((self.organisations.get()?, fingerprint(&[key.as_bytes()]) as u64, "this key"));
            }
            Credential::Token(token) => match verified {
                Some(caller) => *caller,
                None => app.ctx.tokens.verify(&token).await.ok()?.caller,
            },
        };
        match caller.organiser() {
            Ok(organiser) => Some((self.organisations.get()?, organiser.organisation().ok()?.0, "this organisation")),
            Err(_) => Some((self.buyers.get()?, (caller.user.0 >> 64) as u64 ^ caller.user.0 as u64, "this user")),
        }
    }
}
