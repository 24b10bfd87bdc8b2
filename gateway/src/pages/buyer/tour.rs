//! A buyer's way through a tour. They wait on the page of their round, choose a date there, and buy on the date's page.

use crate::cache::{Showtime, Status};
use crate::http::problem::Problem;
use crate::pages::shared::chances::supply_view;
use crate::pages::shared::pass_terms::terms_of_sale;
use crate::pages::shared::showtime_context::{QueueContext, path_of};
use crate::pages::shared::tour::tour_allowance;
use crate::pages::shared::tour::tour_zone;
use crate::pages::shared::view_models::{moment, secs_until};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::quantity;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_engine::{QueueState, ShowtimeId, ShowtimeState, TicketView, Timestamp};
use vestibule_web::views::{ChooseDate, Message, Moment, Notice, OtherBasket, RemainingTurn};

const REFRESH_SECS: u32 = 30;
/// The end of a longer turn is shown as a date.
const COUNTDOWN_SECS_MAX: u64 = 2 * 3_600;

fn distant_end(ticket: &TicketView, status: &Status, now: Timestamp) -> Option<Moment> {
    let at = ticket.session_expires_at.filter(|at| secs_until(*at, now) > COUNTDOWN_SECS_MAX)?;
    Some(moment(at, tour_zone(status)))
}

/// The page on which the owner of a ticket waits. `from` is the showtime through which they came.
pub(super) fn waiting_path(ticket: &TicketView, from: ShowtimeId) -> String {
    let path = path_of(ticket.queue.showtime());
    if ticket.queue.showtime() == from { path } else { format!("{path}?date={from}") }
}

/// The visitor's ticket, if they are in their turn on the page of a round.
pub(super) fn turn_in_round(context: &QueueContext) -> Option<&TicketView> {
    let status = &context.status;
    let has_turns = status.has_live_turns();
    let ticket = context.standing.admitted_ticket()?;
    (context.queue.id().is_round() && has_turns).then_some(ticket)
}

/// The page that a visitor needs instead of this one, if any.
pub(super) fn redirect_path(context: &QueueContext) -> Option<String> {
    let tour = context.status.tour()?;
    let id = context.queue.id();
    if !id.is_round() {
        let waits = context.status.view.state != QueueState::Closed
            && context.current_hold().is_none()
            && !context.can_choose_seats();
        let ticket = context.standing.queued_ticket()?;
        return waits.then(|| waiting_path(ticket, id));
    }
    // The page of the only date says whether it was cancelled, or its sale has ended.
    if let Some([only]) = context.status.tour_listing().map(|listing| &listing.dates[..])
        && only.state == ShowtimeState::Active
        && context.status.have_all_dates_ended()
        && context.standing.queued_ticket().is_none()
    {
        return Some(path_of(only.showtime));
    }
    match (turn_in_round(context), &tour.dates[..]) {
        (Some(_), [only]) => Some(path_of(only.showtime)),
        (Some(_), _) => None,
        // A waitlist offer or an access code gives a hold without a turn.
        (None, _) if context.standing.queued_ticket().is_some() => None,
        (None, _) => context.current_hold().map(|hold| path_of(hold.showtime)),
    }
}

/// Offers another date on the page of a paid order. The tickets are shown even if a read fails.
pub(super) async fn remaining_turn(visit: &mut Visit, date: &Arc<Showtime>) -> Option<RemainingTurn> {
    let caller = visit.caller?;
    date.id().tour()?;
    let status = date.status().await.ok()?;
    let index_min = visit.index_min(date.group());
    let buyer = visit.app.queue.get_buyer_state(caller, &status, index_min).await.ok()?;
    let ticket = buyer.admitted_ticket()?;
    let turn = RemainingTurn {
        round: ticket.queue.to_string(),
        left: ticket.session_expires_at.map_or(0, |at| secs_until(at, visit.app.ctx.clock.now())),
        until: distant_end(ticket, &status, visit.app.ctx.clock.now()),
        allowance: tour_allowance(&status, &buyer),
        basket: other_basket(visit, caller, ticket, date).await,
    };
    // This replaces the banner.
    visit.current_showtime = Some(ticket.queue.showtime());
    Some(turn)
}

/// The buyer's oldest hold on another date. Only the round knows the holds of all dates.
async fn other_basket(visit: &Visit, caller: Caller, ticket: &TicketView, date: &Showtime) -> Option<OtherBasket> {
    let round = visit.app.ctx.cache.queue(ticket.queue).await.ok()?.status().await.ok()?;
    let buyer = visit.app.queue.get_buyer_state(caller, &round, visit.index_min(date.group())).await.ok()?;
    let hold = buyer.holds.iter().find(|hold| hold.showtime != date.id())?;
    Some(OtherBasket { showtime: hold.showtime.to_string(), quantity: quantity(&hold.places) })
}

pub(super) async fn choose_date(
    visit: Visit,
    context: &QueueContext,
    ticket: &TicketView,
    notice: Option<Notice>,
) -> Result<Response, Problem> {
    let baskets = context.standing.holds.iter().filter(|hold| hold.order.is_none());
    let view = ChooseDate {
        show: context.show.clone(),
        pass_terms: terms_of_sale(&context.status),
        ticket: ticket.id().to_string(),
        reference: ticket.id().reference(),
        session_left: ticket.session_expires_at.map(|at| secs_until(at, context.now)),
        until: distant_end(ticket, &context.status, context.now),
        allowance: tour_allowance(&context.status, &context.standing),
        baskets: baskets.map(|hold| hold.showtime.to_string()).collect(),
        supply: supply_view(&context.status),
        message: context.status.view.message.clone().map(|text| Message { text, at: None }),
    };
    let settings = FrameSettings { heading: None, refresh_secs: Some(REFRESH_SECS), notice };
    visit.render(StatusCode::OK, view, settings).await
}
