//! The payment accounts configuration file. Its secrets stay in the gateway and never appear in errors, logs or
//! commands.
//!
//! ```toml
//! gateways = 2
//!
//! [accounts.stripe]
//! provider = "stripe"
//! key = "sk_live_…"
//! webhook_secrets = ["whsec_…"]
//! ```

use crate::mollie::{self, Mollie};
use crate::rate_limit::Limits;
use crate::stripe::{self, Stripe};
use crate::{Accounts, Provider, Transport};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use vestibule_engine::{BY_TRANSFER, OrganisationId, PAYMENT_METHOD_LEN_MAX};
use vestibule_outbound::Address;

/// Built-in payment method names, which no account may use.
const RESERVED: [&str; 6] = [BY_TRANSFER, "cash", "offset", "card", "free", crate::sandbox::NAME];
/// Mollie's payment methods with immediate confirmation. Mollie offers those that the account has enabled.
const MOLLIE_METHODS: [&str; 6] = ["creditcard", "applepay", "ideal", "bancontact", "eps", "paypal"];

/// Why a settings file cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct BadSettings(String);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    /// The number of gateways that share each account's rate limit: 1 to 1,000, and 1 by default.
    gateways: Option<u32>,
    /// The payment accounts by name; the file must define at least one. A name consists of lower-case letters, digits
    /// and hyphens. Never rename an account, because orders store its name for their refunds.
    #[serde(default)]
    accounts: BTreeMap<String, Entry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    /// `stripe` or `mollie`.
    provider: String,
    /// The secret API key: `sk_…` or `rk_…` for Stripe, and `live_…` or `test_…` for Mollie.
    key: String,
    /// Stripe only: the API version. Defaults to the version that this release was written for.
    version: Option<String>,
    /// Stripe only, and required there: the webhook signing secrets (`whsec_…`). List two during a rotation.
    webhook_secrets: Option<Vec<String>>,
    /// Mollie only: the payment methods to offer. Leave out those that take days to confirm. Defaults to `creditcard`,
    /// `applepay`, `ideal`, `bancontact`, `eps` and `paypal`.
    methods: Option<Vec<String>>,
    /// The ids (`org_…`) of the organisations that use this account. Defaults to all that have no other account.
    organisations: Option<Vec<String>>,
    /// The provider's rate limit for this account: 1 to 100,000. Defaults to 100, or to 25 with a Stripe test key.
    /// Stripe also limits each endpoint, which must allow a quarter of this, and at least 25.
    calls_per_second: Option<u32>,
    /// The base URL of the API, which must use HTTPS or loopback. Defaults to the provider's own.
    url: Option<String>,
}

/// Parses a settings file. The accounts send their requests through `transport`.
pub fn read(text: &str, transport: &Arc<dyn Transport>) -> Result<Accounts, BadSettings> {
    let file: File = toml::from_str(text).map_err(|error| redact_parse_error(text, &error))?;
    let gateways = file.gateways.unwrap_or(1);
    if !(1..=1_000).contains(&gateways) {
        return Err(BadSettings(format!("gateways: {gateways} is not between 1 and 1000")));
    }
    if file.accounts.is_empty() {
        return Err(BadSettings("no account is defined: add a section such as [accounts.stripe]".to_owned()));
    }
    let mut accounts = Accounts::default();
    let mut served = BTreeSet::new();
    for (name, entry) in file.accounts {
        let wrong = |reason: String| BadSettings(format!("accounts.{name}: {reason}"));
        check_name(&name).map_err(wrong)?;
        let organisations = entry.organisations.as_deref().map(parse_organisations).transpose().map_err(wrong)?;
        let named: Vec<Option<OrganisationId>> =
            organisations.as_ref().map_or(vec![None], |all| all.iter().copied().map(Some).collect());
        if let Some(twice) = named.into_iter().find(|organisation| !served.insert(*organisation)) {
            let who = twice.map_or("all other organisations".to_owned(), |organisation| organisation.to_string());
            return Err(wrong(format!("another account already takes payments for {who}: see `organisations`")));
        }
        accounts.add(&name, entry.provider(gateways, Arc::clone(transport)).map_err(wrong)?, organisations.as_deref());
    }
    Ok(accounts)
}

/// Redacts a TOML error. The original quotes the source line and may quote a value, and either may be a secret.
fn redact_parse_error(text: &str, error: &toml::de::Error) -> BadSettings {
    let line = text.as_bytes()[..error.span().map_or(0, |span| span.start).min(text.len())]
        .split(|&byte| byte == b'\n')
        .count();
    let message = error.message();
    let reason = match message.rsplit_once(", expected ") {
        Some((start, wanted)) if start.starts_with("unknown field") => {
            format!("there is no such setting; there are {wanted}")
        }
        Some((start, wanted)) if start.starts_with("invalid") => format!("the value has to be {wanted}"),
        _ => message.to_owned(),
    };
    BadSettings(format!("line {line}: {reason}"))
}

fn check_name(name: &str) -> Result<(), String> {
    let is_plain = name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    if !is_plain || !(1..=PAYMENT_METHOD_LEN_MAX).contains(&name.len()) {
        return Err(format!("the name must be 1 to {PAYMENT_METHOD_LEN_MAX} lower-case letters, digits and hyphens"));
    }
    if RESERVED.contains(&name) { Err("this name is reserved: choose another".to_owned()) } else { Ok(()) }
}

fn parse_organisations(ids: &[String]) -> Result<Vec<OrganisationId>, String> {
    let read = |id: &String| id.parse().map_err(|_| "organisations: expected ids that begin with org_".to_owned());
    ids.iter().map(read).collect()
}

impl Entry {
    fn provider(self, gateways: u32, transport: Arc<dyn Transport>) -> Result<Arc<dyn Provider>, String> {
        let Self { provider, key, version, webhook_secrets, methods, calls_per_second, url, .. } = self;
        if calls_per_second.is_some_and(|calls| !(1..=100_000).contains(&calls)) {
            return Err("calls_per_second is not between 1 and 100000".to_owned());
        }
        let limits = |usual: u32| {
            let total = calls_per_second.unwrap_or(usual);
            Limits { total, per_endpoint: (total / 4).max(25).min(total), gateways }
        };
        let base = |usual: &str| {
            let url = url.as_deref().unwrap_or(usual).trim_end_matches('/');
            Address::of_operator(url).map(|_| url.to_owned()).map_err(|error| format!("url: {error}"))
        };
        let begins = |text: &str, starts: &[&str]| starts.iter().any(|start| text.starts_with(start));
        let invalid_header = |_| "key or version contains a character that is invalid in an HTTP header".to_owned();
        match &*provider {
            "stripe" if methods.is_some() => Err("methods applies only to Mollie".to_owned()),
            "stripe" if !begins(&key, &["sk_", "rk_"]) => {
                Err("key: Stripe's secret keys begin with sk_ or rk_".to_owned())
            }
            "stripe" => {
                let secrets =
                    webhook_secrets.filter(|all| !all.is_empty() && all.iter().all(|it| begins(it, &["whsec_"])));
                let secrets =
                    secrets.ok_or("webhook_secrets: expected a list of one or more secrets that begin with whsec_")?;
                let limits = limits(if stripe::is_test_key(&key) { 25 } else { 100 });
                let version = version.as_deref().unwrap_or(stripe::VERSION);
                stripe::check_version(version)?;
                Ok(Arc::new(
                    Stripe::new(transport, &base(stripe::URL)?, (&key, version), secrets, limits)
                        .map_err(invalid_header)?,
                ))
            }
            "mollie" if version.is_some() || webhook_secrets.is_some() => {
                Err("version and webhook_secrets apply only to Stripe".to_owned())
            }
            "mollie" if !begins(&key, &["live_", "test_"]) => {
                Err("key: Mollie's keys begin with live_ or test_".to_owned())
            }
            "mollie" => {
                let methods =
                    methods.filter(|all| !all.is_empty()).unwrap_or_else(|| MOLLIE_METHODS.map(String::from).into());
                Ok(Arc::new(
                    Mollie::new(transport, &base(mollie::URL)?, &key, methods, limits(100)).map_err(invalid_header)?,
                ))
            }
            _ => Err("provider must be \"stripe\" or \"mollie\"".to_owned()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_outbound::Outbound;

    const STRIPE: &str =
        "[accounts.stripe]\nprovider = 'stripe'\nkey = 'sk_live_SECRET'\nwebhook_secrets = ['whsec_SECRET']\n";

    fn accounts(text: &str) -> Result<Accounts, BadSettings> {
        read(text, &(Arc::new(Outbound::new()) as Arc<dyn Transport>))
    }

    #[test]
    fn organisation_uses_its_own_or_the_default_account() {
        let mollie = |name: &str, organisations: &str| {
            format!("[accounts.{name}]\nprovider = 'mollie'\nkey = 'test_SECRET'\norganisations = [{organisations}]\n")
        };
        let text =
            format!("\u{feff}{STRIPE}{}{}", mollie("opera", &format!("'{}'", OrganisationId(7))), mollie("old", ""));
        let accounts = accounts(&text).unwrap();
        let of = |organisation| accounts.of_organisation(OrganisationId(organisation)).unwrap();
        assert_eq!([&*of(7).name, &*of(8).name], ["opera", "stripe"]);
        assert_eq!((of(8).provider.abilities().per_minute, of(7).provider.abilities().is_test), (Some(675), true));
        assert!(accounts.named("old").is_some());
    }

    #[test]
    fn errors_name_the_problem_without_leaking_secrets() {
        let cases = [
            (String::new(), "no account"),
            (STRIPE.replace("['whsec_SECRET']", "'whsec_SECRET'"), "line 4: the value has to be a sequence"),
            (STRIPE.replace("'sk_live_SECRET'", "sk_live_SECRET"), "line 3: "),
            (STRIPE.replace("'sk_live_SECRET'", "'sk_live_SECRET"), "line 3: "),
            (format!("{STRIPE}sk_live_SECRET = 1"), "line 5: there is no such setting"),
            (STRIPE.replace("sk_", "pk_"), "begin with sk_"),
            (STRIPE.replace("whsec_", ""), "webhook_secrets"),
            (STRIPE.replace(".stripe", ".transfer"), "reserved"),
            (format!("{STRIPE}url = 'http://stripe.example'"), "https"),
            (format!("{STRIPE}organisations = ['Opera']"), "org_"),
            (format!("{STRIPE}{}", STRIPE.replace(".stripe", ".two")), "another account"),
            (format!("gateways = 0\n{STRIPE}"), "gateways"),
        ];
        for (text, wanted) in cases {
            let error = accounts(&text).err().unwrap().to_string();
            assert!(error.contains(wanted) && !error.contains("SECRET"), "{error}");
        }
    }
}
