//! Sales reports and guest lists.

use super::last_names::last_name;
use super::service::BackOfficeService;
use super::totals::Totals;
use crate::cache::{CachedEvent, Layout, Showtime};
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::spreadsheet::{Cell, Table, headers};
use crate::common::validation::order_number;
use crate::services::inventory::seat_notation::format_places;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Span, Timestamp as Instant};
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::convert::orders::contact_email;
use vestibule_cluster::Consistency;
use vestibule_cluster::succession::SOLD_BEFORE;
use vestibule_engine::{
    BlockView, BoughtView, Calls, ENDED_BLOCK_REASON, GetCalls, GetCheckInCounts, GetOrders, GetPricingOptions,
    GetSales, GetSalesBreakdown, GetSalesValues, GetSeats, InGroup, Money, OrderFilter, OrderId, OrderLine, OrderState,
    PLAN_BLOCK_REASON, PassHolder, Places, PricingOptions, SEAT_WHEELCHAIR, SalesBreakdown, SalesView, ShowtimeId,
    Timestamp, order_part, plain,
};
use vestibule_web::Language;

/// The number of days reported, ending today. Earlier sales count towards the first day.
const DAYS_MAX: i64 = 400;
/// The maximum number of orders on a guest list. A longer one is refused, because a part of it would mislead.
const GUESTS_MAX: usize = 200_000;
/// The maximum number of queries per guest list. Each query scans a bounded number of orders.
const QUERIES_MAX: usize = 1_000;
/// The page size for reading orders.
const PAGE_LEN: u32 = 1_000;
/// How many orders are queried for their transfers concurrently.
const CONCURRENCY: usize = 16;

/// Sales for one day, channel and category, excluding refunded seats.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DailySales {
    /// In the time zone of the venue.
    pub(crate) day: Date,
    pub(crate) channel: Option<String>,
    /// The index of the category in the layout.
    pub(crate) category: usize,
    pub(crate) quantity: u64,
    /// At the prices of the showtime.
    pub(crate) revenue: Money,
}

/// Refunds, paid or due, for orders of one day and one channel.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DailyRefunds {
    /// In the time zone of the venue.
    pub(crate) day: Date,
    pub(crate) channel: Option<String>,
    pub(crate) amount: Money,
}

/// A showtime's sales and refunds.
pub(crate) struct DailySalesReport {
    pub(crate) showtime: Arc<Showtime>,
    /// By day, then by channel, then by category.
    pub(crate) sold: Vec<DailySales>,
    /// By day, then by channel.
    pub(crate) returned: Vec<DailyRefunds>,
}

/// A showtime's sales by ticket type, promo code and tax rate.
pub(crate) struct ShowtimeBreakdown {
    pub(crate) showtime: Arc<Showtime>,
    pub(crate) sales: Box<SalesBreakdown>,
    pub(crate) pricing: PricingOptions,
}

/// One order on the guest list.
#[derive(Debug, Clone)]
pub(crate) struct Guest {
    pub(crate) order: OrderId,
    pub(crate) name: Option<String>,
    /// Empty for a customer at the counter who gave none.
    pub(crate) email: String,
    pub(crate) places: Places,
    /// The places whose valid tickets the buyer has sent to others. They must not be admitted by the buyer's name.
    pub(crate) sent: Places,
    /// The number of valid tickets of each type other than the full price.
    pub(crate) ticket_types: Vec<(String, u64)>,
    promo_code: String,
    /// How many of the tickets were scanned.
    checked_in: i64,
}

/// A showtime's guests, sorted by last name, or by email address where the name is missing.
pub(crate) struct ShowtimeGuestList {
    pub(crate) showtime: Arc<Showtime>,
    pub(crate) cached_event: Option<Arc<CachedEvent>>,
    pub(crate) list: Vec<Guest>,
}

impl BackOfficeService {
    /// Sales by day, channel and category.
    pub(crate) async fn get_sales_report(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<DailySalesReport, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let cached_event = self.ctx.cached_event(showtime.info.event).await.ok();
        let zone = crate::common::time_zones::named(
            cached_event.as_ref().and_then(|cached_event| cached_event.zone(showtime.info.venue)),
        );
        let days = days_until(self.ctx.clock.now(), &zone)?;
        let starts = days.iter().map(|(_, at)| *at).collect();
        let query = GetSalesValues { showtime: showtime.id(), days: starts };
        let (found, worth) = self.ctx.cluster.read(query).await?.ok_or_else(no_such_showtime)?;
        let sold = found.sold.into_iter().zip(worth).filter_map(|(sold, revenue)| {
            let day = days.get(sold.day as usize)?.0;
            let category = usize::from(sold.category.0);
            Some(DailySales { day, channel: sold.channel, category, quantity: sold.quantity, revenue })
        });
        // The shard counts part payments as due for refund, under the day and channel of their orders.
        let mut refunds = found.returned;
        if !refunds.is_empty() {
            for order in self.ctx.list_pending_orders(&showtime).await? {
                let day = days.partition_point(|(_, begins)| *begins <= order.placed_at).saturating_sub(1);
                if let Some(back) = refunds.iter_mut().find(|it| it.day as usize == day && it.channel == order.channel)
                {
                    back.amount.amount -= Totals::of_order(&order).unallocated;
                }
            }
        }
        let returned = refunds.into_iter().filter(|back| back.amount.amount > 0).filter_map(|back| {
            Some(DailyRefunds { day: days.get(back.day as usize)?.0, channel: back.channel, amount: back.amount })
        });
        Ok(DailySalesReport { sold: sold.collect(), returned: returned.collect(), showtime })
    }

    /// Sales by ticket type, promo code and tax rate.
    pub(crate) async fn get_sales_breakdown(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<ShowtimeBreakdown, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let sales = self.ctx.cluster.read(GetSalesBreakdown(id)).await?.ok_or_else(no_such_showtime)?;
        // Read the types after the sales, so that they cover every ticket.
        let pricing = self.ctx.cluster.read(GetPricingOptions(id)).await?;
        Ok(ShowtimeBreakdown { showtime, sales, pricing })
    }

    /// A showtime's sales in periods that start at the given times. Ownership must already have been checked.
    pub(crate) async fn sales_by_period(
        &self,
        showtime: &Showtime,
        begins: Vec<Timestamp>,
    ) -> Result<SalesView, ServiceError> {
        Ok(self.ctx.cluster.read(GetSales { showtime: showtime.id(), days: begins }).await?.unwrap_or_default())
    }

    /// The number of queue tickets called over time. `None` before the queue opens.
    pub(crate) async fn get_queue_call_history(&self, id: ShowtimeId) -> Result<Option<Calls>, ServiceError> {
        Ok(self.ctx.cluster.read(GetCalls(id)).await?)
    }

    /// The state of every seat, as one byte each: see [`SeatsView`](vestibule_engine::SeatsView).
    pub(crate) async fn get_seat_states(&self, caller: Caller, id: ShowtimeId) -> Result<Vec<u8>, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        Ok(self.ctx.cluster.read(GetSeats(id)).await?.ok_or_else(no_such_showtime)?.states)
    }

    /// A showtime's guests and their seats.
    pub(crate) async fn get_guest_list(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<ShowtimeGuestList, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let cached_event = self.ctx.cached_event(showtime.info.event).await.ok();
        showtime.read_terms(Consistency::Linearizable).await?;
        let is_cancelled = showtime.terms().cancellation.is_some();
        let mut filter = OrderFilter {
            organisation: showtime.info.organisation,
            showtime: Some(id),
            state: (!is_cancelled).then_some(OrderState::Completed),
            limit: PAGE_LEN,
            ..OrderFilter::default()
        };
        let mut list = Vec::new();
        for queries in 1.. {
            let (mut orders, next) = self.ctx.cluster.read(InGroup(id.group(), GetOrders(filter.clone()))).await?;
            if is_cancelled {
                // Staff still need to reach those who had tickets at the cancellation.
                let ids = orders.iter().map(|it| it.order.order).collect();
                let mut accounts = self.ctx.read_orders(ids, order_part::Account).await?;
                orders.retain_mut(|BoughtView { order, .. }| {
                    let places = accounts.remove(&order.order).and_then(|it| it.cancelled_places);
                    places.map(|it| order.places = it).is_some() || order.state == OrderState::Completed
                });
            }
            list.extend(orders.into_iter().map(|BoughtView { order, name, .. }| Guest {
                order: order.order,
                name,
                email: contact_email(&order).to_owned(),
                places: order.places,
                sent: Places::default(),
                ticket_types: Vec::new(),
                promo_code: String::new(),
                checked_in: 0,
            }));
            if list.len() > GUESTS_MAX || next.is_some() && queries == QUERIES_MAX {
                return Err(ServiceError::TooManyOrders);
            }
            if next.is_none() {
                break;
            }
            filter.before = next;
        }
        let mut sent = self.find_sent_places(id).await?;
        list.iter_mut().for_each(|guest| guest.sent = sent.remove(&guest.order).unwrap_or_default());
        let checked_in = self.count_check_ins(id).await?;
        list.iter_mut().for_each(|guest| guest.checked_in = checked_in.get(&guest.order).copied().unwrap_or(0));
        let options = self.ctx.pricing_options(&showtime).await?;
        if !options.types.is_empty() || options.has_promo_codes {
            let ids: Vec<OrderId> = list.iter().map(|guest| guest.order).collect();
            let priced = self.ctx.read_priced_lines(ids).await?;
            let mut types: BTreeMap<_, _> = priced
                .values()
                .map(|it| (it.order, (count_ticket_types(&it.lines), it.promo_code.clone().unwrap_or_default())))
                .collect();
            for guest in &mut list {
                let (ticket_types, promo_code) = types.remove(&guest.order).unwrap_or_default();
                guest.ticket_types = ticket_types;
                guest.promo_code = promo_code;
            }
        }
        // Sorted outside the async workers: a long list would hold up other requests.
        let list = self.ctx.file_pool.run(move || {
            list.sort_by_cached_key(|guest| {
                let name = guest.name.as_deref();
                let last = name.and_then(|name| name.get(last_name(name))).unwrap_or(&guest.email);
                (last.is_empty(), plain(last), plain(name.unwrap_or_default()), guest.order)
            });
            list
        });
        let list = list.await?;
        Ok(ShowtimeGuestList { showtime, cached_event, list })
    }

    /// For each order with transfers, the places of the valid passes that the buyer no longer has.
    async fn find_sent_places(&self, id: ShowtimeId) -> Result<BTreeMap<OrderId, Places>, ServiceError> {
        let read = |order| async move {
            let lines = self.ctx.read_order(order, order_part::Lines).await?.lines;
            let sent = lines.iter().filter(|line| line.state.is_valid() && !line.shows_code_to(PassHolder::Buyer));
            Ok((order, sent.map(|line| line.line_id).collect()))
        };
        let orders = self.ctx.cluster.orders_with_transfers(id).await?;
        stream::iter(orders).map(read).buffered(CONCURRENCY).try_collect().await
    }

    /// How many tickets of each order were scanned, whether or not their holders have left again.
    pub(crate) async fn count_check_ins(&self, id: ShowtimeId) -> Result<BTreeMap<OrderId, i64>, ServiceError> {
        let mut all = BTreeMap::new();
        let mut next = Some(0);
        while let Some(from) = next {
            let page = self.ctx.cluster.read(GetCheckInCounts(id, from)).await?;
            all.extend(page.0.into_iter().map(|(order, count)| (order, i64::from(count))));
            next = page.1;
        }
        Ok(all)
    }
}

/// The number of valid tickets of each type other than the full price, by name.
pub(crate) fn count_ticket_types(lines: &[OrderLine]) -> Vec<(String, u64)> {
    let mut counts = BTreeMap::<String, u64>::new();
    for line in lines.iter().filter(|line| line.state.is_valid() && !line.type_name.is_empty()) {
        *counts.entry(line.type_name.clone()).or_default() += 1;
    }
    counts.into_iter().collect()
}

/// The last `DAYS_MAX` days up to today, each with its start time.
fn days_until(now: Timestamp, zone: &TimeZone) -> Result<Vec<(Date, Timestamp)>, ServiceError> {
    let now = Instant::from_millisecond(i64::try_from(now.0).unwrap_or(i64::MAX)).map_err(ServiceError::internal)?;
    let today = now.to_zoned_datetime(zone.clone()).date();
    let day = |back: i64| {
        let date = today.checked_sub(Span::new().days(back))?;
        let begins = date.to_zoned_datetime(zone.clone())?.timestamp().as_millisecond();
        Ok::<_, jiff::Error>((date, Timestamp(u64::try_from(begins).unwrap_or_default())))
    };
    (0..DAYS_MAX).rev().map(day).collect::<Result<_, _>>().map_err(ServiceError::internal)
}

/// Counts of ticket types as exports show them: `2 × Child; 1 × Student`.
pub(crate) fn ticket_types_text(counts: &[(String, u64)]) -> String {
    counts.iter().map(|(name, count)| format!("{count} × {name}")).collect::<Vec<_>>().join("; ")
}

impl ShowtimeGuestList {
    /// Builds an export table with one row per order, followed by one for each block that names a guest.
    pub(crate) fn table(&self, blocks: Vec<BlockView>, language: Language) -> Table {
        let wheelchairs = wheelchair_spaces(&self.showtime.layout);
        let rows = self.list.iter().map(|guest| {
            let places = format_places(&guest.places, &self.showtime.layout);
            vec![
                Cell::Text(guest.name.clone().unwrap_or_default()),
                Cell::Text(guest.email.clone()),
                Cell::Text(places.join("; ")),
                Cell::Number(quantity(&guest.places).into()),
                Cell::Text(guest.order.to_string()),
                Cell::Text(
                    guest.name.as_deref().and_then(|name| name.get(last_name(name))).unwrap_or_default().to_owned(),
                ),
                Cell::Number(wheelchairs(&guest.places).into()),
                Cell::Text(order_number(guest.order)),
                Cell::Number(quantity(&guest.sent).into()),
                Cell::Text(format_places(&guest.sent, &self.showtime.layout).join("; ")),
                Cell::Text(ticket_types_text(&guest.ticket_types)),
                Cell::Text(guest.promo_code.clone()),
                Cell::Number(guest.checked_in),
            ]
        });
        let blocks = named_blocks(blocks).into_iter().map(|block| {
            let places = Places { seats: block.seats.into_iter().collect(), areas: Vec::new() };
            let empty = || Cell::Text(String::new());
            vec![
                Cell::Text(block.reason),
                empty(),
                Cell::Text(format_places(&places, &self.showtime.layout).join("; ")),
                Cell::Number(quantity(&places).into()),
                empty(),
                empty(),
                Cell::Number(wheelchairs(&places).into()),
                empty(),
                Cell::Number(0),
                empty(),
                empty(),
                empty(),
                Cell::Number(0),
            ]
        });
        let heads = headers(
            "guests",
            "name email seats people order last-name wheelchair-spaces order-number sent sent-seats ticket-types promo-code checked-in",
            language,
        );
        Table { heads, rows: rows.chain(blocks).collect(), language }
    }
}

/// The seats that organisers have blocked for named guests, sorted by name. These seats have no order.
pub(crate) fn named_blocks(mut blocks: Vec<BlockView>) -> Vec<BlockView> {
    blocks.retain(|block| ![PLAN_BLOCK_REASON, SOLD_BEFORE, ENDED_BLOCK_REASON].contains(&block.reason.as_str()));
    blocks.sort_by_cached_key(|block| plain(&block.reason));
    blocks
}

/// Returns a function that counts the wheelchair spaces in a selection from this layout.
pub(crate) fn wheelchair_spaces(layout: &Layout) -> impl Fn(&Places) -> u32 + use<> {
    let spaces: Vec<bool> = layout.map.seats().map(|seat| seat.flags & SEAT_WHEELCHAIR != 0).collect();
    move |places| places.seats.iter().map(|seat| u32::from(spaces.get(seat.0 as usize) == Some(&true))).sum()
}

/// The total number of seats and standing places.
pub(crate) fn quantity(places: &Places) -> u32 {
    let areas = places.areas.iter().map(|&(_, quantity)| quantity).fold(0, u32::saturating_add);
    areas.saturating_add(u32::try_from(places.seats.len()).unwrap_or(u32::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_follow_venue_time_zone() {
        // In Dublin, 28 March 2027 has 23 hours, and 31 October has 25.
        let zone = TimeZone::get("Europe/Dublin").expect("a zone");
        let days = days_until(Timestamp(1_825_459_200_000), &zone).unwrap_or_default();
        let (today, begins) = days[DAYS_MAX as usize - 1];
        assert_eq!((days.len() as i64, today.to_string()), (DAYS_MAX, "2027-11-06".to_owned()));
        assert_eq!(begins.0, 1_825_459_200_000);
        let lens: Vec<u64> =
            days.windows(2).map(|pair| (pair[1].1.0 - pair[0].1.0) / 3_600_000).filter(|&len| len != 24).collect();
        assert_eq!(lens, [25, 23, 25]);
    }
}
