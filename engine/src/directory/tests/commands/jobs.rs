//! The commands that store and delete jobs.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![begin_job(), finish_job()]
}

fn begin(organisation: u64, first: Option<FirstCommand>, payload: String, options: Vec<JobOption>) -> DirectoryCommand {
    DirectoryCommand::BeginJob(Box::new(BeginJob {
        options,
        ..BeginJob { organisation: OrganisationId(organisation), first, payload, options: Vec::new() }
    }))
}

fn setting(expected_version: Option<u64>) -> Option<FirstCommand> {
    let value = Some(Secret("Opera".into()));
    Some(FirstCommand::PutSetting(PutSetting {
        organisation: OrganisationId(1),
        name: "tax".into(),
        expected_version,
        value,
    }))
}

/// A random first command that is not refused. Its refusals are tested with the command itself.
fn accepted_first(dice: &mut SeededRng, model: &Model) -> Option<FirstCommand> {
    let name = dice.pick(&["ScheduleOverlapping", "PublishDraft", "MoveShowtime", "CreateTour", "ScheduleInTour"]);
    let command = (ENTRIES.iter().find(|entry| entry.0 == name)?.1.generate)(dice, model);
    model.clone().execute(&command).ok()?;
    as_first(command)
}

fn as_first(command: DirectoryCommand) -> Option<FirstCommand> {
    match command {
        DirectoryCommand::ScheduleOverlapping(args) => Some(FirstCommand::ScheduleOverlapping(args)),
        DirectoryCommand::PublishDraft(args) => Some(FirstCommand::PublishDraft(args)),
        DirectoryCommand::MoveShowtime(args) => Some(FirstCommand::MoveShowtime(args)),
        DirectoryCommand::CreateTour(args) => Some(FirstCommand::CreateTour(args)),
        DirectoryCommand::ScheduleInTour(args) => Some(FirstCommand::ScheduleInTour(args)),
        _ => None,
    }
}

fn accepted_zone_change(venue: VenueId, dice: &mut SeededRng, model: &Model) -> Option<FirstCommand> {
    let time_zone = Some(format!("Zone/{}", dice.below(1 << 40)));
    let amend = AmendVenue {
        by: ADMIN,
        venue,
        expected_digest: None,
        name: None,
        city: None,
        time_zone,
        texts: Profile::new(),
    };
    model.clone().execute(&DirectoryCommand::AmendVenue(amend.clone())).ok()?;
    Some(FirstCommand::AmendVenue(amend))
}

fn begin_job() -> Entry {
    fn exclusive() -> DirectoryCommand {
        begin(1, None, text_of_len(1), vec![JobOption::Exclusive])
    }
    let all = vec![JobOption::Showtime(ShowtimeId(9)), JobOption::Exclusive, JobOption::KeyExpiry(1, Timestamp(2))];
    Entry {
        verb: "begin",
        // `begin event1 … org1 first=overlap buyers=500` begins with `overlap event1 …`.
        read: |words| {
            if let Some(verb) = words.option("first") {
                let options = Vec::from_iter(words.number("buyers").map(JobOption::ExpectedBuyers));
                return begin(words.id("org"), as_first(read(&verb, words)), text_of_len(1), options);
            }
            let first = words.version().and_then(|it| setting(Some(it)));
            let options = words.option("exclusive").map(|_| JobOption::Exclusive);
            begin(
                words.id("org"),
                first,
                words.option("big").unwrap_or(words.plain[1].clone()),
                options.into_iter().collect(),
            )
        },
        samples: vec![(500, begin(1, setting(None), text_of_len(3), all))],
        valid_cases: vec![(exclusive(), no_setup)],
        refusal_cases: || {
            vec![
                row!(BeginJob, "OutOfBounds", |args| args.payload.clear()),
                row!(BeginJob, "NoSuchOrganisation", |args| args.organisation = OrganisationId(9)),
                exclusive_with(row!(BeginJob, "InUse", |world| run(world, exclusive()), |_ask| {}), &["AtCapacity"]),
                row!(
                    BeginJob,
                    "AtCapacity",
                    |world| fill_to_limit(world, |_| begin(1, None, text_of_len(32_768), Vec::new())),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            let mut options: Vec<_> =
                model.showtimes.iter().map(|record| JobOption::Showtime(record.showtime)).collect();
            options.push(JobOption::Exclusive);
            options.retain(|_| dice.one_in(3));
            if model.level >= 7 {
                options.extend(super::demand::random_buyers(dice).map(JobOption::ExpectedBuyers));
            }
            let mut first = accepted_first(dice, model);
            if let Some(last) = model.showtimes.last()
                && dice.one_in(4)
                && let Some(amend) = accepted_zone_change(last.venue, dice, model)
            {
                first = Some(amend);
                options.push(JobOption::CorrectedStart(last.showtime, last.starts_at, last.starts_at + Millis(1)));
                if model.level >= 6 {
                    options.push(JobOption::CurrentPlan(last.showtime, last.seat_map_version + 1));
                }
            }
            begin(dice.number(model.organisations.len() as u64), first, dice.text(1, 32_768), options)
        },
    }
}

fn finish_job() -> Entry {
    fn finish(organisation: u64, job: u64) -> DirectoryCommand {
        DirectoryCommand::FinishJob(FinishJob { organisation: OrganisationId(organisation), job })
    }
    Entry {
        verb: "finish",
        read: |words| finish(words.id("org"), words.plain[1].parse().unwrap()),
        samples: vec![(501, finish(1, 7))],
        valid_cases: vec![(finish(1, 7), no_setup)],
        refusal_cases: Vec::new,
        generate: |dice, model| {
            model.jobs.get(dice.below(3) as usize).map_or(finish(1, 7), |job| finish(job.organisation.0, job.number))
        },
    }
}
