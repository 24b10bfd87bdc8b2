//! API handlers for counter sales and seat exchanges.

use super::holds::{hold_body, hold_response, parse_seat_request};
use super::orders::{order_body, order_response};
use crate::common::error::no_such_hold;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, no_content, replayed};
use crate::services::{
    AppState, CounterHoldChange, CounterSale, ExchangeRequest, OrderWithShowtime, parse_pass_ids, rounded_for_cash,
    rounded_for_cash_after, ticket_types_by_line,
};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::counter::{
    ComplimentarySaleInput, CounterQuoteInput, CounterSaleInput, ExchangeInput, ExchangeQuoteBody, ExchangeQuoteInput,
};
use vestibule_api::bodies::holds::{ChangeInput, HoldBody, HoldInput};
use vestibule_api::bodies::orders::OrderBody;
use vestibule_api::bodies::quotes::{QuoteBody, TicketChoice};
use vestibule_api::ids::PassId;
use vestibule_engine::{CounterPayment, HoldId, OrderId, ShowtimeId, TicketSelection};

pub(super) async fn create_hold(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<HoldInput>,
) -> ApiResult<HoldBody> {
    let written = app.counter.create_hold(caller, id, parse_change(Some(input), None)?, &key).await?;
    hold_response(StatusCode::CREATED, &written)
}

pub(super) async fn show_hold(
    State(app): State<Arc<AppState>>,
    Id(id): Id<HoldId>,
    caller: Caller,
) -> ApiResult<HoldBody> {
    json(StatusCode::OK, &hold_body(&app.counter.get_hold(caller, id).await?))
}

pub(super) async fn change_hold(
    State(app): State<Arc<AppState>>,
    Id(id): Id<HoldId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ChangeInput>,
) -> ApiResult<HoldBody> {
    let written = app.counter.change_hold(caller, id, parse_change(input.add, input.remove)?, &key).await?;
    hold_response(StatusCode::OK, &written)
}

pub(super) async fn release_hold(
    State(app): State<Arc<AppState>>,
    Id(id): Id<HoldId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    let written = app.counter.release_hold(caller, id, &key).await?;
    Ok(replayed(no_content(), written.replayed))
}

pub(super) async fn quote(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<CounterQuoteInput>,
) -> ApiResult<QuoteBody> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let types = ticket_types_by_line(&input.tickets, &showtime.layout)?;
    let selection = TicketSelection { types, promo_code: input.promo_code };
    let quote = app.counter.quote(caller, id, parse_hold_id(&input.hold_id)?, selection).await?;
    let mut body = QuoteBody::new(&quote, showtime.seating(&[]));
    body.cash_total = rounded_for_cash(quote.total).map(Into::into);
    json(StatusCode::OK, &body)
}

pub(super) async fn sell(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<CounterSaleInput>,
) -> ApiResult<OrderBody> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let payment = match (input.method.tender(), input.pay_by) {
        (Some(tender), None) => CounterPayment::Now(tender),
        (Some(_), Some(_)) => return Err(Problem::malformed("payBy needs the method invoice").with("field", "payBy")),
        (None, Some(pay_by)) => CounterPayment::Invoice { pay_by: pay_by.into() },
        (None, None) => CounterPayment::Invoice { pay_by: app.counter.invoice_deadline(&showtime).await? },
    };
    let types = ticket_types_by_line(&input.tickets, &showtime.layout)?;
    let sale = CounterSale {
        hold: parse_hold_id(&input.hold_id)?,
        selection: TicketSelection { types, promo_code: input.promo_code },
        expected_total: input.expected_total.into(),
        payment,
        email: input.email,
        name: input.name,
        language,
    };
    let written = app.counter.sell(caller, id, sale, &key).await?;
    Ok(replayed(json(StatusCode::CREATED, &order_body(&app, &written.value).await?)?, written.replayed))
}

/// It is a route of its own because only these sales are audited.
pub(super) async fn give_complimentary(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<ComplimentarySaleInput>,
) -> ApiResult<OrderBody> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let sale = CounterSale {
        hold: parse_hold_id(&input.hold_id)?,
        selection: TicketSelection { types: ticket_types_by_line(&input.tickets, &showtime.layout)?, promo_code: None },
        expected_total: input.expected_total.into(),
        payment: CounterPayment::Complimentary { reason: input.reason },
        email: input.email,
        name: input.name,
        language,
    };
    let written = app.counter.sell(caller, id, sale, &key).await?;
    Ok(replayed(json(StatusCode::CREATED, &order_body(&app, &written.value).await?)?, written.replayed))
}

pub(super) async fn void_sale(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<OrderBody> {
    let written = app.counter.void_sale(caller, id, &key).await?;
    order_response(&app, &written.value, written.replayed).await
}

pub(super) async fn quote_exchange(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    Body(input): Body<ExchangeQuoteInput>,
) -> ApiResult<ExchangeQuoteBody> {
    let (order, _) = app.ctx.get_organisation_order(caller, id).await?;
    let wanted = parse_exchange(&order, &input.pass_ids, &input.hold_id, &input.tickets)?;
    let quote = app.counter.quote_exchange(caller, &order, wanted).await?;
    let mut body = ExchangeQuoteBody::new(&quote, order.showtime.seating(&[]));
    let cash_before = app.counter.get_counter_account(id).await?.cash;
    body.cash_difference = rounded_for_cash_after(cash_before, quote.difference).map(Into::into);
    json(StatusCode::OK, &body)
}

pub(super) async fn exchange_seats(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ExchangeInput>,
) -> ApiResult<OrderBody> {
    let (order, _) = app.ctx.get_organisation_order(caller, id).await?;
    let wanted = parse_exchange(&order, &input.pass_ids, &input.hold_id, &input.tickets)?;
    let terms =
        (input.expected_difference.into(), input.settlement.into(), input.reason.as_deref().unwrap_or_default());
    let written = app.counter.exchange_seats(caller, &order, wanted, terms, &key).await?;
    order_response(&app, &written.value, written.replayed).await
}

fn parse_hold_id(text: &str) -> Result<HoldId, Problem> {
    text.parse().map_err(|_| no_such_hold().into())
}

fn parse_change(mut add: Option<HoldInput>, remove: Option<HoldInput>) -> Result<CounterHoldChange, Problem> {
    if add.iter().chain(&remove).any(|part| part.code.is_some()) {
        return Err(Problem::malformed("the counter needs no code: name the channel instead").with("field", "code"));
    }
    let channel = add.as_mut().and_then(|add| add.channel.take());
    let add = add.map(parse_seat_request).transpose()?;
    let remove = remove.map(parse_seat_request).transpose()?;
    Ok(CounterHoldChange { add, remove, channel })
}

fn parse_exchange(
    order: &OrderWithShowtime,
    pass_ids: &[PassId],
    hold: &str,
    tickets: &[TicketChoice],
) -> Result<ExchangeRequest, Problem> {
    if !(1..=vestibule_engine::SEATS_PER_HOLD_MAX as usize)
        .contains(&pass_ids.iter().collect::<std::collections::BTreeSet<_>>().len())
    {
        return Err(crate::common::error::out_of_bounds("passIds", "an exchange takes 1 to 100 passes").into());
    }
    Ok(ExchangeRequest {
        line_ids: parse_pass_ids(order.order.order, pass_ids)?,
        hold: parse_hold_id(hold)?,
        types: ticket_types_by_line(tickets, &order.showtime.layout)?,
    })
}
