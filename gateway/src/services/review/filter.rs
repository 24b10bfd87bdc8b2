//! Signals as pages and the API name them.

use crate::common::error::{ServiceError, out_of_bounds};
use std::collections::BTreeMap;
use vestibule_api::words;
use vestibule_engine::{SignalFilter, SignalKind, Signals};
use vestibule_notifications::links::SignalKey;

/// The highest bot score that a CDN gives.
const BOT_SCORE_MAX: u8 = 100;

fn name_of(kind: SignalKind) -> &'static str {
    words::SignalKind::from(kind).as_str()
}

/// The number of hexadecimal digits in a value. It is fixed, so that a shortened value can be refused.
const fn value_len(kind: SignalKind) -> usize {
    match kind {
        SignalKind::Network | SignalKind::MailDomain | SignalKind::Label => 12,
        SignalKind::Card => 16,
    }
}

/// The text that stands for a group's value.
pub(crate) fn format_signal(kind: SignalKind, value: u64) -> String {
    let len = value_len(kind);
    format!("{value:0len$x}")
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
        let len = value_len(kind);
        match u64::from_str_radix(text, 16) {
            Ok(value) if is_hex && text.len() == len => filter = filter.with(kind, value),
            _ => {
                let expected = format!("expected all {len} hexadecimal digits of a value from the list of groups");
                return Err(out_of_bounds(name, format!("{expected}: pages show only a part of it")));
            }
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

/// The bot scores by their values in the tour of this key. No other label has a name, because only its hash is stored.
pub(super) fn label_names(key: &SignalKey) -> BTreeMap<u64, String> {
    let with_value = |name: String| {
        let signals = Signals { label: key.label(name.as_bytes()), ..Signals::default() };
        Some((signals.value(SignalKind::Label)?, name))
    };
    (0..=BOT_SCORE_MAX).map(|score| score.to_string()).filter_map(with_value).collect()
}

/// The value of a mail domain in the tour of this key.
pub(super) fn domain_value(key: &SignalKey, domain: &str) -> Option<u64> {
    Signals { mail_domain: key.mail_domain(domain), ..Signals::default() }.value(SignalKind::MailDomain)
}
