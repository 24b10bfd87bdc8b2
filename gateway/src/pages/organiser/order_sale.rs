//! How an order was sold, as shown to staff: its ticket types, promo code and entries at the counter.

use super::order_transactions::order_id_and_number;
use crate::cache::Layout;
use crate::pages::shared::pass_rows::staff_row;
use crate::pages::shared::view_models::{line_item, moment, money};
use crate::services::{ClerkNames, OrderPaymentStatus, count_ticket_types, counter_payout_max, format_places};
use crate::tokens::organiser_user_id;
use std::collections::BTreeMap;
use vestibule_api::convert::cash_up::method_name;
use vestibule_engine::{CounterEntry, CounterEntryKind, LineState, OrderLines, PassHolder, Places};
use vestibule_web::views::{
    CashUpRow, HoldItem, Money, OrderHistoryEntry, OrderHistoryEvent, OrderSale, ProFormaLine, RefundableTicket,
    TypeCount,
};

/// Gives the user of the organisation's sign-in link, such as the demo's clerk, the organisation's name.
pub(super) fn name_operator(clerks: &mut ClerkNames, organisation: Option<&str>) {
    clerks.extend(organisation.map(|name| (organiser_user_id(name), name.to_owned())));
}

pub(super) fn counter_row(entry: &CounterEntry, clerks: &ClerkNames, zone: Option<&str>) -> CashUpRow {
    CashUpRow {
        at: moment(entry.at, zone),
        clerk: clerks.get(&entry.clerk).cloned(),
        kind: crate::services::entry_kind(entry),
        method: method_name(entry.method),
        tickets: entry.tickets.into(),
        amount: money(entry.amount),
        order: order_id_and_number(entry.order),
    }
}

pub(super) fn sale_view(
    lines: &OrderLines,
    found: &OrderPaymentStatus,
    clerks: &ClerkNames,
    layout: &Layout,
    zone: Option<&str>,
) -> OrderSale {
    // The order's history already has its payouts.
    let is_payout = |it: &CounterEntry| matches!(it.kind, CounterEntryKind::Refund | CounterEntryKind::Reversal);
    let entries = lines.counter.entries.iter().filter(|entry| !is_payout(entry));
    let mut view =
        OrderSale { entries: entries.map(|entry| counter_row(entry, clerks, zone)).collect(), ..OrderSale::default() };
    view.reason.clone_from(&lines.counter.reason);
    view.promo_code.clone_from(&lines.promo_code);
    view.ticket_types =
        count_ticket_types(&lines.lines).into_iter().map(|(name, count)| TypeCount { name, count }).collect();
    view.place_types = place_types(lines, layout);
    view.single_tickets = single_tickets(lines, layout);
    view.exchanged = format_places(&void_places(lines, true), layout);
    view.is_payable_at_counter = counter_payout_max(&found.view, found.repayment).is_some();
    view
}

/// The valid tickets, if a quantity cannot say which to refund because standing tickets differ in their type or holder.
fn single_tickets(all: &OrderLines, layout: &Layout) -> Vec<RefundableTicket> {
    let valid = all.lines.iter().filter(|it| it.state.is_valid());
    let has_sent = valid.clone().any(|it| it.line_id.as_standing().is_some() && it.holder != PassHolder::Buyer);
    if !has_sent && place_types(all, layout).values().all(|types| types.len() < 2) {
        return Vec::new();
    }
    valid
        .map(|it| RefundableTicket { line_id: it.line_id.0, price: money(it.price), pass: staff_row(all, it, layout) })
        .collect()
}

/// The ticket types of each seat and standing area. Empty if every ticket has the full price.
fn place_types(all: &OrderLines, layout: &Layout) -> BTreeMap<String, BTreeMap<String, u64>> {
    let mut places = BTreeMap::<String, BTreeMap<String, u64>>::new();
    if all.lines.iter().all(|line| line.type_name.is_empty()) {
        return places;
    }
    for line in all.lines.iter().filter(|line| line.state != LineState::Void) {
        if let Some(HoldItem::Seat { id: place, .. } | HoldItem::Places { area: place, .. }) =
            line_item(layout, line.line_id, line.price)
        {
            *places.entry(place).or_default().entry(line.type_name.clone()).or_default() += 1;
        }
    }
    places
}

/// Removes exchanged seats from the history's list of cancelled tickets.
pub(super) fn omit_exchanged_seats(history: &mut Vec<OrderHistoryEntry>, lines: &OrderLines, layout: &Layout) {
    if lines.lines.iter().any(|line| line.is_exchanged) {
        history.retain_mut(|entry| {
            let OrderHistoryEvent::Returned { places } = &mut entry.what else { return true };
            *places = format_places(&void_places(lines, false), layout);
            !places.is_empty()
        });
    }
}

fn void_places(lines: &OrderLines, are_exchanged: bool) -> Places {
    let void = lines.lines.iter().filter(|line| line.state == LineState::Void && line.is_exchanged == are_exchanged);
    void.map(|line| line.line_id).collect()
}

/// Groups an order's tickets by type and price, so that the pro forma invoice of a large group stays short.
pub(super) fn price_groups(all: &OrderLines) -> Vec<ProFormaLine> {
    let mut lines: Vec<_> =
        all.lines.iter().filter(|it| it.state != LineState::Void).map(|it| (&it.type_name, it.price)).collect();
    lines.sort_by_key(|it| (it.0, -it.1.amount));
    let groups = lines.chunk_by(PartialEq::eq).map(|group| (group.len(), group[0]));
    groups
        .map(|(count, (name, price))| ProFormaLine {
            quantity: count,
            type_name: name.clone(),
            unit_price: money(price),
            amount: Money { amount: price.amount * count as i64, ..money(price) },
        })
        .collect()
}
