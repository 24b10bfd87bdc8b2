//! Commands that reschedule a showtime or change a profile.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![move_showtime_entry(), move_from_entry(), change_profile_entry(), amend_profile_entry(), amend_venue_entry()]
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
            let showtime = script::showtime_id(&words.name());
            let at = script::millis(&words.option("to").unwrap());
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

fn amend_profile_command(command: DirectoryCommand, expected: Option<(&str, String)>) -> DirectoryCommand {
    let DirectoryCommand::ChangeProfile(change) = command else { unreachable!("another command") };
    let expected = expected.map(|(name, text)| (name.to_owned(), text)).into_iter().collect();
    DirectoryCommand::AmendProfile(AmendProfile { change, expected })
}

fn amend_profile_entry() -> Entry {
    let plain = change_profile_entry();
    Entry {
        verb: "retell",
        // `retell org1 text=b was=a` is like `tell org1 text=b`, if the first text is still `a`.
        read: |words| amend_profile_command(read("tell", words), Some(("t0", words.option("was").unwrap_or_default()))),
        samples: vec![(700, amend_profile_command(plain.samples[0].1.clone(), Some(("age", "12".into()))))],
        valid_cases: vec![(
            amend_profile_command(plain.valid_cases[0].0.clone(), Some(("age", String::new()))),
            no_setup,
        )],
        refusal_cases: || {
            let missing = |row| exclusive_with(row, &["NoSuchOrganisation", "NoSuchVenue", "NoSuchEvent"]);
            vec![
                row!(AmendProfile, "OutOfBounds", |args| args.expected.insert("other".into(), text_of_len(1_001))),
                missing(row!(AmendProfile, "NoSuchOrganisation", |args| args.change.of =
                    ProfileOf::Organisation(OrganisationId(9)))),
                missing(row!(AmendProfile, "NoSuchVenue", |args| args.change.of = ProfileOf::Venue(VenueId(9)))),
                missing(row!(AmendProfile, "NoSuchEvent", |args| args.change.of = ProfileOf::Event(EventId(9)))),
                row!(AmendProfile, "EditConflict", |args| args.expected.insert("age".into(), "6".into())),
                row!(AmendProfile, "AtCapacity", |args| args
                    .change
                    .texts
                    .extend((0..16).map(|it| (it.to_string(), text_of_len(1))))),
            ]
        },
        generate: |dice, model| {
            let command = (change_profile_entry().generate)(dice, model);
            let name = dice.pick(&["0", "2"]);
            let DirectoryCommand::ChangeProfile(change) = &command else { unreachable!("another command") };
            let current = model.profile(change.of).remove(name).unwrap_or_default();
            let read = if dice.one_in(4) { dice.text(0, 1_000) } else { current };
            amend_profile_command(command, (!dice.one_in(6)).then_some((name, read)))
        },
    }
}

fn move_from_command(expected_start_secs: Option<u64>, command: DirectoryCommand) -> DirectoryCommand {
    let DirectoryCommand::MoveShowtime(to) = command else { unreachable!("another command") };
    DirectoryCommand::MoveShowtimeFrom(MoveShowtimeFrom { expected_start_secs, to })
}

fn move_from_entry() -> Entry {
    let plain = move_showtime_entry();
    let (valid, prepare) = plain.valid_cases[0].clone();
    Entry {
        verb: "movefrom",
        read: |words| move_from_command(words.number("from"), (move_showtime_entry().read)(words)),
        samples: vec![(480, move_from_command(Some(900_000), plain.samples[0].1.clone()))],
        valid_cases: vec![(move_from_command(None, valid), prepare)],
        refusal_cases: || {
            vec![
                row!(MoveShowtimeFrom, "OutOfBounds", |args| args.to.reason = text_of_len(201)),
                row!(MoveShowtimeFrom, "NoSuchShowtime", |args| args.to.showtime = ShowtimeId(9)),
                row!(MoveShowtimeFrom, "VersionMismatch", |args| args.expected_start_secs = Some(u64::MAX)),
                row!(MoveShowtimeFrom, "VenueTaken", |world| run(world, schedule(2, 100, 1)).unwrap(), |_ask| {}),
                row!(
                    MoveShowtimeFrom,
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
            let expected = dice.pick(&[None, None, None, None, None, None, None, None, Some(0), Some(3_600)]);
            move_from_command(expected, (move_showtime_entry().generate)(dice, model))
        },
    }
}

fn amend_venue_command(venue: u64, expected_digest: Option<u64>, name: String, texts: u32) -> DirectoryCommand {
    DirectoryCommand::AmendVenue(AmendVenue {
        by: ADMIN,
        venue: VenueId(venue),
        expected_digest,
        name: Some(name),
        city: Some("Graz".into()),
        time_zone: Some("Europe/Vienna".into()),
        texts: (0..texts).map(|number| (number.to_string(), "x".to_owned())).collect(),
    })
}

fn amend_venue_entry() -> Entry {
    Entry {
        verb: "amend",
        read: |words| {
            let venue = words.find_id("venue").unwrap();
            let count = words.number("count").unwrap_or(1);
            amend_venue_command(venue, words.number("if"), words.option("name").unwrap_or_else(|| "Hall".into()), count)
        },
        samples: vec![(481, amend_venue_command(1, None, "Hall".into(), 1))],
        valid_cases: vec![(amend_venue_command(1, None, "Hall".into(), 1), no_setup)],
        refusal_cases: || {
            vec![
                row!(AmendVenue, "OutOfBounds", |args| args.name = Some(String::new())),
                row!(AmendVenue, "NoSuchVenue", |args| args.venue = VenueId(9)),
                row!(AmendVenue, "VersionMismatch", |args| args.expected_digest = Some(7)),
                row!(AmendVenue, "AtCapacity", |args| args.texts =
                    (0..17).map(|it| (it.to_string(), text_of_len(1))).collect()),
            ]
        },
        generate: |dice, model| {
            let venue = dice.number(model.venues.len() as u64);
            let digest = model.venue_digest(VenueId(venue));
            let expected = dice.pick(&[digest, digest, None, Some(7)]);
            amend_venue_command(venue, expected, dice.text(1, 200), dice.pick(&[0, 1, 2, 17]))
        },
    }
}
