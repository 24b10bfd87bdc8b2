//! Tells a buyer that the organiser has excluded them from a tour.
//!
//! A page does without the notice if it cannot be read in time. The engine still refuses the buyer, and they are emailed.

use crate::common::error::ServiceError;
use crate::http::problem::Problem;
use crate::pages::shared::showtime_context::QueueContext;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, BuyerState};
use futures::FutureExt;
use futures::future::BoxFuture;
use std::time::Duration;
use vestibule_api::Code;
use vestibule_engine::{ExclusionNotice, OrderView, TicketId, TicketState, Timestamp};
use vestibule_web::views::OwnExclusion;

const TIMEOUT: Duration = Duration::from_millis(500);

/// The exclusion that bars the visitor from the tour of this page. `refusal` is the answer to their form.
pub(super) async fn of_visitor(
    visit: &Visit,
    context: &QueueContext,
    refusal: Option<&Problem>,
) -> Option<OwnExclusion> {
    let tour = context.queue.id().tour()?;
    let caller = visit.caller?;
    let is_refused = refusal.is_some_and(|problem| problem.code() == Code::Excluded);
    if !is_refused && !may_be_excluded(&context.standing) {
        return None;
    }
    let zone = context.show.starts_at.zone.as_deref();
    load(visit.app.review.own_exclusion(caller, tour).boxed(), context.now, zone).await
}

/// The exclusion that bars the buyer of this order from its tour.
pub(super) async fn of_order(app: &AppState, order: &OrderView, zone: Option<&str>) -> Option<OwnExclusion> {
    load(app.review.exclusion_of_buyer(order).boxed(), app.ctx.clock.now(), zone).await
}

/// An exclusion ends all that is in progress, so no page of a waiting buyer or of a new visitor needs a query.
fn may_be_excluded(buyer: &BuyerState) -> bool {
    let state = buyer.ticket.as_ref().map(|ticket| ticket.state);
    let has_ended_place = matches!(state, Some(TicketState::Left | TicketState::Expired | TicketState::Done));
    !buyer.is_in_progress() && (has_ended_place || !buyer.orders.is_empty())
}

async fn load(
    read: BoxFuture<'_, Result<Option<Box<ExclusionNotice>>, ServiceError>>,
    now: Timestamp,
    zone: Option<&str>,
) -> Option<OwnExclusion> {
    let Ok(Ok(Some(notice))) = tokio::time::timeout(TIMEOUT, read).await else { return None };
    let concerns_tickets = notice.loses_tickets();
    let ExclusionNotice { exclusion, readmitted_at: None, ticket, tickets, .. } = *notice else { return None };
    let is_refund_ahead = tickets > 0 && now < exclusion.refund_at;
    Some(OwnExclusion {
        reason: exclusion.reason,
        contact: exclusion.contact,
        reference: ticket.and_then(TicketId::reference),
        refund_at: is_refund_ahead.then(|| moment(exclusion.refund_at, zone)),
        concerns_tickets,
    })
}
