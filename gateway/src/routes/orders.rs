//! API handlers for orders, passes and refunds.

use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::http::query_warnings::warn;
use crate::http::responses::{json, replayed};
use crate::services::{AppState, NextRefundStatus, OrderWithShowtime, RefundSelection, WriteResult};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::order_lines::{OrderPassBody, OrderPassList};
use vestibule_api::bodies::orders::{OrderBody, Payer, PlacesInput, RefundInput, RefundedBody};
use vestibule_api::bodies::passes::{PassBody, PassState};
use vestibule_api::bodies::seating::SeatBody;
use vestibule_api::bodies::shop_orders::{NewOrderInput, ShopOrderBody};
use vestibule_api::time::Time;
use vestibule_engine::{CategoryId, OrderId, PassTransfer, ShopData};
use vestibule_notifications::passes::{OrderPass, Spot};

/// The header `Vestibule-Warning` of a refund without an idempotency key.
const REFUND_WARNING: &str = "send an Idempotency-Key: without one, repeating this request can refund twice";

/// `POST /orders`
pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<NewOrderInput>,
) -> Result<Response, Problem> {
    key.required()?;
    let hold = input.hold_id.parse().map_err(|_| no_such_hold())?;
    let (buyer, reference) = ((input.email.as_str(), input.name.as_deref()), input.external_reference.as_deref());
    let written = app.checkout.place_order(caller, hold, buyer, reference, language, &key).await?;
    let mut data = ShopData::default();
    data.reference = input.external_reference;
    Ok(replayed(json(StatusCode::CREATED, &shop_order_body(&written.value, data))?, written.replayed))
}

/// `GET /orders/{id}`
pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let value = app.checkout.get_order(caller, id).await?;
    let data = app.ctx.get_shop_data(vec![id]).await?.remove(&id).unwrap_or_default();
    json(StatusCode::OK, &shop_order_body(&value, data))
}

/// `GET /orders/{id}/passes`
pub(super) async fn passes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let (here, passes) = app.checkout.get_order_passes(caller, id).await?;
    let returns_until = passes.returns_until(&here).map(Time);
    let items = passes.passes.into_iter().map(|pass| pass_body(pass, &here, None)).collect();
    json(StatusCode::OK, &OrderPassList::new(items, returns_until))
}

/// `POST /orders/{id}/cancel`
pub(super) async fn cancel(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    if caller.organiser().is_ok() && app.checkout.get_order(caller, id).await?.order.user != caller.user {
        let written = app.checkout.cancel_order_as_organiser(caller, id, &key).await?;
        return order_response(StatusCode::OK, &app.checkout.get_order(caller, id).await?, written.replayed);
    }
    let written = app.checkout.cancel_order(caller, id, &key).await?;
    order_response(StatusCode::OK, &written.value, written.replayed)
}

/// `POST /orders/{id}/refunds`, by the organiser.
pub(super) async fn refund(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<RefundInput>,
) -> Result<Response, Problem> {
    let RefundRequest { part, keeps_places, reason } = parse_refund(input)?;
    let written = app.payments.refund_order(caller, id, part, keeps_places, reason, &key).await?;
    let mut response = refund_response(&app, written).await?;
    if key.required().is_err() {
        warn(&mut response, REFUND_WARNING);
    }
    Ok(response)
}

pub(super) async fn refund_response(
    app: &AppState,
    written: WriteResult<OrderWithShowtime>,
) -> Result<Response, Problem> {
    let order = order_body(&written.value);
    // The refund has succeeded, so a failed read must not fail the request.
    let by_hand = match app
        .bank_transfers
        .get_order_payment_status(&written.value, false)
        .await
        .ok()
        .and_then(|money| money.repayment)
    {
        Some(repayment) => matches!(repayment, NextRefundStatus::Manual(_)),
        None => !app.payments.provider_capabilities(written.value.showtime.info.organisation).refunds,
    };
    let paid_back_by = if by_hand { Payer::Organizer } else { Payer::Provider };
    Ok(replayed(json(StatusCode::ACCEPTED, &RefundedBody { order, paid_back_by })?, written.replayed))
}

pub(super) fn order_response(
    status: StatusCode,
    order: &OrderWithShowtime,
    was_replayed: bool,
) -> Result<Response, Problem> {
    Ok(replayed(json(status, &order_body(order))?, was_replayed))
}

/// Describes a pass. With `received`, the body is for that transfer's recipient and has neither a price nor the buyer.
pub(super) fn pass_body(
    OrderPass { pass, line, sent, .. }: OrderPass,
    OrderWithShowtime { order, name, showtime }: &OrderWithShowtime,
    received: Option<&PassTransfer>,
) -> OrderPassBody {
    let (layout, terms) = (&showtime.layout, showtime.terms());
    let seating = showtime.seating(if received.is_some() { &[] } else { terms.prices_of(order.hold) });
    let named = |id: &str, category: CategoryId| SeatBody::new(id, category, seating);
    let (seat, area) = match pass.spot {
        Spot::Seat(id) => {
            let seat = layout.index.label(id).zip(layout.index.category(id));
            (seat.map(|(label, category)| named(label, category)), None)
        }
        Spot::InArea(id, _) => (None, layout.map.area(id).map(|area| named(&area.name, area.category))),
    };
    let body = PassBody {
        pass_id: pass.id,
        showtime_id: order.showtime.to_string(),
        order_id: order.order.to_string(),
        state: if pass.code.is_some() { PassState::Valid } else { PassState::Void },
        code: pass.code,
        seat,
        area,
        holder: received.map(|transfer| &transfer.email).or(name.as_ref()).unwrap_or(&order.email).clone(),
        generation: pass.generation,
    };
    OrderPassBody::new(body, line.as_ref(), sent.as_ref())
}

struct RefundRequest {
    part: RefundSelection,
    /// Whether the buyer keeps the seats.
    keeps_places: bool,
    reason: String,
}

fn parse_refund(input: RefundInput) -> Result<RefundRequest, Problem> {
    let part = match (input.seats, input.places, input.amount) {
        (None, None, None) => RefundSelection::Whole,
        (Some(seats), None, None) => RefundSelection::Seats(seats),
        (None, Some(PlacesInput { area, quantity }), None) => RefundSelection::Area { area, quantity },
        (None, None, Some(_)) if input.keep_seats == Some(false) => {
            let detail = "a refund by amount cannot release seats: refund seats, places or the whole order instead";
            return Err(Problem::new(Code::OutOfBounds, detail).with("field", "keepSeats"));
        }
        (None, None, Some(amount)) => RefundSelection::Amount(amount.into()),
        _ => return Err(Problem::malformed("only one of seats, places and amount is allowed per refund")),
    };
    Ok(RefundRequest { part, keeps_places: input.keep_seats.unwrap_or(false), reason: input.reason })
}

pub(super) fn order_body(OrderWithShowtime { order, name, showtime }: &OrderWithShowtime) -> OrderBody {
    OrderBody::new(order, name.as_deref(), showtime.seating(showtime.terms().prices_of(order.hold)))
}

pub(super) fn shop_order_body(loaded: &OrderWithShowtime, data: ShopData) -> ShopOrderBody {
    ShopOrderBody::new(order_body(loaded), loaded.order.user, data)
}

/// Describes orders with what shops have attached to them, which takes one query per group.
pub(super) async fn shop_order_bodies(
    app: &AppState,
    orders: &[OrderWithShowtime],
) -> Result<Vec<ShopOrderBody>, ServiceError> {
    let ids = orders.iter().map(|loaded| loaded.order.order).collect();
    let mut data = app.ctx.get_shop_data(ids).await?;
    Ok(orders.iter().map(|it| shop_order_body(it, data.remove(&it.order.order).unwrap_or_default())).collect())
}
