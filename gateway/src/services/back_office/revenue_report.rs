//! A showtime's revenue report: every payment and refund, dated by the day it occurred.

use super::order_entries::{Entry, EntryKind, PricedOrder, SeatCounts};
use super::service::BackOfficeService;
use super::totals::{Amounts, Totals};
use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::common::spreadsheet::{Cell, Table, export_text, headers};
use crate::common::time_zones;
use crate::common::validation::order_number;
use crate::tokens::Caller;
use jiff::civil::Date;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BoughtView, GetOrders, GetWriteOffs, InGroup, LineId, LineState, Money, OrderFilter, OrderId, OrderLine,
    OrderState, OrderView, Places, ShowtimeId, Timestamp, order_part,
};
use vestibule_web::Language;

/// The page size and page limit for reading orders. The report fails for a showtime with more orders.
const PAGE_LEN: u32 = 1_000;
const PAGES_MAX: usize = 1_000;

/// A seat count and its money.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct RevenueTotals {
    /// Seats sold, less those returned.
    pub(crate) seats: i64,
    totals: Totals,
}

pub(crate) struct RevenueEntry {
    /// In the venue's time zone.
    pub(crate) day: Date,
    pub(crate) channel: Option<String>,
    /// The index of the price category, if the money belongs to one.
    pub(crate) category: Option<usize>,
    order: OrderId,
    kind: EntryKind,
    sums: RevenueTotals,
    ticket_type: String,
    promo_code: String,
}

/// All payments and refunds in a showtime's currency, sorted by day.
pub(crate) struct RevenueReport {
    pub(crate) showtime: Arc<Showtime>,
    /// Whether the sale has rounds or phases, so that an order without an allocation may be from a presale.
    has_stages: bool,
    entries: Vec<RevenueEntry>,
}

impl BackOfficeService {
    pub(crate) async fn get_revenue_report(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<RevenueReport, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let zone = time_zones::named(self.ctx.cached_event(showtime.info.event).await?.zone(showtime.info.venue));
        let categories: Vec<usize> = showtime.layout.map.seats().map(|seat| seat.category.0.into()).collect();
        let organisation = showtime.info.organisation;
        let mut filter = OrderFilter { organisation, showtime: Some(id), limit: PAGE_LEN, ..OrderFilter::default() };
        let view = self.ctx.read_settings(id).await?;
        let has_stages = id.tour().is_some() || !view.past_phases.is_empty() || !view.settings.phases.is_empty();
        let mut report = RevenueReport { showtime, has_stages, entries: Vec::new() };
        let now = self.ctx.clock.now();
        let write_offs = self.ctx.cluster.read(GetWriteOffs(id)).await?;
        for _ in 0..PAGES_MAX {
            let (orders, next) = self.ctx.cluster.read(InGroup(id.group(), GetOrders(filter.clone()))).await?;
            // Read the prices after the orders, so that they cover every order.
            report.showtime.read_terms(Consistency::Linearizable).await?;
            let terms = report.showtime.terms();
            let was_sold =
                |it: &&BoughtView| it.order.state == OrderState::Completed || it.refunded != Places::default();
            let sold: Vec<OrderId> = orders.iter().filter(was_sold).map(|it| it.order.order).collect();
            let mut details = self.ctx.read_orders(sold, (order_part::PricedLines, order_part::Account)).await?;
            for BoughtView { order, refunded, .. } in &orders {
                let (lines, mut refunds) =
                    details.remove(&order.order).map(|(lines, account)| (lines, account.refunds)).unwrap_or_default();
                // Refunds count only if the page shows places that they took back.
                if *refunded == Places::default() {
                    refunds.clear();
                }
                let entries = match &lines {
                    Some(lines) => entries_at_line_prices(order, &lines.lines, &refunds, now),
                    None => {
                        let kept = (order.state == OrderState::Completed).then_some(&order.places);
                        let priced = PricedOrder {
                            order,
                            prices: terms.prices_of(order.hold),
                            sold: report.count_by_category(kept.into_iter().chain([refunded]), &categories),
                            returned: report.count_by_category([refunded], &categories),
                            recorded: refunds
                                .iter()
                                .map(|(amount, ids)| {
                                    (*amount, report.count_by_category([&ids.iter().copied().collect()], &categories))
                                })
                                .collect(),
                        };
                        priced.entries(now).into_iter().map(|it| (it, String::new())).collect()
                    }
                };
                let entry = |(Entry { at, kind, category, seats, totals }, ticket_type)| RevenueEntry {
                    ticket_type,
                    promo_code: lines.as_ref().and_then(|it| it.promo_code.clone()).unwrap_or_default(),
                    day: time_zones::day(at, &zone),
                    channel: order.channel.clone(),
                    category,
                    order: order.order,
                    kind,
                    sums: RevenueTotals { seats, totals },
                };
                report.entries.extend(entries.into_iter().map(entry));
            }
            for write_off in &write_offs {
                let Some(BoughtView { order, .. }) = orders.iter().find(|it| it.order.order == write_off.order) else {
                    continue;
                };
                report.entries.push(RevenueEntry {
                    day: time_zones::day(write_off.at, &zone),
                    channel: order.channel.clone(),
                    category: None,
                    order: order.order,
                    kind: EntryKind::WriteOff,
                    sums: RevenueTotals {
                        seats: 0,
                        totals: Totals { written_off: write_off.amount, ..Totals::default() },
                    },
                    ticket_type: String::new(),
                    promo_code: String::new(),
                });
            }
            if next.is_none() {
                report.entries.sort_by_key(|entry| (entry.day, entry.order));
                return Ok(report);
            }
            filter.before = next;
        }
        Err(ServiceError::TooManyOrders)
    }
}

/// The entries of an order whose lines have their own prices. Exchanged lines count as never sold.
fn entries_at_line_prices(
    order: &OrderView,
    lines: &[OrderLine],
    refunds: &[(i64, Vec<LineId>)],
    now: Timestamp,
) -> Vec<(Entry, String)> {
    // Each combination of category, price and ticket type is counted like a category of its own.
    let mut groups = Vec::<(usize, Money, &str)>::new();
    let mut sold = SeatCounts::new();
    let mut returned = SeatCounts::new();
    let mut recorded: Vec<_> = refunds.iter().map(|it| (it.0, SeatCounts::new())).collect();
    for line in lines.iter().filter(|line| !line.is_exchanged) {
        let group = (usize::from(line.category.0), line.price, line.type_name.as_str());
        let index = groups.iter().position(|known| *known == group).unwrap_or(groups.len());
        if index == groups.len() {
            groups.push(group);
        }
        let is_returned = line.state == LineState::Void;
        if is_returned {
            *returned.entry(index).or_default() += 1;
            if let Some(at) = refunds.iter().position(|it| it.1.contains(&line.line_id)) {
                *recorded[at].1.entry(index).or_default() += 1;
            }
        }
        if is_returned || order.state == OrderState::Completed {
            *sold.entry(index).or_default() += 1;
        }
    }
    let prices: Vec<Money> = groups.iter().map(|it| it.1).collect();
    let has_exchange = lines.iter().any(|line| line.is_exchanged);
    let named = |mut entry: Entry| {
        let group = entry.category.and_then(|index| groups.get(index));
        entry.category = group.map(|it| it.0);
        if has_exchange && entry.kind == EntryKind::Payment {
            entry.kind = EntryKind::Exchange;
        }
        (entry, group.map(|it| it.2.to_owned()).unwrap_or_default())
    };
    PricedOrder { order, prices: &prices, sold, returned, recorded }.entries(now).into_iter().map(named).collect()
}

impl RevenueReport {
    /// Counts seats and standing places per category.
    fn count_by_category<'a>(&self, all: impl IntoIterator<Item = &'a Places>, categories: &[usize]) -> SeatCounts {
        let mut counts = BTreeMap::new();
        for places in all {
            let seats = places.seats.iter().filter_map(|seat| Some((*categories.get(seat.0 as usize)?, 1)));
            let of_area =
                |&(area, count): &(_, u32)| Some((self.showtime.layout.map.area(area)?.category.0.into(), count));
            for (category, count) in seats.chain(places.areas.iter().filter_map(of_area)) {
                *counts.entry(category).or_default() += i64::from(count);
            }
        }
        counts
    }

    /// Totals grouped by `key`.
    pub(crate) fn totals_by<K: Ord>(&self, key: impl Fn(&RevenueEntry) -> K) -> BTreeMap<K, RevenueTotals> {
        let mut all: BTreeMap<K, RevenueTotals> = BTreeMap::new();
        for entry in &self.entries {
            let sums = all.entry(key(entry)).or_default();
            *sums = sums.plus(entry.sums);
        }
        all
    }

    pub(crate) fn total(&self) -> RevenueTotals {
        self.entries.iter().fold(RevenueTotals::default(), |all, entry| all.plus(entry.sums))
    }

    pub(crate) fn amounts(&self, sums: RevenueTotals) -> Amounts {
        sums.totals.amounts(self.showtime.info.currency)
    }

    /// The name of a category; empty if there is none.
    pub(crate) fn category(&self, index: Option<usize>) -> String {
        let category = index.and_then(|index| self.showtime.layout.map.categories.get(index));
        category.map(|category| category.name.clone()).unwrap_or_default()
    }

    /// Builds an export table with the same labels as the page.
    pub(crate) fn table(&self, language: Language) -> Table {
        let no_channel = if self.has_stages { "no-allocation" } else { "general-sale" };
        let [everybody, sale, payment, exchange, refund, due] =
            [no_channel, "kind-sale", "kind-payment", "kind-exchange", "kind-refund", "kind-refund-pending"]
                .map(|key| export_text("sales", key, language));
        let write_off = export_text("sales", "kind-write-off", language);
        let rows = self.entries.iter().map(|entry| {
            let amounts = self.amounts(entry.sums);
            let kind = match entry.kind {
                EntryKind::Sale => &sale,
                EntryKind::Payment => &payment,
                EntryKind::Exchange => &exchange,
                EntryKind::Refund => &refund,
                EntryKind::RefundDue => &due,
                EntryKind::WriteOff => &write_off,
            };
            vec![
                Cell::Day(entry.day),
                Cell::Text(entry.channel.as_ref().unwrap_or(&everybody).clone()),
                Cell::Text(if entry.category.is_some() { self.category(entry.category) } else { kind.clone() }),
                Cell::Number(entry.sums.seats),
                Cell::Money(amounts.gross),
                Cell::Money(amounts.refunded),
                Cell::Text(amounts.gross.currency.to_string()),
                Cell::Money(amounts.net),
                Cell::Text(entry.order.to_string()),
                Cell::Text(kind.clone()),
                Cell::Money(amounts.refund_due),
                Cell::Money(amounts.unallocated),
                Cell::Text(order_number(entry.order)),
                Cell::Text(entry.ticket_type.clone()),
                Cell::Text(entry.promo_code.clone()),
                Cell::Money(amounts.written_off),
            ]
        });
        let columns = "day allocation price-band seats gross refunded currency net order kind refund-due unallocated \
                       order-number ticket-type promo-code written-off";
        Table { heads: headers("sales", columns, language), rows: rows.collect(), language }
    }
}

impl RevenueTotals {
    fn plus(self, more: Self) -> Self {
        Self { seats: self.seats + more.seats, totals: self.totals + more.totals }
    }
}
