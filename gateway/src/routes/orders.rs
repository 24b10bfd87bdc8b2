//! API handlers for orders, passes and refunds.

use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{
    AppState, NewOrder, NextRefundStatus, OrderWithShowtime, RefundSelection, WriteResult, current_lines,
};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::orders::{OrderBody, OrderInput, Payer, PlacesInput, RefundInput, RefundedBody};
use vestibule_api::bodies::passes::{PassBody, PassList, PassState};
use vestibule_api::bodies::quotes::{QuoteBody, QuoteInput};
use vestibule_api::bodies::seating::{PlacesBody, SeatBody};
use vestibule_api::convert::orders::contact_email;
use vestibule_api::time::Time;
use vestibule_engine::{CategoryId, HoldId, OrderId, OrderLines, PassTransfer, ShopData, order_part};
use vestibule_notifications::passes::{OrderPass, PassPlace};

pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<OrderInput>,
) -> ApiResult<OrderBody> {
    key.required()?;
    let hold = input.hold_id.parse().map_err(|_| no_such_hold())?;
    let tickets = input.tickets.unwrap_or_default();
    let priced = match input.expected_total {
        Some(total) => {
            let (selection, _showtime) =
                Box::pin(app.checkout.resolve_selection(caller, hold, &tickets, input.promo_code)).await?;
            Some((selection, total.into()))
        }
        None if tickets.is_empty() && input.promo_code.is_none() => None,
        None => {
            let detail = "expectedTotal is required with tickets or promoCode: get it from POST /holds/{id}/quote";
            return Err(Problem::malformed(detail).with("field", "expectedTotal"));
        }
    };
    let order = NewOrder {
        email: &input.email,
        name: input.name.as_deref(),
        language,
        reference: input.external_reference.as_deref(),
        priced: priced.as_ref(),
        consent: input.marketing_consent.as_deref(),
    };
    let written = app.checkout.place_order(caller, hold, order, &key).await?;
    let data = ShopData { reference: input.external_reference, ..ShopData::default() };
    let body = order_body(&app, &written.value).await?.with_shop_data(written.value.order.user, data);
    Ok(replayed(json(StatusCode::CREATED, &body)?, written.replayed))
}

pub(super) async fn quote(
    State(app): State<Arc<AppState>>,
    Id(id): Id<HoldId>,
    caller: Caller,
    Body(input): Body<QuoteInput>,
) -> ApiResult<QuoteBody> {
    let (mut selection, showtime) =
        app.checkout.resolve_selection(caller, id, &input.tickets, input.promo_code).await?;
    // From level 7 the engine applies the tiers itself.
    if input.apply_tiers {
        let hold = app.checkout.get_hold(caller, id).await?.hold;
        let prices = showtime.price_places(&showtime.prices_now().await?, &hold.places, Some(id), &selection.types);
        selection.types.extend(prices.into_iter().map(|(line_id, it)| (line_id, it.ticket_type)));
    }
    let quote = app.checkout.quote_hold(caller, id, selection).await?;
    json(StatusCode::OK, &QuoteBody::new(&quote, showtime.seating(&[])))
}

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> ApiResult<OrderBody> {
    let value = app.checkout.get_order(caller, id).await?;
    let (data, priced) = app.ctx.read_order(id, (order_part::Shop, order_part::PricedLines)).await?;
    let lines = value.resolve_prices(priced).await;
    json(StatusCode::OK, &priced_order_body(&value, lines.as_ref()).with_shop_data(value.order.user, data))
}

pub(super) async fn passes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> ApiResult<PassList> {
    let (here, passes) = app.checkout.get_order_passes(caller, id).await?;
    let returns_until = passes.returns_until(&here).map(Time::from);
    let items = passes.passes.into_iter().map(|pass| pass_body(pass, &here, None)).collect();
    json(StatusCode::OK, &PassList { items, returns_until })
}

pub(super) async fn cancel(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<OrderBody> {
    if caller.organiser().is_ok() && app.checkout.get_order(caller, id).await?.order.user != caller.user {
        let written = app.checkout.cancel_order_as_organiser(caller, id, &key).await?;
        return order_response(&app, &app.checkout.get_order(caller, id).await?, written.replayed).await;
    }
    let written = app.checkout.cancel_order(caller, id, &key).await?;
    order_response(&app, &written.value, written.replayed).await
}

/// A refund by the organiser.
pub(super) async fn refund(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<RefundInput>,
) -> ApiResult<RefundedBody> {
    let RefundRequest { part, keeps_places, reason } = parse_refund(input)?;
    let written = app.payments.refund_order(caller, id, part, keeps_places, reason, &key).await?;
    refund_response(&app, written).await
}

pub(super) async fn refund_response(
    app: &AppState,
    written: WriteResult<OrderWithShowtime>,
) -> ApiResult<RefundedBody> {
    let order = order_body(app, &written.value).await?;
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

pub(super) async fn order_response(
    app: &AppState,
    order: &OrderWithShowtime,
    was_replayed: bool,
) -> ApiResult<OrderBody> {
    Ok(replayed(json(StatusCode::OK, &order_body(app, order).await?)?, was_replayed))
}

/// Describes a pass. With `received`, the body is for that transfer's recipient and has neither a price nor the buyer.
pub(super) fn pass_body(
    pass: OrderPass,
    OrderWithShowtime { order, name, showtime }: &OrderWithShowtime,
    received: Option<&PassTransfer>,
) -> PassBody {
    let state = if pass.is_held() { PassState::Valid } else { PassState::Void };
    let OrderPass { pass, line, sent, code_available_at, .. } = pass;
    let layout = &showtime.layout;
    let terms = showtime.terms();
    let seating = showtime.seating(terms.prices_of(order.hold));
    let named = |id: &str, category: CategoryId| {
        let listed = SeatBody::new(id, category, seating);
        let price = received.is_none().then(|| line.price.into());
        SeatBody { price, ..listed }
    };
    let (seat, area) = match pass.place {
        PassPlace::Seat(id) => {
            let seat = layout.index.label(id).zip(layout.index.category(id));
            (seat.map(|(label, category)| named(label, category)), None)
        }
        PassPlace::InArea(id, _) => (None, layout.map.area(id).map(|area| named(&area.name, area.category))),
    };
    PassBody {
        pass_id: pass.id.into(),
        price: seat.as_ref().or(area.as_ref()).and_then(|place| place.price.clone()),
        showtime_id: order.showtime.into(),
        order_id: order.order.into(),
        state,
        code: pass.code,
        seat,
        area,
        holder: received
            .map(|transfer| &transfer.email)
            .or(name.as_ref())
            .map_or(contact_email(order), String::as_str)
            .to_owned(),
        generation: pass.generation,
        code_available_at: code_available_at.map(Time::from),
        line_state: line.state.into(),
        ticket_type: line.ticket_type.0,
        ticket_type_name: Some(line.type_name).filter(|name| !name.is_empty()),
        condition: Some(line.condition).filter(|condition| !condition.is_empty()),
        used: line.is_used,
        transferred: sent.is_some(),
        transfer: sent.map(Into::into),
        return_refusal: line.return_refusal.map(|refusal| Code::of(&refusal.into()).to_string()),
    }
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

/// Describes an order after a change. If its lines cannot be read, list prices that add up take their place. Otherwise
/// the client must repeat the request, because every place must have a price.
pub(super) async fn order_body(app: &AppState, loaded: &OrderWithShowtime) -> Result<OrderBody, Problem> {
    if let Ok(lines) = app.ctx.priced_lines_of(loaded).await {
        return Ok(priced_order_body(loaded, lines.as_ref()));
    }
    let OrderWithShowtime { order, showtime, .. } = loaded;
    let kept = order.captured.amount - order.refunded.amount - order.refund_due.amount;
    if [order.total.amount, kept].contains(&showtime.list_price_of(order.hold, &order.places)) {
        return Ok(priced_order_body(loaded, None));
    }
    let detail = "the request has taken effect, but the order cannot be read: retry with the same idempotency key";
    Err(Problem::new(Code::OutcomeUnknown, detail))
}

/// Describes an order with the prices of its lines, or without lines with the list prices of its hold.
fn priced_order_body(
    OrderWithShowtime { order, name, showtime }: &OrderWithShowtime,
    lines: Option<&OrderLines>,
) -> OrderBody {
    let terms = showtime.terms();
    let seating = showtime.seating(terms.prices_of(order.hold));
    let mut body = OrderBody::new(order, name.as_deref(), seating);
    if let Some(lines) = lines {
        body.places = PlacesBody::of_lines(current_lines(&order.places, lines).into_iter(), seating);
    }
    body
}

/// Describes orders with what shops have attached to them.
pub(super) async fn shop_order_bodies(
    app: &AppState,
    orders: &[OrderWithShowtime],
) -> Result<Vec<OrderBody>, ServiceError> {
    let ids = orders.iter().map(|loaded| loaded.order.order).collect();
    order_bodies_with(app, orders, app.ctx.read_orders(ids, order_part::Shop).await?).await
}

/// Describes orders with this data of shops.
pub(super) async fn order_bodies_with(
    app: &AppState,
    orders: &[OrderWithShowtime],
    mut data: BTreeMap<OrderId, ShopData>,
) -> Result<Vec<OrderBody>, ServiceError> {
    let lines = app.ctx.get_priced_lines(orders).await?;
    let body = |loaded: &OrderWithShowtime| {
        let id = loaded.order.order;
        let user = loaded.order.user;
        priced_order_body(loaded, lines.get(&id)).with_shop_data(user, data.remove(&id).unwrap_or_default())
    };
    Ok(orders.iter().map(body).collect())
}
