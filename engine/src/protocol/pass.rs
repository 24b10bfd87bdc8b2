//! Order lines and what happens to their passes after the sale: check-in, transfer and return. All commands need
//! level 4. `docs/engine/passes.md` has the rules.

use crate::{AreaId, CategoryId, LanguageCode, LineId, Money, OrderId, PassRefusal, ShowtimeId, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// The maximum number of scans in one [`RecordScans`].
pub const SCANS_MAX: usize = 256;

/// The maximum length of a door's name, in characters.
pub const DOOR_LEN_MAX: usize = 60;

/// The maximum number of doors of a showtime.
pub(crate) const DOORS_MAX: usize = 200;

/// How often one pass can be sent, including transfers that were taken back.
pub(crate) const TRANSFERS_PER_PASS_MAX: usize = 10;

/// The reason of the block on a seat that its order lost while the guest was inside.
pub const OCCUPIED_BLOCK_REASON: &str = "its guest was inside when the ticket became void";

/// Whether a line admits its holder.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LineState {
    /// The order is not paid, or its payment was reversed.
    Unpaid,
    /// The pass is valid.
    Valid,
    /// The pass is valid, although its price was refunded.
    RefundedButKept,
    /// The place was taken back.
    Void,
}

impl LineState {
    /// Whether the pass admits its holder.
    pub const fn is_valid(self) -> bool {
        matches!(self, Self::Valid | Self::RefundedButKept)
    }
}

/// The person who has a pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassHolder {
    /// The order's buyer.
    Buyer,
    /// The recipient of the order's transfer with this number.
    Recipient(u32),
}

/// The state of a [`PassTransfer`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassTransferState {
    /// The recipient has not accepted yet.
    Pending,
    /// The recipient has accepted, and may have passed it on since.
    Accepted,
    /// The sender took it back.
    Cancelled,
}

/// The transfer of one pass to another person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassTransfer {
    /// Its index among the order's transfers.
    pub number: u32,
    /// The line.
    pub line_id: LineId,
    /// The sender.
    pub from: PassHolder,
    /// The recipient's address, or [`ERASED_ADDRESS`](crate::ERASED_ADDRESS).
    pub email: String,
    /// The language of emails to the recipient.
    pub language: LanguageCode,
    /// The state.
    pub state: PassTransferState,
    /// When it was sent.
    pub sent_at: Timestamp,
    /// When it entered its current state.
    pub changed_at: Timestamp,
}

/// Where and when a pass was admitted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckIn {
    /// The door.
    pub door: String,
    /// The log time, or the device's time for an offline scan.
    pub at: Timestamp,
    /// The scan's nonce.
    pub nonce: u64,
}

/// One seat or standing place of an order. Lines are never removed, and standing numbers are never reused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderLine {
    /// The id within the order.
    pub line_id: LineId,
    /// The price category.
    pub category: CategoryId,
    /// The price at which it was sold, after any discount.
    pub price: Money,
    /// Its share of a promo code's, a complimentary sale's or an exchange's discount.
    pub discount: Money,
    /// The ticket type.
    pub ticket_type: crate::TicketTypeId,
    /// The type's current name. Empty for the full price.
    pub type_name: String,
    /// What the holder must show at the door. It may be empty.
    pub condition: String,
    /// Whether the line is void because it was exchanged, and not refunded.
    pub is_exchanged: bool,
    /// Starts at 1 and grows with each transfer, and when an exchanged seat returns to its order. Only a code of this generation is valid.
    pub generation: u16,
    /// The state.
    pub state: LineState,
    /// Who has the pass. While a transfer is pending, this is the sender.
    pub holder: PassHolder,
    /// The number of the pending transfer.
    pub pending_transfer: Option<u32>,
    /// Whether the pass has admitted somebody, who may have left since.
    pub is_used: bool,
    /// The check-in, while the holder is inside.
    pub inside: Option<CheckIn>,
    /// Why the buyer cannot return the pass; `None` if they can.
    pub return_refusal: Option<PassRefusal>,
}

impl OrderLine {
    /// Whether this person may see the entry code. Nobody may while a transfer is pending.
    pub fn shows_code_to(&self, viewer: PassHolder) -> bool {
        self.state.is_valid() && self.holder == viewer && self.pending_transfer.is_none()
    }
}

/// The lines of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderLines {
    /// The order.
    pub order: OrderId,
    /// Its showtime.
    pub showtime: ShowtimeId,
    /// All lines, ordered by id.
    pub lines: Vec<OrderLine>,
    /// All transfers, ordered by number.
    pub transfers: Vec<PassTransfer>,
    /// The showtime's return terms, if returns are allowed.
    pub returns: Option<ReturnTerms>,
    /// The promo code that the order was placed with.
    pub promo_code: Option<String>,
    /// The order's sale, exchanges and payouts at the counter.
    pub counter: crate::CounterHistory,
    /// What the showtime's terms allow. The released encoding has no room for them, so only the
    /// part [`Lines`](crate::order_part::Lines) of an order carries them.
    #[serde(skip)]
    pub rules: crate::PassRules,
}

/// What a scan records.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ScanAction {
    /// The holder enters.
    In,
    /// The holder leaves, and may enter again.
    Out,
    /// Cancels the current check-in. If a nonce is given, only the check-in with that nonce is cancelled, so that a door
    /// cannot undo another door's scan by accident.
    Undo(Option<u64>),
}

/// One scan. The caller has verified the code's signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Scan {
    /// The order in the code.
    pub order: OrderId,
    /// The line in the code.
    pub line_id: LineId,
    /// The generation in the code; `None` if staff found the pass by name.
    pub generation: Option<u16>,
    /// What to record.
    pub action: ScanAction,
    /// A random number that identifies the scan. Repeating a recorded scan returns its verdict and changes nothing.
    pub nonce: u64,
    /// The device's time, if the device was offline and has already let the holder pass. A refused offline check-in is
    /// recorded as a [`ScanConflict`].
    pub offline_at: Option<Timestamp>,
}

/// The decision on a scan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ScanVerdict {
    /// The check-in, check-out or undo is recorded.
    Valid,
    /// The holder is already inside.
    AlreadyUsed,
    /// There is no check-in to end or to undo, or the repeated check-in has been undone.
    NotInside,
    /// The pass was refunded, returned or withdrawn.
    Void,
    /// The order is not paid.
    Unpaid,
    /// The pass was transferred, and this is its old code.
    Replaced,
    /// The showtime is cancelled.
    Cancelled,
    /// The order belongs to another showtime.
    WrongShowtime,
    /// The order or the code's generation does not exist, as after restoring an older backup.
    Unknown,
    /// The pass's category is not valid at this time: see [`EntryWindow`](crate::EntryWindow).
    WrongTime,
}

/// The result of one scan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScanResult {
    /// The decision.
    pub verdict: ScanVerdict,
    /// For [`AlreadyUsed`](ScanVerdict::AlreadyUsed) and [`Replaced`](ScanVerdict::Replaced), the current check-in.
    pub earlier: Option<CheckIn>,
    /// The line's ticket type; the full price if the line is unknown.
    pub ticket_type: crate::TicketTypeId,
}

/// An offline check-in that would have been refused online.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScanConflict {
    /// The order.
    pub order: OrderId,
    /// The line.
    pub line_id: LineId,
    /// The offline check-in.
    pub scan: CheckIn,
    /// Why it would have been refused.
    pub result: ScanResult,
    /// When it was synced.
    pub synced_at: Timestamp,
}

/// The counts of one door.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DoorCounts {
    /// The door's name.
    pub door: String,
    /// Check-ins, including those after a check-out and excluding undone ones.
    pub check_ins: u64,
    /// Check-outs.
    pub check_outs: u64,
    /// Offline check-ins that would have been refused.
    pub conflicts: u64,
    /// When its last scan was recorded.
    pub last_scan_at: Timestamp,
}

/// The arrivals at a showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrivals {
    /// Seats and standing places that are sold now.
    pub sold: u64,
    /// Passes that have admitted somebody.
    pub arrived: u64,
    /// The people inside, including those whom an offline door admitted with a used or void pass.
    pub inside: u64,
    /// The doors, in the order of their first scan.
    pub doors: Vec<DoorCounts>,
    /// The latest 200 conflicts, newest first.
    pub conflicts: Vec<ScanConflict>,
}

/// A pass in the list for offline scanners.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedPass {
    /// The order.
    pub order: OrderId,
    /// The line.
    pub line_id: LineId,
    /// The current generation.
    pub generation: u16,
    /// The state.
    pub state: LineState,
    /// Whether the holder is inside.
    pub is_inside: bool,
    /// The ticket type.
    pub ticket_type: crate::TicketTypeId,
}

/// One page of a showtime's passes, ordered by order and line. Orders that never had passes are left out.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassPage {
    /// The passes, including void ones.
    pub passes: Vec<ListedPass>,
    /// The `from` of the next page.
    pub next: Option<u64>,
    /// Whether the showtime is cancelled, so that no pass is valid.
    pub is_cancelled: bool,
}

/// The conditions on which buyers may return passes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReturnTerms {
    /// The deadline. Returns also end when the showtime begins.
    pub until: Timestamp,
    /// Whether somebody must be on the waitlist for the pass's category.
    pub only_with_waitlist: bool,
}

/// Decides and records the scans of one door, in order. Returns [`Outcome::Scanned`](crate::Outcome::Scanned).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordScans {
    /// The showtime that the door admits to.
    pub showtime: ShowtimeId,
    /// The door's name, 1 to [`DOOR_LEN_MAX`] characters.
    pub door: String,
    /// 1 to [`SCANS_MAX`] scans.
    pub scans: Vec<Scan>,
}

/// Sends a pass to another person, which voids its current code. The caller has authenticated the sender. Returns
/// [`Outcome::PassTransfer`](crate::Outcome::PassTransfer).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferPass {
    /// The order.
    pub order: OrderId,
    /// The line.
    pub line_id: LineId,
    /// The sender, who must have the pass.
    pub from: PassHolder,
    /// The recipient's address.
    pub email: String,
    /// The language of emails to the recipient.
    pub language: LanguageCode,
}

/// Accepts a pending transfer. The caller has authenticated the recipient. Idempotent. Returns
/// [`Outcome::PassTransfer`](crate::Outcome::PassTransfer).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcceptPassTransfer {
    /// The order.
    pub order: OrderId,
    /// The transfer's number.
    pub transfer: u32,
}

/// Takes a pending transfer back. The sender gets a new code. Idempotent. Returns
/// [`Outcome::PassTransfer`](crate::Outcome::PassTransfer).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelPassTransfer {
    /// The order.
    pub order: OrderId,
    /// The transfer's number.
    pub transfer: u32,
    /// The authenticated caller, who must be the sender.
    pub by: PassHolder,
}

/// Allows or forbids returns.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetReturnTerms {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The terms; `None` forbids returns.
    pub terms: Option<ReturnTerms>,
}

/// Returns passes for a refund, and puts their places on sale again. Returns
/// [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReturnPasses {
    /// The order.
    pub order: OrderId,
    /// The order's buyer.
    pub user: UserId,
    /// 1 to 1,000 lines.
    pub line_ids: Vec<LineId>,
}

/// Refunds particular passes on the organiser's behalf, even used or transferred ones, and puts their places on sale
/// again. Returns [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundPasses {
    /// The order.
    pub order: OrderId,
    /// 1 to 1,000 lines.
    pub line_ids: Vec<LineId>,
    /// At most 200 characters.
    pub reason: String,
}

/// The places of these lines.
impl FromIterator<LineId> for crate::Places {
    fn from_iter<I: IntoIterator<Item = LineId>>(line_ids: I) -> Self {
        let mut places = Self::default();
        for line_id in line_ids.into_iter().collect::<std::collections::BTreeSet<_>>() {
            match (line_id.as_standing(), places.areas.last_mut()) {
                (Some((area, _)), Some((last, count))) if area == *last => *count += 1,
                (Some((area, _)), _) => places.areas.push((area, 1)),
                (None, _) => places.seats.extend(line_id.as_seat()),
            }
        }
        places
    }
}

impl crate::Places {
    /// The lines that a new order of these places has, ordered by id.
    pub fn line_ids(&self) -> Vec<LineId> {
        let standing =
            |&(area, count): &(AreaId, u32)| (0..count).map(move |index| LineId::standing(area, index as u16));
        self.seats.iter().map(|&seat| LineId::seat(seat)).chain(self.areas.iter().flat_map(standing)).collect()
    }
}
