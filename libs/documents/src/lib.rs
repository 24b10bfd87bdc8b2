//! Renders ticket PDFs, QR code images and iCalendar files.
//!
//! The caller supplies translated text and the time. The crate reads no clock, so the same input gives the same bytes
//! on machines with the same fonts. Text never causes an error: long text is shrunk and then truncated, and a character
//! that no font covers is drawn as a box.
//!
//! [`pdf`] is CPU-intensive and may read font files. Call it on a blocking thread.
//!
//! - PDF: `ticket_document` (input), `document` (assembly), `page` (layout), `canvas` (drawing and tagging).
//! - Text: `text_block` (fitting), `paragraph` (shaping), `typeface`, `system_fonts`, `colour` (contrast).
//! - Other formats: `qr_code`, `calendar`.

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
