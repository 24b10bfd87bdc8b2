//! The queue page of a room's run.

use super::queue;
use super::room_entry::exit_path_of;
use super::sale_hints::SaleHints;
use crate::cache::Queue;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::retry::is_transient;
use crate::pages::shared::showtime_context::{QueueContext, path_of};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{QueueState, RoomId, ShowtimeId, TicketState, TicketView};

/// Shows the queue, or sends an admitted visitor on to the site. `refused` is the error of the visitor's form.
pub(super) async fn render(
    mut visit: Visit,
    room: RoomId,
    run: Queue,
    query: &Query,
    refused: Option<Problem>,
) -> Result<Response, Problem> {
    let app = Arc::clone(&visit.app);
    let id = run.id();
    // Every visitor gets the same page, so its forms and links lack the tab's query. It is restored from `Referer`.
    let path = std::mem::replace(&mut visit.path, path_of(id));
    let own = entry_query(&path, id);
    if own.is_none()
        && refused.is_none()
        && let Some(earlier) = visit.referer.as_ref().and_then(|referer| entry_query(referer.to_str().ok()?, id))
    {
        let mut settings = form_urlencoded::Serializer::for_suffix(earlier, 0);
        settings.extend_pairs(["lang", "still"].into_iter().filter_map(|name| Some((name, query.text(name)?))));
        return visit.redirect(&format!("{}?{}", path_of(id), settings.finish()), None, None);
    }
    let exit = match own {
        Some(own) if own.starts_with("state=") => format!("{}?{own}", exit_path_of(room)),
        Some(own) => format!("/queue-it/?e={room}&{own}"),
        None => exit_path_of(room),
    };
    let known = app.rooms.room(room).await.ok();
    // The visitors of a run that was replaced, switched off or has ended continue at the room's entry.
    if known.as_ref().is_some_and(|room| {
        let current = room.record.run;
        let ends_at = room.record.ends_at();
        !room.options.enabled || current.counter() > id.counter() || current == id && ends_at <= app.ctx.clock.now()
    }) {
        return visit.redirect(&exit, None, None);
    }
    let show = visit.add_queue(&run, None);
    let caller = visit.caller;
    let index_min = visit.index_min(id.group());
    let loaded = async {
        let status = run.status().await?;
        if status.stale_age().is_some() {
            return Err(Problem::new(Code::Unavailable, "the queue is unavailable"));
        }
        let standing = match caller {
            Some(caller) => app.queue.get_buyer_state(caller, &status, index_min).await?,
            None => Arc::default(),
        };
        Ok((status, standing))
    };
    let (status, standing) = match loaded.await {
        Ok(loaded) => loaded,
        Err(problem) if is_transient(&problem) => return queue::render_unavailable(visit, &run, show).await,
        Err(problem) => return Err(problem),
    };
    if standing.admitted_ticket().is_some() && status.view.state != QueueState::Closed {
        return visit.redirect(&exit, None, None);
    }
    let called = standing
        .ticket
        .as_ref()
        .filter(|it| it.state == TicketState::Called && known.is_some_and(|room| room.options.auto_admit));
    // If the claim fails, the page offers its button.
    if let Some((caller, ticket)) = caller.zip(called.map(TicketView::id))
        && let Ok(claimed) = app.queue.claim_admission(caller, ticket, &IdempotencyKey::new(None)).await
    {
        return visit.redirect(&exit, Some((id.group(), claimed.index)), None);
    }
    let context = QueueContext {
        queue: run,
        status,
        cached_event: None,
        show,
        standing,
        channel: None,
        channel_seats: Vec::new(),
        bypasses_queue: false,
        now: app.ctx.clock.now(),
    };
    let (mut view, refresh_secs) = queue::view(&app, &context, caller, SaleHints::default()).await?;
    view.prices.clear();
    let settings = FrameSettings { heading: None, refresh_secs, notice: refused.as_ref().and_then(error_notice) };
    visit.render(refused.map_or(StatusCode::OK, |problem| problem.status()), view, settings).await
}

/// The parameters that name the page to return to, if `url` is that of the run's queue page and has any.
fn entry_query(url: &str, run: ShowtimeId) -> Option<String> {
    let (_, query) = url.split_once('?').filter(|(path, _)| path.ends_with(&path_of(run)))?;
    let pairs =
        form_urlencoded::parse(query.as_bytes()).filter(|(name, _)| ["state", "t", "shortened"].contains(&&**name));
    Some(form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()).filter(|it| !it.is_empty())
}
