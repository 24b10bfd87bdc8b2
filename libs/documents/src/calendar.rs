//! Renders a showtime as an iCalendar (`.ics`) file (RFC 5545).

use crate::time::utc;

/// The maximum number of characters in a value. Longer values are truncated.
const VALUE_CHARS_MAX: usize = 4_000;

/// The maximum line length in RFC 5545.
const LINE_LEN_MAX: usize = 75;

/// The length of an entry whose running time is unknown. Calendar apps show an entry without an end badly.
const MINUTES_DEFAULT: u32 = 120;

/// One entry in a buyer's calendar.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Appointment {
    /// A stable id, so that calendar apps replace the entry when it changes.
    pub uid: String,
    /// The revision number, which increases with each change.
    pub sequence: u32,
    /// When this version was made, in Unix time.
    pub stamp_millis: u64,
    /// When the show starts, in Unix time.
    pub starts_millis: u64,
    /// The running time. The default is two hours.
    pub minutes: Option<u32>,
    /// The name of the show.
    pub title: String,
    /// The venue and its address. May be empty.
    pub location: String,
    /// Free text, which may have several lines. May be empty.
    pub description: String,
    /// The link to the tickets. May be empty.
    pub url: String,
    /// Whether the showtime is cancelled.
    pub is_canceled: bool,
}

/// Renders an `.ics` file with one appointment. Values are escaped, so they cannot inject lines.
pub fn calendar(appointment: &Appointment) -> String {
    let Appointment {
        uid,
        sequence,
        stamp_millis,
        starts_millis,
        minutes,
        title,
        location,
        description,
        url,
        is_canceled,
    } = appointment;
    let minutes = minutes.filter(|&minutes| minutes > 0).unwrap_or(MINUTES_DEFAULT);
    let ends_millis = starts_millis.saturating_add(u64::from(minutes) * 60_000);
    let properties = [
        ("BEGIN", "VCALENDAR".to_owned()),
        ("VERSION", "2.0".to_owned()),
        ("PRODID", "-//Vestibule//Tickets//EN".to_owned()),
        // A `METHOD` would require an `ORGANIZER` (RFC 5546, 3.2.1), with which calendars show a ticket as a meeting.
        ("BEGIN", "VEVENT".to_owned()),
        ("UID", escape_text(uid)),
        ("DTSTAMP", format_time(*stamp_millis)),
        ("DTSTART", format_time(*starts_millis)),
        ("DTEND", format_time(ends_millis)),
        ("SEQUENCE", sequence.to_string()),
        ("STATUS", if *is_canceled { "CANCELLED" } else { "CONFIRMED" }.to_owned()),
        ("SUMMARY", escape_text(title)),
        ("LOCATION", escape_text(location)),
        ("DESCRIPTION", escape_text(description)),
        // A URI value is not of type TEXT, so its commas are not escaped.
        ("URL", url.chars().take(VALUE_CHARS_MAX).filter(|c| !c.is_control() && !c.is_whitespace()).collect()),
        ("END", "VEVENT".to_owned()),
        ("END", "VCALENDAR".to_owned()),
    ];
    let mut file = String::new();
    for (name, value) in properties.iter().filter(|(_, value)| !value.is_empty()) {
        push_folded(&mut file, &format!("{name}:{value}"));
    }
    file
}

fn format_time(millis: u64) -> String {
    utc(millis).strftime("%Y%m%dT%H%M%SZ").to_string()
}

fn escape_text(value: &str) -> String {
    let mut escaped = String::new();
    let mut letters = value.chars().take(VALUE_CHARS_MAX).peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '\r' if letters.peek() == Some(&'\n') => {}
            '\r' | '\n' | '\u{85}' | '\u{2028}' | '\u{2029}' => escaped.push_str("\\n"),
            '\\' | ';' | ',' => escaped.extend(['\\', letter]),
            '\t' => escaped.push(' '),
            _ if letter.is_control() => {}
            _ => escaped.push(letter),
        }
    }
    escaped
}

/// Appends a line, folding it into continuation lines if it is too long. Never splits a character.
fn push_folded(file: &mut String, line: &str) {
    let mut len = 0;
    for letter in line.chars() {
        if len + letter.len_utf8() > LINE_LEN_MAX {
            file.push_str("\r\n ");
            len = 1;
        }
        file.push(letter);
        len += letter.len_utf8();
    }
    file.push_str("\r\n");
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_appointment() -> Appointment {
        Appointment {
            uid: "1-0001@example.org".into(),
            sequence: 2,
            stamp_millis: 1_798_761_600_999,
            starts_millis: 1_804_966_200_000,
            minutes: Some(150),
            title: "The Tempest".into(),
            location: "Theatre Royal, Cork".into(),
            description: String::new(),
            url: "https://example.org/t?a=1,2".into(),
            is_canceled: false,
        }
    }

    #[test]
    fn a_show_is_one_event() {
        let expected = "BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:-//Vestibule//Tickets//EN\nBEGIN:VEVENT\n\
            UID:1-0001@example.org\nDTSTAMP:20270101T000000Z\nDTSTART:20270313T193000Z\nDTEND:20270313T220000Z\n\
            SEQUENCE:2\nSTATUS:CONFIRMED\nSUMMARY:The Tempest\nLOCATION:Theatre Royal\\, Cork\n\
            URL:https://example.org/t?a=1,2\nEND:VEVENT\nEND:VCALENDAR\n";
        assert_eq!(calendar(&sample_appointment()), expected.replace('\n', "\r\n"));
    }

    #[test]
    fn show_without_a_length_lasts_two_hours() {
        assert!(calendar(&Appointment { minutes: None, ..sample_appointment() }).contains("DTEND:20270313T213000Z"));
    }

    #[test]
    fn renders_cancellation_and_clamped_year() {
        let file = calendar(&Appointment {
            is_canceled: true,
            minutes: None,
            starts_millis: u64::MAX,
            ..sample_appointment()
        });
        assert!(file.contains("STATUS:CANCELLED") && file.contains("DTSTART:9999"));
    }

    #[test]
    fn values_cannot_inject_lines() {
        let bad = || "a\r\nX:1\rb\nc\0\u{b};\\\u{2028}".to_owned();
        let file =
            calendar(&Appointment { uid: bad(), title: bad(), location: bad(), url: bad(), ..sample_appointment() });
        assert!(file.contains("SUMMARY:a\\nX:1\\nb\\nc\\;\\\\\\n\r\n"));
        assert_eq!(file.lines().count(), calendar(&sample_appointment()).lines().count());
        assert!(!file.replace("\r\n", "").contains(char::is_control));
    }

    #[test]
    fn long_lines_fold_between_characters() {
        let description = "Zoë 李🎭".repeat(50);
        let file = calendar(&Appointment { description: description.clone(), ..sample_appointment() });
        assert!(file.lines().all(|line| line.len() <= 75));
        assert!(file.replace("\r\n ", "").contains(&description));
    }
}
