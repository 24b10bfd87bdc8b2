//! A showtime's revenue report: every payment and refund, dated by the day it occurred.

use super::sales_report::quantity;
use super::service::BackOfficeService;
use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::common::spreadsheet::{Cell, Table, export_text, headers};
use crate::common::time_zones;
use crate::tokens::Caller;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BoughtView, Money, OrderFilter, OrderId, OrderState, PaymentOutcome, Places, ShowtimeId, Timestamp,
};
use vestibule_web::Language;

/// The page size and page limit for reading orders. The report fails for a showtime with more orders.
const PAGE_LEN: u32 = 1_000;
const PAGES_MAX: usize = 1_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RevenueEntryKind {
    /// A sale in the category with this index.
    Sale(usize),
    /// A duplicate or late payment that bought nothing.
    Payment,
    Refund,
    /// Listed under today's date until the refund completes.
    PendingRefund,
}

/// A seat count, and amounts in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct RevenueTotals {
    /// Negative for returned seats.
    pub(crate) seats: i64,
    pub(crate) gross: i64,
    pub(crate) returned: i64,
}

pub(crate) struct RevenueEntry {
    /// In the venue's time zone.
    pub(crate) day: Date,
    pub(crate) order: OrderId,
    pub(crate) channel: Option<String>,
    pub(crate) purpose: RevenueEntryKind,
    pub(crate) sums: RevenueTotals,
}

/// All payments and refunds in a showtime's currency, sorted by day.
pub(crate) struct RevenueReport {
    pub(crate) showtime: Arc<Showtime>,
    entries: Vec<RevenueEntry>,
    /// Totals by category index. Uncategorised amounts come last.
    pub(crate) by_category: BTreeMap<usize, RevenueTotals>,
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
        let (mut report, now) =
            (RevenueReport { showtime, entries: Vec::new(), by_category: BTreeMap::new() }, self.ctx.clock.now());
        for _ in 0..PAGES_MAX {
            let (orders, next) = self.ctx.cluster.orders(id.group(), filter.clone()).await?;
            // Read the prices after the orders, so that they cover every order.
            report.showtime.read_terms(Consistency::Linearizable).await?;
            let terms = report.showtime.terms();
            for bought in &orders {
                report.add_order(bought, terms.prices_of(bought.order.hold), &categories, now, &zone);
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

fn face_value(prices: &[Money], category: usize, seats: i64) -> i64 {
    prices.get(category).map_or(0, |price| price.amount.saturating_mul(seats))
}

impl RevenueReport {
    /// Adds an order's entries. They sum to its captured and refunded totals, even if the order no longer lists every
    /// payment.
    fn add_order(
        &mut self,
        BoughtView { order, refunded, .. }: &BoughtView,
        prices: &[Money],
        categories: &[usize],
        now: Timestamp,
        zone: &TimeZone,
    ) {
        let kept = (order.state == OrderState::Completed).then_some(&order.places);
        let sold = self.count_by_category(kept.into_iter().chain([refunded]), categories);
        let returned = order.refunded.amount.saturating_add(order.refund_due.amount);
        self.add_to_categories(
            prices,
            &sold,
            &self.count_by_category([refunded], categories),
            order.captured.amount,
            returned,
        );
        let mut moved: Vec<_> = order.payments.iter().collect();
        moved.retain(|payment| {
            payment.outcome == PaymentOutcome::Succeeded && payment.amount.currency == order.total.currency
        });
        let paid =
            moved.iter().position(|payment| !sold.is_empty() && !payment.refund && payment.amount == order.total);
        let paid_at = paid.map_or(order.placed_at, |at| moved.remove(at).at);

        let (came, went) = (
            |gross| RevenueTotals { gross, ..RevenueTotals::default() },
            |returned| RevenueTotals { returned, ..RevenueTotals::default() },
        );
        let sale = |(category, seats): (usize, i64)| {
            (
                paid_at,
                RevenueEntryKind::Sale(category),
                RevenueTotals { seats, ..came(face_value(prices, category, seats)) },
            )
        };
        let mut lines: Vec<_> = sold.into_iter().map(sale).collect();
        lines.extend(moved.iter().map(|payment| match payment.refund {
            true => (payment.at, RevenueEntryKind::Refund, went(payment.amount.amount)),
            false => (payment.at, RevenueEntryKind::Payment, came(payment.amount.amount)),
        }));
        let listed = lines.iter().fold(RevenueTotals::default(), |all, (.., sums)| all.plus(*sums));
        lines.push((paid_at, RevenueEntryKind::Payment, came(order.captured.amount - listed.gross)));
        lines.push((paid_at, RevenueEntryKind::Refund, went(order.refunded.amount - listed.returned)));
        lines.push((now, RevenueEntryKind::PendingRefund, went(order.refund_due.amount)));
        // Refunds do not record their seats, so returned seats are attributed to the largest refund.
        let refunds = lines
            .iter_mut()
            .rev()
            .filter(|(_, purpose, _)| matches!(purpose, RevenueEntryKind::Refund | RevenueEntryKind::PendingRefund));
        if let Some((.., sums)) = refunds.max_by_key(|(.., sums)| sums.returned) {
            sums.seats = -i64::from(quantity(refunded));
        }
        let lines = lines.into_iter().filter(|(.., sums)| *sums != RevenueTotals::default());
        self.entries.extend(lines.map(|(at, purpose, sums)| RevenueEntry {
            day: time_zones::day(at, zone),
            order: order.order,
            channel: order.channel.clone(),
            purpose,
            sums,
        }));
    }

    /// Counts seats and standing places per category.
    fn count_by_category<'a>(
        &self,
        all: impl IntoIterator<Item = &'a Places>,
        categories: &[usize],
    ) -> BTreeMap<usize, i64> {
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

    /// Allocates an order's gross and refunded amounts to categories. A goodwill refund gets a category only if the
    /// order has exactly one.
    fn add_to_categories(
        &mut self,
        prices: &[Money],
        sold: &BTreeMap<usize, i64>,
        back: &BTreeMap<usize, i64>,
        gross: i64,
        returned: i64,
    ) {
        let mut rest = RevenueTotals { seats: 0, gross, returned };
        let mut shares = Vec::new();
        for (&category, &seats) in sold {
            let (back, gross) = (back.get(&category).copied().unwrap_or(0), face_value(prices, category, seats));
            let is_all = sold.len() == 1 && gross == rest.gross;
            let returned = if is_all { rest.returned } else { face_value(prices, category, back).min(rest.returned) };
            (rest.gross, rest.returned) = (rest.gross - gross, rest.returned - returned);
            shares.push((category, RevenueTotals { seats: seats - back, gross, returned }));
        }
        for (category, share) in
            shares.into_iter().chain((rest != RevenueTotals::default()).then_some((usize::MAX, rest)))
        {
            let sums = self.by_category.entry(category).or_default();
            *sums = sums.plus(share);
        }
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

    /// The gross, refunded and net amounts.
    pub(crate) fn money(&self, sums: RevenueTotals) -> [Money; 3] {
        let currency = self.showtime.info.currency;
        [sums.gross, sums.returned, sums.gross.saturating_sub(sums.returned)].map(|amount| Money { amount, currency })
    }

    /// The name of a category; empty if there is none.
    pub(crate) fn category(&self, index: usize) -> String {
        self.showtime.layout.map.categories.get(index).map(|category| category.name.clone()).unwrap_or_default()
    }

    /// Builds an export table with the same labels as the page.
    pub(crate) fn table(&self, language: Language) -> Table {
        let [everybody, payment, refund, due] = ["general-sale", "kind-payment", "kind-refund", "kind-refund-pending"]
            .map(|key| export_text("sales", key, language));
        let rows = self.entries.iter().map(|entry| {
            let [gross, returned, net] = self.money(entry.sums);
            let what = match entry.purpose {
                RevenueEntryKind::Sale(category) => self.category(category),
                RevenueEntryKind::Payment => payment.clone(),
                RevenueEntryKind::Refund => refund.clone(),
                RevenueEntryKind::PendingRefund => due.clone(),
            };
            vec![
                Cell::Day(entry.day),
                Cell::Text(entry.channel.as_ref().unwrap_or(&everybody).clone()),
                Cell::Text(what),
                Cell::Number(entry.sums.seats),
                Cell::Money(gross),
                Cell::Money(returned),
                Cell::Text(gross.currency.to_string()),
                Cell::Money(net),
                Cell::Text(entry.order.to_string()),
            ]
        });
        let heads = headers("sales", "day allocation price-band seats gross refunded currency net order", language);
        Table { heads, rows: rows.collect(), language }
    }
}

impl RevenueTotals {
    fn plus(self, more: Self) -> Self {
        let (gross, returned) = (self.gross.saturating_add(more.gross), self.returned.saturating_add(more.returned));
        Self { seats: self.seats + more.seats, gross, returned }
    }
}
