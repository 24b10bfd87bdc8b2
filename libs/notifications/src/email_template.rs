//! The kinds of mail, and the words in them that a house may change.

use serde::{Deserialize, Serialize};
use vestibule_web::{Language, Words};

/// What the words of a house may name, each in curly brackets.
pub const PLACEHOLDERS: [&str; 6] = ["name", "show", "date", "venue", "house", "order"];

/// A mail that buyers get.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum EmailKind {
    /// The order is paid.
    Tickets,
    /// It waits for a bank transfer.
    Transfer,
    /// That has not come in time.
    Lapsed,
    /// The buyer is called in the queue.
    Turn,
    /// The show is tomorrow.
    Reminder,
    /// It has another start.
    Moved,
    /// It does not take place.
    Canceled,
    /// Money goes back.
    Refund,
}

impl EmailKind {
    /// All of them, in the order in which buyers meet them.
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

    /// Its name in addresses, settings and the ids of texts.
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

    /// What the words of a kind may name, or with `None` those of a message. Somebody in the queue has neither a name nor
    /// an order.
    pub fn placeholders(kind: Option<Self>) -> Vec<&'static str> {
        PLACEHOLDERS.into_iter().filter(|name| kind != Some(Self::Turn) || !matches!(*name, "name" | "order")).collect()
    }

    /// The kind with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }
}

/// The subject and the opening of a mail. The facts below them are ours.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailTemplate {
    /// One line.
    pub subject: String,
    /// Plain text. An empty line begins a paragraph.
    pub text: String,
}

impl EmailTemplate {
    /// The words of a house that has not changed them.
    pub fn usual(kind: EmailKind, language: Language) -> Self {
        let names = PLACEHOLDERS.map(|name| format!("{{{name}}}"));
        let values: Vec<_> = PLACEHOLDERS.into_iter().zip(names.iter().map(String::as_str)).collect();
        let say = |part| Words::of(language).say(&format!("letter-{}-{part}", kind.name()), &values);
        Self { subject: say("subject"), text: say("text") }
    }
}

/// A text in pieces: what is plain, and the name in the brackets after it.
fn split_placeholders(text: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    text.split_inclusive('}').map(|piece| {
        let named = piece.strip_suffix('}').and_then(|piece| piece.rsplit_once('{'));
        let named = named.filter(|(_, name)| !name.is_empty() && name.chars().all(char::is_alphabetic));
        named.map_or((piece, None), |(plain, name)| (plain, Some(name)))
    })
}

/// Puts values in place of their names. What a value has in brackets stays. An empty value takes the space before it along,
/// so that `Hello {name},` reads well without a name.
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

/// The first name in brackets that is none of these.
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
