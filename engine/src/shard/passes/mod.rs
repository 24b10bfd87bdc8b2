//! Order lines, and the commands on their passes: `check_in`, `transfers` and `returns`. `prices` has
//! what each line cost, and `terms` what the organiser restricts.
//!
//! An order's lines are stored once one of them is scanned, transferred, priced or refunded by id. Until then they are derived
//! from its places: the standing places that it still has are numbered from 0, and the refunded ones follow.

mod audit;
mod check_in;
mod generations;
mod presence;
pub(super) mod prices;
mod returns;
mod scan_log;
pub(super) mod terms;
mod transfers;
mod windows;

use super::Shard;
use crate::group_state::Events;
use crate::incremental::{QueryBudget, cost};
use crate::storage::attributes::attributes;
use crate::storage::memory::vec_bytes;
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{
    AreaId, CheckIn, Event, LineId, LineState, ListedPass, Money, News, OrderId, OrderLine, OrderLines, OrderState,
    OrderView, PassHolder, PassPage, PassTransfer, PassTransferState, Places, ReturnTerms, ScanAction, ScanConflict,
    ShowtimeId, TicketTypeId,
};
use check_in::Attendance;
use prices::{LinePrice, PromoUse};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(super) struct Passes {
    /// The stored lines, by order counter.
    pub(super) lines: Table<StoredLines>,
    /// By order counter and line.
    pub(super) attributes: StoredMap<[u64; 2], LineAttributes>,
    /// The counts of each showtime that has had a scan.
    pub(super) attendance: StoredMap<[u64; 1], Attendance>,
    /// Conflicts by showtime, order, line and nonce.
    pub(super) conflicts: StoredMap<[u64; 4], ScanConflict>,
    pub(super) return_terms: StoredMap<[u64; 1], ReturnTerms>,
    /// The hash of each recipient's address, with the order counter. Derived from the lines.
    recipients: BTreeSet<(u128, u64)>,
}

attributes! {
    pub(super) struct LineAttributes {
        /// These replace the scans of [`StoredLine`].
        scans: Option<ScansSinceReset>,
        skipped_generations: SkippedGenerations,
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ScansSinceReset {
    /// How often the showtime's scans had been reset.
    pub(super) resets: u32,
    pub(super) log: Vec<scan_log::LoggedScan>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SkippedGenerations {
    /// The latest restore epoch in which the code changed.
    pub(super) epoch: crate::Sequence,
    /// The generations that were skipped in all epochs.
    pub(super) count: u16,
}

fn line_key(order: OrderId, line_id: LineId) -> [u64; 2] {
    [order.counter(), u64::from(line_id.0)]
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct StoredLines {
    /// Ordered by id.
    lines: Vec<StoredLine>,
    transfers: Vec<PassTransfer>,
    promo: Option<PromoUse>,
}

impl StoredLines {
    pub(super) fn heap_bytes(&self) -> usize {
        let scans: usize = self.lines.iter().map(|line| vec_bytes(&line.scans)).sum();
        vec_bytes(&self.lines) + scans + vec_bytes(&self.transfers)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct RecordedScan {
    nonce: u64,
    action: ScanAction,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct StoredLine {
    id: LineId,
    is_void: bool,
    /// The number of check-ins that were not undone.
    check_ins: u32,
    inside: Option<CheckIn>,
    /// The latest recorded scans, oldest first.
    scans: Vec<RecordedScan>,
    /// `None` if the line costs the list price of the order's hold.
    price: Option<LinePrice>,
    /// Whether the line is void because of an exchange.
    is_exchanged: bool,
    /// How often the line was exchanged.
    exchanges: u8,
}

impl StoredLine {
    fn new(line_id: LineId, is_void: bool) -> Self {
        Self {
            id: line_id,
            is_void,
            check_ins: Default::default(),
            inside: Default::default(),
            scans: Default::default(),
            price: Default::default(),
            is_exchanged: Default::default(),
            exchanges: Default::default(),
        }
    }

    fn ticket_type(&self) -> TicketTypeId {
        self.price.map_or(TicketTypeId::FULL_PRICE, |price| price.ticket_type)
    }
}

impl StoredLines {
    fn line(&self, line_id: LineId) -> Option<&StoredLine> {
        self.lines.binary_search_by_key(&line_id, |line| line.id).ok().map(|index| &self.lines[index])
    }

    fn line_mut(&mut self, line_id: LineId) -> &mut StoredLine {
        let index = self.lines.binary_search_by_key(&line_id, |line| line.id).expect("the caller found the line");
        &mut self.lines[index]
    }

    fn transfers_of(&self, line_id: LineId) -> impl DoubleEndedIterator<Item = &PassTransfer> {
        self.transfers.iter().filter(move |transfer| transfer.line_id == line_id)
    }

    fn latest(&self, line_id: LineId, state: PassTransferState) -> Option<&PassTransfer> {
        self.transfers_of(line_id).rfind(|transfer| transfer.state == state)
    }

    fn holder(&self, line_id: LineId) -> PassHolder {
        self.latest(line_id, PassTransferState::Accepted)
            .map_or(PassHolder::Buyer, |it| PassHolder::Recipient(it.number))
    }

    /// The transfers whose recipients have this pass or can still accept it.
    fn live_transfers(&self, line_id: LineId) -> impl Iterator<Item = &PassTransfer> {
        let states = [PassTransferState::Accepted, PassTransferState::Pending];
        states.into_iter().filter_map(move |state| self.latest(line_id, state))
    }
}

impl Passes {
    pub(super) fn finish_load(&mut self) {
        self.recipients = self.index_recipients();
    }
}

fn count_in(places: &Places, area: AreaId) -> u32 {
    places.areas.iter().find(|it| it.0 == area).map_or(0, |it| it.1)
}

impl Shard {
    /// The lines of places that are refunded. `exact` names them. Without it, an area gives up its highest numbers, but used
    /// and transferred passes later, and lines whose own price was refunded last.
    fn choose_lines(
        &self,
        order: &OrderView,
        all: &StoredLines,
        places: &Places,
        exact: Option<&[LineId]>,
    ) -> BTreeSet<LineId> {
        let choose = |&(area, count): &(AreaId, u32)| {
            let is_there = |line: &&StoredLine| !line.is_void && line.id.as_standing().is_some_and(|it| it.0 == area);
            let mut lines: Vec<_> = all.lines.iter().filter(is_there).collect();
            lines.sort_by_cached_key(|it| {
                let is_refunded = it.price.is_some_and(|price| price.is_refunded);
                (
                    is_refunded,
                    self.presence(order, it.id).is_used,
                    all.live_transfers(it.id).next().is_some(),
                    Reverse(it.id),
                )
            });
            lines.into_iter().take(count as usize).map(|line| line.id)
        };
        match exact {
            Some(line_ids) => line_ids.iter().copied().collect(),
            None => {
                places.seats.iter().map(|&it| LineId::seat(it)).chain(places.areas.iter().flat_map(choose)).collect()
            }
        }
    }

    /// An order's stored lines, or else the lines derived from its places.
    fn lines_of(&self, order: &OrderView) -> Cow<'_, StoredLines> {
        let counter = order.order.counter();
        if let Some(stored) = self.passes.lines.get(counter) {
            return Cow::Borrowed(stored);
        }
        let mut lines = Vec::new();
        for (places, is_void) in [(Some(&order.places), false), (self.refunded.get(counter), true)] {
            let Some(places) = places else { continue };
            let standing = places.areas.iter().flat_map(|&(area, count)| {
                let first = if is_void { count_in(&order.places, area) } else { 0 };
                (first..first.saturating_add(count)).map(move |index| LineId::standing(area, index as u16))
            });
            let line_ids = places.seats.iter().map(|&seat| LineId::seat(seat)).chain(standing);
            lines.extend(line_ids.map(|line_id| StoredLine::new(line_id, is_void)));
        }
        lines.sort_by_key(|line| line.id);
        Cow::Owned(StoredLines { lines, transfers: Vec::new(), promo: None })
    }

    /// Returns an order's lines for modification, and stores them first if necessary. The order must exist.
    fn lines_mut(&mut self, id: OrderId) -> &mut StoredLines {
        if let Cow::Owned(derived) = self.lines_of(self.order(id).expect("the caller found the order")) {
            self.passes.lines.insert(id.counter(), derived);
        }
        self.passes.lines.get_mut(id.counter()).expect("the lines were just stored")
    }

    fn line_state(&self, order: &OrderView, all: &StoredLines, line: &StoredLine) -> LineState {
        let is_refunded = |refunded: &Places| match line.id.as_standing() {
            // Only their number is stored, so the first places of the area count as the refunded ones.
            Some((area, _)) => {
                let before = all.lines.iter().filter(|it| (LineId::standing(area, 0)..line.id).contains(&it.id));
                (before.filter(|it| !it.is_void).count() as u32) < count_in(refunded, area)
            }
            None => refunded.seats.iter().any(|&seat| LineId::seat(seat) == line.id),
        };
        match () {
            () if line.is_void => LineState::Void,
            () if order.state != OrderState::Completed => LineState::Unpaid,
            () if all.is_priced() => match line.price.is_some_and(|price| price.is_refunded) {
                true => LineState::RefundedButKept,
                false => LineState::Valid,
            },
            () if self.refunded_but_kept.get(order.order.counter()).is_some_and(is_refunded) => {
                LineState::RefundedButKept
            }
            () => LineState::Valid,
        }
    }

    pub(super) fn order_lines(&self, id: OrderId) -> Option<OrderLines> {
        let order = self.order(id).ok()?;
        let showtime = self.showtimes.get(&order.showtime)?;
        let all = self.lines_of(order);
        let view = |line: &StoredLine| {
            let LinePrice { ticket_type, price, discount, .. } = self.line_price(order, &all, line);
            let named = self.sold_type(order, line.id, ticket_type);
            let presence::Presence { is_used, inside, .. } = self.presence(order, line.id);
            OrderLine {
                line_id: line.id,
                category: showtime.category_of(line.id),
                price: Money { amount: price, ..order.total },
                discount: Money { amount: discount, ..order.total },
                ticket_type,
                type_name: named.name.to_owned(),
                condition: named.condition.to_owned(),
                is_exchanged: line.is_exchanged,
                generation: self.generation(order.order, &all, line.id),
                state: self.line_state(order, &all, line),
                holder: all.holder(line.id),
                pending_transfer: all.latest(line.id, PassTransferState::Pending).map(|it| it.number),
                is_used,
                inside,
                return_refusal: self.check_return(order, &all, line.id).err(),
            }
        };
        Some(OrderLines {
            order: id,
            showtime: order.showtime,
            lines: all.lines.iter().map(view).collect(),
            transfers: all.transfers.clone(),
            returns: self.return_terms(order.showtime),
            promo_code: all.promo.as_ref().map(|it| it.code.clone()),
            counter: self.counter_history(order),
            rules: crate::PassRules::default(),
        })
    }

    /// One page of a showtime's passes. `from` counts the showtime's orders.
    pub(super) fn pass_page(&self, id: ShowtimeId, from: u64) -> Option<PassPage> {
        let showtime = self.showtimes.get(&id)?;
        let mut budget = QueryBudget::new(&self.state.bounds);
        let mut page = PassPage { is_cancelled: showtime.require_not_cancelled().is_err(), ..PassPage::default() };
        for (&counter, next) in showtime.orders.get(usize::try_from(from).ok()?..)?.iter().zip(from + 1..) {
            let order = self.orders.get(counter)?;
            let all = self.lines_of(order);
            let was_reversed = || {
                self.transactions.of(order.order).is_some_and(|it| it.transactions.iter().any(|it| it.is_reversed()))
            };
            if order.state == OrderState::Completed || all.lines.iter().any(|line| line.is_void) || was_reversed() {
                page.passes.extend(all.lines.iter().map(|line| ListedPass {
                    order: order.order,
                    line_id: line.id,
                    generation: self.generation(order.order, &all, line.id),
                    state: self.line_state(order, &all, line),
                    is_inside: self.presence(order, line.id).inside.is_some(),
                    ticket_type: self.sold_type(order, line.id, line.ticket_type()).listed_id,
                }));
            }
            budget.spend(3 * self.orders.read_cost(counter) + cost::COPY * all.lines.len());
            if budget.is_spent() {
                page.next = Some(next).filter(|next| *next < showtime.orders.len() as u64);
                break;
            }
        }
        Some(page)
    }

    pub(super) fn check_in_counts(&self, id: ShowtimeId, from: u64) -> crate::ShardAnswer {
        let mut counts = Vec::new();
        let mut next = None;
        let mut budget = QueryBudget::new(&self.state.bounds);
        let showtime = self.passes.attendance.get(&[id.0]).and_then(|_| self.showtimes.get(&id));
        let counters = showtime.and_then(|it| it.orders.get(usize::try_from(from).ok()?..)).unwrap_or_default();
        for (order, read) in counters.iter().filter_map(|&it| self.orders.get(it)).zip(1..) {
            let all = self.lines_of(order);
            let used = all.lines.iter().filter(|it| !it.is_void && self.presence(order, it.id).is_used).count() as u32;
            counts.extend((used > 0).then_some((order.order, used)));
            budget.spend(2 * self.orders.read_cost(order.order.counter()) + cost::COPY * all.lines.len());
            if budget.is_spent() {
                next = Some(from + read);
                break;
            }
        }
        crate::ShardAnswer::CheckInCounts(counts, next)
    }

    /// Voids the lines of places that an order is about to lose. See [`Self::choose_lines`].
    pub(super) fn void_lines(&mut self, id: OrderId, places: &Places, exact: Option<&[LineId]>, events: &mut Events) {
        let order = self.order(id).expect("the caller found the order");
        let showtime = order.showtime;
        let is_reported = self.state.rules().tracks_order_changes;
        let report = |line_ids: &BTreeSet<LineId>, events: &mut Events| {
            if is_reported {
                let line_ids = line_ids.iter().copied().collect();
                events.push(showtime, Event::PassesVoided { order: id, line_ids, places: places.clone() });
            }
        };
        if exact.is_none() && self.passes.lines.get(id.counter()).is_none() {
            let standing = places.areas.iter().flat_map(|&(area, count)| {
                let end = count_in(&order.places, area);
                (end.saturating_sub(count)..end).map(move |index| LineId::standing(area, index as u16))
            });
            report(&places.seats.iter().map(|&seat| LineId::seat(seat)).chain(standing).collect(), events);
            return;
        }
        let is_cancelled = self.showtimes[&showtime].require_not_cancelled().is_err();
        let line_ids = self.choose_lines(order, &self.lines_of(order), places, exact);
        let all = self.lines_mut(id);
        report(&line_ids, events);
        for line_id in line_ids {
            all.line_mut(line_id).is_void = true;
            for &PassTransfer { number: transfer, .. } in all.live_transfers(line_id) {
                let event = match is_cancelled {
                    true => Event::RecipientInformed { order: id, transfer, news: News::CalledOff },
                    false => Event::TransferredPassVoided { order: id, transfer },
                };
                events.push(showtime, event);
            }
        }
    }
}
