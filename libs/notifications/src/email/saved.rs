//! A rendered email as JSON, in which the demo keeps its mailbox across restarts.

use super::Email;
use crate::attachments::{File, InlineImages};
use crate::error::ComposeError;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::{Deserialize, Serialize};
use vestibule_engine::Timestamp;
use vestibule_web::Language;

const ATTACHMENT_TYPES: [&str; 2] = ["application/pdf", "text/calendar"];

#[derive(Serialize, Deserialize)]
struct SavedEmail {
    to: String,
    from_name: String,
    language: String,
    subject: String,
    text: String,
    html: String,
    written_at: Timestamp,
    attachments: Vec<SavedFile>,
}

#[derive(Serialize, Deserialize)]
struct SavedFile {
    name: String,
    media_type: String,
    base64: String,
}

impl Email {
    /// Renders everything that a reader of the email sees. Call this on a blocking thread.
    pub fn to_json(&self) -> Result<Vec<u8>, ComposeError> {
        let save = |file: File| SavedFile {
            name: file.name,
            media_type: file.media_type.to_owned(),
            base64: BASE64_STANDARD.encode(file.bytes),
        };
        let saved = SavedEmail {
            to: self.to.clone(),
            from_name: self.from_name.clone(),
            language: self.language.code().to_owned(),
            subject: self.subject.clone(),
            text: self.text.clone(),
            html: self.html_alone()?,
            written_at: self.written_at,
            attachments: self.attachments()?.into_iter().map(save).collect(),
        };
        serde_json::to_vec(&saved).map_err(ComposeError::internal)
    }

    /// Reads the result of [`to_json`](Self::to_json), for display only: it lacks the headers for sending. `None` if
    /// the bytes are anything else.
    pub fn from_json(bytes: &[u8]) -> Option<Self> {
        let saved: SavedEmail = serde_json::from_slice(bytes).ok()?;
        let restore = |file: SavedFile| {
            let media_type = ATTACHMENT_TYPES.into_iter().find(|known| *known == file.media_type)?;
            Some(File { name: file.name, media_type, bytes: BASE64_STANDARD.decode(file.base64).ok()? })
        };
        Some(Self {
            to: saved.to,
            to_name: None,
            from_name: saved.from_name,
            reply_to: None,
            language: Language::choose(Some(&saved.language), None),
            subject: saved.subject,
            text: saved.text,
            html: saved.html,
            order: None,
            unsubscribe_url: None,
            written_at: saved.written_at,
            booking: None,
            images: InlineImages::default(),
            pictures: 0,
            has_pdf: false,
            has_calendar: false,
            saved_attachments: saved.attachments.into_iter().map(restore).collect::<Option<_>>()?,
        })
    }
}
