//! The media types of bodies.

pub(crate) const JSON: &str = "application/json";
/// The media type of an Excel workbook.
pub(crate) const XLSX: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// The media type of a body, for `Content-Type`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Media {
    /// JSON for a resource that has only one representation.
    Json,
    /// The full JSON representation of a resource that also has a compact one.
    FullJson,
    /// The compact form of a layout.
    CompactSeatMap,
    /// The compact form of the seats of a showtime.
    CompactSeats,
}

impl Media {
    /// The name, for `Content-Type` and `Accept`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Json | Self::FullJson => JSON,
            Self::CompactSeatMap => "application/vnd.vestibule.seatmap.compact+json",
            Self::CompactSeats => "application/vnd.vestibule.seats.compact+json",
        }
    }
}
