//! The directory: transcripts of its commands and refusals, comparison with a model, and loading from rows.

mod amend;
mod audits;
mod catalogue;
mod cluster;
pub(super) mod commands;
mod coverage;
mod demand;
mod determinism;
mod drafts;
mod golden;
mod group;
mod growth;
mod identity;
mod incremental;
mod jobs;
mod overlap;
pub(crate) mod precedence;
mod rooms;
mod scaling;
mod script;
mod settings;
mod staff;
mod tours;

use super::rows::DirectoryLoader;
use super::*;
use crate::machine::load_all;
use crate::*;
use std::sync::Arc;

const ADMIN: UserId = UserId(1);

/// An empty directory at the newest level.
fn new_directory(bounds: Bounds) -> Directory {
    let mut directory = Directory::with_bounds(GroupId::DIRECTORY, bounds);
    let command = DirectoryCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 7 });
    directory.apply(Timestamp(0), &[Envelope { request: None, command }]).remove(0).result.unwrap();
    directory
}

/// Loads rows of the directory into a machine with these bounds.
pub(super) fn load(bounds: Bounds, rows: impl IntoIterator<Item = Row>) -> Result<Directory, CorruptRow> {
    load_all(DirectoryLoader::new(GroupId::DIRECTORY, bounds), rows.into_iter())
}

pub(super) fn map() -> Arc<SeatMap> {
    let category = Category { name: "all".into(), color: String::new() };
    let area = Area { name: "floor".into(), capacity: 10, category: CategoryId(0) };
    Arc::new(SeatMap::new("Hall".into(), vec![category], Vec::new(), vec![area]).unwrap())
}

pub(super) fn new_map(seats: u32) -> Arc<SeatMap> {
    Arc::new((*map()).clone().with_area("balcony", seats, "all").unwrap())
}

fn create_venue(organisation: OrganisationId) -> DirectoryCommand {
    DirectoryCommand::CreateVenue(CreateVenue {
        by: ADMIN,
        organisation,
        name: "Hall".into(),
        city: "Linz".into(),
        country: "AT".into(),
        map: map(),
    })
}

fn create_event(organisation: OrganisationId, title: &str) -> DirectoryCommand {
    let details = EventDetails { title: title.into(), city: "Linz".into(), ..EventDetails::default() };
    DirectoryCommand::CreateEvent(CreateEvent { by: ADMIN, organisation, details })
}

fn schedule(event: u64, amount: i64, secret: u8) -> DirectoryCommand {
    DirectoryCommand::ScheduleShowtime(ScheduleShowtime {
        by: ADMIN,
        event: EventId(event),
        venue: VenueId(1),
        seat_map_version: None,
        starts_at: Timestamp(5_000),
        prices: vec![Money { amount, currency: Currency(*b"EUR") }],
        sale: Sale::default(),
        draw_secret: [secret; 32],
    })
}
