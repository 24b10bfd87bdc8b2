//! Model of counter sales, voids, payouts and seat exchanges.

use super::holds::{add_places, check_change, removed_places, resolve_best_request, selected_places, subtract_places};
use super::money::{money_kept, store_payment};
use super::pricing::{ModelPrice, check_selection, set_total};
use super::show::ModelBlock;
use super::validation::{bounds, check_buyer, check_len, check_text_len};
use super::{Model, count_places};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

const MINUTE: u64 = 60_000;

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelCounter {
    /// All entries of the group, oldest first.
    pub(crate) entries: Vec<CounterEntry>,
    /// The reasons for complimentary tickets.
    pub(super) reasons: BTreeMap<OrderId, String>,
    /// The blocks that each sale lifted.
    lifted: BTreeMap<OrderId, Vec<BlockView>>,
}

fn check_customer(customer: UserId) -> Result<(), Refusal> {
    let is_valid = customer.0.to_be_bytes().starts_with(b"counter:");
    if is_valid { Ok(()) } else { Err(bounds("customer", "it is not the id of a counter customer")) }
}

fn at_capacity(what: &str) -> Refusal {
    Refusal::AtCapacity { what: format!("{what} of the order") }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_counter(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::HoldAtCounter(args) => self.hold_at_counter(args),
            ShardCommand::SellAtCounter(args) => self.sell_at_counter(args),
            ShardCommand::VoidSale(args) => self.void_sale(args),
            ShardCommand::ExchangeSeats(args) => self.exchange_seats(args),
            ShardCommand::RefundAtCounter(args) => {
                // This works on a copy, so that a refusal may come at any point.
                let mut after = self.clone();
                after.refund_at_counter(args).inspect(|_| *self = after)
            }
            _ => return Ok(None),
        };
        result.map(Some)
    }

    fn entries_of(&self, order: OrderId) -> Vec<CounterEntry> {
        self.counter.entries.iter().filter(|it| it.order == order).cloned().collect()
    }

    pub(super) fn is_voided(&self, order: OrderId) -> bool {
        self.counter.entries.iter().any(|it| it.order == order && it.kind == CounterEntryKind::Void && it.tickets < 0)
    }

    /// An entry without money or tickets.
    fn blank_entry(&self, order: OrderId, kind: CounterEntryKind, clerk: UserId, payment: PaymentId) -> CounterEntry {
        let OrderView { showtime, total, .. } = self.orders[self.order_index(order).unwrap()];
        let method = CounterMethod::NoPayment;
        let amount = Money::zero(total.currency);
        CounterEntry { at: self.now, clerk, order, showtime, kind, method, amount, tickets: 0, payment }
    }

    fn hold_at_counter(&mut self, args: &HoldAtCounter) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        let user = args.customer;
        check_customer(user)?;
        check_change(&args.add, &args.remove)?;
        args.channel.iter().try_for_each(|channel| check_len("channel", channel, 1, 100))?;
        let show = self.seated_show(id)?;
        let open = self.holds.iter().find(|(_, it)| (it.showtime, it.user, it.order) == (id, user, None));
        let (open, before) = open.map_or((None, Places::default()), |(&hold, it)| (Some(hold), it.places.clone()));
        let mut added = args.add.as_ref().map_or(Ok(Places::default()), |choice| selected_places(show, choice))?;
        let removed = removed_places(&before, &args.remove)?;
        let kept = subtract_places(&before, &removed);
        if args.add.is_none() && count_places(&kept) == 0 {
            return Err(bounds("remove", "nothing would be left: release the hold instead"));
        }
        self.require_not_cancelled(id)?;
        if args.add.is_some() && self.jobs.replaced.contains(&id) {
            return Err(show.wrong_state());
        }
        let best = if let Some(SeatChoice::Best(best)) = &args.add { Some(best) } else { None };
        if count_places(&kept) + count_places(&added) + best.map_or(0, |best| best.quantity) > 100 {
            return Err(Refusal::TooManySeats { max: 100 });
        }
        let mut seats = self.unavailable_seats(id, &added.seats, None);
        seats.retain(|&seat| self.seat_state(id, seat) != SeatState::Blocked || self.is_removed(id, seat));
        if !seats.is_empty() {
            return Err(Refusal::SeatsUnavailable { seats });
        }
        if let Some(best) = best {
            let found = self.best(id, &resolve_best_request(show, best)?, args.channel.as_ref());
            let is_free = |seats: &Vec<SeatId>| self.unavailable_seats(id, seats, args.channel.as_ref()).is_empty();
            added.seats = found.filter(is_free).ok_or(Refusal::NoSeatsFit)?.into();
        }
        for &(area, quantity) in &added.areas {
            if quantity > self.free_places(id, area) {
                return Err(Refusal::AreaFull { available: self.free_places(id, area) });
            }
        }
        self.require_not_withheld(id, &added)?;
        let Some(hold) = open else {
            let hold = self.create_hold_until(id, user, None, added, self.now + Millis(15 * MINUTE));
            self.holds.get_mut(&hold).unwrap().channel.clone_from(&args.channel);
            return Ok(Outcome::Held { hold: Box::new(self.hold_view(hold)) });
        };
        if self.entries.iter().any(|entry| entry.hold == Some(hold)) {
            return Err(Refusal::HoldIsOffer);
        }
        self.holds.get_mut(&hold).unwrap().places = add_places(&kept, &added);
        self.resume_entries_skipped_for(hold);
        self.emit_for(id, Event::HoldChanged { hold, user, added, removed: removed.clone() });
        self.emit_reblocked(id, &removed);
        Ok(Outcome::Held { hold: Box::new(self.hold_view(hold)) })
    }

    fn sell_at_counter(&mut self, args: &SellAtCounter) -> Result<Outcome, Refusal> {
        check_customer(args.customer)?;
        check_selection(&args.selection)?;
        args.name.iter().try_for_each(|name| check_buyer(name))?;
        let method = match &args.payment {
            CounterPayment::Now(tender) => CounterMethod::Tender(*tender),
            CounterPayment::Invoice { pay_by } if (1..=90 * 24 * 60 * MINUTE).contains(&(*pay_by - self.now).0) => {
                CounterMethod::Invoice
            }
            CounterPayment::Invoice { .. } => return Err(bounds("payBy", "it is not within the next 90 days")),
            CounterPayment::Complimentary { reason } => {
                check_text_len("reason", reason, 1, 200)?;
                CounterMethod::Complimentary
            }
        };
        let email = args.email.clone().unwrap_or(ERASED_ADDRESS.into());
        let placed = PlaceOrder { hold: args.hold, user: args.customer, email };
        let hold = self.check_order(&placed)?;
        let mut quote = self.quote(args.hold, &args.selection, true)?;
        self.check_quotas(hold.showtime, &quote, &[])?;
        if quote.total != args.expected_total {
            return Err(PricingRefusal::AmountChanged(quote.total).into());
        }
        if method == CounterMethod::Complimentary {
            set_total(&mut quote, 0);
            quote.uses_promo = false;
        }
        let order = self.order_as_quoted(&placed, &quote, &args.name)?;
        let amount = quote.total;
        let payment = args.payment_id;
        let mut lifted = self.block_views(hold.showtime);
        lifted.iter_mut().for_each(|block| block.seats.retain(|seat| hold.places.seats.contains(seat)));
        lifted.retain(|block| !block.seats.is_empty());
        lifted.sort_by_key(|block| block.seats[0]);
        self.counter.lifted.insert(order, lifted);
        if let (&CounterPayment::Invoice { pay_by }, 1..) = (&args.payment, amount.amount) {
            self.move_transfer_deadline(self.orders.len() - 1, pay_by);
            self.payment_history.entry(order).or_default().awaits_transfer = true;
            self.emit_for(hold.showtime, Event::TransferAwaited { order, hold: args.hold, pay_by });
        } else {
            self.pay(&RecordPayment { order, payment, outcome: PaymentOutcome::Succeeded, amount }, false).unwrap();
        }
        match &args.payment {
            CounterPayment::Now(tender) if amount.amount > 0 => {
                self.store_counter_payment(order, payment, amount, *tender)
            }
            CounterPayment::Complimentary { reason } => _ = self.counter.reasons.insert(order, reason.clone()),
            _ => {}
        }
        let blank = self.blank_entry(order, CounterEntryKind::Sale, args.clerk, payment);
        self.counter.entries.push(CounterEntry { method, amount, tickets: quote.lines.len() as i32, ..blank });
        Ok(self.ordered(order))
    }

    pub(super) fn pay_at_counter(
        &mut self,
        id: OrderId,
        clerk: UserId,
        (payment, tender, amount): (PaymentId, Tender, Money),
    ) -> Result<Outcome, Refusal> {
        let order = self.orders[self.order_index(id)?].clone();
        if self.outstanding(&order).amount == 0 {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        if self.outstanding(&order) != amount {
            return Err(PricingRefusal::AmountChanged(self.outstanding(&order)).into());
        }
        if order.state == OrderState::PendingPayment {
            self.require_not_withheld(order.showtime, &order.places)?;
        }
        let refund = self.submitted_refund(id).map(|it| (it.id, it.begun_at));
        if let Some((payment, begun_at)) = self.pending_payments.get(&id).copied().or(refund) {
            return Err(Refusal::PaymentInProgress { payment, begun_at });
        }
        self.check_new_transaction(&order, payment, false)?;
        self.pay(&RecordPayment { order: id, payment, outcome: PaymentOutcome::Succeeded, amount }, true)?;
        self.store_counter_payment(id, payment, amount, tender);
        let blank = self.blank_entry(id, CounterEntryKind::Sale, clerk, payment);
        self.counter.entries.push(CounterEntry { method: CounterMethod::Tender(tender), amount, ..blank });
        Ok(self.ordered(id))
    }

    fn store_counter_payment(&mut self, order: OrderId, id: PaymentId, amount: Money, tender: Tender) {
        let taken = Transaction::new(id, TransactionKind::Payment, tender.payment_method(), amount, self.now);
        self.store(order, Transaction { state: TransactionState::Done, moved_at: Some(self.now), ..taken }).unwrap();
    }

    fn pay_out(
        &mut self,
        order: OrderId,
        refund: PaymentId,
        amount: Money,
        by: Tender,
        memo: &str,
    ) -> Result<Outcome, Refusal> {
        let payment_method = by.payment_method().to_owned();
        let memo = memo.to_owned();
        self.record_own_refund(&RecordOwnRefund { order, refund, amount, payment_method, memo, at: self.now })
    }

    /// Checks that money can change hands under this id.
    fn check_new_transaction(&self, order: &OrderView, id: PaymentId, is_refund: bool) -> Result<(), Refusal> {
        if is_refund {
            self.check_no_provider_refund(order.order)?;
        }
        if self.pending_payments.get(&order.order).is_some_and(|it| it.0 == id)
            || self.entries_of(order.order).iter().any(|it| it.payment == id)
            || self.is_recorded(order.order, id)
            || self.find(order.order, id).is_some()
        {
            return Err(Refusal::PaymentIdReused);
        }
        if self.successes(order).iter().filter(|it| it.refund == is_refund).count() as u64 == self.bounds.successes_max
        {
            return Err(at_capacity(if is_refund { "refunds" } else { "payments" }));
        }
        let mut lasting = self.transactions(order.order);
        lasting.retain(|it| {
            it.moved_at.is_some() || !matches!(it.state, TransactionState::Failed | TransactionState::Ended)
        });
        if lasting.len() == self.bounds.transactions_max { Err(at_capacity("transactions")) } else { Ok(()) }
    }

    fn refund_at_counter(&mut self, args: &RefundAtCounter) -> Result<Outcome, Refusal> {
        let outcome = self.pay_out(args.order, args.refund_id, args.amount, args.tender, &args.memo)?;
        if !matches!(outcome, Outcome::PaymentKnown { .. }) {
            if self.entries_of(args.order).len() >= 100 {
                return Err(at_capacity("counter entries"));
            }
            let blank = self.blank_entry(args.order, CounterEntryKind::Refund, args.clerk, args.refund_id);
            let amount = Money { amount: -args.amount.amount, ..args.amount };
            self.counter.entries.push(CounterEntry { method: CounterMethod::Tender(args.tender), amount, ..blank });
        }
        Ok(outcome)
    }

    pub(super) fn reverse_payout(&mut self, order: OrderId, refund: PaymentId) {
        let is_payout = |it: &CounterEntry| {
            it.payment == refund && matches!(it.method, CounterMethod::Tender(_)) && it.amount.amount < 0
        };
        if let Some(it) = self.entries_of(order).into_iter().find(is_payout) {
            let kind = CounterEntryKind::Reversal;
            let amount = Money { amount: -it.amount.amount, ..it.amount };
            self.counter.entries.push(CounterEntry { at: self.now, kind, amount, tickets: 0, ..it });
        }
    }

    /// `None` unless the order's last entry is the payment of a reservation.
    fn voidable_payment(&self, order: &OrderView) -> Option<Result<CounterEntry, Refusal>> {
        let paid = self.entries_of(order.order).pop()?;
        if paid.kind != CounterEntryKind::Sale || paid.tickets != 0 {
            return None;
        }
        let check = || {
            if order.state == OrderState::Completed {
                self.live_line_ids(order).iter().try_for_each(|&it| self.check_unused(order, it))?;
            }
            if (self.now - paid.at).0 >= 30 * MINUTE {
                return Err(CounterRefusal::VoidPeriodOver.into());
            }
            let last = order.payments.last().map(|it| it.payment);
            if last != Some(paid.payment) || order.refund_due.amount != 0 || !order.foreign.is_empty() {
                return Err(CounterRefusal::OrderChanged.into());
            }
            if self.entries_of(order.order).len() >= 100 { Err(at_capacity("counter entries")) } else { Ok(()) }
        };
        Some(check().map(|()| paid))
    }

    /// The entry of a sale that can be voided.
    fn voidable_sale(&self, order: &OrderView) -> Result<CounterEntry, Refusal> {
        match order.state {
            OrderState::PendingPayment => {}
            OrderState::Completed => {
                self.live_line_ids(order).iter().try_for_each(|&it| self.check_unused(order, it))?
            }
            state => return Err(Refusal::WrongOrderState { state }),
        }
        let entries = self.entries_of(order.order);
        let sale = entries
            .iter()
            .find(|it| it.kind == CounterEntryKind::Sale && it.tickets > 0)
            .ok_or(CounterRefusal::NotCounterSale)?;
        if (self.now - sale.at).0 >= 30 * MINUTE {
            return Err(CounterRefusal::VoidPeriodOver.into());
        }
        let taken = if sale.method == CounterMethod::Invoice { 0 } else { sale.amount.amount };
        let is_unchanged = entries.len() == 1
            && (order.captured.amount, money_kept(order)) == (taken, taken)
            && order.foreign.is_empty()
            && self.live_line_ids(order).len() == self.line_ids(order).len();
        if is_unchanged { Ok(sale.clone()) } else { Err(CounterRefusal::OrderChanged.into()) }
    }

    fn void_sale(&mut self, &VoidSale { order: id, clerk, refund_id: payment }: &VoidSale) -> Result<Outcome, Refusal> {
        let order = self.orders[self.order_index(id)?].clone();
        if self.is_voided(id) || self.entries_of(id).pop().is_some_and(|it| it.kind == CounterEntryKind::Void) {
            return Ok(self.ordered(id));
        }
        if let Some(paid) = self.voidable_payment(&order).transpose()? {
            let reversal = ReverseEntry { order: id, id: paid.payment, memo: String::new(), pay_by: order.pay_by };
            self.reverse_transaction(&reversal, true)?;
            let amount = Money { amount: -paid.amount.amount, ..paid.amount };
            self.counter.entries.push(CounterEntry {
                at: self.now,
                clerk,
                kind: CounterEntryKind::Void,
                amount,
                ..paid
            });
            return Ok(self.ordered(id));
        }
        let sale = self.voidable_sale(&order)?;
        let tender =
            if let (CounterMethod::Tender(by), 1..) = (sale.method, sale.amount.amount) { Some(by) } else { None };
        tender.iter().try_for_each(|_| self.check_new_transaction(&order, payment, true))?;
        if order.state == OrderState::PendingPayment {
            self.cancel(&CancelOrder { order: id, user: order.user }).unwrap();
        } else {
            let places = (order.places.clone(), Places::default());
            self.refund_places(id, places, &OrderPart::Whole, false, "the sale was voided").unwrap();
            for BlockView { reason, channel, seats } in self.counter.lifted[&id].clone() {
                self.emit_for(order.showtime, Event::SeatsBlocked { seats: seats.clone(), reason: reason.clone() });
                self.show_mut(order.showtime).blocks.push(ModelBlock { seats, channel, reason });
            }
        }
        if let Some(tender) = tender {
            self.pay_out(id, payment, sale.amount, tender, "").unwrap();
        }
        let amount = Money { amount: -sale.amount.amount, ..sale.amount };
        self.counter.entries.push(CounterEntry {
            at: self.now,
            clerk,
            kind: CounterEntryKind::Void,
            amount,
            tickets: -sale.tickets,
            payment,
            ..sale
        });
        self.emit_for(order.showtime, Event::SaleVoided { order: id });
        Ok(self.ordered(id))
    }

    pub(crate) fn quote_exchange(&self, args: &Exchange) -> Result<ExchangeQuote, Refusal> {
        self.price_exchange(args).map(|(quote, _)| quote)
    }

    /// Also returns the new lines as they would cost without any waiver.
    fn price_exchange(&self, args: &Exchange) -> Result<(ExchangeQuote, Vec<QuotedLine>), Refusal> {
        let selection = TicketSelection { types: args.types.clone(), promo_code: None };
        check_customer(args.customer)?;
        check_selection(&selection)?;
        if !(1..=100).contains(&args.line_ids.len()) {
            return Err(bounds("spots", format!("{} is not between 1 and 100", args.line_ids.len())));
        }
        let hold = self.hold_of(args.hold, args.customer)?;
        let order = self.orders.iter().find(|it| (it.order, it.showtime) == (args.order, hold.showtime));
        let order = order.ok_or(Refusal::NoSuchOrder)?;
        self.require_not_cancelled(order.showtime)?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        self.require_not_withheld(order.showtime, &hold.places)?;
        let mut selection = selection;
        let replaced = self
            .lines(order)
            .into_iter()
            .filter(|it| args.line_ids.contains(&it.line_id) && it.state != LineState::Void);
        self.keep_types(args.hold, &mut selection, &Vec::from_iter(replaced));
        let mut new = self.quote(args.hold, &selection, true)?;
        if order.state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        args.line_ids
            .iter()
            .collect::<BTreeSet<_>>()
            .into_iter()
            .try_for_each(|&line_id| self.check_unused(order, line_id))?;
        let (old, others): (Vec<_>, Vec<_>) =
            self.lines(order).into_iter().partition(|it| args.line_ids.contains(&it.line_id));
        if old.iter().any(|it| it.state == LineState::RefundedButKept) {
            return Err(CounterRefusal::TicketRefunded.into());
        }
        if others
            .iter()
            .any(|it| !it.is_exchanged && it.line_id.as_seat().is_some_and(|seat| hold.places.seats.contains(&seat)))
        {
            return Err(CounterRefusal::SeatRefundedBefore.into());
        }
        self.check_quotas(order.showtime, &new, &old)?;
        self.reprice(order, &old, &others, &mut new);
        let unwaived = new.lines.clone();
        let carried = self.total_after_waivers(order.order, &old, new.total.amount);
        if carried != new.total.amount {
            set_total(&mut new, carried);
        }
        let total = new.total.amount;
        let old = Money { amount: old.iter().map(|it| it.price.amount).sum(), ..order.total };
        let difference = Money { amount: (total - old.amount).max(-money_kept(order)), ..old };
        Ok((ExchangeQuote { new, old, difference }, unwaived))
    }

    fn exchange_seats(&mut self, args: &ExchangeSeats) -> Result<Outcome, Refusal> {
        let (ExchangeQuote { mut new, old, mut difference }, unwaived) = self.price_exchange(&args.exchange)?;
        if difference != args.expected_difference {
            return Err(PricingRefusal::AmountChanged(difference).into());
        }
        let id = args.exchange.order;
        let payment = args.payment_id;
        let index = self.order_index(args.exchange.order)?;
        let order = self.orders[index].clone();
        let mut entry = self.blank_entry(id, CounterEntryKind::Exchange, args.clerk, payment);
        let shares: Vec<i64> = unwaived.iter().map(|it| it.discount).collect();
        match args.settlement {
            Settlement::Refund if difference.amount > 0 => return Err(CounterRefusal::DifferenceUnpaid.into()),
            Settlement::Now(tender) if difference.amount != 0 => {
                self.check_new_transaction(&order, payment, difference.amount < 0)?;
                entry.method = CounterMethod::Tender(tender);
                entry.amount = difference;
            }
            Settlement::Waive => {
                set_total(&mut new, old.amount);
                difference.amount = 0;
            }
            Settlement::Refund | Settlement::Now(_) => {}
        }
        if -entry.amount.amount > 10_i64.pow(15) || order.captured.amount + difference.amount > 10_i64.pow(17) {
            return Err(at_capacity("amounts"));
        }
        if self.line_ids(&order).len() + new.lines.len() > 1_000 {
            return Err(at_capacity("lines"));
        }
        if self.entries_of(id).len() >= 100 {
            return Err(at_capacity("counter entries"));
        }

        let voided: BTreeSet<LineId> = args.exchange.line_ids.iter().copied().collect();
        let tickets: Vec<_> = voided.iter().map(|&it| (it, self.line(&order, it).unwrap().price.amount)).collect();
        let credited = old.amount.min(money_kept(&order));
        let documented = self.issue_credit_note(id, credited, &tickets);
        self.release_hold(args.exchange.hold);
        let added = self.swap_lines(index, &voided, &new);
        let showtime = order.showtime;
        let outcome = PaymentOutcome::Succeeded;
        if let (CounterMethod::Tender(tender), 1..) = (entry.method, difference.amount) {
            let paid = PaymentView { payment, outcome, amount: difference, at: self.now, refund: false };
            let stored = &mut self.orders[index];
            store_payment(
                stored,
                &mut self.older_payments,
                order.payments.len(),
                paid,
                self.bounds.payments_listed_max,
            );
            stored.captured.amount += difference.amount;
            self.store_counter_payment(id, payment, difference, tender);
            self.emit_for(showtime, Event::PaymentSucceeded { order: id, payment, amount: difference });
        } else if difference.amount < 0 {
            let amount = Money { amount: -difference.amount, ..difference };
            self.orders[index].refund_due.amount += amount.amount;
            self.emit_for(showtime, Event::RefundDue { order: id, amount, reason: "the seats were exchanged".into() });
            self.plan_refund(id, None);
            if let CounterMethod::Tender(tender) = entry.method {
                self.pay_out(id, payment, amount, tender, "").unwrap();
            }
        }
        self.books.unwaived_prices.extend(added.iter().zip(&unwaived).map(|(&it, line)| ((id, it), line.price)));
        self.books.promo_shares.extend(added.iter().map(|&it| (id, it)).zip(shares));
        self.books.sold_types.retain(|key, _| key.0 != id || !added.contains(&key.1));
        self.issue_receipt(id, (documented + difference.amount).max(0), &added);
        self.counter.entries.push(CounterEntry { tickets: added.len() as i32 - voided.len() as i32, ..entry });
        let voided = voided.into_iter().collect();
        self.emit_for(showtime, Event::SeatsExchanged { order: id, voided, added, difference });
        Ok(self.ordered(id))
    }

    /// Adds the quoted lines to an order and voids the old ones. Returns the new lines.
    fn swap_lines(&mut self, index: usize, voided: &BTreeSet<LineId>, new: &Quote) -> Vec<LineId> {
        let order = self.orders[index].clone();
        self.fix_prices(&order);
        let id = order.order;
        let mut added = Vec::new();
        let lines = self.pricing.lines.get_mut(&id).unwrap();
        for quoted in &new.lines {
            let unused =
                |area| (0..=u16::MAX).map(|number| LineId::standing(area, number)).find(|it| !lines.contains_key(it));
            let line_id = quoted.line_id.as_standing().and_then(|it| unused(it.0)).unwrap_or(quoted.line_id);
            let returns = lines.get(&line_id).map_or(0, |it| it.returns + 1);
            lines.insert(line_id, ModelPrice { returns, ..ModelPrice::of(quoted) });
            self.passes.void.remove(&(id, line_id));
            added.push(line_id);
        }
        voided.iter().for_each(|line_id| lines.get_mut(line_id).unwrap().is_exchanged = true);
        let places: Places = added.iter().copied().collect();
        let back: Places = voided.iter().copied().collect();
        self.refunded.entry(id).or_default().seats.retain(|seat| !places.seats.contains(seat));
        self.orders[index].places = subtract_places(&add_places(&order.places, &places), &back);
        self.show_mut(order.showtime).unblock_seats(&places.seats);
        self.emit_for(order.showtime, Event::SeatsPurchased { order: id, places });
        self.passes.named = Some(voided.clone());
        self.note_refunded_places(id, &back);
        self.emit_for(
            order.showtime,
            Event::SeatsReleased { places: back.clone(), reason: "the seats were exchanged".into() },
        );
        self.block_occupied(order.order, &back);
        added
    }

    pub(super) fn counter_history(&self, order: &OrderView) -> CounterHistory {
        let voidable = self.voidable_payment(order).unwrap_or_else(|| self.voidable_sale(order));
        CounterHistory {
            entries: self.entries_of(order.order),
            reason: self.counter.reasons.get(&order.order).cloned().unwrap_or_default(),
            voidable_until: voidable.ok().map(|entry| entry.at + Millis(30 * MINUTE)),
        }
    }

    /// All matching entries, by time and then by order.
    pub(crate) fn find_counter_entries(&self, filter: &CounterFilter) -> Vec<CounterEntry> {
        let mut found = self.counter.entries.clone();
        found.retain(|it| self.shows[&it.showtime].created.organisation == filter.organisation);
        found.retain(|it| (filter.from..filter.until).contains(&it.at));
        found.sort_by_key(|it| (it.at, it.order));
        found
    }
}
