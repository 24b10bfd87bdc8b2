//! Saves the directory as rows, loads it, and checks its invariants.

use super::{Counters, Directory};
use crate::bounds::Bounds;
use crate::row::{CorruptRow, ROW_VERSION, Row, RowWriter, row_key, row_value};
use crate::{
    EventId, Fingerprint, GroupId, Loader, NodeNumber, NodeState, OrganisationId, ProfileOf, SeatMap, ShowtimeId,
    ShowtimeState, TokenKey, UserId, VenueId, VenueRecord, codec,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Groups, keys and counters.
const TABLE_CLUSTER: u8 = 0x02;
/// Organisations.
const TABLE_ORGANISATIONS: u8 = 0x10;
/// Venues without their layouts.
const TABLE_VENUES: u8 = 0x11;
/// Events.
const TABLE_EVENTS: u8 = 0x12;
/// Showtimes.
const TABLE_SHOWTIMES: u8 = 0x13;

/// Venue layouts by version, split into chunks.
const TABLE_SEAT_MAPS: u8 = 0x14;
/// Users.
const TABLE_USERS: u8 = 0x15;
/// Nodes.
const TABLE_NODES: u8 = 0x16;
const TABLE_NODE_NAMES: u8 = 0x2d;
/// Placements.
const TABLE_PLACEMENTS: u8 = 0x17;
/// Time zones of venues.
const TABLE_TIME_ZONES: u8 = 0x18;
/// Pass keys.
const TABLE_PASS_KEYS: u8 = 0x19;
/// Sign-ins that were not used yet.
const TABLE_SIGN_INS: u8 = 0x1a;
/// Drafts.
const TABLE_DRAFTS: u8 = 0x1b;
/// The wheelchair space reservation period of each showtime that is being provisioned.
const TABLE_ACCESSIBLE_HOURS: u8 = 0x1c;
/// The successor of each replaced showtime.
const TABLE_SUCCESSORS: u8 = 0x1d;
/// The showtime that each provisioning showtime was copied from.
const TABLE_ORIGINALS: u8 = 0x1e;
/// The latest change of each rescheduled showtime.
const TABLE_MOVES: u8 = 0x1f;
/// Organisation, venue and event profiles, in that order.
const TABLE_PROFILES: [u8; 3] = [0x20, 0x21, 0x22];
/// The settings of each organisation.
const TABLE_SETTINGS: u8 = 0x23;
/// The time of the last successful backup, in a single row.
const TABLE_LAST_BACKUP: u8 = 0x2c;
/// The target number of groups. This single row exists only while groups are being added.
const TABLE_GROUPS_PLANNED: u8 = 0x24;
/// Group reservations.
const TABLE_RESERVED_GROUPS: u8 = 0x25;
/// The new showtime id of each draft that was published in a different group.
const TABLE_RENAMED: u8 = 0x26;
/// Rooms.
const TABLE_ROOMS: u8 = 0x72;

/// The size of one layout chunk, in bytes.
const CHUNK_LEN: usize = 32 << 10;

/// A record that has changed since it was last written to storage.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Dirty {
    Cluster,
    Organisation(OrganisationId),
    Venue(VenueId),
    Event(EventId),
    Showtime(ShowtimeId),
    SeatMap(VenueId, u32),
    User(UserId),
    Node(NodeNumber),
    NodeName(NodeNumber),
    Placement(GroupId),
    TimeZone(VenueId),
    PassKey(u8),
    SignIn(Fingerprint),
    Draft(ShowtimeId),
    AccessibleHours(ShowtimeId),
    Successor(ShowtimeId),
    Original(ShowtimeId),
    Move(ShowtimeId),
    Profile(ProfileOf),
    Settings(OrganisationId),
    LastBackup,
    GroupsPlanned,
    ReservedGroup(GroupId),
    Renamed(ShowtimeId),
}

/// A venue as it is stored: its layouts have rows of their own.
#[derive(Serialize, Deserialize)]
struct StoredVenue {
    organisation: OrganisationId,
    name: String,
    city: String,
    country: String,
    version: u64,
    seat_map_version: u32,
}

/// The layouts read so far, each with its chunk count and bytes.
type Chunks = BTreeMap<(VenueId, u32), (u64, Vec<u8>)>;

#[derive(Serialize, Deserialize)]
struct Cluster {
    group_count: u32,
    keys: Vec<TokenKey>,
    keys_version: u64,
    counters: Counters,
}

fn put_or_remove<T: Serialize>(table: u8, id: u64, value: Option<&T>, rows: &mut RowWriter) {
    match value {
        Some(value) => rows.put(row_key(table, &[id]), row_value(value)),
        None => rows.remove(row_key(table, &[id])),
    }
}

/// Splits a 128-bit id into two row key parts.
fn split_u128(id: u128) -> [u64; 2] {
    [(id >> 64) as u64, id as u64]
}

/// A directory that is being rebuilt.
pub(super) struct DirectoryLoader {
    directory: Directory,
    /// Venues whose layouts have not been read yet.
    stored: BTreeMap<VenueId, StoredVenue>,
    pieces: Chunks,
    last_key: Option<Vec<u8>>,
}

impl DirectoryLoader {
    pub(super) fn new(group: GroupId, bounds: Bounds) -> Self {
        let directory = Directory::with_bounds(group, bounds);
        Self { directory, stored: BTreeMap::new(), pieces: Chunks::new(), last_key: None }
    }
}

impl Loader<Directory> for DirectoryLoader {
    fn take(&mut self, row: Row) -> Result<(), CorruptRow> {
        if self.last_key.as_ref() >= Some(&row.key) {
            return Err(row.corrupt("the rows are out of order"));
        }
        let table = row.table()?;
        if !self.directory.state.load_row(table, &row)? {
            self.directory.load_row(table, &row, &mut self.stored, &mut self.pieces)?;
        }
        self.last_key = Some(row.key);
        Ok(())
    }

    fn finish(self) -> Result<Directory, CorruptRow> {
        let Self { mut directory, stored, pieces, .. } = self;
        let whole = |reason| CorruptRow { key: String::new(), reason };
        for ((id, version), (_, bytes)) in pieces {
            let map: SeatMap = codec::decode(&bytes).map_err(|error| whole(format!("{id}: {error}")))?;
            map.check().map_err(|error| whole(format!("{id}: {error}")))?;
            directory.seat_maps.insert((id, version), Arc::new(map));
        }
        for (venue, stored) in stored {
            let StoredVenue { organisation, name, city, country, version, seat_map_version } = stored;
            let map = directory.seat_maps.remove(&(venue, seat_map_version));
            let map = map.ok_or_else(|| whole(format!("the layout of {venue} is missing")))?;
            let record = VenueRecord { venue, organisation, name, city, country, version, seat_map_version, map };
            directory.venues.insert(venue, record);
        }
        for user in directory.users.values() {
            directory.users_by_email.insert(user.email.to_lowercase(), user.user);
        }
        directory.state.finish_load()?;
        directory.audit_all().map_err(whole)?;
        directory.build_index();
        Ok(directory)
    }
}

impl Directory {
    fn write_row(&self, dirty: Dirty, rows: &mut RowWriter) {
        match dirty {
            Dirty::Cluster => {
                let cluster = Cluster {
                    group_count: self.group_count,
                    keys: self.keys.clone(),
                    keys_version: self.keys_version,
                    counters: self.counters,
                };
                rows.put(row_key(TABLE_CLUSTER, &[]), row_value(&cluster));
            }
            Dirty::Organisation(id) => put_or_remove(TABLE_ORGANISATIONS, id.0, self.organisations.get(&id), rows),
            Dirty::Venue(id) => {
                let stored = self.venues.get(&id).map(|venue| StoredVenue {
                    organisation: venue.organisation,
                    name: venue.name.clone(),
                    city: venue.city.clone(),
                    country: venue.country.clone(),
                    version: venue.version,
                    seat_map_version: venue.seat_map_version,
                });
                put_or_remove(TABLE_VENUES, id.0, stored.as_ref(), rows);
            }
            Dirty::SeatMap(id, version) => {
                let Some(map) = self.seat_map(id, version) else { return };
                for (number, piece) in codec::encode(&**map).chunks(CHUNK_LEN).enumerate() {
                    let mut value = vec![ROW_VERSION];
                    value.extend_from_slice(piece);
                    rows.put(row_key(TABLE_SEAT_MAPS, &[id.0, u64::from(version), number as u64]), value);
                }
            }
            Dirty::User(id) => {
                let key = row_key(TABLE_USERS, &split_u128(id.0));
                if let Some(user) = self.users.get(&id) {
                    rows.put(key, row_value(user));
                }
            }
            Dirty::Node(id) => put_or_remove(TABLE_NODES, id.0, self.nodes.get(&id), rows),
            Dirty::NodeName(id) => put_or_remove(TABLE_NODE_NAMES, id.0, self.node_names.get(&id), rows),
            Dirty::Placement(id) => put_or_remove(TABLE_PLACEMENTS, u64::from(id.0), self.placements.get(&id), rows),
            Dirty::TimeZone(id) => put_or_remove(TABLE_TIME_ZONES, id.0, self.time_zones.get(&id), rows),
            Dirty::PassKey(id) => put_or_remove(TABLE_PASS_KEYS, u64::from(id), self.pass_keys.get(&id), rows),
            Dirty::SignIn(hash) => {
                let key = row_key(TABLE_SIGN_INS, &split_u128(hash));
                match self.sign_ins.get(&hash) {
                    Some(sign_in) => rows.put(key, row_value(sign_in)),
                    None => rows.remove(key),
                }
            }
            Dirty::Event(id) => put_or_remove(TABLE_EVENTS, id.0, self.events.get(&id), rows),
            Dirty::Showtime(id) => put_or_remove(TABLE_SHOWTIMES, id.0, self.showtimes.get(&id), rows),
            Dirty::Draft(id) => put_or_remove(TABLE_DRAFTS, id.0, self.drafts.get(&id), rows),
            Dirty::AccessibleHours(id) => {
                put_or_remove(TABLE_ACCESSIBLE_HOURS, id.0, self.accessible_hours.get(&id), rows);
            }
            Dirty::Successor(id) => put_or_remove(TABLE_SUCCESSORS, id.0, self.successors.get(&id), rows),
            Dirty::Original(id) => put_or_remove(TABLE_ORIGINALS, id.0, self.originals.get(&id), rows),
            Dirty::Move(id) => put_or_remove(TABLE_MOVES, id.0, self.moves.get(&id), rows),
            Dirty::Settings(id) => put_or_remove(TABLE_SETTINGS, id.0, self.settings.get(&id), rows),
            Dirty::LastBackup => put_or_remove(TABLE_LAST_BACKUP, 0, self.last_backup.as_ref(), rows),
            Dirty::GroupsPlanned => put_or_remove(TABLE_GROUPS_PLANNED, 0, self.groups_planned.as_ref(), rows),
            Dirty::ReservedGroup(id) => {
                put_or_remove(TABLE_RESERVED_GROUPS, u64::from(id.0), self.reserved_groups.get(&id), rows)
            }
            Dirty::Renamed(id) => put_or_remove(TABLE_RENAMED, id.0, self.renamed.get(&id), rows),
            Dirty::Profile(of) => {
                let (table, id) = match of {
                    ProfileOf::Organisation(id) => (TABLE_PROFILES[0], id.0),
                    ProfileOf::Venue(id) => (TABLE_PROFILES[1], id.0),
                    ProfileOf::Event(id) => (TABLE_PROFILES[2], id.0),
                };
                put_or_remove(table, id, self.profiles.get(&of), rows);
            }
        }
    }

    fn is_cluster_row_empty(&self) -> bool {
        self.group_count == 0 && self.keys.is_empty() && self.counters == Counters::default()
    }

    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.state.write_all(rows);
        if !self.is_cluster_row_empty() {
            self.write_row(Dirty::Cluster, rows);
        }
        self.organisations.keys().for_each(|&id| self.write_row(Dirty::Organisation(id), rows));
        for (&id, venue) in &self.venues {
            self.write_row(Dirty::Venue(id), rows);
            self.write_row(Dirty::SeatMap(id, venue.seat_map_version), rows);
        }
        self.seat_maps.keys().for_each(|&(id, version)| self.write_row(Dirty::SeatMap(id, version), rows));
        self.time_zones.keys().for_each(|&id| self.write_row(Dirty::TimeZone(id), rows));
        self.pass_keys.keys().for_each(|&id| self.write_row(Dirty::PassKey(id), rows));
        self.sign_ins.keys().for_each(|&hash| self.write_row(Dirty::SignIn(hash), rows));
        self.users.keys().for_each(|&id| self.write_row(Dirty::User(id), rows));
        self.nodes.keys().for_each(|&id| self.write_row(Dirty::Node(id), rows));
        self.node_names.keys().for_each(|&id| self.write_row(Dirty::NodeName(id), rows));
        self.placements.keys().for_each(|&id| self.write_row(Dirty::Placement(id), rows));
        self.events.keys().for_each(|&id| self.write_row(Dirty::Event(id), rows));
        self.showtimes.keys().for_each(|&id| self.write_row(Dirty::Showtime(id), rows));
        self.drafts.keys().for_each(|&id| self.write_row(Dirty::Draft(id), rows));
        self.accessible_hours.keys().for_each(|&id| self.write_row(Dirty::AccessibleHours(id), rows));
        self.successors.keys().for_each(|&id| self.write_row(Dirty::Successor(id), rows));
        self.originals.keys().for_each(|&id| self.write_row(Dirty::Original(id), rows));
        self.moves.keys().for_each(|&id| self.write_row(Dirty::Move(id), rows));
        self.profiles.keys().for_each(|&of| self.write_row(Dirty::Profile(of), rows));
        self.settings.keys().for_each(|&id| self.write_row(Dirty::Settings(id), rows));
        self.roster.write_all(rows);
        self.rooms.write_all(TABLE_ROOMS, rows);
        self.write_row(Dirty::LastBackup, rows);
        self.write_row(Dirty::GroupsPlanned, rows);
        self.reserved_groups.keys().for_each(|&id| self.write_row(Dirty::ReservedGroup(id), rows));
        self.renamed.keys().for_each(|&id| self.write_row(Dirty::Renamed(id), rows));
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.state.write_dirty(rows);
        self.roster.write_dirty(rows);
        self.rooms.write_dirty(TABLE_ROOMS, rows);
        for dirty in std::mem::take(&mut self.dirty) {
            self.write_row(dirty, rows);
        }
    }

    fn load_row(
        &mut self,
        table: u8,
        row: &Row,
        stored: &mut BTreeMap<VenueId, StoredVenue>,
        pieces: &mut Chunks,
    ) -> Result<(), CorruptRow> {
        match table {
            TABLE_CLUSTER => {
                let [] = row.key_parts()?;
                let cluster: Cluster = row.decode()?;
                self.group_count = cluster.group_count;
                self.keys = cluster.keys;
                self.keys_version = cluster.keys_version;
                self.counters = cluster.counters;
            }
            TABLE_VENUES => {
                let [id] = row.key_parts()?;
                stored.insert(VenueId(id), row.decode()?);
            }
            TABLE_SEAT_MAPS => {
                let [id, version, piece] = row.key_parts()?;
                let version = u32::try_from(version).map_err(|_| row.corrupt("an impossible version"))?;
                let (count, bytes) = pieces.entry((VenueId(id), version)).or_default();
                if piece != *count {
                    return Err(row.corrupt(format!("expected piece {count}")));
                }
                *count += 1;
                bytes.extend_from_slice(row.payload()?);
            }
            TABLE_USERS => {
                let [high, low] = row.key_parts()?;
                self.users.insert(UserId(u128::from(high) << 64 | u128::from(low)), row.decode()?);
            }
            TABLE_NODES => {
                let [id] = row.key_parts()?;
                self.nodes.insert(NodeNumber(id), row.decode()?);
            }
            TABLE_NODE_NAMES => {
                let [id] = row.key_parts()?;
                self.node_names.insert(NodeNumber(id), row.decode()?);
            }
            TABLE_PLACEMENTS => {
                let [id] = row.key_parts()?;
                let id = u32::try_from(id).map_err(|_| row.corrupt("an impossible group"))?;
                self.placements.insert(GroupId(id), row.decode()?);
            }
            TABLE_TIME_ZONES => {
                let [id] = row.key_parts()?;
                self.time_zones.insert(VenueId(id), row.decode()?);
            }
            TABLE_PASS_KEYS => {
                let [id] = row.key_parts()?;
                let id = u8::try_from(id).map_err(|_| row.corrupt("an impossible number"))?;
                self.pass_keys.insert(id, row.decode()?);
            }
            TABLE_SIGN_INS => {
                let [high, low] = row.key_parts()?;
                self.sign_ins.insert(u128::from(high) << 64 | u128::from(low), row.decode()?);
            }
            TABLE_ORGANISATIONS => {
                let [id] = row.key_parts()?;
                self.organisations.insert(OrganisationId(id), row.decode()?);
            }
            TABLE_EVENTS => {
                let [id] = row.key_parts()?;
                self.events.insert(EventId(id), row.decode()?);
            }
            TABLE_SHOWTIMES => {
                let [id] = row.key_parts()?;
                self.showtimes.insert(ShowtimeId(id), row.decode()?);
            }
            TABLE_DRAFTS => {
                let [id] = row.key_parts()?;
                self.drafts.insert(ShowtimeId(id), row.decode()?);
            }
            TABLE_ACCESSIBLE_HOURS => {
                let [id] = row.key_parts()?;
                self.accessible_hours.insert(ShowtimeId(id), row.decode()?);
            }
            TABLE_ORIGINALS => {
                let [id] = row.key_parts()?;
                self.originals.insert(ShowtimeId(id), row.decode()?);
            }
            TABLE_SUCCESSORS => {
                let [id] = row.key_parts()?;
                let successor: ShowtimeId = row.decode()?;
                self.successors.insert(ShowtimeId(id), successor);
                self.replaced.insert((successor, ShowtimeId(id)));
            }
            TABLE_SETTINGS => {
                let [id] = row.key_parts()?;
                self.settings.insert(OrganisationId(id), row.decode()?);
            }
            TABLE_LAST_BACKUP => {
                let [0] = row.key_parts()? else { return Err(row.corrupt("unexpected key for the last backup")) };
                self.last_backup = Some(row.decode()?);
            }
            TABLE_GROUPS_PLANNED => {
                let [0] = row.key_parts()? else {
                    return Err(row.corrupt("unexpected key for the planned group count"));
                };
                self.groups_planned = Some(row.decode()?);
            }
            TABLE_RESERVED_GROUPS => {
                let [id] = row.key_parts()?;
                let id = u32::try_from(id).map_err(|_| row.corrupt("an impossible group"))?;
                self.reserved_groups.insert(GroupId(id), row.decode()?);
            }
            TABLE_RENAMED => {
                let [id] = row.key_parts()?;
                self.renamed.insert(ShowtimeId(id), row.decode()?);
            }
            TABLE_ROOMS => self.rooms.load(row)?,
            _ if crate::identity::roster::has_table(table) => self.roster.load(table, row)?,
            TABLE_MOVES => {
                let [id] = row.key_parts()?;
                self.moves.insert(ShowtimeId(id), row.decode()?);
            }
            _ => {
                let kind = TABLE_PROFILES.iter().position(|known| *known == table);
                let kind = kind.ok_or_else(|| row.corrupt("an unknown table"))?;
                let [id] = row.key_parts()?;
                let of = [
                    ProfileOf::Organisation(OrganisationId(id)),
                    ProfileOf::Venue(VenueId(id)),
                    ProfileOf::Event(EventId(id)),
                ];
                self.profiles.insert(of[kind], row.decode()?);
            }
        }
        Ok(())
    }

    /// Checks every invariant: each referenced record exists, has the right id, and is within the id counters.
    pub(super) fn audit_all(&self) -> Result<(), String> {
        self.state.audit()?;
        self.audit_groups()?;
        self.audit_rooms()?;
        let fail = |what: String| Err(what);
        if self.keys.is_empty() != (self.keys_version == 0) {
            return fail("the token keys do not match their version".into());
        }
        if let Some((id, _)) = self.pass_keys.iter().find(|(id, key)| key.number != **id || **id == 0) {
            return fail(format!("pass key {id} has the wrong number"));
        }
        for (id, record) in &self.organisations {
            if record.organisation != *id || record.version == 0 || id.0 == 0 || id.0 > self.counters.organisation {
                return fail(format!("{id} was never made, or has the wrong id"));
            }
        }
        for (id, venue) in &self.venues {
            if venue.venue != *id
                || venue.version < u64::from(venue.seat_map_version)
                || id.0 == 0
                || id.0 > self.counters.venue
            {
                return fail(format!("{id} was never made, or has the wrong id"));
            }
            if !self.organisations.contains_key(&venue.organisation) {
                return fail(format!("the organisation of {id} is missing"));
            }
        }
        if let Some(id) = self.time_zones.keys().find(|id| !self.venues.contains_key(id)) {
            return fail(format!("there is a time zone of {id}, which is missing"));
        }
        let mut organisations = self.sign_ins.values().filter_map(|sign_in| sign_in.organisation);
        if organisations.any(|organisation| !self.organisations.contains_key(&organisation)) {
            return fail("a sign-in refers to a missing organisation".into());
        }
        for (id, event) in &self.events {
            if event.event != *id || id.0 == 0 || id.0 > self.counters.event || event.version == 0 {
                return fail(format!("{id} was never made, or has the wrong id"));
            }
            if !self.organisations.contains_key(&event.organisation) {
                return fail(format!("the organisation of {id} is missing"));
            }
        }
        let mut of_groups: BTreeMap<u32, usize> = BTreeMap::new();
        for (id, showtime) in &self.showtimes {
            let group = id.group().0;
            let steps = match showtime.state {
                ShowtimeState::Provisioning => 1,
                ShowtimeState::Active => 2,
                ShowtimeState::Archived => 3,
            };
            if showtime.showtime != *id
                || showtime.version < steps
                || id.counter() > self.counters.showtime
                || group == 0
            {
                return fail(format!("{id} was never made, or has the wrong id"));
            }
            if group > self.group_count {
                return fail(format!("there is no group of {id}"));
            }
            let (Some(event), Some(venue)) = (self.events.get(&showtime.event), self.venues.get(&showtime.venue))
            else {
                return fail(format!("the event or the venue of {id} is missing"));
            };
            if [event.organisation, venue.organisation] != [showtime.organisation; 2] {
                return fail(format!("{id}, its event and its venue are of several organisations"));
            }
            if !(1..=venue.seat_map_version).contains(&showtime.seat_map_version) {
                return fail(format!("{id} is for a layout of {} that was never made", showtime.venue));
            }
            let count = of_groups.entry(group).or_insert(0);
            *count += 1;
            if *count > self.state.bounds.group_showtimes_max {
                return fail(format!("{} has more showtimes than a group may have", id.group()));
            }
        }
        let is_provisioning =
            |id| self.showtimes.get(id).is_some_and(|showtime| showtime.state == ShowtimeState::Provisioning);
        if let Some(id) = self.accessible_hours.keys().find(|id| !is_provisioning(id)) {
            return fail(format!("{id} has accessible seating hours but is not provisioning"));
        }
        if let Some((id, _)) =
            self.originals.iter().find(|(id, of)| !is_provisioning(id) || !self.showtimes.contains_key(of))
        {
            return fail(format!("{id} is a copy, but is not provisioning or its original is missing"));
        }
        if let Some(id) = self.moves.keys().find(|id| !self.showtimes.contains_key(id)) {
            return fail(format!("{id} has moved and is missing"));
        }
        if let Some(id) = self.settings.keys().find(|id| !self.organisations.contains_key(id)) {
            return fail(format!("{id} has settings and is missing"));
        }
        if let Some(of) = self.profiles.keys().find(|of| self.require_profile_owner(**of).is_err()) {
            return fail(format!("{of:?} has a profile and is missing"));
        }
        for (old, new) in &self.successors {
            let (Some(record), Some(successor)) = (self.showtimes.get(old), self.showtimes.get(new)) else {
                return fail(format!("{old} or its successor {new} is missing"));
            };
            if record.state != ShowtimeState::Archived || record.venue != successor.venue {
                return fail(format!("{old} was not replaced by {new}"));
            }
        }
        if !self.successors.iter().map(|(old, new)| (*new, *old)).collect::<BTreeSet<_>>().eq(&self.replaced) {
            return fail("the index of replaced showtimes does not match their successors".into());
        }
        for (id, draft) in &self.drafts {
            let group = id.group().0;
            if draft.showtime != *id || draft.version == 0 || id.counter() > self.counters.showtime || group == 0 {
                return fail(format!("the draft {id} was never made, or has the wrong id"));
            }
            if self.showtimes.contains_key(id) || group > self.group_count {
                return fail(format!("the draft {id} is on sale, or there is no group of it"));
            }
            let is_theirs = |event| self.events.get(&event).is_some_and(|it| it.organisation == draft.organisation);
            if !self.organisations.contains_key(&draft.organisation)
                || draft.event.is_some_and(|event| !is_theirs(event))
            {
                return fail(format!("the organisation or the event of the draft {id} is missing"));
            }
            let count = of_groups.entry(group).or_insert(0);
            *count += 1;
            if *count > self.state.bounds.group_showtimes_max {
                return fail(format!("{} has more showtimes and drafts than a group may have", id.group()));
            }
        }
        for (&id, venue) in &self.venues {
            let older = self.seat_maps.range((id, 0)..=(id, u32::MAX)).map(|((_, version), _)| *version);
            if !older.eq(1..venue.seat_map_version) {
                return fail(format!("older layouts of {id} are missing"));
            }
        }
        for (venue, version) in self.seat_maps.keys() {
            if self.venues.get(venue).is_none_or(|venue| *version == 0 || *version >= venue.seat_map_version) {
                return fail(format!("version {version} of the layout of {venue} was never made"));
            }
        }
        for (id, user) in &self.users {
            if user.user != *id || user.version == 0 || self.users_by_email.get(&user.email.to_lowercase()) != Some(id)
            {
                return fail(format!("{id} has the wrong id, or is not found by address"));
            }
            let mut organisations = user.roles.keys().flatten();
            if organisations.any(|organisation| !self.organisations.contains_key(organisation)) {
                return fail(format!("{id} has a role in an organisation that is missing"));
            }
        }
        if self.users_by_email.len() != self.users.len() {
            return fail("two users share an address".into());
        }
        for (id, node) in &self.nodes {
            if node.node != *id || id.0 == 0 || node.version == 0 {
                return fail(format!("{id} has the wrong id"));
            }
        }
        for (id, placement) in &self.placements {
            let is_placed = |voter| self.nodes.get(voter).is_some_and(|node| node.state != NodeState::Removed);
            if placement.group != *id
                || placement.version == 0
                || id.0 > self.last_group()
                || !placement.voters.iter().all(is_placed)
            {
                return fail(format!("{id} has an invalid placement"));
            }
        }
        Ok(())
    }
}
