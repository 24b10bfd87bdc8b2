//! Model of jobs.

use super::{Model, bounds, check_len};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_jobs(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            DirectoryCommand::BeginJob(args) => self.begin_job((**args).clone()).map(Some),
            DirectoryCommand::FinishJob(args) => {
                self.jobs.retain(|job| (job.organisation, job.number) != (args.organisation, args.job));
                Ok(Some(Outcome::Done))
            }
            _ => Ok(None),
        }
    }

    fn begin_job(&mut self, BeginJob { organisation, first, payload, options }: BeginJob) -> Result<Outcome, Refusal> {
        check_len("payload", &payload, 1, 32_768)?;
        if options.len() > 1_000 {
            return Err(bounds("options", "there are more than 1000"));
        }
        self.organisation(organisation)?;
        let own: Vec<_> = self.jobs.iter().filter(|job| job.organisation == organisation).collect();
        let is_exclusive = options.contains(&JobOption::Exclusive);
        let known = self.showtimes.len();
        let moved = first.as_ref().and_then(FirstCommand::as_move).cloned();
        let is_replaced = self.successors.iter().any(|it| Some(it.0) == moved.as_ref().map(|moved| moved.showtime));
        if is_replaced || is_exclusive && own.iter().any(|job| job.is_exclusive) {
            return Err(Refusal::InUse);
        }
        if own.len() == self.bounds.jobs_max || own.iter().map(|job| job.payload.len()).sum::<usize>() >= 1_048_576 {
            return Err(Refusal::AtCapacity { what: "unfinished jobs".into() });
        }
        self.job_buyers =
            options.iter().find_map(|it| if let JobOption::ExpectedBuyers(n) = it { Some(*n) } else { None });
        let outcome = first.map(|first| self.execute(&first.to_command())).transpose();
        let buyers = self.job_buyers.take();
        let outcome = outcome?;
        let mut showtimes: Vec<_> = self.showtimes[known..].iter().map(|record| record.showtime).collect();
        showtimes.extend(moved.as_ref().map(|moved| moved.showtime));
        if let Some(Outcome::TourCreated { tour }) = outcome {
            showtimes.push(tour.first_round());
        }
        for id in &showtimes {
            self.stated_buyers.extend(buyers.map(|buyers| (id.tour().map_or(*id, TourId::first_round), buyers)));
        }
        for option in options {
            match option {
                JobOption::Showtime(showtime) => {
                    showtimes.push(showtime);
                    if let Some(moved) = moved.clone()
                        && self.successors.iter().any(|it| it.0 == showtime)
                    {
                        let along = MoveShowtime { showtime, may_overlap: true, ..moved };
                        self.execute(&DirectoryCommand::MoveShowtime(along)).expect("the move was validated");
                    }
                }
                JobOption::CurrentPlan(showtime, version) => {
                    let own = |it: &&mut ShowtimeRecord| it.showtime == showtime && it.organisation == organisation;
                    let Some(record) = self.showtimes.iter_mut().find(own) else { continue };
                    let venue = &self.venues[record.venue.0 as usize - 1].record;
                    if venue.seat_map_version != version {
                        continue;
                    }
                    showtimes.push(showtime);
                    if record.state == ShowtimeState::Active && record.prices.len() == venue.map.categories.len() {
                        record.seat_map_version = version;
                        record.version += 1;
                    }
                }
                JobOption::KeyExpiry(key, ends_at) => self.roster.set_key_expiry(organisation, key, ends_at, self.now),
                JobOption::Exclusive | JobOption::ExpectedBuyers(_) => {}
                JobOption::CorrectedStart(showtime, from, to) => {
                    let record = self.showtimes.iter_mut().find(|it| it.showtime == showtime);
                    if let Some(record) = record.filter(|it| it.organisation == organisation && it.starts_at == from) {
                        record.starts_at = to;
                        record.version += 1;
                        showtimes.push(showtime);
                    }
                }
            }
        }
        self.last_job = self.now.0.max(self.last_job + 1);
        self.jobs.push(Job {
            organisation,
            number: self.last_job,
            begun_at: self.now,
            showtimes,
            payload,
            is_exclusive,
        });
        Ok(outcome.unwrap_or(Outcome::Stored { version: self.last_job }))
    }

    pub(super) fn jobs_from(&self, from: OrganisationId) -> Vec<Job> {
        let first = self.jobs.iter().map(|job| job.organisation).filter(|id| *id >= from).min();
        self.jobs.iter().filter(|job| Some(job.organisation) == first).cloned().collect()
    }
}
