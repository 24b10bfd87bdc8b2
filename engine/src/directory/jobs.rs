//! `BeginJob` and `FinishJob`: the unfinished jobs of each organisation.

use super::overlap::ScheduleOptions;
use super::{Directory, check_capacity};
use crate::group_state::Events;
use crate::protocol::validation::check_text;
use crate::{
    BeginJob, FinishJob, FirstCommand, Job, JobOption, MoveShowtime, OrganisationId, Outcome, Refusal, ShowtimeRecord,
};

const PAYLOAD_LEN_MAX: usize = 32 << 10;
/// The payloads of an organisation must fit in one answer.
const PAYLOADS_LEN_MAX: usize = 1 << 20;
const OPTIONS_MAX: usize = 1_000;

impl Directory {
    pub(super) fn begin_job(&mut self, args: &BeginJob, events: &mut Events) -> Result<Outcome, Refusal> {
        let organisation = args.organisation;
        let now = self.state.now;
        check_text("payload", &args.payload, 1, PAYLOAD_LEN_MAX)?;
        if args.options.len() > OPTIONS_MAX {
            return Err(Refusal::out_of_bounds("options", format!("there are more than {OPTIONS_MAX}")));
        }
        self.organisations.get(&organisation).ok_or(Refusal::NoSuchOrganisation)?;
        let is_exclusive = args.options.contains(&JobOption::Exclusive);
        // A sale that was replaced since the sender looked moves only along with its successor.
        let moved = args.first.as_ref().and_then(FirstCommand::as_move);
        let is_replaced = moved.is_some_and(|to| self.successors.contains_key(&to.showtime));
        if is_replaced || is_exclusive && self.jobs_of(organisation).any(|job| job.is_exclusive) {
            return Err(Refusal::InUse);
        }
        check_capacity("unfinished jobs", self.jobs_of(organisation).count(), self.state.bounds.jobs_max)?;
        check_capacity(
            "unfinished jobs",
            self.jobs_of(organisation).map(|job| job.payload.len()).sum(),
            PAYLOADS_LEN_MAX,
        )?;
        let number = self.last_job.get().unwrap_or(0).saturating_add(1).max(now.0);

        // Only this first step can still be refused.
        let outcome = match &args.first {
            Some(first) => {
                self.dispatch(&first.to_command(), ScheduleOptions::expecting(args.expected_buyers()), events)?
            }
            None => Outcome::Stored { version: number },
        };
        let mut showtimes = match &outcome {
            Outcome::ShowtimeStored { showtime } => vec![showtime.showtime],
            Outcome::DraftPublished { showtimes } => showtimes.iter().map(|record| record.showtime).collect(),
            Outcome::TourCreated { tour } => vec![tour.first_round()],
            _ => Vec::new(),
        };
        if let Some(buyers) = args.expected_buyers() {
            showtimes.iter().for_each(|&id| self.set_expected_buyers(id, buyers));
        }
        for &option in &args.options {
            match option {
                JobOption::Showtime(showtime) => {
                    showtimes.push(showtime);
                    if let Some(FirstCommand::UpdateVenue(update)) = &args.first {
                        self.adopt_seat_map(showtime, update.venue);
                    }
                    if let Some(to) = moved
                        && self.successors.contains_key(&showtime)
                    {
                        self.move_showtime(&MoveShowtime { showtime, may_overlap: true, ..to.clone() }, events)?;
                    }
                }
                JobOption::CurrentPlan(showtime, version) => {
                    let own = self.showtimes.get(&showtime).filter(|it| it.organisation == organisation);
                    if let Some(venue) = own.map(|it| it.venue)
                        && self.venues[&venue].seat_map_version == version
                    {
                        showtimes.push(showtime);
                        self.adopt_seat_map(showtime, venue);
                    }
                }
                JobOption::KeyExpiry(key, ends_at) => self.roster.set_key_expiry(organisation, key, ends_at, now),
                JobOption::Exclusive | JobOption::ExpectedBuyers(_) => {}
                JobOption::CorrectedStart(showtime, from, starts_at) => {
                    let own = self
                        .showtimes
                        .get(&showtime)
                        .filter(|it| (it.organisation, it.starts_at) == (organisation, from));
                    if let Some(it) = own.cloned() {
                        showtimes.push(showtime);
                        self.put_showtime(ShowtimeRecord { starts_at, version: it.version + 1, ..it });
                    }
                }
            }
        }
        let job = Job { organisation, number, begun_at: now, showtimes, payload: args.payload.clone(), is_exclusive };
        self.jobs.insert([organisation.0, number], job);
        self.last_job.set(Some(number));
        Ok(outcome)
    }

    fn adopt_seat_map(&mut self, id: crate::ShowtimeId, venue: crate::VenueId) {
        let active = self.showtimes.get(&id).filter(|it| it.venue == venue && it.state == crate::ShowtimeState::Active);
        let current = &self.venues[&venue];
        if let Some(it) = active.filter(|it| it.prices.len() == current.map.categories.len()).cloned() {
            self.put_showtime(ShowtimeRecord {
                seat_map_version: current.seat_map_version,
                version: it.version + 1,
                ..it
            });
        }
    }

    pub(super) fn finish_job(&mut self, args: &FinishJob) -> Outcome {
        self.jobs.remove([args.organisation.0, args.job]);
        Outcome::Done
    }

    fn jobs_of(&self, organisation: OrganisationId) -> impl Iterator<Item = &Job> {
        self.jobs.with_prefix(&[organisation.0]).map(|(_, job)| job)
    }

    pub(super) fn jobs_from(&self, from: OrganisationId) -> Vec<Job> {
        let first = self.jobs.range([from.0, 0]..).take(1);
        first.flat_map(|(key, _)| self.jobs_of(OrganisationId(key[0]))).cloned().collect()
    }

    pub(super) fn has_job(&self, record: &ShowtimeRecord) -> bool {
        self.jobs_of(record.organisation).any(|job| job.showtimes.contains(&record.showtime))
    }
}
