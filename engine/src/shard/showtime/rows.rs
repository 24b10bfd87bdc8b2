//! Serialises a showtime to storage rows and loads it from them.

use super::{Settings, Showtime};
use crate::bounds::Bounds;
use crate::protocol::validation::{check_prices, check_transfer_terms};
use crate::row::{CorruptRow, Row, RowWriter, row_value};
use crate::shard::layouts::{Layouts, SharedLayout};
use crate::shard::queue::{self, QueueHead};
use crate::storage::schema::{KeyPrefix, Schema, TableDef, read_by_loader, table};
use crate::{AREA_CAPACITY_MAX, AreaCounts, AreaSize, Rules, SeatMap, SeatState, ShowtimeId, Timestamp, codec};
use serde::{Deserialize, Serialize};

/// The tables of a showtime, besides its seat map and its queue.
pub(in crate::shard) const TABLES: Schema<Showtime> = Schema(&[
    SETTINGS,
    PROGRESS,
    table!(0x13, seats),
    table!(0x14, dirty: areas_dirty, value: Showtime::areas_row, load: Showtime::load_areas),
    table!(0x15, dirty: blocks_dirty, value: Showtime::blocks_row, load: Showtime::load_blocks),
    table!(0x16, offers_due),
    table!(0x17, accessible_hours),
    table!(0x18, draw_times),
    table!(0x19, counts_addresses),
    table!(0x1a, session_extensions),
    table!(0x1b, closing),
    table!(0x1c, sized_areas),
    table!(0x1d, earlier_prices),
    table!(0x1e, cancellation),
    table!(0x27, transfer),
    table!(0x2f, tickets_that_held),
    table!(0x72, temporary),
    table!(0x74, created_at_level),
    table!(0x77, round_end),
    table!(0xd8, accessible_until),
]);

/// Settings, prices and the draw secret, which only an organiser's command changes.
pub(in crate::shard) const SETTINGS: TableDef<Showtime> =
    table!(0x10, dirty: settings_dirty, value: Showtime::settings_row, load: read_by_loader);

/// The seat map, split into chunks. Only a correction changes it.
pub(in crate::shard) const SEAT_MAP: TableDef<Showtime> = TableDef {
    id: 0x11,
    write_all: |showtime, _, rows| write_seat_map(showtime.id, &showtime.seat_map, rows),
    write_dirty: |showtime, _, rows| {
        if std::mem::take(&mut showtime.is_new) {
            write_seat_map(showtime.id, &showtime.seat_map, rows);
            // A corrected map can be shorter than the stored one.
            if let stored @ 1.. = std::mem::take(&mut showtime.former_map_chunks) {
                let prefix = KeyPrefix { table: 0x11, showtime: Some(showtime.id.0) };
                (chunk_count(&showtime.seat_map)..stored).for_each(|number| rows.remove(prefix.key(&[number])));
            }
        }
    },
    load: |showtime, _, row| read_by_loader(showtime, row),
};

/// The event hash chain and the queue head, which are small and change often.
pub(in crate::shard) const PROGRESS: TableDef<Showtime> =
    table!(0x12, dirty: progress_dirty, value: Showtime::progress_row, load: Showtime::load_progress);

/// The size of one seat map chunk, in bytes.
const SEAT_MAP_CHUNK_LEN: usize = 32 << 10;

#[derive(Serialize, Deserialize)]
struct Progress {
    chain: [u8; 32],
    updated_at: Timestamp,
    line: QueueHead,
}

impl Showtime {
    pub(in crate::shard) fn set_seat_map(&mut self, shared: SharedLayout) {
        self.former_map_chunks = self.former_map_chunks.max(chunk_count(&self.seat_map));
        self.seat_map = shared.map;
        self.map_digest = shared.digest;
        self.is_new = true;
        self.seats.extend_to(shared.layout);
    }

    fn settings_row(&self) -> Option<Vec<u8>> {
        Some(row_value(&self.settings))
    }

    fn progress_row(&self) -> Option<Vec<u8>> {
        Some(row_value(&Progress { chain: self.chain, updated_at: self.updated_at, line: self.queue.head.clone() }))
    }

    fn areas_row(&self) -> Option<Vec<u8>> {
        Some(row_value(&self.areas))
    }

    fn blocks_row(&self) -> Option<Vec<u8>> {
        Some(row_value(&self.blocks))
    }

    pub(crate) fn write_all(&self, rows: &mut RowWriter) {
        Schema(&[SEAT_MAP]).write_all(self, Some(self.id.0), rows);
        self.write_own(rows);
    }

    /// Writes all rows except the seat map, which showtimes share.
    pub(in crate::shard) fn write_own(&self, rows: &mut RowWriter) {
        TABLES.write_all(self, Some(self.id.0), rows);
        queue::TABLES.write_all(&self.queue, Some(self.id.0), rows);
    }

    pub(crate) fn write_dirty(&mut self, rows: &mut RowWriter) {
        let id = Some(self.id.0);
        self.progress_dirty |= std::mem::take(&mut self.queue.head_dirty);
        Schema(&[SEAT_MAP]).write_dirty(self, id, rows);
        TABLES.write_dirty(self, id, rows);
        queue::TABLES.write_dirty(&mut self.queue, id, rows);
    }
}

fn chunk_count(map: &SeatMap) -> u64 {
    codec::encode(map).len().div_ceil(SEAT_MAP_CHUNK_LEN) as u64
}

pub(in crate::shard) fn write_seat_map(id: ShowtimeId, map: &SeatMap, rows: &mut RowWriter) {
    for (number, piece) in codec::encode(map).chunks(SEAT_MAP_CHUNK_LEN).enumerate() {
        let mut value = vec![crate::row::ROW_VERSION];
        value.extend_from_slice(piece);
        rows.put(KeyPrefix { table: SEAT_MAP.id, showtime: Some(id.0) }.key(&[number as u64]), value);
    }
}

/// A showtime that is being loaded from rows: settings first, then the pieces of its seat map, then the rest.
#[derive(Debug)]
pub(in crate::shard) struct ShowtimeLoader {
    id: ShowtimeId,
    settings: Settings,
    pieces: Vec<u8>,
    piece_count: u64,
}

impl ShowtimeLoader {
    pub(in crate::shard) fn begin(row: &Row) -> Result<(ShowtimeId, Self), CorruptRow> {
        let [id] = row.key_parts()?;
        let id = ShowtimeId(id);
        Ok((id, Self { id, settings: row.decode()?, pieces: Vec::new(), piece_count: 0 }))
    }

    /// Rebuilds a showtime from the sorted rows that [`Showtime::write_own`] wrote.
    pub(in crate::shard) fn from_rows(
        rows: &[Row],
        laid_out: SharedLayout,
        bounds: &Bounds,
    ) -> Result<Showtime, CorruptRow> {
        let (id, Self { settings, .. }) = Self::begin(&rows[0])?;
        let mut showtime = Showtime::empty(id, settings, laid_out, bounds);
        for row in &rows[1..] {
            showtime.load_row(row)?;
        }
        showtime.finish_load().map_err(|reason| rows[0].corrupt(reason))?;
        Ok(showtime)
    }

    pub(in crate::shard) fn add_seat_map_chunk(&mut self, number: u64, row: &Row) -> Result<(), CorruptRow> {
        if number != self.piece_count {
            return Err(row.corrupt(format!("expected piece {}", self.piece_count)));
        }
        self.piece_count += 1;
        self.pieces.extend_from_slice(row.payload()?);
        Ok(())
    }

    /// Builds the showtime with its seat map, all seats available and an empty queue.
    pub(in crate::shard) fn finish(
        self,
        layouts: &mut Layouts,
        rules: Rules,
        bounds: &Bounds,
    ) -> Result<Showtime, String> {
        let laid_out = layouts.load(&self.pieces, rules)?;
        check_prices(&laid_out.map, &self.settings.prices).map_err(|refusal| refusal.to_string())?;
        self.settings.sale.validate().map_err(|refusal| refusal.to_string())?;
        Ok(Showtime::empty(self.id, self.settings, laid_out, bounds))
    }
}

/// The showtime that a row belongs to.
pub(in crate::shard) fn showtime_of(row: &Row) -> Result<ShowtimeId, CorruptRow> {
    let table = row.table()?;
    if !TABLES.contains(table) && !queue::TABLES.contains(table) {
        return Err(row.corrupt("an unknown table"));
    }
    let id = row.key[1..].first_chunk().ok_or_else(|| row.corrupt("the key names no showtime"))?;
    Ok(ShowtimeId(u64::from_be_bytes(*id)))
}

impl Showtime {
    /// Loads a row other than the settings and the seat map.
    pub(in crate::shard) fn load_row(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let id = Some(self.id.0);
        if TABLES.contains(row.table()?) {
            TABLES.load(self, id, row)
        } else {
            queue::TABLES.load(&mut self.queue, id, row)
        }
    }

    fn load_progress(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let progress: Progress = row.decode()?;
        self.chain = progress.chain;
        self.updated_at = progress.updated_at;
        self.queue.head = progress.line;
        Ok(())
    }

    fn load_areas(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let areas: Vec<AreaCounts> = row.decode()?;
        let fits = areas.len() == self.areas.len()
            && areas.iter().all(|area| {
                area.capacity <= AREA_CAPACITY_MAX
                    && area.held.checked_add(area.sold).is_some_and(|taken| taken <= area.capacity)
            });
        if !fits {
            return Err(row.corrupt("the areas do not match the seat map"));
        }
        for (area, layout) in areas.iter().zip(&self.seat_map.areas) {
            let counts = &mut self.seats.counts[usize::from(layout.category.0)];
            counts.resize(layout.capacity, area.capacity);
            counts.move_count(SeatState::Available, SeatState::Held, area.held);
            counts.move_count(SeatState::Available, SeatState::Sold, area.sold);
        }
        self.areas = areas;
        Ok(())
    }

    fn load_blocks(&mut self, row: &Row) -> Result<(), CorruptRow> {
        self.blocks = row.decode()?;
        Ok(())
    }

    /// Checks that all parts were loaded, and rebuilds the derived state.
    pub(in crate::shard) fn finish_load(&mut self) -> Result<(), String> {
        if self.progress_dirty || self.areas_dirty || self.blocks_dirty || !self.seats.is_complete() {
            return Err("parts of the showtime are missing".into());
        }
        self.settings_dirty = false;
        let fits = |(size, counts): (AreaSize, &AreaCounts)| {
            (size.kept_back..=AREA_CAPACITY_MAX).contains(&size.capacity) && size.on_sale() == counts.capacity
        };
        if !self.area_sizes().zip(&self.areas).all(fits) {
            return Err("the areas do not match the seat map".into());
        }
        if self.seats.blocks_in_use() != self.blocks.iter().map(|(&number, block)| (number, block.seats)).collect() {
            return Err("the blocks do not match the blocked seats".into());
        }
        self.check_earlier_prices()?;
        check_transfer_terms(self.transfer.get()).map_err(|refusal| refusal.to_string())?;
        self.queue.finish_load()
    }
}
