//! A showtime's sales report by category, day and channel, and its printable guest list.

use super::seat_plan;
use super::seats::area_places;
use super::stats::outstanding;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{moment, money};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{
    RevenueReport, RevenueTotals, ShowtimeBreakdown, ShowtimeGuestList, format_places, last_name, named_blocks,
    quantity, summarise_seats, wheelchair_spaces,
};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{BlockView, Money, ShowtimeId, TicketTypeId, TypeSales};
use vestibule_web::views::{
    BreakdownRow, BreakdownTables, Guest, GuestList, HeldSeats, Moment, RevenueRow, RevenueTables, SalesReport, SoldBy,
    TaxRow, TypeCount,
};

/// Maximum number of orders on a printed guest list. The spreadsheet export holds more.
const PRINTED_MAX: usize = 10_000;

/// `GET /organiser/showtimes/{id}/report`
pub(crate) async fn show_sales(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (movements, report) = futures::try_join!(
        with_retry(|| app.back_office.get_revenue_report(caller, id)),
        with_retry(|| app.sales.get_showtime_report(caller, id))
    )?;
    let showtime = movements.showtime.clone();
    let cached_event = app.ctx.cached_event(showtime.info.event).await.ok();
    let show = show_with_changes(&showtime, cached_event.as_deref());
    let tables = app.ctx.file_pool.run(move || revenue_tables(&movements)).await?;
    let breakdown = with_retry(|| app.back_office.get_sales_breakdown(caller, id)).await?;
    let view = SalesReport {
        quantity: report.categories.iter().map(|counts| u64::from(counts.sold)).sum(),
        show,
        revenue: Some(tables).filter(|tables| !tables.days.is_empty()),
        breakdown: breakdown_tables(&breakdown),
    };
    let settings = FrameSettings {
        heading: app.ctx.organisation_name(showtime.info.organisation).await,
        ..FrameSettings::default()
    };
    visit.render(StatusCode::OK, view, settings).await
}

fn revenue_tables(movements: &RevenueReport) -> RevenueTables {
    let noon = |day: jiff::civil::Date| {
        let noon = day.at(12, 0, 0, 0).to_zoned_datetime(jiff::tz::TimeZone::UTC);
        // A day without a time is the same in every time zone.
        Moment { millis: noon.map_or(0, |noon| noon.timestamp().as_millisecond()), zone: Some("UTC".to_owned()) }
    };
    let row = |by, sums: RevenueTotals| {
        let amounts = movements.amounts(sums);
        let [revenue, returned, net] = [amounts.gross, amounts.refunded, amounts.net].map(money);
        RevenueRow {
            by,
            quantity: sums.seats,
            revenue,
            returned,
            net,
            outstanding: outstanding(&amounts),
            chargebacks: money(amounts.withdrawn),
            shortfall: money(amounts.shortfall),
        }
    };
    // Amounts without a category come last.
    let categories = movements.totals_by(|it| (it.category.is_none(), it.category)).into_iter();
    let days = movements.totals_by(|it| it.day);
    let channels = movements.totals_by(|it| it.channel.clone());
    RevenueTables {
        categories: categories
            .map(|((_, at), sums)| row(SoldBy::Category { name: movements.category(at) }, sums))
            .collect(),
        days: days.into_iter().map(|(day, sums)| row(SoldBy::Day { day: noon(day) }, sums)).collect(),
        channels: channels.into_iter().map(|(name, sums)| row(SoldBy::Channel { name }, sums)).collect(),
        total: row(SoldBy::Channel { name: None }, movements.total()),
    }
}

/// Leaves a table empty if it would only repeat the totals.
fn breakdown_tables(ShowtimeBreakdown { showtime, sales, pricing }: &ShowtimeBreakdown) -> BreakdownTables {
    let amount = |amount: i64| money(Money { amount, currency: showtime.info.currency });
    let row = |name: &str, band: Option<String>, sums: &TypeSales| BreakdownRow {
        name: name.to_owned(),
        band,
        quantity: sums.quantity,
        discount: amount(sums.discount),
        revenue: amount(sums.revenue),
    };
    let mut tables = BreakdownTables::default();
    if sales.by_type.keys().any(|&(id, _)| id != TicketTypeId::FULL_PRICE) {
        tables.types.extend(sales.by_type.iter().map(|(&(id, category), sums)| {
            let band = showtime.layout.map.categories.get(usize::from(category.0)).map(|it| it.name.clone());
            row(id.find_in(&pricing.types).map_or("", |it| it.name.as_str()), band, sums)
        }));
    }
    tables.codes.extend(sales.by_promo_code.iter().map(|(code, sums)| row(code, None, sums)));
    if sales.at_counter.quantity > 0 {
        let all = sales.by_type.values();
        let counter = &sales.at_counter;
        let online = TypeSales {
            quantity: all.clone().map(|it| it.quantity).sum::<u64>().saturating_sub(counter.quantity),
            revenue: all.clone().map(|it| it.revenue).fold(-counter.revenue, i64::saturating_add),
            discount: all.map(|it| it.discount).fold(-counter.discount, i64::saturating_add),
        };
        tables.outlets = vec![row("online", None, &online), row("counter", None, counter)];
    }
    tables.taxes.extend(sales.taxes.iter().map(|it| TaxRow {
        rate: TaxPercent::from(it.rate).to_string(),
        net: amount(it.gross.saturating_sub(it.tax)),
        tax: amount(it.tax),
        gross: amount(it.gross),
    }));
    tables
}

/// `GET /organiser/showtimes/{id}/guests`: the plan of the venue and the guest list.
pub(crate) async fn show_guests(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (guests, states) = futures::try_join!(
        with_retry(|| app.back_office.get_guest_list(caller, id)),
        with_retry(|| app.back_office.get_seat_states(caller, id))
    )?;
    let now = app.ctx.clock.now();
    let heading = app.ctx.organisation_name(guests.showtime.info.organisation).await;
    let (_, blocks) = with_retry(|| app.inventory.list_merged_blocks(caller, id)).await?;
    let areas = with_retry(|| app.inventory.list_areas(caller, id)).await?.into_iter().map(area_places).collect();
    let replaced_showtimes = app.sales.get_showtime_replacements(id).await?.0.iter().map(ToString::to_string).collect();
    // Drawing the plan and sorting the list take long, and would hold up other requests.
    let work = move || {
        let ShowtimeGuestList { showtime, cached_event, list } = &guests;
        let zone = cached_event.as_deref().and_then(|cached_event| cached_event.zone(showtime.info.venue));
        GuestList {
            show: show_with_changes(showtime, cached_event.as_deref()),
            plan: seat_plan::draw(&showtime.layout, &states),
            rows: guest_rows(&guests),
            is_cut: list.len() > PRINTED_MAX,
            made_at: moment(now, zone),
            blocks: reserved_seats(blocks, &guests),
            replaced_showtimes,
            areas,
        }
    };
    let view = app.ctx.file_pool.run(work).await?;
    visit.render(StatusCode::OK, view, FrameSettings { heading, ..FrameSettings::default() }).await
}

fn guest_rows(guests: &ShowtimeGuestList) -> Vec<Guest> {
    let wheelchairs = wheelchair_spaces(&guests.showtime.layout);
    let rows = guests.list.iter().take(PRINTED_MAX).map(|guest| {
        let name = guest.name.as_deref().unwrap_or_default();
        let last = last_name(name);
        let parts = [0..last.start, last.clone(), last.end..name.len()];
        Guest {
            name: guest.name.clone(),
            email: guest.email.clone(),
            places: format_places(&guest.places, &guests.showtime.layout),
            quantity: quantity(&guest.places),
            name_parts: Some(parts.map(|part| name.get(part).unwrap_or_default().to_owned())),
            wheelchairs: wheelchairs(&guest.places),
            sent: u64::from(quantity(&guest.sent)),
            ticket_types: guest.ticket_types.iter().cloned().map(|(name, count)| TypeCount { name, count }).collect(),
        }
    });
    rows.collect()
}

fn reserved_seats(blocks: Vec<BlockView>, guests: &ShowtimeGuestList) -> Vec<HeldSeats> {
    let held = named_blocks(blocks).into_iter().map(|block| HeldSeats {
        places: summarise_seats(&block.seats, &guests.showtime.layout),
        quantity: block.seats.len() as u64,
        name: block.reason,
        channel: block.channel,
    });
    held.collect()
}
