//! The input for a ticket PDF.

/// The maximum number of tickets in a document.
pub const TICKETS_MAX: usize = 1_000;

/// The maximum length of an entry code, in bytes. Longer codes make the modules too small for poor printers.
pub const CODE_LEN_MAX: usize = 256;

/// The maximum number of facts (labelled values, such as the price) on a ticket. Further facts are omitted.
pub const FACTS_MAX: usize = 9;

/// All tickets of one order. All texts are already in the buyer's language.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TicketDocument {
    /// The language of the texts, for screen readers: `en`, `de`.
    pub language: String,
    /// The title of the document.
    pub title: String,
    /// The name of the selling organisation.
    pub organiser: String,
    /// The organisation's brand colour, as RGB.
    pub colour: [u8; 3],
    /// The name of the show.
    pub show: String,
    /// The formatted start time: "Sat 13 March 2027, 19:30".
    pub when: String,
    /// Details such as the door time, venue, address and previous date. Each starts on a new line.
    pub lines: Vec<String>,
    /// Between one and [`TICKETS_MAX`] tickets, one per page.
    pub tickets: Vec<Ticket>,
    /// The small print in the footer, truncated with an ellipsis if too long.
    pub notes: Vec<String>,
    /// When the document was made, in Unix time.
    pub made_at_millis: u64,
}

/// The JPEG images on every ticket. An image that cannot be read is left out.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TicketImages {
    /// The seller's logo.
    pub logo: Option<Vec<u8>>,
    /// The event's artwork.
    pub artwork: Option<Vec<u8>>,
}

/// The content of one ticket's page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ticket {
    /// The ticket's position in the order, such as "Ticket 1 of 2".
    pub count: String,
    /// The seat or area, such as "Stalls, row H, seat 7". Also used as the page's title in the PDF outline.
    pub place: String,
    /// Up to [`FACTS_MAX`] labels with their values, such as ("Price", "€45").
    pub facts: Vec<(String, String)>,
    /// The entry code scanned at the door. Base45 gives the least dense QR code.
    pub code: String,
    /// The QR code's alternative text, for screen readers.
    pub code_text: String,
}
