//! Detects bounce messages and identifies the email that bounced.
//!
//! Three formats are supported: RFC 3464 delivery status notifications, Exim's `X-Failed-Recipients` header, and
//! qmail's plain-text report. Delay warnings and auto-replies are not bounces.

use crate::address;
use crate::header::one_line;
use crate::mail::{TAG_HEADER, is_tag};
use crate::send_error::REASON_CHARS_MAX;
use mail_parser::{Message, MessageParser};

/// The maximum number of MIME parts parsed. Anyone can write to the mailbox, and deeply nested messages would overflow
/// the stack.
const PARTS_MAX: usize = 50;

/// A report that a sent email has permanently failed. Its sender is not authenticated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bounce {
    /// The [`tag`](crate::Mail::tag) of the email that bounced.
    pub tag: String,
    /// The address that failed, with its domain in punycode. After forwarding, it may not be the one that we wrote to.
    pub address: Option<String>,
    /// The server's diagnostic: one line of up to 200 characters.
    pub why: String,
}

/// Phrases with which servers report a missing mailbox or domain, if they give no specific status code.
const NO_MAILBOX_PHRASES: &[&str] = &[
    "no such user",
    "no such mailbox",
    "no such recipient",
    "no mailbox",
    "user unknown",
    "unknown user",
    "unknown recipient",
    "invalid recipient",
    "user not found",
    "recipient not found",
    "mailbox not found",
    "mailbox unavailable",
    "does not exist",
    "unrouteable",
    "name not found",
];

/// Whether the reason for a bounce says that the address does not exist. A full mailbox or a spam filter also causes
/// a bounce, but the next email may arrive.
pub fn is_hard_bounce(why: &str) -> bool {
    let why = why.to_ascii_lowercase();
    let mut words = why.split(|c: char| !c.is_ascii_alphanumeric() && c != '.').map(|word| word.trim_end_matches('.'));
    let is_status =
        |word: &&str| word.starts_with(['4', '5']) && word.get(1..2) == Some(".") && word.matches('.').count() == 2;
    match words.find(is_status) {
        Some("5.1.1" | "5.1.2" | "5.1.3" | "5.1.6" | "5.1.10") => true,
        None | Some("5.0.0" | "5.1.0" | "5.2.1" | "5.4.4" | "5.5.0") => {
            !why.contains("sender") && NO_MAILBOX_PHRASES.iter().any(|phrase| why.contains(phrase))
        }
        Some(_) => false,
    }
}

/// The raw fields of a bounce report.
struct Failure {
    address: Option<String>,
    why: Option<String>,
}

impl Bounce {
    /// Returns `None` unless the message is a bounce with a tag. `raw` may be truncated.
    pub(crate) fn parse(raw: &[u8]) -> Option<Self> {
        let message = MessageParser::default().parse(first_parts(raw))?;
        let failure = match delivery_status(&message) {
            Some(status) => from_status(&status)?,
            None => from_exim(&message).or_else(|| from_qmail(&message))?,
        };
        let address = failure.address.and_then(|text| address::parse(text.trim().trim_matches(['<', '>'])));
        let why = failure.why.map(|why| one_line(&why, REASON_CHARS_MAX)).filter(|why| !why.is_empty());
        Some(Self {
            // Prefer the quoted header, because the mailbox's own address may contain a plus sign.
            tag: quoted_tag(&message).or_else(|| recipient_tag(&message))?,
            address: address.map(|address| address.to_string()),
            why: why.unwrap_or_else(|| "the mail could not be delivered".to_owned()),
        })
    }
}

fn first_parts(raw: &[u8]) -> &[u8] {
    let name = b"content-type";
    let mut starts = raw.windows(name.len()).enumerate().filter(|(_, bytes)| bytes.eq_ignore_ascii_case(name));
    starts.nth(PARTS_MAX).and_then(|(start, _)| raw.get(..start)).unwrap_or(raw)
}

/// Returns the machine-readable part of a report, with its fields unfolded.
fn delivery_status(message: &Message<'_>) -> Option<String> {
    let part = message.root().parts().find(|part| {
        part.is_content_type("message", "delivery-status") || part.is_content_type("message", "global-delivery-status")
    })?;
    Some(String::from_utf8_lossy(&part.decoded()).replace("\r\n", "\n").replace("\n ", " ").replace("\n\t", " "))
}

/// Each recipient has a paragraph. Some values start with their type, as in `rfc822; ann@mail.example`.
fn from_status(status: &str) -> Option<Failure> {
    let has_failed = |action: &str| action.to_ascii_lowercase().starts_with("failed");
    let paragraph = status.split("\n\n").find(|paragraph| field(paragraph, "Action").is_some_and(has_failed))?;
    let value =
        |name| field(paragraph, name).map(|text| text.split_once(';').map_or(text, |(_, rest)| rest).to_owned());
    Some(Failure {
        address: value("Original-Recipient").or_else(|| value("Final-Recipient")),
        why: value("Diagnostic-Code").or_else(|| value("Status")),
    })
}

fn from_exim(message: &Message<'_>) -> Option<Failure> {
    let recipients = String::from_utf8_lossy(message.headers().get("X-Failed-Recipients")?.raw_value());
    let address = recipients.split(',').next()?.trim();
    let why = message.body_text(0).map(|text| paragraph_after(&text, address));
    Some(Failure { address: Some(address.to_owned()), why })
}

fn from_qmail(message: &Message<'_>) -> Option<Failure> {
    let text = message.body_text(0)?;
    let (report, _) = text.split_once("\n--- ").unwrap_or((&text, ""));
    if !report.starts_with("Hi. This is the ") || !report.contains("permanent error") {
        return None;
    }
    let line = report.lines().find(|line| line.starts_with('<') && line.ends_with(">:"))?;
    Some(Failure { address: Some(line.trim_end_matches(':').to_owned()), why: Some(paragraph_after(report, line)) })
}

fn quoted_tag(message: &Message<'_>) -> Option<String> {
    message.root().parts().find_map(|part| tag(field(&String::from_utf8_lossy(&part.decoded()), TAG_HEADER)?))
}

fn recipient_tag(message: &Message<'_>) -> Option<String> {
    let names = ["To", "X-Original-To", "Delivered-To", "Envelope-To"];
    let mut recipients =
        message.headers().iter().filter(|header| names.iter().any(|it| it.eq_ignore_ascii_case(header.raw_name())));
    recipients
        .find_map(|header| tag(String::from_utf8_lossy(header.raw_value()).rsplit_once('@')?.0.rsplit_once('+')?.1))
}

/// Some servers change the case of an address.
fn tag(text: &str) -> Option<String> {
    Some(text.to_ascii_lowercase()).filter(|text| is_tag(text))
}

/// The value in the first line that reads `name: value`.
fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let mut fields = text.lines().filter_map(|line| line.split_once(':'));
    fields.find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value.trim())
}

/// Returns the lines after `heading`, up to the next empty line.
fn paragraph_after(text: &str, heading: &str) -> String {
    let after = text.lines().map(str::trim).skip_while(|&line| line != heading).skip(1);
    after.take_while(|line| !line.is_empty()).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Option<String> {
        let bounce = Bounce::parse(text.replace('\n', "\r\n").as_bytes())?;
        Some(format!("{} | {} | {}", bounce.tag, bounce.address.unwrap_or_default(), bounce.why))
    }

    fn report(to: &str, action: &str, returned: &str) -> String {
        format!(
            "To: {to}\nContent-Type: multipart/report; report-type=delivery-status; boundary=b\n\n--b\n\nSorry.\n--b\n\
             Content-Type: message/delivery-status\n\nReporting-MTA: dns; mx.example\n\n\
             Final-Recipient: rfc822; <ann@mail.example>\nAction: {action}\nStatus: 5.1.1\n\
             Diagnostic-Code: smtp; 550 5.1.1 no\n    such user\n\n--b\n{returned}"
        )
    }

    #[test]
    fn tag_is_read_from_recipient_or_returned_headers() {
        let found = Some("o-1 | ann@mail.example | 550 5.1.1 no such user".to_owned());
        assert_eq!(parse(&report("<back+O-1@venue.example>", "failed", "\n--b--\n")), found);
        for kind in ["message/rfc822", "text/rfc822-headers"] {
            for end in ["\n--b--\n", "and here it is cut o"] {
                let returned = format!("Content-Type: {kind}\n\nX-Vestibule-Tag: o-1\nSubject: Tickets\n\n{end}");
                assert_eq!(parse(&report("all+shop@venue.example", "Failed", &returned)), found, "{kind} {end}");
            }
        }
    }

    #[test]
    fn exim_and_qmail_are_understood() {
        let exim = "To: back+o-1@venue.example\nX-Failed-Recipients: ann@mail.example\n\n\
                    The following address(es) failed:\n\n  ann@mail.example\n    Unrouteable address\n\nMore.\n";
        assert_eq!(parse(exim).unwrap(), "o-1 | ann@mail.example | Unrouteable address");
        let qmail = "To: tickets@venue.example\n\nHi. This is the qmail-send program at mx.example.\n\
                     This is a permanent error; I've given up.\n\n<ann@mail.example>:\nNo mailbox here. (#5.1.1)\n\n\
                     --- Below this line is a copy of the message.\n\nX-Vestibule-Tag: o-2\n";
        assert_eq!(parse(qmail).unwrap(), "o-2 | ann@mail.example | No mailbox here. (#5.1.1)");
    }

    #[test]
    fn only_a_missing_address_is_a_hard_bounce() {
        for (why, is_hard) in [
            ("550-5.1.1 The email account that you tried to reach does not exist.", true),
            ("No mailbox here by that name. (#5.1.1)", true),
            ("Unrouteable address", true),
            ("Host or domain name not found. Name service error for name=a.example type=AAAA", true),
            ("550 5.5.0 Requested action not taken: mailbox unavailable", true),
            ("552 5.2.2 Mailbox full", false),
            ("554 5.7.1 Mailbox unavailable: rejected as spam", false),
            ("550 Sender does not exist", false),
            ("450 4.1.1 User unknown", false),
            ("the mail could not be delivered", false),
        ] {
            assert_eq!(is_hard_bounce(why), is_hard, "{why}");
        }
    }

    #[test]
    fn non_bounces_are_ignored() {
        assert_eq!(parse(&report("back+o-1@venue.example", "delayed", "\n--b--\n")), None);
        assert_eq!(parse(&report("back@venue.example", "failed", "\n--b--\n")), None);
        assert_eq!(parse("To: back+o-1@venue.example\nAuto-Submitted: auto-replied\n\nAction: failed\n"), None);
        assert_eq!(parse(&"Content-Type: message/rfc822\n\n".repeat(8000)), None);
        assert_eq!(parse(""), None);
    }
}
