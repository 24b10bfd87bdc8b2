//! An order at the box office: the result of its sale, void or exchange, or the tickets that it can exchange.

use super::basket::ticket;
use super::fields::{Fields, parse_line_ids};
use crate::cache::Layout;
use crate::common::error::ServiceError;
use crate::pages::shared::pass_rows::{can_exchange, sort_passes};
use crate::pages::shared::view_models::{moment, money, order_number};
use crate::services::{AppState, OrderWithShowtime, handed_over};
use crate::tokens::Caller;
use vestibule_api::convert::orders::contact_email;
use vestibule_engine::{
    CounterEntryKind, CounterMethod, LineId, Money, OrderId, OrderLine, OrderLines, OrderState, ShowtimeId, Tender,
    VOID_PERIOD,
};
use vestibule_notifications::passes::OrderPass;
use vestibule_web::views::{CounterExchange, CounterResult, CounterTicket, ExchangeTicket, OrderLink, PrintableTicket};

fn line_ticket(layout: &Layout, line: &OrderLine) -> CounterTicket {
    let type_name = line.type_name.clone();
    let condition = line.condition.clone();
    CounterTicket { type_name, condition, ..ticket(layout, line.line_id, line.price) }
}

/// The lines to be exchanged. Until the clerk has chosen, these are all that can be.
pub(super) fn chosen_lines<'a>(lines: &'a OrderLines, fields: &Fields) -> Vec<&'a OrderLine> {
    let has_chosen = fields.get("chosen").is_some();
    let chosen = fields.old_line_ids();
    lines.lines.iter().filter(|line| can_exchange(line) && (!has_chosen || chosen.contains(&line.line_id))).collect()
}

pub(super) fn exchange_view(
    OrderWithShowtime { order, name, showtime, .. }: &OrderWithShowtime,
    lines: &OrderLines,
    chosen: &[LineId],
) -> CounterExchange {
    let row = |line: &OrderLine| ExchangeTicket {
        ticket: line_ticket(&showtime.layout, line),
        is_chosen: can_exchange(line).then(|| chosen.contains(&line.line_id)),
    };
    CounterExchange {
        order: OrderLink { id: order.order.to_string(), number: order_number(order.order) },
        buyer: name.clone().unwrap_or_else(|| contact_email(order).to_owned()),
        tickets: lines.lines.iter().filter(|line| line.state.is_valid()).map(row).collect(),
        quote: None,
    }
}

/// The latest sale, void or exchange of an order. `None` if it has never been at the counter.
pub(super) async fn load_result(
    app: &AppState,
    caller: Caller,
    (showtime, id): (ShowtimeId, OrderId),
    fields: &Fields,
    zone: Option<&str>,
) -> Result<Option<CounterResult>, ServiceError> {
    let (OrderWithShowtime { order, name, showtime, .. }, lines) = app.counter.get_order(caller, showtime, id).await?;
    let latest = lines.counter.entries.iter().rev().find_map(|entry| match entry.kind {
        CounterEntryKind::Sale if entry.tickets == 0 => Some(("payment", entry)),
        CounterEntryKind::Sale => Some(("sale", entry)),
        CounterEntryKind::Void if entry.tickets == 0 => Some(("payment-void", entry)),
        CounterEntryKind::Void => Some(("void", entry)),
        CounterEntryKind::Exchange => Some(("exchange", entry)),
        CounterEntryKind::Refund | CounterEntryKind::Reversal => None,
    });
    let Some((kind, entry)) = latest else { return Ok(None) };
    let passes = match order.state {
        // The clerk who has just served the customer prints the tickets, and the cash-up records that.
        OrderState::Completed if entry.clerk == caller.user && app.ctx.clock.now() < entry.at + VOID_PERIOD => {
            app.checkout.get_order_passes_unaudited(caller, id).await?.1.passes
        }
        OrderState::Completed => app.checkout.get_order_passes(caller, id).await?.1.passes,
        _ => Vec::new(),
    };
    let has_receipts = app.counter.has_receipts(&order).await?;
    let amount = handed_over(entry, &app.counter.get_counter_account(id).await?);
    let is_cash_sale = kind == "sale" && entry.method == CounterMethod::Tender(Tender::Cash);
    let paid = fields.parsed::<i64>("paid").filter(|&paid| is_cash_sale && paid > amount.amount);
    Ok(Some(CounterResult {
        order: OrderLink { id: id.to_string(), number: order_number(id) },
        kind,
        method: match entry.method {
            CounterMethod::Tender(Tender::Cash) => "cash",
            CounterMethod::Tender(Tender::Terminal) => "terminal",
            CounterMethod::Invoice => "invoice",
            CounterMethod::Complimentary => "complimentary",
            CounterMethod::NoPayment => "none",
        },
        amount: money(amount),
        change: paid.map(|paid| money(Money { amount: paid - amount.amount, ..amount })),
        pay_by: (order.state == OrderState::PendingPayment).then(|| moment(order.pay_by, zone)),
        refund_due: money(order.refund_due),
        name,
        email: contact_email(&order).to_owned(),
        tickets: printable_tickets(passes, &showtime.layout, fields.get("only").map(parse_line_ids)),
        can_void: lines.counter.voidable_until.is_some(),
        has_receipts,
    }))
}

/// The passes that have a code. After an exchange, `only` has the new places. Their standing places have been
/// renumbered, so any standing place stands for all of its area.
fn printable_tickets(mut passes: Vec<OrderPass>, layout: &Layout, only: Option<Vec<LineId>>) -> Vec<PrintableTicket> {
    sort_passes(&mut passes, layout);
    let place = |line_id: LineId| line_id.as_standing().map_or(line_id, |(area, _)| LineId::standing(area, 0));
    let printable = |pass: OrderPass| {
        let line =
            Some(pass.line).filter(|line| only.as_ref().is_none_or(|only| only.contains(&place(line.line_id))))?;
        Some(PrintableTicket { ticket: line_ticket(layout, &line), number: pass.number, code: pass.pass.code? })
    };
    passes.into_iter().filter_map(printable).collect()
}
