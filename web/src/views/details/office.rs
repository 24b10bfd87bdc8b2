//! More for the pages of organisers.

use crate::views::{Money, SoldBy};
use serde::Serialize;

/// More for the pages of organisers.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OfficeDetails {}

/// Seats, and how they are or were kept back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatsUndo {
    /// The seats, as text.
    pub words: String,
    /// Why they were kept back.
    pub reason: String,
    /// The channel for which they were reserved, if any.
    pub channel: Option<String>,
}

/// Something that a file says about seats, and that is not understood.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatQuestion {
    /// The title of the column.
    pub source: String,
    /// What stands there.
    pub text: String,
    /// How many seats it concerns.
    pub count: u64,
    /// Those seats, by row.
    pub seats: Vec<String>,
    /// How many more rows there are.
    pub more: u64,
    /// The answer that is proposed: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: String,
}

/// The places of an area for standing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AreaPlaces {
    /// Its name.
    pub name: String,
    /// All of them.
    pub capacity: u32,
    /// Those that are not on sale.
    pub kept_back: u32,
    /// Those that are held or sold.
    pub taken: u32,
    /// The rest.
    pub free: u32,
}

/// The money of a showtime. The lines of each table add up to the same total.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Books {
    /// By price. Money that belongs to no price, such as refunds, has a line without a name.
    pub categories: Vec<BookLine>,
    /// By the day on which the money moved.
    pub days: Vec<BookLine>,
    /// By channel.
    pub channels: Vec<BookLine>,
    /// All together.
    pub total: BookLine,
}

/// A sum of movements.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BookLine {
    /// What they have in common.
    pub by: SoldBy,
    /// Seats sold, less those returned.
    pub quantity: i64,
    /// What came in.
    pub revenue: Money,
    /// What went back, or is on its way.
    pub returned: Money,
    /// What is left.
    pub net: Money,
}
