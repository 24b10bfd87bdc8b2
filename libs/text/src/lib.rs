//! Reads text files as editors, spreadsheets and banks save them. [`decode`] turns bytes into text, and [`Csv`] splits
//! a text into records.
//!
//! ```
//! use vestibule_text::{Csv, decode};
//!
//! let text = decode(b"Seat,Price\r\n1,\xa345\r\n").with_line_feeds();
//! let csv = Csv::with_best_delimiter(&text, |csv| csv.records().flatten().any(|record| record.cell(0) == "Seat"));
//! assert_eq!(csv.records().last().unwrap().unwrap().cell(1), "£45");
//! ```

mod csv_reader;
mod decoding;
mod stray_quote;

pub use csv_reader::{Csv, DELIMITERS, Record};
pub use decoding::{Decoded, decode};
pub use stray_quote::StrayQuote;
