//! `RefundOrder`, `RefundPart`: mark an amount as due for refund, with or without releasing the seats.

use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::shard::holds::{apply_place_changes, count, sorted_union};
use crate::shard::orders::{closed_state, net_captured};
use crate::shard::tax::CreditedLine;
use crate::{
    Event, LineId, Money, OrderId, OrderPart, OrderState, OrderView, Outcome, Places, RECEIPTS_MAX, RefundOrder,
    RefundPart, Refusal,
};

/// A validated refund.
pub(crate) struct Refund {
    /// The places that the refund covers.
    part: Places,
    /// The places in `part` that have not been refunded yet.
    charged: Places,
    /// Whether the buyer keeps the places.
    keeps_places: bool,
    pub(crate) amount: Money,
    /// The lines of `part`, if the caller named them or the order has line prices.
    line_ids: Option<Vec<LineId>>,
    /// The lines of `charged` with their prices, if the order has line prices.
    tickets: Vec<CreditedLine>,
}

impl Shard {
    pub(crate) fn refund_order(&mut self, args: &RefundOrder, events: &mut Events) -> Result<Outcome, Refusal> {
        let part = args.seats.clone().map_or(OrderPart::Whole, OrderPart::Seats);
        let reason = args.reason.clone();
        self.refund_part(&RefundPart { order: args.order, part, keeps_places: false, reason }, events)
    }

    /// Validates and prices the refund for part of an order.
    pub(crate) fn refund_of(&self, args: &RefundPart) -> Result<Refund, Refusal> {
        check_user_text(self.state.rules(), "reason", &args.reason, 0, 200)?;
        check_part(&args.part)?;
        let order = self.order(args.order)?;
        let part = places_of(order, &args.part)?;
        if order.state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        let left = net_captured(order);
        let refund = self.refund_of_places(order, part, None)?;
        let price = if let OrderPart::Amount(amount) = args.part { amount } else { refund.amount };
        let keeps_places = args.keeps_places || matches!(args.part, OrderPart::Amount(_));
        let amount = Money { amount: price.amount.min(left), ..price };
        let is_too_much = matches!(args.part, OrderPart::Amount(_)) && price.amount > left;
        if is_too_much || keeps_places && amount.amount == 0 {
            return Err(Refusal::MoreThanDue { due: left });
        }
        // The price of a place is never refunded twice, whatever the request.
        if keeps_places && refund.charged != refund.part && args.part != OrderPart::Whole {
            return Err(Refusal::MoreThanDue { due: amount.amount });
        }
        if keeps_places && self.receipts.of(args.order).len() >= RECEIPTS_MAX {
            return Err(Refusal::AtCapacity { what: "receipts of the order".into() });
        }
        Ok(Refund { keeps_places, amount, ..refund })
    }

    pub(crate) fn refund_part(&mut self, args: &RefundPart, events: &mut Events) -> Result<Outcome, Refusal> {
        let refund = self.refund_of(args)?;

        let amount = refund.amount;
        let outcome = self.apply_refund(args.order, refund, &args.reason, events);
        self.report_withdrawal(args.order, amount, events);
        Ok(outcome)
    }

    /// Prices the refund for places that a completed order gives up. `exact` names their lines.
    pub(crate) fn refund_of_places(
        &self,
        order: &OrderView,
        part: Places,
        exact: Option<&[LineId]>,
    ) -> Result<Refund, Refusal> {
        let (charged, price, line_ids, tickets) = match self.lines_to_refund(order.order, &part, exact) {
            Some(lines) => {
                let tickets: Vec<_> = lines
                    .iter()
                    .filter(|it| !it.1.is_refunded)
                    .map(|it| CreditedLine { id: it.0, price: it.1.price })
                    .collect();
                let charged = tickets.iter().map(|it| it.id).collect();
                let price = tickets.iter().map(|it| it.price).sum();
                (charged, price, Some(lines.iter().map(|it| it.0).collect()), tickets)
            }
            None => {
                let charged = self.unrefunded_places(order, &part);
                let price = self.showtime(order.showtime)?.price_of(order.hold, &charged).amount;
                (charged, price, exact.map(<[LineId]>::to_vec), Vec::new())
            }
        };
        let amount = Money { amount: net_captured(order).min(price), ..order.total };
        Ok(Refund { part, charged, keeps_places: false, amount, line_ids, tickets })
    }

    /// Makes a refund due.
    pub(crate) fn apply_refund(&mut self, id: OrderId, refund: Refund, reason: &str, events: &mut Events) -> Outcome {
        let Refund { part, charged, keeps_places, amount, line_ids, tickets } = refund;
        self.begin_sale_change(id);
        self.issue_credit_note(id, amount.amount, &tickets);
        let stored = self.free_text_to_store(id, reason);
        self.record_order_change(id, crate::OrderChanged::Refunded { amount, reason: stored });
        let taken_back = if keeps_places { Vec::new() } else { line_ids.clone().unwrap_or_else(|| part.line_ids()) };
        let free = apply_place_changes(&part, &Places::default(), &charged);
        if keeps_places {
            self.update_refunded_but_kept(id, &charged, &Places::default());
            line_ids.iter().for_each(|line_ids| self.mark_refunded_but_kept(id, line_ids));
        } else {
            self.update_refunded_but_kept(id, &Places::default(), &free);
            self.take_back(id, part, line_ids.as_deref(), reason, events);
        }
        let order = self.order_mut(id);
        order.refund_due.amount += amount.amount;
        if order.places == Places::default() {
            order.state = closed_state(order, OrderState::Refunded);
        }
        let showtime = order.showtime;
        let order = Box::new(order.clone());
        if amount.amount > 0 {
            events.push(showtime, Event::RefundDue { order: id, amount, reason: reason.to_owned() });
            self.plan_refund(id, None);
        }
        self.record_refunded_lines(id, amount.amount, taken_back);
        self.book_sale_change(id, crate::SaleCause::Refund, self.state.now);
        self.report_if_refunded(id, OrderState::Completed, events);
        Outcome::Ordered { order }
    }

    /// Reports that an order lost tickets without a refund, unless its showtime is cancelled.
    pub(crate) fn report_withdrawal(&self, id: OrderId, refunded: Money, events: &mut Events) {
        let showtime = self.order(id).expect("the caller found the order").showtime;
        if refunded.amount == 0
            && self.state.rules().reports_payment_problems
            && self.showtimes[&showtime].require_not_cancelled().is_ok()
        {
            events.push(showtime, Event::TicketsWithdrawn { order: id });
        }
    }

    /// The places of this part whose price was not refunded yet.
    fn unrefunded_places(&self, order: &OrderView, part: &Places) -> Places {
        let Some(paid_back) = self.refunded_but_kept.get(order.order.counter()) else { return part.clone() };
        let of = |places: &Places, area| places.areas.iter().find(|of| of.0 == area).map_or(0, |of| of.1);
        let seats = part.seats.iter().copied().filter(|seat| !paid_back.seats.contains(seat)).collect();
        let charged = |&(area, count): &(_, u32)| (area, count.min(of(&order.places, area) - of(paid_back, area)));
        let areas = part.areas.iter().map(charged).filter(|&(_, count)| count > 0).collect();
        Places { seats, areas }
    }

    /// Updates the set of places that were refunded but that the buyer keeps.
    fn update_refunded_but_kept(&mut self, order: OrderId, more: &Places, less: &Places) {
        if *more == Places::default() && *less == Places::default() {
            return;
        }
        let before = self.refunded_but_kept.remove(order.counter()).unwrap_or_default();
        let after = apply_place_changes(&before, more, less);
        if after != Places::default() {
            self.refunded_but_kept.insert(order.counter(), after);
        }
    }

    /// Puts places of an order on sale again.
    pub(crate) fn take_back(
        &mut self,
        id: OrderId,
        back: Places,
        line_ids: Option<&[LineId]>,
        reason: &str,
        events: &mut Events,
    ) {
        self.void_lines(id, &back, line_ids, events);
        let order = self.order_mut(id);
        let showtime_id = order.showtime;
        let user = order.user;
        order.places = apply_place_changes(&order.places, &Places::default(), &back);
        let showtime = self.showtime_mut(showtime_id);
        showtime.take_back(&back);
        showtime.change_taken(user, |taken| taken - count(&back));
        self.update_address_count(id, |taken| taken - count(&back));
        self.count_order_places(id, crate::SeatState::Sold, crate::SeatState::Available, count(&back));
        self.freed.insert(showtime_id);
        if self.state.rules().keeps_refunded {
            let number = id.counter();
            let before = self.refunded.remove(number).unwrap_or_default();
            self.refunded.insert(number, apply_place_changes(&before, &back, &Places::default()));
        }
        events.push(showtime_id, Event::SeatsReleased { places: back.clone(), reason: reason.to_owned() });
        self.block_occupied_seats(id, &back.seats, events);
    }
}

/// Checks the bounds that do not depend on the order.
fn check_part(part: &OrderPart) -> Result<(), Refusal> {
    match part {
        OrderPart::Seats(seats) if !(1..=1_000).contains(&seats.len()) => {
            Err(Refusal::out_of_bounds("seats", format!("{} is not between 1 and 1000", seats.len())))
        }
        OrderPart::Area { quantity: 0, .. } => Err(Refusal::out_of_bounds("quantity", "it is 0")),
        OrderPart::Amount(amount) if amount.amount < 1 => {
            Err(Refusal::out_of_bounds("amount", format!("{} is less than 1", amount.amount)))
        }
        _ => Ok(()),
    }
}

/// Resolves a part to its places. Refuses places that the order does not have.
fn places_of(order: &OrderView, part: &OrderPart) -> Result<Places, Refusal> {
    match part {
        OrderPart::Whole => Ok(order.places.clone()),
        OrderPart::Seats(seats) => match seats.iter().find(|seat| !order.places.seats.contains(seat)) {
            Some(&seat) => Err(Refusal::NoSuchSeat(seat)),
            None => Ok(Places { seats: sorted_union(seats, &[]), areas: Vec::new() }),
        },
        &OrderPart::Area { area, quantity } => {
            let there = order.places.areas.iter().find(|(other, _)| *other == area);
            let &(_, there) = there.ok_or(Refusal::NoSuchArea(area))?;
            if quantity > there {
                return Err(Refusal::out_of_bounds("quantity", format!("the order has {there} there")));
            }
            Ok(Places { areas: vec![(area, quantity)], ..Places::default() })
        }
        OrderPart::Amount(amount) if amount.currency != order.total.currency => {
            Err(Refusal::out_of_bounds("amount.currency", format!("the order is in {}", order.total.currency)))
        }
        OrderPart::Amount(_) => Ok(Places::default()),
    }
}
