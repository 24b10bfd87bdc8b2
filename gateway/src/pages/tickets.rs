//! The "My tickets" page: a visitor's orders, the tickets sent to them, and the queues that they are in.

use super::orders::offline_ttl_secs;
use super::showtime_context::load_event;
use super::view_models::{money, show};
use super::visit::{FrameSettings, Visit, with_retry};
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::http::session::cookie;
use crate::services::{quantity, refundable_amount};
use axum::response::Response;
use futures::FutureExt;
use futures::future::join_all;
use http::{HeaderMap, StatusCode};
use std::collections::BTreeSet;
use vestibule_engine::{BuyerHoldings, Money, OrderState, PassTransferState};
use vestibule_web::Page;
use vestibule_web::views::{MyTickets, Notice, OrderCard, ReceivedCard};

/// The cookie that remembers the short links that were opened.
pub(super) const COOKIE: &str = "links";
/// How many links a browser remembers, the newest first.
pub(super) const LINKS_MAX: usize = 12;
/// Maximum length of an entered code, including spaces.
pub(super) const CODE_INPUT_LEN_MAX: usize = 60;

/// `GET /tickets`
pub(super) async fn show_all(visit: Visit, headers: HeaderMap) -> Result<Response, Problem> {
    list(visit, &headers, StatusCode::OK).await
}

/// Lists orders placed in this browser, placed with the account's email address, or opened here through short links.
pub(super) async fn list(mut visit: Visit, headers: &HeaderMap, status: StatusCode) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (mut holdings, mut is_complete) = match visit.caller {
        Some(caller) => with_retry(|| app.ctx.get_buyer_holdings(caller)).await?,
        None => (BuyerHoldings::default(), true),
    };
    let mut received = Vec::new();
    if let Some(caller) = visit.caller.filter(|caller| caller.session().is_ok()) {
        // The rest of the list is shown even if the account's group is unavailable.
        let found = app.accounts.list_tickets_by_email(caller).boxed().await.unwrap_or_default();
        is_complete &= found.is_complete;
        received = found.received;
        for (order, code) in found.orders.into_iter().map(|found| (found.order, found.code)) {
            if let Some(code) = code.filter(|_| holdings.orders.iter().all(|own| own.order != order.order)) {
                visit.details.ticket.paths.insert(order.order.to_string(), short_link(&code));
                holdings.orders.push(order);
            }
        }
    }
    let codes = remembered_link_codes(&visit, headers);
    for opened in join_all(codes.iter().map(|code| app.checkout.open_ticket_link(code))).await {
        match opened {
            Ok((bought, _)) if holdings.orders.iter().any(|own| own.order == bought.order.order) => {}
            Ok((bought, code)) => {
                visit.details.ticket.paths.insert(bought.order.order.to_string(), short_link(&code));
                holdings.orders.push(bought.order);
            }
            Err(error) => is_complete &= !error.is_server_error(),
        }
    }

    let (mut waiting, mut cards, mut cached_events, now) =
        (BTreeSet::new(), Vec::new(), Vec::new(), app.ctx.clock.now());
    // Canceled and expired orders are not shown.
    for order in
        holdings.orders.iter().filter(|order| !matches!(order.state, OrderState::Canceled | OrderState::Expired))
    {
        let Ok(showtime) = app.ctx.cache.showtime(order.showtime).await else { continue };
        let cached_event = load_event(&app, &showtime).await;
        // Reading the status refreshes the cancellation state.
        is_complete &= showtime.status().await.is_ok();
        visit.add_schedule_change(&showtime, cached_event.as_deref());
        let to_pay = order.state == OrderState::PendingPayment;
        waiting.extend(to_pay.then_some(order.showtime));
        let returned = Money { amount: order.refunded.amount + order.refund_due.amount, ..order.total };
        let details = &mut visit.details.ticket;
        details.returned.extend((returned.amount > 0).then(|| (order.order.to_string(), money(returned))));
        details.keep_seconds = details.keep_seconds.max(offline_ttl_secs(&showtime, now));
        let card = OrderCard {
            order: order.order.to_string(),
            show: show(&showtime, cached_event.as_deref()),
            quantity: quantity(&order.places),
            total: money(if order.state == OrderState::Completed { refundable_amount(order) } else { order.total }),
            to_pay,
            refunded: matches!(order.state, OrderState::RefundDue | OrderState::Refunded),
        };
        cards.push((showtime.starts_at(), card));
        cached_events.extend(cached_event);
    }
    // The next show first, past ones last.
    cards.sort_by_key(|(starts_at, _)| (*starts_at < now, *starts_at));
    let mut tickets = MyTickets { orders: cards.into_iter().map(|(_, card)| card).collect(), ..MyTickets::default() };
    for id in holdings.places.iter().filter(|id| !waiting.contains(id)) {
        let Ok(showtime) = app.ctx.cache.showtime(*id).await else { continue };
        let cached_event = load_event(&app, &showtime).await;
        let is_off = showtime.status().await.is_ok() && showtime.terms().cancellation.is_some();
        tickets.places.extend((!is_off).then(|| show(&showtime, cached_event.as_deref())));
        cached_events.extend(cached_event);
    }
    let mut cards = Vec::new();
    for (ticket, path) in received {
        let Ok(showtime) = app.ctx.cache.showtime(ticket.showtime).await else { continue };
        let cached_event = load_event(&app, &showtime).await;
        is_complete &= showtime.status().await.is_ok();
        visit.add_schedule_change(&showtime, cached_event.as_deref());
        let is_pending = ticket.transfer.state == PassTransferState::Pending;
        cards.push((
            showtime.starts_at(),
            ReceivedCard::new(show(&showtime, cached_event.as_deref()), path, is_pending),
        ));
        cached_events.extend(cached_event);
    }
    cards.sort_by_key(|(starts_at, _)| (*starts_at < now, *starts_at));
    visit.details.ticket.passes.received = cards.into_iter().map(|(_, card)| card).collect();
    cached_events.iter().for_each(|cached_event| visit.add_picture(cached_event));
    visit.add_common_seller(&cached_events);
    // An incomplete list must not replace the device's offline copy.
    if !is_complete || status != StatusCode::OK {
        visit.details.ticket.keep_seconds = 0;
    }
    let settings = FrameSettings { notice: (!is_complete).then_some(Notice::Incomplete), ..FrameSettings::default() };
    visit.render(status, &Page::Tickets(tickets), settings).await
}

/// The codes of the links that this browser has opened.
pub(super) fn remembered_link_codes(visit: &Visit, headers: &HeaderMap) -> Vec<String> {
    let codes = cookie(headers, COOKIE, &visit.app.ctx.site()).unwrap_or_default();
    let is_code = |code: &&str| {
        (1..=CODE_INPUT_LEN_MAX).contains(&code.len())
            && code.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    codes.split('.').filter(is_code).take(LINKS_MAX).map(str::to_owned).collect()
}
