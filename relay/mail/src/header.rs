//! Encodes user input for email headers, preventing header injection.
//!
//! mail-builder is unsafe for such input. It passes through line breaks in a subject, which adds a header, and
//! quotation marks in a non-ASCII name, which adds a recipient.

use base64::prelude::{BASE64_STANDARD, Engine};
use lettre::Address;

/// These limits keep a header line below 998 bytes, even if every character has to be escaped.
const SUBJECT_CHARS_MAX: usize = 300;
const NAME_CHARS_MAX: usize = 100;
/// The maximum input bytes per encoded word, so that it fits in 76 columns after `Subject: `.
const WORD_LEN_MAX: usize = 39;

/// Truncates `text` and collapses each run of line breaks, spaces and control characters into one space.
pub(crate) fn one_line(text: &str, chars_max: usize) -> String {
    let words = text.split(|c: char| c.is_control() || matches!(c, ' ' | '\u{2028}' | '\u{2029}'));
    let spaced = words.filter(|word| !word.is_empty()).flat_map(|word| " ".chars().chain(word.chars()));
    spaced.skip(1).take(chars_max).collect()
}

/// The value of `Subject`.
pub(crate) fn subject(text: &str) -> String {
    let text = one_line(text, SUBJECT_CHARS_MAX);
    if is_plain(&text) { text } else { encoded_words(&text) }
}

/// The value of `From` or `To`.
pub(crate) fn mailbox(name: &str, address: &Address) -> String {
    let name = one_line(name, NAME_CHARS_MAX);
    if name.is_empty() {
        format!("<{address}>")
    } else if is_plain(&name) {
        format!("\"{}\" <{address}>", name.replace('\\', "\\\\").replace('"', "\\\""))
    } else {
        format!("{}\r\n <{address}>", encoded_words(&name))
    }
}

/// The parameter of `Content-Disposition` that names a file (RFC 2231).
pub(crate) fn filename(name: &str) -> String {
    // One character can take up to twelve bytes when percent-encoded.
    let name = one_line(name, 75).replace(['/', '\\'], "_");
    if name.bytes().all(is_unreserved) {
        return format!("filename=\"{name}\"");
    }
    let escape = |byte| if is_unreserved(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") };
    format!("filename*=utf-8''{}", name.bytes().map(escape).collect::<String>())
}

/// Whether a byte means nothing special in any header or URL.
pub(crate) fn is_unreserved(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_')
}

/// Whether the text needs no encoding. Text that resembles an encoded word must be encoded, or the email client would
/// decode it, possibly into a line break.
fn is_plain(text: &str) -> bool {
    text.is_ascii() && !text.contains("=?")
}

/// Encodes text as RFC 2047 encoded words, one per line. No character is split between two words.
fn encoded_words(mut text: &str) -> String {
    let mut words = Vec::new();
    while let Some((word, rest)) = (1..=WORD_LEN_MAX).rev().find_map(|len| text.split_at_checked(len)) {
        words.push(format!("=?utf-8?B?{}?=", BASE64_STANDARD.encode(word)));
        text = rest;
    }
    words.join("\r\n ")
}
