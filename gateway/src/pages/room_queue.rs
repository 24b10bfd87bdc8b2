//! The queue page of a room's run.

use super::queue;
use super::room_entry::exit_path_of;
use super::showtime_context::ShowtimeContext;
use super::view_models::show;
use super::visit::{FrameSettings, Visit, error_notice, is_transient};
use crate::cache::Showtime;
use crate::http::problem::Problem;
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{QueueState, RoomId, TicketState};
use vestibule_web::Page;

/// Shows the queue, or sends an admitted visitor on to the site. `refused` is the error of the visitor's form.
pub(super) async fn render(
    mut visit: Visit,
    room: RoomId,
    run: Arc<Showtime>,
    refused: Option<Problem>,
) -> Result<Response, Problem> {
    let (app, id, exit) = (Arc::clone(&visit.app), run.id(), exit_path_of(room));
    // The visitors of a run that was replaced or has ended continue at the room's entry.
    if app.rooms.room(room).await.is_ok_and(|room| {
        let (current, ends_at) = (room.record.run, room.record.ends_at());
        current.counter() > id.counter() || current == id && ends_at <= app.ctx.clock.now()
    }) {
        return visit.redirect(&exit, None, None);
    }
    visit.add_showtime_info(&run, None);
    let (show, caller, index_min) = (show(&run, None), visit.caller, visit.index_min(id.group()));
    let loaded = async {
        let status = run.status().await?;
        if status.stale_age().is_some() {
            return Err(Problem::new(Code::Unavailable, "the queue is unavailable"));
        }
        let standing = match caller {
            Some(caller) => app.queue.get_buyer_state(caller, &run, &status, index_min).await?,
            None => Arc::default(),
        };
        Ok((status, standing))
    };
    let (status, standing) = match loaded.await {
        Ok(loaded) => loaded,
        Err(problem) if is_transient(&problem) => return queue::render_unavailable(visit, &run, show).await,
        Err(problem) => return Err(problem),
    };
    let is_admitted = standing.ticket.as_ref().is_some_and(|ticket| ticket.state == TicketState::Shopping);
    if is_admitted && status.view.state != QueueState::Closed {
        return visit.redirect(&exit, None, None);
    }
    let context = ShowtimeContext {
        showtime: run,
        status,
        cached_event: None,
        show,
        standing,
        channel: None,
        channel_seats: Vec::new(),
        bypasses_queue: false,
        now: app.ctx.clock.now(),
    };
    let (mut view, refresh_secs) = queue::view(&app, &context, caller).await?;
    view.prices.clear();
    visit.details.queue = queue::details(&context);
    let settings = FrameSettings { heading: None, refresh_secs, notice: refused.as_ref().and_then(error_notice) };
    visit.render(refused.map_or(StatusCode::OK, |problem| problem.status()), &Page::Queue(view), settings).await
}
