//! Tickets as PDF, entry codes as pictures, and shows as calendar entries.
//!
//! The caller brings finished texts and the time. The crate translates nothing and reads no clock, so the same input gives
//! the same bytes on machines with the same fonts. No text makes a document fail: what is too long shrinks and is then cut,
//! and a letter that no font has becomes a box.
//!
//! [`pdf`] keeps a processor busy, and may read font files. Call it where blocking is allowed.
//!
//! `sheets`: what is printed. `document`: the PDF as a whole. `page`: where things stand. `canvas`: draws and tags.
//! `block`: fits text into a box. `paragraph`: turns text into glyphs. `typeface`: one font. `installed`: the machine's fonts.
//! `code`: the QR code. `colour`: contrast. `calendar`: the `.ics` file.

mod text_block;
mod compat;
mod calendar;
mod canvas;
mod qr_code;
mod colour;
mod document;
mod error;
mod system_fonts;
mod page;
mod paragraph;
mod ticket_document;
mod time;
mod typeface;

pub use calendar::{Appointment, calendar};
pub use qr_code::{CODE_LEN_MAX, code_png};
pub use colour::text_colour_on;
pub use document::pdf;
pub use error::DocumentError;
pub use ticket_document::{FACTS_MAX, TicketDocument, TICKETS_MAX, Ticket};

#[doc(hidden)]
pub use crate::compat::root::*;
