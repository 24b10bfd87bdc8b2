//! What the process that runs a gateway can set and ask about people and keys.

use super::gateway::{Gateway, GatewayError};
use crate::services::identity::{format_tombstone, parse_tombstones};
use crate::common::error::ServiceError;
use std::time::Duration;
use vestibule_engine::{Millis, ACCOUNT_SESSION_TTL};
use vestibule_auth::password::Pool;
use vestibule_auth::provider::Provider;

/// What becomes of the keys that new ones replace.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum OldKeys {
    /// They are trusted for 30 more days, as long as any session lasts. Afterwards they open only what guests have, and codes.
    Overlap,
    /// They open only that, from now on: for a gateway that was in other hands.
    Retire,
    /// They open nothing any more. Guests lose their places, and codes end.
    Drop,
}

impl Gateway {
    /// Lets people sign in at these services. All gateways of a cluster need the same. The first call counts.
    pub fn with_sign_in_providers(self, providers: Vec<Provider>) -> Self {
        self.app.identity_state.providers.get_or_init(|| providers);
        self
    }

    /// Sets how many threads hash passwords; by default one. The first call counts.
    pub fn with_password_threads(self, threads: usize) -> Self {
        self.app.identity_state.passwords.get_or_init(|| Pool::new(threads.max(1)));
        self
    }

    /// Replaces the keys of tokens. It needs the certificate of an operator, if the nodes ask for certificates.
    pub async fn rotate_keys(&self, old: OldKeys) -> Result<(), GatewayError> {
        self.require_operator()?;
        let overlap = match old {
            OldKeys::Overlap => Some(ACCOUNT_SESSION_TTL),
            OldKeys::Retire => Some(Millis(0)),
            OldKeys::Drop => None,
        };
        Ok(self.app.tokens.rotate_keys(overlap, Millis(0)).await.map(drop)?)
    }

    /// Gives operators a key of their own if they have none, and replaces the keys with an overlap if they are older than this.
    /// Returns whether it has replaced them.
    pub async fn mind_keys(&self, age_max: Option<Duration>) -> Result<bool, GatewayError> {
        self.app.tokens.operator_key().await?;
        let Some(age_max) = age_max else { return Ok(false) };
        Ok(self.app.tokens.rotate_keys(Some(ACCOUNT_SESSION_TTL), Millis::from_secs(age_max.as_secs().max(1))).await?)
    }

    /// The erasures of the last 400 days, one word each. They name nobody.
    pub async fn erasures(&self) -> Result<Vec<String>, GatewayError> {
        Ok(self.app.list_erasures(false).await?.into_iter().map(|(at, erasure)| format_tombstone(at, erasure)).collect())
    }

    /// Repeats all erasures whose words stand in a text, and gives their number: for a cluster that was restored.
    pub async fn repeat_erasures(&self, text: &str) -> Result<usize, GatewayError> {
        let all = parse_tombstones(text);
        for &(at, erasure) in &all {
            self.app.begin_erasure(at, erasure).await?;
        }
        Ok(all.len())
    }

    /// Takes names and addresses out of the past orders of houses that have said when, and finishes erasures.
    /// [`serve`](crate::serve) does it every hour; a caller that serves the [`router`](Self::router) in another way has to call it.
    pub async fn forget_due(&self) -> Result<(), GatewayError> {
        Ok(self.app.erase_expired_data().await?)
    }

    pub(super) fn require_operator(&self) -> Result<(), ServiceError> {
        match self.app.is_restricted_to_gateway_role() {
            true => Err(ServiceError::OnlyOperators("this needs the certificate of an operator".to_owned())),
            false => Ok(()),
        }
    }
}
