//! Prices the basket of the box office, and builds its view.

use super::fields::Fields;
use crate::cache::{Layout, Showtime};
use crate::pages::shared::view_models::{moment, money, seat_sort_key};
use vestibule_engine::{BlockView, HoldView, LineId, Money, PriceList, Quote, QuotedLine, TicketType, TicketTypeId};
use vestibule_notifications::seats;
use vestibule_web::minor_digits;
use vestibule_web::views::{CounterBasket, CounterLine, CounterTicket};

/// The banknotes that the suggested cash amounts are rounded up to. Without decimals, they count in hundreds.
const BANKNOTES: [i64; 5] = [5, 10, 20, 50, 100];
const SUGGESTIONS_MAX: usize = 3;

/// A place at the full price, before its type is filled in.
pub(super) fn ticket(layout: &Layout, line_id: LineId, price: Money) -> CounterTicket {
    CounterTicket {
        line_id: line_id.0,
        seat: line_id.as_seat().and_then(|seat| seats::name_of(&layout.map, &layout.index, seat)),
        area: line_id.as_standing().and_then(|(area, _)| layout.map.area(area)).map(|area| area.name.clone()),
        type_name: String::new(),
        condition: String::new(),
        price: money(price),
    }
}

/// The types on sale that have a price for a place.
fn offered_types(layout: &Layout, types: &[TicketType], line_id: LineId) -> Vec<u8> {
    let category = match line_id.as_seat() {
        Some(seat) => layout.index.category(seat),
        None => line_id.as_standing().and_then(|(area, _)| layout.map.area(area)).map(|area| area.category),
    };
    let has_price = |it: &TicketType| category.and_then(|id| *it.prices.get(usize::from(id.0))?).is_some();
    types.iter().zip(1..=u8::MAX).filter(|&(it, _)| !it.is_retired && has_price(it)).map(|(_, id)| id).collect()
}

/// The type of each held place.
pub(super) struct ChosenTypes {
    pub(super) types: Vec<(LineId, TicketTypeId)>,
    /// Whether the clerk has chosen a type more often than it has tickets left.
    pub(super) has_run_out: bool,
}

/// Gives each held place the first type that is on sale among "set all to", the form's choice, the type of the ticket that
/// the place replaces, and the current tier. `tickets_left` does not count the `replaced` tickets.
pub(super) fn choose_types(
    showtime: &Showtime,
    (types, prices): (&[TicketType], &PriceList),
    tickets_left: impl Fn(TicketTypeId) -> Option<u32>,
    hold: &HoldView,
    fields: &Fields,
    replaced: &[TicketTypeId],
) -> ChosenTypes {
    let mut chosen = ChosenTypes { types: Vec::new(), has_run_out: false };
    for (index, line_id) in hold.places.line_ids().into_iter().enumerate() {
        let offered = offered_types(&showtime.layout, types, line_id);
        let wishes =
            [fields.parsed("all").map(TicketTypeId), fields.ticket_type(line_id), replaced.get(index).copied()];
        let mut wishes =
            wishes.into_iter().flatten().filter(|it| *it == TicketTypeId::FULL_PRICE || offered.contains(&it.0));
        let found = wishes.find(|&wish| {
            let taken = chosen.types.iter().filter(|(_, it)| *it == wish).count();
            let returned = replaced.iter().filter(|it| **it == wish).count();
            let has_room = tickets_left(wish).is_none_or(|left| taken < left as usize + returned);
            chosen.has_run_out |= !has_room;
            has_room
        });
        chosen.types.extend(found.map(|it| (line_id, it)));
    }
    let others = showtime.price_places(prices, &hold.places, Some(hold.hold), &chosen.types);
    chosen.types.extend(others.into_iter().map(|(line_id, it)| (line_id, it.ticket_type)));
    chosen
}

pub(super) fn basket_view(
    layout: &Layout,
    types: &[TicketType],
    blocks: &[BlockView],
    (hold, quote): (&HoldView, &Quote),
    zone: Option<&str>,
) -> CounterBasket {
    let mut lines = quote.lines.clone();
    lines.sort_by_cached_key(|line| line.line_id.as_seat().map(|seat| seat_sort_key(layout, seat)).ok_or(line.line_id));
    let line = |line: QuotedLine| {
        let mut ticket = ticket(layout, line.line_id, Money { amount: line.price, ..quote.total });
        if let Some(chosen) = line.ticket_type.find_in(types) {
            ticket.type_name = chosen.name.clone();
            ticket.condition = chosen.condition.clone();
        }
        let block = line.line_id.as_seat().and_then(|seat| blocks.iter().find(|block| block.seats.contains(&seat)));
        CounterLine {
            ticket,
            ticket_type: line.ticket_type.0,
            offered: offered_types(layout, types, line.line_id),
            block: block.map(|block| block.reason.clone()),
        }
    };
    CounterBasket {
        hold: hold.hold.to_string(),
        expires_at: moment(hold.expires_at, zone),
        lines: lines.into_iter().map(line).collect(),
        total: money(quote.total),
        discount: money(quote.discount),
        notes: round_amounts(quote.total).into_iter().map(|amount| money(Money { amount, ..quote.total })).collect(),
    }
}

/// The amounts above a total that a customer is likely to hand over.
fn round_amounts(total: Money) -> Vec<i64> {
    let unit = 10_i64.pow(minor_digits(&total.currency.to_string()).max(2));
    let round_up = |note: i64| (total.amount + note * unit - 1) / (note * unit) * note * unit;
    let mut amounts: Vec<i64> = BANKNOTES.into_iter().map(round_up).filter(|&amount| amount > total.amount).collect();
    amounts.sort_unstable();
    amounts.dedup();
    amounts.truncate(SUGGESTIONS_MAX);
    amounts
}
