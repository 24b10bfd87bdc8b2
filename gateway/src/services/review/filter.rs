//! Signals as pages and the API name them.

use crate::common::error::{ServiceError, out_of_bounds};
use vestibule_api::words;
use vestibule_engine::{SignalFilter, SignalKind, Signals};
use vestibule_notifications::links::SignalKey;

fn name_of(kind: SignalKind) -> &'static str {
    words::SignalKind::from(kind).as_str()
}

/// The text that stands for a group's value.
pub(crate) fn format_signal(value: u64) -> String {
    format!("{value:012x}")
}

/// Reads the parameter `by`.
pub(crate) fn parse_signal_kind(name: &str) -> Result<SignalKind, ServiceError> {
    let kind = SignalKind::ALL.into_iter().find(|&kind| name_of(kind) == name);
    kind.ok_or_else(|| out_of_bounds("by", "expected network, mailDomain, card or label"))
}

/// Reads the fields `network`, `mailDomain`, `card` and `label`. An empty one is absent.
pub(crate) fn parse_signal_filter<'a>(
    value_of: impl Fn(&str) -> Option<&'a str>,
) -> Result<SignalFilter, ServiceError> {
    let mut filter = SignalFilter::default();
    for kind in SignalKind::ALL {
        let name = name_of(kind);
        let Some(text) = value_of(name).filter(|text| !text.is_empty()) else { continue };
        // `from_str_radix` alone would accept a sign.
        let is_hex = text.bytes().all(|byte| byte.is_ascii_hexdigit());
        match u64::from_str_radix(text, 16) {
            Ok(value) if is_hex => filter = filter.with(kind, value),
            _ => return Err(out_of_bounds(name, "expected the value of a group, such as 5f3a9c01d2e4")),
        }
    }
    Ok(filter)
}

/// Refuses the filter that matches everybody.
pub(super) fn require_signal(filter: &SignalFilter) -> Result<(), ServiceError> {
    if *filter == SignalFilter::default() {
        return Err(out_of_bounds("group", "expected at least one of network, mailDomain, card and label"));
    }
    Ok(())
}

/// The label that has this value.
pub(super) fn label_text(value: u64) -> String {
    value.to_be_bytes().into_iter().filter(|byte| (b' '..=b'~').contains(byte)).map(char::from).collect()
}

/// The value of a mail domain in the tour of this key.
pub(super) fn domain_value(key: &SignalKey, domain: &str) -> Option<u64> {
    Signals { mail_domain: key.mail_domain(domain), ..Signals::default() }.value(SignalKind::MailDomain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_is_named_by_its_bytes() {
        let signals = Signals { label: *b"a 9\0", ..Signals::default() };
        assert_eq!(signals.value(SignalKind::Label).map(label_text).as_deref(), Some("a 9"));
    }
}
