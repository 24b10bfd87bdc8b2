//! The identity provider configuration file, described in `docs/operations/people.md`.

use super::{ClientSecret, Provider, apple, entra, github};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::path::PathBuf;
use vestibule_outbound::Outbound;

/// Why the file cannot be used. The text holds no secret.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct BadSettings(String);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    /// The identity providers by name. A name has 1 to 40 lower-case letters, digits and hyphens.
    providers: BTreeMap<String, Entry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    /// The name on the sign-in button. Defaults to the provider's name, or to GitHub with `github`.
    label: Option<String>,
    /// The OpenID Connect issuer URL, which is compared exactly. With `github` it is optional, and names a GitHub
    /// Enterprise Server.
    issuer: Option<String>,
    /// Whether the provider is GitHub instead of an OpenID Connect issuer. Defaults to `false`.
    #[serde(default)]
    github: bool,
    /// The OAuth client id.
    client_id: String,
    /// The OAuth client secret. Required unless `private_key` is set.
    client_secret: Option<String>,
    /// For Apple: the content of the `.p8` key file, which signs a new client secret for each sign-in.
    private_key: Option<String>,
    /// For Apple: the id of `private_key`.
    key_id: Option<String>,
    /// For Apple: the id of the developer team.
    team_id: Option<String>,
    /// Whether every address from this provider counts as verified. Set it only if users cannot choose their address.
    /// Otherwise an unverified address gets a confirmation link. Defaults to `false`.
    #[serde(default)]
    trust_email: bool,
    /// For Entra ID's `common` and `organizations` issuers: the ids of the tenants that may sign in. Defaults to all.
    tenants: Option<Vec<String>>,
    /// A PEM file with the CAs to trust instead of the public root CAs and `SSL_CERT_FILE`.
    ca_file: Option<PathBuf>,
    /// Whether `issuer` may be a plain `http://` URL on another machine. Anybody on that network can then sign in as
    /// any of its users. Defaults to `false`.
    #[serde(default)]
    allow_http: bool,
    /// An organisation id (`org_…`). The provider then signs in only the members of that organisation.
    organisation: Option<String>,
    /// Whether the provider requires two factors from every user, so that Vestibule asks for no further one. Defaults
    /// to `false`.
    #[serde(default)]
    two_factors: bool,
}

/// Parses a settings file.
pub fn read(text: &str) -> Result<Vec<Provider>, BadSettings> {
    let file: File = toml::from_str(text).map_err(|error| {
        // Other messages quote a value, which may be a secret.
        let is_plain = ["unknown field", "missing field"].iter().any(|start| error.message().starts_with(start));
        let line = error.span().map_or(0, |span| text.bytes().take(span.start).filter(|byte| *byte == b'\n').count());
        BadSettings(format!(
            "line {}: {}",
            line + 1,
            if is_plain { error.message() } else { "invalid TOML syntax or value type" }
        ))
    })?;
    let outbound = Outbound::new();
    let provider = |(name, entry): (String, Entry)| {
        let bad = |why: &dyn std::fmt::Display| BadSettings(format!("providers.{name}: {why}"));
        if !(1..=40).contains(&name.len())
            || !name.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == b'-')
        {
            return Err(bad(&"the name must be 1 to 40 lower-case letters, digits and hyphens"));
        }
        let issuer =
            entry.issuer.or(entry.github.then(|| github::URL.to_owned())).ok_or_else(|| bad(&"issuer is required"))?;
        let is_multi_tenant =
            !entry.github && entra::SHARED_TENANTS.iter().any(|name| issuer.contains(&format!("/{name}/")));
        if is_multi_tenant && entry.trust_email {
            return Err(bad(&"trust_email cannot be used with a multi-tenant issuer: add the claim xms_edov instead"));
        }
        if entry.tenants.as_ref().is_some_and(|tenants| tenants.is_empty() || !is_multi_tenant) {
            return Err(bad(&"tenants needs at least one id, and an issuer with /common/ or /organizations/"));
        }
        let client_secret = match (entry.client_secret, entry.team_id, entry.key_id, entry.private_key) {
            (Some(secret), None, None, None) => ClientSecret::Fixed(secret),
            (None, Some(team_id), Some(key_id), Some(pem)) => {
                let key = apple::SigningKey::new(team_id, key_id, &pem);
                let key = key.ok_or_else(|| bad(&"private_key: expected a P-256 key in PKCS #8 PEM"))?;
                ClientSecret::Signed(Box::new(key))
            }
            _ => return Err(bad(&"set either client_secret, or team_id, key_id and private_key")),
        };
        let outbound = match entry.ca_file {
            Some(path) => {
                let pem = std::fs::read(path).map_err(|why| bad(&format_args!("ca_file cannot be read: {why}")))?;
                Outbound::with_ca(&pem).ok_or_else(|| bad(&"ca_file has no PEM certificate"))?
            }
            None => outbound.clone(),
        };
        let provider = Provider {
            label: entry.label.unwrap_or_else(|| if entry.github { "GitHub".to_owned() } else { name.clone() }),
            organisation: entry
                .organisation
                .map(|id| id.parse())
                .transpose()
                .map_err(|why| bad(&format_args!("organisation: {why}")))?,
            has_two_factors: entry.two_factors,
            issuer,
            client_id: entry.client_id,
            client_secret,
            trusts_email: entry.trust_email,
            allows_http: entry.allow_http,
            tenants: entry.tenants,
            discovery: (!entry.github).then(Default::default),
            outbound,
            name: name.clone(),
        };
        provider.own_address(&provider.issuer).map_err(|why| bad(&format_args!("issuer: {why}")))?;
        Ok(provider)
    };
    file.providers.into_iter().map(provider).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unusable_settings_are_refused_with_the_key() {
        let error = |issuer: &str, keys: &str| {
            let text = format!("[providers.id]\nissuer = '{issuer}'\nclient_id = 'us'\n{keys}");
            read(&text).err().map(|error| error.to_string())
        };
        let single = "https://id.example";
        let shared = "https://id.example/common/v2.0";
        let plain = "http://keycloak:8080";
        for (issuer, keys, expected) in [
            (single, "", "set either client_secret"),
            (single, "client_secret = 'hush'\nteam_id = 't'", "set either client_secret"),
            (single, "team_id = 't'\nkey_id = 'k'\nprivate_key = 'hush'", "private_key: expected"),
            (single, "client_secret = 'hush'\nca_file = 'missing.pem'", "ca_file cannot be read"),
            (single, "client_secret = 'hush'\nca_file = 'Cargo.toml'", "ca_file has no"),
            (single, "client_secret = 'hush'\ntenants = ['a']", "tenants needs"),
            (shared, "client_secret = 'hush'\ntenants = []", "tenants needs"),
            (shared, "client_secret = 'hush'\ntrust_email = true", "trust_email cannot"),
            (plain, "client_secret = 'hush'", "issuer: it does not begin with https://"),
        ] {
            let error = error(issuer, keys).unwrap_or_default();
            assert!(error.contains(expected) && !error.contains("hush"), "{keys}: {error}");
        }
        assert_eq!(error(plain, "client_secret = 'hush'\nallow_http = true"), None);
    }
}
