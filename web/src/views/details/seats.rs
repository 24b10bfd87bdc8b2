//! More for the page of the seats.

use serde::Serialize;

/// More for the page of the seats.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SeatDetails {}
