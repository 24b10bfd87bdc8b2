//! Form handlers of the queue page.

use super::showtime::{FormRefusal, render_form_error};
use super::tour::waiting_path;
use crate::common::error::no_such_ticket;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::session::set_cookie;
use crate::pages::shared::form::Form;
use crate::pages::shared::join_receipt;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::path_of;
use crate::pages::shared::visit::{Confirmation, Visit};
use crate::services::{QueueJoinResult, WriteResult};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{ShowtimeId, TicketId, TicketState, Timestamp};

/// The cookie that holds an admission token. It grants no access; it only gives this browser priority during load
/// shedding.
pub(crate) const ADMISSION_COOKIE: &str = "admitted";

/// `POST /showtimes/{id}/join`. With `enter`, a buyer who is called immediately goes straight to seat selection.
pub(crate) async fn join(Id(id): Id<ShowtimeId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let is_new_guest = visit.caller.is_none();
    let caller = visit.caller_or_new_guest(&form).await?;
    let app = visit.app.clone();
    match with_retry(|| app.queue.join_queue(caller, id, &form.key)).await {
        Ok(WriteResult { value: QueueJoinResult { ticket, joined }, mut index, replayed }) => {
            let mut path = waiting_path(&ticket, id);
            if form.has("enter") && ticket.state == TicketState::Called {
                let ticket = ticket.id();
                // If the claim fails, the next page has a button to retry it.
                if let Ok(done) = app.queue.claim_admission(caller, ticket, &form.key.step("claim")).await {
                    index = done.index;
                    path = path_of(id);
                    set_admission_cookie(&mut visit, caller, ticket, done.value).await;
                }
            } else if is_new_guest
                && joined
                && !replayed
                && let Some(cookie) = join_receipt::cookie(&app, *ticket, index).await
            {
                visit.add_cookie(cookie);
            }
            visit.redirect(&path, Some((id.group(), index)), None)
        }
        // Without a queue, the visitor goes straight to seat selection.
        Err(problem) if problem.code() == Code::NoLine => visit.redirect(&path_of(id), None, None),
        // Boxed, so that this future does not enlarge the future of every join.
        Err(problem) => {
            Box::pin(render_form_error(id, visit, &Query::default(), FormRefusal { problem, form: &form })).await
        }
    }
}

/// `POST /showtimes/{id}/claim`
pub(crate) async fn claim(Id(id): Id<ShowtimeId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let ticket = parse_ticket_id(id, &form)?;
    match with_retry(|| app.queue.claim_admission(caller, ticket, &form.key)).await {
        Ok(done) => {
            set_admission_cookie(&mut visit, caller, ticket, done.value).await;
            visit.redirect(&path_of(id), Some((id.group(), done.index)), None)
        }
        Err(problem) => render_form_error(id, visit, &Query::default(), FormRefusal { problem, form: &form }).await,
    }
}

/// `POST /showtimes/{id}/leave`
pub(crate) async fn leave(Id(id): Id<ShowtimeId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let ticket = parse_ticket_id(id, &form)?;
    // A ballot's page says what happened in its own words.
    let confirmation = if form.has("ballot") { None } else { Some(Confirmation::Left) };
    match with_retry(|| app.queue.leave_queue(caller, ticket, &form.key)).await {
        Ok(done) => visit.redirect(&path_of(id), Some((id.group(), done.index)), confirmation),
        Err(problem) => render_form_error(id, visit, &Query::default(), FormRefusal { problem, form: &form }).await,
    }
}

/// `POST /showtimes/{id}/stay`: extends the time for choosing seats.
pub(crate) async fn extend_session(Id(id): Id<ShowtimeId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let ticket = parse_ticket_id(id, &form)?;
    match with_retry(|| app.queue.extend_session(caller, ticket, &form.key)).await {
        Ok(done) => {
            set_admission_cookie(&mut visit, caller, ticket, done.value).await;
            visit.redirect(&path_of(id), Some((id.group(), done.index)), Some(Confirmation::SessionExtended))
        }
        Err(problem) => render_form_error(id, visit, &Query::default(), FormRefusal { problem, form: &form }).await,
    }
}

/// Sets the [`ADMISSION_COOKIE`]. The visitor stays admitted even if that fails.
async fn set_admission_cookie(visit: &mut Visit, caller: Caller, ticket: TicketId, until: Timestamp) {
    let app = visit.app.clone();
    let lives_secs = until.0.saturating_sub(app.ctx.clock.now().0).div_ceil(1_000);
    if let Ok(token) = app.ctx.tokens.issue_admission(caller, ticket.queue.showtime(), ticket.number, until).await
        && let Ok(cookie) = set_cookie(ADMISSION_COOKIE, &token, lives_secs, &app.ctx.site())
    {
        visit.add_cookie(cookie);
    }
}

fn parse_ticket_id(showtime: ShowtimeId, form: &Form) -> Result<TicketId, Problem> {
    let ticket = form.parsed::<TicketId>("ticket").filter(|ticket| ticket.queue.showtime().is_same_sale(showtime));
    Ok(ticket.ok_or_else(no_such_ticket)?)
}
