//! How a client authenticates to a mail server: with a password, or with an OAuth 2.0 access token (XOAUTH2).

use crate::settings::MailError;
use futures::future::BoxFuture;
use std::sync::Arc;

/// Provides OAuth 2.0 access tokens for XOAUTH2.
pub trait TokenSource: Send + Sync {
    /// Returns a valid access token, or why there is none.
    fn access_token(&self) -> BoxFuture<'_, Result<String, String>>;

    /// Forgets a token that the mail server has rejected.
    fn discard(&self, token: &str);
}

/// A user with the means to authenticate.
pub(crate) struct Login {
    pub(crate) user: String,
    secret: Secret,
}

enum Secret {
    Password(String),
    Token(Arc<dyn TokenSource>),
}

impl Login {
    /// A password takes precedence over `tokens`. Returns `None` without a user.
    pub(crate) fn new(
        user: Option<&str>,
        password: Option<&str>,
        tokens: Option<Arc<dyn TokenSource>>,
    ) -> Result<Option<Self>, MailError> {
        let (user, secret) = match (user, password, tokens) {
            (None, None, _) => return Ok(None),
            (Some(user), Some(password), _) => (user, Secret::Password(password.to_owned())),
            (Some(user), None, Some(tokens)) => (user, Secret::Token(tokens)),
            _ => return Err(MailError::setting("user", "must be set together with `password` or `[mail_oauth]`")),
        };
        Ok(Some(Self { user: user.to_owned(), secret }))
    }

    pub(crate) fn is_oauth(&self) -> bool {
        matches!(self.secret, Secret::Token(_))
    }

    /// The password or a current access token.
    pub(crate) async fn secret(&self) -> Result<String, String> {
        match &self.secret {
            Secret::Password(password) => Ok(password.clone()),
            Secret::Token(tokens) => tokens.access_token().await.map_err(|why| format!("no access token: {why}")),
        }
    }

    /// Reports that a login with this secret has failed, so that the next one requests a new token.
    pub(crate) fn failed(&self, secret: &str) {
        if let Secret::Token(tokens) = &self.secret {
            tokens.discard(secret);
        }
    }

    /// The name of the secret, for error messages.
    pub(crate) fn secret_name(&self) -> &'static str {
        if self.is_oauth() { "access token" } else { "password" }
    }
}

/// The XOAUTH2 exchange for IMAP. A second challenge reports an error, and must get an empty response.
pub(crate) struct ImapXoauth2(String);

impl ImapXoauth2 {
    pub(crate) fn new(user: &str, token: &str) -> Self {
        Self(format!("user={user}\x01auth=Bearer {token}\x01\x01"))
    }
}

impl async_imap::Authenticator for ImapXoauth2 {
    type Response = String;

    fn process(&mut self, _challenge: &[u8]) -> String {
        std::mem::take(&mut self.0)
    }
}
