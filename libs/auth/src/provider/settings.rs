//! The identity provider configuration file, described in `docs/operations/people.md`.

use super::{Provider, github};
use serde::Deserialize;
use std::collections::BTreeMap;
use vestibule_outbound::{Address, Outbound};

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
    /// The OAuth client secret.
    client_secret: String,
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
        Address::of_operator(&issuer).map_err(|why| bad(&format_args!("issuer: {why}")))?;
        Ok(Provider {
            label: entry.label.unwrap_or_else(|| if entry.github { "GitHub".to_owned() } else { name.clone() }),
            organisation: entry
                .organisation
                .map(|id| id.parse())
                .transpose()
                .map_err(|why| bad(&format_args!("organisation: {why}")))?,
            has_two_factors: entry.two_factors,
            issuer,
            client_id: entry.client_id,
            client_secret: entry.client_secret,
            discovery: (!entry.github).then(Default::default),
            outbound: outbound.clone(),
            name,
        })
    };
    file.providers.into_iter().map(provider).collect()
}
