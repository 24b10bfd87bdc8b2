//! [`Gateway`] methods for sign-in settings, key rotation and data erasure.

use super::gateway::{Gateway, GatewayError};
use crate::common::error::ServiceError;
use crate::services::{format_tombstone, parse_tombstones};
use std::time::Duration;
use vestibule_auth::password::Pool;
use vestibule_auth::provider::Provider;
use vestibule_engine::{ACCOUNT_SESSION_TTL, Millis};

/// How a key rotation treats the previous keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OldKeys {
    /// The old keys stay valid for 30 days, the maximum session lifetime. After that they verify only guest tokens and
    /// codes.
    Overlap,
    /// From now on the old keys verify only guest tokens and codes. Use this after a gateway was compromised.
    Retire,
    /// The old keys verify nothing. Guests lose their queue positions, and codes become invalid.
    Drop,
}

impl Gateway {
    /// Sets the external identity providers, which must be the same on all gateways of a cluster. Only the first call
    /// takes effect.
    pub fn with_sign_in_providers(self, providers: Vec<Provider>) -> Self {
        self.app.sessions.providers.get_or_init(|| providers);
        self
    }

    /// Sets the number of password hashing threads, which together use at most `cores` cores, such as 0.5. Only the first
    /// call takes effect.
    pub fn with_password_cpu_limit(self, threads: usize, cores: f64) -> Self {
        self.app.sessions.passwords.get_or_init(|| Pool::with_cpu_limit(threads.max(1), cores));
        self
    }

    /// Rotates the token signing keys. Requires an operator certificate if the nodes use mTLS.
    pub async fn rotate_keys(&self, old: OldKeys) -> Result<(), GatewayError> {
        self.require_operator()?;
        let overlap = match old {
            OldKeys::Overlap => Some(ACCOUNT_SESSION_TTL),
            OldKeys::Retire => Some(Millis(0)),
            OldKeys::Drop => None,
        };
        Ok(self.app.ctx.tokens.rotate_keys(overlap, Millis(0)).await.map(drop)?)
    }

    /// Creates the operator key if it is missing, and rotates the keys with an overlap if they are older than
    /// `age_max`. Returns whether they were rotated.
    pub async fn mind_keys(&self, age_max: Option<Duration>) -> Result<bool, GatewayError> {
        self.app.ctx.tokens.operator_key().await?;
        let Some(age_max) = age_max else { return Ok(false) };
        Ok(self
            .app
            .ctx
            .tokens
            .rotate_keys(Some(ACCOUNT_SESSION_TTL), Millis::from_secs(age_max.as_secs().max(1)))
            .await?)
    }

    /// Returns a tombstone for each erasure of the last 400 days. Tombstones name no person.
    pub async fn erasures(&self) -> Result<Vec<String>, GatewayError> {
        Ok(self
            .app
            .accounts
            .list_erasures(false)
            .await?
            .into_iter()
            .map(|(at, erasure)| format_tombstone(at, erasure))
            .collect())
    }

    /// Formats an erasure as [`Self::erasures`] does.
    pub fn tombstone(at: vestibule_engine::Timestamp, erasure: vestibule_engine::Erasure) -> String {
        format_tombstone(at, erasure)
    }

    /// Replays the erasures whose tombstones occur in `text`, for a cluster restored from a backup. Returns their
    /// number.
    pub async fn repeat_erasures(&self, text: &str) -> Result<usize, GatewayError> {
        let all = parse_tombstones(text);
        for &(at, erasure) in &all {
            self.app.accounts.begin_erasure(at, erasure).await?;
        }
        Ok(all.len())
    }

    /// Applies each organisation's data retention period by removing names and addresses from past orders, and
    /// completes pending erasures. [`serve`](crate::serve) does this hourly; callers that serve the
    /// [`router`](Self::router) themselves must call it too.
    pub async fn forget_due(&self) -> Result<(), GatewayError> {
        Ok(self.app.accounts.erase_expired_data().await?)
    }

    /// Emails the admins whose API keys have lost their owner. [`serve`](crate::serve) does this twice a minute.
    pub async fn announce_key_reviews(&self) -> Result<(), GatewayError> {
        Ok(self.app.organisations.announce_key_reviews().await?)
    }

    pub(super) fn require_operator(&self) -> Result<(), ServiceError> {
        match self.app.operations.is_restricted_to_gateway_role() {
            true => Err(ServiceError::OnlyOperators("this needs the certificate of an operator".to_owned())),
            false => Ok(()),
        }
    }
}
