//! Validates email addresses for use in SMTP commands and headers.

use lettre::Address;

/// RFC 5321 limits a path to 256 bytes, including its two angle brackets.
const ADDRESS_LEN_MAX: usize = 254;

/// The address with its domain in ASCII.
///
/// Quoted local parts and domains such as `[10.0.0.1]` are refused. No buyer has one, and servers disagree on how to read them.
pub(crate) fn parse(text: &str) -> Option<Address> {
    let (local, domain) = text.trim().rsplit_once('@')?;
    let domain = ascii_domain(domain)?;
    let fits = local.len() + 1 + domain.len() <= ADDRESS_LEN_MAX;
    if !fits || local.contains(|c: char| c == '"' || c.is_control() || c.is_whitespace()) {
        return None;
    }
    Address::new(local, domain).ok()
}

/// Like [`parse`], for addresses that must pass through servers without SMTPUTF8.
pub(crate) fn parse_ascii(text: &str) -> Option<Address> {
    parse(text).filter(|address| address.user().is_ascii())
}

/// The domain in lower case, and in punycode if it is international.
pub(crate) fn ascii_domain(text: &str) -> Option<String> {
    let is_label = |label: &str| {
        (1..=63).contains(&label.len()) && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    if text.len() > 4 * ADDRESS_LEN_MAX {
        return None;
    }
    idna::domain_to_ascii(text).ok().filter(|domain| domain.len() < ADDRESS_LEN_MAX && domain.split('.').all(is_label))
}
