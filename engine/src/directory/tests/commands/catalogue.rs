//! The commands about organisations, venues and events.

use super::*;

pub(super) fn entries() -> Vec<Entry> {
    vec![
        create_organisation_entry(),
        update_organisation_entry(),
        create_venue_entry(),
        update_venue_entry(),
        describe_venue_entry(),
        create_event_entry(),
        update_event_entry(),
        delete_event_entry(),
    ]
}

fn create_organisation_entry() -> Entry {
    Entry {
        verb: "found",
        read: |words| DirectoryCommand::CreateOrganisation(CreateOrganisation { by: ADMIN, name: words.name() }),
        samples: vec![(
            108,
            DirectoryCommand::CreateOrganisation(CreateOrganisation { by: ADMIN, name: "Opera".into() }),
        )],
        valid_cases: vec![(organisation("Ballet"), no_setup)],
        refusal_cases: || {
            vec![
                row!(CreateOrganisation, "OutOfBounds", |args| args.name.clear()),
                row!(
                    CreateOrganisation,
                    "AtCapacity",
                    |world| fill_to_limit(world, |number| organisation(&number.to_string())),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, _| {
            DirectoryCommand::CreateOrganisation(CreateOrganisation { by: ADMIN, name: dice.text(1, 200) })
        },
    }
}

fn update_organisation_entry() -> Entry {
    Entry {
        verb: "rename",
        read: |words| {
            DirectoryCommand::UpdateOrganisation(UpdateOrganisation {
                by: ADMIN,
                organisation: words.organisation(),
                expected_version: words.version(),
                name: words.option("name").unwrap_or_default(),
            })
        },
        samples: vec![(
            109,
            DirectoryCommand::UpdateOrganisation(UpdateOrganisation {
                by: ADMIN,
                organisation: OrganisationId(1),
                expected_version: Some(1),
                name: "Old opera".into(),
            }),
        )],
        valid_cases: vec![(
            DirectoryCommand::UpdateOrganisation(UpdateOrganisation {
                by: ADMIN,
                organisation: OrganisationId(1),
                expected_version: Some(1),
                name: "House".into(),
            }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(UpdateOrganisation, "OutOfBounds", |args| args.name = text_of_len(201)),
                row!(UpdateOrganisation, "NoSuchOrganisation", |args| args.organisation = OrganisationId(9)),
                row!(
                    UpdateOrganisation,
                    "AlreadyExists",
                    |world| run(world, organisation("House")).unwrap(),
                    |_ask| {}
                ),
                row!(UpdateOrganisation, "VersionMismatch", |args| args.expected_version = Some(9)),
            ]
        },
        generate: |dice, model| {
            let organisation = OrganisationId(dice.number(model.organisations.len() as u64));
            let actual = model.organisations.iter().find(|record| record.organisation == organisation);
            let expected_version = dice.version(actual.map(|record| record.version));
            let name = dice.text(1, 200);
            DirectoryCommand::UpdateOrganisation(UpdateOrganisation { by: ADMIN, organisation, expected_version, name })
        },
    }
}

fn create_venue_entry() -> Entry {
    Entry {
        verb: "build",
        read: |words| {
            DirectoryCommand::CreateVenue(CreateVenue {
                by: ADMIN,
                organisation: words.organisation(),
                name: words.option("name").unwrap_or("Hall".into()),
                city: words.option("city").unwrap_or_default(),
                country: words.option("country").unwrap_or_default(),
                map: script::layout(&words.option("map").unwrap_or("hall".into())),
            })
        },
        samples: vec![(110, create_venue(OrganisationId(1)))],
        valid_cases: vec![(create_venue(OrganisationId(1)), no_setup)],
        refusal_cases: || {
            vec![
                row!(CreateVenue, "OutOfBounds", |args| args.country = text_of_len(201)),
                row!(CreateVenue, "NoSuchOrganisation", |args| args.organisation = OrganisationId(9)),
                row!(
                    CreateVenue,
                    "AtCapacity",
                    |world| fill_to_limit(world, |_| create_venue(OrganisationId(1))),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            DirectoryCommand::CreateVenue(CreateVenue {
                by: ADMIN,
                organisation: OrganisationId(dice.number(model.organisations.len() as u64)),
                name: dice.text(1, 200),
                city: dice.text(0, 200),
                country: dice.text(0, 200),
                map: dice.map(),
            })
        },
    }
}

fn update_venue_entry() -> Entry {
    Entry {
        verb: "rebuild",
        read: |words| {
            DirectoryCommand::UpdateVenue(UpdateVenue {
                by: ADMIN,
                venue: words.venue(),
                expected_version: words.version(),
                name: words.option("name"),
                city: words.option("city"),
                country: words.option("country"),
                map: words.option("map").map(|name| script::layout(&name)),
            })
        },
        samples: vec![(
            119,
            DirectoryCommand::UpdateVenue(UpdateVenue {
                by: ADMIN,
                venue: VenueId(1),
                expected_version: Some(1),
                name: Some("Great hall".into()),
                city: None,
                country: None,
                map: Some(Arc::new((*map()).clone().with_area("balcony", 5, "all").unwrap())),
            }),
        )],
        valid_cases: vec![(update_venue(Some(new_map(5))), no_setup)],
        refusal_cases: || {
            vec![
                row!(UpdateVenue, "OutOfBounds", |args| args.name = Some(String::new())),
                row!(UpdateVenue, "NoSuchVenue", |args| args.venue = VenueId(9)),
                row!(UpdateVenue, "VersionMismatch", |args| args.expected_version = Some(9)),
                row!(
                    UpdateVenue,
                    "AtCapacity",
                    |world| fill_to_limit(world, |number| update_venue(Some(new_map(number as u32)))),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            let venue = VenueId(dice.number(model.venues.len() as u64));
            DirectoryCommand::UpdateVenue(UpdateVenue {
                by: ADMIN,
                venue,
                expected_version: dice.version(model.venue(venue).map(|venue| venue.record.version)),
                name: dice.one_in(2).then(|| dice.text(1, 200)),
                city: dice.one_in(2).then(|| dice.text(0, 200)),
                country: dice.one_in(2).then(|| dice.text(0, 200)),
                map: dice.one_in(2).then(|| dice.map()),
            })
        },
    }
}

fn describe_venue_entry() -> Entry {
    Entry {
        verb: "describe",
        read: |words| {
            DirectoryCommand::DescribeVenue(DescribeVenue {
                by: ADMIN,
                venue: words.venue(),
                time_zone: words.option("zone").unwrap_or_default(),
            })
        },
        samples: vec![(
            202,
            DirectoryCommand::DescribeVenue(DescribeVenue {
                by: ADMIN,
                venue: VenueId(1),
                time_zone: "Europe/Vienna".into(),
            }),
        )],
        valid_cases: vec![(
            DirectoryCommand::DescribeVenue(DescribeVenue { by: ADMIN, venue: VenueId(1), time_zone: "UTC".into() }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(DescribeVenue, "OutOfBounds", |args| args.time_zone.clear()),
                row!(DescribeVenue, "NoSuchVenue", |args| args.venue = VenueId(9)),
            ]
        },
        generate: |dice, model| {
            let venue = VenueId(dice.number(model.venues.len() as u64));
            DirectoryCommand::DescribeVenue(DescribeVenue { by: ADMIN, venue, time_zone: dice.text(1, 64) })
        },
    }
}

fn create_event_entry() -> Entry {
    Entry {
        verb: "announce",
        read: |words| {
            DirectoryCommand::CreateEvent(CreateEvent {
                by: ADMIN,
                organisation: words.organisation(),
                details: EventDetails {
                    title: words.option("title").unwrap_or_default(),
                    description: words.option("description").unwrap_or_default(),
                    category: words.option("category").unwrap_or_default(),
                    city: words.option("city").unwrap_or_default(),
                    performers: words.all("performer"),
                },
            })
        },
        samples: vec![(111, create_event(OrganisationId(1), "Aida")), (112, create_event(OrganisationId(1), "Tosca"))],
        valid_cases: vec![(create_event(OrganisationId(1), "Norma"), no_setup)],
        refusal_cases: || {
            vec![
                row!(CreateEvent, "OutOfBounds", |args| args.details.performers = vec![String::new()]),
                row!(CreateEvent, "NoSuchOrganisation", |args| args.organisation = OrganisationId(9)),
                row!(
                    CreateEvent,
                    "AtCapacity",
                    |world| fill_to_limit(world, |_| create_event(OrganisationId(1), "x")),
                    |_ask| {}
                ),
            ]
        },
        generate: |dice, model| {
            let organisation = OrganisationId(dice.number(model.organisations.len() as u64));
            DirectoryCommand::CreateEvent(CreateEvent { by: ADMIN, organisation, details: any::details(dice) })
        },
    }
}

fn update_event_entry() -> Entry {
    Entry {
        verb: "edit",
        read: |words| {
            DirectoryCommand::UpdateEvent(UpdateEvent {
                by: ADMIN,
                event: words.event(),
                expected_version: words.version(),
                title: words.option("title"),
                description: words.option("description"),
                category: words.option("category"),
                city: words.option("city"),
                performers: Some(words.all("performer")).filter(|performers| !performers.is_empty()),
            })
        },
        samples: vec![(
            113,
            DirectoryCommand::UpdateEvent(UpdateEvent {
                by: ADMIN,
                event: EventId(1),
                expected_version: Some(1),
                title: None,
                description: Some("some text".into()),
                category: Some("opera".into()),
                city: None,
                performers: Some(vec!["Ann".into(), "Bob".into()]),
            }),
        )],
        valid_cases: vec![(
            DirectoryCommand::UpdateEvent(UpdateEvent {
                by: ADMIN,
                event: EventId(1),
                expected_version: Some(1),
                title: Some("Carmen".into()),
                description: None,
                category: None,
                city: None,
                performers: None,
            }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                row!(UpdateEvent, "OutOfBounds", |args| args.category = Some(text_of_len(101))),
                row!(UpdateEvent, "NoSuchEvent", |args| args.event = EventId(9)),
                row!(UpdateEvent, "VersionMismatch", |args| args.expected_version = Some(9)),
            ]
        },
        generate: |dice, model| {
            let event = EventId(dice.number(model.last_event_number));
            DirectoryCommand::UpdateEvent(UpdateEvent {
                by: ADMIN,
                event,
                expected_version: dice.version(model.events.get(&event).map(|entry| entry.version)),
                title: dice.one_in(2).then(|| dice.text(1, 300)),
                description: dice.one_in(2).then(|| dice.text(0, 20_000)),
                category: dice.one_in(2).then(|| dice.text(0, 100)),
                city: dice.one_in(2).then(|| dice.text(0, 200)),
                performers: dice.one_in(2).then(|| any::performers(dice)),
            })
        },
    }
}

fn delete_event_entry() -> Entry {
    Entry {
        verb: "delete",
        read: |words| {
            DirectoryCommand::DeleteEvent(DeleteEvent {
                by: ADMIN,
                event: words.event(),
                expected_version: words.version(),
            })
        },
        samples: vec![(
            114,
            DirectoryCommand::DeleteEvent(DeleteEvent { by: ADMIN, event: EventId(2), expected_version: None }),
        )],
        valid_cases: vec![(
            DirectoryCommand::DeleteEvent(DeleteEvent { by: ADMIN, event: EventId(2), expected_version: Some(1) }),
            no_setup,
        )],
        refusal_cases: || {
            vec![
                exclusive_with(row!(DeleteEvent, "NoSuchEvent", |args| args.event = EventId(9)), &["InUse"]),
                row!(DeleteEvent, "VersionMismatch", |args| args.expected_version = Some(9)),
                row!(DeleteEvent, "InUse", |args| args.event = EventId(1)),
            ]
        },
        generate: |dice, model| {
            let event = EventId(dice.number(model.last_event_number));
            let expected_version = dice.version(model.events.get(&event).map(|entry| entry.version));
            DirectoryCommand::DeleteEvent(DeleteEvent { by: ADMIN, event, expected_version })
        },
    }
}

fn update_venue(map: Option<Arc<SeatMap>>) -> DirectoryCommand {
    let by = ADMIN;
    let venue = VenueId(1);
    let name = None;
    let city = None;
    let country = None;
    DirectoryCommand::UpdateVenue(UpdateVenue { by, venue, expected_version: None, name, city, country, map })
}
