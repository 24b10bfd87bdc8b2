//! Tokens for sessions, API keys and operators; key rotation; and HMAC-signed payloads.

use super::caller::{AuthSource, Caller, Grant};
use super::claims::SIGNED_IN;
use super::issuer::Tokens;
use super::key_ring::{generate_keys, generate_operator_key, sign_as_operator};
use crate::common::error::ServiceError;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde::{Serialize, de::DeserializeOwned};
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    GetOperatorKey, Millis, RequestId, Role, RotateKeys, StaffCommand, Timestamp, TokenKey, UserId, codec, fingerprint,
};

impl Tokens {
    /// Issues an access token for `caller`. `signed_in_at` is the start of their staff session.
    pub(crate) async fn issue_for_caller(
        self: &Arc<Self>,
        caller: Caller,
        ttl_secs: u64,
        signed_in_at: Option<u64>,
    ) -> Result<String, ServiceError> {
        let (ring, Grant::Access { role, organisation }) = (self.ring().await?, caller.grant) else {
            return Err(ServiceError::WrongToken("this needs an access token"));
        };
        let is_looked_up = organisation.is_some() && caller.via != AuthSource::Token;
        let mut claims =
            self.access_claims(ttl_secs, caller.user, if is_looked_up { Role::Staff } else { role }, organisation);
        match caller.via {
            AuthSource::Token => {}
            AuthSource::Session(user, id) => {
                claims.sub = user.to_string();
                claims.sid = Some(format!("{id:016x}"));
            }
            AuthSource::Key(id) => {
                claims.key = Some(format!("{id:016x}"));
                claims.scope = Some(caller.scopes.names().join(" "));
            }
            AuthSource::Shop(org) => claims.shop = Some(org.to_string()),
            AuthSource::Link(secret) => claims.sid = Some(format!("{:032x}", secret.expose())),
        }
        claims.jti.insert_str(0, &signed_in_at.map(|at| format!("{SIGNED_IN}{at}-")).unwrap_or_default());
        if caller.by_cookie && role == Role::Customer {
            self.sign_ed25519(&ring, &claims)
        } else {
            self.sign_access(claims).await
        }
    }

    /// Issues an OpenID Connect ID token.
    pub(crate) async fn id_token(self: &Arc<Self>, claims: serde_json::Value) -> Result<String, ServiceError> {
        self.sign_access(claims).await
    }

    /// Issues an operator access token. The process needs an operator certificate.
    pub(crate) async fn issue_for_operator(
        self: &Arc<Self>,
        user: UserId,
        ttl_secs: u64,
    ) -> Result<String, ServiceError> {
        self.ring().await?;
        let claims = self.access_claims(ttl_secs, user, Role::Admin, None);
        let key = self.operator_key().await?;
        self.pool.run(move || sign_as_operator(&key, &claims)).await?.map_err(ServiceError::internal)
    }

    /// Returns the private operator key, creating it if needed.
    pub(crate) async fn operator_key(self: &Arc<Self>) -> Result<TokenKey, ServiceError> {
        let read = || self.cluster.read(GetOperatorKey);
        if let Some(key) = read().await? {
            return Ok(key);
        }
        let now = self.clock.now();
        let (private, public) =
            self.pool.run(move || generate_operator_key(now)).await?.map_err(ServiceError::internal)?;
        self.cluster.staff(RequestId(self.ids.draw()), StaffCommand::PutOperatorKey(private, public)).await?;
        read().await?.ok_or_else(|| ServiceError::internal("the operator key is missing"))
    }

    /// Rotates all keys, unless they are younger than `age_min`. Returns whether they were rotated.
    pub(crate) async fn rotate_keys(
        self: &Arc<Self>,
        overlap: Option<Millis>,
        age_min: Millis,
    ) -> Result<bool, ServiceError> {
        self.ring().await?;
        let set = self.fetch_key_set(Consistency::Linearizable).await?;
        let now = self.clock.now();
        if age_min.0 > 0 && set.keys.iter().all(|key| now < key.created_at + age_min) {
            return Ok(false);
        }
        let made = self.pool.run(move || Ok((generate_keys(now)?, generate_operator_key(now)?))).await?;
        let (keys, operator) = made.map_err(|error: super::key_ring::KeyError| ServiceError::internal(error))?;
        let command = StaffCommand::RotateKeys(RotateKeys { expected_version: set.version, keys, operator, overlap });
        self.cluster.staff(RequestId(self.ids.draw()), command).await?;
        self.reload().await.map(|_| true)
    }

    /// Derives a 256-bit secret from `parts` and the current signing key. All gateways derive the same value.
    pub(crate) async fn derive(self: &Arc<Self>, parts: &[&[u8]]) -> Result<[u8; 32], ServiceError> {
        let ring = self.ring().await?;
        let message = [&b"vestibule:derived"[..], &fingerprint(parts).to_be_bytes()].concat();
        let tag = ring.codes.first().and_then(|key| hmac::sign(key, &message).as_ref().try_into().ok());
        tag.ok_or_else(|| ServiceError::internal("there is no key for codes"))
    }

    /// Signs a payload with an HMAC, without encrypting it. The result is valid only for `purpose`, until it expires or
    /// the keys are rotated.
    pub(crate) async fn sign_payload(
        self: &Arc<Self>,
        purpose: &str,
        payload: impl Serialize,
        ttl: Millis,
    ) -> Result<String, ServiceError> {
        let bytes = codec::encode(&(self.clock.now() + ttl, payload));
        let mac = self.derive(&[b"seal", purpose.as_bytes(), &bytes]).await?;
        Ok(BASE64_URL_SAFE_NO_PAD.encode([&bytes[..], &mac[..16]].concat()))
    }

    /// Verifies an unexpired result of [`sign_payload`](Self::sign_payload) and returns the payload.
    pub(crate) async fn verify_payload<T: DeserializeOwned>(
        self: &Arc<Self>,
        purpose: &str,
        text: &str,
    ) -> Result<T, ServiceError> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(text).ok().filter(|bytes| bytes.len() <= 4_096).unwrap_or_default();
        let (bytes, given) = bytes.split_last_chunk::<16>().ok_or(ServiceError::SignInLinkExpired)?;
        let mac = self.derive(&[b"seal", purpose.as_bytes(), bytes]).await?;
        verify_slices_are_equal(&mac[..16], given).map_err(|_| ServiceError::SignInLinkExpired)?;
        let opened = codec::decode::<(Timestamp, T)>(bytes).ok().filter(|(ends_at, _)| self.clock.now() < *ends_at);
        opened.map(|(_, payload)| payload).ok_or(ServiceError::SignInLinkExpired)
    }
}
