//! The media types of bodies.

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
            Self::Json | Self::FullJson => "application/json",
            Self::CompactSeatMap => "application/vnd.vestibule.seatmap.compact+json",
            Self::CompactSeats => "application/vnd.vestibule.seats.compact+json",
        }
    }
}
