//! The forms on the page of a line.

use super::form::Form;
use super::showtime_context::path_of;
use super::showtime::{Refused, again};
use super::visit::{Confirmation, Visit, patiently};
use crate::services::{Done, Queued};
use crate::common::error::no_such_ticket;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::session::set_cookie;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{ShowtimeId, TicketId, TicketState, Timestamp};

/// The cookie with an admission token. It opens nothing: by it, a gateway that has too much to do serves this browser first.
pub(crate) const ADMITTED: &str = "admitted";

/// `POST /showtimes/{id}/join`. With `enter`, whoever is called at once goes straight to the seats.
pub(super) async fn join(Id(id): Id<ShowtimeId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let caller = visit.sender(&form).await?;
    let desk = visit.desk.clone();
    match patiently(|| desk.join_queue(caller, id, &form.key)).await {
        Ok(Done { value: Queued { ticket, .. }, mut index, .. }) => {
            if form.has("enter") && ticket.state == TicketState::Called {
                let ticket = TicketId { showtime: id, number: ticket.number };
                // If this fails, the next page has the button for it.
                if let Ok(done) = desk.claim_admission(caller, ticket, &form.key.step("claim")).await {
                    index = done.index;
                    note_admission(&mut visit, caller, ticket, done.value).await;
                }
            }
            visit.go_on(&path_of(id), Some((id.group(), index)), None)
        }
        // Without a line, the visitor goes straight to the seats.
        Err(problem) if problem.code() == Code::NoLine => visit.go_on(&path_of(id), None, None),
        Err(problem) => again(id, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// `POST /showtimes/{id}/claim`
pub(super) async fn claim(Id(id): Id<ShowtimeId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller, ticket) = (visit.desk.clone(), visit.known()?, ticket_of(id, &form)?);
    match patiently(|| desk.claim_admission(caller, ticket, &form.key)).await {
        Ok(done) => {
            note_admission(&mut visit, caller, ticket, done.value).await;
            visit.go_on(&path_of(id), Some((id.group(), done.index)), None)
        }
        Err(problem) => again(id, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// `POST /showtimes/{id}/leave`
pub(super) async fn leave(Id(id): Id<ShowtimeId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller, ticket) = (visit.desk.clone(), visit.known()?, ticket_of(id, &form)?);
    match patiently(|| desk.leave_queue(caller, ticket, &form.key)).await {
        Ok(done) => visit.go_on(&path_of(id), Some((id.group(), done.index)), Some(Confirmation::Left)),
        Err(problem) => again(id, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// `POST /showtimes/{id}/stay`: more time to choose seats.
pub(super) async fn stay(Id(id): Id<ShowtimeId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller, ticket) = (visit.desk.clone(), visit.known()?, ticket_of(id, &form)?);
    match patiently(|| desk.extend_session(caller, ticket, &form.key)).await {
        Ok(done) => {
            note_admission(&mut visit, caller, ticket, done.value).await;
            visit.go_on(&path_of(id), Some((id.group(), done.index)), Some(Confirmation::Staying))
        }
        Err(problem) => again(id, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// Sets the cookie [`ADMITTED`]. If that fails, the visitor is admitted all the same.
async fn note_admission(visit: &mut Visit, caller: Caller, ticket: TicketId, until: Timestamp) {
    let desk = visit.desk.clone();
    let lives_secs = until.0.saturating_sub(desk.clock.now().0).div_ceil(1_000);
    if let Ok(token) = desk.tokens.admission(caller, ticket.showtime, ticket.number, until).await
        && let Ok(cookie) = set_cookie(ADMITTED, &token, lives_secs, &desk.site())
    {
        visit.keep(cookie);
    }
}

fn ticket_of(showtime: ShowtimeId, form: &Form) -> Result<TicketId, Problem> {
    let ticket = form.parsed::<TicketId>("ticket").filter(|ticket| ticket.showtime == showtime);
    Ok(ticket.ok_or_else(no_such_ticket)?)
}
