//! More for the pages of organisers.

use crate::views::{Forms, Moment, Money, OrderFinances, Show, SoldBy};
use serde::Serialize;

/// More for the pages of organisers.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OfficeDetails {
    /// Signing in: the address of this site, for the command that makes a link.
    pub site: String,
    /// The figures of one showtime. They take the place of the list of showtimes.
    pub figures: Option<ShowtimeStatsView>,
    /// With those: the ids of the dates of its show, to compare them.
    pub dates: Vec<String>,
    /// The figures of several showtimes. They take the place of the list of showtimes.
    pub comparison: Option<Comparison>,
    /// Guest list: more for each of its rows.
    pub guests: Vec<GuestMarks>,
    /// Guest list: the seats that are held for somebody.
    pub held: Vec<HeldSeats>,
    /// Orders: those that are ticked.
    pub ticks: OrderSelection,
    /// One order: what organisers did to it.
    pub notes: Vec<OrderNoteView>,
    /// One order: what the mail server said, if the last mail to its address has not arrived.
    pub bounce: Option<String>,
    /// One order: whether its tickets were just sent again.
    pub is_resent: bool,
    /// One order: whether a refund was not made because there had been another.
    pub is_refunded_before: bool,
    /// Held seats: the channel of the code that is shown.
    pub code_for: String,
    /// Held seats: whether a code was asked for without a name.
    pub lacks_name: bool,
    /// Terms: how many other dates of the show are still to come.
    pub other_dates: u64,
    /// Terms: whether the limits are for those as well.
    pub is_for_all_dates: bool,
    /// Terms: those whose limits could not be changed.
    pub failed_dates: Vec<Moment>,
    /// Terms: the form for transfers, and whether the house has a bank account.
    pub transfers: Option<(Forms, bool)>,
    /// Terms: whether the sale has a group of the cluster for itself.
    pub rush: Option<DedicatedGroupView>,
    /// Terms: whether it was just moved for that.
    pub has_moved: bool,
    /// Planner: whether it is to have one.
    pub expects_rush: bool,
    /// Console: how many payments a minute the provider takes.
    pub payments_max: Option<u32>,
    /// One order: its money.
    pub books: Option<OrderFinances>,
}

/// Whether a sale has a group of the cluster for itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DedicatedGroupView {
    /// Until when it has.
    pub until: Option<Moment>,
    /// With how many other shows it shares its group.
    pub others: u64,
    /// How it would get one, `stays` or `moves`, or why not: `live`, `not-selling`, `other-plan`, `none-left`.
    pub way: &'static str,
}

/// How far the buyers of a showtime got, and how fast it sold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowtimeStatsView {
    /// The showtime.
    pub show: Show,
    /// The steps that are counted, in order. The last is `paid`.
    pub steps: Vec<FunnelStep>,
    /// Buyers who paid without a place in the queue, although there is one.
    pub paid_outside: u64,
    /// Whether the sale has ended or is sold out, so that those who wait get no turn.
    pub is_over: bool,
    /// Seats and places that are free, in baskets or sold.
    pub for_sale: u64,
    /// Those that are sold.
    pub sold: u64,
    /// The same in per cent.
    pub sold_percent: u64,
    /// When the sale opened, if it has.
    pub opened_at: Option<Moment>,
    /// Sold in the first ten minutes, the first hour and the first day.
    pub sold_within: [u64; 3],
    /// For 25, 50, 90 and 100 per cent: the seconds until they were sold.
    pub sold_after: Vec<(u64, Option<u64>)>,
    /// What came in.
    pub gross: Money,
    /// What was refunded, or is on its way.
    pub returned: Money,
    /// What is left.
    pub net: Money,
}

/// A step on the way to a ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FunnelStep {
    /// `queued`, `called`, `entered`, `chose`, `ordered` or `paid`.
    pub name: String,
    /// How many got at least this far.
    pub reached: u64,
    /// The same in per cent of the first step.
    pub percent: u64,
    /// How many are at this step now.
    pub still: u64,
    /// How many gave up at it.
    pub gave_up: u64,
}

/// Several showtimes side by side.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Comparison {
    /// Their figures, by date.
    pub shows: Vec<ShowtimeStatsView>,
    /// Those that can be chosen, by date.
    pub choices: Vec<ShowChoice>,
    /// The most that are compared.
    pub max: u64,
    /// Whether more were chosen.
    pub is_cut: bool,
    /// Whether one of them gave no answer.
    pub is_incomplete: bool,
}

/// A showtime that can be compared.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowChoice {
    /// Its id.
    pub showtime: String,
    /// The title of its event.
    pub title: String,
    /// When it begins.
    pub starts_at: Moment,
    /// Whether it is compared now.
    pub is_chosen: bool,
}

/// What the door looks for in a row of the guest list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct GuestMarks {
    /// What stands before the last name, the last name, and what follows it.
    pub name: [String; 3],
    /// How many of the seats are wheelchair spaces.
    pub wheelchairs: u32,
}

/// Seats that are held for somebody.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct HeldSeats {
    /// For whom.
    pub name: String,
    /// The channel whose code buys them, if any.
    pub channel: Option<String>,
    /// The seats, by row.
    pub places: Vec<String>,
    /// How many.
    pub quantity: u64,
}

/// The orders that are ticked in a list of several pages.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderSelection {
    /// The ids of all of them.
    pub ticked: Vec<String>,
    /// Those that are not on this page.
    pub elsewhere: Vec<String>,
    /// Whether another page could bring more than can be refunded at once.
    pub is_full: bool,
    /// The cursor of this page; empty for the first.
    pub cursor: String,
    /// That of the next page; empty if there is none.
    pub next: String,
}

/// Something that an organiser did to an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderNoteView {
    /// `refunded`, `readdressed`, `renamed` or `named`.
    pub what: String,
    /// Of a refund: how much.
    pub amount: Option<Money>,
    /// The reason of a refund, or the address or name before.
    pub text: String,
    /// When.
    pub at: Moment,
    /// How many entries of the order's history come before it; at least 1.
    pub after: u64,
}

/// Seats, and how they are or were kept back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatsUndo {
    /// The seats, as text.
    pub words: String,
    /// Why they were kept back.
    pub reason: String,
    /// The channel for which they were reserved, if any.
    pub channel: Option<String>,
}

/// Something that a file says about seats, and that is not understood.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatQuestion {
    /// The title of the column.
    pub source: String,
    /// What stands there.
    pub text: String,
    /// How many seats it concerns.
    pub count: u64,
    /// Those seats, by row.
    pub seats: Vec<String>,
    /// How many more rows there are.
    pub more: u64,
    /// The answer that is proposed: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: String,
}

/// The places of an area for standing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AreaPlaces {
    /// Its name.
    pub name: String,
    /// All of them.
    pub capacity: u32,
    /// Those that are not on sale.
    pub kept_back: u32,
    /// Those that are held or sold.
    pub taken: u32,
    /// The rest.
    pub free: u32,
}

/// The money of a showtime. The lines of each table add up to the same total.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RevenueTables {
    /// By price. Money that belongs to no price, such as refunds, has a line without a name.
    pub categories: Vec<RevenueRow>,
    /// By the day on which the money moved.
    pub days: Vec<RevenueRow>,
    /// By channel.
    pub channels: Vec<RevenueRow>,
    /// All together.
    pub total: RevenueRow,
}

/// A sum of movements.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RevenueRow {
    /// What they have in common.
    pub by: SoldBy,
    /// Seats sold, less those returned.
    pub quantity: i64,
    /// What came in.
    pub revenue: Money,
    /// What went back, or is on its way.
    pub returned: Money,
    /// What is left.
    pub net: Money,
}
