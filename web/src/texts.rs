//! Localisation (i18n): the Fluent messages in `texts/{language}/*.ftl`.
//!
//! Messages are trusted HTML; their arguments are escaped. A numeric argument selects the plural form and is formatted
//! with the language's separators.

use crate::{Language, formats};
use fluent_bundle::{FluentArgs, FluentResource, FluentValue, concurrent::FluentBundle};
use minijinja::{HtmlEscape, Value};
use rust_embed::RustEmbed;
use std::{borrow::Cow, collections::HashMap, fmt::Write};

#[derive(RustEmbed)]
#[folder = "texts"]
struct Files;

/// The Fluent messages of one language.
pub(crate) struct Texts {
    pub(crate) language: Language,
    bundle: FluentBundle<FluentResource>,
    /// A cache of the messages that have no variables. Most messages have none.
    fixed: HashMap<String, Value>,
    /// The ids of the messages that start with `in-room-`, by the id of the message that they replace.
    room_variants: HashMap<String, String>,
}

/// A message is missing, or was given the wrong variables.
#[derive(Debug, thiserror::Error)]
#[error("text {id}: {reason}")]
pub(crate) struct TextError {
    id: String,
    reason: String,
}

impl Texts {
    pub(crate) fn new(language: Language) -> Result<Self, TextError> {
        let mut bundle = FluentBundle::new_concurrent(vec![language.id()]);
        // `isolated` adds bidi isolation marks only where needed.
        bundle.set_use_isolating(false);
        bundle.set_formatter(Some(match language {
            Language::German => |value, _| grouped(value, '.'),
            Language::English | Language::Arabic => |value, _| grouped(value, ','),
        }));
        bundle.add_function("KIND", kind_of_name).map_err(|error| TextError::new("KIND", &error.to_string()))?;
        let mut ids = Vec::new();
        for path in Files::iter().filter(|path| path.starts_with(&format!("{}/", language.code()))) {
            let source = read(&path).ok_or_else(|| TextError::new(&path, "not valid UTF-8"))?;
            let resource =
                FluentResource::try_new(source).map_err(|(_, errors)| TextError::new(&path, &format!("{errors:?}")))?;
            ids.extend(resource.entries().filter_map(|entry| match entry {
                fluent_syntax::ast::Entry::Message(message) => Some(message.id.name.to_owned()),
                _ => None,
            }));
            bundle.add_resource(resource).map_err(|errors| TextError::new(&path, &format!("{errors:?}")))?;
        }
        let room_variants =
            ids.iter().filter_map(|id| Some((id.strip_prefix("in-room-")?.to_owned(), id.clone()))).collect();
        let mut texts = Self { language, bundle, fixed: HashMap::new(), room_variants };
        for id in ids {
            if let Ok(text) = texts.format(&id, None) {
                texts.fixed.insert(id, Value::from_safe_string(text));
            }
        }
        Ok(texts)
    }

    /// Looks up a message that has no variables.
    pub(crate) fn fixed(&self, id: &str) -> Option<&Value> {
        #[cfg(test)]
        used::record(id);
        self.fixed.get(id)
    }

    /// Whether a message without variables exists.
    pub(crate) fn has_fixed(&self, id: &str) -> bool {
        self.fixed.contains_key(id)
    }

    /// The id of a message's variant for rooms, which speaks of a site instead of a sale.
    pub(crate) fn room_variant(&self, id: &str) -> Option<&str> {
        self.room_variants.get(id).map(String::as_str)
    }

    /// Formats a message with variables.
    pub(crate) fn format_with(&self, id: &str, args: &FluentArgs<'_>) -> Result<String, TextError> {
        #[cfg(test)]
        used::record(id);
        self.format(id, Some(args))
    }

    /// Looks up a message that has no variables and exists in every language, such as a month name.
    pub(crate) fn word(&self, id: &str) -> &str {
        self.fixed(id).and_then(Value::as_str).unwrap_or_default()
    }

    fn format(&self, id: &str, args: Option<&FluentArgs<'_>>) -> Result<String, TextError> {
        let message = self.bundle.get_message(id).ok_or_else(|| TextError::new(id, "no such message"))?;
        let pattern = message.value().ok_or_else(|| TextError::new(id, "has no value"))?;
        let mut text = String::new();
        let mut errors = Vec::new();
        let written = self.bundle.write_pattern(&mut text, pattern, args, &mut errors);
        match errors.first() {
            None if written.is_ok() => Ok(text),
            error => Err(TextError::new(id, &format!("{error:?}"))),
        }
    }

    /// Converts a template value to a Fluent argument.
    pub(crate) fn argument(&self, value: &Value) -> FluentValue<'static> {
        if let Some(number) = value.as_i64() {
            return number.into();
        }
        match value.as_str() {
            Some(text) if value.is_safe() => text.to_owned().into(),
            Some(text) => self.isolated(text).into(),
            None => value.to_string().into(),
        }
    }

    /// Escapes untrusted text and applies bidi isolation, so that it cannot change the direction of the surrounding
    /// sentence.
    fn isolated(&self, text: &str) -> String {
        let has_bidi = text.chars().any(|c| matches!(c, '\u{590}'..='\u{8ff}' | '\u{200e}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{fb1d}'..='\u{fefc}' | '\u{10800}'..='\u{1efff}'));
        let mut escaped = String::with_capacity(text.len() + 8);
        let _ = if has_bidi {
            write!(escaped, "\u{2068}{}\u{2069}", HtmlEscape(text))
        } else {
            write!(escaped, "{}", HtmlEscape(text))
        };
        escaped
    }
}

impl TextError {
    fn new(id: &str, reason: &str) -> Self {
        Self { id: id.to_owned(), reason: reason.to_owned() }
    }
}

fn read(path: &str) -> Option<String> {
    match Files::get(path)?.data {
        Cow::Borrowed(bytes) => std::str::from_utf8(bytes).ok().map(str::to_owned),
        Cow::Owned(bytes) => String::from_utf8(bytes).ok(),
    }
}

/// The Fluent function `KIND`. A name that is only a `number`, such as a section's, needs a noun before it.
fn kind_of_name<'a>(values: &[FluentValue<'a>], _: &FluentArgs<'_>) -> FluentValue<'a> {
    match values {
        [FluentValue::String(name)] if !name.is_empty() && name.bytes().all(|it| it.is_ascii_digit()) => {
            "number".into()
        }
        _ => "name".into(),
    }
}

/// Numeric arguments are always integers.
fn grouped(value: &FluentValue<'_>, separator: char) -> Option<String> {
    match value {
        FluentValue::Number(number) => Some(formats::grouped(number.value as i64, separator)),
        _ => None,
    }
}

#[cfg(test)]
impl Texts {
    /// The ids of all messages defined for a language.
    pub(crate) fn ids(language: Language) -> std::collections::BTreeSet<String> {
        let own = Files::iter().filter(|path| path.starts_with(language.code()));
        own.flat_map(|path| {
            let resource = FluentResource::try_new(read(&path).expect("a text")).expect("valid");
            let ids = resource.entries().filter_map(|entry| match entry {
                fluent_syntax::ast::Entry::Message(message) => Some(message.id.name.to_owned()),
                _ => None,
            });
            ids.collect::<Vec<_>>()
        })
        .collect()
    }
}

/// Records which messages a test has used.
#[cfg(test)]
pub(crate) mod used {
    use std::{cell::RefCell, collections::BTreeSet};

    thread_local!(static IDS: RefCell<BTreeSet<String>> = const { RefCell::new(BTreeSet::new()) });

    pub(super) fn record(id: &str) {
        IDS.with_borrow_mut(|ids| ids.insert(id.to_owned()));
    }

    /// The messages used in this thread since the last call.
    pub(crate) fn take() -> BTreeSet<String> {
        IDS.take()
    }
}
