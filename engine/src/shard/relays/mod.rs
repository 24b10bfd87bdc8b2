//! What relays keep in a group: `leases` of sinks, `parking` for what they could not deliver, and the logs of their `tries`.

mod leases;
mod dead_letters;
mod attempts;

use super::Shard;
use crate::group_state::check_text;
use crate::row::{CorruptRow, Row, RowWriter};
use crate::stored_map::StoredMap;
use crate::{Refusal, SAID_LEN_MAX, Try};
use leases::Leased;
use dead_letters::Parking;

const TABLE_LEASES: u8 = 0x42;
const TABLE_LANES: u8 = 0x43;
const TABLE_PARCELS: u8 = 0x44;
const TABLE_TRIES: u8 = 0x45;
pub(super) const TABLES: std::ops::RangeInclusive<u8> = TABLE_LEASES..=TABLE_TRIES;

/// All of it. A sink has a number here, with which the keys of its rows begin.
#[derive(Debug, Default)]
pub(super) struct Relays {
    leases: StoredMap<1, Leased>,
    parking: Parking,
    /// By sink and receiver, the oldest first.
    tries: StoredMap<2, Vec<Try>>,
}

impl Relays {
    /// The number of a sink that was leased at least once.
    fn number(&self, sink: &str) -> Option<u64> {
        self.leases.iter().find(|(_, leased)| leased.sink == sink).map(|([number], _)| *number)
    }

    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.leases.write_all(TABLE_LEASES, rows);
        self.parking.lanes.write_all(TABLE_LANES, rows);
        self.parking.parcels.write_all(TABLE_PARCELS, rows);
        self.tries.write_all(TABLE_TRIES, rows);
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.leases.write_dirty(TABLE_LEASES, rows);
        self.parking.lanes.write_dirty(TABLE_LANES, rows);
        self.parking.parcels.write_dirty(TABLE_PARCELS, rows);
        self.tries.write_dirty(TABLE_TRIES, rows);
    }

    pub(super) fn load(&mut self, table: u8, row: &Row) -> Result<(), CorruptRow> {
        match table {
            TABLE_LEASES => self.leases.load(row),
            TABLE_LANES => self.parking.lanes.load(row),
            TABLE_PARCELS => self.parking.parcels.load(row),
            _ => self.tries.load(row),
        }
    }

    pub(super) fn finish_load(&mut self) {
        self.parking.finish_load();
    }
}

impl Shard {
    /// Checks that all that relays keep belongs to a sink, and recounts it.
    pub(super) fn audit_relays(&self) -> Result<(), String> {
        let Relays { leases, parking, tries } = &self.relays;
        for (&[number], leased) in leases.iter() {
            if !self.state.journal.sinks.contains_key(&leased.sink) || self.relays.number(&leased.sink) != Some(number)
            {
                return Err(format!("lease {number} has no sink of its own"));
            }
        }
        let mut numbers = parking.lanes.keys().map(|key| key[0]).chain(tries.keys().map(|key| key[0]));
        if let Some(number) = numbers.find(|number| !leases.contains_key(&[*number])) {
            return Err(format!("there is no lease {number}"));
        }
        parking.audit()
    }
}

/// Refuses words of a receiver that are too long.
pub(super) fn check_said(field: &str, said: &str) -> Result<(), Refusal> {
    check_text(field, said, 0, SAID_LEN_MAX)
}

/// Refuses a command with too many parcels.
fn check_count(field: &str, count: usize) -> Result<(), Refusal> {
    match crate::PARCELS_PER_COMMAND_MAX {
        max if count > max => Err(Refusal::out_of_bounds(field, format!("{count} are more than {max}"))),
        _ => Ok(()),
    }
}

/// The bytes of something as it is stored.
fn len_of(value: &impl serde::Serialize) -> usize {
    crate::codec::encode(value).len()
}
