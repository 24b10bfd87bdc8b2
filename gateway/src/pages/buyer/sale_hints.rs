//! What both the queue page and seat selection say about a sale.

use crate::pages::shared::entry_requirements::requirements_view;
use crate::pages::shared::pass_terms::terms_of_sale;
use crate::pages::shared::sale_schedule::sale_schedule;
use crate::pages::shared::showtime_context::QueueContext;
use crate::pages::shared::visit::Visit;
use futures::FutureExt;
use vestibule_engine::{Gate, QueueState};
use vestibule_web::views::{SaleHintsView, SaleSchedule};

#[derive(Default)]
pub(super) struct SaleHints {
    pub(super) view: SaleHintsView,
    /// Whether the visitor has yet to meet the entry rule, even if there is none now.
    pub(super) has_gate_to_pass: bool,
}

impl SaleHints {
    /// `is_choosing` is whether the page is seat selection.
    pub(super) async fn load(visit: &Visit, context: &QueueContext, is_choosing: bool) -> Self {
        let id = context.queue.id();
        let status = &context.status;
        let mut gate = None;
        // Seats that a code has unlocked need no other credentials, unless the buyer must queue for them.
        let is_exempt = is_choosing && !context.channel_seats.is_empty();
        if !is_exempt
            && is_new_visitor(context)
            && status.stale_age().is_none()
            && status.view.state != QueueState::Closed
        {
            gate = visit.gate_to_pass(id).boxed().await;
        }
        let has_hold = !id.is_round() && context.current_hold().is_some();
        let has_gate_to_pass = gate.is_some();
        let view = SaleHintsView {
            pass_terms: terms_of_sale(status),
            schedule: load_schedule(visit, context, is_choosing).await,
            entry_requirements: gate
                .filter(|gate| *gate != Gate::default())
                .map(|gate| requirements_view(&visit.app, &gate)),
            is_only_accessible_left: status.sale.has_only_accessible,
            invites_to_waitlist: !has_hold && visit.invites_to_waitlist(id, status, is_choosing).await,
            waitlist_position: context.standing.entry.as_ref().and_then(|it| Some(it.view.ahead? + 1)),
        };
        Self { view, has_gate_to_pass }
    }
}

fn is_new_visitor(context: &QueueContext) -> bool {
    context.standing.ticket.is_none() && context.standing.holds.is_empty() && context.standing.orders.is_empty()
}

/// The schedule is for visitors who have yet to decide what to buy.
pub(super) async fn load_schedule(visit: &Visit, context: &QueueContext, is_choosing: bool) -> Option<SaleSchedule> {
    let is_deciding = is_choosing || is_new_visitor(context);
    if !is_deciding || context.status.stale_age().is_some() {
        return None;
    }
    sale_schedule(&visit.app, context.queue.showtime()?, context.cached_event.as_deref()).boxed().await
}
