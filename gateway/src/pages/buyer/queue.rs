//! The queue (waiting room) page of a showtime, in all its states.

use super::buyer_status::status_view;
use super::sale_hints::SaleHints;
use crate::cache::{Queue, Status};
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::chances::{chances_view, supply_view};
use crate::pages::shared::position::{is_recently_closed, is_rough_count, people_ahead, queue_position};
use crate::pages::shared::sale_terms::{current_prices, sale_terms};
use crate::pages::shared::showtime_context::{QueueContext, path_of};
use crate::pages::shared::tour::tour_allowance;
use crate::pages::shared::view_models::{moment, secs_until};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{AppState, BuyerStage, is_in_queue};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use std::time::Duration;
use vestibule_api::convert::queue_pace::is_full;
use vestibule_api::pace::poll_after_secs;
use vestibule_api::since::history_name;
use vestibule_engine::{Method, Millis, QueueState, ShowtimeState, ShowtimeView, TicketState, TicketView, Timestamp};
use vestibule_web::views::{
    BuyerStatus, Delay, LastPosition, LiveQueue, Lots, Message, OtherShowtime, Place, PriceGroup, QueuePage,
    QueueViewState, Show,
};

/// How often a page reloads while only the organiser can change something.
const IDLE_REFRESH_SECS: u32 = 30;
/// The first `NEAR_POSITIONS` buyers in a queue refresh as if their turn were at most `NEAR_SECS` away.
const NEAR_POSITIONS: u64 = 10;
const NEAR_SECS: u64 = 20;
/// During an outage up to this length, pages try again as soon as they may.
const SHORT_OUTAGE: Duration = Duration::from_secs(10);
/// How many other showtimes are suggested when this one is sold out.
const OTHERS_MAX: usize = 5;

/// `GET /turns`: only the queue status banner, for scripts. `?except=` omits the showtime of the current page.
pub(crate) async fn show_queue_banner(mut visit: Visit, query: Query) -> Result<Response, Problem> {
    visit.current_showtime = query.parsed("except")?;
    visit.render_banner().await
}

/// Builds the queue page and returns its refresh interval in seconds.
pub(super) async fn view(
    app: &AppState,
    context: &QueueContext,
    caller: Option<Caller>,
    hints: SaleHints,
) -> Result<(QueuePage, Option<u32>), Problem> {
    let status = &context.status.view;
    let ticket = context.standing.queued_ticket();
    let (state, renew_after) = match (&context.standing.ticket, status.state) {
        _ if status.method() == Method::Reject => (NOT_YET, Some(IDLE_REFRESH_SECS)),
        (Some(ticket), _) if ticket.state == TicketState::Called && context.status.is_past_round() => {
            queued_state(context, ticket)
        }
        (_, QueueState::Closed) => {
            let closed_at = status.sale.closes_at.filter(|at| *at <= context.now).map(|at| context.moment(at));
            (QueueViewState::Closed { closed_at }, may_reopen(context).then_some(IDLE_REFRESH_SECS))
        }
        _ if ticket.is_none() && context.status.have_all_dates_ended() => {
            (QueueViewState::Closed { closed_at: None }, Some(IDLE_REFRESH_SECS))
        }
        // A called buyer may enter even if the sale is sold out, to get any seats that are released.
        (Some(ticket), _) if ticket.state == TicketState::Called => queued_state(context, ticket),
        // The list of dates says when a tour has sold out, and a new date needs no new page.
        (Some(ticket), _) if is_in_queue(ticket) && context.queue.id().is_round() => queued_state(context, ticket),
        (ticket, QueueState::Open | QueueState::Paused) if context.is_sold_out() => (
            sold_out(&context.status, ticket.as_ref(), alternative_showtimes(app, context).await),
            Some(IDLE_REFRESH_SECS),
        ),
        (Some(ticket), _) if is_in_queue(ticket) => queued_state(context, ticket),
        (Some(ticket), _) if context.standing.expired_ticket().is_some() => {
            let id = ticket.id();
            let waiting = context.status.sale.queue.waiting;
            let waiting = (!app.queue.keeps_queue_position(id).await?).then_some(waiting);
            (QueueViewState::Missed { rejoin: true, waiting, left: Some(context.status.sale.supply.open) }, None)
        }
        _ => not_queued_state(context),
    };
    let link =
        match caller.zip(ticket).map(|(caller, ticket)| app.queue.queue_position_grant(caller, ticket, &context.queue))
        {
            Some(Ok(grant)) => super::device_link::link(app, grant).await,
            _ => None,
        };
    let any_ticket = context.standing.ticket.as_ref();
    let has_place = |ticket: &TicketView| {
        is_in_queue(ticket) || matches!(ticket.state, TicketState::Closed | TicketState::Shopping)
    };
    let place = ticket.and_then(|ticket| ticket.place);
    let joining_at = ticket.is_none().then_some(context.now);
    let is_room = context.queue.room().is_some();
    let offer = match caller {
        Some(caller) if context.queue.id().is_round() && context.current_hold().is_some() => {
            Box::pin(offer_on_a_date(app, context, caller)).await
        }
        _ => None,
    };
    let view = QueuePage {
        show: context.show.clone(),
        status: state,
        prices: open_prices(&context.status),
        supply: (!is_room).then(|| supply_view(&context.status)),
        chances: ticket.and_then(|ticket| chances_view(&context.status, ticket)),
        message: status.message.clone().map(|text| Message { text, at: None }),
        link,
        ticket: ticket.map(|ticket| ticket.id().to_string()),
        reference: any_ticket.and_then(|ticket| ticket.id().reference()),
        draw: status.method() == Method::Draw,
        lots_until: status.sale.lots_until().map(|at| context.moment(at)),
        lots: if place.is_none() { lottery_window(context) } else { None },
        place,
        kept: may_reopen(context) && any_ticket.is_some_and(has_place),
        new_sale: replacement_sale_path(context),
        has_beacon: status.sale.beacon.is_some(),
        is_busy: status.state != QueueState::Open || is_full(status, &context.status.sale.supply),
        has_reached_limit: tour_allowance(&context.status, &context.standing).is_some_and(|it| it.left() == 0),
        delay: if place.is_some() { delay(&context.status) } else { None },
        hold_seconds: if status.showtime.is_round() { 0 } else { status.sale.hold_ttl.0 / 1_000 },
        is_only_date: is_only_date(context),
        live: if offer.is_none() { live_queue(context) } else { None },
        offer,
        returned: context.status.sale.queue.returned,
        is_rough_count: any_ticket.and_then(|it| people_ahead(it, &context.status)).is_some_and(is_rough_count),
        terms: (!is_room).then(|| sale_terms(&context.status, joining_at, |at| context.moment(at))),
        follows_entry: hints.has_gate_to_pass,
        hints: hints.view,
    };
    Ok((view, renew_after))
}

/// The buyer's waitlist offer on a date of this round's tour. A round knows the holds of all dates but not their
/// waitlists, so only a date with a hold is read.
async fn offer_on_a_date(app: &AppState, context: &QueueContext, caller: Caller) -> Option<BuyerStatus> {
    for hold in &context.standing.holds {
        if hold.order.is_some() {
            continue;
        }
        let date = app.ctx.cache.showtime(hold.showtime).await.ok()?;
        let status = date.status().await.ok()?;
        let (buyer, _) = app.queue.get_latest_buyer_state(caller, &status).await.ok()?;
        if matches!(buyer.stage(&status), BuyerStage::Offered(_)) {
            return status_view(&buyer, hold.showtime, &status, context.show.starts_at.zone.as_deref());
        }
    }
    None
}

/// The prices, each with the places that any buyer of this queue may take. `queue.js` counts them in the same way.
fn open_prices(status: &Status) -> Vec<PriceGroup> {
    let mut groups = current_prices(status);
    for (index, (group, counts)) in groups.iter_mut().zip(&status.view.availability).enumerate() {
        let reserved = status.sale.reserved.get(index).copied().unwrap_or(0);
        group.left = Some(u64::from(counts.available.saturating_sub(reserved)).min(status.sale.supply.open));
    }
    groups
}

fn delay(status: &Status) -> Option<Delay> {
    let pace = status.pace()?;
    if pace.stalled { Some(Delay::Still) } else { pace.slow.then_some(Delay::Slow { room: pace.max_active }) }
}

fn is_only_date(context: &QueueContext) -> bool {
    context.cached_event.as_ref().is_some_and(|event| {
        !event.on_offer().any(|other| other.showtime != context.queue.id() && other.starts_at > context.now)
    })
}

fn may_reopen(context: &QueueContext) -> bool {
    is_recently_closed(&context.status, context.now) && replacement_sale_path(context).is_none()
}

/// The path of the sale that replaced this one, if any.
pub(super) fn replacement_sale_path(context: &QueueContext) -> Option<String> {
    let cached_event = context.cached_event.as_ref().filter(|_| context.status.view.state == QueueState::Closed)?;
    let own = cached_event
        .showtimes
        .iter()
        .find(|it| it.showtime == context.queue.id() && it.state == ShowtimeState::Archived)?;
    let same = cached_event.on_offer().find(|other| (other.venue, other.starts_at) == (own.venue, own.starts_at));
    Some(same.map_or_else(|| "/".to_owned(), |new| path_of(new.showtime)))
}

/// `None` unless the public status says everything about this visitor: it does not cover missed calls or waitlist offers.
fn live_queue(context: &QueueContext) -> Option<LiveQueue> {
    let status = &context.status.view;
    let ticket = context.standing.ticket.as_ref()?;
    let is_waiting = matches!(ticket.state, TicketState::Prequeue | TicketState::Waiting)
        && ticket.place.is_none_or(|place| place > status.cursor);
    let is_running = status.state != QueueState::Closed && status.method() != Method::Reject;
    let live = LiveQueue {
        version: context.status.details_version,
        sequence: status.sequence,
        history: history_name(context.status.history),
        cursor: status.cursor,
        opens_at: status.sale.opens_at.map(|at| at.0),
        claim_seconds: status.sale.admission.claim_ttl.0 / 1_000,
    };
    (is_waiting && is_running && context.status.stale_age().is_none() && context.standing.entry.is_none())
        .then_some(live)
}

/// The sold-out state. Buyers can still join a queue, because released seats go to those at its front.
fn sold_out(status: &Status, ticket: Option<&TicketView>, others: Vec<OtherShowtime>) -> QueueViewState {
    let has_queue = matches!(status.view.method(), Method::Draw | Method::Fifo);
    let is_inside = ticket.is_some_and(|ticket| ticket.state == TicketState::Shopping);
    if !has_queue || is_inside {
        return QueueViewState::SoldOut { ahead: None, others };
    }
    let place = ticket.filter(|ticket| is_in_queue(ticket)).and_then(|ticket| queue_position(ticket, status));
    QueueViewState::Returns { place, others }
}

const NOT_YET: QueueViewState = QueueViewState::NotYet { joins_at: None, joins_in: None, opens_at: None };

/// Whether the draw's entrants are fixed. That happens at the opening, or earlier if the queue is waiting for its
/// randomness.
fn are_entrants_fixed(status: &ShowtimeView) -> bool {
    // A draw may have no entrants, so the count alone is not enough.
    status.entrants > 0 || status.sale.opens_at.is_some_and(|at| at <= status.updated_at)
}

/// The number of queue positions between the last called one and this one; 0 if this one is next.
fn positions_between(called: u64, place: u64) -> u64 {
    place.saturating_sub(called + 1)
}

/// When the queue will open. `None` if it was opened early by the organiser.
fn opening(context: &QueueContext) -> Option<Timestamp> {
    let status = &context.status.view;
    let is_ahead = matches!(status.state, QueueState::Scheduled | QueueState::Prequeue);
    status.sale.opens_at.filter(|at| is_ahead && *at > context.now)
}

/// The lottery window in the first minute of a FIFO queue, if it is still open.
fn lottery_window(context: &QueueContext) -> Option<Lots> {
    let status = &context.status.view;
    let is_undrawn = status.state == QueueState::Prequeue && status.entrants == 0;
    let until = status.sale.lots_until().filter(|until| is_undrawn && *until > context.now)?;
    Some(Lots { until: context.moment(until), left: secs_until(until, context.now) })
}

/// The page state for a visitor who has no queue ticket, or has already used it.
fn not_queued_state(context: &QueueContext) -> (QueueViewState, Option<u32>) {
    let status = &context.status.view;
    let sale = &context.status.view.sale;
    let opens_at = opening(context);
    if status.state == QueueState::Scheduled {
        let joins_at = sale.prequeue_at.or(sale.opens_at);
        let joins_in = joins_at.map(|at| secs_until(at, context.now));
        let state = QueueViewState::NotYet {
            joins_at: joins_at.map(|at| context.moment(at)),
            joins_in,
            opens_at: opens_at.map(|at| context.moment(at)),
        };
        let renew_after = joins_in.map_or(IDLE_REFRESH_SECS, |secs| clamped(secs, IDLE_REFRESH_SECS));
        return (state, Some(renew_after));
    }
    let state = QueueViewState::Outside {
        opens_at: opens_at.map(|at| context.moment(at)),
        opens_in: opens_at.map(|at| secs_until(at, context.now)),
        draw: status.method() == Method::Draw && !are_entrants_fixed(status),
        waiting: Some(context.status.sale.queue.waiting),
        paused: status.state == QueueState::Paused,
    };
    // Browsers without scripts keep refreshing while the opening, or a change of who may join, is ahead.
    let next_rule = context.status.sale.phases.iter().find(|phase| phase.gate.is_some());
    let for_phase = next_rule.map(|phase| clamped(secs_until(phase.starts_at, context.now) + 1, IDLE_REFRESH_SECS));
    (state, opens_at.map(|_| IDLE_REFRESH_SECS).or(for_phase))
}

/// The page state for a visitor in the queue.
fn queued_state(context: &QueueContext, ticket: &TicketView) -> (QueueViewState, Option<u32>) {
    let status = &context.status.view;
    let sale = &context.status.view.sale;
    let secs = |span: Millis| span.0 / 1_000;
    let opens_at = opening(context);
    let eta_secs = estimate_wait(ticket, &context.status);
    let wait = opens_at.map(|at| at - context.now);
    // The first in the queue are called as soon as anybody leaves, which can be long before the estimate.
    let is_near = people_ahead(ticket, &context.status).is_some_and(|ahead| ahead < NEAR_POSITIONS);
    let soonest = eta_secs.map(|secs| if is_near { secs.min(NEAR_SECS) } else { secs });
    let now = TicketView { eta_secs: soonest, ..ticket.clone() };
    let renew_after = u32::try_from(poll_after_secs(&now, wait)).unwrap_or(IDLE_REFRESH_SECS);
    match (ticket.state, queue_position(ticket, &context.status)) {
        (TicketState::Called, _) => {
            let claim_left = ticket.claim_by.map_or(0, |at| secs_until(at, context.now));
            let state = QueueViewState::Called {
                claim_left,
                session_seconds: secs(sale.admission.session_ttl),
                max_seats: sale.seats_per_hold_max.min(sale.seats_per_buyer_max),
            };
            // The sale may end or sell out before the turn does.
            (state, Some(clamped(claim_left + 1, IDLE_REFRESH_SECS)))
        }
        (TicketState::Waiting, Some(place)) if status.state == QueueState::Paused => {
            (QueueViewState::Paused { place }, Some(renew_after))
        }
        (TicketState::Waiting, Some(place)) => {
            let claim_seconds = secs(sale.admission.claim_ttl);
            (QueueViewState::Waiting { place, eta_seconds: eta_secs, claim_seconds }, Some(renew_after))
        }
        _ => {
            let is_drawn = status.method() == Method::Draw;
            let state = QueueViewState::Before {
                number: ticket.number.0,
                opens_at: opens_at.map(|at| context.moment(at)),
                opens_in: opens_at.map(|at| secs_until(at, context.now)),
                draw: is_drawn,
                late: is_drawn && are_entrants_fixed(status) && ticket.number.0 > status.entrants,
                // The cached status may not count this visitor yet.
                joined: Some(context.status.sale.queue.waiting.max(1)),
                seats: Some(context.status.sale.supply.open),
                claim_seconds: secs(sale.admission.claim_ttl),
                session_seconds: secs(sale.admission.session_ttl),
                max_seats: sale.seats_per_hold_max.min(sale.seats_per_buyer_max),
            };
            (state, Some(renew_after))
        }
    }
}

/// How many seconds the owner of a ticket will wait.
fn estimate_wait(ticket: &TicketView, status: &Status) -> Option<u64> {
    Some(status.pace()?.wait_secs(people_ahead(ticket, status)? + 1, status.view.sale.admission.rate_per_minute))
}

fn clamped(secs: u64, max: u32) -> u32 {
    u32::try_from(secs).unwrap_or(max).clamp(1, max)
}

/// Other showtimes of the event that have free seats, the next one first.
async fn alternative_showtimes(app: &AppState, context: &QueueContext) -> Vec<OtherShowtime> {
    let mut others = Vec::new();
    if context.status.tour().is_some() {
        // The page lists the tour's dates anyway.
        return others;
    }
    let showtimes = context.cached_event.iter().flat_map(|cached_event| &cached_event.showtimes);
    let later = showtimes.filter(|other| other.showtime != context.queue.id() && other.starts_at > context.now);
    for other in later.take(2 * OTHERS_MAX) {
        let Ok(showtime) = app.ctx.cache.showtime(other.showtime).await else { continue };
        let Ok(status) = showtime.status().await else { continue };
        let left = status.sale.supply.open;
        let sells = status.view.state != QueueState::Closed && status.stale_age().is_none();
        if left > 0 && sells && others.len() < OTHERS_MAX && !status.sale.has_only_accessible {
            let starts_at = moment(
                other.starts_at,
                context.cached_event.as_ref().and_then(|cached_event| cached_event.zone(other.venue)),
            );
            others.push(OtherShowtime { showtime: other.showtime.to_string(), starts_at, left });
        }
    }
    others
}

/// Renders the page shown while the group is unavailable. It says that the queue position is safe, and shows the last
/// known one.
pub(super) async fn render_unavailable(visit: Visit, queue: &Queue, show: Show) -> Result<Response, Problem> {
    // A short outage is usually an election. The schedule alone keeps a crowd from returning at once.
    let is_short = queue.had_status_within(SHORT_OUTAGE);
    let retry_after = if is_short { visit.app.retry_after.next_secs() } else { visit.retry_secs() };
    let last = visit.caller.and_then(|caller| visit.app.queue.cached_buyer_state(caller, queue.id()));
    let last = last.and_then(|(standing, at)| {
        let ticket = standing.ticket.as_ref()?;
        let place = ticket.place?;
        let ahead = ticket.ahead?;
        let called = place.saturating_sub(ahead);
        let place = Place { place, ahead: positions_between(called, place), called, number: None };
        Some(LastPosition { place, read_at: moment(at, show.starts_at.zone.as_deref()) })
    });
    let view = QueuePage { show, status: QueueViewState::Lost { last, retry_after }, ..QueuePage::default() };
    let settings = FrameSettings { refresh_secs: Some(retry_after), ..FrameSettings::default() };
    visit.render(StatusCode::SERVICE_UNAVAILABLE, view, settings).await
}
