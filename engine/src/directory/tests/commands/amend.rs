//! Commands that reschedule a showtime or change a profile.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![move_showtime_entry(), change_profile_entry()]
}

const FIRST: ShowtimeId = ShowtimeId::new(GroupId(1), 1);

fn move_showtime_command(showtime: ShowtimeId, starts_at: u64, reason: String, may_overlap: bool) -> DirectoryCommand {
    DirectoryCommand::MoveShowtime(MoveShowtime {
        by: ADMIN,
        showtime,
        starts_at: Timestamp(starts_at),
        reason,
        may_overlap,
    })
}

fn move_showtime_entry() -> Entry {
    Entry {
        verb: "move",
        read: |words| {
            let (showtime, at) = (script::showtime_id(&words.name()), script::millis(&words.option("to").unwrap()));
            move_showtime_command(
                showtime,
                at,
                words.option("why").unwrap_or_default(),
                words.option("beside").is_some(),
            )
        },
        samples: vec![(390, move_showtime_command(ShowtimeId::new(GroupId(1), 3), 900_000_000, "Storm".into(), true))],
        valid_cases: vec![(move_showtime_command(FIRST, 6_000, String::new(), false), |directory| {
            let activate = ActivateShowtime { showtime: FIRST, expected_version: None };
            run(directory, DirectoryCommand::ActivateShowtime(activate)).unwrap();
        })],
        refusal_cases: || {
            vec![
                row!(MoveShowtime, "OutOfBounds", |args| args.reason = text_of_len(201)),
                row!(MoveShowtime, "NoSuchShowtime", |args| args.showtime = ShowtimeId(9)),
                row!(MoveShowtime, "VenueTaken", |world| run(world, schedule(2, 100, 1)).unwrap(), |_ask| {}),
                row!(
                    MoveShowtime,
                    "InUse",
                    |world| {
                        let archive = ArchiveShowtime { showtime: FIRST, expected_version: None };
                        run(world, DirectoryCommand::ArchiveShowtime(archive)).unwrap()
                    },
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            let starts_at = dice.pick(&[0, 2, 3_600_000, 9_000_000]);
            move_showtime_command(any::showtime(dice, model).0, starts_at, dice.text(0, 200), dice.one_in(2))
        },
    }
}

fn change_profile_command(of: ProfileOf, texts: impl IntoIterator<Item = (String, String)>) -> DirectoryCommand {
    DirectoryCommand::ChangeProfile(ChangeProfile { by: ADMIN, of, texts: texts.into_iter().collect() })
}

fn change_profile_entry() -> Entry {
    let age = || [("age".to_owned(), "12".to_owned())];
    Entry {
        verb: "tell",
        read: |words| {
            let of = match (words.find_id("org"), words.find_id("venue")) {
                (Some(id), _) => ProfileOf::Organisation(OrganisationId(id)),
                (_, Some(id)) => ProfileOf::Venue(VenueId(id)),
                _ => ProfileOf::Event(words.event()),
            };
            let text = words.option("text").unwrap_or_default();
            change_profile_command(
                of,
                (0..words.number("count").unwrap_or(1)).map(|number: u32| (format!("t{number}"), text.clone())),
            )
        },
        samples: vec![(391, change_profile_command(ProfileOf::Venue(VenueId(1)), age()))],
        valid_cases: vec![(change_profile_command(ProfileOf::Event(EventId(1)), age()), no_setup)],
        refusal_cases: || {
            let others = &["NoSuchOrganisation", "NoSuchVenue", "NoSuchEvent"];
            vec![
                row!(ChangeProfile, "OutOfBounds", |args| args.texts.insert("age".into(), text_of_len(1_001))),
                exclusive_with(
                    row!(ChangeProfile, "NoSuchOrganisation", |args| args.of =
                        ProfileOf::Organisation(OrganisationId(9))),
                    others,
                ),
                exclusive_with(
                    row!(ChangeProfile, "NoSuchVenue", |args| args.of = ProfileOf::Venue(VenueId(9))),
                    others,
                ),
                exclusive_with(
                    row!(ChangeProfile, "NoSuchEvent", |args| args.of = ProfileOf::Event(EventId(9))),
                    others,
                ),
                row!(ChangeProfile, "AtCapacity", |args| args
                    .texts
                    .extend((0..16).map(|it| (it.to_string(), text_of_len(1))))),
            ]
        },
        generate: |dice, model| {
            let of = match dice.below(3) {
                0 => ProfileOf::Organisation(OrganisationId(dice.number(model.organisations.len() as u64))),
                1 => ProfileOf::Venue(VenueId(dice.number(model.venues.len() as u64))),
                _ => ProfileOf::Event(EventId(dice.number(model.last_event_number))),
            };
            let count = dice.pick(&[1, 2, 3, 17]);
            change_profile_command(
                of,
                (0..count).map(|number| (number.to_string(), dice.text(0, 1_000))).collect::<Vec<_>>(),
            )
        },
    }
}
