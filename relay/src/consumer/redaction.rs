//! Removes recipients from the responses that are stored in dead letters and delivery logs, where no erasure finds them.

use crate::deliverer::truncate_response;

/// The fewest digits of an international phone number.
const PHONE_DIGITS_MIN: usize = 7;

/// Replaces email addresses and phone numbers, and shortens the text to what a group stores.
pub(super) fn redact_response(text: &str) -> String {
    let is_separator = |letter: char| letter.is_whitespace() || "<>()[]{}\",;:".contains(letter);
    let mut redacted = String::new();
    for part in text.split_inclusive(is_separator) {
        let word = part.trim_end_matches(is_separator);
        let digits = word.split_once('+').map_or(0, |(_, rest)| rest.bytes().take_while(u8::is_ascii_digit).count());
        let is_recipient = word.trim_matches('@').contains('@') || digits >= PHONE_DIGITS_MIN;
        redacted.extend([if is_recipient { "[address]" } else { word }, &part[word.len()..]]);
    }
    truncate_response(&redacted)
}

#[cfg(test)]
mod tests {
    use super::redact_response;

    #[test]
    fn email_addresses_and_phone_numbers_are_replaced() {
        for (response, stored) in [
            ("452 4.2.2 <o'neill@example.org>: over quota", "452 4.2.2 <[address]>: over quota"),
            (r#"400 {"to":"+4915112345678","code":21211}"#, r#"400 {"to":"[address]","code":21211}"#),
            ("503 retry at 12:00+0100 @ once", "503 retry at 12:00+0100 @ once"),
        ] {
            assert_eq!(redact_response(response), stored);
        }
    }
}
