//! `HoldAtCounter`, `SellAtCounter` and `VoidSale`.

use super::{NewEntry, negated};
use crate::group_state::Events;
use crate::protocol::validation::{check_text, check_user_text};
use crate::shard::Shard;
use crate::shard::holds::change_hold::{check_change, split_removed_places};
use crate::shard::holds::count;
use crate::shard::orders::place_named_order::check_name;
use crate::shard::pricing::{PricedFor, check_selection, require_amount, set_discount};
use crate::shard::seat_state::BLOCKS_MAX;
use crate::{
    COUNTER_HOLD_TTL, CancelOrder, CounterEntry, CounterEntryKind, CounterMethod, CounterPayment, CounterRefusal,
    ERASED_ADDRESS, Event, HoldAtCounter, Millis, Money, OrderState, OrderView, Outcome, PaymentOutcome, PlaceOrder,
    Places, Quote, QuoteRequest, RecordPayment, Refusal, SEATS_PER_HOLD_MAX, SeatChoice, SeatState, SellAtCounter,
    TRANSFER_DAYS_MAX, UserId, VOID_PERIOD, VoidSale,
};

/// The reason of a voided sale's refund.
const VOID_REASON: &str = "the sale was voided";

pub(super) fn check_customer(customer: UserId) -> Result<(), Refusal> {
    match customer.is_counter_customer() {
        true => Ok(()),
        false => Err(Refusal::out_of_bounds("customer", "it is not the id of a counter customer")),
    }
}

impl Shard {
    pub(crate) fn hold_at_counter(&mut self, args: &HoldAtCounter, events: &mut Events) -> Result<Outcome, Refusal> {
        check_customer(args.customer)?;
        check_change(&args.add, &args.remove)?;
        let id = args.showtime;
        let channel = args.channel.as_deref();
        channel.into_iter().try_for_each(|channel| check_text("channel", channel, 1, 100))?;
        let showtime = self.seated_showtime(id)?;
        let without_order = |id| Some((id, self.live_hold(id).filter(|hold| hold.order.is_none())?));
        let open = showtime.buyers.get(&args.customer).and_then(|buyer| buyer.holds.iter().find_map(without_order));
        let held = open.map(|(_, hold)| hold.places.clone()).unwrap_or_default();
        let mut added = args.add.as_ref().map_or(Ok(Places::default()), |choice| showtime.named_places(choice))?;
        let (removed, kept) = split_removed_places(&held, args.remove.as_ref())?;
        if args.add.is_none() && kept == Places::default() {
            return Err(Refusal::out_of_bounds("remove", "nothing would be left: release the hold instead"));
        }
        showtime.require_not_cancelled()?;
        if args.add.is_some() && self.is_replaced(id) {
            return Err(self.wrong_queue_state(id));
        }
        let more = if let Some(SeatChoice::Best(best)) = &args.add { best.quantity } else { count(&added) };
        if count(&kept) + more > SEATS_PER_HOLD_MAX {
            return Err(Refusal::TooManySeats { max: SEATS_PER_HOLD_MAX });
        }
        let mut unavailable = showtime.unavailable_seats(&added.seats, None);
        unavailable.retain(|&seat| showtime.seats.state(seat) != SeatState::Blocked || showtime.seats.is_removed(seat));
        if !unavailable.is_empty() {
            return Err(Refusal::SeatsUnavailable { seats: unavailable });
        }
        if let Some(SeatChoice::Best(best)) = &args.add {
            added.seats = showtime.best_free_seats(best, channel, &[], self.state.rules())?.into();
        }
        if let Some(&(area, _)) = added.areas.iter().find(|&&(area, quantity)| showtime.free_places(area) < quantity) {
            return Err(Refusal::AreaFull { available: showtime.free_places(area) });
        }
        self.require_not_withheld(id, &added)?;
        if open.is_some_and(|(_, hold)| hold.offer.is_some()) {
            return Err(Refusal::HoldIsOffer);
        }

        let hold = match open.map(|(hold, _)| hold) {
            Some(hold) => {
                self.apply_hold_change(hold, added, removed, events);
                hold
            }
            None => {
                let hold = self.create_hold(id, args.customer, None, added, COUNTER_HOLD_TTL, events);
                self.holds.get_mut(hold.counter()).expect("the hold was just made").channel.clone_from(&args.channel);
                hold
            }
        };
        Ok(Outcome::Held { hold: Box::new(self.live_hold(hold).expect("the hold is live").view(hold)) })
    }

    fn quote_sale(&self, args: &SellAtCounter) -> Result<Quote, Refusal> {
        self.check_sale_bounds(args)?;
        let quote = self.answer_quote(&QuoteRequest {
            hold: args.hold,
            user: args.customer,
            selection: args.selection.clone(),
        })?;
        require_amount(args.expected_total, quote.total)?;
        Ok(quote)
    }

    pub(crate) fn given_away_by_sale(&self, args: &SellAtCounter) -> Result<Money, Refusal> {
        let quote = self.quote_sale(args)?;
        Ok(Money { amount: self.value_of_free_tickets(args, &quote), ..quote.total })
    }

    pub(crate) fn reduced_by_sale(&self, args: &SellAtCounter) -> Result<Money, Refusal> {
        let quote = self.quote_sale(args)?;
        let showtime = self.hold_of(args.hold, args.customer)?.showtime;
        Ok(Money { amount: self.reduction_of(showtime, args.hold, &quote.lines), ..quote.total })
    }

    /// The value of the tickets that a sale hands out for nothing: complimentary, of a free type, or free by a code.
    fn value_of_free_tickets(&self, args: &SellAtCounter, quote: &Quote) -> i64 {
        let free = quote
            .lines
            .iter()
            .filter(|it| it.price == 0 || matches!(args.payment, CounterPayment::Complimentary { .. }));
        free.map(|it| it.price + it.discount).sum::<i64>() + self.value_of_free_types(args.hold, quote)
    }

    pub(crate) fn sell_at_counter(&mut self, args: &SellAtCounter, events: &mut Events) -> Result<Outcome, Refusal> {
        self.check_sale_bounds(args)?;
        let email = args.email.clone().unwrap_or_else(|| ERASED_ADDRESS.to_owned());
        let order = PlaceOrder { hold: args.hold, user: args.customer, email };
        let hold = self.check_order(&order)?;
        let mut quote = self.quote(args.hold, hold, &args.selection, PricedFor::Counter)?;
        self.check_type_limits(hold.showtime, &quote, &[])?;
        require_amount(args.expected_total, quote.total)?;
        let given_away = self.value_of_free_tickets(args, &quote);
        let reduced = self.reduction_of(hold.showtime, args.hold, &quote.lines);
        let method = match args.payment {
            CounterPayment::Now(tender) => CounterMethod::Tender(tender),
            CounterPayment::Invoice { .. } => CounterMethod::Invoice,
            CounterPayment::Complimentary { .. } => {
                let listed = quote.total.amount + quote.discount.amount;
                set_discount(&mut quote, listed);
                quote.uses_promo = false;
                CounterMethod::Complimentary
            }
        };
        let showtime = hold.showtime;
        let tickets = count(&hold.places) as i32;
        let lifted = self.showtimes[&showtime].blocks_of(&hold.places.seats);

        let id = self.insert_order(&order, quote.total, events)?;
        let amount = quote.total;
        let payment = args.payment_id;
        self.store_quote(id, &quote);
        self.record_given_away(id, payment, given_away);
        self.record_reduction(id, reduced);
        args.name.iter().for_each(|name| self.names.insert(id.counter(), name.clone()));
        match args.payment {
            // An invoice over nothing would never be paid, so a free order is completed at once.
            CounterPayment::Invoice { pay_by } if amount.amount > 0 => {
                self.move_transfer_deadline(id, pay_by);
                self.transactions.change(id, |history| history.awaits_transfer = true);
                events.push(showtime, Event::TransferAwaited { order: id, hold: args.hold, pay_by });
            }
            _ => {
                let paid = RecordPayment { order: id, payment, outcome: PaymentOutcome::Succeeded, amount };
                self.record_payment(&paid, events).expect("a new order accepts its total");
            }
        }
        if let (CounterMethod::Tender(tender), 1..) = (method, amount.amount) {
            self.put_counter_payment(id, payment, amount, tender);
        }
        let kind = CounterEntryKind::Sale;
        let record = self.append_entry(id, NewEntry { clerk: args.clerk, kind, method, amount, tickets, payment });
        record.lifted = lifted;
        if let CounterPayment::Complimentary { reason } = &args.payment {
            record.reason.clone_from(reason);
        }
        Ok(self.ordered(id))
    }

    fn check_sale_bounds(&self, args: &SellAtCounter) -> Result<(), Refusal> {
        let rules = self.state.rules();
        let now = self.state.now;
        check_customer(args.customer)?;
        check_selection(&args.selection.types, args.selection.promo_code.as_deref())?;
        args.name.iter().try_for_each(|name| check_name(rules, name))?;
        let latest = now + Millis::from_secs(u64::from(TRANSFER_DAYS_MAX) * 86_400);
        match &args.payment {
            CounterPayment::Complimentary { reason } => check_user_text(rules, "reason", reason, 1, 200),
            CounterPayment::Invoice { pay_by } if *pay_by <= now || *pay_by > latest => {
                Err(Refusal::out_of_bounds("payBy", format!("it is not within the next {TRANSFER_DAYS_MAX} days")))
            }
            CounterPayment::Invoice { .. } | CounterPayment::Now(_) => Ok(()),
        }
    }

    /// Checks that an order is still exactly as the counter sold it. Returns the sale's entry.
    pub(super) fn check_void(&self, order: &OrderView) -> Result<&CounterEntry, Refusal> {
        if !matches!(order.state, OrderState::PendingPayment | OrderState::Completed) {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        if order.state == OrderState::Completed {
            self.check_unused(order, &self.line_prices(order).iter().map(|line| line.0).collect::<Vec<_>>())?;
        }
        let entries = self.counter.entries_of(order.order);
        let sale = entries
            .first()
            .filter(|it| it.kind == CounterEntryKind::Sale && it.tickets > 0)
            .ok_or(CounterRefusal::NotCounterSale)?;
        if self.state.now >= sale.at + VOID_PERIOD {
            return Err(CounterRefusal::VoidPeriodOver.into());
        }
        let taken = if sale.method == CounterMethod::Invoice { 0 } else { sale.amount.amount };
        let money = (order.captured.amount, order.refund_due.amount, order.refunded.amount);
        let has_all_tickets = count(&order.places) as i32 == sale.tickets;
        if entries.len() > 1 || money != (taken, 0, 0) || !order.foreign.is_empty() || !has_all_tickets {
            return Err(CounterRefusal::OrderChanged.into());
        }
        Ok(sale)
    }

    pub(crate) fn void_sale(&mut self, args: &VoidSale, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = args.order;
        let order = self.order(args.order)?;
        let entries = self.counter.entries_of(id);
        let is_void = |entry: &CounterEntry| entry.kind == CounterEntryKind::Void;
        if entries.iter().any(|entry| is_void(entry) && entry.tickets != 0) || entries.last().is_some_and(is_void) {
            return Ok(self.ordered(id));
        }
        if let Some(payment) = self.last_payment_entry(id).cloned() {
            return self.void_payment(args, &payment, events);
        }
        let &CounterEntry { method, amount, tickets, .. } = self.check_void(order)?;
        let payout =
            if let (CounterMethod::Tender(tender), 1..) = (method, amount.amount) { Some(tender) } else { None };
        if payout.is_some() {
            self.check_new_transaction(order, args.refund_id, true)?;
        }
        let showtime = order.showtime;
        let user = order.user;
        let is_paid = order.state == OrderState::Completed;
        // The blocks of an unpaid order's seats are still in place.
        let lifted = match self.counter.records.get(id.counter()) {
            Some(record) if is_paid => record.lifted.clone(),
            _ => Vec::new(),
        };
        if self.showtimes[&showtime].blocks.len() + lifted.len() > BLOCKS_MAX {
            return Err(Refusal::AtCapacity { what: "blocks".into() });
        }

        if is_paid {
            let refund = self.refund_of_places(order, order.places.clone(), None)?;
            self.apply_refund(id, refund, VOID_REASON, events);
            self.count_promo_use(id, false);
        } else {
            self.cancel_order(&CancelOrder { order: id, user }, events)?;
        }
        for block in lifted {
            self.showtime_mut(showtime).block(&block.seats, &block.reason, block.channel.as_deref());
            events.push(showtime, Event::SeatsBlocked { seats: block.seats, reason: block.reason });
        }
        if let Some(tender) = payout {
            self.pay_out(id, args.refund_id, amount, tender, events);
        }
        let clerk = args.clerk;
        let kind = CounterEntryKind::Void;
        let payment = args.refund_id;
        self.record_reduction(id, -self.reduced_so_far(id));
        self.append_entry(id, NewEntry { clerk, kind, method, amount: negated(amount), tickets: -tickets, payment });
        events.push(showtime, Event::SaleVoided { order: id });
        Ok(self.ordered(id))
    }
}
