//! Corrects a venue's published plan for all its current performances. Past ones keep the plan that they were sold with.

use super::service::InventoryService;
use crate::cache::Showtime;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::running_time::LENGTH_MINUTES_MAX;
use crate::services::context::jobs::Task;
use crate::services::sales::time_zone::settled_showtimes;
use crate::tokens::Caller;
use std::collections::BTreeSet;
use std::sync::Arc;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    CategoryId, DirectoryAnswer, DirectoryQuery, FirstCommand, JobOption, Millis, Refusal, RequestId, SEAT_COMPANION,
    SEAT_REMOVED, SEAT_RESTRICTED_VIEW, SEAT_STEP_FREE, SEAT_WHEELCHAIR, SeatId, SeatMap, SeatState, ShardAnswer,
    ShardQuery, ShowtimeId, ShowtimeState, UpdateVenue, VenueId,
};

pub(super) const ADDED_SEATS_MAX: usize = 100;
/// A job names at most this many showtimes.
const DATES_MAX: usize = 1_000;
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
        let DirectoryAnswer::Venue(Some(current)) =
            cluster.ask_directory(&DirectoryQuery::Venue(venue), Consistency::Linearizable).await?
        else {
            return Err(Refusal::NoSuchVenue.into());
        };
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
        let now = self.ctx.clock.now();
        for record in settled_showtimes(&self.sales, current.organisation, venue).await?.into_iter().rev() {
            let is_recent = record.starts_at + Millis::from_secs(u64::from(LENGTH_MINUTES_MAX) * 60) > now;
            if !is_recent || !self.ctx.cached_event(record.event).await?.is_current(&record, now) {
                continue;
            }
            // The tickets of a replaced sale stay valid, so its seats count too.
            let id = record.showtime;
            let query = ShardQuery::Seats(record.showtime);
            let (ShardAnswer::Seats(Some(view)), _) =
                cluster.ask_shard(id.group(), &query, Consistency::Linearizable).await?
            else {
                continue;
            };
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
        if dates.len() > DATES_MAX {
            return Err(out_of_bounds("venueId", format!("the venue has more than {DATES_MAX} current performances")));
        }
        let by = organiser.user;
        let expected_version = Some(current.version);
        let update = UpdateVenue { by, venue, expected_version, name: None, city: None, country: None, map: Some(map) };
        Ok(CheckedCorrection { update, seats: seats.len(), dates, events, conflicts })
    }

    /// Refuses a correction that has conflicts.
    pub(crate) async fn correct_plan(&self, caller: Caller, checked: CheckedCorrection) -> Result<(), ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let CheckedCorrection { update, dates, conflicts, .. } = checked;
        if let Some((showtime, seats)) = conflicts.first() {
            let labels = showtime.layout.labels(&seats[..seats.len().min(20)]).join(", ");
            return Err(out_of_bounds("seats", format!("held or sold in {}: {labels}", showtime.id())));
        }
        let venue = update.venue;
        let options = dates.iter().copied().map(JobOption::Showtime).collect();
        let begin = Task::CorrectPlan.begin(organisation, Some(FirstCommand::UpdateVenue(update)), options)?;
        self.ctx.begin_job(RequestId(self.ctx.ids.draw()), begin).await?.ok_or(CallError::Upgrading)?.outcome()?;
        self.ctx.cache.evict_layout(venue);
        self.sales.finish_jobs_of(organisation, &dates).await
    }
}
