//! Rate limits per buyer, organisation and API key, regardless of IP address.
//!
//! Invalid tokens are not counted, so a client cannot exhaust another subject's quota.

use super::Quota;
use crate::server::credential::{Credential, extract_credential};
use crate::services::AppState;
use crate::tokens::Caller;
use http::request::Parts;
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

    /// Returns the applicable quota, the subject's key and a description for error messages. Operators are not limited.
    /// `verified` spares a second verification of the request's token.
    pub(super) async fn quota_of(
        &self,
        app: &AppState,
        request: &Parts,
        verified: Option<Caller>,
    ) -> Option<(&Quota, u64, &'static str)> {
        self.buyers.get().or(self.organisations.get())?;
        let cookie = if request.uri.path().starts_with("/organiser") { "organiser" } else { "session" };
        let caller = match (extract_credential(app, &request.headers, cookie)?, verified) {
            (Credential::ApiKey(key), _) => {
                return Some((self.organisations.get()?, fingerprint(&[key.as_bytes()]) as u64, "this key"));
            }
            (Credential::Token(_), Some(caller)) => caller,
            (Credential::Token(token), None) => app.ctx.tokens.verify(&token).await.ok()?.caller,
        };
        match caller.organiser() {
            Ok(organiser) => Some((self.organisations.get()?, organiser.organisation().ok()?.0, "this organisation")),
            Err(_) => Some((self.buyers.get()?, (caller.user.0 >> 64) as u64 ^ caller.user.0 as u64, "this user")),
        }
    }
}
