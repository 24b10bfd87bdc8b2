//! The "My tickets" page: a visitor's orders, the tickets sent to them, and the queues that they are in.

use super::buyer_status::{Freshness, load_status};
use super::orders::offline_ttl_secs;
use super::saved_links::SavedLinks;
use crate::cache::Queue;
use crate::common::error::ServiceError;
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::pages::shared::about::show_with_artwork;
use crate::pages::shared::about::thumbnail;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::{load_event, load_queue_event};
use crate::pages::shared::view_models::{money, show_of_queue};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{AppState, quantity, refundable_amount};
use crate::tokens::Caller;
use axum::response::Response;
use futures::FutureExt;
use futures::future::join_all;
use http::{HeaderMap, StatusCode};
use std::collections::BTreeMap;
use std::collections::BTreeSet;
use vestibule_api::pass_id::PassId;
use vestibule_engine::{BuyerHoldings, Money, OrderState, PassTransferState, ShowtimeId};
use vestibule_notifications::links::received_pass_path;
use vestibule_web::views::{
    BuyerStatusKind, MyTickets, Notice, OrderCard, QueueCard, ReceivedCard, RejectedCode, Show,
};

/// Maximum length of an entered code, including spaces.
pub(super) const CODE_INPUT_LEN_MAX: usize = 60;

/// `GET /tickets`
pub(crate) async fn show_all(visit: Visit, headers: HeaderMap) -> Result<Response, Problem> {
    list(visit, &headers, StatusCode::OK, None).await
}

/// Lists orders placed in this browser, placed with the account's email address, or opened here through short links.
/// Orders and places that this browser shares with another device count as its own.
pub(super) async fn list(
    mut visit: Visit,
    headers: &HeaderMap,
    status: StatusCode,
    wrong_code: Option<RejectedCode>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (mut holdings, mut is_complete) = match visit.caller {
        Some(caller) => with_retry(|| app.ctx.get_buyer_holdings(caller)).await?,
        None => (BuyerHoldings::default(), true),
    };
    if is_complete {
        visit.track_all_queues(&holdings.places);
    }
    for id in visit.shared_sales() {
        match add_shared_holdings(&visit, id, &mut holdings).boxed().await {
            Ok(is_all) => is_complete &= is_all,
            Err(problem) => is_complete &= !problem.code().is_server_error(),
        }
    }
    let mut received = Vec::new();
    let mut paths = BTreeMap::new();
    if let Some(caller) = visit.caller.filter(|caller| caller.session().is_ok()) {
        // The rest of the list is shown even if the account's group is unavailable.
        let found = app.accounts.list_tickets_by_email(caller).boxed().await.unwrap_or_default();
        is_complete &= found.is_complete;
        received.extend(found.received.into_iter().map(|(it, path)| (it.showtime, it.transfer.state, path)));
        for (order, code) in found.orders.into_iter().map(|found| (found.order, found.code)) {
            if let Some(code) = code.filter(|_| holdings.orders.iter().all(|own| own.order != order.order)) {
                paths.insert(order.order, short_link(&code));
                holdings.orders.push(order);
            }
        }
    }
    let saved = SavedLinks::read(&visit, headers);
    for (pass, token) in saved.passes() {
        let path = received_pass_path(pass.order, pass.line_id, token);
        match find_received(&app, pass, token).boxed().await {
            Ok(Some((showtime, state))) if received.iter().all(|it| it.2 != path) => {
                received.push((showtime, state, path))
            }
            Ok(_) => {}
            Err(error) => is_complete &= !error.is_server_error(),
        }
    }
    let codes = saved.codes();
    for opened in join_all(codes.iter().map(|code| app.checkout.open_ticket_link(code))).await {
        match opened {
            Ok((bought, _)) if holdings.orders.iter().any(|own| own.order == bought.order.order) => {}
            Ok((bought, code)) => {
                paths.insert(bought.order.order, short_link(&code));
                holdings.orders.push(bought.order);
            }
            Err(error) => is_complete &= !error.is_server_error(),
        }
    }

    let mut waiting = BTreeSet::new();
    let mut keep_seconds = 0;
    let mut cards = Vec::new();
    let mut cached_events = Vec::new();
    let now = app.ctx.clock.now();
    // Canceled and expired orders are not shown.
    for order in
        holdings.orders.iter().filter(|order| !matches!(order.state, OrderState::Canceled | OrderState::Expired))
    {
        let Ok(showtime) = app.ctx.cache.showtime(order.showtime).await else { continue };
        let cached_event = load_event(&app, &showtime).await;
        // Reading the status refreshes the cancellation state.
        is_complete &= showtime.status().await.is_ok();
        let to_pay = order.state == OrderState::PendingPayment;
        waiting.extend(to_pay.then_some(order.showtime));
        let returned = Money { amount: order.refunded.amount + order.refund_due.amount, ..order.total };
        keep_seconds = keep_seconds.max(offline_ttl_secs(&showtime, now));
        let card = OrderCard {
            order: order.order.to_string(),
            show: show_with_artwork(&showtime, cached_event.as_deref()),
            quantity: quantity(&order.places),
            total: money(if order.state == OrderState::Completed { refundable_amount(order) } else { order.total }),
            to_pay,
            refunded: matches!(order.state, OrderState::RefundDue | OrderState::Refunded),
            path: paths.get(&order.order).cloned(),
            returned: (returned.amount > 0).then(|| money(returned)),
        };
        cards.push((showtime.starts_at(), card));
        cached_events.extend(cached_event);
    }
    // The next show first, past ones last.
    cards.sort_by_key(|(starts_at, _)| (*starts_at < now, *starts_at));
    let orders: Vec<_> = cards.into_iter().map(|(_, card)| card).collect();
    let mut places = Vec::new();
    // The holdings do not include waitlist entries.
    let sales = holdings.places.iter().copied().chain(saved.waitlists()).chain(visit.shared_sales());
    for id in BTreeSet::from_iter(sales) {
        let Ok(queue) = app.ctx.cache.queue(id.own_queue()).await.and_then(Queue::require_sale) else { continue };
        let cached_event = load_queue_event(&app, &queue).await;
        let show = Show {
            thumbnail: cached_event.as_deref().and_then(thumbnail),
            ..show_of_queue(&queue, cached_event.as_deref())
        };
        let zone = show.starts_at.zone.as_deref();
        let status = match queue.status().await {
            Ok(_) if queue.is_cancelled() => continue,
            Ok(status) => load_status(&visit, &status, zone, Freshness::Latest).await,
            Err(_) => None,
        };
        // An order has its own card.
        let status =
            status.filter(|it| !matches!(it.kind, BuyerStatusKind::Paying { .. } | BuyerStatusKind::Ticketed { .. }));
        if status.is_some() || (holdings.places.contains(&id) && !waiting.contains(&id)) {
            places.push(QueueCard { show, status });
            cached_events.extend(cached_event);
        }
    }
    let mut cards = Vec::new();
    for (id, state, path) in received {
        let Ok(showtime) = app.ctx.cache.showtime(id).await else { continue };
        let cached_event = load_event(&app, &showtime).await;
        is_complete &= showtime.status().await.is_ok();
        let is_pending = state == PassTransferState::Pending;
        cards.push((
            showtime.starts_at(),
            ReceivedCard { show: show_with_artwork(&showtime, cached_event.as_deref()), path, is_pending },
        ));
        cached_events.extend(cached_event);
    }
    cards.sort_by_key(|(starts_at, _)| (*starts_at < now, *starts_at));
    let received: Vec<_> = cards.into_iter().map(|(_, card)| card).collect();
    // All cards of one showtime name the same days.
    for place in &mut places {
        let mut with_tickets = orders.iter().map(|it| &it.show).chain(received.iter().map(|it| &it.show));
        place.show.last_day =
            with_tickets.find(|it| it.showtime == place.show.showtime).and_then(|it| it.last_day.clone());
    }
    visit.add_common_seller(&cached_events);
    // An incomplete list must not replace the device's offline copy.
    if !is_complete || status != StatusCode::OK {
        keep_seconds = 0;
    }
    let settings = FrameSettings { notice: (!is_complete).then_some(Notice::Incomplete), ..FrameSettings::default() };
    visit.render(status, MyTickets { orders, places, keep_seconds, wrong_code, received }, settings).await
}

/// Adds what a link from another device or from an offer gives access to. Returns whether all of it could be read.
async fn add_shared_holdings(visit: &Visit, id: ShowtimeId, holdings: &mut BuyerHoldings) -> Result<bool, Problem> {
    let app = &visit.app;
    let Some(caller) = visit.caller_in(id).await?.filter(Caller::has_only_place_link) else { return Ok(true) };
    let (shared, is_complete) = with_retry(|| app.ctx.get_buyer_holdings(caller)).await?;
    holdings.places.extend(shared.places);
    for order in shared.orders {
        if holdings.orders.iter().any(|own| own.order == order.order) {
            continue;
        }
        match app.checkout.get_order(caller, order.order).await {
            Ok(_) => holdings.orders.push(order),
            Err(error) if error.is_server_error() => return Err(error.into()),
            // The buyer has replaced the order's link, which ends this browser's access.
            Err(_) => {}
        }
    }
    Ok(is_complete)
}

/// The showtime and the transfer's state of a received ticket that is still its recipient's.
async fn find_received(
    app: &AppState,
    pass: PassId,
    token: &str,
) -> Result<Option<(ShowtimeId, PassTransferState)>, ServiceError> {
    let access = app.passes.access_as_recipient(pass, token).await?;
    let (here, found) = app.passes.get_passes(&access).await?;
    let is_held = found
        .passes
        .iter()
        .any(|it| it.is_valid() && it.sent.as_ref().is_none_or(|sent| sent.state == PassTransferState::Pending));
    let state = access.received().map(|it| it.state).filter(|state| is_held && *state != PassTransferState::Cancelled);
    Ok(state.map(|state| (here.showtime.id(), state)))
}
