//! The banner on every buyer page that shows the visitor's queues and unpaid orders.
//!
//! A cookie lists the visitor's queues, so visitors who are in none cause no work. The banner uses the same cache as
//! the queue page.

use super::position::{is_recently_closed, queue_position};
use super::showtime_context::load_queue_event;
use super::view_models::{moment, money, secs_until, show_of_queue};
use crate::cache::Status;
use crate::http::problem::Problem;
use crate::http::session::Session;
use crate::services::{AppState, BuyerStage, BuyerState};
use futures::future::join_all;
use std::time::Duration;
use vestibule_engine::{GroupId, OrderView, QueueState, ShowtimeId, TicketState, Timestamp};
use vestibule_web::views::{Show, Turn, UnpaidOrder};

/// Timeout for reading a queue's status for the banner.
const TIMEOUT: Duration = Duration::from_millis(500);

/// Whether the visitor has a place in a closed queue that may reopen.
pub(crate) fn keeps_place(standing: &BuyerState, status: &Status, now: Timestamp) -> bool {
    let has_turn = standing.queued_ticket().is_some() || standing.admitted_ticket().is_some();
    let was_closed_out = standing.ticket.as_ref().is_some_and(|ticket| ticket.state == TicketState::Closed);
    (has_turn || was_closed_out) && is_recently_closed(status, now)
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
    let queue = app.ctx.cache.queue(id.own_queue()).await?.require_sale()?;
    let status = queue.status().await?;
    if queue.is_cancelled() {
        return Ok(None);
    }
    let standing = app.queue.get_buyer_state(caller, &status, index_min).await?;
    let show = show_of_queue(&queue, load_queue_event(app, &queue).await.as_deref());
    let left = |until: Option<_>| until.map_or(0, |until| secs_until(until, app.ctx.clock.now()));
    Ok(match standing.stage(&status) {
        BuyerStage::Offered(hold) | BuyerStage::Basket(hold) => {
            Some(Turn::Inside { show, holds: true, left: left(Some(hold.expires_at)) })
        }
        BuyerStage::Paying(order) => {
            let order = unpaid_order_view(order, &show, app.ctx.clock.now());
            Some(Turn::Unpaid { show, order })
        }
        _ if keeps_place(&standing, &status, app.ctx.clock.now()) => Some(Turn::Closed { show }),
        BuyerStage::Queued(ticket) => match queue_position(ticket, &status) {
            Some(place) if ticket.state == TicketState::Waiting => {
                let paused = status.view.state == QueueState::Paused;
                let full = status.sale.supply.open == 0;
                Some(Turn::Waiting { show, place, paused, full })
            }
            _ => Some(Turn::Before { show }),
        },
        BuyerStage::Called(ticket) => {
            Some(Turn::Called { show, ticket: ticket.id().to_string(), left: left(ticket.claim_by) })
        }
        BuyerStage::Choosing(ticket) => {
            Some(Turn::Inside { show, holds: false, left: left(ticket.session_expires_at) })
        }
        BuyerStage::Missed => Some(Turn::Missed { show }),
        BuyerStage::Invited(_) | BuyerStage::Waitlisted(_) | BuyerStage::Ticketed | BuyerStage::Outside => None,
    })
}
