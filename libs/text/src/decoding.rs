//! Decodes a file's bytes as text.

use encoding_rs::{UTF_8, WINDOWS_1252};
use std::borrow::Cow;

/// The text of a file, and how it was decoded.
#[derive(Debug)]
pub struct Decoded<'a> {
    /// The text, without the byte-order mark.
    pub text: Cow<'a, str>,
    /// Whether the file is not Unicode, so that its encoding is an assumption.
    pub is_windows_1252: bool,
    /// Whether the file contradicts its byte-order mark. The text then has U+FFFD in those places.
    is_damaged: bool,
}

/// Decodes UTF-8, or UTF-16 with a byte-order mark. Any other file is read as Windows-1252, which Excel and banks write
/// in Western Europe.
///
/// The encoding is not guessed from the content, because the stored checksums of a bank statement's lines cover their
/// text. A line must therefore decode alike in every statement that contains it.
pub fn decode(file: &[u8]) -> Decoded<'_> {
    // In both calls, a byte-order mark overrides the encoding.
    let (text, encoding, is_damaged) = match UTF_8.decode(file) {
        (_, _, true) => WINDOWS_1252.decode(file),
        valid => valid,
    };
    Decoded { text, is_windows_1252: encoding == WINDOWS_1252, is_damaged }
}

impl<'a> Decoded<'a> {
    /// The text of a format that must be valid Unicode, such as JSON. `None` if the file is not.
    pub fn into_unicode(self) -> Option<Cow<'a, str>> {
        if self.is_windows_1252 || self.is_damaged { None } else { Some(self.text) }
    }

    /// The text with `\n` for each line ending.
    pub fn with_line_feeds(&self) -> String {
        self.text.replace("\r\n", "\n").replace('\r', "\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "Anaïs;£45;45 €";

    fn utf16(unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
        format!("\u{feff}{TEXT}").encode_utf16().flat_map(unit).collect()
    }

    #[test]
    fn unicode_is_decoded_without_its_byte_order_mark() {
        for file in [TEXT.into(), format!("\u{feff}{TEXT}").into(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
            assert_eq!(decode(&file).into_unicode().as_deref(), Some(TEXT));
        }
    }

    #[test]
    fn other_files_are_read_as_windows_1252() {
        let decoded = decode(b"Ana\xefs;\xa345;45 \x80");
        assert_eq!(decoded.text, TEXT);
        assert!(decoded.is_windows_1252);
        assert_eq!(decoded.into_unicode(), None);
    }

    #[test]
    fn damaged_file_keeps_the_encoding_of_its_byte_order_mark() {
        for file in [&b"\xef\xbb\xbf\xc3\xbc\xff"[..], b"\xff\xfe\xfc\0a"] {
            let decoded = decode(file);
            assert_eq!(decoded.text, "ü\u{fffd}");
            assert!(!decoded.is_windows_1252);
            assert_eq!(decoded.into_unicode(), None);
        }
    }

    #[test]
    fn every_line_ending_becomes_a_line_feed() {
        assert_eq!(decode(b"a\r\nb\rc\n").with_line_feeds(), "a\nb\nc\n");
    }
}
