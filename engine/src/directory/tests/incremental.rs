//! Searches run incrementally in short steps, because commands wait during each step.

use super::*;

/// The cost limit of one step in these tests.
const COST_MAX: usize = 200;
const EVENTS: u64 = 2_000;

fn apply_command(directory: &mut Directory, command: DirectoryCommand) {
    let envelope = Envelope { request: None, command };
    directory.apply(Timestamp(1), &[envelope])[0].result.as_ref().unwrap();
}

fn large_directory() -> Directory {
    let mut directory = new_directory(Bounds { query_step_cost_max: COST_MAX, ..Bounds::PRODUCTION });
    let command = CreateOrganisation { by: ADMIN, name: "Opera".into() };
    apply_command(&mut directory, DirectoryCommand::CreateOrganisation(command));
    (1..=EVENTS).for_each(|number| {
        apply_command(&mut directory, create_event(OrganisationId(1), &format!("Evening {number}")))
    });
    directory
}

fn search(text: &str) -> DirectoryQuery {
    DirectoryQuery::Events(EventFilter { text: Some(text.into()), ..EventFilter::default() })
}

#[test]
fn search_runs_in_short_steps() {
    let directory = large_directory();
    for (text, found) in [("nowhere", 0), ("EVENING 2000", 1), (&*format!("{}nowhere", "e ".repeat(400)), 0)] {
        let mut step = directory.begin_query(&search(text));
        let mut step_count = 1;
        let events = loop {
            match step {
                QueryStep::Answer(DirectoryAnswer::Events { events, .. }) => break events,
                QueryStep::Answer(other) => panic!("{other:?}"),
                QueryStep::More(rest) => {
                    step = rest(&directory);
                    step_count += 1;
                }
            }
        };
        assert_eq!(events.len(), found);
        // Reading an event costs two units.
        assert!(step_count >= 2 * EVENTS as usize / COST_MAX, "{step_count} looks");
    }
}

#[test]
fn the_catalogue_may_change_during_a_search() {
    let mut directory = large_directory();
    let QueryStep::More(rest) = directory.begin_query(&search("evening 19")) else { panic!("it is short") };
    let renamed = UpdateEvent {
        by: ADMIN,
        event: EventId(1_999),
        expected_version: None,
        title: Some("Night".into()),
        description: None,
        category: None,
        city: None,
        performers: None,
    };
    apply_command(&mut directory, DirectoryCommand::UpdateEvent(renamed));
    let deleted = DeleteEvent { by: ADMIN, event: EventId(1_998), expected_version: None };
    apply_command(&mut directory, DirectoryCommand::DeleteEvent(deleted));
    apply_command(&mut directory, create_event(OrganisationId(1), "Evening 19 again"));
    let DirectoryAnswer::Events { events, next } = rest(&directory).finish(&directory) else { panic!("no events") };
    assert_eq!((events.len(), next), (100, Some(events[99].event)));
    let after = EventFilter { text: Some("evening 19".into()), after: next, ..EventFilter::default() };
    let DirectoryAnswer::Events { events: more, next } = directory.query(&DirectoryQuery::Events(after)) else {
        panic!("no events")
    };
    let wanted = (1..=1_997_u64).filter(|number| number.to_string().contains("19")).count() + 1;
    assert_eq!((events.len() + more.len(), next), (wanted, None));
    assert_eq!(more.last().unwrap().details.title, "Evening 19 again");
}
