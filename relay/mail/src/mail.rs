//! An email and its MIME encoding.
//!
//! ```text
//! mixed ─┬─ alternative ─┬─ text
//!        │               └─ related ─┬─ html
//!        └─ attachments              └─ inline parts
//! ```
//!
//! `mixed` and `related` are omitted if they would have only one child.

use crate::{address, header};
use base64::prelude::{BASE64_STANDARD, Engine};
use lettre::Address;
use mail_builder::headers::content_type::ContentType;
use mail_builder::headers::date::Date;
use mail_builder::headers::raw::Raw;
use mail_builder::mime::MimePart;
use std::io::{self, Write};

/// The longest [`Mail::tag`], in bytes.
pub const TAG_LEN_MAX: usize = 40;
/// The header that carries the tag. Most bounces quote it.
pub(crate) const TAG_HEADER: &str = "X-Vestibule-Tag";
/// The last second of the year 9999.
const DATE_SECS_MAX: u64 = 253_402_300_799;

/// One email to one recipient.
///
/// In names and the subject, line breaks and control characters become spaces. Names are truncated to 100 characters
/// and the subject to 300.
#[derive(Debug, Clone)]
pub struct Mail {
    /// The part of `Message-ID` before the `@`: up to 200 of `A-Z a-z 0-9 . -`. Retries use the same id, so that the
    /// recipient's provider can deduplicate them.
    pub id: String,
    /// Identifies the email in a bounce: up to 40 of `a-z 0-9 -`. Anyone can forge a bounce, so the tag should be hard
    /// to guess.
    pub tag: Option<String>,
    /// The `Date` header, in Unix seconds.
    pub date_secs: u64,
    /// Its language, such as `de` or `pt-BR`.
    pub language: String,
    /// The display name for the configured `from` address.
    pub from_name: String,
    /// The `Reply-To` address. Omitted if it cannot be represented in ASCII.
    pub reply_to: Option<String>,
    /// The recipient's name.
    pub to_name: Option<String>,
    /// The recipient's address.
    pub to: String,
    /// The subject.
    pub subject: String,
    /// The body as plain text.
    pub text: String,
    /// The body as HTML.
    pub html: String,
    /// Pictures that the HTML shows as `cid:NAME`. A name is up to 75 of `A-Z a-z 0-9 . - _ @`. Unless it has an `@`,
    /// the message id is appended to it, because a `Content-ID` must be globally unique.
    pub inline: Vec<Part>,
    /// The attached files.
    pub attachments: Vec<Part>,
}

/// A [`Mail`] with its optional headers.
#[derive(Debug, Clone)]
pub struct OutgoingMail {
    /// The email.
    pub mail: Mail,
    /// The URL for `List-Unsubscribe`, which must accept a one-click POST (RFC 8058): up to 900 bytes of ASCII.
    pub unsubscribe_url: Option<String>,
}

impl From<Mail> for OutgoingMail {
    fn from(mail: Mail) -> Self {
        Self { mail, unsubscribe_url: None }
    }
}

/// An inline image or an attachment.
#[derive(Debug, Clone)]
pub struct Part {
    /// The name of the file.
    pub name: String,
    /// The media type, such as `application/pdf` or `text/calendar; charset=utf-8`.
    pub media_type: &'static str,
    /// The content, which is delivered unchanged.
    pub bytes: Vec<u8>,
}

impl Mail {
    /// Encodes the message in lines of at most 998 bytes. The result is ASCII if `to` is ASCII.
    pub(crate) fn to_mime(&self, from: &Address, to: &Address, unsubscribe_url: Option<&str>) -> io::Result<Vec<u8>> {
        self.check(unsubscribe_url).map_err(io::Error::other)?;
        let mut out = Vec::new();
        let mut put = |name: &str, value: &str| write!(out, "{name}: {value}\r\n");
        // The tag comes first, because some bounces quote only the first lines.
        if let Some(tag) = &self.tag {
            put(TAG_HEADER, tag)?;
        }
        let message_id = format!("{}@{}", self.id, from.domain());
        put("Message-ID", &format!("<{message_id}>"))?;
        put("Date", &Date::from(self.date_secs).to_rfc822())?;
        put("From", &header::mailbox(&self.from_name, from))?;
        put("To", &header::mailbox(self.to_name.as_deref().unwrap_or_default(), to))?;
        if let Some(reply_to) = self.reply_to.as_deref().and_then(address::parse_ascii) {
            put("Reply-To", &header::mailbox("", &reply_to))?;
        }
        put("Subject", &header::subject(&self.subject))?;
        if let Some(url) = unsubscribe_url {
            put("List-Unsubscribe", &format!("<{url}>"))?;
            put("List-Unsubscribe-Post", "List-Unsubscribe=One-Click")?;
        }
        put("Auto-Submitted", "auto-generated")?;
        put("Content-Language", &self.language)?;
        put("MIME-Version", "1.0")?;
        self.body(&message_id).write_part(&mut out);
        Ok(out)
    }

    /// Validates the fields that are written to headers without escaping.
    fn check(&self, unsubscribe_url: Option<&str>) -> Result<(), &'static str> {
        let is_media_type = |part: &Part| is_made_of(part.media_type, 200, b"/+.-_;= ");
        let rules = [
            (is_made_of(&self.id, 200, b".-") && !self.id.split('.').any(str::is_empty), "its id is not valid"),
            (self.tag.as_deref().is_none_or(is_tag), "its tag is not valid"),
            (self.date_secs <= DATE_SECS_MAX, "its date is not valid"),
            (is_made_of(&self.language, 35, b"-"), "its language is not valid"),
            (self.inline.iter().all(|part| is_made_of(&part.name, 75, b".-_@")), "a picture's name is not valid"),
            (self.inline.iter().chain(&self.attachments).all(is_media_type), "a media type is not valid"),
            (
                unsubscribe_url.is_none_or(|url| is_made_of(url, 900, b":/?=&.-_~%[]")),
                "its unsubscribe URL is not valid",
            ),
        ];
        rules.into_iter().try_for_each(|(holds, problem)| if holds { Ok(()) } else { Err(problem) })
    }

    fn body(&self, message_id: &str) -> MimePart<'static> {
        let mut markup = clean_lines(&self.html);
        let mut pictures = Vec::new();
        for part in &self.inline {
            let name = &part.name;
            let id = if name.contains('@') { name.clone() } else { format!("{name}.{message_id}") };
            for end in ['"', '\'', ')', '>', ' '] {
                markup = markup.replace(&format!("cid:{name}{end}"), &format!("cid:{id}{end}"));
            }
            pictures.push(part.to_mime("inline").header("Content-ID", Raw::new(format!("<{id}>"))));
        }
        let mut html = MimePart::new("text/html", markup);
        if !pictures.is_empty() {
            pictures.insert(0, html);
            html = MimePart::new(ContentType::new("multipart/related").attribute("type", "text/html"), pictures);
        }
        let text = MimePart::new("text/plain", clean_lines(&self.text));
        let mut body = MimePart::new("multipart/alternative", vec![text, html]);
        if !self.attachments.is_empty() {
            body = MimePart::new("multipart/mixed", vec![body]);
            for part in &self.attachments {
                body.add_part(part.to_mime("attachment"));
            }
        }
        body
    }
}

impl Part {
    /// Always uses base64. By default, mail-builder sends `text/*` files unencoded, including control characters.
    fn to_mime(&self, disposition: &str) -> MimePart<'static> {
        // 57 bytes make a line of 76 characters.
        let encoded =
            Vec::from_iter(self.bytes.chunks(57).flat_map(|line| (BASE64_STANDARD.encode(line) + "\r\n").into_bytes()));
        let disposition = Raw::new(format!("{disposition}; {}", header::filename(&self.name)));
        MimePart::new(self.media_type, encoded).header("Content-Disposition", disposition).transfer_encoding("base64")
    }
}

pub(crate) fn is_tag(text: &str) -> bool {
    is_made_of(text, TAG_LEN_MAX, b"-") && !text.bytes().any(|byte| byte.is_ascii_uppercase())
}

/// Whether `text` is not empty, not too long, and has only ASCII letters, digits and `others`.
fn is_made_of(text: &str, len_max: usize, others: &[u8]) -> bool {
    (1..=len_max).contains(&text.len())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || others.contains(&byte))
}

/// Normalises line endings to prevent SMTP smuggling. mail-builder passes on a bare carriage return, and servers
/// disagree on whether it ends a line, and thus on where a message ends.
fn clean_lines(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n").replace(|c: char| c.is_control() && c != '\n' && c != '\t', " ")
}
