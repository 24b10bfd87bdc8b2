//! The command that stores a draft with its demand.

use super::showtimes::put_draft;
use super::*;

fn with_demand(command: DirectoryCommand, expected_buyers: Option<u64>, venue: Option<u64>) -> DirectoryCommand {
    let DirectoryCommand::PutDraft(draft) = command else { unreachable!("another command") };
    DirectoryCommand::PutDraftWithDemand(PutDraftWithDemand { draft, expected_buyers, venue: venue.map(VenueId) })
}

/// An estimate below, between or beyond the bounds.
pub(super) fn random_buyers(dice: &mut SeededRng) -> Option<u64> {
    dice.pick(&[None, None, Some(0), Some(250), Some(20_000), Some(u64::MAX)])
}

pub(super) fn entries() -> Vec<Entry> {
    vec![Entry {
        verb: "estimate",
        // `estimate org1 venue1 buyers=500` is like `draft org1`.
        read: |words| with_demand(read("draft", words), words.number("buyers"), words.find_id("venue")),
        samples: vec![(720, with_demand(put_draft(Some(ShowtimeId::new(GroupId(2), 5))), Some(200), Some(1)))],
        valid_cases: vec![(with_demand(put_draft(None), Some(200), Some(1)), no_setup)],
        refusal_cases: || {
            vec![
                row!(PutDraftWithDemand, "OutOfBounds", |args| args.draft.plan.clear()),
                row!(PutDraftWithDemand, "NoSuchShowtime", |args| args.draft.draft = Some(ShowtimeId(9))),
                row!(PutDraftWithDemand, "NoSuchOrganisation", |args| args.draft.organisation = OrganisationId(9)),
                row!(PutDraftWithDemand, "NoSuchEvent", |args| args.draft.event = Some(EventId(9))),
                row!(PutDraftWithDemand, "VersionMismatch", |args| args.draft.expected_version = Some(9)),
                row!(PutDraftWithDemand, "NoGroups", |world| world.group_count = 0, |_ask| {}),
                row!(
                    PutDraftWithDemand,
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
        generate: |dice, model| {
            let draft = DirectoryCommand::PutDraft(any::put_draft(dice, model));
            let venue = dice.one_in(2).then(|| dice.number(model.venues.len() as u64));
            with_demand(draft, random_buyers(dice), venue)
        },
    }]
}
