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
        valid_cases: vec![(schedule_at(FREE_START), no_setup)],
        refusal_cases: || {
            vec![
                row!(ScheduleShowtime, "OutOfBounds", |args| args.sale.admission.rate_per_minute = 0),
                row!(ScheduleShowtime, "OutOfBounds", |args| args.prices[0].amount = -1),
                row!(ScheduleShowtime, "NoSuchVenue", |args| args.venue = VenueId(9)),
                row!(ScheduleShowtime, "NoSuchEvent", |args| args.event = EventId(9)),
                dependent(row!(ScheduleShowtime, "OutOfBounds", |args| args.prices.push(args.prices[0]))),
                row!(ScheduleShowtime, "VersionMismatch", |args| args.seat_map_version = Some(9)),
                row!(ScheduleShowtime, "VenueTaken", |args| args.starts_at = TAKEN_START),
                exclusive_with(row!(ScheduleShowtime, "NoGroups", |world| world.group_count = 0, |_ask| {}), &[]),
                row!(ScheduleShowtime, "AtCapacity", |world| fill_with_showtimes(world), |_ask| {}),
            ]
        },
        generate: |dice, model| DirectoryCommand::ScheduleShowtime(any::schedule(dice, model)),
    }
}

fn schedule_accessible_entry() -> Entry {
    Entry {
        verb: "reserve",
        // `reserve g1/2 hours=24 …` is like `publish g1/2 …`, and `reserve event1 hours=24 …` is like `schedule event1
        // …`. Both add the accessible-seating hours.
        read: |words| {
            let is_draft = words.plain.iter().any(|word| word.contains('/'));
            let planned = match read(if is_draft { "publish" } else { "schedule" }, words) {
                DirectoryCommand::PublishDraft(args) => Planned::Draft(args),
                DirectoryCommand::ScheduleShowtime(args) => Planned::Showtime(args),
                other => unreachable!("{other:?} schedules nothing"),
            };
            let hours = words.number("hours").unwrap_or(24);
            DirectoryCommand::ScheduleAccessible(ScheduleAccessible { hours, planned })
        },
        samples: vec![(213, schedule_accessible(schedule(1, 7_000, 10)))],
        valid_cases: vec![(schedule_accessible(schedule_at(FREE_START)), no_setup)],
        refusal_cases: || {
            vec![
                row!(ScheduleAccessible, "OutOfBounds", |args| args.hours = 9_000),
                // When publishing a draft, no other showtime refusal can apply.
                exclusive_with(
                    row!(ScheduleAccessible, "NoSuchShowtime", |args| {
                        let DirectoryCommand::PublishDraft(draft) = publish_draft(ShowtimeId(9)) else {
                            unreachable!("another command")
                        };
                        args.planned = Planned::Draft(draft);
                    }),
                    &["NoSuchVenue", "NoSuchEvent", "VersionMismatch", "NoGroups", "AtCapacity"],
                ),
                row!(ScheduleAccessible, "NoSuchVenue", |args| planned_showtime(&mut args.planned).venue = VenueId(9)),
                row!(ScheduleAccessible, "NoSuchEvent", |args| planned_showtime(&mut args.planned).event = EventId(9)),
                row!(ScheduleAccessible, "VersionMismatch", |args| planned_showtime(&mut args.planned)
                    .seat_map_version = Some(9)),
                row!(ScheduleAccessible, "VenueTaken", |args| use_taken_start(&mut args.planned)),
                row!(ScheduleAccessible, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(ScheduleAccessible, "AtCapacity", |world| fill_with_showtimes(world), |_ask| {}),
            ]
        },
        generate: |dice, model| {
            let hours = dice.pick(&[0, 24, 48, 8_760, 8_760, 8_761]);
            let planned = match dice.one_in(2) {
                true => Planned::Showtime(any::schedule(dice, model)),
                false => Planned::Draft(any::publish_draft(dice, model)),
            };
            DirectoryCommand::ScheduleAccessible(ScheduleAccessible { hours, planned })
        },
    }
}

/// Marks a single showtime as the relocation of the first sale that it replaces.
fn relocate(planned: &mut Planned, replaced: &[ShowtimeId]) {
    if let (Planned::Showtime(args), Some(&former)) = (planned, replaced.first()) {
        args.draw_secret = mark_as_relocated(args.draw_secret, former);
    }
}

fn schedule_overlapping_entry() -> Entry {
    Entry {
        verb: "overlap",
        // `overlap event1 … beside=g1/1 replaces=g2/2` is like `schedule event1 …` with declared overlaps. Given a
        // draft instead of an event, it publishes the draft. `relocates=yes` marks it as a relocation.
        read: |words| {
            let DirectoryCommand::ScheduleAccessible(ScheduleAccessible { mut planned, .. }) = read("reserve", words)
            else {
                unreachable!("another command")
            };
            let named = |name: &str| words.all(name).iter().map(|text| script::showtime_id(text)).collect();
            let beside = named("beside");
            let replaced: Vec<_> = named("replaces");
            if words.option("relocates").is_some() {
                relocate(&mut planned, &replaced);
            }
            let hours = words.number("hours");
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
            (302, schedule_overlapping(schedule_at(86_400_000), Vec::new())),
            (304, schedule_overlapping(schedule_at(86_400_001), vec![ShowtimeId::new(GroupId(2), 8)])),
        ],
        valid_cases: vec![(schedule_overlapping(schedule_at(FREE_START), Vec::new()), no_setup)],
        refusal_cases: || {
            vec![
                row!(ScheduleOverlapping, "OutOfBounds", |args| args.hours = Some(9_000)),
                row!(ScheduleOverlapping, "OutOfBounds", |args| args.replaced = vec![ShowtimeId(1); 1_001]),
                // When publishing a draft, no other showtime refusal can apply.
                exclusive_with(
                    row!(ScheduleOverlapping, "NoSuchShowtime", |args| {
                        let DirectoryCommand::PublishDraft(draft) = publish_draft(ShowtimeId(9)) else {
                            unreachable!("another command")
                        };
                        args.planned = Planned::Draft(draft);
                    }),
                    &["NoSuchVenue", "NoSuchEvent", "VersionMismatch", "NoGroups", "AtCapacity"],
                ),
                row!(ScheduleOverlapping, "NoSuchVenue", |args| planned_showtime(&mut args.planned).venue = VenueId(9)),
                row!(ScheduleOverlapping, "NoSuchEvent", |args| planned_showtime(&mut args.planned).event = EventId(9)),
                row!(ScheduleOverlapping, "VersionMismatch", |args| planned_showtime(&mut args.planned)
                    .seat_map_version = Some(9)),
                row!(ScheduleOverlapping, "VenueTaken", |args| use_taken_start(&mut args.planned)),
                row!(ScheduleOverlapping, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(ScheduleOverlapping, "AtCapacity", |world| fill_with_showtimes(world), |_ask| {}),
            ]
        },
        generate: |dice, model| {
            let mut planned = match dice.one_in(2) {
                true => Planned::Showtime(any::schedule(dice, model)),
                false => Planned::Draft(any::publish_draft(dice, model)),
            };
            let (venue, starts): (_, Vec<Timestamp>) = match &planned {
                Planned::Showtime(args) => (args.venue, vec![args.starts_at]),
                Planned::Draft(args) => (args.venue, args.dates.iter().map(|date| date.starts_at).collect()),
            };
            // Usually name the conflicting showtimes.
            let mut beside = Vec::new();
            let mut replaced = Vec::new();
            for record in model.overlapping_showtimes(venue, &starts) {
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
            if dice.one_in(4) {
                relocate(&mut planned, &replaced);
            }
            let hours = dice.pick(&[None, Some(24), Some(8_760), Some(8_761)]);
            let names_all = hours.is_none() || !replaced.is_empty();
            let original = beside.first().copied();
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
        valid_cases: vec![(
            DirectoryCommand::ActivateShowtime(ActivateShowtime {
                showtime: ShowtimeId::new(GroupId(1), 1),
                expected_version: Some(1),
            }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(ActivateShowtime, "NoSuchShowtime", |args| args.showtime = ShowtimeId(9)),
                row!(ActivateShowtime, "VersionMismatch", |args| args.expected_version = Some(9)),
            ]
        },
        generate: |dice, model| {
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
        valid_cases: vec![(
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
        refusal_cases: || {
            vec![
                exclusive_with(
                    row!(ArchiveShowtime, "NoSuchShowtime", |args| args.showtime = ShowtimeId(9)),
                    &["InUse"],
                ),
                row!(ArchiveShowtime, "VersionMismatch", |args| args.expected_version = Some(9)),
                row!(ArchiveShowtime, "InUse", |world| run(world, schedule_at(FREE_START)).unwrap(), |args| args
                    .showtime =
                    ShowtimeId::new(GroupId(2), 2)),
            ]
        },
        generate: |dice, model| {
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
        valid_cases: vec![(put_draft(None), no_setup)],
        refusal_cases: || {
            vec![
                row!(PutDraft, "OutOfBounds", |args| args.plan.clear()),
                row!(PutDraft, "NoSuchShowtime", |args| args.draft = Some(ShowtimeId(9))),
                row!(PutDraft, "NoSuchOrganisation", |args| args.organisation = OrganisationId(9)),
                row!(PutDraft, "NoSuchEvent", |args| args.event = Some(EventId(9))),
                row!(PutDraft, "VersionMismatch", |args| args.expected_version = Some(9)),
                row!(PutDraft, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(
                    PutDraft,
                    "AtCapacity",
                    |world| {
                        let groups = std::mem::replace(&mut world.group_count, 2);
                        fill_to_limit(world, |_| put_draft(None));
                        world.group_count = groups;
                    },
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| DirectoryCommand::PutDraft(any::put_draft(dice, model)),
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
        valid_cases: vec![(publish_draft(DRAFT), draft_an_event)],
        refusal_cases: || {
            vec![
                row!(PublishDraft, "OutOfBounds", |args| args.dates.clear()),
                row!(PublishDraft, "OutOfBounds", |args| args.prices[0].amount = -1),
                row!(PublishDraft, "NoSuchShowtime", |args| args.draft = ShowtimeId(9)),
                row!(PublishDraft, "NoSuchVenue", |args| args.venue = VenueId(9)),
                row!(PublishDraft, "NoSuchEvent", |args| args.event = None),
                dependent(row!(PublishDraft, "OutOfBounds", |args| args.prices.push(args.prices[0]))),
                row!(PublishDraft, "VersionMismatch", |args| args.seat_map_version = Some(9)),
                // Only a draft of a known event can be on sale already.
                exclusive_with(
                    row!(PublishDraft, "VenueTaken", |world| draft_duplicate_showtime(world), |_ask| {}),
                    &["NoSuchEvent", "AtCapacity"],
                ),
                row!(
                    PublishDraft,
                    "AtCapacity",
                    |world| fill_to_limit(world, |_| create_event(OrganisationId(1), "x")),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| DirectoryCommand::PublishDraft(any::publish_draft(dice, model)),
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
        valid_cases: vec![(DirectoryCommand::DropDraft(DropDraft { by: ADMIN, draft: DRAFT }), draft_an_event)],
        refusal_cases: || vec![row!(DropDraft, "NoSuchShowtime", |args| args.draft = ShowtimeId(9))],
        generate: |dice, model| {
            let draft = any::draft(dice, model).map_or(ShowtimeId::new(GroupId(1), 99), |draft| draft.showtime);
            DirectoryCommand::DropDraft(DropDraft { by: ADMIN, draft })
        },
    }
}

pub(super) fn planned_showtime(planned: &mut Planned) -> &mut ScheduleShowtime {
    let Planned::Showtime(args) = planned else { unreachable!("a draft") };
    args
}

/// Makes the draft duplicate a showtime that is on sale, with the same event and start time.
fn draft_duplicate_showtime(directory: &mut Directory) {
    let draft = directory.drafts.keys().next().copied();
    run(directory, put_draft(draft)).unwrap();
}

/// Schedules showtimes at different times until the limit is reached.
pub(super) fn fill_with_showtimes(directory: &mut Directory) {
    let groups = std::mem::replace(&mut directory.group_count, 2);
    fill_to_limit(directory, |number| {
        let DirectoryCommand::ScheduleShowtime(args) = schedule(1, 100, 1) else { unreachable!("another command") };
        let starts_at = Timestamp(number * 86_400_000);
        DirectoryCommand::ScheduleShowtime(ScheduleShowtime { starts_at, ..args })
    });
    directory.group_count = groups;
}

/// The first draft.
const DRAFT: ShowtimeId = ShowtimeId::new(GroupId(2), 2);

/// Drafts a showtime together with its event.
fn draft_an_event(directory: &mut Directory) {
    let mut command = put_draft(None);
    let DirectoryCommand::PutDraft(args) = &mut command else { unreachable!("another command") };
    args.event = None;
    run(directory, command).unwrap();
}

/// A showtime at this time.
pub(super) fn schedule_at(starts_at: u64) -> DirectoryCommand {
    let DirectoryCommand::ScheduleShowtime(args) = schedule(1, 100, 11) else { unreachable!("another command") };
    DirectoryCommand::ScheduleShowtime(ScheduleShowtime { starts_at: Timestamp(starts_at), ..args })
}

pub(super) fn put_draft(draft: Option<ShowtimeId>) -> DirectoryCommand {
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

pub(super) fn schedule_overlapping(command: DirectoryCommand, replaced: Vec<ShowtimeId>) -> DirectoryCommand {
    let planned = planned(command);
    DirectoryCommand::ScheduleOverlapping(ScheduleOverlapping {
        beside: Vec::new(),
        original: replaced.first().copied(),
        replaced,
        names_all: true,
        hours: Some(24),
        is_hot: false,
        planned,
    })
}

pub(super) fn publish_draft(draft: ShowtimeId) -> DirectoryCommand {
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

/// The start of the showtime in [`base_state`].
const TAKEN_START: Timestamp = Timestamp(5_000);

/// A start at which the venue of [`base_state`] is free.
pub(super) const FREE_START: u64 = 43_200_000;

/// Makes a new showtime clash with the one in [`base_state`].
pub(super) fn use_taken_start(planned: &mut Planned) {
    if let Planned::Showtime(args) = planned {
        args.starts_at = TAKEN_START;
    }
}

pub(super) fn planned(planned: DirectoryCommand) -> Planned {
    match planned {
        DirectoryCommand::ScheduleShowtime(args) => Planned::Showtime(args),
        DirectoryCommand::PublishDraft(args) => Planned::Draft(args),
        other => unreachable!("{other:?} schedules nothing"),
    }
}
