//! Translates the English import messages for seating plans and seat lists, which come from other crates.
//!
//! `phrases/{language}.txt` has one line per message: the English text, ` = `, and the translation. `{name}` is a
//! placeholder whose value is copied. An upper-case placeholder, such as `{WHAT}`, is a nested message and is
//! translated too. The first matching line wins; a message without a match stays in English.

use crate::Language;
use rust_embed::RustEmbed;
use std::sync::LazyLock;

#[derive(RustEmbed)]
#[folder = "phrases"]
struct Files;

/// A message as a sequence of literals and placeholders.
type Pattern = Vec<Piece>;

enum Piece {
    Literal(String),
    Placeholder(String),
}

struct Phrase {
    english: Pattern,
    translation: Pattern,
}

static GERMAN: LazyLock<Vec<Phrase>> = LazyLock::new(|| {
    let file = Files::get("de.txt").map(|file| file.data.into_owned()).unwrap_or_default();
    let text = String::from_utf8(file).unwrap_or_default();
    let lines = text.lines().filter_map(|line| line.split_once(" = "));
    lines.map(|(english, other)| Phrase { english: pattern(english), translation: pattern(other) }).collect()
});

fn pattern(text: &str) -> Pattern {
    let mut pieces = Vec::new();
    let mut rest = text;
    while let Some((words, (gap, after))) =
        rest.split_once('{').and_then(|(words, rest)| Some((words, rest.split_once('}')?)))
    {
        pieces.extend((!words.is_empty()).then(|| Piece::Literal(words.to_owned())));
        pieces.push(Piece::Placeholder(gap.to_owned()));
        rest = after;
    }
    pieces.extend((!rest.is_empty()).then(|| Piece::Literal(rest.to_owned())));
    pieces
}

/// Extracts the placeholder values. `None` if the text does not match the pattern.
fn match_pattern<'a>(pattern: &'a [Piece], text: &'a str) -> Option<Vec<(&'a str, &'a str)>> {
    match pattern {
        [] => text.is_empty().then(Vec::new),
        [Piece::Literal(words), rest @ ..] => match_pattern(rest, text.strip_prefix(words.as_str())?),
        [Piece::Placeholder(name)] => (!text.is_empty()).then(|| vec![(name.as_str(), text)]),
        [Piece::Placeholder(name), rest @ ..] => {
            let [Piece::Literal(next), ..] = rest else { return None };
            // Try every position, since a value may itself contain the next literal.
            text.match_indices(next.as_str()).filter(|(at, _)| *at > 0).find_map(|(at, _)| {
                let mut found = match_pattern(rest, &text[at..])?;
                found.push((name, &text[..at]));
                Some(found)
            })
        }
    }
}

/// Translates a message.
pub(crate) fn translate(text: &str, language: Language) -> String {
    if language == Language::German { to_german(text, 0).unwrap_or_else(|| text.to_owned()) } else { text.to_owned() }
}

/// `depth` is the nesting depth of this message.
fn to_german(text: &str, depth: usize) -> Option<String> {
    if depth > 4 {
        return None;
    }
    GERMAN.iter().find_map(|phrase| {
        let found = match_pattern(&phrase.english, text)?;
        let mut translated = String::new();
        for piece in &phrase.translation {
            match piece {
                Piece::Literal(words) => translated.push_str(words),
                Piece::Placeholder(name) => {
                    let (_, value) = found.iter().find(|(other, _)| other == name)?;
                    let is_nested = name.chars().all(|letter| letter.is_ascii_uppercase());
                    // If an inner message has no translation, this line does not match.
                    if is_nested {
                        translated.push_str(&to_german(value, depth + 1)?)
                    } else {
                        translated.push_str(value)
                    }
                }
            }
        }
        Some(translated)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn import_messages_are_translated_to_german() {
        for (english, wanted) in [
            ("zone 3 (Balcony, left), row 1 (A), seat 15", "Zone 3 (Balcony, left), Reihe 1 (A), Platz 15"),
            ("line 12, column Price", "Zeile 12, Spalte Price"),
            ("“a is not a price” is not a price", "„a is not a price“ ist kein Preis"),
            ("name is a list, and should be a text", "name ist eine Liste und müsste ein Text sein"),
            ("nobody has ever said this", "nobody has ever said this"),
            ("", ""),
        ] {
            assert_eq!(translate(english, Language::German), wanted);
            assert_eq!(translate(english, Language::English), english);
        }
        assert!(GERMAN.len() > 60);
    }
}
