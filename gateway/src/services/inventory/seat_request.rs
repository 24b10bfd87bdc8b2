//! Resolves requested seats and standing areas from names to ids.

use crate::cache::Layout;
use crate::common::error::ServiceError;
use std::collections::BTreeSet;
use vestibule_engine::{BestSeats, SeatChoice, SeatId};

/// The maximum number of seats in a request. No sale allows a hold of more than a tenth of this.
const REQUESTED_SEATS_MAX: usize = 1_000;

/// The seats or standing places to hold, identified by name.
#[derive(Debug, Clone)]
pub(crate) enum SeatRequest {
    /// Specific seats. `accessible` confirms that the buyer needs a wheelchair space or companion seat.
    Seats { labels: Vec<String>, accessible: bool },
    /// The best available seats.
    Best(BestSeats),
    /// Standing places in an area.
    Area { area: String, quantity: u32 },
}

impl SeatRequest {
    pub(in crate::services) fn into_choice(self, layout: &Layout) -> Result<SeatChoice, ServiceError> {
        match self {
            Self::Seats { labels, .. } if labels.len() > REQUESTED_SEATS_MAX => {
                Err(ServiceError::TooManySeats { max: REQUESTED_SEATS_MAX })
            }
            Self::Seats { labels, .. } => {
                let mut seen = BTreeSet::new();
                let mut twice: Vec<&str> =
                    labels.iter().map(String::as_str).filter(|label| !seen.insert(*label)).collect();
                twice.dedup();
                if !twice.is_empty() {
                    // Dropping the duplicate would hold fewer seats than the buyer wants.
                    return Err(ServiceError::DuplicateSeats { seats: twice.into_iter().map(str::to_owned).collect() });
                }
                seat_ids(&labels, layout).map(SeatChoice::Named)
            }
            Self::Best(best) => Ok(SeatChoice::Best(best)),
            Self::Area { area, quantity } => {
                let area = layout.map.area_id(&area).ok_or(ServiceError::UnknownArea { area })?;
                Ok(SeatChoice::Area { area, quantity })
            }
        }
    }
}

/// Resolves seat labels to ids.
pub(crate) fn seat_ids(labels: &[String], layout: &Layout) -> Result<Vec<SeatId>, ServiceError> {
    let mut seats = Vec::with_capacity(labels.len());
    let mut unknown = Vec::new();
    for label in labels {
        match layout.index.seat_id(label) {
            Some(seat) => seats.push(seat),
            None => unknown.push(label.clone()),
        }
    }
    if unknown.is_empty() {
        return Ok(seats);
    }
    unknown.truncate(REQUESTED_SEATS_MAX);
    Err(ServiceError::UnknownSeats { seats: unknown })
}
