//! All tickets of a visitor, and the lines in which they wait.

use super::scene::bill_of;
use super::values::{money, show};
use super::visit::{FrameSettings, Visit, patiently};
use crate::desk::quantity;
use crate::http::problem::Problem;
use axum::response::Response;
use http::StatusCode;
use std::collections::BTreeSet;
use vestibule_engine::OrderState;
use vestibule_web::View;
use vestibule_web::views::{MyTickets, Notice, OrderCard};

/// `GET /tickets`
pub(super) async fn show_all(visit: Visit) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (mut tickets, mut settings) = (MyTickets::default(), FrameSettings::default());
    if let Some(caller) = visit.caller {
        let (things, is_complete) = patiently(|| desk.see_everything(caller)).await?;
        settings.notice = (!is_complete).then_some(Notice::Incomplete);
        let mut waiting = BTreeSet::new();
        let mut cards = Vec::new();
        for order in things.orders {
            // Orders that were never paid are not shown.
            if matches!(order.state, OrderState::Canceled | OrderState::Expired) {
                continue;
            }
            let Ok(showtime) = desk.mirror.showtime(order.showtime).await else { continue };
            let bill = bill_of(&desk, &showtime).await;
            if order.state == OrderState::PendingPayment {
                waiting.insert(order.showtime);
            }
            let card = OrderCard {
                order: order.order.to_string(),
                show: show(&showtime, bill.as_deref()),
                quantity: quantity(&order.places),
                total: money(order.total),
                to_pay: order.state == OrderState::PendingPayment,
                refunded: matches!(order.state, OrderState::RefundDue | OrderState::Refunded),
            };
            cards.push((showtime.info.starts_at, card));
        }
        // The next show first, past ones last.
        let now = desk.clock.now();
        cards.sort_by_key(|(starts_at, _)| (*starts_at < now, *starts_at));
        tickets.orders = cards.into_iter().map(|(_, card)| card).collect();
        for id in things.places.iter().filter(|id| !waiting.contains(id)) {
            let Ok(showtime) = desk.mirror.showtime(*id).await else { continue };
            let bill = bill_of(&desk, &showtime).await;
            tickets.places.push(show(&showtime, bill.as_deref()));
        }
    }
    visit.page(StatusCode::OK, &View::Tickets(tickets), settings).await
}
