//! Template functions for event and seller information.

use crate::{texts::Texts, views::KINDS};
use minijinja::{Environment, Value};
use std::{fmt::Write, sync::Arc};

/// The maximum length of a link preview's description, in characters.
const EXCERPT_LEN_MAX: usize = 200;

pub(super) fn add_functions(pages: &mut Environment<'static>, texts: &Arc<Texts>) {
    pages.add_global("kinds", KINDS.into_iter().map(Value::from).collect::<Value>());
    // API clients may set any category. Unknown ones are shown untranslated.
    let words = Arc::clone(texts);
    pages.add_function("kind", move |category: &str| {
        let known = KINDS.into_iter().find(|kind| kind.eq_ignore_ascii_case(category.trim()));
        known.and_then(|kind| words.fixed(&format!("kind-{kind}")).cloned()).unwrap_or_else(|| category.into())
    });
    pages.add_filter("excerpt", excerpt);
    pages.add_filter("mailbox", encode_mailto);
    pages.add_filter("dial", normalise_phone);
}

/// Shortens a text to a single-line excerpt.
fn excerpt(text: &str) -> String {
    let mut line = String::new();
    for word in text.split_whitespace() {
        if line.chars().count() + word.chars().count() >= EXCERPT_LEN_MAX {
            // Some languages have no spaces.
            let cut = if line.is_empty() { word.chars().take(EXCERPT_LEN_MAX).collect() } else { line };
            return cut + "…";
        }
        line = if line.is_empty() { word.to_owned() } else { format!("{line} {word}") };
    }
    line
}

/// Encodes an email address for a `mailto:` URL (RFC 6068).
fn encode_mailto(address: &str) -> String {
    address.bytes().fold(String::new(), |mut text, byte| {
        let is_plain = byte.is_ascii_alphanumeric() || b"@.-_".contains(&byte);
        // Writing to a string cannot fail.
        let _ = if is_plain { write!(text, "{}", char::from(byte)) } else { write!(text, "%{byte:02X}") };
        text
    })
}

/// Normalises a phone number for a `tel:` URL. The 0 in `+44 (0)20` is not dialled.
fn normalise_phone(number: &str) -> String {
    let number = if number.starts_with('+') { number.replace("(0)", "") } else { number.to_owned() };
    number.chars().filter(|sign| sign.is_ascii_digit() || *sign == '+').collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filters_format_excerpts_and_contact_links() {
        assert_eq!(excerpt("One\n\ntwo"), "One two");
        assert!(excerpt(&"word ".repeat(99)).ends_with("word…"));
        assert_eq!(excerpt(&"字".repeat(999)).chars().count(), EXCERPT_LEN_MAX + 1);
        assert_eq!(encode_mailto("a?cc=b@example.org"), "a%3Fcc%3Db@example.org");
        assert_eq!([normalise_phone("+44 (0)20 7946-0000"), normalise_phone("(0)20 1")], ["+442079460000", "0201"]);
    }
}
