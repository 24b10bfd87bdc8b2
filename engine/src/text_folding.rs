//! Text normalisation (case and accent folding) for search: `zurich`, `LODZ` and `istanbul` find Zürich, Łódź and
//! İstanbul.
//!
//! Use this only in queries. The Unicode tables change between versions, and commands must be deterministic across
//! nodes.

use std::collections::BTreeSet;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::{canonical_combining_class, decompose_compatible};

/// Lowercases the text, removes accents and invisible characters, and collapses white space.
pub fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for letter in text.chars() {
        if letter.is_ascii() {
            push(letter.to_ascii_lowercase(), &mut plain);
        } else {
            decompose_compatible(letter, |part| push_part(part, &mut plain));
        }
    }
    if plain.ends_with(' ') {
        plain.pop();
    }
    plain
}

/// Transliterates letters such as ü and å to digraphs: `Mueller`, `Aarhus`. `None` if the text has no such letter.
fn transliterate(text: &str) -> Option<String> {
    if text.is_ascii() {
        return None;
    }
    let small: String = text.nfc().flat_map(char::to_lowercase).collect();
    let pairs = [('ä', "ae"), ('ö', "oe"), ('ü', "ue"), ('ø', "oe"), ('å', "aa")];
    let long = pairs.into_iter().fold(small.clone(), |text, (letter, two)| text.replace(letter, two));
    (long != small).then(|| plain(&long))
}

/// All normalised spellings of the text, for matching against [`Words`].
pub(crate) fn spellings(text: &str) -> String {
    transliterate(text).map_or_else(|| plain(text), |long| format!("{} {long}", plain(text)))
}

/// Distinct search terms, each matched separately. The longest come first, because they are the most selective.
#[derive(Debug, Clone)]
pub(crate) struct Words(pub(crate) Vec<(String, Option<String>)>);

impl Words {
    pub(crate) fn new(text: &str) -> Self {
        let words = text.split(|letter: char| letter.is_whitespace() || letter == ',');
        let words: BTreeSet<_> = words.map(|word| (plain(word), transliterate(word))).collect();
        let mut words: Vec<_> = words.into_iter().filter(|(word, _)| !word.is_empty()).collect();
        words.sort_by_key(|(word, _)| std::cmp::Reverse(word.len()));
        Self(words)
    }

    /// Whether every term occurs in one of `texts`, which come from [`spellings`].
    pub(crate) fn are_in(&self, texts: &[&str]) -> bool {
        let is_in = |word: &String| texts.iter().any(|text| text.contains(&**word));
        self.0.iter().all(|(word, long)| is_in(word) || long.as_ref().is_some_and(is_in))
    }
}

/// The normalised and transliterated spellings of a name. Two names match if they share a spelling.
pub(crate) fn both_spellings(text: &str) -> [Box<str>; 2] {
    [plain(text).into(), transliterate(text).unwrap_or_else(|| plain(text)).into()]
}

/// Adds a letter, or a space if a word ends here.
fn push(letter: char, plain: &mut String) {
    if !letter.is_whitespace() {
        plain.push(letter);
    } else if !plain.is_empty() && !plain.ends_with(' ') {
        plain.push(' ');
    }
}

fn push_part(part: char, plain: &mut String) {
    let is_invisible = matches!(part, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}');
    // Strip European accents and Hebrew and Arabic vowel points. In other scripts, combining marks form a different
    // letter.
    let is_accent = matches!(canonical_combining_class(part), 10..=35 | 202..=240);
    if is_invisible || is_accent {
        return;
    }
    for letter in part.to_lowercase() {
        match letter {
            // Letters without a Unicode decomposition.
            'ß' => plain.push_str("ss"),
            'æ' => plain.push_str("ae"),
            'œ' => plain.push_str("oe"),
            'þ' => plain.push_str("th"),
            'ø' => plain.push('o'),
            'ł' => plain.push('l'),
            'đ' | 'ð' => plain.push('d'),
            'ħ' => plain.push('h'),
            'ŧ' => plain.push('t'),
            'ı' => plain.push('i'),
            'ς' => plain.push('σ'),
            // Map typographic punctuation to ASCII.
            '\u{2018}' | '\u{2019}' | 'ʼ' => plain.push('\''),
            '\u{2010}'..='\u{2015}' => plain.push('-'),
            other => push(other, plain),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::plain;

    #[test]
    fn normalisation_ignores_case_and_accents() {
        for (typed, meant) in [
            ("zurich", "Zürich"),
            ("Zu\u{308}rich ", "zürich"),
            ("LODZ", "Łódź"),
            ("istanbul", "İstanbul"),
            ("ISTANBUL", "ıstanbul"),
            ("  blåtur", "Bla\u{30a}tur"),
            ("strasse", "Straße"),
            ("STRASSE", "STRAẞE"),
            ("malmo", "Malmö"),
            ("kobenhavn", "København"),
            ("ΟΔΟΣ", "οδός"),
            ("ho chi minh", "Hồ Chí\u{a0}Minh"),
            ("rock'n'roll", "Rock\u{2019}n\u{2019}Roll"),
            ("ancient music", "An\u{ad}cient  music"),
            ("\u{fb01}delio", "Fidelio"),
            ("서울", "\u{1109}\u{1165}\u{110b}\u{116e}\u{11af}"),
            ("", " \t"),
        ] {
            assert_eq!(plain(typed), plain(meant), "{typed:?} and {meant:?}");
        }
        // These pairs are different letters, not accented variants.
        for (one, other) in [("か", "が"), ("कि", "की"), ("a", "o")] {
            assert_ne!(plain(one), plain(other));
        }
    }
}
