//! A showtime's queue (waiting room): numbered tickets, a cursor over queue positions, and the admitted buyers.
//!
//! A ticket's position (`place`) never changes once the queue is open, so admission only advances a cursor. Each step
//! calls the next positions and records one segment, however many they are. A ticket's state follows from its flag, its
//! position and the segments. Waiting buyers need no further writes and no timers.
//!
//! One file per topic: [`ticket`] (stored format), [`joining`] (joining and leaving), [`drawing`] (opening and draw
//! proofs), [`admission`] (rate limit and steps), [`gaps`] (abandoned positions), [`claims`] (sessions and missed
//! claims), [`returned`] (buyers who return after a missed call), [`restoring`] (tickets that staff give back),
//! [`presence`] (idle detection), [`progress`] (funnel stages), [`profile`] (the public count), [`winners`] (a ballot's
//! promise), [`ticket_pages`] and [`owner_index`] (memory layout), [`rows`] and [`audit`].

pub(super) mod admission;
mod audit;
mod claims;
mod drawing;
mod gaps;
mod joining;
mod owner_index;
mod presence;
mod profile;
mod progress;
mod restoring;
mod returned;
mod rows;
mod ticket;
mod ticket_pages;
mod winners;

use crate::bounds::Bounds;
use crate::draw::Shuffle;
use crate::merkle::{Frontier, Hash};
use crate::storage::memory::tree_bytes;
use crate::storage::table::Table;
use crate::{Calls, Method, QueueReport, QueueState, Rules, TicketNumber, TicketState, Timestamp, UserId};
use gaps::Gaps;
use owner_index::OwnerIndex;
use presence::Presence;
use returned::Returned;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use ticket::{Flag, Ticket};

pub(crate) use admission::Step;
pub(crate) use progress::Progress;
pub(crate) use rows::{TABLES, TICKETS};
pub(crate) use ticket_pages::TicketPages;
pub(crate) use winners::WinnerPlaces;

/// Tickets per page.
const PAGE_LEN: usize = 1_024;
/// The heap of a called or admitted buyer's deadline and entries in the indexes of presence.
const ACTIVE_BUYER_BYTES: usize = 128;

/// The range of queue positions called in one step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Segment {
    /// The first position.
    pub(crate) from: u64,
    /// The last position, inclusive.
    pub(crate) to: u64,
    /// The claim deadline.
    pub(crate) claim_by: Timestamp,
    /// The number of called buyers who have neither claimed nor left.
    pub(crate) called: u64,
    /// Whether the claim deadline has passed.
    pub(crate) is_over: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct ProgressSample {
    at: Timestamp,
    /// The queue's progress counter at that time.
    counted: u64,
}

/// A queue's cursor, counters and other small fields. Stored as one row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct QueueHead {
    pub(crate) state: QueueState,
    /// The number of tickets issued.
    pub(crate) joined: u64,
    /// The number of tickets in the queue at the opening time.
    pub(crate) entrants: u64,
    /// The last position called.
    pub(crate) cursor: u64,
    /// All segments up to this position have expired and been dropped.
    dropped_to: u64,
    first_segment: u64,
    next_segment: u64,
    /// The rate limiter's credit as of `credit_at`. One call costs `CALL_COST`: see [`admission`].
    credit: u64,
    credit_at: Timestamp,
    /// The time of the last admission step or, in a closed queue, of the last step that ended waitlist entries.
    stepped_at: Option<Timestamp>,
    /// Buyers called or shopping.
    pub(crate) active: u64,
    pub(crate) report: QueueReport,
    /// The frontier of the Merkle tree of draw entrants.
    frontier: Frontier,
    /// The result of the draw, once it has run.
    pub(crate) draw: Option<Drawn>,
    /// Whether the queue is waiting for the beacon, and opens as soon as it is recorded.
    pub(crate) awaits_beacon: bool,
    /// Samples of [`Queue::progress_counter`], oldest first. They cover the start of the measurement and the last
    /// minute.
    samples: Vec<ProgressSample>,
}

/// A completed draw, which shuffles positions 1 to `entrants`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Drawn {
    pub(crate) merkle_root: Hash,
    pub(crate) beacon: Option<Vec<u8>>,
    pub(crate) seed: [u8; 32],
}

/// A showtime's queue.
pub(crate) struct Queue {
    pub(crate) head: QueueHead,
    pages: TicketPages,
    index: OwnerIndex,
    segments: Table<Segment>,
    /// Positions beyond the cursor whose tickets were abandoned.
    gaps: Gaps,
    /// Tickets abandoned before the draw whose positions are not computed yet.
    unplaced: BTreeSet<u64>,
    /// The Merkle root of each full page of entrants.
    roots: Table<Hash>,
    /// Cached Merkle roots over 2, 4, … full pages, so that receipts need not rehash them. Derived.
    upper_roots: Vec<Vec<Hash>>,
    /// The draw's precomputed shuffle. Derived.
    shuffle: Option<Shuffle>,
    /// The call history since the queue opened.
    pub(crate) calls: Option<Calls>,
    calls_dirty: bool,
    presence: Presence,
    returned: Returned,
    pub(crate) winner_places: WinnerPlaces,
    /// Whether any seats have been on public sale, not only through a channel, since the queue opened.
    has_public_sale: bool,
    attendance_dirty: bool,
    /// A copy of the group's rules up to level 3. Later level changes do not update this copy, so read newer rules from
    /// the group's state. Derived.
    rules: Rules,
    pub(crate) head_dirty: bool,
    dirty: BTreeSet<u64>,
}

/// A queue ticket's state, with the associated deadlines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TicketStanding {
    /// Before the opening.
    Prequeue,
    /// Queued and not called yet.
    Waiting,
    /// Called in `segment`, or individually (`None`) after a missed call.
    Called { segment: Option<u64>, claim_by: Timestamp },
    /// Admitted.
    Shopping { until: Timestamp },
    /// The buyer completed a purchase.
    Done,
    /// Abandoned by the buyer.
    Left,
    /// The claim window expired, or the session expired without a purchase.
    Expired,
}

impl TicketStanding {
    /// Whether the ticket can no longer be used.
    pub(crate) fn is_over(self) -> bool {
        matches!(self, Self::Done | Self::Left | Self::Expired)
    }

    pub(crate) fn state(self) -> TicketState {
        match self {
            Self::Prequeue => TicketState::Prequeue,
            Self::Waiting => TicketState::Waiting,
            Self::Called { .. } => TicketState::Called,
            Self::Shopping { .. } => TicketState::Shopping,
            Self::Done => TicketState::Done,
            Self::Left => TicketState::Left,
            Self::Expired => TicketState::Expired,
        }
    }
}

impl Queue {
    /// The latest timestamp that the queue has recorded.
    pub(crate) fn latest_timestamp(&self) -> Timestamp {
        let sampled = self.head.samples.iter().map(|sample| sample.at);
        sampled.chain(self.head.stepped_at).fold(self.head.credit_at, Timestamp::max)
    }

    pub(crate) fn new(bounds: &Bounds) -> Self {
        let head = QueueHead {
            state: QueueState::Scheduled,
            joined: 0,
            entrants: 0,
            cursor: 0,
            dropped_to: 0,
            first_segment: 0,
            next_segment: 0,
            credit: 0,
            credit_at: Timestamp::default(),
            stepped_at: None,
            frontier: Frontier::default(),
            draw: None,
            awaits_beacon: false,
            active: 0,
            report: QueueReport::default(),
            samples: Vec::new(),
        };
        Self {
            head,
            pages: TicketPages::default(),
            index: OwnerIndex::new(bounds),
            segments: Table::default(),
            gaps: Gaps::default(),
            unplaced: BTreeSet::new(),
            roots: Table::default(),
            upper_roots: Vec::new(),
            shuffle: None,
            calls: None,
            calls_dirty: false,
            presence: Presence::default(),
            returned: Returned::default(),
            winner_places: WinnerPlaces::default(),
            has_public_sale: false,
            attendance_dirty: false,
            rules: Rules::at(1),
            head_dirty: true,
            dirty: BTreeSet::new(),
        }
    }

    /// Runs one step of packing an idle queue, which changes no row. Returns `false` if nothing was left to pack.
    pub(crate) fn pack(&mut self) -> bool {
        self.index.pack(&self.pages) || self.pages.pack()
    }

    /// Estimates the heap.
    pub(crate) fn memory_bytes(&self) -> usize {
        self.pages.memory_bytes()
            + self.index.memory_bytes()
            + self.segments.slot_bytes()
            + self.presence.last_seen.slot_bytes()
            + self.returned.tickets.slot_bytes()
            + self.returned.preferred.memory_bytes(|_| 0)
            + tree_bytes::<u64>(self.unplaced.len())
            + self.head.active as usize * ACTIVE_BUYER_BYTES
    }

    fn ticket(&self, number: TicketNumber) -> Option<Ticket> {
        self.pages.get(usize::try_from(number.0.checked_sub(1)?).ok()?)
    }

    fn ticket_mut(&mut self, number: TicketNumber) -> &mut Ticket {
        let index = (number.0 - 1) as usize;
        self.dirty.insert((index / PAGE_LEN) as u64);
        self.pages.get_mut(index)
    }

    /// The owner of a ticket.
    pub(crate) fn owner(&self, number: TicketNumber) -> Option<UserId> {
        self.ticket(number).map(|ticket| ticket.user())
    }

    /// The ticket that counts for a buyer: their most recent, unless an earlier one was restored. All their others are over.
    pub(crate) fn ticket_of(&self, user: UserId) -> Option<TicketNumber> {
        self.returned.preferred.get(&user).copied().or_else(|| self.latest_ticket_of(user))
    }

    /// A buyer's most recent ticket.
    pub(crate) fn latest_ticket_of(&self, user: UserId) -> Option<TicketNumber> {
        self.index.find(user, &self.pages).map(|number| TicketNumber(u64::from(number)))
    }

    /// Whether queue positions are known.
    fn is_drawn(&self) -> bool {
        !matches!(self.head.state, QueueState::Scheduled | QueueState::Prequeue)
    }

    /// The position of a ticket, which must exist. Not final before the opening. A ticket outside the draw has its
    /// number as its position.
    fn position_of(&self, number: TicketNumber) -> u64 {
        let drawn = self.shuffle.as_ref().and_then(|shuffle| shuffle.position_of(number.0.checked_sub(1)?));
        drawn.map_or(number.0, |position| position + 1)
    }

    /// Whether positions may be shown. A queue that was closed before its draw has none.
    fn has_positions(&self, method: Method) -> bool {
        self.head.draw.is_some() || self.is_drawn() && method != Method::Draw
    }

    /// A ticket's position, if it may be shown to its owner.
    pub(crate) fn public_position(&self, number: TicketNumber, method: Method) -> Option<u64> {
        self.has_positions(method).then(|| self.position_of(number))
    }

    /// How many tickets are called before this position. Tickets abandoned before the draw are included until a step
    /// has computed their positions.
    pub(crate) fn ahead(&self, place: u64) -> u64 {
        if let Some(ahead) = self.returned_rank(place) {
            return ahead;
        }
        match place.saturating_sub(self.head.cursor) {
            0 => 0,
            ahead if self.rules.skips_leavers => ahead + self.returned_waiting() - self.gaps.before(place),
            ahead => ahead,
        }
    }

    pub(crate) fn set_rules(&mut self, rules: Rules) {
        self.rules = rules.up_to_level_3();
    }

    /// The ticket at a position, once positions are known. Entrants are in drawn order, and later tickets in join
    /// order.
    pub(crate) fn ticket_at(&self, place: u64, method: Method) -> Option<TicketNumber> {
        let is_known = self.has_positions(method) && (1..=self.head.joined).contains(&place);
        is_known.then(|| self.number_at(place))
    }

    /// The ticket at a position, which must exist. Not final before the opening.
    fn number_at(&self, place: u64) -> TicketNumber {
        let drawn = self.shuffle.as_ref().and_then(|shuffle| shuffle.index_at(place.checked_sub(1)?));
        TicketNumber(drawn.map_or(place, |index| index + 1))
    }

    /// The state of a ticket, which must exist.
    pub(crate) fn standing(&self, number: TicketNumber) -> TicketStanding {
        self.standing_at(number, || self.position_of(number))
    }

    /// Like [`Self::standing`], for a caller who has a cheaper way to the ticket's position.
    pub(crate) fn standing_at(&self, number: TicketNumber, position: impl FnOnce() -> u64) -> TicketStanding {
        let ticket = self.ticket(number).expect("the caller found the ticket");
        match ticket.flag() {
            Flag::Shopping | Flag::ShoppingBought => TicketStanding::Shopping { until: Timestamp(ticket.detail()) },
            Flag::Done => TicketStanding::Done,
            Flag::Left | Flag::LeftCalled | Flag::LeftShopping => TicketStanding::Left,
            Flag::Expired => TicketStanding::Expired,
            Flag::Queued => {
                let place = position();
                let in_line = if self.is_drawn() { TicketStanding::Waiting } else { TicketStanding::Prequeue };
                if place > self.head.cursor {
                    return in_line;
                }
                // A restored ticket can have its position in a live segment, whose call is not its own.
                match self.returned.tickets.get(number.0) {
                    Some(None) => in_line,
                    Some(&Some(claim_by)) => TicketStanding::Called { segment: None, claim_by },
                    None => match self.live_segment_of(place) {
                        Some((segment, it)) => TicketStanding::Called { segment: Some(segment), claim_by: it.claim_by },
                        None => TicketStanding::Expired,
                    },
                }
            }
        }
    }

    /// The segment in which a position was called, if its claim window is still open.
    fn live_segment_of(&self, place: u64) -> Option<(u64, &Segment)> {
        if place <= self.head.dropped_to {
            return None;
        }
        let mut low = self.head.first_segment;
        let mut high = self.head.next_segment;
        while low < high {
            let middle = low + (high - low) / 2;
            let segment = self.segments.get(middle)?;
            if segment.to < place {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        self.segments.get(low).filter(|segment| segment.from <= place && !segment.is_over).map(|segment| (low, segment))
    }

    /// Records that seats are on public sale, if the queue is open.
    pub(crate) fn record_public_sale(&mut self) {
        if self.head.state == QueueState::Open && !self.has_public_sale {
            self.has_public_sale = true;
            self.attendance_dirty = true;
        }
    }

    /// See [`Rules::calls_for_free_seats`].
    pub(crate) fn calls_for_free_seats(&self) -> bool {
        self.rules.calls_for_free_seats
    }

    pub(crate) fn allows_channel_bypass(&self) -> bool {
        self.rules.codes_pass_full_lines && self.has_public_sale && self.head.state == QueueState::Open
    }

    pub(crate) fn has_public_sale(&self) -> bool {
        self.has_public_sale
    }

    pub(crate) fn set_state(&mut self, state: QueueState) {
        self.head.state = state;
        self.head_dirty = true;
    }

    /// The number of tickets waiting to be called.
    pub(crate) fn waiting(&self) -> u64 {
        let never_called = self.head.joined - self.head.cursor;
        never_called.saturating_sub(self.gaps.len() + self.unplaced.len() as u64) + self.returned_waiting()
    }

    /// A segment that is not yet dropped.
    pub(crate) fn segment(&self, number: u64) -> Option<&Segment> {
        self.segments.get(number)
    }

    /// Segments whose claim window is still open.
    pub(crate) fn live_segments(&self) -> impl Iterator<Item = (u64, &Segment)> {
        self.segments.iter().filter(|(_, segment)| !segment.is_over)
    }

    /// Open sessions, in order of ticket.
    pub(crate) fn sessions(&self) -> impl Iterator<Item = (TicketNumber, Timestamp)> {
        let is_inside = |ticket: &Ticket| matches!(ticket.flag(), Flag::Shopping | Flag::ShoppingBought);
        self.tickets().filter(move |(_, ticket)| is_inside(ticket)).map(|(n, t)| (n, Timestamp(t.detail())))
    }

    fn tickets(&self) -> impl Iterator<Item = (TicketNumber, Ticket)> {
        self.pages.iter().zip(1..).map(|(ticket, number)| (TicketNumber(number), ticket))
    }

    /// The owner of each ticket.
    pub(crate) fn owners(&self) -> impl Iterator<Item = UserId> {
        self.pages.iter().map(|ticket| ticket.user())
    }
}

impl std::fmt::Debug for Queue {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Line").field("head", &self.head).field("gaps", &self.gaps.len()).finish_non_exhaustive()
    }
}
