//! Seat availability as lists of labels, which both protocols prefer to the JSON API's map.

use crate::call::Call;
use crate::caller::{Caller, read};
use crate::error::ApiError;
use serde_json::Value;
use std::sync::Arc;

/// Longer responses, of more than about 2,000 seats, are parsed one at a time and outside the async runtime. The JSON
/// API sends them from a cache, so its rate limits do not reflect this work.
const INLINE_LEN_MAX: usize = 64 << 10;

/// The seats of a showtime by state, or the changes since a cursor.
#[derive(Debug, Default)]
pub struct SeatAvailability {
    /// The showtime's current id.
    pub showtime_id: String,
    /// Asks for later changes.
    pub cursor: String,
    /// Whether all seats and areas are listed, and not only those that have changed.
    pub snapshot: bool,
    /// The labels of available seats.
    pub available: Vec<String>,
    /// The labels of held seats.
    pub held: Vec<String>,
    /// The labels of sold seats.
    pub sold: Vec<String>,
    /// The labels of blocked seats.
    pub blocked: Vec<String>,
    /// The areas without numbered seats.
    pub areas: Vec<AreaAvailability>,
}

/// How many places of an area are in each state.
#[derive(Debug)]
pub struct AreaAvailability {
    /// The area's name.
    pub name: String,
    /// All places.
    pub capacity: u32,
    /// The places on sale.
    pub available: u32,
    /// The places in holds and unpaid orders.
    pub held: u32,
    /// The places that are paid for.
    pub sold: u32,
}

impl Caller {
    /// Returns the seats of a showtime, or those that have changed `since` an earlier result's cursor.
    pub async fn get_seats(&self, showtime: &str, since: Option<&str>) -> Result<SeatAvailability, ApiError> {
        let json = read(self.open(Call::get("/showtimes/{}/seats", &[showtime]).query("since", since)).await?).await?;
        let seats = if json.len() <= INLINE_LEN_MAX {
            SeatAvailability::read(&json)
        } else {
            let permit = Arc::clone(&self.dispatcher.large_reads).acquire_owned().await;
            let parse = move || {
                let _permit = permit;
                SeatAvailability::read(&json)
            };
            tokio::task::spawn_blocking(parse).await.ok().flatten()
        };
        seats.ok_or_else(|| ApiError::unreadable(&"the seats have an unknown format"))
    }
}

impl SeatAvailability {
    /// Whether this is a list of changes that has none.
    pub fn is_unchanged(&self) -> bool {
        let lists = [&self.available, &self.held, &self.sold, &self.blocked];
        !self.snapshot && self.areas.is_empty() && lists.iter().all(|labels| labels.is_empty())
    }

    fn read(json: &[u8]) -> Option<Self> {
        let body: Value = serde_json::from_slice(json).ok()?;
        let mut seats = Self {
            showtime_id: body["showtimeId"].as_str()?.to_owned(),
            cursor: format!("{}-{}", body["history"].as_str()?, body["sequence"].as_u64()?),
            snapshot: body["since"].is_null(),
            ..Self::default()
        };
        for (label, state) in body["states"].as_object()? {
            let labels = match state.as_str()? {
                "available" => &mut seats.available,
                "held" => &mut seats.held,
                "sold" => &mut seats.sold,
                "blocked" => &mut seats.blocked,
                _ => return None,
            };
            labels.push(label.clone());
        }
        for (name, area) in body["areas"].as_object()? {
            let count = |field: &str| u32::try_from(area[field].as_u64()?).ok();
            seats.areas.push(AreaAvailability {
                name: name.clone(),
                capacity: count("capacity")?,
                available: count("available")?,
                held: count("held")?,
                sold: count("sold")?,
            });
        }
        Some(seats)
    }
}
