//! The page of a showtime. Its content depends on how far the visitor has come:
//!
//! ```text
//!   outside ─join─▶ in line ─▶ called ─claim─▶ seats ─hold─▶ seats held ─▶ checkout ─order─▶ /orders/{id}
//! ```

use super::form::Form;
use super::scene::{Scene, as_of, bill_of, path_of};
use super::visit::{FrameSettings, Visit, is_passing, notice_of};
use super::{checkout, line, seats, values};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::session::code_cookie;
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{OrderState, ShowtimeId, TicketId};
use vestibule_web::View;
use vestibule_web::views::Notice;

/// How soon a page reloads that shows an old status, if nothing else is due earlier.
const LATE_SECS: u32 = 10;

/// A form that was refused, and why.
pub(super) struct Refused<'a> {
    pub(super) problem: Problem,
    pub(super) form: &'a Form,
}

/// `GET /showtimes/{id}`. With `?code=` the browser stores the code, and is redirected to the address without it.
pub(super) async fn show(Id(id): Id<ShowtimeId>, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let Some(code) = query.text("code") else { return draw(id, visit, &query, None, None).await };
    let desk = Arc::clone(&visit.desk);
    match desk.end_of_code(id, code).await.map_err(Problem::from) {
        Ok(until) => {
            visit.keep(code_cookie(&desk, id, code, until.0 / 1_000)?);
            visit.go_on(&path_of(id), None, None)
        }
        Err(problem) if problem.code().is_accident() => Err(problem),
        Err(problem) => {
            visit.path = path_of(id);
            draw(id, visit, &query, None, notice_of(&problem)).await
        }
    }
}

/// Shows the page of a refused form again, with the entered values and the reason.
pub(super) async fn again(
    id: ShowtimeId,
    mut visit: Visit,
    query: &Query,
    refused: Refused<'_>,
) -> Result<Response, Problem> {
    visit.path = path_of(id);
    draw(id, visit, query, Some(refused), None).await
}

async fn draw(
    id: ShowtimeId,
    mut visit: Visit,
    query: &Query,
    refused: Option<Refused<'_>>,
    notice: Option<Notice>,
) -> Result<Response, Problem> {
    let desk = Arc::clone(&visit.desk);
    let showtime = desk.mirror.showtime(id).await?;
    let bill = bill_of(&desk, &showtime).await;
    let show = values::show(&showtime, bill.as_deref());
    let seen = async {
        let status = showtime.status().await?;
        let standing = match visit.caller {
            Some(caller) => desk.see_standing(caller, &showtime, &status, visit.index_min(id.group())).await?,
            None => Arc::default(),
        };
        if status.overage().is_some() && standing.ticket.is_some() {
            // Whoever is in line gets the page that says that the place is safe.
            return Err(Problem::new(Code::Unavailable, "the line gives no answer"));
        }
        let channel = desk.channel_kept(id, visit.code_for(id)).await?;
        let opened = match &channel {
            Some(channel) => desk.seats_of_channel(id, channel).await?,
            None => Vec::new(),
        };
        Ok((status, standing, channel, opened))
    };
    let (status, standing, channel, opened) = match seen.await {
        Ok(seen) => seen,
        Err(problem) if is_passing(&problem) => return line::lost(visit, &showtime, show).await,
        Err(problem) => return Err(problem),
    };
    let scene = Scene { showtime, status, bill, show, standing, channel, opened, now: desk.clock.now() };

    if refused.is_none()
        && let Some(order) = scene.standing.orders.iter().rev().find(|order| order.state == OrderState::PendingPayment)
    {
        return visit.go_on(&format!("/orders/{}", order.order), None, None);
    }
    let held = scene.held();
    if desk.is_only_accessible_left(&scene.showtime, &scene.status).await {
        visit.details.only_accessible.push(id.to_string());
    }
    let wants_to_pay = query.text("pay").is_some() || !scene.takes_holds();
    let (view, renew_after) = match held {
        Some(hold) if wants_to_pay => {
            let typed = refused.as_ref().map(|refused| (refused.form, &refused.problem));
            visit.details.seen = checkout::mark(hold);
            (View::Checkout(checkout::checkout(&desk, &scene, hold, typed)), None)
        }
        _ if held.is_some() || scene.is_inside() => {
            let form = refused.as_ref().map(|refused| refused.form);
            let ticket = scene.standing.ticket.as_ref();
            visit.details.session = ticket.map(|ticket| TicketId { showtime: id, number: ticket.number }.to_string());
            visit.details.session_seconds = scene.status.view.sale.admission.session_ttl.0 / 1_000;
            (View::Seats(seats::view(&desk, &scene, held, query, form).await?), None)
        }
        _ => {
            let (view, renew_after) = line::view(&desk, &scene, visit.caller).await?;
            visit.details.line = line::details(&scene);
            (View::Line(view), renew_after)
        }
    };
    let status = refused.as_ref().map_or(StatusCode::OK, |refused| refused.problem.status());
    let notice = notice.or_else(|| {
        refused.as_ref().and_then(|Refused { problem, .. }| match &view {
            View::Checkout(checkout) => checkout::notice_beside(&checkout.pay, problem),
            _ => notice_of(problem),
        })
    });
    // A visitor who came to pay but has no hold any more gets the reason for seeing another page.
    let has_bought = scene.standing.orders.iter().any(|order| order.state == OrderState::Completed);
    let is_late = refused.is_none() && held.is_none() && query.text("pay").is_some() && !has_bought;
    let notice = notice.or(is_late.then_some(Notice::HoldGone));
    let as_of = as_of(&scene.status, scene.now, scene.show.starts_at.zone.as_deref());
    let renew_after = if as_of.is_some() { renew_after.or(Some(LATE_SECS)) } else { renew_after };
    let notice = notice.or(as_of);
    visit.page(status, &view, FrameSettings { heading: scene.heading(), renew_after, notice }).await
}
