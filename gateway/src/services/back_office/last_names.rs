//! Last-name extraction for sorting guest lists.

use std::ops::Range;

/// Name suffixes that are not part of the last name.
const SUFFIXES: [&str; 9] = ["jr", "sr", "jun", "sen", "ii", "iii", "iv", "phd", "md"];

/// The byte range of the last name: the last word before any comma or `(`, ignoring suffixes such as Jr.
pub(crate) fn last_name(name: &str) -> Range<usize> {
    let mut rest = name.split([',', '(']).next().unwrap_or(name).trim_end();
    while let Some((before, word)) = rest.rsplit_once(char::is_whitespace) {
        if !SUFFIXES.contains(&word.trim_end_matches('.').to_lowercase().as_str()) {
            return rest.len() - word.len()..rest.len();
        }
        rest = before.trim_end();
    }
    if rest.is_empty() { 0..name.len() } else { 0..rest.len() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_last_name() {
        for (name, last) in [
            ("Ann Byrne", "Byrne"),
            ("Byrne, Ann", "Byrne"),
            ("Ayşe\u{a0}Öztürk", "Öztürk"),
            ("Dr. Eva von Müller-Lüdenscheid", "Müller-Lüdenscheid"),
            ("Sam Davis Jr.", "Davis"),
            ("Sam Davis, Jr.", "Davis"),
            ("Ann Byrne (press)", "Byrne"),
            ("Cher", "Cher"),
            ("(none)", "(none)"),
            ("", ""),
        ] {
            assert_eq!(&name[last_name(name)], last);
        }
    }
}
