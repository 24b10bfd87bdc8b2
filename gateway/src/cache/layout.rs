//! The immutable layout of a venue, prepared for the gateway: look-ups, and parts of response bodies that never change.

use crate::common::error::ServiceError;
use crate::common::shared_body::TaggedBody;
use parking_lot::Mutex;
use serde_json::Value;
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_api::bodies::compact_seat_map::CompactSeatMap;
use vestibule_api::bodies::seat_map::SeatMapBody;
use vestibule_api::media::Media;
use vestibule_engine::{
    CategoryId, LineId, OrganisationId, SEAT_COMPANION, SEAT_WHEELCHAIR, Seat, SeatId, SeatIndex, SeatMap, VenueRecord,
};

/// One version of a venue's layout.
#[derive(Debug)]
pub(crate) struct Layout {
    pub(crate) organisation: OrganisationId,
    /// The venue's name.
    pub(crate) name: String,
    pub(crate) city: String,
    pub(crate) seat_map_version: u32,
    /// The map as stored, used for new showtimes.
    pub(crate) map: Arc<SeatMap>,
    /// The map for display, with all aisles marked.
    pub(crate) display_map: Arc<SeatMap>,
    pub(crate) index: SeatIndex,
    /// Wheelchair spaces and companion seats, in order.
    pub(crate) accessible: Vec<SeatId>,
    /// `"Stalls-C-12":` for every seat, one after the other, as JSON keys.
    seat_keys: Box<str>,
    /// See [`SeatMap::as_corrected`].
    pub(crate) corrected_map: Arc<SeatMap>,
    /// Where the key of each seat ends.
    seat_key_ends: Vec<u32>,
    full: TaggedBody,
    compact: TaggedBody,
    /// When the gateway last looked for a newer version.
    pub(super) checked_at: Mutex<Instant>,
}

impl Layout {
    pub(crate) fn new(record: &VenueRecord) -> Result<Self, ServiceError> {
        let map = Arc::clone(&record.map);
        let shown = record.map.with_aisles();
        let record = &VenueRecord { map: Arc::clone(&shown), ..record.clone() };
        let index = SeatIndex::new(&shown);
        let is_accessible =
            |(_, seat): &(SeatId, &Seat)| seat.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) != 0 && !seat.is_removed();
        let mut seat_keys = String::new();
        let mut seat_key_ends = Vec::with_capacity(index.seat_count());
        for label in index.labels() {
            seat_keys.push_str(&Value::from(label).to_string());
            seat_keys.push(':');
            seat_key_ends.push(seat_keys.len() as u32);
        }
        let full =
            TaggedBody::new(serde_json::to_vec(&SeatMapBody::new(record, &index)).map_err(ServiceError::internal)?);
        let compact =
            TaggedBody::new(serde_json::to_vec(&CompactSeatMap::new(record)).map_err(ServiceError::internal)?);
        Ok(Self {
            organisation: record.organisation,
            corrected_map: if record.seat_map_version > 1 { Arc::new(map.as_corrected()) } else { Arc::clone(&map) },
            name: record.name.clone(),
            city: record.city.clone(),
            seat_map_version: record.seat_map_version,
            accessible: (0..).map(SeatId).zip(map.seats()).filter(is_accessible).map(|(seat, _)| seat).collect(),
            map,
            display_map: shown,
            checked_at: Mutex::new(Instant::now()),
            index,
            seat_keys: seat_keys.into_boxed_str(),
            seat_key_ends,
            full,
            compact,
        })
    }

    /// The display labels of these seats.
    pub(crate) fn labels(&self, seats: &[SeatId]) -> Vec<&str> {
        seats.iter().filter_map(|&seat| self.index.label(seat)).collect()
    }

    pub(crate) fn category_of(&self, line_id: LineId) -> Option<CategoryId> {
        match line_id.as_seat() {
            Some(seat) => self.index.category(seat),
            None => Some(self.map.area(line_id.as_standing()?.0)?.category),
        }
    }

    /// The price band that a request names.
    pub(crate) fn require_category(&self, name: String) -> Result<CategoryId, ServiceError> {
        self.map.category_id(&name).ok_or(ServiceError::UnknownCategory { category: name })
    }

    /// Seat ids also count the seats that a correction has removed, but this does not.
    pub(crate) fn seat_count(&self) -> usize {
        self.corrected_map.seat_count()
    }

    /// The seat's `SEAT_…` flags.
    pub(crate) fn flags(&self, seat: SeatId) -> u8 {
        let found = self.index.row_of(seat).and_then(|span| {
            let row = self.map.sections.get(span.section as usize)?.rows.get(span.row as usize)?;
            row.seats.get(seat.0.checked_sub(span.first.0)? as usize)
        });
        found.map_or(0, |seat| seat.flags)
    }

    /// The whole layout, as `media`.
    pub(crate) fn body(&self, media: Media) -> &TaggedBody {
        if media == Media::CompactSeatMap { &self.compact } else { &self.full }
    }

    /// `"Stalls-C-12":`, as a JSON key; empty for a seat that does not exist.
    pub(crate) fn seat_key(&self, seat: usize) -> &str {
        let start = if seat == 0 { Some(&0) } else { self.seat_key_ends.get(seat - 1) };
        let range = start.zip(self.seat_key_ends.get(seat));
        range.and_then(|(&start, &end)| self.seat_keys.get(start as usize..end as usize)).unwrap_or_default()
    }
}
