//! The banner on every buyer page that shows the visitor's queues and unpaid orders.
//!
//! A cookie lists the visitor's queues, so visitors who are in none cause no work. The banner uses the same cache as
//! the queue page.

use super::position::{is_in_queue, is_recently_closed, queue_position};
use super::showtime_context::{self, load_event};
use super::view_models::{moment, money, secs_until, show};
use crate::cache::Status;
use crate::http::problem::Problem;
use crate::http::session::Session;
use crate::services::{AppState, BuyerState, ticket_id};
use futures::future::join_all;
use std::time::Duration;
use vestibule_engine::{GroupId, OrderState, OrderView, QueueState, ShowtimeId, TicketState, TicketView, Timestamp};
use vestibule_web::views::{Show, Turn, UnpaidOrder};

/// Timeout for reading a queue's status for the banner.
const TIMEOUT: Duration = Duration::from_millis(500);

/// Whether the visitor is still waiting, choosing seats, checking out or paying.
pub(crate) fn is_in_progress(standing: &BuyerState) -> bool {
    standing.ticket.as_ref().is_some_and(has_turn) || !standing.holds.is_empty()
}

/// Whether the visitor has a place in a closed queue that may reopen.
pub(crate) fn keeps_place(standing: &BuyerState, status: &Status, now: Timestamp) -> bool {
    standing.ticket.as_ref().is_some_and(|ticket| ticket.state == TicketState::Closed || has_turn(ticket))
        && is_recently_closed(status, now)
}

fn has_turn(ticket: &TicketView) -> bool {
    is_in_queue(ticket) || ticket.state == TicketState::Shopping
}

/// The visitor's unpaid order with the earliest deadline.
pub(crate) fn next_unpaid_order(standing: &BuyerState) -> Option<&OrderView> {
    standing.orders.iter().filter(|order| order.state == OrderState::PendingPayment).min_by_key(|order| order.pay_by)
}

pub(crate) fn unpaid_order_view(order: &OrderView, show: &Show, now: Timestamp) -> UnpaidOrder {
    let pay_by = moment(order.pay_by, show.starts_at.zone.as_deref());
    UnpaidOrder {
        href: format!("/orders/{}", order.order),
        total: money(order.total),
        pay_by,
        left: secs_until(order.pay_by, now),
    }
}

/// Loads the visitor's status in each showtime; `None` where there is nothing to show. `seen` is the visitor's last
/// write.
pub(crate) async fn load_queue_statuses(
    app: &AppState,
    session: &Session,
    showtimes: &[ShowtimeId],
    seen: Option<(GroupId, u64)>,
) -> Vec<Option<Turn>> {
    let read = |&id: &ShowtimeId| async move {
        let index_min = seen.filter(|(group, _)| *group == id.group()).map_or(0, |(_, index)| index);
        match tokio::time::timeout(TIMEOUT, load_queue_status(app, session, id, index_min)).await {
            Ok(Ok(turn)) => turn,
            Ok(Err(problem)) if !problem.code().is_server_error() => None,
            Ok(Err(_)) | Err(_) => Some(Turn::Unknown { showtime: id.to_string() }),
        }
    };
    join_all(showtimes.iter().map(read)).await
}

async fn load_queue_status(
    app: &AppState,
    session: &Session,
    id: ShowtimeId,
    index_min: u64,
) -> Result<Option<Turn>, Problem> {
    let Some(caller) = session.caller_in(app, id).await? else { return Ok(None) };
    let showtime = app.ctx.cache.showtime_or_round(id).await?;
    let status = showtime.status().await?;
    if showtime.terms().cancellation.is_some() {
        return Ok(None);
    }
    let standing = app.queue.get_buyer_state(caller, &showtime, &status, index_min).await?;
    let show = show(&showtime, load_event(app, &showtime).await.as_deref());
    let left = |until: Option<_>| until.map_or(0, |until| secs_until(until, app.ctx.clock.now()));
    if let Some(hold) = standing.holds.iter().rfind(|hold| hold.order.is_none()) {
        return Ok(Some(Turn::Inside { show, holds: true, left: left(Some(hold.expires_at)) }));
    }
    // Entrants of a ballot get emails instead, and have days.
    let has_turns = status.has_live_turns() && status.ballot().is_none();
    let ticket = if has_turns { standing.ticket.as_ref() } else { None };
    // A buyer who is waiting for a bank transfer may have joined the queue again, which is more urgent.
    let has_new_turn = |order: &OrderView| ticket.is_some_and(|it| has_turn(it) && order.ticket != Some(it.number));
    if let Some(order) = next_unpaid_order(&standing).filter(|order| !has_new_turn(order)) {
        let order = unpaid_order_view(order, &show, app.ctx.clock.now());
        return Ok(Some(Turn::Unpaid { show, order }));
    }
    if keeps_place(&standing, &status, app.ctx.clock.now()) {
        return Ok(Some(Turn::Closed { show }));
    }
    let Some(ticket) = ticket else { return Ok(None) };
    Ok(match (ticket.state, queue_position(ticket, &status)) {
        (TicketState::Waiting, Some(place)) => {
            let paused = status.view.state == QueueState::Paused;
            let full = showtime_context::available_count(&status.view) == 0;
            Some(Turn::Waiting { show, place, paused, full })
        }
        (TicketState::Prequeue | TicketState::Waiting, _) => Some(Turn::Before { show }),
        (TicketState::Called, _) => {
            Some(Turn::Called { show, ticket: ticket_id(ticket).to_string(), left: left(ticket.claim_by) })
        }
        (TicketState::Shopping, _) => Some(Turn::Inside { show, holds: false, left: left(ticket.session_expires_at) }),
        (TicketState::Expired, _) => Some(Turn::Missed { show }),
        (TicketState::Done | TicketState::Left | TicketState::Closed, _) => None,
    })
}
