//! Fetches and caches the OAuth 2.0 access tokens with which the relay logs in to SMTP and IMAP servers.

use futures::future::BoxFuture;
use http::header::{ACCEPT, CONTENT_TYPE};
use http::{HeaderMap, HeaderValue, Method};
use parking_lot::Mutex;
use serde::Deserialize;
use serde_json::Value;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_mail::TokenSource;
use vestibule_outbound::{Address, Outbound};

/// The lifetime of a token whose response states none, and the longest accepted one, in seconds.
const LIFETIME_SECS_DEFAULT: u64 = 10 * 60;
const LIFETIME_SECS_MAX: u64 = 24 * 60 * 60;

/// The OAuth 2.0 client for XOAUTH2.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct OAuthSettings {
    /// The token endpoint, which must use HTTPS or loopback.
    token_url: String,
    /// The application's client id.
    client_id: String,
    /// The application's client secret.
    client_secret: Option<String>,
    /// The scope, such as `https://outlook.office365.com/.default` for Microsoft 365.
    scope: Option<String>,
    /// A refresh token of the mailbox's user, which Gmail needs. Without one, the client credentials grant is used.
    refresh_token: Option<String>,
}

pub(crate) struct OAuthClient {
    address: Address,
    outbound: Outbound,
    /// Locked during a request, so that concurrent logins share it. A response may replace the refresh token.
    settings: tokio::sync::Mutex<OAuthSettings>,
    /// The current access token, and when to renew it.
    cached: Mutex<Option<(String, Instant)>>,
}

impl OAuthClient {
    pub(crate) fn token_source(settings: OAuthSettings, outbound: Outbound) -> Result<Arc<dyn TokenSource>, String> {
        let address = Address::of_operator(&settings.token_url).map_err(|error| format!("token_url: {error}"))?;
        if settings.client_secret.is_none() && settings.refresh_token.is_none() {
            return Err("client_secret or refresh_token is required".to_owned());
        }
        Ok(Arc::new(Self { address, outbound, settings: settings.into(), cached: Mutex::default() }))
    }

    async fn get_token(&self) -> Result<String, String> {
        let mut settings = self.settings.lock().await;
        let cached = self.cached.lock().clone();
        if let Some((token, _)) = cached.filter(|(_, renew_at)| Instant::now() < *renew_at) {
            return Ok(token);
        }
        let headers = HeaderMap::from_iter([
            (CONTENT_TYPE, HeaderValue::from_static("application/x-www-form-urlencoded")),
            (ACCEPT, HeaderValue::from_static("application/json")),
        ]);
        let form = settings.token_request();
        let requested_at = Instant::now();
        let answer = self.outbound.send(Method::POST, &self.address, headers, form.into()).await;
        let answer = answer.map_err(|error| format!("the token endpoint failed: {error}"))?;
        let body: Value = serde_json::from_slice(&answer.body).unwrap_or_default();
        let text = |name: &str| body.get(name).and_then(Value::as_str).filter(|text| !text.is_empty());
        let Some(token) = text("access_token").filter(|it| answer.status == 200 && !it.contains(char::is_control))
        else {
            let reason: Vec<_> = ["error", "error_description"].into_iter().filter_map(text).collect();
            return Err(format!("the token endpoint answered {} {}", answer.status, reason.join(": ")));
        };
        if let Some(next) = text("refresh_token").filter(|_| settings.refresh_token.is_some()) {
            settings.refresh_token = Some(next.to_owned());
        }
        // Some providers send the number as a string.
        let lifetime = body.get("expires_in").and_then(Value::as_u64).or_else(|| text("expires_in")?.parse().ok());
        let lifetime = Duration::from_secs(lifetime.unwrap_or(LIFETIME_SECS_DEFAULT).min(LIFETIME_SECS_MAX));
        *self.cached.lock() = Some((token.to_owned(), requested_at + lifetime * 4 / 5));
        Ok(token.to_owned())
    }
}

impl OAuthSettings {
    fn token_request(&self) -> String {
        let grant = if self.refresh_token.is_some() { "refresh_token" } else { "client_credentials" };
        let fields = [
            ("grant_type", Some(grant)),
            ("client_id", Some(self.client_id.as_str())),
            ("client_secret", self.client_secret.as_deref()),
            ("scope", self.scope.as_deref()),
            ("refresh_token", self.refresh_token.as_deref()),
        ];
        let fields = fields.into_iter().filter_map(|(name, value)| Some((name, value?)));
        form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
    }
}

impl TokenSource for OAuthClient {
    fn access_token(&self) -> BoxFuture<'_, Result<String, String>> {
        Box::pin(self.get_token())
    }

    fn discard(&self, token: &str) {
        self.cached.lock().take_if(|(cached, _)| cached == token);
    }
}
