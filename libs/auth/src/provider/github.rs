//! GitHub OAuth 2. GitHub issues no ID token, so the user is fetched from its API with the access token.

use super::{Failure, Profile, Provider};
use serde::Deserialize;
use vestibule_engine::AddressKey;

pub(super) const URL: &str = "https://github.com";

#[derive(Deserialize)]
struct Token {
    access_token: String,
}

/// A login name can be changed and then reused by another user. The id is permanent.
#[derive(Deserialize)]
struct User {
    id: u64,
    login: String,
    name: Option<String>,
}

#[derive(Deserialize)]
struct Email {
    email: String,
    primary: bool,
    verified: bool,
}

pub(super) async fn finish(provider: &Provider, grant: &[(&str, &str)], now_secs: u64) -> Result<Profile, Failure> {
    let secret = provider.client_secret(now_secs)?;
    let url = &provider.issuer;
    let form = [grant, &provider.credentials(&secret)].concat();
    let token: Token = provider.fetch_json(&format!("{url}/login/oauth/access_token"), None, &form).await?;
    let api = if url == URL { "https://api.github.com".to_owned() } else { format!("{url}/api/v3") };
    let bearer = || Some(format!("Bearer {}", token.access_token));
    let user: User = provider.fetch_json(&format!("{api}/user"), bearer(), &[]).await?;
    let emails: Vec<Email> = provider.fetch_json(&format!("{api}/user/emails?per_page=100"), bearer(), &[]).await?;
    let primary = emails.into_iter().find(|email| email.primary);
    let is_verified = provider.trusts_email || primary.as_ref().is_some_and(|email| email.verified);
    let key = AddressKey::of_login(url, &user.id.to_string());
    Ok(Profile::new(key, user.name.unwrap_or(user.login), primary.map(|email| email.email), is_verified))
}
