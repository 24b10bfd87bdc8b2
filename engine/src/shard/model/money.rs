//! Model of orders and payments.

use super::holds::ModelHold;
use super::show::ModelTicketState;
use super::validation::{bounds, check_address, check_buyer};
use super::{Model, count_places};
use crate::*;

const BUYER_EXCLUDED: &str = "the buyer is excluded from the sale";

/// Whether any money is due for refund.
pub(super) fn has_refund_due(order: &OrderView) -> bool {
    order.refund_due.amount > 0 || order.foreign.iter().any(|foreign| foreign.captured.amount > foreign.refunded.amount)
}

/// The money that is neither refunded nor due for refund.
pub(super) fn money_kept(order: &OrderView) -> i64 {
    order.captured.amount - order.refund_due.amount - order.refunded.amount
}

/// The state of an order that lost its seats.
pub(super) fn state_without_seats(order: &OrderView, otherwise: OrderState) -> OrderState {
    if has_refund_due(order) { OrderState::RefundDue } else { otherwise }
}

pub(super) fn check_amount(amount: Money, least: i64) -> Result<(), Refusal> {
    let most = 1_000_000_000_000_000;
    if amount.amount < least || amount.amount > most {
        return Err(bounds("amount", format!("{} is not between {least} and {most}", amount.amount)));
    }
    Ok(())
}

/// The index at which to store a payment result, or `None` if it is already recorded.
pub(super) fn payment_slot(
    order: &OrderView,
    older: &[(OrderId, PaymentView)],
    id: PaymentId,
    outcome: PaymentOutcome,
    amount: Money,
    refund: bool,
) -> Result<Option<usize>, Refusal> {
    let index = order.payments.iter().position(|payment| payment.payment == id);
    let older = older.iter().find(|(of, payment)| (*of, payment.payment) == (order.order, id));
    let (known, index) = match (index, older) {
        (Some(index), _) => (&order.payments[index], index),
        (None, Some((_, older))) => (older, OLDER),
        (None, None) => return Ok(Some(order.payments.len())),
    };
    let has_bounced = older.is_some_and(|(_, older)| older.outcome == PaymentOutcome::Failed);
    let is_news = match (known.outcome, outcome) {
        (PaymentOutcome::Failed, PaymentOutcome::Succeeded) => !has_bounced,
        (PaymentOutcome::Succeeded, PaymentOutcome::Failed) => refund,
        _ => false,
    };
    let may_differ = known.outcome != outcome && (!refund || outcome == PaymentOutcome::Succeeded && !has_bounced);
    if known.refund != refund || known.amount != amount && !may_differ {
        return Err(Refusal::PaymentIdReused);
    }
    Ok(is_news.then_some(index))
}

/// The sentinel index of a refund that its order no longer lists.
pub(super) const OLDER: usize = usize::MAX;

/// Whether this is a new failure beyond the order's limit. Only failures are limited.
pub(super) fn is_ignored(order: &OrderView, slot: usize, outcome: PaymentOutcome) -> bool {
    let is_failure = |outcome| outcome == PaymentOutcome::Failed;
    let failures = order.payments.iter().filter(|payment| is_failure(payment.outcome)).count();
    is_failure(outcome) && slot == order.payments.len() && failures >= 100
}

/// Records a bounced refund: permanently among the older payments, and in the order if there is room.
pub(super) fn store_bounced_refund(
    order: &mut OrderView,
    older: &mut Vec<(OrderId, PaymentView)>,
    slot: usize,
    refund: PaymentView,
) {
    older.retain(|(of, other)| (*of, other.payment) != (order.order, refund.payment));
    older.push((order.order, refund.clone()));
    if slot == OLDER {
        return;
    }
    order.payments[slot] = refund;
    if order.payments.iter().filter(|payment| payment.outcome == PaymentOutcome::Failed).count() > 100 {
        order.payments.remove(slot);
    }
}

/// Stores a reported payment. An order lists only its latest successful payments.
pub(super) fn store_payment(
    order: &mut OrderView,
    older: &mut Vec<(OrderId, PaymentView)>,
    slot: usize,
    payment: PaymentView,
    listed_max: usize,
) {
    if slot < order.payments.len() {
        order.payments.remove(slot);
    }
    order.payments.push(payment);
    let is_success = |payment: &PaymentView| payment.outcome == PaymentOutcome::Succeeded;
    if order.payments.iter().filter(|payment| is_success(payment)).count() > listed_max {
        let oldest = order.payments.iter().position(is_success).unwrap();
        older.push((order.order, order.payments.remove(oldest)));
    }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_money(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::PlaceOrder(args) => self.order(args),
            ShardCommand::CancelOrder(args) => self.cancel(args),
            ShardCommand::RecordPayment(args) => self.pay(args, false),
            ShardCommand::RefundOrder(args) => {
                let part = args.seats.clone().map_or(OrderPart::Whole, OrderPart::Seats);
                self.refund(args.order, &part, false, &args.reason)
            }
            ShardCommand::RefundPart(args) => self.refund(args.order, &args.part, args.keeps_places, &args.reason),
            ShardCommand::RefundOnce(args) => self.refund_once(&args.refund),
            ShardCommand::RecordRefund(args) => {
                let outcome = self.record_refund(args)?;
                self.plan_refund(args.order, Some(args));
                let RecordRefund { order, refund, amount, .. } = *args;
                let is_last = self.due_refunds.get(&order).is_some_and(|due| due.failures == 8);
                let sent = self.find(order, refund).filter(|it| it.kind == TransactionKind::Refund);
                let is_final = sent.is_some_and(|it| is_last || !it.reference.is_empty());
                if let (Outcome::Ordered { order: view }, PaymentOutcome::Failed) = (&outcome, args.outcome)
                    && is_final
                {
                    self.emit_for(view.showtime, Event::RefundNeedsAttention { order, refund, amount });
                }
                Ok(outcome)
            }
            ShardCommand::BeginPayment(args) => self.begin_payment(args),
            ShardCommand::ReaddressOrder(args) => self.readdress(args),
            ShardCommand::PlaceNamedOrder(args) => self.place_named_order(args),
            ShardCommand::RenameOrder(args) => self.rename(args),
            ShardCommand::GiveUpPayment(args) => {
                self.order_index(args.order)?;
                if self.try_abandon_payment(args.order, args.payment) {
                    self.end_payment(args.order, args.payment);
                }
                Ok(Outcome::Done)
            }
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn order(&mut self, args: &PlaceOrder) -> Result<Outcome, Refusal> {
        self.check_order(args)?;
        let quote = self.quote(args.hold, &TicketSelection::default(), false)?;
        let id = match quote.lines.iter().all(|it| it.ticket_type.0 == 0) {
            true => self.insert_order(args, self.hold_view(args.hold).total)?,
            false => self.order_as_quoted(args, &quote, &None)?,
        };
        Ok(self.ordered(id))
    }

    pub(super) fn ordered(&self, id: OrderId) -> Outcome {
        Outcome::Ordered { order: Box::new(self.orders[self.order_index(id).unwrap()].clone()) }
    }

    pub(super) fn check_order(&self, args: &PlaceOrder) -> Result<ModelHold, Refusal> {
        check_address(&args.email)?;
        let hold = self.hold_of(args.hold, args.user)?;
        if self.is_addressee_barred(hold.showtime, args.user, &args.email) {
            return Err(Refusal::Excluded);
        }
        self.require_not_cancelled(hold.showtime)?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        if !hold
            .places
            .line_ids()
            .into_iter()
            .all(|line| self.is_valid_in(hold.showtime, line, |it| self.now < it.until))
        {
            return Err(bounds("holdId", "the last entry day of one of its places has ended"));
        }
        if !args.user.is_counter_customer() {
            self.check_email_limit(hold.showtime, &args.email, &hold.places)?;
        }
        if self.orders_with_shared_code(args.hold)
            && !self.is_shared_code_available(self.queue_of_hold(args.hold, hold.showtime))
        {
            return Err(Denial::SharedCodeUsedUp.into());
        }
        Ok(hold)
    }

    pub(super) fn insert_order(&mut self, args: &PlaceOrder, total: Money) -> Result<OrderId, Refusal> {
        let hold = self.holds[&args.hold].clone();
        let show = &self.shows[&hold.showtime];
        let made = self.orders.iter().filter(|order| (order.showtime, order.user) == (hold.showtime, args.user));
        // Allow one order per seat of the buyer's limit, plus a few that may end unpaid.
        if made.count() as u32 >= show.sale.seats_per_buyer_max + self.bounds.spare_orders_max as u32 {
            return Err(Refusal::AtCapacity { what: "orders of the buyer".into() });
        }
        let id = OrderId::new(self.group, self.orders_made + 1);
        if self.orders_with_shared_code(args.hold) {
            self.identity.codes.shared_orders.insert(id);
        }
        let nothing = Money { amount: 0, currency: show.created.prices[0].currency };
        let mut pay_by = self.now + show.sale.payment_ttl;
        if self.entries.iter().any(|it| it.hold == Some(args.hold)) {
            pay_by = pay_by.max(hold.expires_at);
        }
        let order = OrderView {
            order: id,
            hold: args.hold,
            showtime: hold.showtime,
            user: args.user,
            email: args.email.clone(),
            places: hold.places.clone(),
            channel: hold.channel.clone(),
            ticket: hold.ticket,
            total,
            state: OrderState::PendingPayment,
            placed_at: self.now,
            pay_by,
            captured: nothing,
            refund_due: nothing,
            refunded: nothing,
            payments: Vec::new(),
            foreign: Vec::new(),
        };
        self.orders.push(order);
        self.orders_made += 1;
        let held = self.holds.get_mut(&args.hold).unwrap();
        held.order = Some(id);
        held.expires_at = pay_by;
        let user = args.user;
        let places = hold.places;
        self.emit_for(hold.showtime, Event::OrderPlaced { order: id, user, places, total, pay_by });
        if let Some(entry) = self.take_offer(args.hold, None) {
            self.emit_for(hold.showtime, Event::WaitlistAccepted { entry: entry.id, user: entry.user });
        }
        Ok(id)
    }

    /// Changes the email address of an order.
    pub(super) fn readdress(&mut self, args: &ReaddressOrder) -> Result<Outcome, Refusal> {
        check_address(&args.email)?;
        let index = self.order_index(args.order)?;
        let OrderView { showtime, state, user, email, places, .. } = &self.orders[index];
        if *state == OrderState::PendingPayment && !user.is_counter_customer() {
            self.check_email_change(*showtime, email, &args.email, places)?;
        }
        let from = std::mem::replace(&mut self.orders[index].email, args.email.clone());
        if !from.eq_ignore_ascii_case(&args.email) {
            self.identity.consents.remove(&args.order);
        }
        if from != args.email {
            self.note_change(args.order, OrderChanged::Readdressed { from });
            self.emit_for(self.orders[index].showtime, Event::BuyerChanged { order: args.order });
        }
        Ok(Outcome::Ordered { order: Box::new(self.orders[index].clone()) })
    }

    pub(super) fn place_named_order(&mut self, args: &PlaceNamedOrder) -> Result<Outcome, Refusal> {
        check_address(&args.order.email)?;
        check_buyer(&args.name)?;
        let outcome = self.order(&args.order)?;
        let order = self.orders.last().unwrap().order;
        self.names.insert(order, args.name.clone());
        Ok(outcome)
    }

    pub(super) fn rename(&mut self, args: &RenameOrder) -> Result<Outcome, Refusal> {
        check_buyer(&args.name)?;
        let order = self.orders[self.order_index(args.order)?].clone();
        let from = self.names.insert(args.order, args.name.clone());
        if from.as_ref() != Some(&args.name) {
            self.note_change(args.order, OrderChanged::Renamed { from });
            self.emit_for(order.showtime, Event::BuyerChanged { order: args.order });
        }
        Ok(Outcome::Ordered { order: Box::new(order) })
    }

    pub(super) fn order_index(&self, id: OrderId) -> Result<usize, Refusal> {
        self.orders.iter().position(|order| order.order == id).ok_or(Refusal::NoSuchOrder)
    }

    /// Removes the hold of an order.
    fn drop_order_hold(&mut self, order: OrderId) -> HoldId {
        let id = *self.holds.iter().find(|(_, hold)| hold.order == Some(order)).unwrap().0;
        self.end_hold(id);
        id
    }

    pub(super) fn begin_payment(&mut self, args: &BeginPayment) -> Result<Outcome, Refusal> {
        let order = self.orders[self.order_index(args.order)?].clone();
        if order.user != args.user {
            return Err(Refusal::NoSuchOrder);
        }
        let older = self.older_payments.iter().filter(|(of, _)| *of == args.order).map(|(_, payment)| payment);
        if let Some(known) = order.payments.iter().chain(older).find(|known| known.payment == args.payment) {
            return match known.refund {
                true => Err(Refusal::PaymentIdReused),
                false => Ok(Outcome::PaymentKnown { payment: args.payment, order: Box::new(order.clone()) }),
            };
        }
        if order.state != OrderState::PendingPayment {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        match self.pending_payments.get(&args.order) {
            Some(&(payment, begun_at)) if payment != args.payment => {
                Err(Refusal::PaymentInProgress { payment, begun_at })
            }
            begun => {
                if begun.is_none() {
                    self.require_not_withheld(order.showtime, &order.places)?;
                }
                self.pending_payments.insert(args.order, (args.payment, self.now));
                Ok(Outcome::Done)
            }
        }
    }

    /// Called when the result of a payment is known.
    pub(super) fn end_payment(&mut self, order: OrderId, payment: PaymentId) {
        self.pending_payments.retain(|of, begun| (*of, begun.0) != (order, payment));
        self.next_polls.retain(|(of, is_refund), _| *is_refund || self.pending_payments.contains_key(of));
    }

    pub(super) fn expire_order(&mut self, id: OrderId) {
        let hold = self.drop_order_hold(id);
        let index = self.order_index(id).unwrap();
        let order = &mut self.orders[index];
        order.state = state_without_seats(order, OrderState::Expired);
        let showtime = order.showtime;
        let user = order.user;
        let places = order.places.clone();
        let total = order.total;
        self.emit_for(showtime, Event::OrderExpired { order: id, user, places: places.clone(), total });
        self.emit_for(showtime, Event::HoldExpired { hold, places: places.clone() });
        self.emit_reblocked(showtime, &places);
        self.block_occupied(self.orders[index].order, &places);
        self.end_admission(hold, showtime, self.orders[index].ticket);
    }

    pub(super) fn cancel(&mut self, args: &CancelOrder) -> Result<Outcome, Refusal> {
        let index = self.order_index(args.order)?;
        let order = self.orders[index].clone();
        if order.user != args.user {
            return Err(Refusal::NoSuchOrder);
        }
        match order.state {
            OrderState::Canceled => return Ok(Outcome::Ordered { order: Box::new(order) }),
            OrderState::PendingPayment => {}
            state => return Err(Refusal::WrongOrderState { state }),
        }
        let hold = self.drop_order_hold(args.order);
        self.payment_history.entry(args.order).or_default().was_canceled = true;
        let order = &mut self.orders[index];
        order.state = state_without_seats(order, OrderState::Canceled);
        let order = order.clone();
        let showtime = order.showtime;
        let user = order.user;
        let places = order.places.clone();
        let total = order.total;
        self.emit_for(showtime, Event::OrderCanceled { order: args.order, user, places: places.clone(), total });
        self.emit_for(showtime, Event::HoldReleased { hold, places: places.clone() });
        self.emit_reblocked(showtime, &places);
        self.block_occupied(self.orders[index].order, &places);
        self.end_admission(hold, showtime, order.ticket);
        Ok(Outcome::Ordered { order: Box::new(order) })
    }

    pub(super) fn pay(&mut self, args: &RecordPayment, adds_up: bool) -> Result<Outcome, Refusal> {
        self.pay_with(args, adds_up, None)
    }

    pub(super) fn pay_with(
        &mut self,
        args: &RecordPayment,
        adds_up: bool,
        card: Option<CardHash>,
    ) -> Result<Outcome, Refusal> {
        check_amount(args.amount, 0)?;
        let index = self.order_index(args.order)?;
        let order = self.orders[index].clone();
        let costs_nothing = order.total.amount == 0 && order.total.currency == args.amount.currency;
        if args.outcome == PaymentOutcome::Succeeded && args.amount.amount == 0 && !costs_nothing {
            return Err(bounds("amount", "0 pays for nothing but a free order, in its currency"));
        }
        let Some(slot) = payment_slot(&order, &self.older_payments, args.payment, args.outcome, args.amount, false)?
        else {
            return Ok(Outcome::PaymentKnown { payment: args.payment, order: Box::new(order) });
        };
        if is_ignored(&order, slot, args.outcome) {
            self.end_payment(args.order, args.payment);
            self.apply_outcome(args.order, (args.payment, false), args.outcome, args.amount);
            return Ok(Outcome::Ordered { order: Box::new(order) });
        }
        let is_nothing = args.outcome == PaymentOutcome::Succeeded && args.amount.amount == 0;
        let taken: i128 = self
            .successes(&order)
            .into_iter()
            .filter(|known| !known.refund && known.amount.currency == args.amount.currency)
            .filter(|known| known.outcome == PaymentOutcome::Succeeded)
            .map(|known| i128::from(known.amount.amount))
            .sum();
        let taken = if args.amount.currency == order.total.currency { order.captured.amount.into() } else { taken };
        let is_too_much = taken + i128::from(args.amount.amount) > 10_i128.pow(17);
        if args.outcome == PaymentOutcome::Succeeded && is_too_much {
            return Err(Refusal::AtCapacity { what: "amounts of the order".into() });
        }
        let is_new = order.foreign.iter().all(|foreign| foreign.captured.currency != args.amount.currency);
        let is_foreign = args.amount.currency != order.total.currency;
        if args.outcome == PaymentOutcome::Succeeded && is_foreign && is_new && order.foreign.len() == 200 {
            return Err(Refusal::AtCapacity { what: "currencies of the order".into() });
        }
        let count = self.successes(&order).iter().filter(|known| !known.refund).count();
        if args.outcome == PaymentOutcome::Succeeded && count as u64 == self.bounds.successes_max {
            return Err(Refusal::AtCapacity { what: "payments of the order".into() });
        }
        let showtime = order.showtime;
        let there = args.amount.amount + order.refund_due.amount;
        let is_right =
            args.amount == order.total || adds_up && !is_foreign && (1..=there).contains(&order.total.amount);
        let was_canceled =
            self.payment_history.get(&args.order).is_some_and(|payment_history| payment_history.was_canceled);
        let is_canceled = was_canceled || order.state == OrderState::Canceled;
        let is_closed = self.shows[&showtime].state == QueueState::Closed;
        let is_lost = !matches!(order.state, OrderState::PendingPayment | OrderState::Completed);
        let is_right = is_right && !(is_lost && adds_up && self.shortfall(args.order) > 0);
        let is_refunded = order.places.seats.is_empty() && order.places.areas.is_empty();
        let is_off = self.require_not_cancelled(showtime).is_err();
        let is_free = !is_refunded && !is_off && self.is_all_free(&order);
        let claimant = self.claimant_of(order.hold, order.ticket);
        let is_in_supply = order.user.is_counter_customer()
            || self.check_supply(showtime, claimant, &order.places, &Places::default()).is_ok();
        let has_room = self.is_within_buyer_limit(&order);
        let is_allowed = has_room && self.check_email_limit(showtime, &order.email, &order.places).is_ok();
        let is_allowed = is_allowed || order.user.is_counter_customer();
        let has_access_code = !self.has_used_up_shared_code(&order);
        let has_code = !self.has_used_up_code(&order);
        let fits_quotas = self.fits_quotas(&order);
        let is_allowed = is_allowed && has_access_code && is_in_supply;
        let has_ended = self.require_not_withheld(showtime, &order.places).is_err();
        let is_too_late = self.level >= 7 && has_ended && !self.has_used_pass(&order);
        let is_barred = self.is_payer_barred(&order, card)
            || is_lost && self.is_addressee_barred(showtime, order.user, &order.email);
        let cancels = is_barred && order.state == OrderState::PendingPayment;
        let expires = is_too_late && is_right && order.state == OrderState::PendingPayment && !cancels;
        let rebooks = is_lost && is_free && fits_quotas && has_code && is_allowed && !is_canceled && !is_closed;
        let completes =
            is_right && !is_too_late && !is_barred && (order.state == OrderState::PendingPayment || rebooks);
        if is_nothing && !completes {
            return Ok(Outcome::Ordered { order: Box::new(order) });
        }

        let payment = args.payment;
        let outcome = args.outcome;
        let amount = args.amount;
        if expires && outcome == PaymentOutcome::Succeeded {
            self.expire_order(args.order);
        }
        if cancels && outcome == PaymentOutcome::Succeeded {
            self.cancel(&CancelOrder { order: args.order, user: order.user }).unwrap();
        }
        self.end_payment(args.order, payment);
        self.apply_outcome(args.order, (payment, false), outcome, amount);
        self.unpark_refund(args.order);
        let stored = &mut self.orders[index];
        let reported = PaymentView { payment, outcome, amount, at: self.now, refund: false };
        store_payment(stored, &mut self.older_payments, slot, reported, self.bounds.payments_listed_max);
        if args.outcome == PaymentOutcome::Failed {
            self.emit_for(showtime, Event::PaymentFailed { order: args.order, payment, amount });
            return Ok(Outcome::Ordered { order: Box::new(self.orders[index].clone()) });
        }
        if amount.currency == stored.total.currency {
            stored.captured.amount += amount.amount;
            stored.refund_due.amount += amount.amount - if completes { stored.total.amount } else { 0 };
        } else if let Some(foreign) = stored.foreign.iter_mut().find(|f| f.captured.currency == amount.currency) {
            foreign.captured.amount += amount.amount;
        } else {
            stored.foreign.push(ForeignMoney { captured: amount, refunded: Money { amount: 0, ..amount } });
        }
        self.emit_for(showtime, Event::PaymentSucceeded { order: args.order, payment, amount });
        if completes {
            self.complete(index);
            card.into_iter().for_each(|card| self.store_card(&order, card));
            let surplus = Money { amount: (amount.amount - order.total.amount).max(0), ..amount };
            if let amount @ Money { amount: 1.., .. } = self.offset_shortfall(index, surplus) {
                let reason = "the amount is more than that of the order".into();
                self.emit_for(showtime, Event::RefundDue { order: args.order, amount, reason });
            }
            if amount != order.total {
                self.plan_refund(args.order, None);
            }
        } else {
            let stored = &mut self.orders[index];
            if !matches!(stored.state, OrderState::PendingPayment | OrderState::Completed) {
                stored.state = state_without_seats(stored, stored.state);
            }
            let reason = match () {
                _ if cancels => BUYER_EXCLUDED,
                _ if !is_right => "the amount is not that of the order",
                _ if expires => "the entry day has ended",
                _ if !is_lost => "the order was paid already",
                _ if is_refunded => "the order was refunded",
                _ if is_off => "the show is cancelled",
                _ if is_barred => BUYER_EXCLUDED,
                _ if is_canceled => "the order was cancelled",
                _ if is_closed => "the sale has closed",
                _ if is_too_late => "the entry day has ended",
                _ if !is_free => "the seats were gone",
                _ if !fits_quotas => "the ticket type has sold out",
                _ if !has_code => "the promo code has been used up",
                _ if !has_access_code => "the access code has been used up",
                _ if !is_in_supply => "the seats were gone",
                _ if !has_room => "the buyer has as many seats as the sale allows",
                _ => "the address has as many seats as the sale allows",
            };
            let amount = if adds_up && (expires || cancels || order.state != OrderState::PendingPayment) {
                self.offset_shortfall(index, amount)
            } else {
                amount
            };
            if amount.amount > 0 {
                self.emit_for(showtime, Event::RefundDue { order: args.order, amount, reason: reason.into() });
                if reason == BUYER_EXCLUDED {
                    self.note_barred_payment(&order, amount);
                }
            }
            self.plan_refund(args.order, None);
        }
        Ok(Outcome::Ordered { order: Box::new(self.orders[index].clone()) })
    }

    /// Every payment and refund of an order that succeeded, including those that bounced.
    pub(super) fn successes(&self, order: &OrderView) -> Vec<PaymentView> {
        let older = self.older_payments.iter().filter(|(of, _)| *of == order.order).map(|(_, payment)| payment);
        let named = order.payments.iter().filter(|payment| payment.outcome == PaymentOutcome::Succeeded);
        older.chain(named).cloned().collect()
    }

    /// Whether an order's released seats are all still available to it.
    fn is_all_free(&self, order: &OrderView) -> bool {
        let id = order.showtime;
        self.unavailable_seats(id, &order.places.seats, order.channel.as_ref()).is_empty()
            && order.places.areas.iter().all(|(area, count)| *count <= self.free_places(id, *area))
    }

    /// Whether the order's seats fit within the buyer's limit.
    fn is_within_buyer_limit(&self, order: &OrderView) -> bool {
        let mut buyers = [order.user].into_iter().chain(self.next_holder_of_code(order));
        buyers.all(|user| self.check_buyer_limit(order.showtime, user, count_places(&order.places), 0).is_ok())
    }

    /// Sells the seats of an order.
    fn complete(&mut self, index: usize) {
        let before = self.orders[index].clone();
        let id = before.order;
        let showtime = before.showtime;
        let user = before.user;
        let total = before.total;
        self.orders[index].state = OrderState::Completed;
        self.issue_receipt(id, total.amount, &self.live_line_ids(&before));
        self.emit_for(showtime, Event::SeatsPurchased { order: id, places: before.places.clone() });
        self.emit_for(showtime, Event::OrderCompleted { order: id, user, places: before.places.clone(), total });
        self.tell_recipients(&before, |transfer| Event::TransferredPassRestored { order: id, transfer });
        // A seat that is bought through its channel is unblocked.
        self.show_mut(showtime).unblock_seats(&before.places.seats);
        if let Some(number) = before.ticket {
            self.use_place(self.queue_of_hold(before.hold, showtime), number, before.user);
            // A late payment does not count towards a later session.
            let ticket = &mut self.show_mut(self.queue_of_hold(before.hold, showtime)).tickets[number.0 as usize - 1];
            ticket.has_bought |= matches!(ticket.at, ModelTicketState::Shopping(_));
        }
        if before.state == OrderState::PendingPayment {
            self.drop_order_hold(id);
        }
        self.end_admission(before.hold, showtime, before.ticket);
    }

    /// Called when a hold or order ends. Ends the ticket's admission if the buyer is still admitted, has made a
    /// purchase and has no holds left.
    pub(super) fn end_admission(&mut self, hold: HoldId, showtime: ShowtimeId, ticket: Option<TicketNumber>) {
        let Some(number) = ticket else { return };
        let id = self.queue_of_hold(hold, showtime);
        let has_lost_date = id != showtime && !self.counts_in_tour(showtime);
        let goes_on =
            has_lost_date || !self.holds_of_ticket(id, number).is_empty() || self.may_buy_another_date(id, number);
        let ticket = &mut self.show_mut(id).tickets[number.0 as usize - 1];
        if matches!(ticket.at, ModelTicketState::Shopping(_)) && ticket.has_bought && !goes_on {
            ticket.set_state(ModelTicketState::Done);
            self.emit_for(id, Event::AdmissionDone { ticket: number });
        }
    }
}
