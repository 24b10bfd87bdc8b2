//! The commands that create tours and schedule their dates.

use super::showtimes::{
    FREE_START, fill_with_showtimes, planned_showtime, schedule_at, schedule_overlapping, use_taken_start,
};
use super::*;

fn create(event: u64, dedicated_until: Option<Timestamp>) -> DirectoryCommand {
    DirectoryCommand::CreateTour(CreateTour { event: EventId(event), dedicated_until })
}

fn in_tour(tour: TourTarget, command: DirectoryCommand) -> DirectoryCommand {
    let DirectoryCommand::ScheduleOverlapping(schedule) = command else { unreachable!("another command") };
    DirectoryCommand::ScheduleInTour(Box::new(ScheduleInTour { tour, schedule }))
}

fn dedicated_until(words: &LineArgs) -> Option<Timestamp> {
    words.option("until").map(|it| Timestamp(script::millis(&it)))
}

fn random_end(dice: &mut SeededRng, model: &Model) -> Option<Timestamp> {
    dice.one_in(2).then_some(model.now + Millis(5_000))
}

pub(super) fn entries() -> Vec<Entry> {
    vec![create_tour(), schedule_in_tour()]
}

fn create_tour() -> Entry {
    Entry {
        verb: "tour",
        read: |words| create(words.event().0, dedicated_until(words)),
        samples: vec![(610, create(1, Some(Timestamp(7))))],
        valid_cases: vec![(create(1, None), no_setup)],
        refusal_cases: || {
            vec![
                row!(CreateTour, "NoSuchEvent", |args| args.event = EventId(9)),
                row!(CreateTour, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(CreateTour, "AtCapacity", |world| fill_with_showtimes(world), |_ask| {}),
            ]
        },
        generate: |dice, model| create(dice.number(model.last_event_number), random_end(dice, model)),
    }
}

fn schedule_in_tour() -> Entry {
    let new = |command| in_tour(TourTarget::New(None), schedule_overlapping(command, Vec::new()));
    Entry {
        verb: "date",
        // `date event1 … tour=g1/1` is like `overlap event1 …`. Without `tour`, it creates one.
        read: |words| {
            let existing = words.option("tour").map(|it| script::showtime_id(&it));
            let existing = existing.map(|id| TourTarget::Existing(TourId::new(id.group(), id.counter())));
            in_tour(existing.unwrap_or(TourTarget::New(dedicated_until(words))), read("overlap", words))
        },
        samples: vec![(611, new(schedule_at(864_000_000)))],
        valid_cases: vec![(new(schedule_at(FREE_START)), no_setup)],
        refusal_cases: || {
            vec![
                row!(ScheduleInTour, "OutOfBounds", |args| args.schedule.hours = Some(9_000)),
                exclusive_with(
                    row!(ScheduleInTour, "NoSuchShowtime", |args| {
                        args.schedule.planned =
                            super::showtimes::planned(super::showtimes::publish_draft(ShowtimeId(9)));
                    }),
                    &["NoSuchVenue", "NoSuchEvent", "VersionMismatch", "NoGroups", "AtCapacity"],
                ),
                row!(ScheduleInTour, "NoSuchVenue", |args| planned_showtime(&mut args.schedule.planned).venue =
                    VenueId(9)),
                row!(ScheduleInTour, "NoSuchEvent", |args| planned_showtime(&mut args.schedule.planned).event =
                    EventId(9)),
                row!(ScheduleInTour, "VersionMismatch", |args| planned_showtime(&mut args.schedule.planned)
                    .seat_map_version = Some(9)),
                row!(ScheduleInTour, "VenueTaken", |args| use_taken_start(&mut args.schedule.planned)),
                row!(ScheduleInTour, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(ScheduleInTour, "AtCapacity", |world| fill_with_showtimes(world), |_ask| {}),
            ]
        },
        generate: |dice, model| {
            let existing = model.tours.get(dice.below(3) as usize).map(|it| TourTarget::Existing(it.0));
            let target = existing.unwrap_or(TourTarget::New(random_end(dice, model)));
            in_tour(target, random(&schedule_overlapping(schedule(1, 100, 1), Vec::new()), dice, model))
        },
    }
}
