//! Saves the directory as rows, and loads it from them.

use super::{Counters, Directory};
use crate::bounds::Bounds;
use crate::row::{CorruptRow, ROW_VERSION, Row, RowWriter, row_value};
use crate::storage::schema::{KeyPrefix, Schema, TableDef, UniqueIds, read_by_loader, table};
use crate::{GroupId, Loader, OrganisationId, SeatMap, TokenKey, VenueId, VenueRecord, codec, group_state};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The tables of the directory, besides those of the group state.
const TABLES: Schema<Directory> = Schema(&[
    table!(0x02, dirty: cluster_dirty, value: Directory::cluster_row, load: Directory::load_cluster),
    VENUES,
    SEAT_MAPS,
    table!(0x10, organisations),
    table!(0x12, events),
    table!(0x13, showtimes),
    table!(0x15, users),
    table!(0x16, nodes),
    table!(0x17, placements),
    table!(0x18, time_zones),
    table!(0x19, pass_keys),
    table!(0x1a, sign_ins),
    table!(0x1b, drafts),
    table!(0x1c, accessible_hours),
    table!(0x1d, successors),
    table!(0x1e, originals),
    table!(0x1f, moves),
    table!(0x20, profiles.organisations),
    table!(0x21, profiles.venues),
    table!(0x22, profiles.events),
    table!(0x23, settings),
    table!(0x24, groups_planned),
    table!(0x25, reserved_groups),
    table!(0x26, renamed),
    table!(0x27, roster.common),
    table!(0x28, roster.teams),
    table!(0x29, roster.audit_log.entries),
    table!(0x2a, roster.audit_log.last),
    table!(0x2b, roster.erasures),
    table!(0x2c, last_backup),
    table!(0x2d, node_names),
    table!(0x2e, expects_continuous_backup),
    table!(0x6c, roster.restore.status),
    table!(0x6d, roster.restore.suspended_keys),
    table!(0x6e, roster.restore.unmatched_payments),
    table!(0x72, rooms),
    table!(0x84, roster.suppressions.bounces),
    table!(0x85, roster.suppressions.unsubscribed),
    table!(0xb0, jobs),
    table!(0xb1, last_job),
    table!(0xc1, tours.all),
    table!(0xc2, tours.last_number),
    table!(0xc3, demand.stated),
    table!(0xc4, demand.draft_places),
    table!(0xd0, roster.key_owners.owners),
    table!(0xd1, roster.key_owners.reviews),
    table!(0xd8, roster.credits.all),
]);

const _: UniqueIds = UniqueIds::NONE.and(&group_state::TABLES).and(&TABLES);

/// Venues without their layouts.
const VENUES: TableDef<Directory> = TableDef {
    id: 0x11,
    write_all: |directory, prefix, rows| {
        directory.venues.keys().for_each(|&id| directory.write_venue(id, prefix, rows))
    },
    write_dirty: |directory, prefix, rows| {
        while let Some(id) = directory.dirty_venues.pop_first() {
            directory.write_venue(id, prefix, rows);
        }
    },
    load: |directory, _, row| read_by_loader(directory, row),
};

/// Venue layouts by version, split into chunks.
const SEAT_MAPS: TableDef<Directory> = TableDef {
    id: 0x14,
    write_all: |directory, prefix, rows| {
        let current = directory.venues.iter().map(|(&id, venue)| (id, venue.seat_map_version));
        current.chain(directory.seat_maps.keys().copied()).for_each(|key| directory.write_seat_map(key, prefix, rows));
    },
    write_dirty: |directory, prefix, rows| {
        while let Some(key) = directory.dirty_seat_maps.pop_first() {
            directory.write_seat_map(key, prefix, rows);
        }
    },
    load: |directory, _, row| read_by_loader(directory, row),
};

/// The size of one layout chunk, in bytes.
const CHUNK_LEN: usize = 32 << 10;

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

    fn load_row(&mut self, table: u8, row: &Row) -> Result<(), CorruptRow> {
        if table == VENUES.id {
            let [id] = row.key_parts()?;
            self.stored.insert(VenueId(id), row.decode()?);
        } else if table == SEAT_MAPS.id {
            let [id, version, piece] = row.key_parts()?;
            let version = u32::try_from(version).map_err(|_| row.corrupt("an impossible version"))?;
            let (count, bytes) = self.pieces.entry((VenueId(id), version)).or_default();
            if piece != *count {
                return Err(row.corrupt(format!("expected piece {count}")));
            }
            *count += 1;
            bytes.extend_from_slice(row.payload()?);
        } else {
            TABLES.load(&mut self.directory, None, row)?;
        }
        Ok(())
    }
}

impl Loader<Directory> for DirectoryLoader {
    fn take(&mut self, row: Row) -> Result<(), CorruptRow> {
        if self.last_key.as_ref() >= Some(&row.key) {
            return Err(row.corrupt("the rows are out of order"));
        }
        let table = row.table()?;
        if !self.directory.state.load_row(table, &row)? {
            self.load_row(table, &row)?;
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
        directory.replaced = directory.successors.iter().map(|(&old, &new)| (new, old)).collect();
        directory.roster.finish_load();
        directory.tours.finish_load();
        directory.state.finish_load()?;
        directory.audit_all().map_err(whole)?;
        directory.build_index();
        Ok(directory)
    }
}

impl Directory {
    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        group_state::TABLES.write_all(&self.state, None, rows);
        TABLES.write_all(self, None, rows);
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        group_state::TABLES.write_dirty(&mut self.state, None, rows);
        TABLES.write_dirty(self, None, rows);
    }

    fn cluster_row(&self) -> Option<Vec<u8>> {
        let Self { group_count, keys_version, counters, .. } = *self;
        let is_empty = group_count == 0 && self.keys.is_empty() && counters == Counters::default();
        (!is_empty).then(|| row_value(&Cluster { group_count, keys: self.keys.clone(), keys_version, counters }))
    }

    fn load_cluster(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let cluster: Cluster = row.decode()?;
        self.group_count = cluster.group_count;
        self.keys = cluster.keys;
        self.keys_version = cluster.keys_version;
        self.counters = cluster.counters;
        Ok(())
    }

    fn write_venue(&self, id: VenueId, prefix: KeyPrefix, rows: &mut RowWriter) {
        let stored = self.venues.get(&id).map(|venue| StoredVenue {
            organisation: venue.organisation,
            name: venue.name.clone(),
            city: venue.city.clone(),
            country: venue.country.clone(),
            version: venue.version,
            seat_map_version: venue.seat_map_version,
        });
        rows.set(prefix.key(&[id.0]), stored.as_ref().map(row_value));
    }

    fn write_seat_map(&self, (id, version): (VenueId, u32), prefix: KeyPrefix, rows: &mut RowWriter) {
        let Some(map) = self.seat_map(id, version) else { return };
        for (number, piece) in codec::encode(&**map).chunks(CHUNK_LEN).enumerate() {
            let mut value = vec![ROW_VERSION];
            value.extend_from_slice(piece);
            rows.put(prefix.key(&[id.0, u64::from(version), number as u64]), value);
        }
    }
}
