//! Levels: which rules a group follows, so that two versions of the program can serve it together.
//!
//! Every group has a level. It begins with 1, and the controller raises it once every node knows the next one: see
//! [`RaiseLevel`](crate::RaiseLevel). Code whose rule has changed asks [`Rules`], so a log is replayed by the rules
//! that it was written under. `docs/engine/levels.md` says how a rule, a command or a row is changed.

/// The number of a set of rules. A group follows one level; a program knows all levels up to its own.
pub type Level = u32;

/// The newest level that this program knows.
pub const LEVEL_MAX: Level = 4;

/// The oldest level whose rules this program still has.
pub const LEVEL_MIN: Level = 1;

/// Refuses a level whose rules this program no longer has: it would make another state of the same log.
pub fn check_not_outdated(level: Level) -> Result<(), String> {
    if level >= LEVEL_MIN {
        return Ok(());
    }
    Err(format!(
        "follows level {level}, and this program none below {LEVEL_MIN}: upgrade to a version that knows both first"
    ))
}

/// The differences between levels: one field for each changed rule.
///
/// This list grows with each rules level, so a pattern or a struct literal needs `..`. Released fields stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rules {
    /// A buyer who gave up a ticket, missed the call or has bought gets a new ticket by joining again. Without this
    /// rule the old ticket is returned for ever.
    pub may_rejoin: bool,
    /// The refunded places of an order are remembered, so that their passes are shown as void.
    pub keeps_refunded: bool,
    /// The buyer of a hold is remembered for a while after it ended, so that nobody else is told that it existed.
    pub keeps_holders: bool,
    /// Tickets that were given up count neither as ahead of others nor in the speed of the line.
    pub skips_leavers: bool,
    /// If a draw sets no time for joining, buyers can join at once. Without this rule nobody can join before the
    /// opening, and nothing is drawn.
    pub draws_join_at_once: bool,
    /// A closed line can be opened again, and tickets that waited in it are shown as closed, not as waiting.
    pub may_reopen: bool,
    /// Seats are side by side if their positions are. Without this rule the order of the plan counts.
    pub seats_by_place: bool,
    /// The entrants of a draw are published as an event as soon as they are fixed, before the randomness exists.
    pub tells_entrants: bool,
    /// Due money is refunded in steps. Each refund gets a fixed id before the payment provider is asked for it.
    pub plans_refunds: bool,
    /// A row may have no name: its seats are labelled by section and number.
    pub rows_may_be_unnamed: bool,
    /// The plan of a venue may block a seat from the start.
    pub plans_keep_seats_back: bool,
    /// The calls of a line are recorded over time, see [`Calls`](crate::Calls).
    pub counts_calls: bool,
    /// Buyers inside of whom no gateway has heard for a while, and who hold nothing, leave their room to others.
    pub notices_absence: bool,
    /// A buyer who missed the call gets the old ticket back by joining again, and is called before the others.
    pub keeps_missed_places: bool,
    /// The line calls no more buyers than there are free seats.
    pub calls_for_free_seats: bool,
    /// The deadlines of buyers move by the time in which the group had no leader.
    pub outages_stop_time: bool,
    /// Unblocking seats answers how they were blocked, so that it can be undone.
    pub tells_unblocked: bool,
    /// A session goes on while something is held with it, as long as it may be extended.
    pub holds_keep_sessions: bool,
    /// A draw with an announced opening does not open before it. When it closed is remembered, and whether the opening
    /// was moved to an earlier time.
    pub draws_on_time: bool,
    /// In a line in join order, those who join in the first minute get their places by lot.
    pub draws_first_joiners: bool,
    /// Time stands still for buyers called and inside while their line is closed, and a line that was closed before its
    /// opening waits for it once it is reopened.
    pub closing_stops_time: bool,
    /// An early opening that is undone takes back calls, sessions and unpaid seats, and the time of joining counts again.
    pub undoes_early_calls: bool,
    /// A venue has one show at a time, unless the organiser names the others: see
    /// [`ScheduleOverlapping`](crate::ScheduleOverlapping).
    pub one_show_at_a_time: bool,
    /// An area of a layout may have no places. Without this rule it has one at least.
    pub areas_may_be_full: bool,
    /// The limits of what people type, such as titles and names, count characters. Without this rule they count bytes.
    pub counts_characters: bool,
    /// A line that has called nobody for a while has no speed, and its estimates grow by the time that it has stood. Without
    /// this rule the calls before that keep them low.
    pub tells_standstill: bool,
    /// The tickets with which something was held are remembered, for [`Demand`](crate::Demand).
    pub counts_choices: bool,
    /// Refunds with their reasons, and changes of address and name, are remembered with their order.
    pub keeps_order_notes: bool,
    /// While a line calls nobody because no seat is free for everybody, the seats of a channel are held without a ticket.
    pub codes_pass_full_lines: bool,
    /// Gateways sign the cookies of guests with Ed25519. Without this rule they use RSA, since older ones accept no other.
    pub signs_cookies_with_ed25519: bool,
    /// A late payment goes back if its order was cancelled or its sale has closed. Without this rule it buys seats that are
    /// still free.
    pub ends_are_final: bool,
    /// The last eighth of the groups is left free for hot sales: other showtimes go there only if the rest is full.
    pub leaves_groups_free: bool,
}

impl Rules {
    /// The rules of a level.
    pub const fn at(level: Level) -> Self {
        let is_second = level >= 2;
        let is_third = level >= 3;
        Self {
            may_rejoin: is_second,
            keeps_refunded: is_second,
            keeps_holders: is_second,
            skips_leavers: is_second,
            draws_join_at_once: is_second,
            may_reopen: is_second,
            seats_by_place: is_second,
            tells_entrants: is_second,
            plans_refunds: is_second,
            rows_may_be_unnamed: is_second,
            plans_keep_seats_back: is_second,
            counts_calls: is_second,
            notices_absence: is_third,
            keeps_missed_places: is_third,
            calls_for_free_seats: is_third,
            outages_stop_time: is_third,
            tells_unblocked: is_third,
            holds_keep_sessions: is_third,
            draws_on_time: is_third,
            draws_first_joiners: is_third,
            closing_stops_time: is_third,
            undoes_early_calls: is_third,
            one_show_at_a_time: is_third,
            areas_may_be_full: is_third,
            counts_characters: is_third,
            tells_standstill: is_third,
            counts_choices: is_third,
            keeps_order_notes: is_third,
            codes_pass_full_lines: is_third,
            signs_cookies_with_ed25519: is_third,
            ends_are_final: is_third,
            leaves_groups_free: is_third,
        }
    }

    /// These rules without those of levels above 3.
    pub(crate) fn up_to_level_3(self) -> Self {
        if self == Self::at(1) || self == Self::at(2) { self } else { Self::at(3) }
    }
}

/// The lowest level that a command needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Needs {
    /// Of the group: below it the command is refused before it enters the log.
    pub group: Level,
    /// Of every program that applies the command.
    pub program: Level,
}

impl Needs {
    /// A command that was introduced with this level.
    pub const fn level(level: Level) -> Self {
        Self { group: level, program: level }
    }
}
