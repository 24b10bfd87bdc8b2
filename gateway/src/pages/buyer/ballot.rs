//! The page of a ballot. It replaces the queue page, because entrants close it and get emails.

use crate::http::problem::Problem;
use crate::pages::shared::chances::{chances_view, supply_view};
use crate::pages::shared::pass_terms::terms_of_sale;
use crate::pages::shared::position::people_ahead;
use crate::pages::shared::showtime_context::{QueueContext, path_of, stale_notice};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{QueueState, TicketState, TicketView};
use vestibule_web::views::{BallotPage, BallotState, Message, Notice};

/// Whether the visitor is in a ballot, and not choosing seats or paying.
pub(super) fn is_shown(context: &QueueContext) -> bool {
    let status = &context.status;
    let id = context.queue.id();
    let is_on_sale = id.is_round() || status.tour_dates().any(|(date, _)| date.showtime == id);
    let is_shopping = context.standing.admitted_ticket().is_some();
    let is_buying = is_shopping || context.bypasses_queue || context.current_hold().is_some();
    status.ballot().is_some() && is_on_sale && !is_buying
}

/// What the page says to a visitor with this entry in a round that is in this state.
fn state_of(context: &QueueContext, entry: Option<&TicketView>, round: QueueState) -> BallotState {
    let status = &context.status;
    let takes_entries = status.view.entrants == 0 && status.view.sale.opens_at.is_none_or(|at| context.now < at);
    let has_dates = status.tour().is_some_and(|tour| !tour.dates.is_empty());
    match (entry.map(|entry| entry.state), round) {
        (Some(TicketState::Closed), _) | (Some(TicketState::Waiting), QueueState::Closed) => BallotState::NotInvited,
        (None, QueueState::Closed) => BallotState::Over,
        (Some(TicketState::Expired), _) => BallotState::Expired,
        (Some(TicketState::Left), _) if context.standing.paid_orders().next().is_none() => BallotState::Left,
        (Some(TicketState::Left | TicketState::Shopping | TicketState::Done), _) => BallotState::Used,
        _ if !has_dates => BallotState::NoDates,
        (Some(TicketState::Prequeue), _) => BallotState::Entered,
        (Some(TicketState::Waiting), _) => BallotState::Waiting,
        (Some(TicketState::Called), _) => BallotState::Invited,
        (None, QueueState::Scheduled) => BallotState::NotYet,
        (None, QueueState::Prequeue) if takes_entries => BallotState::Open,
        (None, QueueState::Prequeue) => BallotState::AwaitingDraw,
        (None, QueueState::Open | QueueState::Paused) => BallotState::Drawn,
    }
}

pub(super) async fn render(
    visit: Visit,
    context: &QueueContext,
    refused: Option<Problem>,
    notice: Option<Notice>,
) -> Result<Response, Problem> {
    let status = &context.status;
    let sale = &status.view.sale;
    let (round, ballot) = status.round().zip(status.ballot()).ok_or_else(|| Problem::internal("not a ballot"))?;
    let latest = context.standing.ticket.as_ref().filter(|ticket| ticket.queue.showtime() == round.round);
    // Somebody who withdraws before the draw can enter again.
    let may_return = |ticket: &TicketView| ticket.state == TicketState::Left && ticket.place.is_none();
    let ticket = latest.filter(|ticket| !may_return(ticket));
    let state = state_of(context, ticket, round.state);
    let waiting = if state == BallotState::Waiting { ticket } else { None };
    let ahead = waiting.and_then(|ticket| people_ahead(ticket, status));
    let view = BallotPage {
        show: context.show.clone(),
        pass_terms: terms_of_sale(&context.status),
        round: path_of(round.round),
        state,
        entries_open_at: sale.prequeue_at.map(|at| context.moment(at)),
        draw_at: sale.opens_at.map(|at| context.moment(at)),
        turn_seconds: ballot.turn.0 / 1_000,
        limit: status.tour().and_then(|tour| tour.limit.seats_max),
        entries: status.entries(),
        invited: ballot.invited,
        has_ended: round.state == QueueState::Closed,
        is_signed_in: visit.signed_in().is_some(),
        ticket: ticket.map(|ticket| ticket.id().to_string()),
        reference: ticket.and_then(|ticket| ticket.id().reference()),
        // A drawn position also counts withdrawn entries.
        place: ahead.map(|ahead| (ballot.invited + ahead + 1).min(status.entries())),
        chances: waiting.and_then(|ticket| chances_view(status, ticket)),
        message: status.view.message.clone().map(|text| Message { text, at: None }),
        takes_wheelchair_requests: supply_view(status).takes_wheelchair_requests,
        has_withdrawn: latest.is_some_and(may_return),
        claim_by: ticket.and_then(|ticket| ticket.claim_by).map(|at| context.moment(at)),
    };
    let code = refused.as_ref().map_or(StatusCode::OK, Problem::status);
    // The page itself says why it takes no entries.
    let is_explained = |problem: &Problem| matches!(problem.code(), Code::BallotDrawn | Code::BallotWithoutDates);
    let refusal = refused.filter(|problem| !is_explained(problem)).as_ref().and_then(error_notice);
    let notice = notice.or(refusal).or(stale_notice(status, context.now, context.show.starts_at.zone.as_deref()));
    visit.render(code, view, FrameSettings { notice, ..FrameSettings::default() }).await
}
