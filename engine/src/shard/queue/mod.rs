//! The line of a showtime: tickets by number, a cursor over places, and the buyers admitted.
//!
//! A ticket's place never changes once the line is open, so admission is a cursor: a step calls the next places and
//! records one segment, whatever their number. What has become of a ticket follows from its flag, its place and the
//! segments. Nothing is stored or timed for those who only wait.
//!
//! One file per topic: [`ticket`] (what is stored of one), [`joining`] (taking a ticket and giving it up), [`drawing`]
//! (opening, and the proofs of the draw), [`admission`] (credit and steps), [`gaps`] (places given up), [`claims`]
//! (sessions and missed claims), [`returned`] (who missed a claim and came back), [`presence`] (who inside is still
//! there), [`progress`] (how far tickets got), [`rows`] and [`audit`].

pub(super) mod admission;
mod audit;
mod claims;
mod drawing;
mod gaps;
mod joining;
mod presence;
mod progress;
mod returned;
mod rows;
mod ticket;

use crate::bounds::Bounds;
use crate::draw::Shuffle;
use crate::lookup::Index;
use crate::merkle::{Frontier, Hash};
use crate::table::Table;
use crate::{Calls, Method, QueueReport, QueueState, Rules, TicketNumber, TicketState, Timestamp, UserId};
use gaps::Gaps;
use joining::hash_of;
use presence::Presence;
use returned::Returned;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use ticket::{Flag, Ticket};

pub(crate) use admission::Step;
pub(crate) use progress::Progress;
pub(crate) use rows::QueueTables;

/// Tickets per page.
const PAGE_LEN: usize = 1_024;

/// Places called in one step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Segment {
    /// First place.
    pub(crate) from: u64,
    /// Last place.
    pub(crate) to: u64,
    /// Until when they can be claimed.
    pub(crate) claim_by: Timestamp,
    /// How many are called and have neither claimed nor left.
    pub(crate) called: u64,
    /// Whether the time to claim is over.
    pub(crate) is_over: bool,
}

/// The cursor and the counters: everything of a line that is small. Stored as one row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct QueueHead {
    pub(crate) state: QueueState,
    /// Tickets taken.
    pub(crate) joined: u64,
    /// Tickets that were in line when it was time to open.
    pub(crate) entrants: u64,
    /// The last place called.
    pub(crate) cursor: u64,
    /// Up to this place every segment is over and dropped.
    dropped_to: u64,
    first_segment: u64,
    next_segment: u64,
    /// Credit for calls at `credit_at`. One call costs `CALL_COST`, see [`admission`].
    credit: u64,
    credit_at: Timestamp,
    /// The last step of admission; once the line is closed, the last one that ended entries of the waitlist.
    stepped_at: Option<Timestamp>,
    /// Buyers called or shopping.
    pub(crate) active: u64,
    pub(crate) report: QueueReport,
    /// The tree over the entrants, while and after they join a line that is drawn.
    frontier: Frontier,
    /// The draw, once the line is open.
    pub(crate) draw: Option<Drawn>,
    /// Whether the line waits for the public randomness, and opens as soon as it is known.
    pub(crate) awaits_beacon: bool,
    /// What [`Line::counted`] gave when measuring began and at a few moments of the last minute, oldest first.
    samples: Vec<(Timestamp, u64)>,
}

/// A draw that was made: places 1 to `entrants` are shuffled.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Drawn {
    pub(crate) merkle_root: Hash,
    pub(crate) beacon: Option<Vec<u8>>,
    pub(crate) seed: [u8; 32],
}

/// The line of a showtime.
pub(crate) struct Queue {
    pub(crate) head: QueueHead,
    pages: Vec<Vec<Ticket>>,
    /// Ticket numbers by owner. Only looked up, never iterated.
    index: Index<u32>,
    segments: Table<Segment>,
    /// Places ahead of the cursor whose tickets were given up.
    gaps: Gaps,
    /// Tickets given up before the draw, whose places are not computed yet.
    unplaced: BTreeSet<u64>,
    /// Roots over full pages of entrants.
    roots: Table<Hash>,
    /// Roots over two full pages, over four, and so on, so that no receipt hashes all of them again. Derived.
    roots_above: Vec<Vec<Hash>>,
    /// The shuffle of the draw, ready to be used. Derived.
    shuffle: Option<Shuffle>,
    /// The calls over time, since the line opened.
    pub(crate) calls: Option<Calls>,
    calls_dirty: bool,
    presence: Presence,
    returned: Returned,
    /// Whether some seats were on sale for everybody, not only for a channel, since the line opened.
    sells_openly: bool,
    attendance_dirty: bool,
    /// Those of the group. Derived.
    /// The rules up to level 3, since later raises do not visit the queue. Newer rules must be read from the group's state.
    rules: Rules,
    /// See [`Bounds::look_ups_per_step`].
    look_ups_per_step: usize,
    pub(crate) head_dirty: bool,
    dirty: BTreeSet<u64>,
}

/// Where a ticket stands: its state, with what belongs to the state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TicketStanding {
    /// Before the opening.
    Prequeue,
    /// In line and not called yet.
    Waiting,
    /// Called in this segment or, after a missed call, again and alone.
    Called { segment: Option<u64>, claim_by: Timestamp },
    /// Admitted.
    Shopping { until: Timestamp },
    /// Bought.
    Done,
    /// Given up.
    Left,
    /// Not claimed in time, or nothing bought in time.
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
    /// The latest time that the line has recorded.
    pub(crate) fn last_moment(&self) -> Timestamp {
        let sampled = self.head.samples.iter().map(|&(at, _)| at);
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
            pages: Vec::new(),
            index: Index::new(bounds),
            segments: Table::default(),
            gaps: Gaps::default(),
            unplaced: BTreeSet::new(),
            roots: Table::default(),
            roots_above: Vec::new(),
            shuffle: None,
            calls: None,
            calls_dirty: false,
            presence: Presence::default(),
            returned: Returned::default(),
            sells_openly: false,
            attendance_dirty: false,
            rules: Rules::at(1),
            look_ups_per_step: bounds.look_ups_per_step,
            head_dirty: true,
            dirty: BTreeSet::new(),
        }
    }

    fn ticket(&self, number: TicketNumber) -> Option<&Ticket> {
        let index = usize::try_from(number.0.checked_sub(1)?).ok()?;
        self.pages.get(index / PAGE_LEN)?.get(index % PAGE_LEN)
    }

    fn ticket_mut(&mut self, number: TicketNumber) -> &mut Ticket {
        let index = (number.0 - 1) as usize;
        self.dirty.insert((index / PAGE_LEN) as u64);
        &mut self.pages[index / PAGE_LEN][index % PAGE_LEN]
    }

    /// The owner of a ticket.
    pub(crate) fn owner(&self, number: TicketNumber) -> Option<UserId> {
        self.ticket(number).map(Ticket::user)
    }

    /// The ticket of a buyer. If the buyer joined again, the last one.
    pub(crate) fn ticket_of(&self, user: UserId) -> Option<TicketNumber> {
        let same = |&number: &u32| self.owner(TicketNumber(u64::from(number))) == Some(user);
        self.index.find(hash_of(user), same).map(|&number| TicketNumber(u64::from(number)))
    }

    /// Whether places are known.
    fn is_drawn(&self) -> bool {
        !matches!(self.head.state, QueueState::Scheduled | QueueState::Prequeue)
    }

    /// The place of a ticket; it must exist. Before the opening it is not final. A ticket that was not drawn has its
    /// own number as its place.
    fn place_of(&self, number: TicketNumber) -> u64 {
        let drawn = self.shuffle.as_ref().and_then(|shuffle| shuffle.position_of(number.0.checked_sub(1)?));
        drawn.map_or(number.0, |position| position + 1)
    }

    /// Whether places may be shown. A line that was closed before its draw has no drawn places.
    fn has_places(&self, method: Method) -> bool {
        self.head.draw.is_some() || self.is_drawn() && method != Method::Draw
    }

    /// The place of a ticket, if its owner may know it.
    pub(crate) fn public_place(&self, number: TicketNumber, method: Method) -> Option<u64> {
        self.has_places(method).then(|| self.place_of(number))
    }

    /// How many tickets are called before this place. Some that were given up before the draw are counted as well,
    /// until a step has computed their places.
    pub(crate) fn ahead(&self, place: u64) -> u64 {
        if let Some(ahead) = self.returned_until(place) {
            return ahead;
        }
        match place.saturating_sub(self.head.cursor) {
            0 => 0,
            ahead if self.rules.skips_leavers => ahead + self.returned_waiting() - self.gaps.before(place),
            ahead => ahead,
        }
    }

    /// Follows these rules from now on.
    pub(crate) fn set_rules(&mut self, rules: Rules) {
        self.rules = rules.up_to_level_3();
    }

    /// The ticket at a place, once places are known: drawn among the entrants, in join order behind them.
    pub(crate) fn ticket_at(&self, place: u64, method: Method) -> Option<TicketNumber> {
        let is_known = self.has_places(method) && (1..=self.head.joined).contains(&place);
        is_known.then(|| self.number_at(place))
    }

    /// The ticket at a place; it must exist. Before the opening it is not final.
    fn number_at(&self, place: u64) -> TicketNumber {
        let drawn = self.shuffle.as_ref().and_then(|shuffle| shuffle.index_at(place.checked_sub(1)?));
        TicketNumber(drawn.map_or(place, |index| index + 1))
    }

    /// The standing of a ticket, which must exist.
    pub(crate) fn standing(&self, number: TicketNumber) -> TicketStanding {
        let ticket = self.ticket(number).expect("the caller found the ticket");
        match ticket.flag() {
            Flag::Shopping | Flag::ShoppingBought => TicketStanding::Shopping { until: Timestamp(ticket.detail()) },
            Flag::Done => TicketStanding::Done,
            Flag::Left | Flag::LeftCalled | Flag::LeftShopping => TicketStanding::Left,
            Flag::Expired => TicketStanding::Expired,
            Flag::InLine => {
                let place = self.place_of(number);
                let in_line = if self.is_drawn() { TicketStanding::Waiting } else { TicketStanding::Prequeue };
                if place > self.head.cursor {
                    return in_line;
                }
                if let Some((segment, value)) = self.segment_of(place)
                    && !value.is_over
                {
                    return TicketStanding::Called { segment: Some(segment), claim_by: value.claim_by };
                }
                match self.returned.tickets.get(number.0) {
                    Some(None) => in_line,
                    Some(&Some(claim_by)) => TicketStanding::Called { segment: None, claim_by },
                    None => TicketStanding::Expired,
                }
            }
        }
    }

    /// The segment in which a place was called, unless it is over and dropped.
    fn segment_of(&self, place: u64) -> Option<(u64, &Segment)> {
        if place <= self.head.dropped_to {
            return None;
        }
        let (mut low, mut high) = (self.head.first_segment, self.head.next_segment);
        while low < high {
            let middle = low + (high - low) / 2;
            let segment = self.segments.get(middle)?;
            if segment.to < place {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        self.segments.get(low).filter(|segment| segment.from <= place).map(|segment| (low, segment))
    }

    /// Notes that seats are on sale for everybody while the line is open.
    pub(crate) fn record_public_sale(&mut self) {
        if self.head.state == QueueState::Open && !self.sells_openly {
            (self.sells_openly, self.attendance_dirty) = (true, true);
        }
    }

    /// See [`Rules::calls_for_free_seats`].
    pub(crate) fn calls_for_free_seats(&self) -> bool {
        self.rules.calls_for_free_seats
    }

    pub(crate) fn may_be_passed(&self) -> bool {
        self.rules.codes_pass_full_lines && self.sells_openly && self.head.state == QueueState::Open
    }

    pub(crate) fn sells_openly(&self) -> bool {
        self.sells_openly
    }

    pub(crate) fn set_state(&mut self, state: QueueState) {
        self.head.state = state;
        self.head_dirty = true;
    }

    /// Tickets that wait to be called.
    pub(crate) fn waiting(&self) -> u64 {
        let never_called = self.head.joined - self.head.cursor;
        never_called.saturating_sub(self.gaps.len() + self.unplaced.len() as u64) + self.returned_waiting()
    }

    /// A segment that is not yet dropped.
    pub(crate) fn segment(&self, number: u64) -> Option<&Segment> {
        self.segments.get(number)
    }

    /// Segments whose places can still be claimed.
    pub(crate) fn live_segments(&self) -> impl Iterator<Item = (u64, &Segment)> {
        self.segments.iter().filter(|(_, segment)| !segment.is_over)
    }

    /// Open sessions, in order of ticket.
    pub(crate) fn sessions(&self) -> impl Iterator<Item = (TicketNumber, Timestamp)> {
        let is_inside = |ticket: &Ticket| matches!(ticket.flag(), Flag::Shopping | Flag::ShoppingBought);
        self.tickets().filter(move |(_, ticket)| is_inside(ticket)).map(|(n, t)| (n, Timestamp(t.detail())))
    }

    fn tickets(&self) -> impl Iterator<Item = (TicketNumber, &Ticket)> {
        self.pages.iter().flatten().zip(1..).map(|(ticket, number)| (TicketNumber(number), ticket))
    }

    /// The owner of each ticket.
    pub(crate) fn owners(&self) -> impl Iterator<Item = UserId> {
        self.pages.iter().flatten().map(Ticket::user)
    }
}

impl std::fmt::Debug for Queue {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Line").field("head", &self.head).field("gaps", &self.gaps.len()).finish_non_exhaustive()
    }
}
