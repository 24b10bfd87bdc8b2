//! Keeps an SMS within the GSM 7-bit alphabet where possible. A single other character switches the message to UCS-2,
//! which more than doubles the number of paid segments.

/// Replaces typographic punctuation with ASCII, and removes invisible characters. Letters are left as they are.
pub(super) fn plain_punctuation(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '‘' | '’' | '‚' | '‛' | '′' | '‹' | '›' | '´' | '`' | 'ʼ' => plain.push('\''),
            '“' | '”' | '„' | '‟' | '″' | '«' | '»' => plain.push('"'),
            '\u{2010}'..='\u{2015}' | '−' | '·' | '•' => plain.push('-'),
            '…' => plain.push_str("..."),
            '×' => plain.push('x'),
            '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}' | '™' | '®' => {}
            _ if letter.is_whitespace() => plain.push(' '),
            _ => plain.push(letter),
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typographic_punctuation_becomes_ascii() {
        let plain = plain_punctuation("A Midsummer Night’s Dream – „Zauber\u{ad}flöte“… 7\u{202f}pm 魔笛");
        assert_eq!(plain, "A Midsummer Night's Dream - \"Zauberflöte\"... 7 pm 魔笛");
    }
}
