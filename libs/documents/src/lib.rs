//! Renders tickets and receipts as PDF, QR code images and iCalendar files.
//!
//! The caller supplies translated text and the time. The crate reads no clock, so the same input gives the same bytes
//! on machines with the same fonts. Text never causes an error: long text is shrunk and then truncated, and a character
//! that no font covers is drawn as a box.
//!
//! [`pdf`] is CPU-intensive and may read font files. Call it on a blocking thread.
//!
//! - PDF: `ticket_document` (input), `document` (assembly), `page` (layout), `canvas` (drawing and tagging),
//!   `receipt` (receipts and invoices).
//! - Text: `text_block` (fitting), `paragraph` (shaping), `typeface`, `system_fonts`, `colour` (contrast).
//! - Other formats: `qr_code`, `calendar`.

mod calendar;
mod canvas;
mod colour;
mod document;
mod error;
mod page;
mod paragraph;
mod qr_code;
mod receipt;
mod system_fonts;
mod text_block;
mod ticket_document;
mod time;
mod typeface;

pub use calendar::{Appointment, calendar};
pub use colour::text_colour_on;
pub use document::pdf;
pub use error::DocumentError;
pub use paragraph::isolate;
pub use qr_code::{code_png, payment_code_png};
pub use receipt::{Receipt, receipts_pdf};
pub use ticket_document::{CODE_LEN_MAX, FACTS_MAX, TICKETS_MAX, Ticket, TicketDocument, TicketImages};
