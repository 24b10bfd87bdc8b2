//! A mail. Unlike the views of pages it has finished sentences: its plain text needs the same.

use super::Language;
use serde::Serialize;

/// The parts of a mail, from top to bottom. Each may be empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct EmailView {
    /// Its language.
    #[serde(skip)]
    pub language: Language,
    /// Who sends it.
    pub house: String,
    /// The colour of the house, as `#rrggbb`.
    pub colour: String,
    /// That of text on it.
    pub ink: String,
    /// The subject.
    pub subject: String,
    /// Whether the subject stands above it, as a mail program would show it: for a preview.
    pub shows_subject: bool,
    /// The heading.
    pub head: String,
    /// The words of the house, in paragraphs of lines.
    pub paragraphs: Vec<Vec<String>>,
    /// What the reader must not miss.
    pub said: Vec<String>,
    /// The title of the show, and then when and where it is.
    pub show: Vec<String>,
    /// Names with values.
    pub fields: Vec<(String, String)>,
    /// The tickets.
    pub tickets: Vec<EmailTicketView>,
    /// The words of the button, and where it leads.
    pub button: Option<(String, String)>,
    /// Below the button.
    pub notes: Vec<String>,
    /// The small print.
    pub foot: Vec<String>,
}

/// A ticket in a mail.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EmailTicketView {
    /// Its seat or area.
    pub place: String,
    /// That it is a wheelchair space or a companion seat.
    pub mark: Option<String>,
    /// The name of the picture of its code, and the text for those who do not see that.
    pub picture: Option<(String, String)>,
}

impl EmailView {
    /// As plain text.
    pub fn as_text(&self) -> String {
        let ticket =
            |it: &EmailTicketView| it.mark.iter().fold(format!("  {}", it.place), |line, mark| format!("{line} ({mark})"));
        let mut blocks = vec![self.head.clone()];
        blocks.extend(self.paragraphs.iter().map(|lines| lines.join("\n")));
        blocks.extend([self.said.join("\n"), self.show.join("\n")]);
        blocks
            .push(self.fields.iter().map(|(name, value)| format!("  {name}: {value}")).collect::<Vec<_>>().join("\n"));
        blocks.push(self.tickets.iter().map(ticket).collect::<Vec<_>>().join("\n"));
        blocks.extend(self.button.iter().map(|(words, url)| format!("{words}:\n{url}")));
        blocks.extend([self.notes.join("\n"), self.foot.join("\n"), self.house.clone()]);
        blocks.retain(|block| !block.is_empty());
        blocks.join("\n\n") + "\n"
    }
}
