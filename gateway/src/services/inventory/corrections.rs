//! Corrects a venue's published plan for all its current performances. Past ones keep the plan that they were sold with.

use super::service::InventoryService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::services::context::jobs::{LongChange, Task};
use crate::services::sales::batches::{BATCH_LEN, Change, Completion, run_long_change_until};
use crate::services::sales::current_plan::current_showtimes;
use crate::services::sales::time_zone::settled_showtimes;
use crate::tokens::Caller;
use futures::{StreamExt, TryStreamExt, stream};
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_engine::{
    CategoryId, FirstCommand, GetSeats, GetVenue, JobOption, Refusal, RequestId, SEAT_COMPANION, SEAT_REMOVED,
    SEAT_RESTRICTED_VIEW, SEAT_STEP_FREE, SEAT_WHEELCHAIR, SeatId, SeatMap, SeatState, ShowtimeId, ShowtimeRecord,
    ShowtimeState, UpdateVenue, VenueId,
};

pub(super) const ADDED_SEATS_MAX: usize = 100;
/// How many dates are checked concurrently.
const CONCURRENCY: usize = 16;
/// The API's names of the marks that a correction can set.
pub(crate) const SEAT_MARKS: [(&str, u8); 4] = [
    ("wheelchair", SEAT_WHEELCHAIR),
    ("companion", SEAT_COMPANION),
    ("restrictedView", SEAT_RESTRICTED_VIEW),
    ("stepFree", SEAT_STEP_FREE),
];

#[derive(Debug, Clone)]
pub(crate) enum Correction {
    Remove(Vec<SeatId>),
    /// Sets the category and the marks, as far as they are given.
    Change(Vec<SeatId>, Option<CategoryId>, Option<u8>),
    Add {
        section: String,
        row: String,
        numbers: Vec<String>,
        category: CategoryId,
        marks: u8,
    },
}

/// A correction that was checked and not yet made.
pub(crate) struct CheckedCorrection {
    update: UpdateVenue,
    /// The version that the plan will have.
    version: u32,
    pub(crate) seats: usize,
    pub(crate) dates: Vec<ShowtimeId>,
    pub(crate) events: BTreeSet<vestibule_engine::EventId>,
    /// The dates on which some of the seats are held or sold, with those seats.
    pub(crate) conflicts: Vec<(Arc<Showtime>, Vec<SeatId>)>,
}

impl Correction {
    /// Returns the seats that it names.
    fn apply(self, map: &mut SeatMap) -> Result<BTreeSet<SeatId>, ServiceError> {
        let (seats, category, cleared, set) = match self {
            Self::Remove(seats) => (seats, None, 0, SEAT_REMOVED),
            Self::Change(seats, category, marks) => {
                (seats, category, marks.map_or(0, |_| SEAT_MARKS.iter().map(|it| it.1).sum()), marks.unwrap_or(0))
            }
            Self::Add { section, row, numbers, category, marks } => {
                if numbers.len() > ADDED_SEATS_MAX {
                    return Err(out_of_bounds("numbers", format!("expected at most {ADDED_SEATS_MAX} seats")));
                }
                let add = |number: &String| {
                    let reason = || format!("the section “{section}” is missing, or it has seat {number} in this row");
                    map.add_seat([&section, &row, number], category, marks)
                        .ok_or_else(|| out_of_bounds("numbers", reason()))
                };
                return numbers.iter().map(add).collect();
            }
        };
        let seats = BTreeSet::from_iter(seats);
        map.change_seats(&seats, |it| {
            it.category = category.unwrap_or(it.category);
            it.flags = it.flags & !cleared | set;
        });
        Ok(seats)
    }
}

impl InventoryService {
    pub(crate) async fn check_correction(
        &self,
        caller: Caller,
        venue: VenueId,
        correction: Correction,
    ) -> Result<CheckedCorrection, ServiceError> {
        let organiser = caller.organiser()?;
        let cluster = &self.ctx.cluster;
        let current = cluster.read(GetVenue(venue)).await?.ok_or(Refusal::NoSuchVenue)?;
        organiser.require_owner(current.organisation)?;
        let old = Arc::clone(&current.map);
        let correct = move || {
            let mut map = SeatMap::clone(&old);
            let seats = correction.apply(&mut map)?;
            map.check().map_err(|error| out_of_bounds("numbers", error.to_string()))?;
            Ok::<_, ServiceError>((Arc::new(map), seats))
        };
        let (map, seats) = self.ctx.file_pool.run(correct).await??;
        if seats.is_empty() {
            return Err(out_of_bounds("seats", "expected at least one seat"));
        }
        // A new mark takes nothing from a buyer, so a sold seat may get one.
        let pairs = current.map.seats().zip(map.seats()).zip(0..);
        let changed =
            pairs.filter(|((old, new), _)| (old.category, old.is_removed()) != (new.category, new.is_removed()));
        let changed: Vec<SeatId> = changed.map(|it| SeatId(it.1)).collect();

        let mut events = BTreeSet::new();
        let mut dates = Vec::new();
        let mut conflicts = Vec::new();
        let records = settled_showtimes(&self.sales, current.organisation, venue).await?;
        let cluster = &cluster.with_read_barrier();
        // The tickets of a replaced sale stay valid, so its seats count too.
        let read_seats = move |record: ShowtimeRecord| async move {
            let seats = cluster.read(GetSeats(record.showtime)).await?;
            Ok::<_, ServiceError>((record, seats))
        };
        let records = current_showtimes(&self.ctx, records).await?;
        let mut answers = stream::iter(records.into_iter().rev()).map(read_seats).buffered(CONCURRENCY);
        while let Some((record, seats)) = answers.try_next().await? {
            let id = record.showtime;
            let Some(view) = seats else { continue };
            let is_taken = |it: &SeatId| {
                view.states
                    .get(it.0 as usize)
                    .is_some_and(|state| [SeatState::Held as u8, SeatState::Sold as u8].contains(state))
            };
            let taken: Vec<SeatId> = changed.iter().copied().filter(is_taken).collect();
            if !taken.is_empty() {
                conflicts.push((self.ctx.cache.showtime(id).await?, taken));
            }
            if record.state == ShowtimeState::Active {
                dates.push(id);
                events.insert(record.event);
            }
        }
        let version = current.seat_map_version + u32::from(map != current.map);
        let by = organiser.user;
        let expected_version = Some(current.version);
        let update = UpdateVenue { by, venue, expected_version, name: None, city: None, country: None, map: Some(map) };
        Ok(CheckedCorrection { update, version, seats: seats.len(), dates, events, conflicts })
    }

    /// Refuses a correction that has conflicts. One of many dates continues after `deadline`.
    pub(crate) async fn correct_plan(
        &self,
        caller: Caller,
        checked: CheckedCorrection,
        deadline: Instant,
    ) -> Result<Completion, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let CheckedCorrection { update, version, dates, conflicts, .. } = checked;
        if let Some((showtime, seats)) = conflicts.first() {
            let labels = showtime.layout.labels(&seats[..seats.len().min(20)]).join(", ");
            return Err(out_of_bounds("seats", format!("held or sold in {}: {labels}", showtime.id())));
        }
        let venue = update.venue;
        if dates.len() > BATCH_LEN {
            let change = LongChange::Plan { venue, version };
            let task = Task::Split(change.clone());
            let begin = task.begin(organisation, Some(FirstCommand::UpdateVenue(update)), Vec::new())?;
            self.ctx.begin_job(RequestId(self.ctx.ids.draw()), begin).await?.outcome()?;
            self.ctx.cache.evict_layout(venue);
            let changes = Change::group(self.ctx.jobs_of(organisation).await?);
            return Ok(match changes.iter().rfind(|it| it.long.as_ref() == Some(&change)) {
                Some(it) => run_long_change_until(&self.ctx, organisation, it.number, deadline).await,
                None => Completion::Finished,
            });
        }
        let options = dates.iter().copied().map(JobOption::Showtime).collect();
        let begin = Task::CorrectPlan.begin(organisation, Some(FirstCommand::UpdateVenue(update)), options)?;
        self.ctx.begin_job(RequestId(self.ctx.ids.draw()), begin).await?.outcome()?;
        self.ctx.cache.evict_layout(venue);
        self.sales.finish_jobs_of(organisation, &dates).await?;
        Ok(Completion::Finished)
    }
}
