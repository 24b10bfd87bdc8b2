//! What everybody may know about a sale: how many people wait, who may buy, and at which prices.

use crate::{
    CategoryId, Gate, PriceList, SalePhase, ShowtimeId, ShowtimeOptions, ShowtimeView, TicketType, TierChoices,
    Timestamp, TypeSettings,
};
use serde::{Deserialize, Serialize};

/// For this many people at the front of a queue, [`QueueProfile::ahead_of`] is within 10% or five people.
pub const CLOSELY_COUNTED_MAX: u64 = 1_000;

/// The answer to [`ShardQuery::SaleStatus`](crate::ShardQuery::SaleStatus).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicStatus {
    /// The answer to [`ShardQuery::Showtime`](crate::ShardQuery::Showtime).
    pub view: ShowtimeView,
    /// The rest.
    pub sale: SaleStatus,
}

/// The public facts about a sale that [`ShowtimeView`] lacks.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SaleStatus {
    /// The people who wait.
    pub queue: QueueProfile,
    /// Who may join.
    pub gate: Gate,
    /// The name of the current phase. It may be empty.
    pub phase_name: String,
    /// The upcoming phases, earliest first.
    pub phases: Vec<SalePhase>,
    /// What a place costs now.
    pub prices: PriceList,
    /// Whether the sale tells people apart by [`AddressKey::of_inbox`](crate::AddressKey::of_inbox).
    pub folds_gmail_dots: bool,
    /// The types whose organiser has said whether they are tiers.
    pub tier_choices: TierChoices,
    /// The categories whose last entry day has ended.
    pub ended: Vec<CategoryId>,
    /// The replaced sale whose access codes this one uses. Its id is their salt.
    pub code_owner: Option<ShowtimeId>,
    /// The tour of a round or a date.
    pub tour: Option<Box<crate::TourStatus>>,
    /// What buyers may do with their passes. A round has those of its date if only one is on sale.
    pub pass_rules: crate::PassRules,
    /// What the queue has left to sell.
    pub supply: crate::Supply,
    /// Who is likely to get some of it. `None` unless a queue that sells seats is open or paused.
    pub chances: Option<crate::Chances>,
    /// How many of each category's available seats are reserved wheelchair spaces and companion seats. A round has those
    /// of its date if only one is on sale.
    pub reserved: Vec<u32>,
    /// Whether wheelchair spaces or companion seats are free, reserved or not, and nothing else is.
    pub has_only_accessible: bool,
}

impl PublicStatus {
    /// Builds the status from the answers to older queries, which know of no departures from the queue.
    pub fn new(
        view: ShowtimeView,
        gate: Gate,
        types: &[TicketType],
        options: &ShowtimeOptions,
        tier_choices: TierChoices,
        now: Timestamp,
    ) -> Self {
        let waiting = view.joined.saturating_sub(view.cursor);
        let types = TypeSettings::list(types, options, &tier_choices);
        let ended = options.entry_ends().into_iter().filter(|(_, end)| *end <= now);
        let sale = SaleStatus {
            queue: QueueProfile {
                waiting,
                called: view.cursor,
                claimed: view.cursor,
                cursor: view.cursor,
                ..QueueProfile::default()
            },
            gate,
            phase_name: options.phase_name.clone(),
            phases: options.phases.clone(),
            prices: PriceList::new(&view.availability, &types, options, now),
            folds_gmail_dots: false,
            tier_choices,
            ended: ended.map(|(category, _)| category).collect(),
            code_owner: None,
            tour: None,
            pass_rules: crate::PassRules::default(),
            supply: crate::Supply::default(),
            chances: None,
            reserved: Vec::new(),
            has_only_accessible: false,
        };
        Self { view, sale }
    }
}

/// How many people wait, and where. Its size does not depend on the length of the queue.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueueProfile {
    /// The people who wait to be called, without those who have left.
    pub waiting: u64,
    /// Those of them who missed their call and have rejoined. They are called first.
    pub returned: u64,
    /// The number of calls so far.
    pub called: u64,
    /// The number of calls after which the buyer began to choose seats.
    pub claimed: u64,
    /// The last position called.
    pub cursor: u64,
    /// Exact counts at some positions, in order. There are none unless people have left.
    pub marks: Vec<QueueMark>,
}

/// The position of somebody who waits, and the number of people between them and the cursor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueueMark {
    /// The position.
    pub position: u64,
    /// The number of people.
    pub ahead: u64,
}

impl QueueProfile {
    /// An upper bound on the people between the cursor and somebody who waits at this position. The
    /// [`returned`](Self::returned) are not included. `queue-ahead.js` has the same formula.
    pub fn ahead_of(&self, position: u64) -> u64 {
        let (before, after) = self.marks.split_at(self.marks.partition_point(|mark| mark.position <= position));
        let last = before.last().copied().unwrap_or(QueueMark { position: self.cursor + 1, ahead: 0 });
        let if_nobody_left = last.ahead + position.saturating_sub(last.position);
        after.first().map_or(if_nobody_left, |next| if_nobody_left.min(next.ahead.saturating_sub(1)))
    }
}
