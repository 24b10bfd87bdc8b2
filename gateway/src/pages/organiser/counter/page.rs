//! Renders the box office page of one performance.

use super::basket::{basket_view, choose_types};
use super::fields::Fields;
use super::order::{chosen_lines, exchange_view, load_result};
use crate::cache::Showtime;
use crate::common::time_zones;
use crate::http::problem::Problem;
use crate::pages::shared::about::section_behind_stage;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{money, show};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{AppState, ExchangeRequest, format_seats};
use crate::tokens::Caller;
use axum::response::Response;
use futures::future::BoxFuture;
use http::StatusCode;
use std::collections::BTreeSet;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{BlockView, HoldId, HoldView, OrderId, Quote, SeatId, TicketSelection, TicketType};
use vestibule_web::minor_digits;
use vestibule_web::views::{
    COUNTER_ERRORS, CounterBlock, CounterExchange, CounterForm, CounterSource, CounterTicketType, ExchangePrice,
};

/// Renders the page. `refused` is the reason why the form's action failed.
pub(super) fn render(
    mut visit: Visit,
    caller: Caller,
    showtime: Arc<Showtime>,
    mut fields: Fields,
    mut refused: Option<Problem>,
) -> BoxFuture<'static, Result<Response, Problem>> {
    Box::pin(async move {
        let app = Arc::clone(&visit.app);
        let id = showtime.id();
        let layout = &showtime.layout;
        let event = load_event(&app, &showtime).await;
        let show = show(&showtime, event.as_deref());
        let zone = show.starts_at.zone.clone();
        let sources = load_sources(&app, caller, &showtime).await?;
        let pricing = with_retry(|| app.ctx.pricing_options(&showtime)).await?;
        let (_, blocks) = with_retry(|| app.inventory.list_seat_blocks(caller, id)).await?;
        let is_canceled = showtime.terms().cancellation.is_some();
        if is_canceled {
            fields.keep(&["sold"]);
        }
        let (basket, exchange) =
            load_basket(&app, caller, &showtime, &pricing.types, &mut fields, &mut refused).await?;
        let mut cash_before = 0;
        let mut returned_types = Vec::new();
        if let Some(order) = fields.parsed::<OrderId>("order")
            && exchange.is_some()
        {
            cash_before = with_retry(|| app.counter.get_counter_account(order)).await?.cash;
            let (_, lines) = with_retry(|| app.counter.get_order(caller, id, order)).await?;
            returned_types = chosen_lines(&lines, &fields).iter().map(|line| line.ticket_type.0).collect();
        }
        let result = match fields.parsed::<OrderId>("sold") {
            Some(order) => with_retry(|| load_result(&app, caller, (id, order), &fields, zone.as_deref())).await?,
            None => None,
        };

        let now = app.ctx.clock.now();
        let time_zone = time_zones::named(zone.as_deref());
        let channels: BTreeSet<String> = blocks.iter().filter_map(|block| block.channel.clone()).collect();
        let error = refused.as_ref().and_then(known_error);
        visit.path = fields.url(id);
        let options = with_retry(|| showtime.options()).await?;
        let mut types = types_on_sale(&pricing.types);
        // An exchange may keep the type of a returned ticket, even if it has sold out.
        types.retain(|it| {
            returned_types.contains(&it.id)
                || options.tickets_left(vestibule_engine::TicketTypeId(it.id), now) != Some(0)
        });
        let form = CounterForm {
            show,
            venue: showtime.info.venue.to_string(),
            is_today: time_zones::day(now, &time_zone) == time_zones::day(showtime.starts_at(), &time_zone),
            has_started: showtime.starts_at() <= now,
            is_canceled,
            example: layout.index.label(SeatId(0)).and_then(|_| format_seats(&[SeatId(0)], layout).pop()),
            sources,
            channels: channels.into_iter().collect(),
            // Only the first page's map reads them, and a form's fields include its key.
            blocks: if fields.get("key").is_none() { map_labels(&blocks) } else { Vec::new() },
            types,
            has_promo_codes: pricing.has_promo_codes,
            digits: minor_digits(&showtime.info.currency.to_string()),
            fields: fields.0,
            basket: basket
                .map(|(hold, quote)| basket_view(layout, &pricing.types, &blocks, (&hold, &quote), zone.as_deref())),
            exchange,
            result,
            error,
            behind_stage: section_behind_stage(&showtime, event.as_deref()),
            cash_before,
        };
        let heading = app.ctx.organisation_name(showtime.info.organisation).await;
        let notice = refused.as_ref().filter(|_| error.is_none()).and_then(error_notice);
        let status = refused.as_ref().map_or(StatusCode::OK, Problem::status);
        let settings = FrameSettings { heading, notice, ..FrameSettings::default() };
        visit.render(status, form, settings).await
    })
}

fn known_error(problem: &Problem) -> Option<&'static str> {
    if problem.is_entry_ended() {
        return Some("day_ended");
    }
    let field = problem.field().filter(|_| problem.code() == Code::OutOfBounds);
    let name = field.unwrap_or(problem.code().as_str());
    COUNTER_ERRORS.iter().copied().find(|known| *known == name)
}

fn map_labels(blocks: &[BlockView]) -> Vec<CounterBlock> {
    blocks
        .iter()
        .map(|block| CounterBlock {
            reason: block.reason.clone(),
            seats: block.seats.iter().map(|seat| seat.0).collect(),
        })
        .collect()
}

fn types_on_sale(types: &[TicketType]) -> Vec<CounterTicketType> {
    types
        .iter()
        .zip(1..=u8::MAX)
        .filter(|(it, _)| !it.is_retired)
        .map(|(it, id)| CounterTicketType { id, name: it.name.clone() })
        .collect()
}

/// The price bands that have seats, and the standing areas.
async fn load_sources(app: &AppState, caller: Caller, showtime: &Arc<Showtime>) -> Result<Vec<CounterSource>, Problem> {
    let status = with_retry(|| showtime.status()).await?;
    let areas = with_retry(|| app.inventory.list_areas(caller, showtime.id())).await?;
    let map = &showtime.layout.map;
    let mut bands = Vec::new();
    let mut standing = Vec::new();
    for (band, now) in status.view.availability.iter().zip(&status.sale.prices.categories) {
        if status.sale.ended.contains(&band.category) {
            continue;
        }
        let mut left = band.available;
        for (_, area) in map.areas.iter().zip(&areas).filter(|(area, _)| area.category == band.category) {
            let free = area.counts.available();
            left = left.saturating_sub(free);
            standing.push(CounterSource {
                name: area.name.clone(),
                is_area: true,
                price: money(now.price),
                left: free,
            });
        }
        if map.seats().any(|seat| seat.category == band.category) {
            bands.push(CounterSource { name: band.name.clone(), is_area: false, price: money(now.price), left });
        }
    }
    bands.append(&mut standing);
    Ok(bands)
}

/// Loads and prices the hold and the exchange that the fields name. A hold that has ended, or a promo code that is not
/// valid, is removed from the fields and reported in `refused`.
async fn load_basket(
    app: &AppState,
    caller: Caller,
    showtime: &Arc<Showtime>,
    types: &[TicketType],
    fields: &mut Fields,
    refused: &mut Option<Problem>,
) -> Result<(Option<(Box<HoldView>, Quote)>, Option<CounterExchange>), Problem> {
    let id = showtime.id();
    let order = match fields.parsed::<OrderId>("order") {
        Some(order) => Some(with_retry(|| app.counter.get_order(caller, id, order)).await?),
        None => None,
    };
    let chosen = order.as_ref().map(|(_, lines)| chosen_lines(lines, fields)).unwrap_or_default();
    let (line_ids, replaced): (Vec<_>, Vec<_>) = chosen.iter().map(|line| (line.line_id, line.ticket_type)).unzip();
    let mut exchange = order.as_ref().map(|(order, lines)| exchange_view(order, lines, &line_ids));
    let Some(hold_id) = fields.parsed::<HoldId>("hold") else { return Ok((None, exchange)) };
    let hold = match with_retry(|| app.counter.get_hold(caller, hold_id)).await {
        Ok(found) => found.hold,
        Err(problem) if problem.code().is_server_error() => return Err(problem),
        Err(problem) => {
            fields.remove("hold");
            // A reload or the back button may name a hold that has been sold since.
            match app.counter.find_sale(caller, hold_id).await.ok().flatten() {
                Some(sold) => {
                    fields.keep(&["from", "channel"]);
                    fields.set("sold", sold);
                    *refused = None;
                }
                None => *refused = Some(problem),
            }
            return Ok((None, exchange));
        }
    };

    let prices = with_retry(|| showtime.prices_now()).await?;
    let limits = with_retry(|| showtime.options_now()).await?;
    let now = app.ctx.clock.now();
    let chosen = choose_types(showtime, (types, &prices), |it| limits.tickets_left(it, now), &hold, fields, &replaced);
    if chosen.has_run_out {
        *refused = Some(Problem::new(Code::TicketTypeLimit, "too few tickets of this type are left"));
    }
    fields.set_types(&chosen.types);
    if let (Some((order, _)), Some(view), false) = (&order, &mut exchange, line_ids.is_empty()) {
        let wanted = ExchangeRequest { line_ids, hold: hold_id, types: chosen.types.clone() };
        match with_retry(|| app.counter.quote_exchange(caller, order, wanted.clone())).await {
            Ok(quoted) => {
                view.quote = Some(ExchangePrice { old: money(quoted.old), difference: money(quoted.difference) });
                return Ok((Some((hold, quoted.new)), exchange));
            }
            Err(problem) => *refused = Some(problem),
        }
    }

    // Each refusal removes the code or the types, so that the basket stays on screen.
    let mut selection = TicketSelection { types: chosen.types, promo_code: fields.get("promo").map(str::to_owned) };
    loop {
        let problem = match with_retry(|| app.counter.quote(caller, id, hold_id, selection.clone())).await {
            Ok(quote) => return Ok((Some((hold, quote)), exchange)),
            Err(problem) if problem.code().is_server_error() => return Err(problem),
            Err(problem) => problem,
        };
        if selection.promo_code.take().is_some() {
            fields.remove("promo");
            *refused = Some(problem);
            continue;
        }
        refused.get_or_insert(problem);
        if std::mem::take(&mut selection.types).is_empty() {
            return Ok((None, exchange));
        }
        fields.set_types(&[]);
    }
}
