//! A showtime's revenue report: the movements of its orders, each on its booking day.

use super::order_entries::{Entry, EntryKind, order_entries};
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
use vestibule_engine::{BoughtView, GetOrders, InGroup, OrderFilter, OrderId, OrderState, ShowtimeId, order_part};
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
    /// The booking day, in the organisation's time zone.
    pub(crate) day: Date,
    recorded_on: Date,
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
        let organisation = showtime.info.organisation;
        let zone = time_zones::named(self.ctx.organisation_time_zone(organisation).await?.as_deref());
        let mut filter = OrderFilter { organisation, showtime: Some(id), limit: PAGE_LEN, ..OrderFilter::default() };
        let view = self.ctx.read_settings(id).await?;
        let has_stages = id.tour().is_some() || !view.past_phases.is_empty() || !view.settings.phases.is_empty();
        let mut report = RevenueReport { showtime, has_stages, entries: Vec::new() };
        for _ in 0..PAGES_MAX {
            let (orders, next) = self.ctx.cluster.read(InGroup(id.group(), GetOrders(filter.clone()))).await?;
            let has_movements =
                |it: &&BoughtView| it.order.state == OrderState::Completed || !it.order.payments.is_empty();
            let ids: Vec<OrderId> = orders.iter().filter(has_movements).map(|it| it.order.order).collect();
            let mut all = self.ctx.read_orders(ids, order_part::Movements).await?;
            for BoughtView { order, .. } in &orders {
                let Some(movements) = all.remove(&order.order) else { continue };
                let entry = |Entry { days, kind, tickets, seats, totals }| RevenueEntry {
                    day: days.booked,
                    recorded_on: days.recorded,
                    channel: order.channel.clone(),
                    category: tickets.as_ref().map(|it| it.category.0.into()),
                    order: order.order,
                    kind,
                    sums: RevenueTotals { seats, totals },
                    ticket_type: tickets.map(|it| it.type_name).unwrap_or_default(),
                    promo_code: movements.promo_code.clone().unwrap_or_default(),
                };
                report.entries.extend(order_entries(&movements, order.total.currency, &zone).into_iter().map(entry));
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

impl RevenueReport {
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
        let everybody = export_text("sales", no_channel, language);
        let mut words = BTreeMap::new();
        let rows = self.entries.iter().map(|entry| {
            let amounts = self.amounts(entry.sums);
            let name = entry.kind.as_str();
            let kind = &*words.entry(name).or_insert_with(|| export_text("sales", &format!("kind-{name}"), language));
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
                Cell::Money(amounts.withdrawn),
                Cell::Day(entry.recorded_on),
            ]
        });
        let columns = "day allocation price-band seats gross refunded currency net order kind refund-due unallocated \
                       order-number ticket-type promo-code written-off chargebacks recorded-on";
        Table { heads: headers("sales", columns, language), rows: rows.collect(), language }
    }
}

impl RevenueTotals {
    fn plus(self, more: Self) -> Self {
        Self { seats: self.seats + more.seats, totals: self.totals + more.totals }
    }
}
