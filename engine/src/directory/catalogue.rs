//! Catalogue synchronisation for gateway caches: a paginated snapshot, then incremental changes.

use super::Directory;
use crate::incremental::{QueryBudget, cost};
use crate::{CatalogueEvent, CataloguePart, Event, EventDetails, EventEntry, EventId, Sequence, Timestamp, VenueId};
use std::collections::BTreeSet;
use std::ops::Bound;

/// The maximum number of log events read for one answer.
const CHANGES_MAX: usize = 1_000;
/// The maximum number of draft-only events in an answer.
const PLANNED_MAX: usize = 10_000;

impl Directory {
    /// Lists the catalogue events after `after`, up to the budget of one query step.
    pub(super) fn catalogue_after(&self, after: Option<EventId>) -> CataloguePart {
        let mut part = self.empty_catalogue_page(self.state.journal.last_sequence());
        let mut budget = QueryBudget::new(&self.state.bounds);
        for entry in self.events.range((after.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded)) {
            if budget.is_spent() {
                part.has_more = true;
                break;
            }
            part.events.push(self.catalogue_event(entry.1, &mut budget));
        }
        part
    }

    /// Lists the catalogue changes since `sequence`, up to the budget of one query step. `None` if they are no longer
    /// available.
    pub(super) fn catalogue_since(&self, history: u64, sequence: Sequence) -> Option<CataloguePart> {
        let records = self.state.journal.events(sequence.saturating_add(1), CHANGES_MAX).ok()?;
        if history != self.state.history() {
            return None;
        }
        let mut part = self.empty_catalogue_page(sequence);
        let mut budget = QueryBudget::new(&self.state.bounds);
        let mut changed = BTreeSet::new();
        for record in records {
            if budget.is_spent() {
                break;
            }
            part.sequence = record.sequence;
            budget.spend(cost::READ);
            if let Event::VenueUpdated { venue, .. } = record.event {
                // Changing a venue that has showtimes invalidates the whole cache. That is rare: most updates only set
                // a new venue's time zone.
                budget.spend(self.showtimes.len() / 8);
                if self.showtimes.values().any(|showtime| showtime.venue == venue) {
                    return None;
                }
            }
            let (Event::EventCreated { event }
            | Event::EventUpdated { event }
            | Event::EventDeleted { event }
            | Event::ShowtimeScheduled { event, .. }
            | Event::ShowtimeMoved { event, .. }) = record.event
            else {
                continue;
            };
            if !changed.insert(event) {
                continue;
            }
            match self.events.get(&event) {
                Some(entry) => part.events.push(self.catalogue_event(entry, &mut budget)),
                None => part.deleted.push(event),
            }
        }
        part.has_more = part.sequence < self.state.journal.last_sequence();
        Some(part)
    }

    fn empty_catalogue_page(&self, sequence: Sequence) -> CataloguePart {
        CataloguePart {
            history: self.state.history(),
            sequence,
            events: Vec::new(),
            deleted: Vec::new(),
            planned: self.index.planned().take(PLANNED_MAX).collect(),
            has_more: false,
        }
    }

    fn catalogue_event(&self, entry: &EventEntry, budget: &mut QueryBudget) -> CatalogueEvent {
        let showtimes = self.index.by_start(entry.event).filter_map(|id| self.showtimes.get(&id));
        let mut starts: Vec<(Timestamp, VenueId)> = showtimes.map(|record| (record.starts_at, record.venue)).collect();
        starts.sort_unstable();
        let venues: BTreeSet<VenueId> = starts.iter().map(|(_, venue)| *venue).collect();
        let venues: Vec<_> = venues.into_iter().filter_map(|venue| self.venue_details(venue)).collect();
        let EventDetails { title, description, performers, .. } = &entry.details;
        let len = title.len() + description.len() + performers.iter().map(String::len).sum::<usize>();
        budget.spend(cost::COPY + len / cost::COPY_BYTES_PER_UNIT + starts.len() + venues.len() * cost::READ);
        CatalogueEvent { entry: entry.clone(), starts, venues }
    }
}
