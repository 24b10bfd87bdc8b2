//! Detection of commands that grow the catalogue, which a node refuses when low on memory.

use super::{create_event, create_venue, new_directory, schedule};
use crate::bounds::Bounds;
use crate::*;

#[test]
fn only_new_records_grow_the_catalogue() {
    let mut directory = new_directory(Bounds::PRODUCTION);
    let organisation = OrganisationId(1);
    let found = CreateOrganisation { by: UserId(1), name: "Opera".into() };
    let draft =
        |draft| PutDraft { by: UserId(1), organisation, draft, event: None, plan: "{}".into(), expected_version: None };
    let groups = SetGroups { expected_version: None, count: 1 };
    let steps = [
        (DirectoryCommand::SetGroups(groups), false),
        (DirectoryCommand::CreateOrganisation(found), false),
        (create_venue(organisation), true),
        (create_event(organisation, "Aida"), true),
        (schedule(1, 5, 7), true),
        (DirectoryCommand::PutDraft(draft(None)), true),
        (DirectoryCommand::PutDraft(draft(Some(ShowtimeId::new(GroupId(1), 2)))), false),
        (
            DirectoryCommand::ActivateShowtime(ActivateShowtime {
                showtime: ShowtimeId::new(GroupId(1), 1),
                expected_version: None,
            }),
            false,
        ),
    ];
    for (number, (command, adds)) in (1..).zip(steps) {
        let args = Envelope { request: Some(RequestId(number)), command };
        assert_eq!(directory.growth(&args), adds.then_some(Growth::Catalogue), "{args:?}");
        let reply = directory.apply(Timestamp(1), std::slice::from_ref(&args)).remove(0);
        reply.result.expect("the command is accepted");
        assert_eq!(directory.growth(&args), None, "a repeated request gets its first answer: {args:?}");
    }
}
