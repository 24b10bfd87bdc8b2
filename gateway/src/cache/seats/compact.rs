//! The compact form of the seats: two bits for each seat, and changes by seat id. The live stream uses it too.

use super::{AVAILABLE, BLOCKED, HELD, SOLD, STATES, Seats};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::bodies::seats::{CompactSeats, SeatCounts};
use vestibule_api::since::history_name;
use vestibule_engine::Sequence;

impl Seats {
    pub(super) fn write_all_compact(&self) -> String {
        self.write_compact(None, Some(STANDARD.encode(self.packed())), None, None)
    }

    pub(super) fn write_changes_compact(
        &self,
        since: Sequence,
        changed: &BTreeSet<u32>,
        terms_version: Option<u32>,
    ) -> String {
        let mut changes = BTreeMap::<_, Vec<u32>>::new();
        for &seat in changed {
            let state = self.states.get(seat as usize).and_then(|&state| STATES.get(usize::from(state)));
            if let Some(state) = state {
                changes.entry(state.as_str()).or_default().push(seat);
            }
        }
        let changes = changes.into_iter().map(|(state, seats)| (state.to_owned(), seats)).collect();
        self.write_compact(Some(since), None, Some(changes), terms_version)
    }

    fn write_compact(
        &self,
        since: Option<Sequence>,
        states: Option<String>,
        changes: Option<BTreeMap<String, Vec<u32>>>,
        terms_version: Option<u32>,
    ) -> String {
        let count = |state: u8| self.counts[usize::from(state)];
        let areas = self.layout.map.areas.iter().zip(&self.areas).zip(&self.areas_changed);
        let areas = areas.filter(|&(_, &changed)| since.is_none_or(|since| changed > since));
        let body = CompactSeats {
            showtime_id: self.showtime.into(),
            seat_map_version: self.layout.seat_map_version,
            history: history_name(self.history),
            // A client that knows a later sequence from another gateway must not get an earlier one.
            sequence: self.sequence.max(since.unwrap_or(0)),
            since,
            counts: SeatCounts {
                available: count(AVAILABLE),
                held: count(HELD),
                sold: count(SOLD),
                blocked: count(BLOCKED),
            },
            states,
            changes,
            terms_version: terms_version.map(|version| version.to_string()),
            areas: areas.map(|((area, counts), _)| (area.name.clone(), counts.into())).collect(),
        };
        serde_json::to_string(&body).expect("numbers and strings always serialise")
    }

    /// Two bits for each seat, the first of four in the lowest bits of a byte.
    fn packed(&self) -> Vec<u8> {
        let pack = |four: &[u8]| four.iter().rev().fold(0, |byte, state| byte << 2 | state & 3);
        self.states.chunks(4).map(pack).collect()
    }
}
