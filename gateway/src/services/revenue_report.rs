//! The money of a showtime, one movement after the other: each payment and each refund, on its own day.

use super::sales_report::quantity;
use super::state::Desk;
use crate::common::error::Fault;
use crate::common::spreadsheet::{Cell, Table, export_text, headers};
use crate::common::time_zones;
use crate::cache::Showtime;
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

/// The most orders in one answer, and the most answers. A showtime with more has no books here.
const PAGE_LEN: u32 = 1_000;
const PAGES_MAX: usize = 1_000;

/// What money moved for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Places of the category with this index.
    Sale(usize),
    /// A payment that bought nothing: a second one, or one that came too late.
    Payment,
    Refund,
    /// A refund that is on its way. It stands under today until it has its day.
    Due,
}

/// Seats and money, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Sums {
    /// Less than 0 if they were returned.
    pub(crate) seats: i64,
    pub(crate) gross: i64,
    pub(crate) returned: i64,
}

pub(crate) struct Movement {
    /// At the venue.
    pub(crate) day: Date,
    pub(crate) order: OrderId,
    pub(crate) channel: Option<String>,
    pub(crate) purpose: Purpose,
    pub(crate) sums: Sums,
}

/// All movements in the currency of a showtime, by day.
pub(crate) struct Movements {
    pub(crate) showtime: Arc<Showtime>,
    list: Vec<Movement>,
    /// The same by the index of the category. What belongs to none comes last.
    pub(crate) by_category: BTreeMap<usize, Sums>,
}

impl Desk {
    pub(crate) async fn see_movements(&self, caller: Caller, id: ShowtimeId) -> Result<Movements, Fault> {
        let (_, showtime) = self.own_showtime(caller, id).await?;
        let zone = time_zones::named(self.on_the_bill(showtime.info.event).await?.zone(showtime.info.venue));
        let categories: Vec<usize> = showtime.layout.map.seats().map(|seat| seat.category.0.into()).collect();
        let organisation = showtime.info.organisation;
        let mut filter = OrderFilter { organisation, showtime: Some(id), limit: PAGE_LEN, ..OrderFilter::default() };
        let (mut movements, now) =
            (Movements { showtime, list: Vec::new(), by_category: BTreeMap::new() }, self.clock.now());
        for _ in 0..PAGES_MAX {
            let (orders, next) = self.cluster.orders(id.group(), filter.clone()).await?;
            // After the orders, so that the prices of all of them are known.
            movements.showtime.read_particulars(Consistency::Linearizable).await?;
            let particulars = movements.showtime.particulars();
            for bought in &orders {
                movements.add(bought, particulars.prices_of(bought.order.hold), &categories, now, &zone);
            }
            if next.is_none() {
                movements.list.sort_by_key(|movement| (movement.day, movement.order));
                return Ok(movements);
            }
            filter.before = next;
        }
        Err(Fault::TooManyOrders)
    }
}

fn worth(prices: &[Money], category: usize, seats: i64) -> i64 {
    prices.get(category).map_or(0, |price| price.amount.saturating_mul(seats))
}

impl Movements {
    /// Adds those of an order. They add up to what it has taken and returned, also if it no longer lists every payment.
    fn add(
        &mut self,
        BoughtView { order, refunded, .. }: &BoughtView,
        prices: &[Money],
        categories: &[usize],
        now: Timestamp,
        zone: &TimeZone,
    ) {
        let kept = (order.state == OrderState::Completed).then_some(&order.places);
        let sold = self.count(kept.into_iter().chain([refunded]), categories);
        let returned = order.refunded.amount.saturating_add(order.refund_due.amount);
        self.add_to_categories(prices, &sold, &self.count([refunded], categories), order.captured.amount, returned);
        let mut moved: Vec<_> = order.payments.iter().collect();
        moved.retain(|payment| {
            payment.outcome == PaymentOutcome::Succeeded && payment.amount.currency == order.total.currency
        });
        let paid =
            moved.iter().position(|payment| !sold.is_empty() && !payment.refund && payment.amount == order.total);
        let paid_at = paid.map_or(order.placed_at, |at| moved.remove(at).at);

        let (came, went) = (|gross| Sums { gross, ..Sums::default() }, |returned| Sums { returned, ..Sums::default() });
        let sale = |(category, seats): (usize, i64)| {
            (paid_at, Purpose::Sale(category), Sums { seats, ..came(worth(prices, category, seats)) })
        };
        let mut lines: Vec<_> = sold.into_iter().map(sale).collect();
        lines.extend(moved.iter().map(|payment| match payment.refund {
            true => (payment.at, Purpose::Refund, went(payment.amount.amount)),
            false => (payment.at, Purpose::Payment, came(payment.amount.amount)),
        }));
        let listed = lines.iter().fold(Sums::default(), |all, (.., sums)| all.plus(*sums));
        lines.push((paid_at, Purpose::Payment, came(order.captured.amount - listed.gross)));
        lines.push((paid_at, Purpose::Refund, went(order.refunded.amount - listed.returned)));
        lines.push((now, Purpose::Due, went(order.refund_due.amount)));
        // A refund does not say for which seats it is: they stand beside the largest one.
        let refunds =
            lines.iter_mut().rev().filter(|(_, purpose, _)| matches!(purpose, Purpose::Refund | Purpose::Due));
        if let Some((.., sums)) = refunds.max_by_key(|(.., sums)| sums.returned) {
            sums.seats = -i64::from(quantity(refunded));
        }
        let lines = lines.into_iter().filter(|(.., sums)| *sums != Sums::default());
        self.list.extend(lines.map(|(at, purpose, sums)| Movement {
            day: time_zones::day(at, zone),
            order: order.order,
            channel: order.channel.clone(),
            purpose,
            sums,
        }));
    }

    /// How many places of each category these are.
    fn count<'a>(&self, all: impl IntoIterator<Item = &'a Places>, categories: &[usize]) -> BTreeMap<usize, i64> {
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

    /// Shares out what an order has taken and returned. Goodwill has a category only if the order has just one.
    fn add_to_categories(
        &mut self,
        prices: &[Money],
        sold: &BTreeMap<usize, i64>,
        back: &BTreeMap<usize, i64>,
        gross: i64,
        returned: i64,
    ) {
        let mut rest = Sums { seats: 0, gross, returned };
        let mut shares = Vec::new();
        for (&category, &seats) in sold {
            let (back, gross) = (back.get(&category).copied().unwrap_or(0), worth(prices, category, seats));
            let is_all = sold.len() == 1 && gross == rest.gross;
            let returned = if is_all { rest.returned } else { worth(prices, category, back).min(rest.returned) };
            (rest.gross, rest.returned) = (rest.gross - gross, rest.returned - returned);
            shares.push((category, Sums { seats: seats - back, gross, returned }));
        }
        for (category, share) in shares.into_iter().chain((rest != Sums::default()).then_some((usize::MAX, rest))) {
            let sums = self.by_category.entry(category).or_default();
            *sums = sums.plus(share);
        }
    }

    /// The sums of those that have something in common.
    pub(crate) fn by<K: Ord>(&self, key: impl Fn(&Movement) -> K) -> BTreeMap<K, Sums> {
        let mut all: BTreeMap<K, Sums> = BTreeMap::new();
        for movement in &self.list {
            let sums = all.entry(key(movement)).or_default();
            *sums = sums.plus(movement.sums);
        }
        all
    }

    pub(crate) fn total(&self) -> Sums {
        self.list.iter().fold(Sums::default(), |all, movement| all.plus(movement.sums))
    }

    /// Gross, returned and net.
    pub(crate) fn money(&self, sums: Sums) -> [Money; 3] {
        let currency = self.showtime.info.currency;
        [sums.gross, sums.returned, sums.gross.saturating_sub(sums.returned)].map(|amount| Money { amount, currency })
    }

    /// The name of a category; empty if there is none.
    pub(crate) fn category(&self, index: usize) -> String {
        self.showtime.layout.map.categories.get(index).map(|category| category.name.clone()).unwrap_or_default()
    }

    /// As a table for a file, in the words of the page.
    pub(crate) fn table(&self, language: Language) -> Table {
        let [everybody, payment, refund, due] = ["general-sale", "kind-payment", "kind-refund", "kind-refund-pending"]
            .map(|key| export_text("sales", key, language));
        let rows = self.list.iter().map(|movement| {
            let [gross, returned, net] = self.money(movement.sums);
            let what = match movement.purpose {
                Purpose::Sale(category) => self.category(category),
                Purpose::Payment => payment.clone(),
                Purpose::Refund => refund.clone(),
                Purpose::Due => due.clone(),
            };
            vec![
                Cell::Day(movement.day),
                Cell::Text(movement.channel.as_ref().unwrap_or(&everybody).clone()),
                Cell::Text(what),
                Cell::Number(movement.sums.seats),
                Cell::Money(gross),
                Cell::Money(returned),
                Cell::Text(gross.currency.to_string()),
                Cell::Money(net),
                Cell::Text(movement.order.to_string()),
            ]
        });
        let heads = headers("sales", "day allocation price-band seats gross refunded currency net order", language);
        Table { heads, rows: rows.collect(), language }
    }
}

impl Sums {
    fn plus(self, more: Self) -> Self {
        let (gross, returned) = (self.gross.saturating_add(more.gross), self.returned.saturating_add(more.returned));
        Self { seats: self.seats + more.seats, gross, returned }
    }
}
