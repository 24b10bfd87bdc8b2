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
        granted: vec![(organisation(), nothing)],
        refused: || {
            vec![
                row!(CreateOrganisation, "OutOfBounds", |ask| ask.name.clear()),
                row!(CreateOrganisation, "AtCapacity", |world| fill(world, |_| organisation()), |_ask| {}),
            ]
        },
        draw: |dice, _| DirectoryCommand::CreateOrganisation(CreateOrganisation { by: ADMIN, name: dice.text(1, 200) }),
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
        granted: vec![(
            DirectoryCommand::UpdateOrganisation(UpdateOrganisation {
                by: ADMIN,
                organisation: OrganisationId(1),
                expected_version: Some(1),
                name: "House".into(),
            }),
            nothing,
        )],
        refused: || {
            vec![
                row!(UpdateOrganisation, "OutOfBounds", |ask| ask.name = long(201)),
                row!(UpdateOrganisation, "NoSuchOrganisation", |ask| ask.organisation = OrganisationId(9)),
                row!(UpdateOrganisation, "VersionMismatch", |ask| ask.expected_version = Some(9)),
            ]
        },
        draw: |dice, model| {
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
        granted: vec![(create_venue(OrganisationId(1)), nothing)],
        refused: || {
            vec![
                row!(CreateVenue, "OutOfBounds", |ask| ask.country = long(201)),
                row!(CreateVenue, "NoSuchOrganisation", |ask| ask.organisation = OrganisationId(9)),
                row!(CreateVenue, "AtCapacity", |world| fill(world, |_| create_venue(OrganisationId(1))), |_ask| {}),
            ]
        },
        draw: |dice, model| {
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
        granted: vec![(update_venue(Some(new_map(5))), nothing)],
        refused: || {
            vec![
                row!(UpdateVenue, "OutOfBounds", |ask| ask.name = Some(String::new())),
                row!(UpdateVenue, "NoSuchVenue", |ask| ask.venue = VenueId(9)),
                row!(UpdateVenue, "VersionMismatch", |ask| ask.expected_version = Some(9)),
                row!(
                    UpdateVenue,
                    "AtCapacity",
                    |world| fill(world, |number| update_venue(Some(new_map(number as u32)))),
                    |_ask| {}
                ),
            ]
        },
        draw: |dice, model| {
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
        granted: vec![(
            DirectoryCommand::DescribeVenue(DescribeVenue { by: ADMIN, venue: VenueId(1), time_zone: "UTC".into() }),
            nothing,
        )],
        refused: || {
            vec![
                row!(DescribeVenue, "OutOfBounds", |ask| ask.time_zone.clear()),
                row!(DescribeVenue, "NoSuchVenue", |ask| ask.venue = VenueId(9)),
            ]
        },
        draw: |dice, model| {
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
        granted: vec![(create_event(OrganisationId(1), "Norma"), nothing)],
        refused: || {
            vec![
                row!(CreateEvent, "OutOfBounds", |ask| ask.details.performers = vec![String::new()]),
                row!(CreateEvent, "NoSuchOrganisation", |ask| ask.organisation = OrganisationId(9)),
                row!(
                    CreateEvent,
                    "AtCapacity",
                    |world| fill(world, |_| create_event(OrganisationId(1), "x")),
                    |_ask| {}
                ),
            ]
        },
        draw: |dice, model| {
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
        granted: vec![(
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
            nothing,
        )],
        refused: || {
            vec![
                row!(UpdateEvent, "OutOfBounds", |ask| ask.category = Some(long(101))),
                row!(UpdateEvent, "NoSuchEvent", |ask| ask.event = EventId(9)),
                row!(UpdateEvent, "VersionMismatch", |ask| ask.expected_version = Some(9)),
            ]
        },
        draw: |dice, model| {
            let event = EventId(dice.number(model.events_made));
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
        granted: vec![(
            DirectoryCommand::DeleteEvent(DeleteEvent { by: ADMIN, event: EventId(2), expected_version: Some(1) }),
            nothing,
        )],
        refused: || {
            vec![
                apart(row!(DeleteEvent, "NoSuchEvent", |ask| ask.event = EventId(9)), &["InUse"]),
                row!(DeleteEvent, "VersionMismatch", |ask| ask.expected_version = Some(9)),
                row!(DeleteEvent, "InUse", |ask| ask.event = EventId(1)),
            ]
        },
        draw: |dice, model| {
            let event = EventId(dice.number(model.events_made));
            let expected_version = dice.version(model.events.get(&event).map(|entry| entry.version));
            DirectoryCommand::DeleteEvent(DeleteEvent { by: ADMIN, event, expected_version })
        },
    }
}

fn update_venue(map: Option<Arc<SeatMap>>) -> DirectoryCommand {
    let (by, venue) = (ADMIN, VenueId(1));
    let (name, city, country) = (None, None, None);
    DirectoryCommand::UpdateVenue(UpdateVenue { by, venue, expected_version: None, name, city, country, map })
}
