//! The view of an email. Unlike page views it holds translated sentences, which the HTML and plain text parts share.

use super::Language;
use serde::Serialize;

/// The parts of an email, from top to bottom. Each may be empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct EmailView {
    /// Its language.
    #[serde(skip)]
    pub language: Language,
    /// The name of the sending organisation.
    pub organisation_name: String,
    /// The organisation's brand colour, as `#rrggbb`.
    pub colour: String,
    /// The colour of text on the brand colour.
    pub ink: String,
    /// The subject.
    pub subject: String,
    /// Whether to show the subject above the body, for a preview.
    pub shows_subject: bool,
    /// The heading.
    pub head: String,
    /// The organisation's text. Each paragraph is a list of lines.
    pub paragraphs: Vec<Vec<String>>,
    /// Highlighted sentences.
    pub said: Vec<String>,
    /// The event's title, followed by its time and venue.
    pub show: Vec<String>,
    /// The order's summary, or the details of a bank transfer.
    pub fields: Vec<EmailField>,
    /// The tickets.
    pub tickets: Vec<EmailTicketView>,
    /// The button.
    pub button: Option<EmailButton>,
    /// Notes below the button.
    pub notes: Vec<String>,
    /// The small print.
    pub foot: Vec<String>,
}

/// The content ids of an email's inline images, and the captions of its tickets' codes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct EmailImages {
    /// The seller's logo.
    pub logo: Option<&'static str>,
    /// The event's artwork.
    pub artwork: Option<&'static str>,
    /// The QR code that fills in a bank transfer.
    pub payment_code: Option<&'static str>,
    /// The caption below each ticket's code.
    pub captions: Vec<String>,
}

/// A ticket in an email.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EmailTicketView {
    /// Its seat or area.
    pub place: String,
    /// The label for a wheelchair space or companion seat.
    pub mark: Option<String>,
    /// The QR code.
    pub picture: Option<EmailPicture>,
}

/// A labelled value in an email.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EmailField {
    pub label: String,
    pub value: String,
}

/// An email's main link.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EmailButton {
    pub label: String,
    pub url: String,
}

/// An inline image.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EmailPicture {
    pub content_id: String,
    pub alt: String,
}

impl EmailView {
    /// Renders the plain text part.
    pub fn as_text(&self) -> String {
        let ticket = |it: &EmailTicketView| {
            it.mark.iter().fold(format!("  {}", it.place), |line, mark| format!("{line} ({mark})"))
        };
        let mut blocks = vec![self.head.clone()];
        blocks.extend(self.paragraphs.iter().map(|lines| lines.join("\n")));
        blocks.extend([self.said.join("\n"), self.show.join("\n")]);
        blocks
            .push(self.fields.iter().map(|it| format!("  {}: {}", it.label, it.value)).collect::<Vec<_>>().join("\n"));
        blocks.push(self.tickets.iter().map(ticket).collect::<Vec<_>>().join("\n"));
        blocks.extend(self.button.iter().map(|it| format!("{}:\n{}", it.label, it.url)));
        blocks.extend([self.notes.join("\n"), self.foot.join("\n"), self.organisation_name.clone()]);
        blocks.retain(|block| !block.is_empty());
        blocks.join("\n\n") + "\n"
    }
}
