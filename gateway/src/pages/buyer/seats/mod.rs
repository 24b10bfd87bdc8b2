//! The page on which seats are chosen.

mod offer;
pub(super) mod preferences;
pub(super) mod prices;

use super::sale_hints::SaleHints;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::about::section_behind_stage;
use crate::pages::shared::form::Form;
use crate::pages::shared::showtime_context::{ShowtimeContext, pay_path_of};
use crate::pages::shared::tour::date_allowance;
use crate::pages::shared::view_models::{items_at, money, secs_until, total};
use crate::services::AppState;
use crate::services::SeatPreferences;
use preferences::OfferRequest;
use std::collections::BTreeMap;
use vestibule_api::Code;
use vestibule_engine::{HoldView, PriceList, RowOfSeats, SEAT_GAP_AFTER, SeatId, SeatState as State, SeatsView};
use vestibule_notifications::seats::marks_of;
use vestibule_web::views::{self, Area, BestForm, Hold, OpenSection, Row, Seat, SeatState, Seats, SectionLink};

/// The page for choosing seats.
pub(super) async fn view(
    app: &AppState,
    context: &ShowtimeContext<'_>,
    held: Option<&HoldView>,
    query: &Query,
    refused: Option<&Form>,
    hints: SaleHints,
    has_reduced_prices: bool,
) -> Result<Seats, Problem> {
    let showtime = app.ctx.cache.seats(context.showtime.id()).await?;
    showtime.wait_for_feed(None).await;
    let seats = showtime.seats_view();
    let mut seats = seats.ok_or_else(|| Problem::new(Code::Unavailable, "the seats are not loaded yet"))?;
    for seat in &context.channel_seats {
        if let Some(state) = seats.states.get_mut(seat.0 as usize).filter(|state| **state == State::Blocked as u8) {
            *state = State::Available as u8;
        }
    }
    let asks_need = app.sales.requires_accessibility_confirmation(&context.showtime).await?;
    let status = &context.status.view;
    let layout = &context.showtime.layout;
    let ticket = context.standing.ticket.as_ref();
    let in_hold = held.map_or(0, |hold| crate::services::quantity(&hold.places));
    let allowance = date_allowance(&context.status, &context.standing);
    let max_seats = status.sale.seats_per_hold_max.min(allowance.left() + in_hold);
    let best = preferences::search_form(context, query, refused, max_seats);
    let reserves_accessible = asks_need && !best.accessible;

    let mut sections = Vec::<SectionLink>::with_capacity(layout.map.sections.len());
    let mut first = 0;
    // By default, list the section with the visitor's seats, or else the one with the seats that their code unlocks.
    let of_interest = held.and_then(|hold| hold.places.seats.first()).or(context.channel_seats.first());
    let of_interest =
        of_interest.and_then(|&seat| layout.display_map.sections.get(layout.index.row_of(seat)?.section as usize));
    let wanted = query.text("section").or(of_interest.map(|section| section.name.as_str()));

    for section in &layout.display_map.sections {
        let count = section.rows.iter().map(|row| row.seats.len()).sum::<usize>();
        let states = seats.states.get(first..first + count).unwrap_or_default();
        let is_free = |state: &u8| *state == State::Available as u8;
        let mut reserved = 0;
        if reserves_accessible {
            let from = layout.accessible.partition_point(|seat| (seat.0 as usize) < first);
            let own = layout.accessible[from..].iter().map_while(|seat| states.get(seat.0 as usize - first));
            reserved = own.filter(|state| is_free(state)).count() as u32;
        }
        let free = states.iter().filter(|state| is_free(state)).count() as u32 - reserved;
        match sections.iter_mut().take_while(|_| section.is_appended()).find(|it| it.name == section.name) {
            Some(known) => {
                known.free += free;
                known.reserved += reserved;
            }
            None => sections.push(SectionLink { name: section.name.clone(), free, reserved }),
        }
        first += count;
    }
    // Prefer the wanted section, or else the first one with free seats.
    let open = sections.iter().find(|it| wanted.map_or(it.free > 0, |name| it.name == name));
    let open = open.or_else(|| sections.iter().find(|it| it.reserved > 0)).or(sections.first());
    let open = open.map(|section| {
        // Seats that a correction has added are listed with their row.
        let mut rows: Vec<Vec<RowOfSeats<'_>>> = Vec::new();
        for part in layout
            .display_map
            .rows()
            .filter(|it| it.section.name == section.name && it.row.seats.iter().any(|it| !it.is_removed()))
        {
            match rows.iter_mut().take_while(|_| part.section.is_appended()).find(|it| it[0].row.name == part.row.name)
            {
                Some(row) => row.push(part),
                None => rows.push(vec![part]),
            }
        }
        let skipped = query.parsed::<usize>("row").ok().flatten().unwrap_or(0).min(rows.len());
        let rows = rows.iter().skip(skipped).map(|parts| {
            let all = parts.iter().flat_map(|it| it.ids.clone().zip(&it.row.seats)).filter(|it| !it.1.is_removed());
            let seats = all.filter_map(|(id, seat)| row_seat(context, &seats, held, id as usize, seat));
            Row { name: parts[0].row.name.clone(), seats: seats.collect() }
        });
        OpenSection::new(section.name.clone(), skipped, rows)
    });

    let areas = layout.map.areas.iter().zip(&seats.areas).map(|(area, counts)| Area {
        name: area.name.clone(),
        price: usize::from(area.category.0),
        free: counts.available(),
    });
    let is_listed = |seat: &SeatId| {
        let section = layout.index.row_of(*seat).and_then(|row| layout.map.sections.get(row.section as usize));
        section.zip(open.as_ref()).is_some_and(|(section, open)| section.name == open.name)
    };
    let unlocked = context.channel_seats.iter().copied().filter(is_listed).filter_map(|seat| layout.index.label(seat));
    let by_code: BTreeMap<_, _> = unlocked.map(|label| (label.to_owned(), true)).collect();
    let mut offer = None;
    if let Some(asked) = OfferRequest::of(query) {
        offer = Some(offer::offer(app, context, max_seats, asked, query).await?);
    }
    let queue = ticket.map_or(context.showtime.id(), |ticket| ticket.queue.showtime());
    Ok(Seats {
        show: context.show.clone(),
        venue: context.showtime.info.venue.to_string(),
        prices: prices::prices_for(context, held),
        price_list: prices::live_prices(context, held, query),
        sections,
        open,
        areas: areas.collect(),
        code: match &context.channel {
            Some(_) => views::Code::Opened,
            None if status.availability.iter().any(|counts| counts.blocked > 0) => views::Code::Wanted,
            None => views::Code::Useless,
        },
        opened: context.channel_seats.iter().map(|seat| seat.0).collect(),
        asks_need,
        wishes: search_query(&best),
        best,
        hold: held.map(|hold| hold_view(context, hold, &context.status.sale.prices)),
        pay_href: pay_path_of(context.showtime.id()),
        max_seats,
        session_left: ticket.and_then(|ticket| ticket.session_expires_at).map(|at| secs_until(at, context.now)),
        by_code,
        has_spaces: !layout.accessible.is_empty(),
        hold_seconds: status.sale.hold_ttl.0 / 1_000,
        person_max: allowance.max,
        limit_spans_dates: allowance.spans_dates,
        bought: allowance.taken.saturating_sub(in_hold),
        offer,
        ticket: ticket.map(|ticket| ticket.id().to_string()),
        round: queue.is_round().then(|| queue.to_string()),
        extension_seconds: status.sale.admission.session_ttl.0 / 1_000,
        behind_stage: section_behind_stage(&context.showtime, context.cached_event.as_deref()),
        hints: hints.view,
        has_reduced_prices,
    })
}

fn search_query(best: &BestForm) -> String {
    let named = |name: &String| Some(name.clone()).filter(|name| !name.is_empty());
    preferences::to_query_string(&SeatPreferences {
        quantity: best.quantity,
        section: named(&best.section),
        category: named(&best.category),
        wheelchair: best.accessible,
    })
}

fn row_seat(
    context: &ShowtimeContext<'_>,
    seats: &SeatsView,
    held: Option<&HoldView>,
    id: usize,
    seat: &vestibule_engine::Seat,
) -> Option<Seat> {
    let id = SeatId(u32::try_from(id).ok()?);
    let is_mine = held.is_some_and(|hold| hold.places.seats.contains(&id));
    let is_free = seats.states.get(id.0 as usize) == Some(&(State::Available as u8));
    Some(Seat {
        id: context.showtime.layout.index.label(id)?.to_owned(),
        label: seat.number.clone(),
        price: usize::from(seat.category.0),
        state: match (is_mine, is_free) {
            (true, _) => SeatState::Mine,
            (false, true) => SeatState::Free,
            (false, false) => SeatState::Taken,
        },
        marks: marks_of(seat.flags),
        aisle_after: seat.flags & SEAT_GAP_AFTER != 0,
    })
}

/// The visitor's hold, at these prices.
pub(super) fn hold_view(context: &ShowtimeContext<'_>, hold: &HoldView, prices: &PriceList) -> Hold {
    let items = items_at(prices, &hold.places, Some(hold.hold), &context.showtime);
    Hold {
        hold: hold.hold.to_string(),
        total: total(&items).unwrap_or_else(|| money(hold.total)),
        items,
        left: secs_until(hold.expires_at, context.now),
        // Whether the hold can be extended is only known when the buyer tries.
        extend_seconds: Some(context.status.view.sale.hold_ttl.0 / 1_000),
    }
}
