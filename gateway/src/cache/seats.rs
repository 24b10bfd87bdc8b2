//! The seats of one showtime, kept up to date by the feed, and the response bodies that show them.

mod compact;

use super::layout::Layout;
use crate::common::shared_body::SharedBody;
use std::collections::{BTreeSet, VecDeque};
use std::fmt::Write;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::media::Media;
use vestibule_api::since::{Since, history_name};
use vestibule_engine::{
    AreaCounts, Event, EventRecord, OrderId, Places, SeatId, SeatState, SeatsView, Sequence, ShowtimeId,
};

const AVAILABLE: u8 = SeatState::Available as u8;
const HELD: u8 = SeatState::Held as u8;
const SOLD: u8 = SeatState::Sold as u8;
const BLOCKED: u8 = SeatState::Blocked as u8;

/// The maximum size of `lost_orders`.
const LOST_ORDERS_MAX: usize = 100_000;

/// Seat states by their byte.
const STATES: [SeatState; 4] = [SeatState::Available, SeatState::Held, SeatState::Sold, SeatState::Blocked];

/// The state of every seat and area, as of `sequence`.
#[derive(Debug)]
pub(crate) struct Seats {
    showtime: ShowtimeId,
    layout: Arc<Layout>,
    /// The history to which `sequence` belongs; 0 while it has no number.
    history: u64,
    sequence: Sequence,
    states: Vec<u8>,
    counts: [u32; 4],
    areas: Vec<AreaCounts>,
    /// The sequence of each area's last change.
    areas_changed: Vec<Sequence>,
    /// Seats that changed, in order of sequence, oldest first.
    changes: VecDeque<(Sequence, SeatId)>,
    /// `changes` has every change after this sequence.
    changes_after: Sequence,
    changes_max: usize,
    /// Orders with standing places that lost their hold. A late payment for one takes free places rather than held
    /// ones.
    lost_orders: BTreeSet<OrderId>,
    /// The last rendered bodies that show all seats.
    full: Option<CachedBody>,
    compact: Option<CachedBody>,
    /// The history and sequence of the last message in the live stream.
    live: (u64, Sequence),
    /// The version of the prices and other terms, which the live stream announces.
    terms_version: Option<u32>,
    /// Whether that version has changed since the stream's last message.
    has_new_terms: bool,
}

/// A rendered body, and the state that it shows.
#[derive(Debug, Clone)]
pub(crate) struct RenderedSeats {
    pub(crate) history: u64,
    pub(crate) sequence: Sequence,
    pub(crate) body: SharedBody,
}

/// A body that shows all seats, and when it was rendered.
#[derive(Debug)]
struct CachedBody {
    rendered: RenderedSeats,
    at: Instant,
}

impl Seats {
    pub(crate) fn new(
        showtime: ShowtimeId,
        layout: Arc<Layout>,
        history: u64,
        view: SeatsView,
        changes_max: usize,
    ) -> Self {
        let mut seats = Self {
            showtime,
            layout,
            history,
            sequence: 0,
            states: Vec::new(),
            counts: [0; 4],
            areas: Vec::new(),
            areas_changed: Vec::new(),
            changes: VecDeque::new(),
            changes_after: view.sequence,
            changes_max,
            lost_orders: BTreeSet::new(),
            full: None,
            compact: None,
            live: (history, 0),
            terms_version: None,
            has_new_terms: false,
        };
        seats.set(view);
        seats
    }

    /// The last event that was applied.
    pub(crate) fn sequence(&self) -> Sequence {
        self.sequence
    }

    /// The history to which the sequence belongs.
    pub(crate) fn history(&self) -> u64 {
        self.history
    }

    /// All seats and areas, as the group itself would report them.
    pub(crate) fn view(&self) -> SeatsView {
        SeatsView { sequence: self.sequence, states: self.states.clone(), areas: self.areas.clone() }
    }

    /// Installs a snapshot. Requests for changes since an earlier sequence then get all seats. Comparing states would
    /// miss a seat that changed and changed back, which a client may have seen through another gateway.
    pub(crate) fn replace(&mut self, history: u64, view: SeatsView) {
        // A lagging replica may not have the history id yet.
        let history = if history == 0 { self.history } else { history };
        if history == self.history && view.sequence < self.sequence {
            return;
        }
        self.history = history;
        self.changes.clear();
        self.changes_after = view.sequence;
        self.set(view);
    }

    fn set(&mut self, view: SeatsView) {
        self.sequence = view.sequence;
        self.states = view.states;
        self.areas = view.areas;
        self.areas_changed = vec![view.sequence; self.areas.len()];
        self.counts = [0; 4];
        for state in &mut self.states {
            // A state that this gateway does not know counts as not for sale.
            *state = (*state).min(BLOCKED);
            self.counts[usize::from(*state)] += 1;
        }
        self.full = None;
        self.compact = None;
    }

    /// Applies an event of this showtime. Duplicates are ignored.
    pub(crate) fn apply(&mut self, record: &EventRecord) {
        if record.sequence <= self.sequence {
            return;
        }
        self.sequence = record.sequence;
        let held = |area: &mut AreaCounts, places: u32| area.held = area.held.saturating_add(places);
        let freed = |area: &mut AreaCounts, places: u32| area.held = area.held.saturating_sub(places);
        let sold = |area: &mut AreaCounts, places: u32| {
            area.held = area.held.saturating_sub(places);
            area.sold = area.sold.saturating_add(places);
        };
        let returned = |area: &mut AreaCounts, places: u32| area.sold = area.sold.saturating_sub(places);
        match &record.event {
            Event::SeatsHeld { places, .. } => self.set_places(places, HELD, held),
            Event::HoldChanged { added, removed, .. } => {
                self.set_places(removed, AVAILABLE, freed);
                self.set_places(added, HELD, held);
            }
            Event::HoldReleased { places, .. } | Event::HoldExpired { places, .. } => {
                self.set_places(places, AVAILABLE, freed);
            }
            Event::OrderCanceled { order, places, .. } | Event::OrderExpired { order, places, .. }
                if !places.areas.is_empty() && self.lost_orders.len() < LOST_ORDERS_MAX =>
            {
                self.lost_orders.insert(*order);
            }
            Event::SeatsPurchased { order, places } => {
                if self.lost_orders.remove(order) {
                    self.set_places(places, SOLD, held);
                }
                self.set_places(places, SOLD, sold);
            }
            Event::SeatsReleased { places, .. } => self.set_places(places, AVAILABLE, returned),
            Event::AreaSized { area, size } => {
                let places = Places { areas: vec![(*area, size.on_sale())], ..Places::default() };
                self.set_places(&places, AVAILABLE, |area, on_sale| area.capacity = on_sale);
            }
            Event::SeatsBlocked { seats, .. } => {
                for &seat in seats {
                    self.set_seat(seat, BLOCKED);
                }
            }
            _ => {}
        }
    }

    fn set_places(&mut self, places: &Places, state: u8, area: impl Fn(&mut AreaCounts, u32)) {
        for &seat in &places.seats {
            self.set_seat(seat, state);
        }
        for &(id, quantity) in &places.areas {
            if let Some(counts) = self.areas.get_mut(usize::from(id.0)) {
                area(counts, quantity);
                self.areas_changed[usize::from(id.0)] = self.sequence;
            }
        }
    }

    fn set_seat(&mut self, seat: SeatId, state: u8) {
        let Some(old) = self.states.get_mut(seat.0 as usize) else {
            return;
        };
        if *old == state {
            return;
        }
        self.counts[usize::from(*old)] -= 1;
        self.counts[usize::from(state)] += 1;
        *old = state;
        self.record_change(self.sequence, seat);
    }

    fn record_change(&mut self, sequence: Sequence, seat: SeatId) {
        if self.changes.len() >= self.changes_max
            && let Some((forgotten, _)) = self.changes.pop_front()
        {
            self.changes_after = self.changes_after.max(forgotten);
        }
        self.changes.push_back((sequence, seat));
    }

    /// Renders all seats, as of at least `sequence_min` if that has been applied. Otherwise the cached body is reused
    /// until the seats have changed and `age_max` has passed.
    pub(crate) fn render_all(&mut self, media: Media, sequence_min: Sequence, age_max: Duration) -> RenderedSeats {
        let is_compact = media == Media::CompactSeats;
        let written = if is_compact { &self.compact } else { &self.full };
        // A client that joins the live stream gets the changes since the stream's last message, so this must not be
        // older.
        let live = if self.live.0 == self.history { self.live.1 } else { self.sequence };
        let sequence_min = sequence_min.max(live).min(self.sequence);
        if let Some(written) = written
            && written.rendered.sequence >= sequence_min
            && (written.rendered.sequence == self.sequence || written.at.elapsed() < age_max)
        {
            return written.rendered.clone();
        }
        let text = if is_compact {
            self.write_all_compact()
        } else {
            let seats = (0..self.states.len()).map(|seat| seat as u32);
            self.write(None, seats, self.layout.body(Media::FullJson).plain().len() / 2)
        };
        let rendered = self.rendered(self.sequence, text);
        let written = Some(CachedBody { rendered: rendered.clone(), at: Instant::now() });
        if is_compact {
            self.compact = written
        } else {
            self.full = written
        }
        rendered
    }

    fn rendered(&self, sequence: Sequence, text: String) -> RenderedSeats {
        RenderedSeats { history: self.history, sequence, body: SharedBody::new(text) }
    }

    /// Renders the changes after `since`, or `None` if they are unavailable. Sequences up to `last` are accepted, since
    /// clients may have seen them at another gateway.
    pub(crate) fn changes(&self, media: Media, since: Since, last: Sequence) -> Option<RenderedSeats> {
        let is_known = since.is_of(self.history) && since.sequence <= last.max(self.sequence);
        if !is_known || since.sequence < self.changes_after {
            return None;
        }
        let changed = self.changed_after(since.sequence);
        let text = if media == Media::CompactSeats {
            self.write_changes_compact(since.sequence, &changed, None)
        } else {
            let len = changed.len() * 32 + 512;
            self.write(Some(since.sequence), changed.into_iter(), len)
        };
        Some(self.rendered(self.sequence.max(since.sequence), text))
    }

    /// Seats that changed after `since`, which must not be before `changes_after`.
    fn changed_after(&self, since: Sequence) -> BTreeSet<u32> {
        let first = self.changes.partition_point(|&(sequence, _)| sequence <= since);
        self.changes.range(first..).map(|&(_, seat)| seat.0).collect()
    }

    /// Starts the live stream at the current sequence.
    pub(crate) fn begin_live(&mut self) {
        self.live = (self.history, self.sequence);
    }

    /// Records the version of the terms. Returns whether the live stream has to announce a change.
    pub(crate) fn set_terms_version(&mut self, version: u32) -> bool {
        self.has_new_terms |= self.terms_version.replace(version).is_some_and(|before| before != version);
        self.has_new_terms
    }

    /// The next message of the live stream: what changed since the last one, or all seats if that is not known. `None`
    /// if nothing changed, unless `is_due`.
    pub(crate) fn next_live(&mut self, is_due: bool) -> Option<RenderedSeats> {
        let (history, since) = self.live;
        if history != self.history || since < self.changes_after {
            self.begin_live();
            return Some(self.render_all(Media::CompactSeats, self.sequence, Duration::ZERO));
        }
        let changed = self.changed_after(since);
        let is_due = is_due || self.has_new_terms;
        if !is_due && changed.is_empty() && !self.areas_changed.iter().any(|&changed| changed > since) {
            return None;
        }
        let message = self.rendered(self.sequence, self.write_changes_compact(since, &changed, self.terms_version));
        self.has_new_terms = false;
        self.begin_live();
        Some(message)
    }

    fn write(&self, since: Option<Sequence>, seats: impl Iterator<Item = u32>, len: usize) -> String {
        let mut text = String::with_capacity(len);
        // A client that knows a later sequence from another gateway must not get an earlier one.
        let sequence = self.sequence.max(since.unwrap_or(0));
        let since = since.map_or_else(|| "null".to_owned(), |since| since.to_string());
        // Writing to a string cannot fail.
        let _ = write!(
            text,
            r#"{{"showtimeId":"{}","history":"{}","sequence":{sequence},"since":{since},"counts":{{"available":{},"held":{},"sold":{},"blocked":{}}},"states":{{"#,
            self.showtime,
            history_name(self.history),
            self.counts[0],
            self.counts[1],
            self.counts[2],
            self.counts[3],
        );
        let mut comma = "";
        for seat in seats {
            let state = self.states.get(seat as usize).and_then(|&state| STATES.get(usize::from(state)));
            let key = self.layout.seat_key(seat as usize);
            let (Some(state), false) = (state, key.is_empty()) else {
                continue;
            };
            text.push_str(comma);
            text.push_str(key);
            text.push('"');
            text.push_str(state.as_str());
            text.push('"');
            comma = ",";
        }
        text.push_str(r#"},"areas":{"#);
        comma = "";
        for (area, counts) in self.layout.map.areas.iter().zip(&self.areas) {
            let name = serde_json::Value::from(area.name.as_str());
            let _ = write!(
                text,
                r#"{comma}{name}:{{"capacity":{},"available":{},"held":{},"sold":{}}}"#,
                counts.capacity,
                counts.available(),
                counts.held,
                counts.sold
            );
            comma = ",";
        }
        text.push_str("}}");
        text
    }
}
