//! Classifies SMTP errors as retryable, bounced or permanently rejected.
//!
//! SMTP defines every 5xx reply as permanent, but many concern the sender: a wrong password, an unverified sender or a
//! blocked IP address. An operator can fix such errors, so the email must be retried. Unclear errors are therefore
//! classified as `Later`.

use crate::header::one_line;
use lettre::transport::smtp::Error as SmtpError;
use std::error::Error;
use std::fmt::Display;

/// The maximum length of an error message, in characters.
pub(crate) const REASON_CHARS_MAX: usize = 200;

/// Substrings indicating that a rejection concerns the sender's account, address or host.
const SENDER_KEYWORDS: &[&str] = &[
    "relay",
    "auth",
    "login",
    "log in",
    "credential",
    "sender",
    "sendas",
    "from address",
    "not verified",
    "unverified",
    "spf",
    "dkim",
    "dmarc",
    "tls",
    "helo",
    "client host",
    "your ip",
    "reverse dns",
    "blacklist",
    "black list",
    "blocklist",
    "block list",
    "spamhaus",
    "reputation",
    "rcpthosts",
    "sending",
    "rate limit",
    "too many",
    "submissionquota",
    "your account",
    // Microsoft 365 uses this for failures of the mailbox that submits the email.
    "storedrv",
];
/// Substrings indicating that the sender has used up a quota, unless the reply names the recipient.
const QUOTA_KEYWORDS: &[&str] = &["daily", "per day", "hourly", "per hour", "message quota", "credits"];
/// Substrings that indicate a policy rejection. It is attributed to the sender if the server has not received the
/// message yet, and otherwise to the content.
const POLICY_KEYWORDS: &[&str] =
    &["spam", "blocked", "banned", "policy", "denied", "prohibit", "not permitted", "listed"];

/// Substrings indicating that the server gets more emails or connections than it accepts.
const RATE_KEYWORDS: &[&str] = &[
    "throttl",
    "rate limit",
    "ratelimit",
    "rate exceeded",
    "sending rate",
    "submission rate",
    "too many",
    "too fast",
    "concurrent",
];

/// What a failure says about other emails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailureScope {
    /// It concerns only this email or its recipient.
    Message,
    /// The server cannot be reached, or accepts no email from this sender.
    Server,
    /// The server is throttling this sender.
    Rate,
    /// The reply does not say.
    Unknown,
}

/// Why an email was not sent. The reason is one line of up to 200 characters.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Unsent {
    /// A retryable failure, which is transient or which an operator can fix. If the connection dropped at the very end,
    /// the server may still have accepted the email.
    #[error("temporary failure: {0}")]
    Later(String),
    /// The recipient is permanently undeliverable.
    #[error("recipient rejected: {0}")]
    Bounced(String),
    /// The message is permanently rejected because of its size, its content or an invalid [`Mail`](crate::Mail) field.
    #[error("message rejected: {0}")]
    Refused(String),
}

impl Unsent {
    /// Whether other emails would fail too.
    pub fn scope(&self) -> FailureScope {
        let Self::Later(why) = self else { return FailureScope::Message };
        // Only a reply to the recipient or to the message begins with its code.
        let code = why.split(' ').next().and_then(|code| code.parse::<u16>().ok());
        let status = why.split(' ').nth(1).unwrap_or_default();
        let is_about_mailbox = status.starts_with("4.2.")
            || status == "5.2.1"
            || status.starts_with("4.1.") && !matches!(status, "4.1.7" | "4.1.8");
        let reply = Reply { code: 0, text: why };
        let is_about_rate = reply.mentions(RATE_KEYWORDS);
        match code {
            Some(_) if is_about_mailbox => FailureScope::Message,
            Some(450..=452) if reply.names_recipient() => FailureScope::Message,
            Some(550..) if is_about_rate && reply.names_recipient() => FailureScope::Message,
            _ if is_about_rate => FailureScope::Rate,
            None | Some(421 | 454 | 530 | 535) => FailureScope::Server,
            // A server may relay to some domains and not to others.
            Some(500..) if reply.blames_sender() && !reply.names_recipient() && !reply.mentions(&["relay"]) => {
                FailureScope::Server
            }
            Some(450) if !status.starts_with("4.") => FailureScope::Message,
            Some(_) => FailureScope::Unknown,
        }
    }

    pub(crate) fn later(why: impl Display) -> Self {
        Self::Later(one_line(&why.to_string(), REASON_CHARS_MAX))
    }

    /// A failure before `RCPT`, or one that is unrelated to this email.
    pub(crate) fn of_server(error: SmtpError) -> Self {
        match Self::classify(&error, |_| Self::Later) {
            Self::Later(reply) if error.status().is_some() => Self::later(format_args!("the server answered {reply}")),
            other => other,
        }
    }

    /// A failure in reply to `RCPT`.
    pub(crate) fn of_recipient(error: SmtpError) -> Self {
        Self::classify(&error, |reply| if reply.blames_recipient() { Self::Bounced } else { Self::Later })
    }

    /// A failure in reply to the message itself.
    pub(crate) fn of_message(error: SmtpError) -> Self {
        Self::classify(&error, |reply| if reply.blames_message() { Self::Refused } else { Self::Later })
    }

    fn classify(error: &SmtpError, kind: impl Fn(&Reply<'_>) -> fn(String) -> Self) -> Self {
        let Some(code) = error.status().map(u16::from) else { return Self::later(error) };
        let text = error.source().map(ToString::to_string).unwrap_or_default();
        kind(&Reply { code, text: &text })(one_line(&format!("{code} {text}"), REASON_CHARS_MAX))
    }
}

struct Reply<'a> {
    code: u16,
    text: &'a str,
}

impl Reply<'_> {
    fn names_recipient(&self) -> bool {
        let has_address = self.text.split_whitespace().take(3).any(|word| word.contains('@'));
        self.mentions(&["recipient address", "this recipient"])
            || has_address && !self.mentions(&["sender", "sending", "client host"])
    }

    fn blames_sender(&self) -> bool {
        self.mentions(SENDER_KEYWORDS) || self.mentions(QUOTA_KEYWORDS) && !self.names_recipient()
    }

    fn blames_recipient(&self) -> bool {
        match self.status() {
            _ if self.code < 500 => false,
            // Ignore the text here: Postfix says "User unknown in relay recipient table".
            Some((1, 1..=3 | 10)) => true,
            // These two are about the sender's address.
            Some((1, 7 | 8)) => false,
            Some((1 | 2, _)) => !self.blames_sender(),
            // Microsoft 365 answers this for an address that does not exist.
            Some((4, 1)) => self.mentions(&["recipient address rejected"]),
            None | Some((0 | 5, 0)) => {
                matches!(self.code, 501 | 550 | 551 | 553 | 556)
                    && !self.blames_sender()
                    && !self.mentions(POLICY_KEYWORDS)
            }
            Some(_) => false,
        }
    }

    fn blames_message(&self) -> bool {
        match (self.code, self.status()) {
            (..550, _) | (_, Some((1, 7 | 8) | (7, 8 | 20..=27))) => false,
            // A full mailbox at this stage is usually the sender's own.
            (_, Some((2, 2))) => false,
            (_, Some((3, 4) | (2, 3 | 270))) => true,
            (552, _) => !self.mentions(QUOTA_KEYWORDS),
            _ => !self.blames_sender(),
        }
    }

    /// The subject and the detail of a status such as `5.1.1` (RFC 3463).
    fn status(&self) -> Option<(u16, u16)> {
        let (subject, detail) = self.text.split_whitespace().next()?.strip_prefix("5.")?.split_once('.')?;
        Some((subject.parse().ok()?, detail.parse().ok()?))
    }

    /// Whether the reply contains any of `parts`. Addresses are skipped, because the recipient may be
    /// `author@relay.example`.
    fn mentions(&self, parts: &[&str]) -> bool {
        let words: Vec<_> = self.text.split_whitespace().filter(|word| !word.contains('@')).collect();
        let text = words.join(" ").to_ascii_lowercase();
        parts.iter().any(|part| text.contains(part))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reply(line: &str) -> Reply<'_> {
        Reply { code: line[..3].parse().unwrap(), text: &line[4..] }
    }

    #[test]
    fn temporary_failures_say_whether_other_emails_would_fail() {
        for (why, scope) in [
            ("454 Throttling failure: Maximum sending rate exceeded.", FailureScope::Rate),
            ("432 4.3.2 Concurrent connections limit exceeded", FailureScope::Rate),
            (
                "the server answered 421 4.4.2 Message submission rate for this client has exceeded the limit",
                FailureScope::Rate,
            ),
            ("the server answered 535 to the user and password", FailureScope::Server),
            ("the server did not answer in time", FailureScope::Server),
            ("421 4.3.0 Shutting down", FailureScope::Server),
            ("450 4.2.1 The user is receiving too many messages", FailureScope::Message),
            ("450 4.1.2 <a@b.example>: Domain not found", FailureScope::Message),
            ("450 <throttle@b.example> is busy", FailureScope::Message),
            ("450 4.7.1 <a@b.example>: Recipient address rejected: too many messages", FailureScope::Message),
            ("451 4.7.1 Too many messages for this recipient", FailureScope::Message),
            ("550 5.2.1 The user is receiving too many messages", FailureScope::Message),
            ("450 4.7.1 <t@venue.example>: Sender address rejected: too many messages", FailureScope::Rate),
            ("554 5.7.1 <a@b.example>: Relay access denied", FailureScope::Unknown),
            ("554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", FailureScope::Server),
            ("554 Message rejected: Email address is not verified.", FailureScope::Server),
            ("550 5.4.5 Daily user sending limit exceeded.", FailureScope::Server),
            ("550 5.7.233 Your tenant exceeded its daily limit", FailureScope::Server),
            ("550 5.7.1 Relaying denied", FailureScope::Unknown),
            ("452 4.3.1 No room", FailureScope::Unknown),
        ] {
            assert_eq!(Unsent::later(why).scope(), scope, "{why}");
        }
    }

    #[test]
    fn only_a_refusal_about_the_recipient_is_a_bounce() {
        for (line, is_bounce) in [
            ("550 5.1.1 <a@b.example>: Recipient address rejected: User unknown in relay recipient table", true),
            ("552 5.2.2 Mailbox full", true),
            ("550 <author@relay.example> no such user", true),
            ("550 5.5.0 Requested action not taken: mailbox unavailable", true),
            ("550 5.4.1 Recipient address rejected: Access denied", true),
            ("550 5.4.1 Relay access denied", false),
            ("450 4.1.1 Try again", false),
            ("550 relay not permitted", false),
            ("554 5.7.1 <a@b.example>: Relay access denied", false),
            ("550 5.1.0 <t@venue.example>: Sender address rejected: User unknown", false),
            ("553 5.1.8 Domain does not exist", false),
            ("553 sorry, that domain isn't in my list of allowed rcpthosts", false),
            ("550 Administrative prohibition", false),
            ("530 Authentication required", false),
            ("550 5.1.90 You've reached your daily limit for message recipients", false),
            ("550 Message quota exceeded", false),
        ] {
            assert_eq!(reply(line).blames_recipient(), is_bounce, "{line}");
        }
    }

    #[test]
    fn only_a_refusal_about_the_message_is_final() {
        for (line, is_final) in [
            ("552 5.3.4 Message size exceeds fixed limit", true),
            ("554 5.7.1 Message rejected as spam", true),
            ("451 4.3.0 Queue file write error", false),
            ("554 Message rejected: Email address is not verified.", false),
            ("550 5.4.5 Daily user sending limit exceeded.", false),
            ("554 Daily limit reached", false),
            ("552 Message quota exceeded", false),
            ("552 Too much mail data", true),
            ("550 5.7.26 This mail is not accepted", false),
            ("554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", false),
            ("554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException; Failed to process message", false),
            ("554 5.2.270 Message size exceeded; STOREDRV.Submission.Exception:MessageTooBigException", true),
        ] {
            assert_eq!(reply(line).blames_message(), is_final, "{line}");
        }
    }
}
