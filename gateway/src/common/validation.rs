//! Validation of user-entered text. It applies only to new input, since stored data may predate the current rules.

use super::error::{ServiceError, out_of_bounds};
use vestibule_engine::{AddressKey, BUYER_LEN_MAX, canonical_email, parse_email_address};
pub(crate) use vestibule_notifications::links::order_number;

/// Rejects a name or title that contains control characters or only invisible characters.
pub(crate) fn check_name(field: &str, text: &str) -> Result<(), ServiceError> {
    if !text.is_empty() && text.chars().all(is_blank) {
        return Err(out_of_bounds(field, "it contains no visible text"));
    }
    check_line(field, text)
}

/// Refuses control characters in a text of one line.
pub(crate) fn check_line(field: &str, text: &str) -> Result<(), ServiceError> {
    check(field, text, |_| false)
}

/// Refuses control characters in a text that may have several lines.
pub(crate) fn check_lines(field: &str, text: &str) -> Result<(), ServiceError> {
    check(field, text, |letter| matches!(letter, '\n' | '\r' | '\t'))
}

fn check(field: &str, text: &str, is_allowed: fn(char) -> bool) -> Result<(), ServiceError> {
    // The last two reverse the direction of all text after them.
    let is_control = |&letter: &char| letter.is_control() || matches!(letter, '\u{202d}' | '\u{202e}');
    match text.chars().filter(is_control).find(|&letter| !is_allowed(letter)) {
        Some(bad) => Err(out_of_bounds(field, format!("it has the control character U+{:04X}", u32::from(bad)))),
        None => Ok(()),
    }
}

/// Trims and validates a buyer's name.
pub(crate) fn parse_buyer_name(text: &str) -> Result<String, ServiceError> {
    let name = text.trim_matches(is_blank);
    check_line("name", name)?;
    match name.chars().count() {
        0 => Err(out_of_bounds("name", "it contains no visible text")),
        1..=BUYER_LEN_MAX => Ok(name.to_owned()),
        len => Err(out_of_bounds("name", format!("{len} characters are more than {BUYER_LEN_MAX}"))),
    }
}

/// Validates an email address and returns its canonical form.
pub(crate) fn parse_email(text: &str) -> Result<String, ServiceError> {
    parse_email_address(text).ok_or_else(|| out_of_bounds("email", "expected an email address such as ann@example.org"))
}

/// Like [`parse_email`], for looking up stored data: also accepts the punctuation that earlier releases accepted.
pub(crate) fn parse_stored_email(text: &str) -> Result<String, ServiceError> {
    parse_email(text).or_else(|error| {
        let canonical = canonical_email(text);
        let was_a_letter = |letter: char| letter == '"' || !letter.is_ascii() && !is_blank(letter);
        let plain = canonical.replace(was_a_letter, "a").replace("xn--", "a");
        parse_email_address(&plain).filter(|parsed| *parsed == plain).map(|_| canonical).ok_or(error)
    })
}

/// The canonical form of a search text that is a pasted or international email address, or else the text itself.
pub(crate) fn normalise_search(text: &str) -> String {
    parse_email_address(text).filter(|_| !text.is_ascii()).unwrap_or_else(|| text.to_owned())
}

/// Whether two stored addresses are the same for an account: in any spelling, and with any subaddress.
pub(crate) fn is_same_mailbox(one: &str, other: &str) -> bool {
    AddressKey::of_mail(&canonical_email(one)) == AddressKey::of_mail(&canonical_email(other))
}

/// Popular email domains.
const COMMON_HOSTS: [&str; 8] =
    ["gmail.com", "googlemail.com", "hotmail.com", "outlook.com", "yahoo.com", "icloud.com", "t-online.de", "web.de"];
/// Real domains that differ from a popular one by one letter.
const SIMILAR_HOSTS: [&str; 4] = ["mail.com", "email.com", "ymail.com", "cloud.com"];

/// Suggests a correction for a mistyped email address: a comma for a dot, or a popular domain with a missing suffix or
/// one typo.
pub(crate) fn suggest_email(text: &str) -> Option<String> {
    let (name, typed) = text.trim().rsplit_once('@')?;
    let host = typed.trim_end_matches(['.', ',']).replace(',', ".").to_lowercase();
    let is_known = COMMON_HOSTS.contains(&&*host) || SIMILAR_HOSTS.contains(&&*host);
    // Short domains are one typo away from many real ones.
    let is_meant = |common: &&str| {
        common.split('.').next() == Some(&host) || common.len() > 8 && is_one_typo(host.as_bytes(), common.as_bytes())
    };
    let host = COMMON_HOSTS.into_iter().find(is_meant).filter(|_| !is_known).unwrap_or(&host);
    parse_email(&format!("{name}@{host}")).ok().filter(|_| *host != typed.to_lowercase())
}

/// Whether the inputs differ by one substitution, deletion, insertion or transposition.
fn is_one_typo(typed: &[u8], right: &[u8]) -> bool {
    let same = typed.iter().zip(right).take_while(|(a, b)| a == b).count();
    match (&typed[same..], &right[same..]) {
        ([a, b, typed @ ..], [c, d, right @ ..]) if (a, b) == (d, c) && typed == right => true,
        (typed, right) => {
            typed.get(1..) == Some(right) || right.get(1..) == Some(typed) || typed.get(1..) == right.get(1..)
        }
    }
}

/// White space and invisible characters.
fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}

#[cfg(test)]
mod tests {
    use super::{parse_email, parse_stored_email, suggest_email};

    #[test]
    fn email_typos_get_a_suggestion() {
        for host in ["gmail", "gmail,com", "gmial.com", "gmai.com", "gmail.con", "gmaill.com", "Gmail.com."] {
            assert_eq!(suggest_email(&format!("Ann@{host}")).as_deref(), Some("Ann@gmail.com"), "{host}");
        }
        assert_eq!(suggest_email("ann@example,com").as_deref(), Some("ann@example.com"));
        for typed in
            ["ann@gmail.com", "Ann@GMAIL.com", "ann@mail.com", "ann@weg.de", "ann@yahoo.fr", "ann@example", "@", ""]
        {
            assert_eq!(suggest_email(typed), None, "{typed}");
        }
    }

    #[test]
    fn addresses_that_releases_accepted_can_be_looked_up() {
        for stored in ["“ann@example.org", "ann@my—office.example", "ann…@example.org"] {
            assert!(parse_email(stored).is_err() && parse_stored_email(stored).is_ok(), "{stored}");
        }
        assert!(parse_stored_email("jörg").is_err() && parse_stored_email("jörg müller@example.org").is_err());
    }

    #[test]
    fn emails_are_normalised_and_validated() {
        for typed in ["Ann Example <ann@example.org>", "ann＠example．org", " ann@example.org\u{200b}"] {
            assert_eq!(parse_email(typed).ok().as_deref(), Some("ann@example.org"), "{typed}");
        }
        assert!(parse_email("o'neill+x@example.org").is_ok() && parse_email("jörg@müller.example").is_ok());
        let wrong = "ann@example,org ann@example.org, mailto:ann@example.org ann@example a..b@example.org ann.@example.org \
                     ann@example.org/ a\u{202e}b@example.org <a@example.org>,<b@example.org>";
        wrong.split(' ').for_each(|typed| assert!(parse_email(typed).is_err(), "{typed}"));
    }
}
