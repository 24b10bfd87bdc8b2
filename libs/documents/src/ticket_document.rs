//! What is printed.

/// The most tickets in one document.
pub const TICKETS_MAX: usize = 1_000;

/// The most facts on one ticket. Later ones are left out.
pub const FACTS_MAX: usize = 9;

/// All tickets of one order. All texts are already in the buyer's language.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TicketDocument {
    /// The language of the texts, for screen readers: `en`, `de`.
    pub language: String,
    /// The title of the document.
    pub title: String,
    /// Who sells.
    pub house: String,
    /// The house's colour: red, green, blue.
    pub colour: [u8; 3],
    /// The name of the show.
    pub show: String,
    /// When it starts: "Sat 13 March 2027, 19:30".
    pub when: String,
    /// Doors, venue, address, "moved from …". Each starts a line.
    pub lines: Vec<String>,
    /// From one to [`TICKETS_MAX`]. Each gets a page.
    pub tickets: Vec<Ticket>,
    /// The small print at the foot. What does not fit is cut with an ellipsis.
    pub notes: Vec<String>,
    /// When the document was made, in Unix time.
    pub made_at_millis: u64,
}

/// What differs from page to page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ticket {
    /// "Ticket 1 of 2".
    pub count: String,
    /// "Stalls, row H, seat 7". It also names the page in the outline.
    pub place: String,
    /// Up to [`FACTS_MAX`] labels with their values, such as ("Price", "€45").
    pub facts: Vec<(String, String)>,
    /// What the door scans. Base45 gives the coarsest QR code.
    pub code: String,
    /// What a screen reader says in place of the code.
    pub code_text: String,
}
