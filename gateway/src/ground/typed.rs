//! Checks for text that people type. They apply only to new input: stored data was accepted by the rules of its time.

use super::fault::{Fault, out_of_bounds};
use vestibule_engine::BUYER_LEN_MAX;

/// Refuses control characters in a name or title, and text of which nothing is visible.
pub(crate) fn check_name(field: &str, text: &str) -> Result<(), Fault> {
    if !text.is_empty() && text.chars().all(is_blank) {
        return Err(out_of_bounds(field, "it contains no visible text"));
    }
    check_line(field, text)
}

/// Refuses control characters in a text of one line.
pub(crate) fn check_line(field: &str, text: &str) -> Result<(), Fault> {
    check(field, text, |_| false)
}

/// Refuses control characters in a text that may have several lines.
pub(crate) fn check_lines(field: &str, text: &str) -> Result<(), Fault> {
    check(field, text, |letter| matches!(letter, '\n' | '\r' | '\t'))
}

fn check(field: &str, text: &str, is_allowed: fn(char) -> bool) -> Result<(), Fault> {
    // The last two reverse the direction of all text after them.
    let is_control = |&letter: &char| letter.is_control() || matches!(letter, '\u{202d}' | '\u{202e}');
    match text.chars().filter(is_control).find(|&letter| !is_allowed(letter)) {
        Some(bad) => Err(out_of_bounds(field, format!("it has the control character U+{:04X}", u32::from(bad)))),
        None => Ok(()),
    }
}

/// The name of a buyer, trimmed.
pub(crate) fn buyer(text: &str) -> Result<String, Fault> {
    let name = text.trim_matches(is_blank);
    check_line("name", name)?;
    match name.chars().count() {
        0 => Err(out_of_bounds("name", "it contains no visible text")),
        1..=BUYER_LEN_MAX => Ok(name.to_owned()),
        len => Err(out_of_bounds("name", format!("{len} characters are more than {BUYER_LEN_MAX}"))),
    }
}

/// An e-mail address, without what keyboards and copying add: spaces, invisible characters, the wide forms of Japanese
/// keyboards, and the name in `Ann <ann@example.org>`.
pub(crate) fn address(text: &str) -> Result<String, Fault> {
    let narrow = |letter| match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter),
        '。' => '.',
        other => other,
    };
    let text: String = text.trim_matches(is_blank).chars().map(narrow).collect();
    let address = text.strip_suffix('>').and_then(|named| named.split_once('<')).map_or(&*text, |(_, address)| address);
    // RFC 5322, with the letters of all scripts: RFC 6532.
    let is_word = |word: &str, signs: &str| {
        !word.is_empty() && word.chars().all(|letter| !letter.is_ascii_punctuation() || signs.contains(letter))
    };
    let is_quoted = |name: &str| name.len() > 2 && name.starts_with('"') && name.ends_with('"');
    let is_label = |label: &str| is_word(label, "-") && !label.starts_with('-') && !label.ends_with('-');
    let is_address = address.rsplit_once('@').is_some_and(|(name, host)| {
        let is_name = is_quoted(name) || name.split('.').all(|word| is_word(word, "!#$%&'*+-/=?^_`{|}~"));
        is_name && host.contains('.') && host.split('.').all(is_label)
    });
    let turns_text = |letter| matches!(letter, '\u{61c}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    if is_address && !address.chars().any(|letter| is_blank(letter) || letter.is_control() || turns_text(letter)) {
        Ok(address.to_owned())
    } else {
        Err(out_of_bounds("email", "it is no address"))
    }
}

/// White space and invisible characters.
fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}

#[cfg(test)]
mod tests {
    use super::address;

    #[test]
    fn an_address_is_one_to_which_mail_can_go() {
        for typed in ["Ann Example <ann@example.org>", "ann＠example．org", " ann@example.org\u{200b}"] {
            assert_eq!(address(typed).ok().as_deref(), Some("ann@example.org"), "{typed}");
        }
        assert!(address("o'neill+x@example.org").is_ok() && address("jörg@müller.example").is_ok());
        let wrong = "ann@example,org ann@example.org, mailto:ann@example.org ann@example a..b@example.org ann.@example.org \
                     ann@example.org/ a\u{202e}b@example.org <a@example.org>,<b@example.org>";
        wrong.split(' ').for_each(|typed| assert!(address(typed).is_err(), "{typed}"));
    }
}
