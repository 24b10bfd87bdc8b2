//! The commands about showtimes and their drafts.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        schedule_showtime_entry(),
        schedule_accessible_entry(),
        schedule_overlapping_entry(),
        activate_showtime_entry(),
        archive_showtime_entry(),
        put_draft_entry(),
        publish_draft_entry(),
        drop_draft_entry(),
    ]
}

fn schedule_showtime_entry() -> Entry {
    Entry {
        verb: "schedule",
        read: |words| {
            let mut sale = Sale::default();
            sale.admission.rate_per_minute = words.number("rate").unwrap_or(sale.admission.rate_per_minute);
            let price = |amount: String| Money { amount: amount.parse().unwrap(), currency: Currency(*b"EUR") };
            DirectoryCommand::ScheduleShowtime(ScheduleShowtime {
                by: ADMIN,
                event: words.event(),
                venue: words.venue(),
                seat_map_version: words.number("map"),
                starts_at: Timestamp(words.option("starts").map_or(5_000, |text| script::millis(&text))),
                prices: words.all("price").into_iter().map(price).collect(),
                sale,
                draw_secret: [words.number("secret").unwrap_or(1); 32],
            })
        },
        samples: vec![(115, schedule(1, 12_345, 7)), (116, schedule(1, 100, 8))],
        granted: vec![(schedule(1, 100, 1), nothing)],
        refused: || {
            vec![
                row!(ScheduleShowtime, "OutOfBounds", |ask| ask.sale.admission.rate_per_minute = 0),
                row!(ScheduleShowtime, "OutOfBounds", |ask| ask.prices[0].amount = -1),
                row!(ScheduleShowtime, "NoSuchVenue", |ask| ask.venue = VenueId(9)),
                row!(ScheduleShowtime, "NoSuchEvent", |ask| ask.event = EventId(9)),
                dependent(row!(ScheduleShowtime, "OutOfBounds", |ask| ask.prices.push(ask.prices[0]))),
                row!(ScheduleShowtime, "VersionMismatch", |ask| ask.seat_map_version = Some(9)),
                row!(ScheduleShowtime, "VenueTaken", |world| raise_to_3(world), |_ask| {}),
                apart(row!(ScheduleShowtime, "NoGroups", |world| world.group_count = 0, |_ask| {}), &[]),
                row!(ScheduleShowtime, "AtCapacity", |world| fill_with_showtimes(world), |_ask| {}),
            ]
        },
        draw: |dice, model| DirectoryCommand::ScheduleShowtime(any::schedule(dice, model)),
    }
}

fn schedule_accessible_entry() -> Entry {
    Entry {
        verb: "reserve",
        // `reserve g1/2 hours=24 …` is `publish g1/2 …` with hours, `reserve event1 hours=24 …` is `schedule event1 …`.
        read: |words| {
            let is_draft = words.plain.iter().any(|word| word.contains('/'));
            let planned = match read(if is_draft { "publish" } else { "schedule" }, words) {
                DirectoryCommand::PublishDraft(ask) => Planned::Draft(ask),
                DirectoryCommand::ScheduleShowtime(ask) => Planned::Showtime(ask),
                other => unreachable!("{other:?} schedules nothing"),
            };
            let hours = words.number("hours").unwrap_or(24);
            DirectoryCommand::ScheduleAccessible(ScheduleAccessible { hours, planned })
        },
        samples: vec![(213, schedule_accessible(schedule(1, 7_000, 10)))],
        granted: vec![(schedule_accessible(schedule(1, 100, 1)), nothing)],
        refused: || {
            vec![
                row!(ScheduleAccessible, "OutOfBounds", |ask| ask.hours = 9_000),
                // When publishing a draft, no other showtime refusal can apply.
                apart(
                    row!(ScheduleAccessible, "NoSuchShowtime", |ask| {
                        let DirectoryCommand::PublishDraft(draft) = publish_draft(ShowtimeId(9)) else {
                            unreachable!("another command")
                        };
                        ask.planned = Planned::Draft(draft);
                    }),
                    &["NoSuchVenue", "NoSuchEvent", "VersionMismatch", "NoGroups", "AtCapacity"],
                ),
                row!(ScheduleAccessible, "NoSuchVenue", |ask| planned_showtime(&mut ask.planned).venue = VenueId(9)),
                row!(ScheduleAccessible, "NoSuchEvent", |ask| planned_showtime(&mut ask.planned).event = EventId(9)),
                row!(ScheduleAccessible, "VersionMismatch", |ask| planned_showtime(&mut ask.planned)
                    .seat_map_version = Some(9)),
                row!(ScheduleAccessible, "VenueTaken", |world| raise_to_3(world), |_ask| {}),
                row!(ScheduleAccessible, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(ScheduleAccessible, "AtCapacity", |world| fill_with_showtimes(world), |_ask| {}),
            ]
        },
        draw: |dice, model| {
            let hours = dice.pick(&[0, 24, 48, 8_760, 8_760, 8_761]);
            let planned = match dice.one_in(2) {
                true => Planned::Showtime(any::schedule(dice, model)),
                false => Planned::Draft(any::publish_draft(dice, model)),
            };
            DirectoryCommand::ScheduleAccessible(ScheduleAccessible { hours, planned })
        },
    }
}

fn schedule_overlapping_entry() -> Entry {
    Entry {
        verb: "overlap",
        // `overlap event1 … beside=g1/1 replaces=g2/2` is `schedule event1 …`, and a draft is published in the same way.
        read: |words| {
            let DirectoryCommand::ScheduleAccessible(ScheduleAccessible { planned, .. }) = read("reserve", words)
            else {
                unreachable!("another command")
            };
            let named = |name: &str| words.all(name).iter().map(|text| script::showtime_id(text)).collect();
            let (beside, replaced, hours) = (named("beside"), named("replaces"), words.number("hours"));
            DirectoryCommand::ScheduleOverlapping(ScheduleOverlapping {
                beside,
                replaced,
                names_all: true,
                original: None,
                is_hot: words.option("hot").is_some(),
                hours,
                planned,
            })
        },
        samples: vec![
            (302, schedule_overlapping(at(86_400_000), Vec::new())),
            (304, schedule_overlapping(at(86_400_001), vec![ShowtimeId::new(GroupId(2), 8)])),
        ],
        granted: vec![(schedule_overlapping(schedule(1, 100, 1), Vec::new()), nothing)],
        refused: || {
            vec![
                row!(ScheduleOverlapping, "OutOfBounds", |ask| ask.hours = Some(9_000)),
                row!(ScheduleOverlapping, "OutOfBounds", |ask| ask.replaced = vec![ShowtimeId(1); 1_001]),
                // When publishing a draft, no other showtime refusal can apply.
                apart(
                    row!(ScheduleOverlapping, "NoSuchShowtime", |ask| {
                        let DirectoryCommand::PublishDraft(draft) = publish_draft(ShowtimeId(9)) else {
                            unreachable!("another command")
                        };
                        ask.planned = Planned::Draft(draft);
                    }),
                    &["NoSuchVenue", "NoSuchEvent", "VersionMismatch", "NoGroups", "AtCapacity"],
                ),
                row!(ScheduleOverlapping, "NoSuchVenue", |ask| planned_showtime(&mut ask.planned).venue = VenueId(9)),
                row!(ScheduleOverlapping, "NoSuchEvent", |ask| planned_showtime(&mut ask.planned).event = EventId(9)),
                row!(ScheduleOverlapping, "VersionMismatch", |ask| planned_showtime(&mut ask.planned)
                    .seat_map_version = Some(9)),
                row!(ScheduleOverlapping, "VenueTaken", |world| raise_to_3(world), |_ask| {}),
                row!(ScheduleOverlapping, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(ScheduleOverlapping, "AtCapacity", |world| fill_with_showtimes(world), |_ask| {}),
            ]
        },
        draw: |dice, model| {
            let planned = match dice.one_in(2) {
                true => Planned::Showtime(any::schedule(dice, model)),
                false => Planned::Draft(any::publish_draft(dice, model)),
            };
            let (venue, starts): (_, Vec<Timestamp>) = match &planned {
                Planned::Showtime(ask) => (ask.venue, vec![ask.starts_at]),
                Planned::Draft(ask) => (ask.venue, ask.dates.iter().map(|date| date.starts_at).collect()),
            };
            // Usually name the conflicting showtimes.
            let (mut beside, mut replaced) = (Vec::new(), Vec::new());
            for record in model.at_that_time(venue, &starts) {
                match dice.below(12) {
                    0 => {}
                    1..5 => beside.push(record.showtime),
                    _ => replaced.push(record.showtime),
                }
            }
            replaced.extend(dice.one_in(6).then(|| any::showtime(dice, model).0));
            match dice.below(60) {
                0 => beside = vec![ShowtimeId(1); 1_001],
                1 => replaced = vec![ShowtimeId(1); 1_001],
                _ => {}
            }
            let hours = dice.pick(&[None, Some(24), Some(8_760), Some(8_761)]);
            let (names_all, original) = (hours.is_none() || !replaced.is_empty(), beside.first().copied());
            DirectoryCommand::ScheduleOverlapping(ScheduleOverlapping {
                beside,
                replaced,
                names_all,
                original,
                hours,
                is_hot: dice.one_in(2),
                planned,
            })
        },
    }
}

fn activate_showtime_entry() -> Entry {
    Entry {
        verb: "activate",
        read: |words| {
            let showtime = script::showtime_id(&words.name());
            DirectoryCommand::ActivateShowtime(ActivateShowtime { showtime, expected_version: words.version() })
        },
        samples: vec![
            (
                117,
                DirectoryCommand::ActivateShowtime(ActivateShowtime {
                    expected_version: Some(1),
                    showtime: ShowtimeId::new(GroupId(1), 1),
                }),
            ),
            (
                389,
                DirectoryCommand::ActivateShowtime(ActivateShowtime {
                    showtime: ShowtimeId::new(GroupId(1), 3),
                    expected_version: None,
                }),
            ),
            (
                303,
                DirectoryCommand::ActivateShowtime(ActivateShowtime {
                    showtime: ShowtimeId::new(GroupId(2), 8),
                    expected_version: None,
                }),
            ),
        ],
        granted: vec![(
            DirectoryCommand::ActivateShowtime(ActivateShowtime {
                showtime: ShowtimeId::new(GroupId(1), 1),
                expected_version: Some(1),
            }),
            nothing,
        )],
        refused: || {
            vec![
                row!(ActivateShowtime, "NoSuchShowtime", |ask| ask.showtime = ShowtimeId(9)),
                row!(ActivateShowtime, "VersionMismatch", |ask| ask.expected_version = Some(9)),
            ]
        },
        draw: |dice, model| {
            let mut waiting = model.showtimes.iter().filter(|record| record.state == ShowtimeState::Provisioning);
            let (showtime, version) = match waiting.next() {
                Some(record) if dice.one_in(2) => (record.showtime, Some(record.version)),
                _ => any::showtime(dice, model),
            };
            let expected_version = dice.version(version);
            DirectoryCommand::ActivateShowtime(ActivateShowtime { showtime, expected_version })
        },
    }
}

fn archive_showtime_entry() -> Entry {
    Entry {
        verb: "archive",
        read: |words| {
            let showtime = script::showtime_id(&words.name());
            DirectoryCommand::ArchiveShowtime(ArchiveShowtime { showtime, expected_version: words.version() })
        },
        samples: vec![(
            118,
            DirectoryCommand::ArchiveShowtime(ArchiveShowtime {
                expected_version: Some(2),
                showtime: ShowtimeId::new(GroupId(1), 1),
            }),
        )],
        granted: vec![(
            DirectoryCommand::ArchiveShowtime(ArchiveShowtime {
                showtime: ShowtimeId::new(GroupId(1), 1),
                expected_version: None,
            }),
            |directory| {
                let showtime = ShowtimeId::new(GroupId(1), 1);
                let activate = ActivateShowtime { showtime, expected_version: None };
                run(directory, DirectoryCommand::ActivateShowtime(activate)).unwrap();
            },
        )],
        refused: || {
            vec![
                apart(row!(ArchiveShowtime, "NoSuchShowtime", |ask| ask.showtime = ShowtimeId(9)), &["InUse"]),
                row!(ArchiveShowtime, "VersionMismatch", |ask| ask.expected_version = Some(9)),
                row!(ArchiveShowtime, "InUse", |world| run(world, schedule(1, 100, 1)).unwrap(), |ask| ask.showtime =
                    ShowtimeId::new(GroupId(2), 2)),
            ]
        },
        draw: |dice, model| {
            let mut active = model.showtimes.iter().filter(|record| record.state == ShowtimeState::Active);
            let (showtime, version) = match active.next() {
                Some(record) if !dice.one_in(4) => (record.showtime, Some(record.version)),
                _ => any::showtime(dice, model),
            };
            let expected_version = dice.version(version);
            DirectoryCommand::ArchiveShowtime(ArchiveShowtime { showtime, expected_version })
        },
    }
}

fn put_draft_entry() -> Entry {
    Entry {
        verb: "draft",
        // `draft org1 event1 plan=a` creates a draft, and `draft org1 g1/2 plan=b` updates it.
        read: |words| {
            DirectoryCommand::PutDraft(PutDraft {
                by: ADMIN,
                organisation: words.organisation(),
                draft: words.plain.iter().find(|word| word.contains('/')).map(|word| script::showtime_id(word)),
                expected_version: words.version(),
                event: words.find_id("event").map(EventId),
                plan: words.option("plan").unwrap_or("a".into()),
            })
        },
        samples: vec![
            (207, put_draft(None)),
            (208, put_draft(None)),
            (209, put_draft(Some(ShowtimeId::new(GroupId(1), 3)))),
            (210, put_draft(None)),
        ],
        granted: vec![(put_draft(None), nothing)],
        refused: || {
            vec![
                row!(PutDraft, "OutOfBounds", |ask| ask.plan.clear()),
                row!(PutDraft, "NoSuchShowtime", |ask| ask.draft = Some(ShowtimeId(9))),
                row!(PutDraft, "NoSuchOrganisation", |ask| ask.organisation = OrganisationId(9)),
                row!(PutDraft, "NoSuchEvent", |ask| ask.event = Some(EventId(9))),
                row!(PutDraft, "VersionMismatch", |ask| ask.expected_version = Some(9)),
                row!(PutDraft, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(
                    PutDraft,
                    "AtCapacity",
                    |world| {
                        let groups = std::mem::replace(&mut world.group_count, 2);
                        fill(world, |_| put_draft(None));
                        world.group_count = groups;
                    },
                    |_ask| {}
                ),
            ]
        },
        draw: |dice, model| DirectoryCommand::PutDraft(any::put_draft(dice, model)),
    }
}

fn publish_draft_entry() -> Entry {
    Entry {
        verb: "publish",
        // `publish g1/2 venue1 price=100 title=Aida at=5s at=9s`
        read: |words| {
            let date = |text: String| PlannedDate {
                starts_at: Timestamp(script::millis(&text)),
                sale: Sale::default(),
                draw_secret: [words.number("secret").unwrap_or(1); 32],
            };
            let price = |amount: String| Money { amount: amount.parse().unwrap(), currency: Currency(*b"EUR") };
            DirectoryCommand::PublishDraft(PublishDraft {
                by: ADMIN,
                draft: script::showtime_id(&words.name()),
                expected_version: words.version(),
                event: words.option("title").map(|title| EventDetails { title, ..EventDetails::default() }),
                venue: words.venue(),
                seat_map_version: words.number("map"),
                prices: words.all("price").into_iter().map(price).collect(),
                dates: words.all("at").into_iter().map(date).collect(),
            })
        },
        samples: vec![(211, publish_draft(ShowtimeId::new(GroupId(1), 3)))],
        granted: vec![(publish_draft(DRAFT), draft_an_event)],
        refused: || {
            vec![
                row!(PublishDraft, "OutOfBounds", |ask| ask.dates.clear()),
                row!(PublishDraft, "OutOfBounds", |ask| ask.prices[0].amount = -1),
                row!(PublishDraft, "NoSuchShowtime", |ask| ask.draft = ShowtimeId(9)),
                row!(PublishDraft, "NoSuchVenue", |ask| ask.venue = VenueId(9)),
                row!(PublishDraft, "NoSuchEvent", |ask| ask.event = None),
                dependent(row!(PublishDraft, "OutOfBounds", |ask| ask.prices.push(ask.prices[0]))),
                row!(PublishDraft, "VersionMismatch", |ask| ask.seat_map_version = Some(9)),
                // Only a draft of a known event can be on sale already.
                apart(
                    row!(PublishDraft, "VenueTaken", |world| plan_a_twin(world), |_ask| {}),
                    &["NoSuchEvent", "AtCapacity"],
                ),
                row!(
                    PublishDraft,
                    "AtCapacity",
                    |world| fill(world, |_| create_event(OrganisationId(1), "x")),
                    |_ask| {}
                ),
            ]
        },
        draw: |dice, model| DirectoryCommand::PublishDraft(any::publish_draft(dice, model)),
    }
}

fn drop_draft_entry() -> Entry {
    Entry {
        verb: "drop",
        read: |words| DirectoryCommand::DropDraft(DropDraft { by: ADMIN, draft: script::showtime_id(&words.name()) }),
        samples: vec![(
            212,
            DirectoryCommand::DropDraft(DropDraft { by: ADMIN, draft: ShowtimeId::new(GroupId(1), 4) }),
        )],
        granted: vec![(DirectoryCommand::DropDraft(DropDraft { by: ADMIN, draft: DRAFT }), draft_an_event)],
        refused: || vec![row!(DropDraft, "NoSuchShowtime", |ask| ask.draft = ShowtimeId(9))],
        draw: |dice, model| {
            let draft = any::draft(dice, model).map_or(ShowtimeId::new(GroupId(1), 99), |draft| draft.showtime);
            DirectoryCommand::DropDraft(DropDraft { by: ADMIN, draft })
        },
    }
}

fn planned_showtime(planned: &mut Planned) -> &mut ScheduleShowtime {
    let Planned::Showtime(ask) = planned else { unreachable!("a draft") };
    ask
}

/// Makes the draft duplicate a showtime that is on sale, with the same event and start time.
fn plan_a_twin(directory: &mut Directory) {
    raise_to_3(directory);
    let draft = directory.drafts.keys().next().copied();
    run(directory, put_draft(draft)).unwrap();
}

/// Schedules showtimes at different times until the limit is reached.
fn fill_with_showtimes(directory: &mut Directory) {
    let groups = std::mem::replace(&mut directory.group_count, 2);
    fill(directory, |number| {
        let DirectoryCommand::ScheduleShowtime(ask) = schedule(1, 100, 1) else { unreachable!("another command") };
        let starts_at = Timestamp(number * 86_400_000);
        DirectoryCommand::ScheduleShowtime(ScheduleShowtime { starts_at, ..ask })
    });
    directory.group_count = groups;
}

/// The first draft.
const DRAFT: ShowtimeId = ShowtimeId::new(GroupId(2), 2);

/// Drafts a showtime together with its event.
fn draft_an_event(directory: &mut Directory) {
    let mut command = put_draft(None);
    let DirectoryCommand::PutDraft(ask) = &mut command else { unreachable!("another command") };
    ask.event = None;
    run(directory, command).unwrap();
}

/// A showtime at this time.
fn at(starts_at: u64) -> DirectoryCommand {
    let DirectoryCommand::ScheduleShowtime(ask) = schedule(1, 100, 11) else { unreachable!("another command") };
    DirectoryCommand::ScheduleShowtime(ScheduleShowtime { starts_at: Timestamp(starts_at), ..ask })
}

fn put_draft(draft: Option<ShowtimeId>) -> DirectoryCommand {
    DirectoryCommand::PutDraft(PutDraft {
        by: ADMIN,
        organisation: OrganisationId(1),
        draft,
        expected_version: None,
        event: Some(EventId(1)),
        plan: "{}".into(),
    })
}

fn schedule_accessible(command: DirectoryCommand) -> DirectoryCommand {
    DirectoryCommand::ScheduleAccessible(ScheduleAccessible { hours: 48, planned: planned(command) })
}

fn schedule_overlapping(command: DirectoryCommand, replaced: Vec<ShowtimeId>) -> DirectoryCommand {
    let (beside, hours, planned) = (Vec::new(), Some(24), planned(command));
    DirectoryCommand::ScheduleOverlapping(ScheduleOverlapping {
        beside,
        original: replaced.first().copied(),
        replaced,
        names_all: true,
        hours,
        is_hot: false,
        planned,
    })
}

fn publish_draft(draft: ShowtimeId) -> DirectoryCommand {
    let date = |starts_at| PlannedDate { starts_at: Timestamp(starts_at), sale: Sale::default(), draw_secret: [9; 32] };
    DirectoryCommand::PublishDraft(PublishDraft {
        by: ADMIN,
        draft,
        expected_version: None,
        event: Some(EventDetails { title: "Aida".into(), ..EventDetails::default() }),
        venue: VenueId(1),
        seat_map_version: None,
        prices: vec![Money { amount: 100, currency: Currency(*b"EUR") }],
        dates: vec![date(5_000), date(6_000)],
    })
}

/// Level 3 allows one showtime at a time per venue. All showtimes scheduled here have the same start as the first one.
fn raise_to_3(directory: &mut Directory) {
    run(directory, DirectoryCommand::RaiseLevel(RaiseLevel { to: 3, history: 1 })).unwrap();
}

fn planned(planned: DirectoryCommand) -> Planned {
    match planned {
        DirectoryCommand::ScheduleShowtime(ask) => Planned::Showtime(ask),
        DirectoryCommand::PublishDraft(ask) => Planned::Draft(ask),
        other => unreachable!("{other:?} schedules nothing"),
    }
}
