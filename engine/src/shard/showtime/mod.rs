//! The state of one showtime on sale: settings, seats, queue and buyers.
//!
//! The methods are in [`settings`], [`draw`], [`inventory`] (seats and standing places), [`blocks`], [`rows`] (storage)
//! and [`audit`] (consistency checks). [`buyer`] has the record of one buyer.

mod audit;
mod blocks;
mod buyer;
mod draw;
mod inventory;
mod prices;
pub(super) mod rows;
mod settings;
mod stock;

pub(super) use buyer::Buyer;
pub(super) use stock::Stock;
pub(crate) use stock::count;

use super::layouts::{MapDigest, SharedLayout};
use super::queue::Queue;
use super::seat_state::{BlockId, Seats};
use super::waitlist_index::Waitlist;
use crate::bounds::Bounds;
use crate::mailbox::Mailbox;
use crate::storage::optional_field::OptionalField;
use crate::storage::table::Table;
use crate::{
    AreaCounts, AreaSize, Cancellation, CreateShowtime, DrawTimes, EarlierPrices, Millis, Money, OrganisationId, Sale,
    SeatMap, ShowtimeId, Timestamp, TransferTerms, UserId, codec,
};
use foldhash::quality::FixedState;
use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Why a round has closed for good.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum RoundEnd {
    Superseded,
    Removed,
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
    /// Each buyer's holds and orders. Iterate over this map only where the order does not matter.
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
    pub(crate) lottery_due: Option<Timestamp>,
    offers_due: OptionalField<Timestamp>,
    accessible_hours: OptionalField<u32>,
    /// When the reserved wheelchair spaces and companion seats go on general sale, until they have.
    pub(super) accessible_until: OptionalField<Timestamp>,
    draw_times: OptionalField<DrawTimes>,
    counts_addresses: OptionalField<bool>,
    /// The level of the group when the showtime was created. It is recorded from level 6.
    created_at_level: OptionalField<crate::Level>,
    sized_areas: OptionalField<BTreeMap<u16, AreaSize>>,
    pub(super) earlier_prices: OptionalField<Vec<EarlierPrices>>,
    pub(super) cancellation: OptionalField<CancellationProgress>,
    pub(super) transfer: OptionalField<TransferTerms>,
    /// The state recorded when the queue was closed, while it stays closed.
    pub(super) closing: OptionalField<Closing>,
    /// Why a round has closed for good. It is recorded from level 7.
    pub(super) round_end: OptionalField<RoundEnd>,
    /// Set if the showtime is a room's run or a rehearsal.
    pub(super) temporary: OptionalField<Temporary>,
    /// The number of ordered places per email address. Derived.
    pub(super) addresses: Addresses,
    /// Whether its places count towards the limits of a sale that replaced it. Derived.
    pub(super) is_former_sale: bool,
    /// The total extension granted to each session, by ticket number.
    pub(crate) session_extensions: Table<Millis>,
    /// The queue tickets that ever had a hold, by number.
    pub(super) tickets_that_held: Table<bool>,
    is_new: bool,
    /// The most chunks that the seat map has had since it was last written, if it was corrected since.
    former_map_chunks: u64,
    settings_dirty: bool,
    areas_dirty: bool,
    blocks_dirty: bool,
    progress_dirty: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Settings {
    organisation: OrganisationId,
    prices: Vec<Money>,
    sale: Sale,
    draw_secret: [u8; 32],
    message: Option<String>,
    /// The value of the planned randomness beacon round.
    beacon: Option<Vec<u8>>,
    /// The SHA-256 of the command that created the showtime.
    created_by: [u8; 32],
}

/// Seats that were blocked together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Block {
    pub(crate) reason: String,
    pub(crate) channel: Option<String>,
    /// The number of seats in the block, including those held through its channel.
    pub(crate) seats: u32,
}

/// The state recorded when a queue is closed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Closing {
    /// Whether the queue had not opened yet.
    pub(crate) was_ahead: bool,
    /// When deadlines were frozen. `None` if no buyer was called or admitted, or if the freeze has ended.
    pub(crate) still_since: Option<Timestamp>,
}

/// A showtime's cancellation and the progress of refunding its orders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CancellationProgress {
    pub(crate) cancellation: Cancellation,
    /// The number of orders still to process, counted from the oldest. The newest are processed first, because they may
    /// be about to be paid.
    pub(crate) left: u64,
    /// When the next batch is due, if any orders remain.
    pub(crate) step_at: Timestamp,
}

/// The number of places in pending and completed orders, by normalised email address.
pub(super) type Addresses = BTreeMap<Mailbox, u32>;

/// The SHA-256 of a `CreateShowtime` command, which distinguishes a retry from a different showtime with the same id.
pub(crate) fn content_hash(args: &CreateShowtime) -> [u8; 32] {
    Sha256::digest(codec::encode(args)).into()
}

impl Showtime {
    /// A new showtime. The caller has checked every bound.
    pub(crate) fn new(args: &CreateShowtime, laid_out: SharedLayout, bounds: &Bounds) -> Self {
        let settings = Settings {
            organisation: args.organisation,
            prices: args.prices.clone(),
            sale: args.sale.clone(),
            draw_secret: args.draw_secret,
            message: None,
            beacon: None,
            created_by: content_hash(args),
        };
        Self { is_new: true, ..Self::empty(args.showtime, settings, laid_out, bounds) }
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
            buyers: HashMap::with_hasher(crate::storage::lookup::hasher(0x6275_7965)),
            orders: Vec::new(),
            live_holds: 0,
            waitlist: Waitlist::default(),
            step_due: None,
            lottery_due: None,
            offers_due: OptionalField::default(),
            accessible_hours: OptionalField::default(),
            accessible_until: OptionalField::default(),
            draw_times: OptionalField::default(),
            counts_addresses: OptionalField::default(),
            created_at_level: OptionalField::default(),
            sized_areas: OptionalField::default(),
            earlier_prices: OptionalField::default(),
            cancellation: OptionalField::default(),
            transfer: OptionalField::default(),
            closing: OptionalField::default(),
            round_end: OptionalField::default(),
            temporary: OptionalField::default(),
            addresses: Addresses::new(),
            is_former_sale: false,
            session_extensions: Table::default(),
            tickets_that_held: Table::default(),
            is_new: false,
            former_map_chunks: 0,
            settings_dirty: true,
            areas_dirty: true,
            blocks_dirty: true,
            progress_dirty: true,
        }
    }

    /// Called for every event of this showtime.
    pub(crate) fn touch(&mut self, now: Timestamp) {
        self.updated_at = now;
        self.progress_dirty = true;
    }
}

/// The settings that make a showtime temporary.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Temporary {
    pub(super) idle_timeout: Option<Millis>,
    pub(super) purge_at: Timestamp,
}
