//! Model of rooms.

use super::{Model, check_capacity, check_version};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_rooms(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let DirectoryCommand::ChangeRoom(args) = command else { return Ok(None) };
        let ChangeRoom { room, organisation, change } = (**args).clone();
        if let RoomChange::Create { settings, .. } | RoomChange::Update { settings, .. } = &change {
            settings.validate()?;
        }
        if let RoomChange::Create { sale, .. } | RoomChange::Update { sale, .. } | RoomChange::StartRun { sale, .. } =
            &change
        {
            sale.validate_for_room()?;
        }
        let at = self.rooms.iter().position(|it| it.room == room && it.organisation == organisation);
        let at = at.ok_or(Refusal::NoSuchShowtime);
        let at = match change {
            RoomChange::Create { settings, secret, sale, draw_secret } => {
                if self.organisations.iter().all(|it| it.organisation != organisation) {
                    return Err(Refusal::NoSuchOrganisation);
                }
                if self.rooms.iter().any(|it| it.room == room) {
                    return Err(Refusal::AlreadyExists);
                }
                let run = self.next_run()?;
                let previous_secret = None;
                let own = self.rooms.iter().filter(|it| it.organisation == organisation).count();
                check_capacity("rooms of the organisation", own, self.bounds.organisation_rooms_max)?;
                check_capacity("rooms", self.rooms.len(), self.bounds.rooms_max)?;
                self.last_showtime_number += 1;
                let new = RoomRecord {
                    room,
                    organisation,
                    settings,
                    secret,
                    previous_secret,
                    run,
                    sale,
                    draw_secret,
                    version: 0,
                };
                self.rooms.push(new);
                self.rooms.len() - 1
            }
            RoomChange::Update { expected_version, settings, sale } => {
                let at = at?;
                check_version(expected_version, self.rooms[at].version)?;
                self.rooms[at].settings = settings;
                self.rooms[at].sale = sale;
                at
            }
            RoomChange::RotateSecret { secret, keeps_previous } => {
                let at = at?;
                let previous = std::mem::replace(&mut self.rooms[at].secret, secret);
                self.rooms[at].previous_secret = keeps_previous.then_some((previous, self.now));
                at
            }
            RoomChange::StartRun { sale, draw_secret } => {
                let at = at?;
                let run = self.next_run()?;
                self.last_showtime_number += 1;
                self.rooms[at].run = run;
                self.rooms[at].sale = sale;
                self.rooms[at].draw_secret = draw_secret;
                at
            }
            RoomChange::Delete => {
                self.rooms.remove(at?);
                return Ok(Some(Outcome::Stored { version: 0 }));
            }
        };
        self.rooms[at].version += 1;
        Ok(Some(Outcome::Stored { version: self.rooms[at].version }))
    }

    fn next_run(&self) -> Result<ShowtimeId, Refusal> {
        let reserved = self.group_plan().kept;
        let groups = (1..=self.groups).map(GroupId).filter(|group| !reserved.contains_key(group));
        let groups: Vec<GroupId> = groups.collect();
        if groups.is_empty() {
            return Err(Refusal::NoGroups);
        }
        Ok(ShowtimeId::new(groups[self.last_showtime_number as usize % groups.len()], self.last_showtime_number + 1))
    }

    pub(super) fn rooms_where(&self, is_wanted: impl Fn(&RoomRecord) -> bool) -> DirectoryAnswer {
        let mut rooms: Vec<RoomRecord> = self.rooms.iter().filter(|room| is_wanted(room)).cloned().collect();
        rooms.sort_by_key(|room| room.room);
        DirectoryAnswer::Rooms(rooms)
    }
}
