//! Commands that reschedule a showtime or change a profile.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![move_showtime_entry(), change_profile_entry()]
}

const FIRST: ShowtimeId = ShowtimeId::new(GroupId(1), 1);

fn moved(showtime: ShowtimeId, starts_at: u64, reason: String, may_overlap: bool) -> DirectoryCommand {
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
            moved(showtime, at, words.option("why").unwrap_or_default(), words.option("beside").is_some())
        },
        samples: vec![(390, moved(ShowtimeId::new(GroupId(1), 3), 900_000_000, "Storm".into(), true))],
        granted: vec![(moved(FIRST, 6_000, String::new(), false), |directory| {
            let activate = ActivateShowtime { showtime: FIRST, expected_version: None };
            run(directory, DirectoryCommand::ActivateShowtime(activate)).unwrap();
        })],
        refused: || {
            vec![
                row!(MoveShowtime, "OutOfBounds", |ask| ask.reason = long(201)),
                row!(MoveShowtime, "NoSuchShowtime", |ask| ask.showtime = ShowtimeId(9)),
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
        draw: |dice, model| {
            let starts_at = dice.pick(&[0, 2, 3_600_000, 9_000_000]);
            moved(any::showtime(dice, model).0, starts_at, dice.text(0, 200), dice.one_in(2))
        },
    }
}

fn told(of: ProfileOf, texts: impl IntoIterator<Item = (String, String)>) -> DirectoryCommand {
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
            told(of, (0..words.number("count").unwrap_or(1)).map(|number: u32| (format!("t{number}"), text.clone())))
        },
        samples: vec![(391, told(ProfileOf::Venue(VenueId(1)), age()))],
        granted: vec![(told(ProfileOf::Event(EventId(1)), age()), nothing)],
        refused: || {
            let others = &["NoSuchOrganisation", "NoSuchVenue", "NoSuchEvent"];
            vec![
                row!(ChangeProfile, "OutOfBounds", |ask| ask.texts.insert("age".into(), long(1_001))),
                apart(
                    row!(ChangeProfile, "NoSuchOrganisation", |ask| ask.of =
                        ProfileOf::Organisation(OrganisationId(9))),
                    others,
                ),
                apart(row!(ChangeProfile, "NoSuchVenue", |ask| ask.of = ProfileOf::Venue(VenueId(9))), others),
                apart(row!(ChangeProfile, "NoSuchEvent", |ask| ask.of = ProfileOf::Event(EventId(9))), others),
                row!(ChangeProfile, "AtCapacity", |ask| ask.texts.extend((0..16).map(|it| (it.to_string(), long(1))))),
            ]
        },
        draw: |dice, model| {
            let of = match dice.below(3) {
                0 => ProfileOf::Organisation(OrganisationId(dice.number(model.organisations.len() as u64))),
                1 => ProfileOf::Venue(VenueId(dice.number(model.venues.len() as u64))),
                _ => ProfileOf::Event(EventId(dice.number(model.events_made))),
            };
            let count = dice.pick(&[1, 2, 3, 17]);
            told(of, (0..count).map(|number| (number.to_string(), dice.text(0, 1_000))).collect::<Vec<_>>())
        },
    }
}
