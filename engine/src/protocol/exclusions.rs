//! Exclusions: staff remove people from a tour, and can undo that. They need level 7.
//!
//! A *person* is an account with its merged guests, or else a guest. `docs/engine/exclusions.md` has the rules.

use crate::{LanguageCode, Millis, Money, ReviewCutoff, SignalFilter, SignalKind, TicketId, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// The maximum number of exclusions of a tour, including those that were undone.
pub const EXCLUSIONS_MAX: usize = 1_000;
/// The maximum number of people in a list.
pub const EXCLUSION_LIST_LEN_MAX: usize = 10_000;
/// The maximum number of people whom one exclusion of a group bars.
pub const EXCLUSION_GROUP_LEN_MAX: u32 = 250_000;
/// The maximum length of a reason and of a contact, in characters.
pub const EXCLUSION_TEXT_LEN_MAX: usize = 200;
/// The delay before refunds, unless staff choose another.
pub const REFUND_DELAY_DEFAULT: Millis = Millis::from_secs(48 * 3_600);
/// The longest delay before refunds.
pub const REFUND_DELAY_MAX: Millis = Millis::from_secs(7 * 86_400);
/// The maximum number of people or keys that one query looks up or lists. It ignores any more.
pub const PEOPLE_PER_QUERY_MAX: usize = 1_000;

/// Numbers the exclusions of a tour, from 1.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ExclusionNumber(pub u16);

/// Whom an exclusion bars. It skips those who are barred already.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExclusionTarget {
    /// A group as staff have previewed it.
    Group {
        /// The signals, at least one.
        filter: SignalFilter,
        /// The time of the preview.
        cutoff: ReviewCutoff,
        /// The number of people in the preview, 1 to [`EXCLUSION_GROUP_LEN_MAX`]. No more are barred.
        people_max: u32,
    },
    /// 1 to [`EXCLUSION_LIST_LEN_MAX`] people, each by any of their ids.
    People(Vec<UserId>),
}

/// A decision of staff to exclude people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewExclusion {
    /// The people.
    pub target: ExclusionTarget,
    /// What they are told, 1 to [`EXCLUSION_TEXT_LEN_MAX`] characters.
    pub reason: String,
    /// Where they can contest it, 1 to [`EXCLUSION_TEXT_LEN_MAX`] characters.
    pub contact: String,
    /// How long they keep their tickets, at most [`REFUND_DELAY_MAX`].
    pub refund_delay: Millis,
}

/// How far an exclusion has come. The first four follow each other, and each of them can lead to `Undoing`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExclusionStage {
    /// People are being barred, and their places ended.
    Barring,
    /// All places have ended, and the delay before refunds runs.
    Waiting,
    /// Their orders are being refunded.
    Refunding,
    /// All refunds are due or paid.
    Finished,
    /// Everybody is being readmitted.
    Undoing,
    /// Everybody was readmitted.
    Undone,
}

/// What an exclusion has done so far. No count ever decreases.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExclusionCounts {
    /// The people whom it has barred.
    pub people: u32,
    /// The places that it has ended.
    pub places: u32,
    /// The orders that it has refunded, wholly or in part.
    pub refunded_orders: u32,
    /// The tickets that those refunds took back.
    pub refunded_tickets: u32,
    /// The people who were readmitted, singly or with everybody.
    pub readmitted: u32,
}

/// An exclusion. It is stored, and outlasts its people and texts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExclusionView {
    /// Its number.
    pub number: ExclusionNumber,
    /// When staff decided it.
    pub at: Timestamp,
    /// The signals of its group. Empty for a list.
    pub signals: Vec<SignalKind>,
    /// The number of people in its preview or its list.
    pub selected: u32,
    /// See [`NewExclusion::reason`]. Empty once it is erased.
    pub reason: String,
    /// See [`NewExclusion::contact`]. Empty once it is erased.
    pub contact: String,
    /// The earliest time for its refunds.
    pub refund_at: Timestamp,
    /// How far it has come.
    pub stage: ExclusionStage,
    /// When staff undid all of it.
    pub undone_at: Option<Timestamp>,
    /// Whether its retention has ended. Its people are then unknown, and no longer barred.
    pub is_erased: bool,
    /// What it has done.
    pub counts: ExclusionCounts,
}

/// What excluding some people would take from them now.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExclusionImpact {
    /// The people who are not barred yet. The other counts are theirs.
    pub people: u32,
    /// The people who are barred already.
    pub already_excluded: u32,
    /// Their places that are neither used nor given up, including those whose call was missed.
    pub places: u32,
    /// Their unpaid orders, which are cancelled at once.
    pub unpaid_orders: u32,
    /// Their paid orders that have a ticket to refund.
    pub orders: u32,
    /// The tickets to refund.
    pub tickets: u32,
    /// Those of the tickets that somebody else has accepted.
    pub transferred_tickets: u32,
    /// The tickets that have admitted somebody, and are not refunded.
    pub used_tickets: u32,
    /// The refunds, with one sum for each currency, in the order of their codes.
    pub amounts: Vec<Money>,
}

/// What an excluded or readmitted person is told.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExclusionNotice {
    /// The exclusion.
    pub exclusion: ExclusionView,
    /// The person's account, or else the guest.
    pub user: UserId,
    /// When they were readmitted. `None` while they are barred.
    pub readmitted_at: Option<Timestamp>,
    /// Their latest place in the last round that they joined, for its reference.
    pub ticket: Option<TicketId>,
    /// Whether they have a turn now, or wait in a round that has not closed for good.
    pub has_place: bool,
    /// The number of tickets that they have now.
    pub tickets: u32,
    /// The number of their tickets that the exclusion has refunded.
    pub refunded_tickets: u32,
    /// The address and language that they gave in a queue, or else with their latest order. An account's own comes first.
    pub email: Option<(String, LanguageCode)>,
}

impl ExclusionNotice {
    /// Whether the exclusion has refunded tickets of theirs, or still will. A finished one leaves them those that they have.
    pub fn loses_tickets(&self) -> bool {
        self.refunded_tickets > 0 || self.tickets > 0 && self.exclusion.stage != ExclusionStage::Finished
    }
}
