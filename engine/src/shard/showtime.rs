//! The state of one showtime on sale: settings, seats, queue and buyers.

use super::address_limit::Addresses;
use super::closing::Closing;
use super::commands::cancel_showtime::CancellationProgress;
use super::commands::transfers::check_terms;
use super::layouts::{Layouts, MapDigest, SharedLayout};
use super::optional_field::OptionalField;
use super::queue::{Queue, QueueHead, QueueTables, TicketStanding};
use super::seating::{BlockId, Seats};
use super::waitlist::Waitlist;
use crate::bounds::Bounds;
use crate::row::{CorruptRow, Row, RowWriter, row_key, row_value};
use crate::table::Table;
use crate::{
    AREA_CAPACITY_MAX, AreaCounts, AreaId, AreaSize, CategoryCounts, CreateShowtime, DrawBundle, DrawTimes,
    EarlierPrices, HoldId, Method, Millis, Money, MovedOpening, OrderId, OrganisationId, Places, Rules, Sale, SeatId,
    SeatMap, SeatState, ShowtimeId, Timestamp, TransferTerms, UserId, codec,
};
use foldhash::quality::FixedState;
use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use smallvec::SmallVec;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Settings, prices and the draw secret, which only an organiser's command changes.
pub(super) const TABLE_SETTINGS: u8 = 0x10;
/// The seat map in pieces.
pub(super) const TABLE_SEAT_MAP: u8 = 0x11;
/// The event hash chain and the queue head, which are small and change often.
pub(super) const TABLE_PROGRESS: u8 = 0x12;
/// Pages of seats.
pub(super) const TABLE_SEATS: u8 = 0x13;
/// Areas.
pub(super) const TABLE_AREAS: u8 = 0x14;
/// Blocks.
pub(super) const TABLE_BLOCKS: u8 = 0x15;
/// When the next waitlist offers are due. Present only if one step could not offer all free seats.
pub(super) const TABLE_OFFERS: u8 = 0x16;
/// How many hours before the show wheelchair spaces and companion seats go on general sale. Present only if set.
pub(super) const TABLE_ACCESSIBLE: u8 = 0x17;
/// When the draw closed, and whether it was moved.
pub(super) const TABLE_DRAW_TIMES: u8 = 0x18;
/// Whether the per-buyer seat limit also applies to each email address.
pub(super) const TABLE_ADDRESSES: u8 = 0x19;
/// Pages of session extensions.
pub(super) const TABLE_EXTENDED: u8 = 0x1a;
/// The state recorded when the queue was closed.
pub(super) const TABLE_CLOSING: u8 = 0x1b;
/// Area sizes that override the seat map.
pub(super) const TABLE_AREA_SIZES: u8 = 0x1c;
/// The prices before each change.
pub(super) const TABLE_EARLIER_PRICES: u8 = 0x1d;
/// The showtime's cancellation.
pub(super) const TABLE_CANCELLATION: u8 = 0x1e;
/// Pages of tickets.
pub(super) const TABLE_TICKETS: u8 = 0x20;
/// Pages of segments.
pub(super) const TABLE_SEGMENTS: u8 = 0x21;

/// Pages of Merkle roots, one root per page of entrants.
pub(super) const TABLE_ROOTS: u8 = 0x22;
/// The call history, for queues that opened after the group began to record it.
pub(super) const TABLE_CALLS: u8 = 0x23;

/// Gateways' presence reports, and the number of returns after a missed call.
pub(super) const TABLE_ATTENDANCE: u8 = 0x24;
/// Pages of the last-seen times of called and admitted buyers.
pub(super) const TABLE_HEARD: u8 = 0x25;
/// Pages of buyers who came back after a missed call.
pub(super) const TABLE_RETURNED: u8 = 0x26;
/// How long orders wait for a bank transfer.
pub(super) const TABLE_TRANSFER: u8 = 0x27;
/// Pages of the queue tickets that ever had a hold.
pub(super) const TABLE_CHOSE: u8 = 0x2f;

/// The queue's tables.
const QUEUE_TABLES: QueueTables = QueueTables {
    tickets: TABLE_TICKETS,
    segments: TABLE_SEGMENTS,
    roots: TABLE_ROOTS,
    calls: TABLE_CALLS,
    attendance: TABLE_ATTENDANCE,
    heard: TABLE_HEARD,
    returned: TABLE_RETURNED,
};

/// Bytes of one piece of a seat map.
const SEAT_MAP_PIECE_LEN: usize = 32 << 10;

/// One buyer's holds and orders in the showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Buyer {
    /// Seats and places held and bought.
    pub(crate) taken: u32,
    /// Live holds, in order.
    pub(crate) holds: BuyerHolds,
    /// Orders, oldest first.
    pub(crate) orders: SmallVec<[OrderId; 2]>,
}

/// Live holds of one buyer, in order. Nearly all buyers have one, which needs no allocation. A buyer with thousands can
/// release each without a search through the others.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct BuyerHolds {
    first: Option<HoldId>,
    rest: BTreeSet<HoldId>,
}

impl BuyerHolds {
    /// Adds a hold, which must be newer than all others.
    pub(crate) fn push(&mut self, hold: HoldId) {
        match self.first {
            None => self.first = Some(hold),
            Some(_) => drop(self.rest.insert(hold)),
        }
    }

    pub(crate) fn remove(&mut self, hold: HoldId) {
        if self.first == Some(hold) {
            self.first = self.rest.pop_first();
        } else {
            self.rest.remove(&hold);
        }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = HoldId> {
        self.first.into_iter().chain(self.rest.iter().copied())
    }
}

/// Seats that were blocked together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Block {
    pub(crate) reason: String,
    pub(crate) channel: Option<String>,
    /// How many seats it covers, including those held through its channel.
    pub(crate) seats: u32,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Settings {
    organisation: OrganisationId,
    prices: Vec<Money>,
    sale: Sale,
    draw_secret: [u8; 32],
    message: Option<String>,
    /// The randomness of the planned round.
    beacon: Option<Vec<u8>>,
    /// SHA-256 of the command that created it.
    created_by: [u8; 32],
}

#[derive(Serialize, Deserialize)]
struct Progress {
    chain: [u8; 32],
    updated_at: Timestamp,
    line: QueueHead,
}

/// One showtime on sale.
#[derive(Debug)]
pub(crate) struct Showtime {
    pub(crate) id: ShowtimeId,
    settings: Settings,
    pub(crate) seat_map: Arc<SeatMap>,
    pub(super) map_digest: MapDigest,
    pub(crate) seats: Seats,
    pub(crate) areas: Vec<AreaCounts>,
    pub(crate) blocks: BTreeMap<BlockId, Block>,
    pub(crate) queue: Queue,
    pub(crate) chain: [u8; 32],
    pub(crate) updated_at: Timestamp,
    /// Iterated only where the order does not matter.
    pub(crate) buyers: HashMap<UserId, Buyer, FixedState>,
    /// The counters of the showtime's orders, ascending. Derived.
    pub(crate) orders: Vec<u64>,
    /// How many holds are live. Derived.
    pub(crate) live_holds: u64,
    pub(super) waitlist: Waitlist,
    /// When the next step that admits buyers or ends waitlist entries is due. Matches the entry in the shard's
    /// deadlines.
    pub(crate) step_due: Option<Timestamp>,
    /// When the FIFO lottery is due. Matches the entry in the shard's deadlines.
    pub(crate) lots_due: Option<Timestamp>,
    offers_due: OptionalField<Timestamp>,
    accessible_hours: OptionalField<u32>,
    draw_times: OptionalField<DrawTimes>,
    counts_addresses: OptionalField<bool>,
    sized_areas: OptionalField<BTreeMap<u16, AreaSize>>,
    pub(super) earlier_prices: OptionalField<Vec<EarlierPrices>>,
    pub(super) cancellation: OptionalField<CancellationProgress>,
    pub(super) transfer: OptionalField<TransferTerms>,
    /// The state recorded when the queue was closed, while it stays closed.
    pub(super) closing: OptionalField<Closing>,
    /// Derived.
    pub(super) addresses: Addresses,
    /// The total extension granted to each session, by ticket number.
    pub(crate) extended: Table<Millis>,
    /// The queue tickets that ever had a hold, by number.
    pub(super) chose: Table<bool>,
    is_new: bool,
    settings_dirty: bool,
    areas_dirty: bool,
    blocks_dirty: bool,
    progress_dirty: bool,
}

/// The SHA-256 of a `CreateShowtime` command, which distinguishes a retry from a different showtime with the same id.
pub(crate) fn content_hash(ask: &CreateShowtime) -> [u8; 32] {
    Sha256::digest(codec::encode(ask)).into()
}

impl Showtime {
    /// A new showtime. The caller has checked every bound.
    pub(crate) fn new(ask: &CreateShowtime, laid_out: SharedLayout, bounds: &Bounds) -> Self {
        let settings = Settings {
            organisation: ask.organisation,
            prices: ask.prices.clone(),
            sale: ask.sale.clone(),
            draw_secret: ask.draw_secret,
            message: None,
            beacon: None,
            created_by: content_hash(ask),
        };
        Self { is_new: true, ..Self::empty(ask.showtime, settings, laid_out, bounds) }
    }

    fn empty(id: ShowtimeId, settings: Settings, laid_out: SharedLayout, bounds: &Bounds) -> Self {
        let SharedLayout { digest: map_digest, map: seat_map, layout } = laid_out;
        let areas = seat_map.areas.iter().map(|area| AreaCounts { capacity: area.capacity, held: 0, sold: 0 });
        Self {
            id,
            settings,
            seats: Seats::new(&seat_map, layout),
            areas: areas.collect(),
            seat_map,
            map_digest,
            blocks: BTreeMap::new(),
            queue: Queue::new(bounds),
            chain: [0; 32],
            updated_at: Timestamp::default(),
            buyers: HashMap::with_hasher(crate::lookup::hasher(0x6275_7965)),
            orders: Vec::new(),
            live_holds: 0,
            waitlist: Waitlist::default(),
            step_due: None,
            lots_due: None,
            offers_due: OptionalField::default(),
            accessible_hours: OptionalField::default(),
            draw_times: OptionalField::default(),
            counts_addresses: OptionalField::default(),
            sized_areas: OptionalField::default(),
            earlier_prices: OptionalField::default(),
            cancellation: OptionalField::default(),
            transfer: OptionalField::default(),
            closing: OptionalField::default(),
            addresses: Addresses::new(),
            extended: Table::default(),
            chose: Table::default(),
            is_new: false,
            settings_dirty: true,
            areas_dirty: true,
            blocks_dirty: true,
            progress_dirty: true,
        }
    }

    pub(crate) fn organisation(&self) -> OrganisationId {
        self.settings.organisation
    }

    pub(crate) fn sale(&self) -> &Sale {
        &self.settings.sale
    }

    pub(crate) fn prices(&self) -> &[Money] {
        &self.settings.prices
    }

    pub(crate) fn set_prices(&mut self, prices: Vec<Money>, earlier: Vec<EarlierPrices>) {
        self.settings.prices = prices;
        self.settings_dirty = true;
        self.earlier_prices.set(Some(earlier));
    }

    pub(crate) fn message(&self) -> Option<&String> {
        self.settings.message.as_ref()
    }

    pub(crate) fn created_by(&self) -> &[u8; 32] {
        &self.settings.created_by
    }

    pub(crate) fn draw_secret(&self) -> &[u8; 32] {
        &self.settings.draw_secret
    }

    /// SHA-256 of the draw's secret.
    pub(crate) fn commitment(&self) -> [u8; 32] {
        crate::draw::commitment(&self.settings.draw_secret)
    }

    pub(crate) fn set_sale(&mut self, sale: Sale) {
        self.settings.sale = sale;
        self.settings_dirty = true;
    }

    /// When the next waitlist offers are due, if the last step could not offer all free seats.
    pub(crate) fn offers_due(&self) -> Option<Timestamp> {
        self.offers_due.get()
    }

    pub(crate) fn set_offers_due(&mut self, at: Option<Timestamp>) {
        self.offers_due.set(at);
    }

    /// How many hours before the show wheelchair spaces and companion seats go on general sale.
    pub(crate) fn accessible_hours(&self) -> Option<u32> {
        self.accessible_hours.get()
    }

    pub(crate) fn set_accessible_hours(&mut self, hours: Option<u32>) {
        self.accessible_hours.set(hours);
    }

    /// Whether the per-buyer seat limit also applies to each email address.
    pub(crate) fn counts_addresses(&self) -> bool {
        self.counts_addresses.get().is_some()
    }

    pub(crate) fn set_counts_addresses(&mut self, counts: bool) {
        self.counts_addresses.set(counts.then_some(true));
    }

    /// When the draw closed, and whether it was moved.
    pub(crate) fn draw_times(&self) -> DrawTimes {
        self.draw_times.get().unwrap_or_default()
    }

    pub(super) fn set_closed_at(&mut self, at: Timestamp) {
        self.draw_times.set(Some(DrawTimes { closed_at: Some(at), ..self.draw_times() }));
    }

    /// Records that the announced opening changed from `before`. A postponement is not recorded, because it cannot make
    /// a buyer miss the opening.
    pub(crate) fn record_opening_change(&mut self, before: Option<Timestamp>, now: Timestamp) {
        let times = self.draw_times();
        let latest = before.max(times.moved.map(|moved| moved.from));
        let opens_at = self.sale().opens_at;
        let from = latest.filter(|&latest| opens_at.is_none_or(|opens_at| opens_at < latest));
        let times = DrawTimes { moved: from.map(|from| MovedOpening { from, at: now }), ..times };
        self.draw_times.set(Some(times).filter(|times| *times != DrawTimes::default()));
    }

    pub(crate) fn beacon(&self) -> Option<&Vec<u8>> {
        self.settings.beacon.as_ref()
    }

    pub(crate) fn set_beacon(&mut self, beacon: Vec<u8>) {
        self.settings.beacon = Some(beacon);
        self.settings_dirty = true;
    }

    /// Whether the draw needs public randomness that is not known yet.
    pub(crate) fn lacks_beacon(&self) -> bool {
        self.sale().method == Method::Draw && self.sale().beacon.is_some() && self.settings.beacon.is_none()
    }

    /// The published draw.
    pub(crate) fn draw_bundle(&self) -> Option<DrawBundle> {
        let drawn = self.queue.head.draw.as_ref()?;
        Some(DrawBundle {
            entrants: self.queue.head.entrants,
            commitment: self.commitment(),
            secret: self.settings.draw_secret,
            merkle_root: drawn.merkle_root,
            beacon: drawn.beacon.clone(),
            seed: drawn.seed,
            rounds: crate::draw::ROUNDS,
        })
    }

    pub(crate) fn set_message(&mut self, message: Option<String>) {
        self.settings.message = message;
        self.settings_dirty = true;
    }

    /// Puts a new block on untaken seats. The caller has checked the limit on blocks.
    pub(crate) fn block(&mut self, seats: &[SeatId], reason: &str, channel: Option<&str>) {
        let free = (1..).find(|number| !self.blocks.contains_key(number)).expect("there is room for one more");
        for &seat in seats {
            self.lift_block(seat);
            self.seats.set_block(seat, free);
        }
        let channel = channel.map(str::to_owned);
        self.blocks.insert(free, Block { reason: reason.to_owned(), channel, seats: seats.len() as u32 });
        self.blocks_dirty = true;
    }

    /// Lifts the block of a seat, if it has one.
    pub(crate) fn unblock(&mut self, seat: SeatId) {
        self.lift_block(seat);
        self.seats.lift_block(seat);
    }

    /// The free seats that are reserved for `channel`, sorted.
    pub(crate) fn reserved_for_channel(&self, channel: &str) -> Vec<SeatId> {
        let is_theirs = |block: &Block| block.channel.as_deref() == Some(channel);
        let theirs: BTreeSet<BlockId> =
            self.blocks.iter().filter(|(_, block)| is_theirs(block)).map(|(&number, _)| number).collect();
        if theirs.is_empty() {
            return Vec::new();
        }
        let seats = (0..self.seats.len() as u32).map(SeatId);
        let blocked = seats.filter(|&seat| self.seats.state(seat) == SeatState::Blocked);
        blocked.filter(|&seat| theirs.contains(&self.seats.block(seat))).collect()
    }

    /// Decrements the seat count of a seat's block, and removes the block once it is empty.
    fn lift_block(&mut self, seat: SeatId) {
        let number = self.seats.block(seat);
        if let Some(block) = self.blocks.get_mut(&number) {
            block.seats -= 1;
            if block.seats == 0 {
                self.blocks.remove(&number);
            }
            self.blocks_dirty = true;
        }
    }

    /// Called for every event of this showtime.
    pub(crate) fn touch(&mut self, now: Timestamp) {
        self.updated_at = now;
        self.progress_dirty = true;
    }

    /// An amount of 0 in the currency of the showtime.
    pub(crate) fn zero_amount(&self) -> Money {
        Money::zero(self.settings.prices.first().map_or(crate::Currency(*b"XXX"), |price| price.currency))
    }

    /// The current size of each area.
    pub(crate) fn area_sizes(&self) -> impl Iterator<Item = AreaSize> + use<'_> {
        self.seat_map.areas.iter().zip(0..).map(|(area, id)| {
            let sized = self.sized_areas.as_ref().and_then(|sized| sized.get(&id));
            sized.copied().unwrap_or(AreaSize { capacity: area.capacity, kept_back: 0 })
        })
    }

    /// Resizes an area. The caller has checked that the held and sold places fit.
    pub(crate) fn size_area(&mut self, area: AreaId, size: AreaSize) {
        let at = usize::from(area.0);
        let before = std::mem::replace(&mut self.areas[at].capacity, size.on_sale());
        self.seats.counts[usize::from(self.seat_map.areas[at].category.0)].resize(before, size.on_sale());
        self.areas_dirty = true;
        let mut sized = self.sized_areas.as_ref().cloned().unwrap_or_default();
        sized.insert(area.0, size);
        self.sized_areas.set(Some(sized));
    }

    /// Whether the showtime has these seats and places, or may have had them before an area was made smaller.
    pub(crate) fn contains(&self, places: &Places) -> bool {
        let fits = |&(area, count): &(AreaId, u32)| {
            let most = |counts: &AreaCounts| {
                if self.sized_areas.as_ref().is_some() { AREA_CAPACITY_MAX } else { counts.capacity }
            };
            self.areas.get(usize::from(area.0)).is_some_and(|counts| (1..=most(counts)).contains(&count))
        };
        places.seats.iter().all(|&seat| self.seats.contains(seat)) && places.areas.iter().all(fits)
    }

    /// The subset of `seats` that is unavailable through `channel` or reserved for the waitlist.
    pub(crate) fn unavailable_seats(&self, seats: &[SeatId], channel: Option<&str>) -> Vec<SeatId> {
        let promised = self.promised();
        let is_free = |&seat: &SeatId| self.is_free(seat, channel) && !self.is_promised(&promised, seat);
        seats.iter().copied().filter(|seat| !is_free(seat)).collect()
    }

    fn move_areas(&mut self, places: &Places, from: SeatState, to: SeatState) {
        for &(area, count) in &places.areas {
            let counts = &mut self.areas[usize::from(area.0)];
            let category = usize::from(self.seat_map.areas[usize::from(area.0)].category.0);
            match (from, to) {
                (SeatState::Available, SeatState::Held) => {
                    assert!(counts.available() >= count, "held more places than there are");
                    counts.held += count;
                }
                (SeatState::Held, SeatState::Available) => counts.held -= count,
                (SeatState::Held, SeatState::Sold) => {
                    counts.held -= count;
                    counts.sold += count;
                }
                (SeatState::Sold, SeatState::Available) => counts.sold -= count,
                _ => unreachable!("places of an area go from available to held to sold and back"),
            }
            self.seats.counts[category].move_some(from, to, count);
            self.areas_dirty = true;
        }
    }

    /// Holds places. The caller has checked that all are free.
    pub(crate) fn hold(&mut self, places: &Places) {
        places.seats.iter().for_each(|&seat| self.seats.hold(seat));
        self.move_areas(places, SeatState::Available, SeatState::Held);
    }

    /// Releases held places.
    pub(crate) fn release(&mut self, places: &Places) {
        places.seats.iter().for_each(|&seat| self.seats.release(seat));
        self.move_areas(places, SeatState::Held, SeatState::Available);
    }

    /// Sells held places.
    pub(crate) fn sell(&mut self, places: &Places) {
        for &seat in &places.seats {
            self.lift_block(seat);
            self.seats.sell(seat);
        }
        self.move_areas(places, SeatState::Held, SeatState::Sold);
    }

    /// Takes sold places back.
    pub(crate) fn take_back(&mut self, places: &Places) {
        places.seats.iter().for_each(|&seat| self.seats.take_back(seat));
        self.move_areas(places, SeatState::Sold, SeatState::Available);
    }

    /// Changes how many places a buyer has. The waitlist is sorted by that number, so it is updated too.
    pub(crate) fn change_taken(&mut self, user: UserId, change: impl FnOnce(u32) -> u32) -> &mut Buyer {
        let buyer = self.buyers.entry(user).or_default();
        buyer.taken = change(buyer.taken);
        self.waitlist.taken_changed(user, buyer.taken);
        buyer
    }

    /// Removes a buyer's record if it has no holds or orders.
    pub(crate) fn tidy_buyer(&mut self, user: UserId) {
        if self.buyers.get(&user) == Some(&Buyer::default()) {
            self.buyers.remove(&user);
        }
    }

    /// Whether any seat or standing place is publicly available.
    pub(crate) fn has_free_seats(&self) -> bool {
        self.seats.counts.iter().any(|counts| counts.of(SeatState::Available) > 0)
    }

    /// The number of free seats and standing places for queued buyers. Most of them have no channel code, so
    /// channel-only seats count only if nothing else was ever on sale.
    fn free_for_queue(&self) -> u64 {
        let count = |state| self.seats.counts.iter().map(|counts| u64::from(counts.of(state))).sum::<u64>();
        let available = count(SeatState::Available);
        if available > 0 || self.queue.sells_openly() {
            return available;
        }
        let of_nobody = self.blocks.values().filter(|block| block.channel.is_none());
        count(SeatState::Blocked).saturating_sub(of_nobody.map(|block| u64::from(block.seats)).sum())
    }

    /// The number of free seats that limits admission; unlimited without the `calls_for_free_seats` rule.
    pub(crate) fn free_to_call(&self) -> u64 {
        if self.queue.calls_for_free_seats() { self.free_for_queue() } else { u64::MAX }
    }

    /// Counts and prices by category.
    pub(crate) fn category_counts(&self) -> Vec<CategoryCounts> {
        let categories = self.seat_map.categories.iter().zip(&self.seats.counts).zip(self.prices()).zip(0..);
        let mut all: Vec<CategoryCounts> = categories
            .map(|(((category, counts), &price), number)| CategoryCounts {
                category: crate::CategoryId(number),
                name: category.name.clone(),
                price,
                available: counts.of(SeatState::Available),
                held: counts.of(SeatState::Held),
                sold: counts.of(SeatState::Sold),
                blocked: counts.of(SeatState::Blocked),
            })
            .collect();
        for (area, size) in self.seat_map.areas.iter().zip(self.area_sizes()) {
            all[usize::from(area.category.0)].blocked += size.kept_back;
        }
        all
    }

    fn progress(&self) -> Vec<u8> {
        let (chain, updated_at) = (self.chain, self.updated_at);
        row_value(&Progress { chain, updated_at, line: self.queue.head.clone() })
    }

    pub(crate) fn write_all(&self, rows: &mut RowWriter) {
        write_seat_map(self.id, &self.seat_map, rows);
        self.write_own(rows);
    }

    /// Writes all rows except the seat map, which showtimes share.
    pub(super) fn write_own(&self, rows: &mut RowWriter) {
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
        self.extended.write_all(TABLE_EXTENDED, &[id], rows);
        self.chose.write_all(TABLE_CHOSE, &[id], rows);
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
        self.extended.write_dirty(TABLE_EXTENDED, &[id], rows);
        self.chose.write_dirty(TABLE_CHOSE, &[id], rows);
        self.queue.write_dirty(QUEUE_TABLES, id, rows);
    }
}

pub(super) fn write_seat_map(id: ShowtimeId, map: &SeatMap, rows: &mut RowWriter) {
    for (number, piece) in codec::encode(map).chunks(SEAT_MAP_PIECE_LEN).enumerate() {
        let mut value = vec![crate::row::ROW_VERSION];
        value.extend_from_slice(piece);
        rows.put(row_key(TABLE_SEAT_MAP, &[id.0, number as u64]), value);
    }
}

/// A showtime that is being loaded from rows: settings first, then the pieces of its seat map, then the rest.
#[derive(Debug)]
pub(super) struct Loading {
    id: ShowtimeId,
    settings: Settings,
    pieces: Vec<u8>,
    piece_count: u64,
}

impl Loading {
    pub(super) fn begin(row: &Row) -> Result<(ShowtimeId, Self), CorruptRow> {
        let [id] = row.key_parts()?;
        let id = ShowtimeId(id);
        Ok((id, Self { id, settings: row.decode()?, pieces: Vec::new(), piece_count: 0 }))
    }

    /// Rebuilds a showtime from the sorted rows that [`Showtime::write_own`] wrote.
    pub(super) fn from_rows(rows: &[Row], laid_out: SharedLayout, bounds: &Bounds) -> Result<Showtime, CorruptRow> {
        let (id, Self { settings, .. }) = Self::begin(&rows[0])?;
        let mut showtime = Showtime::empty(id, settings, laid_out, bounds);
        for row in &rows[1..] {
            let table = row.table()?;
            showtime.load_row(table, parse_key(table, row)?.1, row)?;
        }
        showtime.finish_load().map_err(|reason| rows[0].corrupt(reason))?;
        Ok(showtime)
    }

    pub(super) fn add_piece(&mut self, number: u64, row: &Row) -> Result<(), CorruptRow> {
        if number != self.piece_count {
            return Err(row.corrupt(format!("expected piece {}", self.piece_count)));
        }
        self.piece_count += 1;
        self.pieces.extend_from_slice(row.payload()?);
        Ok(())
    }

    /// Builds the showtime with its seat map, all seats available and an empty queue.
    pub(super) fn finish(self, layouts: &mut Layouts, rules: Rules, bounds: &Bounds) -> Result<Showtime, String> {
        let laid_out = layouts.load(&self.pieces, rules)?;
        super::check_prices(&laid_out.map, &self.settings.prices).map_err(|refusal| refusal.to_string())?;
        self.settings.sale.validate().map_err(|refusal| refusal.to_string())?;
        Ok(Showtime::empty(self.id, self.settings, laid_out, bounds))
    }
}

/// The showtime and the page of a row. Tables with one row per showtime have page 0.
pub(super) fn parse_key(table: u8, row: &Row) -> Result<(ShowtimeId, u64), CorruptRow> {
    let (id, page) = match table {
        TABLE_PROGRESS | TABLE_AREAS | TABLE_BLOCKS | TABLE_OFFERS | TABLE_ACCESSIBLE | TABLE_DRAW_TIMES
        | TABLE_ADDRESSES | TABLE_CLOSING | TABLE_AREA_SIZES | TABLE_EARLIER_PRICES | TABLE_CANCELLATION
        | TABLE_TRANSFER | TABLE_CALLS | TABLE_ATTENDANCE => (row.key_parts::<1>()?[0], 0),
        TABLE_SEATS | TABLE_EXTENDED | TABLE_TICKETS | TABLE_SEGMENTS | TABLE_ROOTS | TABLE_HEARD | TABLE_RETURNED
        | TABLE_CHOSE => row.key_parts::<2>()?.into(),
        _ => return Err(row.corrupt("an unknown table")),
    };
    Ok((ShowtimeId(id), page))
}

impl Showtime {
    /// Loads a row other than the settings and seat map. The caller has parsed its key.
    pub(super) fn load_row(&mut self, table: u8, page: u64, row: &Row) -> Result<(), CorruptRow> {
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
                    counts.move_some(SeatState::Available, SeatState::Held, area.held);
                    counts.move_some(SeatState::Available, SeatState::Sold, area.sold);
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
            TABLE_CHOSE => self.chose.load_page(page, row)?,
            TABLE_EXTENDED => self.extended.load_page(page, row)?,
            TABLE_TICKETS => self.queue.load_tickets(page, row)?,
            TABLE_SEGMENTS => self.queue.load_segments(page, row)?,
            TABLE_ROOTS => self.queue.load_roots(page, row)?,
            TABLE_CALLS => self.queue.load_calls(row)?,
            TABLE_ATTENDANCE => self.queue.load_attendance(row)?,
            TABLE_HEARD => self.queue.load_heard(page, row)?,
            TABLE_RETURNED => self.queue.load_returned_tickets(page, row)?,
            _ => return Err(row.corrupt("an unknown table")),
        }
        Ok(())
    }

    /// Checks that all parts were loaded, and rebuilds the derived state.
    pub(super) fn finish_load(&mut self) -> Result<(), String> {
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

    /// Recomputes and verifies the showtime's counters and caches.
    pub(super) fn audit(&self) -> Result<(), String> {
        let mut counts = vec![super::seating::Counts::default(); self.seat_map.categories.len()];
        for seat in (0..self.seats.len() as u32).map(SeatId) {
            counts[self.seats.category(seat)].add(self.seats.state(seat), 1);
        }
        for (area, layout) in self.areas.iter().zip(&self.seat_map.areas) {
            let counts = &mut counts[usize::from(layout.category.0)];
            counts.add(SeatState::Available, area.available());
            counts.add(SeatState::Held, area.held);
            counts.add(SeatState::Sold, area.sold);
        }
        if counts != self.seats.counts {
            return Err(format!("seats count {:?}, recounted {counts:?}", self.seats.counts));
        }
        if self.seats.blocks_in_use() != self.blocks.iter().map(|(&number, block)| (number, block.seats)).collect() {
            return Err("the blocks do not match the blocked seats".into());
        }
        self.seats.check_free()?;
        self.check_best()?;
        let is_inside = |number| {
            let number = crate::TicketNumber(number);
            self.queue.owner(number).is_some() && matches!(self.queue.standing(number), TicketStanding::Shopping { .. })
        };
        if self.extended.iter().any(|(number, given)| given.0 == 0 || !is_inside(number)) {
            return Err("a session extension is zero or belongs to an ended session".into());
        }
        if self.draw_times().closed_at.is_some() && self.queue.entrants().is_none() {
            return Err("a draw has closed whose entrants are not fixed".into());
        }
        self.queue.audit(self.sale(), self.draw_secret(), self.beacon())
    }
}
