//! The queue status banner shown on every buyer page.
//!
//! A cookie lists the visitor's queues, so visitors who are in none cause no work. The banner uses the same cache as
//! the queue page.

use super::position::{is_in_queue, queue_position};
use super::showtime_context::{self, load_event};
use super::view_models::{secs_until, show};
use crate::http::problem::Problem;
use crate::http::session::Session;
use crate::services::{AppState, BuyerState};
use futures::future::join_all;
use std::time::Duration;
use vestibule_engine::{GroupId, QueueState, ShowtimeId, TicketId, TicketState};
use vestibule_web::views::Turn;

/// Timeout for reading a queue's status for the banner.
const TIMEOUT: Duration = Duration::from_millis(500);

/// Whether the visitor is still waiting, choosing seats or checking out.
pub(super) fn is_in_progress(standing: &BuyerState) -> bool {
    let has_turn = standing.ticket.as_ref().is_some_and(|it| is_in_queue(it) || it.state == TicketState::Shopping);
    has_turn || standing.holds.iter().any(|hold| hold.order.is_none())
}

/// Loads the visitor's status in each showtime; `None` where there is nothing to show. `seen` is the visitor's last
/// write.
pub(super) async fn load_queue_statuses(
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
    let showtime = app.ctx.cache.showtime(id).await?;
    let status = showtime.status().await?;
    if showtime.terms().cancellation.is_some() {
        return Ok(None);
    }
    let standing = app.queue.get_buyer_state(caller, &showtime, &status, index_min).await?;
    let show = show(&showtime, load_event(app, &showtime).await.as_deref());
    let left = |until: Option<_>| until.map_or(0, |until| secs_until(until, app.ctx.clock.now()));
    if let Some(hold) = standing.holds.last() {
        // An order has its own page and deadline.
        return Ok(hold.order.is_none().then(|| Turn::Inside { show, holds: true, left: left(Some(hold.expires_at)) }));
    }
    let Some(ticket) = standing.ticket.as_ref().filter(|_| status.view.state != QueueState::Closed) else {
        return Ok(None);
    };
    Ok(match (ticket.state, queue_position(ticket, &status.view)) {
        (TicketState::Waiting, Some(place)) => {
            let (paused, full) =
                (status.view.state == QueueState::Paused, showtime_context::available_count(&status.view) == 0);
            Some(Turn::Waiting { show, place, paused, full })
        }
        (TicketState::Prequeue | TicketState::Waiting, _) => Some(Turn::Before { show }),
        (TicketState::Called, _) => {
            let id = TicketId { showtime: id, number: ticket.number };
            Some(Turn::Called { show, ticket: id.to_string(), left: left(ticket.claim_by) })
        }
        (TicketState::Shopping, _) => Some(Turn::Inside { show, holds: false, left: left(ticket.session_expires_at) }),
        (TicketState::Expired, _) => Some(Turn::Missed { show }),
        (TicketState::Done | TicketState::Left | TicketState::Closed, _) => None,
    })
}
