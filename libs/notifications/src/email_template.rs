//! Email kinds and the templates that an organisation can customise.

use serde::{Deserialize, Serialize};
use vestibule_web::{Language, Words};

/// The placeholders that a template may use, each in braces.
pub const PLACEHOLDERS: [&str; 6] = ["name", "show", "date", "venue", "house", "order"];

/// A kind of email that buyers receive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum EmailKind {
    /// The order is paid.
    Tickets,
    /// The order awaits a bank transfer.
    Transfer,
    /// The bank transfer did not arrive in time.
    Lapsed,
    /// It is the buyer's turn in the queue.
    Turn,
    /// The show is tomorrow.
    Reminder,
    /// The showtime was rescheduled.
    Moved,
    /// The showtime was cancelled.
    Canceled,
    /// Money is being refunded.
    Refund,
}

impl EmailKind {
    /// All kinds, in the order in which a buyer would receive them.
    pub const ALL: [Self; 8] = [
        Self::Turn,
        Self::Transfer,
        Self::Lapsed,
        Self::Tickets,
        Self::Reminder,
        Self::Moved,
        Self::Canceled,
        Self::Refund,
    ];

    /// The name used in URLs, settings and Fluent keys.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Tickets => "tickets",
            Self::Transfer => "transfer",
            Self::Lapsed => "lapsed",
            Self::Turn => "turn",
            Self::Reminder => "reminder",
            Self::Moved => "moved",
            Self::Canceled => "canceled",
            Self::Refund => "refund",
        }
    }

    /// The placeholders available to a kind, or to an organiser message if `None`. A buyer in the queue has no name or
    /// order yet.
    pub fn placeholders(kind: Option<Self>) -> Vec<&'static str> {
        PLACEHOLDERS.into_iter().filter(|name| kind != Some(Self::Turn) || !matches!(*name, "name" | "order")).collect()
    }

    /// The kind with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }
}

/// An email's customisable subject and opening text. The booking details below them are fixed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailTemplate {
    /// The subject line.
    pub subject: String,
    /// Plain text. An empty line begins a paragraph.
    pub text: String,
}

impl EmailTemplate {
    /// The default template.
    pub fn usual(kind: EmailKind, language: Language) -> Self {
        Self::built_in(kind.name(), language)
    }

    /// The template with the Fluent keys `email-{name}-subject` and `email-{name}-text`.
    pub(crate) fn built_in(name: &str, language: Language) -> Self {
        let names = PLACEHOLDERS.map(|name| format!("{{{name}}}"));
        let values: Vec<_> = PLACEHOLDERS.into_iter().zip(names.iter().map(String::as_str)).collect();
        let say = |part| Words::of(language).say(&format!("email-{name}-{part}"), &values);
        Self { subject: say("subject"), text: say("text") }
    }
}

/// Splits text into pairs of literal text and the placeholder that follows it.
fn split_placeholders(text: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    text.split_inclusive('}').map(|piece| {
        let named = piece.strip_suffix('}').and_then(|piece| piece.rsplit_once('{'));
        let named = named.filter(|(_, name)| {
            name.starts_with(char::is_alphabetic) && name.chars().all(|it| it.is_alphanumeric() || "_.-".contains(it))
        });
        named.map_or((piece, None), |(plain, name)| (plain, Some(name)))
    })
}

/// Substitutes placeholders. Braces inside values are not expanded. An empty value also removes the preceding space, so
/// that `Hello {name},` reads well without a name.
pub fn fill(text: &str, values: &[(&str, &str)]) -> String {
    let mut filled = String::new();
    for (plain, name) in split_placeholders(text) {
        match (name, values.iter().find(|(known, _)| Some(*known) == name)) {
            (_, Some((_, ""))) => filled.push_str(plain.strip_suffix(' ').unwrap_or(plain)),
            (_, Some((_, value))) => filled.extend([plain, value]),
            (Some(name), None) => filled.extend([plain, "{", name, "}"]),
            (None, None) => filled.push_str(plain),
        }
    }
    filled
}

/// Returns the first placeholder that is not in `known`.
pub fn unknown_placeholder(text: &str, known: &[&str]) -> Option<String> {
    split_placeholders(text).filter_map(|(_, name)| name).find(|name| !known.contains(name)).map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_not_expanded_and_empty_name_leaves_no_gap() {
        let values = [("name", ""), ("show", "{date} }{"), ("date", "today")];
        assert_eq!(
            fill("Hello {name}, {show} is {date} {x} {1} :-} {", &values),
            "Hello, {date} }{ is today {x} {1} :-} {"
        );
        assert_eq!(unknown_placeholder("{show} {{Name}} {}", &PLACEHOLDERS).as_deref(), Some("Name"));
    }
}
