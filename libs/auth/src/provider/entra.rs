//! Microsoft Entra ID's multi-tenant endpoints. Their discovery document has an issuer template, which each ID token
//! fills with its tenant.

use serde_json::Value;

const PLACEHOLDER: &str = "{tenantid}";
/// The names that stand for many tenants in an issuer URL.
pub(super) const SHARED_TENANTS: [&str; 2] = ["common", "organizations"];

/// Returns the tenant for which `template` gives `issuer`.
pub(super) fn tenant_of<'a>(template: &str, issuer: &'a str) -> Option<&'a str> {
    let (prefix, suffix) = template.split_once(PLACEHOLDER)?;
    let tenant = issuer.strip_prefix(prefix)?.strip_suffix(suffix)?;
    (!tenant.is_empty() && tenant.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-')).then_some(tenant)
}

/// Whether the token's `iss` is what `template` gives for its `tid`.
pub(super) fn has_issuer(claims: &Value, template: &str) -> bool {
    let tenant = claims["iss"].as_str().and_then(|issuer| tenant_of(template, issuer));
    tenant.is_some_and(|tenant| claims["tid"] == tenant)
}

/// Whether a key may sign for the token's tenant. Some of the published keys belong to one tenant only.
pub(super) fn may_sign(key: &Value, claims: &Value) -> bool {
    key["issuer"].as_str().is_none_or(|issuer| claims["iss"] == issuer || has_issuer(claims, issuer))
}
