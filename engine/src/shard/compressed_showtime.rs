//! In-memory compression of showtimes that have been idle for a long time.

use super::layouts::{MapDigest, SharedLayout};
use super::seat_state::layout::Layout;
use super::showtime::rows::{ShowtimeLoader, write_seat_map};
use super::showtime::{Addresses, Buyer, Showtime};
use super::waitlist_index::BuyerEntry;
use crate::bounds::Bounds;
use crate::row::{Row, RowWriter};
use crate::storage::compression::{compress, decompress};
use crate::storage::memory::vec_bytes;
use crate::{OrderId, QueueState, Rules, SeatMap, ShowtimeId, Timestamp, UserId, codec};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

/// The number of bytes compressed per step, which takes about half a millisecond.
const CHUNK_LEN: usize = 32 << 10;
/// A showtime with more tickets, orders and waitlist entries than this is not compressed, because decompressing it would
/// stall its group. Only its queue is packed.
const RECORDS_MAX: u64 = 200_000;

/// A compressed showtime. Its orders stay in the shard's tables, which are compressed separately.
#[derive(Debug)]
pub(super) struct CompressedShowtime {
    /// The rows and derived state, in chunks that are compressed one at a time from the start.
    pieces: Vec<Box<[u8]>>,
    compressed: usize,
    /// The total length of the pieces.
    pieces_len: usize,
    /// Sorted hashes of all users with a ticket, an order or a waitlist entry, so that a search for a buyer decompresses
    /// few showtimes.
    user_hashes: Box<[u32]>,
    seat_map: Arc<SeatMap>,
    pub(super) map_digest: MapDigest,
    pub(super) seat_count: usize,
    pub(super) is_closed: bool,
    /// The rules in force when the showtime was compressed. Raising the level past 3 does not update them.
    rules: Rules,
    /// The decompressed showtime, cached on first read.
    copy: OnceLock<Box<Showtime>>,
    /// Whether the cached copy was read since the last compression pass.
    is_read: AtomicBool,
}

#[derive(Serialize, Deserialize)]
struct CompressedBuyer {
    user: UserId,
    taken: u32,
    orders: Vec<OrderId>,
}

/// The showtime's state that is derived from the shard's tables.
#[derive(Serialize, Deserialize)]
struct Derived {
    buyers: Vec<CompressedBuyer>,
    addresses: Addresses,
    is_former_sale: bool,
    waitlist: BTreeMap<UserId, BuyerEntry>,
    step_due: Option<Timestamp>,
}

fn user_hash(user: UserId) -> u32 {
    (0..4).fold(0, |mark, part| mark ^ (user.0 >> (32 * part)) as u32)
}

fn put(part: &[u8], bytes: &mut Vec<u8>) {
    bytes.extend_from_slice(&(part.len() as u32).to_le_bytes());
    bytes.extend_from_slice(part);
}

fn take<'a>(bytes: &mut &'a [u8]) -> Option<&'a [u8]> {
    let (len, rest) = bytes.split_first_chunk()?;
    let (part, rest) = rest.split_at(u32::from_le_bytes(*len) as usize);
    *bytes = rest;
    Some(part)
}

impl Showtime {
    /// Whether the showtime is unchanged since `before`, has nothing pending, and is small enough to compress.
    pub(super) fn can_compress(&self, before: Timestamp) -> bool {
        let is_ahead = matches!(self.queue.head.state, QueueState::Scheduled | QueueState::Prequeue);
        // The lists of openings and of beacons skip compressed showtimes.
        let is_listed = is_ahead && (self.sale().opens_at.is_some() || self.sale().beacon.is_some());
        self.updated_at <= before
            && !is_listed
            && self.live_holds == 0
            // A round's holds and orders belong to its dates, so decompression cannot recount them.
            && !self.queue.has_holders()
            && self.queue.winner_places.is_empty()
            && self.lottery_due.is_none()
            && self.queue.head.joined + (self.orders.len() + self.waitlist.len()) as u64 <= RECORDS_MAX
    }
}

impl CompressedShowtime {
    /// Serialises a showtime that [can be compressed](Showtime::can_compress) and has no unwritten changes.
    pub(super) fn of(showtime: &Showtime, rules: Rules) -> Self {
        let mut buyers: Vec<_> = showtime
            .buyers
            .iter()
            .map(|(&user, it)| CompressedBuyer { user, taken: it.taken, orders: it.orders.to_vec() })
            .collect();
        // Ascending numbers compress better.
        buyers.sort_unstable_by_key(|buyer| buyer.orders.first().copied());
        let waitlist = showtime.waitlist.by_user.clone();
        let others = showtime.buyers.keys().chain(waitlist.keys()).copied();
        let mut user_hashes: Vec<u32> = showtime.queue.owners().chain(others).map(user_hash).collect();
        user_hashes.sort_unstable();
        user_hashes.dedup();
        let mut bytes = Vec::new();
        let mut rows = RowWriter::default();
        let derived = Derived {
            buyers,
            addresses: showtime.addresses.clone(),
            is_former_sale: showtime.is_former_sale,
            waitlist,
            step_due: showtime.step_due,
        };
        put(&codec::encode(&derived), &mut bytes);
        showtime.write_own(&mut rows);
        rows.into_rows().iter().flat_map(|row| [&row.key, &row.value]).for_each(|part| put(part, &mut bytes));
        Self {
            pieces: bytes.chunks(CHUNK_LEN).map(Box::from).collect(),
            compressed: 0,
            pieces_len: bytes.len(),
            user_hashes: user_hashes.as_slice().into(),
            seat_map: Arc::clone(&showtime.seat_map),
            map_digest: showtime.map_digest,
            seat_count: showtime.seats.len(),
            is_closed: showtime.queue.head.state == QueueState::Closed,
            rules,
            copy: OnceLock::new(),
            is_read: AtomicBool::new(false),
        }
    }

    /// Compresses the next chunk. Returns `false` if none was left.
    pub(super) fn compress(&mut self) -> bool {
        let Some(piece) = self.pieces.get_mut(self.compressed) else { return false };
        self.pieces_len -= piece.len();
        *piece = compress(piece);
        self.pieces_len += piece.len();
        self.compressed += 1;
        true
    }

    /// Estimates the heap, without the shared seat map and a copy that a read has cached.
    pub(super) fn memory_bytes(&self) -> usize {
        size_of::<Self>() + vec_bytes(&self.pieces) + self.pieces_len + size_of_val(&*self.user_hashes)
    }

    /// Evicts the decompressed copy unless it was read since the last call. Returns whether the copy was evicted.
    pub(super) fn drop_unread(&mut self) -> bool {
        !std::mem::take(self.is_read.get_mut()) && self.copy.take().is_some()
    }

    /// Whether this buyer may have a ticket, an order or a waitlist entry here.
    pub(super) fn may_contain_user(&self, user: UserId) -> bool {
        self.user_hashes.binary_search(&user_hash(user)).is_ok()
    }

    pub(super) fn has_cached_copy(&self) -> bool {
        self.copy.get().is_some()
    }

    /// Returns the showtime for reading, decompressing and caching it if necessary.
    #[cold]
    pub(super) fn get(&self, bounds: &Bounds) -> &Showtime {
        self.is_read.store(true, Ordering::Relaxed);
        self.copy.get_or_init(|| self.rebuild_showtime(bounds))
    }

    /// Returns an owned, decompressed showtime for modification.
    #[cold]
    pub(super) fn take_decompressed(&mut self, bounds: &Bounds) -> Box<Showtime> {
        self.copy.take().unwrap_or_else(|| self.rebuild_showtime(bounds))
    }

    pub(super) fn write_all(&self, id: ShowtimeId, rows: &mut RowWriter) {
        write_seat_map(id, &self.seat_map, rows);
        self.content().1.into_iter().for_each(|row| rows.put(row.key, row.value));
    }

    fn content(&self) -> (Derived, Vec<Row>) {
        let (compressed, plain) = self.pieces.split_at(self.compressed);
        let pieces: Vec<_> =
            compressed.iter().map(|it| decompress(it)).chain(plain.iter().map(|it| it.to_vec())).collect();
        let bytes = pieces.concat();
        let rest = &mut bytes.as_slice();
        let derived = take(rest).and_then(|bytes| codec::decode(bytes).ok()).expect("this process compressed the data");
        let rows = std::iter::from_fn(|| Some(Row { key: take(rest)?.to_vec(), value: take(rest)?.to_vec() }));
        (derived, rows.collect())
    }

    fn rebuild_showtime(&self, bounds: &Bounds) -> Box<Showtime> {
        let (Derived { buyers, addresses, is_former_sale, waitlist, step_due }, rows) = self.content();
        let layout = Arc::new(Layout::new(&self.seat_map, self.rules.seats_by_place));
        let laid_out = SharedLayout { digest: self.map_digest, map: Arc::clone(&self.seat_map), layout };
        let mut showtime = Box::new(
            ShowtimeLoader::from_rows(&rows, laid_out, bounds).expect("the rows were written from a valid showtime"),
        );
        showtime.queue.set_rules(self.rules);
        showtime.orders = buyers.iter().flat_map(|buyer| &buyer.orders).map(|order| order.counter()).collect();
        showtime.orders.sort_unstable();
        let buyer = |CompressedBuyer { user, taken, orders }| {
            (user, Buyer { taken, orders: orders.into(), ..Buyer::default() })
        };
        showtime.buyers.extend(buyers.into_iter().map(buyer));
        showtime.addresses = addresses;
        showtime.is_former_sale = is_former_sale;
        waitlist.into_iter().for_each(|(user, entry)| showtime.waitlist.insert(user, entry));
        showtime.step_due = step_due;
        showtime
    }
}
