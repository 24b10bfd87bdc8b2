//! Converts engine types into view models for the pages.

use crate::cache::{CachedEvent, Layout, Queue, Showtime};
use crate::common::list_error::ListError;
pub(crate) use crate::common::validation::order_number;
use crate::services::{OrderWithShowtime, current_lines};
use vestibule_api::bodies::preview::ListLines;
use vestibule_engine::{HoldId, LineId, OrderLines, Places, PriceList, SeatId, ShowtimeRecord, Timestamp};
use vestibule_notifications::passes::{OrderPass, PassPlace};
use vestibule_notifications::seats;
use vestibule_seatlist::LineSet;
use vestibule_web::views::{
    HoldItem, ListErrorView, ListLinesView, Moment, Money, Pass, PassState, PricedItems, PricedLine, SeatName, Show,
    UnreadLines,
};

pub(crate) fn money(money: vestibule_engine::Money) -> Money {
    Money { amount: money.amount, currency: money.currency.to_string() }
}

/// A time in the zone with this name. Without a name it is shown in UTC.
pub(crate) fn moment(at: Timestamp, zone: Option<&str>) -> Moment {
    Moment { millis: i64::try_from(at.0).unwrap_or(i64::MAX), zone: zone.map(str::to_owned) }
}

/// Whole seconds from `now` until `at`; 0 if it has passed.
pub(crate) fn secs_until(at: Timestamp, now: Timestamp) -> u64 {
    at.0.saturating_sub(now.0).div_ceil(1_000)
}

/// The event, time and venue of a showtime. Without the cached event, the title and time zone are missing.
pub(crate) fn show(showtime: &Showtime, cached_event: Option<&CachedEvent>) -> Show {
    let info = &showtime.info;
    let schedule = showtime.schedule();
    Show {
        showtime: info.showtime.to_string(),
        event: showtime.event().map(|event| event.to_string()),
        title: title(cached_event),
        starts_at: moment(schedule.starts_at, cached_event.and_then(|cached_event| cached_event.zone(info.venue))),
        venue: Some(schedule.venue.name.clone()),
        city: Some(schedule.venue.city.clone()),
        ..Show::default()
    }
}

/// Like [`show`], for any queue. A round has a venue only if its tour has one date, and pages show no date without a venue.
pub(crate) fn show_of_queue(queue: &Queue, cached_event: Option<&CachedEvent>) -> Show {
    match queue {
        Queue::Showtime(showtime) => show(showtime, cached_event),
        Queue::Round(round) => {
            let date = round.only_date();
            let starts_at = date.as_ref().map(|date| date.starts_at).unwrap_or_default();
            let (venue, city) = date.map(|date| (date.venue.name, date.venue.city)).unzip();
            Show {
                showtime: queue.id().to_string(),
                event: queue.event().map(|event| event.to_string()),
                title: title(cached_event),
                starts_at: moment(starts_at, round.time_zone().as_deref()),
                venue,
                city,
                ..Show::default()
            }
        }
        Queue::Run(run) => Show {
            showtime: queue.id().to_string(),
            title: run.name(),
            starts_at: moment(run.ends_at(), None),
            ..Show::default()
        },
    }
}

fn title(cached_event: Option<&CachedEvent>) -> String {
    cached_event.map(|cached_event| cached_event.event.details.title.clone()).unwrap_or_default()
}

/// Like [`show`], for lists that are too long to load each showtime.
pub(crate) fn show_of_record(record: &ShowtimeRecord, event: &CachedEvent) -> Show {
    Show {
        showtime: record.showtime.to_string(),
        event: Some(record.event.to_string()),
        title: event.event.details.title.clone(),
        starts_at: moment(record.starts_at, event.zone(record.venue)),
        venue: event.venues().find(|it| it.venue == record.venue).map(|it| it.name.clone()),
        ..Show::default()
    }
}

pub(crate) fn list_error_view(ListError { line, column, text, reason }: ListError) -> ListErrorView {
    ListErrorView { line, column, text, reason }
}

pub(crate) fn list_lines_view(lines: &ListLines) -> ListLinesView {
    let skipped = lines.skipped.iter().map(|it| (it.reason.as_str(), it.count, &it.first));
    let groups = skipped.chain([("refused", lines.refused.count, &lines.refused.first)]);
    let unread = groups.filter(|(_, count, _)| *count > 0).map(|(reason, count, first)| UnreadLines {
        reason: reason.to_owned(),
        count,
        numbers: LineSet { count, first: first.clone() }.to_string(),
    });
    ListLinesView { total: lines.total, read: lines.read, unread: unread.collect() }
}

fn seat_name(layout: &Layout, seat: SeatId) -> Option<SeatName> {
    seats::name_of(&layout.map, &layout.index, seat)
}

/// A seat's sort key in lists.
pub(crate) fn seat_sort_key(layout: &Layout, seat: SeatId) -> impl Ord + use<> {
    seats::listed_at(&layout.map, &layout.index, seat)
}

/// The total price of the items. `None` if there are none.
pub(crate) fn total(items: &[HoldItem]) -> Option<Money> {
    let prices = items.iter().map(|(HoldItem::Seat { price, .. } | HoldItem::Places { price, .. })| price.clone());
    prices.reduce(|sum, price| Money { amount: sum.amount.saturating_add(price.amount), ..sum })
}

/// Seats and places with the full prices that they have in a hold, or would have in a new one.
pub(crate) fn items(places: &Places, hold: Option<HoldId>, showtime: &Showtime) -> Vec<HoldItem> {
    items_at(&PriceList::default(), places, hold, showtime)
}

/// Like [`items`], with the prices that checkout would ask.
pub(crate) fn items_at(
    prices: &PriceList,
    places: &Places,
    hold: Option<HoldId>,
    showtime: &Showtime,
) -> Vec<HoldItem> {
    let layout = &showtime.layout;
    let priced = showtime.price_places(prices, places, hold, &[]);
    let mut seats: Vec<_> = priced.iter().filter_map(|(line_id, it)| Some((line_id.as_seat()?, it.price))).collect();
    seats.sort_by_cached_key(|&(seat, _)| seat_sort_key(layout, seat));
    let seats = seats.into_iter().filter_map(|(seat, price)| {
        let id = layout.index.label(seat)?.to_owned();
        Some(HoldItem::Seat { id, name: seat_name(layout, seat)?, price: money(price) })
    });
    let areas = places.areas.iter().filter_map(|&(id, quantity)| {
        let own = priced.iter().filter(|(line_id, _)| line_id.as_standing().is_some_and(|(area, _)| area == id));
        let price = own
            .map(|(_, it)| it.price)
            .reduce(|sum, price| vestibule_engine::Money { amount: sum.amount.saturating_add(price.amount), ..sum })?;
        Some(HoldItem::Places { area: layout.map.area(id)?.name.clone(), quantity, price: money(price) })
    });
    seats.chain(areas).collect()
}

/// Like [`items`], with the prices of an order's own lines.
pub(crate) fn line_items(places: &Places, all: &OrderLines, layout: &Layout) -> Vec<HoldItem> {
    let mut lines = current_lines(places, all);
    let mut items = Vec::new();
    lines.sort_by_cached_key(|line| line_sort_key(layout, line.line_id));
    for item in lines.iter().filter_map(|line| line_item(layout, line.line_id, line.price)) {
        match (items.last_mut(), item) {
            (Some(HoldItem::Places { area, quantity, price }), HoldItem::Places { area: other, price: more, .. })
                if *area == other =>
            {
                *quantity += 1;
                price.amount = price.amount.saturating_add(more.amount);
            }
            (_, item) => items.push(item),
        }
    }
    items
}

/// The sort key of a seat or standing place in lists: seats come first.
pub(crate) fn line_sort_key(layout: &Layout, line_id: LineId) -> impl Ord + use<> {
    (line_id.as_seat().is_none(), line_id.as_seat().map(|seat| seat_sort_key(layout, seat)), line_id)
}

/// One seat or standing place at this price.
pub(crate) fn line_item(layout: &Layout, line_id: LineId, price: vestibule_engine::Money) -> Option<HoldItem> {
    let price = money(price);
    Some(match line_id.as_seat() {
        Some(seat) => {
            HoldItem::Seat { id: layout.index.label(seat)?.to_owned(), name: seat_name(layout, seat)?, price }
        }
        None => HoldItem::Places { area: layout.map.area(line_id.as_standing()?.0)?.name.clone(), quantity: 1, price },
    })
}

/// The price of an order's tickets, including refunded ones. After an exchange, the new ones count in place of the old.
pub(crate) fn current_total(order: &vestibule_engine::OrderView, all: Option<&OrderLines>) -> vestibule_engine::Money {
    let Some(all) = all.filter(|all| all.lines.iter().any(|line| line.is_exchanged)) else { return order.total };
    let prices = all.lines.iter().filter(|line| !line.is_exchanged).map(|line| line.price.amount);
    vestibule_engine::Money { amount: prices.fold(0, i64::saturating_add), ..order.total }
}

/// The summary of an order's lines, without exchanged ones.
pub(crate) fn priced_order(layout: &Layout, order: &vestibule_engine::OrderView, all: &OrderLines) -> PricedItems {
    let mut discount = vestibule_engine::Money::zero(order.total.currency);
    let mut lines = Vec::new();
    for line in all.lines.iter().filter(|line| !line.is_exchanged) {
        discount.amount += line.discount.amount;
        let listed = vestibule_engine::Money { amount: line.price.amount + line.discount.amount, ..line.price };
        lines.push((line.line_id, listed, line.type_name.clone()));
    }
    priced_items(layout, lines, discount, all.promo_code.clone())
}

/// The summary of a quote or an order. Each line has a place, its price before the discount and its type's name.
pub(crate) fn priced_items(
    layout: &Layout,
    mut lines: Vec<(LineId, vestibule_engine::Money, String)>,
    discount: vestibule_engine::Money,
    promo_code: Option<String>,
) -> PricedItems {
    lines.sort_by_cached_key(|line| line_sort_key(layout, line.0));
    PricedItems {
        lines: lines
            .into_iter()
            .filter_map(|(line_id, price, name)| {
                Some(PricedLine { item: line_item(layout, line_id, price)?, type_name: name })
            })
            .collect(),
        discount: (discount.amount > 0).then(|| money(discount)),
        promo_code,
    }
}

/// A pass with the name and price of its place, and the name of the guest.
pub(crate) fn pass(pass: OrderPass, OrderWithShowtime { name, showtime, .. }: &OrderWithShowtime) -> Pass {
    // A pass that was sent to somebody else is shown like a used one: without a code, but not as refunded.
    let without_code = if pass.is_valid() { PassState::Used } else { PassState::Void };
    let state = if pass.is_held() { PassState::Valid } else { without_code };
    let OrderPass { pass, line, .. } = pass;
    let layout = &showtime.layout;
    let (seat, area) = match pass.place {
        PassPlace::Seat(id) => (seat_name(layout, id), None),
        PassPlace::InArea(id, _) => (None, layout.map.area(id).map(|area| area.name.clone())),
    };
    Pass {
        state,
        code: pass.code.unwrap_or_default(),
        seat,
        area,
        price: Some(money(line.price)),
        holder: name.clone(),
    }
}
