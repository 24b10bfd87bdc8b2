//! Order search for the box office, and bulk refunds.

use super::refund_confirmation::{empty_row, refund_row, render_refund_confirmation};
use crate::cache::CachedEvent;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::showtime_context::load_event;
use crate::pages::view_models::{moment, money, show};
use crate::pages::visit::{FrameSettings, Visit, error_notice, with_retry};
use crate::services::{AppState, OrderSearch, OrderWithShowtime, RefundSelection, format_places};
use crate::tokens::Caller;
use axum::response::Response;
use futures::stream::{self, StreamExt, TryStreamExt};
use http::StatusCode;
use std::collections::BTreeSet;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::words::order_state;
use vestibule_engine::{OrderId, OrderState, OrderView};
use vestibule_web::View;
use vestibule_web::views::{FoundOrder, FoundOrders, OrderSelection, OrderStatusView, Outcome, Search};

/// The number of orders on a page.
const PAGE_LEN: u32 = 50;
/// Maximum number of orders in one bulk refund.
const TICKED_MAX: usize = 500;
/// How many refunds run at the same time.
const CONCURRENCY: usize = 4;

/// The pagination cursor, selection and refund results to show with the search results.
#[derive(Default)]
struct Extras {
    cursor: Option<String>,
    /// The orders selected on this page and earlier ones.
    ticked: Vec<OrderId>,
    /// Whether to also select all orders on this page.
    ticks_all: bool,
    outcomes: Vec<Outcome>,
    refused: Option<Problem>,
}

/// `GET /organiser/orders`
pub(crate) async fn list(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    let typed = |name: &str| query.text(name).unwrap_or_default().to_owned();
    let search = Search { q: typed("q"), showtime: typed("showtime"), state: typed("state") };
    let cursor = query.text("cursor").map(str::to_owned);
    render_page(caller, visit, search, Extras { cursor, ..Extras::default() }).await
}

/// `POST /organiser/orders/refunds`: asks for confirmation, then refunds each order separately and reports each result.
/// The buttons to select all, clear and show more submit the same form, which preserves the selection.
pub(crate) async fn refund_all(caller: Caller, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let typed = |name: &str| form.text(name).to_owned();
    let search = Search { q: typed("q"), showtime: typed("showtime"), state: typed("state") };
    let reason = typed("reason");
    let mut orders: Vec<OrderId> = form.all("order").iter().filter_map(|id| id.parse().ok()).collect();
    let mut seen = BTreeSet::new();
    orders.retain(|id| seen.insert(*id));
    if orders.len() > TICKED_MAX {
        return Err(Problem::malformed(format!(
            "too many orders selected: at most {TICKED_MAX} can be refunded at once"
        )));
    }
    if form.has("more") || form.has("tick") {
        let cursor = Some(typed(if form.has("more") { "more" } else { "cursor" })).filter(|cursor| !cursor.is_empty());
        let (ticked, ticks_all) =
            (if form.text("tick") == "none" { Vec::new() } else { orders }, form.text("tick") == "all");
        visit.path = list_path(&search, cursor.as_deref());
        return render_page(caller, visit, search, Extras { cursor, ticked, ticks_all, ..Extras::default() }).await;
    }
    let (app, form, reason) = (&app, &form, &reason);
    if orders.is_empty() {
        visit.path = "/organiser/orders".to_owned();
        let refused = Problem::new(Code::NothingChosen, "no orders were selected");
        return render_page(caller, visit, search, Extras { refused: Some(refused), ..Extras::default() }).await;
    }
    if form.text("sure").is_empty() {
        let rows = stream::iter(orders).map(async |id| {
            let plan = || app.payments.preview_refund(caller, id, &[RefundSelection::Whole], false, reason);
            match with_retry(plan).await {
                Ok(plan) => Ok(refund_row(app, plan).await),
                Err(problem) if problem.code().is_server_error() => Err(problem),
                Err(_) => Ok(empty_row(app, &with_retry(|| app.ctx.get_organisation_order(caller, id)).await?.0).await),
            }
        });
        let rows = rows.buffered(CONCURRENCY).try_collect().await?;
        return render_refund_confirmation(caller, visit, form, rows, list_path(&search, None)).await;
    }
    let outcomes = stream::iter(orders).map(async |id| {
        let key = form.key.step(&id.to_string());
        let refund = || app.payments.refund_order(caller, id, RefundSelection::Whole, false, reason.clone(), &key);
        let problem = with_retry(refund).await.err();
        Outcome { order: id.to_string(), problem: problem.map(|problem| problem.code().to_string()) }
    });
    let outcomes = outcomes.buffered(CONCURRENCY).collect().await;
    visit.path = "/organiser/orders".to_owned();
    render_page(caller, visit, search, Extras { outcomes, ..Extras::default() }).await
}

/// The URL of this search.
fn list_path(search: &Search, cursor: Option<&str>) -> String {
    let pairs = [("q", &*search.q), ("showtime", &search.showtime), ("state", &search.state)];
    let pairs = pairs.into_iter().chain(cursor.map(|cursor| ("cursor", cursor))).filter(|(_, value)| !value.is_empty());
    let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
    if query.is_empty() { "/organiser/orders".to_owned() } else { format!("/organiser/orders?{query}") }
}

async fn render_page(
    caller: Caller,
    mut visit: Visit,
    search: Search,
    Extras { cursor, ticked, ticks_all, outcomes, refused }: Extras,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let wanted = OrderSearch {
        showtime: search.showtime.parse().ok(),
        text: search.q.clone(),
        key: vestibule_engine::OrderKey::default(),
        state: order_state(&search.state),
        limit: PAGE_LEN,
        cursor: cursor.clone(),
    };
    let coming = with_retry(|| app.back_office.list_upcoming_showtimes(organisation)).await?;
    let found = with_retry(|| app.back_office.search_orders(caller, &wanted)).await?;
    let mut shows = Vec::with_capacity(coming.len());
    for (id, cached_event) in &coming {
        shows.extend(app.ctx.cache.showtime(*id).await.map(|showtime| show(&showtime, Some(cached_event))).ok());
    }
    // A past showtime can be chosen as well.
    if let Some(id) = wanted.showtime.filter(|id| coming.iter().all(|(other, _)| other != id))
        && let Ok(showtime) = app.ctx.cache.showtime(id).await
    {
        shows.push(show(&showtime, load_event(&app, &showtime).await.as_deref()));
    }
    let mut rows = Vec::with_capacity(found.orders.len());
    for here in &found.orders {
        rows.push(row(&app, here).await);
    }
    let mut ticked: Vec<String> = ticked.iter().map(ToString::to_string).collect();
    let mut elsewhere = ticked.clone();
    elsewhere.retain(|id| rows.iter().all(|row| row.order != *id));
    if ticks_all {
        let paid = rows.iter().filter(|row| matches!(row.standing, OrderStatusView::Paid | OrderStatusView::PartBack));
        ticked = elsewhere.iter().chain(paid.map(|row| &row.order)).cloned().collect();
    }
    visit.details.organiser.order_list.selection = OrderSelection {
        is_full: elsewhere.len() + rows.len() + PAGE_LEN as usize > TICKED_MAX,
        ticked,
        elsewhere,
        cursor: cursor.unwrap_or_default(),
        next: found.next.clone().unwrap_or_default(),
    };
    let next = found.next.map(|cursor| list_path(&search, Some(&cursor)));
    let view = View::FoundOrders(FoundOrders { search, shows, rows, next, outcomes });
    let status = refused.as_ref().map_or(StatusCode::OK, Problem::status);
    let notice = refused.as_ref().and_then(error_notice);
    visit
        .render(
            status,
            &view,
            FrameSettings {
                heading: app.ctx.organisation_name(organisation).await,
                notice,
                ..FrameSettings::default()
            },
        )
        .await
}

async fn row(app: &AppState, here: &OrderWithShowtime) -> FoundOrder {
    let OrderWithShowtime { order, name, showtime } = here;
    let cached_event: Option<Arc<CachedEvent>> = load_event(app, showtime).await;
    let show = show(showtime, cached_event.as_deref());
    FoundOrder {
        order: order.order.to_string(),
        email: order.email.clone(),
        name: name.clone(),
        places: format_places(&order.places, &showtime.layout),
        standing: order_status_view(order),
        placed_at: moment(order.placed_at, show.starts_at.zone.as_deref()),
        total: money(order.total),
        show,
    }
}

/// The state of an order, as the box office shows it.
pub(super) fn order_status_view(order: &OrderView) -> OrderStatusView {
    match order.state {
        OrderState::PendingPayment => OrderStatusView::ToPay,
        // Refunding an overpayment does not make the order partially refunded.
        OrderState::Completed if crate::services::refundable_amount(order).amount < order.total.amount => {
            OrderStatusView::PartBack
        }
        OrderState::Completed => OrderStatusView::Paid,
        OrderState::Canceled => OrderStatusView::Canceled,
        OrderState::Expired => OrderStatusView::Expired,
        OrderState::RefundDue => OrderStatusView::Refunding,
        OrderState::Refunded => OrderStatusView::Refunded,
    }
}
