//! `ChangeRoom`: the settings, the secret and the current run of each room.

use super::{Directory, check_capacity, check_version};
use crate::{ChangeRoom, DirectoryAnswer, Outcome, Refusal, RoomChange, RoomId, RoomRecord, codec};

/// Encodes the fields that the idempotency check compares. A retry has new secrets, and its times and versions may be
/// derived from a later state.
pub(super) fn encode_request_body(args: &ChangeRoom, bytes: &mut Vec<u8>) {
    let (kind, settings, sale) = match &args.change {
        RoomChange::Create { settings, sale, .. } => ("CreateRoom", Some(settings), Some(sale)),
        RoomChange::Update { settings, sale, .. } => ("UpdateRoom", Some(settings), Some(sale)),
        RoomChange::RotateSecret { keeps_previous: true, .. } => ("RotateRoomSecret", None, None),
        RoomChange::RotateSecret { keeps_previous: false, .. } => ("RevokeRoomSecret", None, None),
        RoomChange::StartRun { sale, .. } => ("StartRoomRun", None, Some(sale)),
        RoomChange::Delete => ("DeleteRoom", None, None),
    };
    let queue = sale.map(|sale| (sale.method, sale.admission));
    codec::encode_into(&(kind, args.room, args.organisation, settings, queue), bytes);
}

impl Directory {
    pub(super) fn change_room(&mut self, args: &ChangeRoom) -> Result<Outcome, Refusal> {
        let ChangeRoom { room: id, organisation, .. } = *args;
        let known = self.rooms.get(&[id.0]).filter(|room| room.organisation == organisation);
        let known = known.cloned().ok_or(Refusal::NoSuchShowtime);
        let mut room = match args.change.clone() {
            RoomChange::Create { settings, secret, sale, draw_secret } => {
                settings.validate()?;
                sale.validate_for_room()?;
                self.organisations.get(&organisation).ok_or(Refusal::NoSuchOrganisation)?;
                if self.rooms.contains_key(&[id.0]) {
                    return Err(Refusal::AlreadyExists);
                }
                let group = self.group_for_run()?;
                let bounds = self.state.bounds;
                let own = self.index.rooms_of(organisation).count();
                check_capacity("rooms of the organisation", own, bounds.organisation_rooms_max)?;
                check_capacity("rooms", self.rooms.len(), bounds.rooms_max)?;

                let run = self.next_showtime_id(group);
                RoomRecord {
                    room: id,
                    organisation,
                    settings,
                    secret,
                    previous_secret: None,
                    run,
                    sale,
                    draw_secret,
                    version: 0,
                }
            }
            RoomChange::Update { expected_version, settings, sale } => {
                settings.validate()?;
                sale.validate_for_room()?;
                let known = known?;
                check_version(expected_version, known.version)?;
                RoomRecord { settings, sale, ..known }
            }
            RoomChange::RotateSecret { secret, keeps_previous } => {
                let known = known?;
                RoomRecord {
                    secret,
                    previous_secret: keeps_previous.then_some((known.secret, self.state.now)),
                    ..known
                }
            }
            RoomChange::StartRun { sale, draw_secret } => {
                sale.validate_for_room()?;
                let known = known?;
                let group = self.group_for_run()?;
                RoomRecord { run: self.next_showtime_id(group), sale, draw_secret, ..known }
            }
            RoomChange::Delete => {
                known?;
                self.remove_room(id);
                return Ok(Outcome::Stored { version: 0 });
            }
        };
        room.version += 1;
        let version = room.version;
        self.put_room(room);
        Ok(Outcome::Stored { version })
    }

    pub(super) fn room_answer<'a>(&self, ids: impl IntoIterator<Item = &'a RoomId>) -> DirectoryAnswer {
        DirectoryAnswer::Rooms(ids.into_iter().filter_map(|id| self.rooms.get(&[id.0]).cloned()).collect())
    }

    pub(super) fn audit_rooms(&self) -> Result<(), String> {
        for (&[id], room) in self.rooms.iter() {
            if room.room.0 != id || !self.organisations.contains_key(&room.organisation) {
                return Err(format!("{} has the wrong id, or its organisation is missing", room.room));
            }
            let is_assigned =
                room.run.counter() <= self.counters.showtime && (1..=self.group_count).contains(&room.run.group().0);
            if !is_assigned || self.showtimes.contains_key(&room.run) {
                return Err(format!("{} was never made as a run of {}", room.run, room.room));
            }
        }
        Ok(())
    }
}
