//! Serialises a showtime to storage rows and loads it from them.

use super::{Settings, Showtime};
use crate::bounds::Bounds;
use crate::row::{CorruptRow, Row, RowWriter, row_key, row_value};
use crate::shard::commands::create_showtime::check_prices;
use crate::shard::commands::transfers::check_terms;
use crate::shard::layouts::{Layouts, SharedLayout};
use crate::shard::queue::{QueueHead, QueueTables};
use crate::{AREA_CAPACITY_MAX, AreaCounts, AreaSize, Rules, SeatMap, SeatState, ShowtimeId, Timestamp, codec};
use serde::{Deserialize, Serialize};

/// Settings, prices and the draw secret, which only an organiser's command changes.
pub(in crate::shard) const TABLE_SETTINGS: u8 = 0x10;
/// The seat map, split into chunks.
pub(in crate::shard) const TABLE_SEAT_MAP: u8 = 0x11;
/// The event hash chain and the queue head, which are small and change often.
pub(in crate::shard) const TABLE_PROGRESS: u8 = 0x12;
/// Pages of seats.
const TABLE_SEATS: u8 = 0x13;
/// Areas.
const TABLE_AREAS: u8 = 0x14;
/// Blocks.
const TABLE_BLOCKS: u8 = 0x15;
/// When the next waitlist offers are due. Present only if one step could not offer all free seats.
const TABLE_OFFERS: u8 = 0x16;
/// How many hours before the show wheelchair spaces and companion seats go on general sale. Present only if set.
const TABLE_ACCESSIBLE: u8 = 0x17;
/// When the draw closed, and whether it was moved.
const TABLE_DRAW_TIMES: u8 = 0x18;
/// Whether the per-buyer seat limit also applies to each email address.
const TABLE_ADDRESSES: u8 = 0x19;
/// Pages of session extensions.
const TABLE_EXTENDED: u8 = 0x1a;
/// The state recorded when the queue was closed.
const TABLE_CLOSING: u8 = 0x1b;
/// Area sizes that override the seat map.
const TABLE_AREA_SIZES: u8 = 0x1c;
/// The prices before each change.
const TABLE_EARLIER_PRICES: u8 = 0x1d;
/// The showtime's cancellation.
const TABLE_CANCELLATION: u8 = 0x1e;
/// Pages of tickets.
pub(in crate::shard) const TABLE_TICKETS: u8 = 0x20;
/// Pages of segments.
const TABLE_SEGMENTS: u8 = 0x21;

/// Pages of Merkle roots, one root per page of entrants.
const TABLE_ROOTS: u8 = 0x22;
/// The call history, for queues that opened after the group began to record it.
const TABLE_CALLS: u8 = 0x23;

/// Gateways' presence reports, and the number of returns after a missed call.
const TABLE_ATTENDANCE: u8 = 0x24;
/// Pages of the last-seen times of called and admitted buyers.
const TABLE_LAST_SEEN: u8 = 0x25;
/// Pages of buyers who came back after a missed call.
const TABLE_RETURNED: u8 = 0x26;
/// How long orders wait for a bank transfer.
const TABLE_TRANSFER: u8 = 0x27;
/// Pages of the queue tickets that ever had a hold.
const TABLE_TICKETS_THAT_HELD: u8 = 0x2f;
/// The idle timeout and purge deadline of a temporary showtime.
const TABLE_TEMPORARY: u8 = 0x72;

/// The queue's tables.
const QUEUE_TABLES: QueueTables = QueueTables {
    tickets: TABLE_TICKETS,
    segments: TABLE_SEGMENTS,
    roots: TABLE_ROOTS,
    calls: TABLE_CALLS,
    attendance: TABLE_ATTENDANCE,
    heard: TABLE_LAST_SEEN,
    returned: TABLE_RETURNED,
};

/// The size of one seat map chunk, in bytes.
const SEAT_MAP_CHUNK_LEN: usize = 32 << 10;

#[derive(Serialize, Deserialize)]
struct Progress {
    chain: [u8; 32],
    updated_at: Timestamp,
    line: QueueHead,
}

impl Showtime {
    fn progress(&self) -> Vec<u8> {
        let (chain, updated_at) = (self.chain, self.updated_at);
        row_value(&Progress { chain, updated_at, line: self.queue.head.clone() })
    }

    pub(crate) fn write_all(&self, rows: &mut RowWriter) {
        write_seat_map(self.id, &self.seat_map, rows);
        self.write_own(rows);
    }

    /// Writes all rows except the seat map, which showtimes share.
    pub(in crate::shard) fn write_own(&self, rows: &mut RowWriter) {
        let id = self.id.0;
        rows.put(row_key(TABLE_SETTINGS, &[id]), row_value(&self.settings));
        rows.put(row_key(TABLE_PROGRESS, &[id]), self.progress());
        self.seats.write_all(TABLE_SEATS, id, rows);
        rows.put(row_key(TABLE_AREAS, &[id]), row_value(&self.areas));
        rows.put(row_key(TABLE_BLOCKS, &[id]), row_value(&self.blocks));
        self.offers_due.write_all(TABLE_OFFERS, id, rows);
        self.accessible_hours.write_all(TABLE_ACCESSIBLE, id, rows);
        self.draw_times.write_all(TABLE_DRAW_TIMES, id, rows);
        self.counts_addresses.write_all(TABLE_ADDRESSES, id, rows);
        self.closing.write_all(TABLE_CLOSING, id, rows);
        self.sized_areas.write_all(TABLE_AREA_SIZES, id, rows);
        self.earlier_prices.write_all(TABLE_EARLIER_PRICES, id, rows);
        self.cancellation.write_all(TABLE_CANCELLATION, id, rows);
        self.transfer.write_all(TABLE_TRANSFER, id, rows);
        self.temporary.write_all(TABLE_TEMPORARY, id, rows);
        self.session_extensions.write_all(TABLE_EXTENDED, &[id], rows);
        self.tickets_that_held.write_all(TABLE_TICKETS_THAT_HELD, &[id], rows);
        self.queue.write_all(QUEUE_TABLES, id, rows);
    }

    pub(crate) fn write_dirty(&mut self, rows: &mut RowWriter) {
        let id = self.id.0;
        if std::mem::take(&mut self.is_new) {
            write_seat_map(self.id, &self.seat_map, rows);
        }
        if std::mem::take(&mut self.settings_dirty) {
            rows.put(row_key(TABLE_SETTINGS, &[id]), row_value(&self.settings));
        }
        if std::mem::take(&mut self.progress_dirty) | std::mem::take(&mut self.queue.head_dirty) {
            rows.put(row_key(TABLE_PROGRESS, &[id]), self.progress());
        }
        self.seats.write_dirty(TABLE_SEATS, id, rows);
        if std::mem::take(&mut self.areas_dirty) {
            rows.put(row_key(TABLE_AREAS, &[id]), row_value(&self.areas));
        }
        if std::mem::take(&mut self.blocks_dirty) {
            rows.put(row_key(TABLE_BLOCKS, &[id]), row_value(&self.blocks));
        }
        self.offers_due.write_dirty(TABLE_OFFERS, id, rows);
        self.accessible_hours.write_dirty(TABLE_ACCESSIBLE, id, rows);
        self.draw_times.write_dirty(TABLE_DRAW_TIMES, id, rows);
        self.counts_addresses.write_dirty(TABLE_ADDRESSES, id, rows);
        self.closing.write_dirty(TABLE_CLOSING, id, rows);
        self.sized_areas.write_dirty(TABLE_AREA_SIZES, id, rows);
        self.earlier_prices.write_dirty(TABLE_EARLIER_PRICES, id, rows);
        self.cancellation.write_dirty(TABLE_CANCELLATION, id, rows);
        self.transfer.write_dirty(TABLE_TRANSFER, id, rows);
        self.temporary.write_dirty(TABLE_TEMPORARY, id, rows);
        self.session_extensions.write_dirty(TABLE_EXTENDED, &[id], rows);
        self.tickets_that_held.write_dirty(TABLE_TICKETS_THAT_HELD, &[id], rows);
        self.queue.write_dirty(QUEUE_TABLES, id, rows);
    }
}

pub(in crate::shard) fn write_seat_map(id: ShowtimeId, map: &SeatMap, rows: &mut RowWriter) {
    for (number, piece) in codec::encode(map).chunks(SEAT_MAP_CHUNK_LEN).enumerate() {
        let mut value = vec![crate::row::ROW_VERSION];
        value.extend_from_slice(piece);
        rows.put(row_key(TABLE_SEAT_MAP, &[id.0, number as u64]), value);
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
            let table = row.table()?;
            showtime.load_row(table, parse_key(table, row)?.1, row)?;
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

/// The showtime and the page of a row. Tables with one row per showtime have page 0.
pub(in crate::shard) fn parse_key(table: u8, row: &Row) -> Result<(ShowtimeId, u64), CorruptRow> {
    let (id, page) = match table {
        TABLE_PROGRESS | TABLE_AREAS | TABLE_BLOCKS | TABLE_OFFERS | TABLE_ACCESSIBLE | TABLE_DRAW_TIMES
        | TABLE_ADDRESSES | TABLE_CLOSING | TABLE_AREA_SIZES | TABLE_EARLIER_PRICES | TABLE_CANCELLATION
        | TABLE_TRANSFER | TABLE_CALLS | TABLE_ATTENDANCE | TABLE_TEMPORARY => (row.key_parts::<1>()?[0], 0),
        TABLE_SEATS
        | TABLE_EXTENDED
        | TABLE_TICKETS
        | TABLE_SEGMENTS
        | TABLE_ROOTS
        | TABLE_LAST_SEEN
        | TABLE_RETURNED
        | TABLE_TICKETS_THAT_HELD => row.key_parts::<2>()?.into(),
        _ => return Err(row.corrupt("an unknown table")),
    };
    Ok((ShowtimeId(id), page))
}

impl Showtime {
    /// Loads a row other than the settings and seat map. The caller has parsed its key.
    pub(in crate::shard) fn load_row(&mut self, table: u8, page: u64, row: &Row) -> Result<(), CorruptRow> {
        match table {
            TABLE_PROGRESS => {
                let progress: Progress = row.decode()?;
                self.chain = progress.chain;
                self.updated_at = progress.updated_at;
                self.queue.head = progress.line;
                self.progress_dirty = false;
            }
            TABLE_SEATS => self.seats.load_page(page, row)?,
            TABLE_AREAS => {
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
                self.areas_dirty = false;
            }
            TABLE_BLOCKS => {
                self.blocks = row.decode()?;
                self.blocks_dirty = false;
            }
            TABLE_OFFERS => self.offers_due.load(row)?,
            TABLE_ACCESSIBLE => self.accessible_hours.load(row)?,
            TABLE_DRAW_TIMES => self.draw_times.load(row)?,
            TABLE_ADDRESSES => self.counts_addresses.load(row)?,
            TABLE_CLOSING => self.closing.load(row)?,
            TABLE_AREA_SIZES => self.sized_areas.load(row)?,
            TABLE_EARLIER_PRICES => self.earlier_prices.load(row)?,
            TABLE_CANCELLATION => self.cancellation.load(row)?,
            TABLE_TRANSFER => self.transfer.load(row)?,
            TABLE_TEMPORARY => self.temporary.load(row)?,
            TABLE_TICKETS_THAT_HELD => self.tickets_that_held.load_page(page, row)?,
            TABLE_EXTENDED => self.session_extensions.load_page(page, row)?,
            TABLE_TICKETS => self.queue.load_tickets(page, row)?,
            TABLE_SEGMENTS => self.queue.load_segments(page, row)?,
            TABLE_ROOTS => self.queue.load_roots(page, row)?,
            TABLE_CALLS => self.queue.load_calls(row)?,
            TABLE_ATTENDANCE => self.queue.load_attendance(row)?,
            TABLE_LAST_SEEN => self.queue.load_last_seen(page, row)?,
            TABLE_RETURNED => self.queue.load_returned_tickets(page, row)?,
            _ => return Err(row.corrupt("an unknown table")),
        }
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
        check_terms(self.transfer.get()).map_err(|refusal| refusal.to_string())?;
        self.queue.finish_load()
    }
}
