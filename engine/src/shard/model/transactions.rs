//! Model of provider transactions, status polling and bank transfers.

use super::Model;
use super::money::check_amount;
use super::show::ModelTicketState;
use super::validation::{bounds, check_len, check_text_len};
use crate::TransactionKind::{Dispute, OutsideRefund, Payment, Refund};
use crate::TransactionState::{Done, Ended, Failed, Open, Pending};
use crate::*;

const DAY: u64 = 86_400_000;

impl Model {
    /// Executes the command if this module handles it. It works on a copy, so that a refusal may come at any point.
    pub(super) fn execute_transactions(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let mut after = self.clone();
        let outcome = match command {
            ShardCommand::OpenPayment(args) => after.open_payment(args),
            ShardCommand::OpenRefund(args) => after.open_refund(args),
            ShardCommand::NoteTransaction(args) => after.note_transaction(args),
            ShardCommand::CompareAndSwapMemo(args) => after.swap_memo(args),
            ShardCommand::NoteWithdrawal(args) => after.note_withdrawal(args),
            ShardCommand::AcquirePollLease(args) => after.acquire_poll_lease(args),
            ShardCommand::OfferTransfer(args) => after.offer_transfer(args),
            ShardCommand::AwaitTransfer(args) => after.await_transfer(args, true),
            &ShardCommand::AwaitTransferUntil(AwaitTransferUntil { order, user, pay_by }) => {
                after.await_transfer(&AwaitTransfer { order, user, latest: pay_by }, false)
            }
            ShardCommand::SetTransferDeadline(args) => after.set_transfer_deadline(args),
            ShardCommand::ReverseEntry(args) => after.reverse_entry(args, false),
            ShardCommand::ParkRefund(args) => after.park_refund(args),
            ShardCommand::RecordTransfer(args) => after.record_transfer(args, true),
            ShardCommand::RecordOwnRefund(args) => after.record_own_refund(args),
            _ => return Ok(None),
        }?;
        *self = after;
        Ok(Some(outcome))
    }

    pub(crate) fn transactions(&self, order: OrderId) -> Vec<Transaction> {
        self.payment_history.get(&order).map(|payment_history| payment_history.transactions.clone()).unwrap_or_default()
    }

    pub(super) fn find(&self, order: OrderId, id: PaymentId) -> Option<Transaction> {
        self.transactions(order).into_iter().find(|transaction| transaction.id == id)
    }

    pub(super) fn require_transaction(&self, order: OrderId, id: PaymentId) -> Result<Transaction, Refusal> {
        self.order_index(order)?;
        self.find(order, id).ok_or_else(|| bounds("id", "the order has no such transaction"))
    }

    pub(super) fn is_recorded(&self, order: OrderId, id: PaymentId) -> bool {
        let older = self.older_payments.iter().filter(|(of, _)| *of == order).map(|(_, payment)| payment);
        self.orders[self.order_index(order).unwrap()].payments.iter().chain(older).any(|known| known.payment == id)
    }

    pub(super) fn store(&mut self, order: OrderId, mut transaction: Transaction) -> Result<Outcome, Refusal> {
        if ![Open, Pending].contains(&transaction.state) {
            transaction.url.clear();
        }
        let all = &mut self.payment_history.entry(order).or_default().transactions;
        match all.iter().position(|known| known.id == transaction.id) {
            Some(at) => all[at] = transaction.clone(),
            None => {
                if all.len() == self.bounds.transactions_max {
                    let spent = all.iter().position(|it| [Failed, Ended].contains(&it.state) && it.moved_at.is_none());
                    all.remove(spent.ok_or(Refusal::AtCapacity { what: "transactions of the order".into() })?);
                }
                all.push(transaction.clone());
            }
        }
        Ok(Outcome::Transacted { transaction: Box::new(transaction) })
    }

    /// Ends the transaction of an abandoned payment. Returns whether abandoning it is allowed.
    pub(super) fn try_abandon_payment(&mut self, order: OrderId, id: PaymentId) -> bool {
        match self.find(order, id).filter(|known| known.kind == Payment && known.is_under_way()) {
            Some(known) if !known.reference.is_empty() => false,
            Some(known) => self.store(order, Transaction { state: Ended, ..known }).is_ok(),
            None => true,
        }
    }

    /// Applies the recorded outcome to a transaction.
    pub(super) fn apply_outcome(
        &mut self,
        order: OrderId,
        of: (PaymentId, bool),
        outcome: PaymentOutcome,
        amount: Money,
    ) {
        let kind = if of.1 { Refund } else { Payment };
        let Some(mut known) = self.find(order, of.0).filter(|known| known.kind == kind) else { return };
        if outcome == PaymentOutcome::Succeeded {
            known.state = Done;
            known.amount = amount;
            known.moved_at = Some(self.now);
        } else {
            known.state = Failed;
            known.returned_at = known.moved_at.map(|_| self.now);
        }
        self.store(order, known).unwrap();
    }

    fn open_payment(&mut self, args: &OpenPayment) -> Result<Outcome, Refusal> {
        check_len("way", &args.payment_method, 1, 40)?;
        let order = args.order;
        let user = args.user;
        let payment = args.payment;
        let OrderView { total, user: owner, .. } = self.orders[self.order_index(order)?];
        let known = self.find(order, payment);
        let found = if owner == user && !self.is_recorded(order, payment) { known.clone() } else { None };
        match found {
            Some(known) if known.kind != Payment => return Err(Refusal::PaymentIdReused),
            Some(known) if !known.is_under_way() && !known.reference.is_empty() => return self.store(order, known),
            _ => {}
        }
        match self.begin_payment(&BeginPayment { order, user, payment })? {
            Outcome::Done => {
                let fresh = Transaction::new(payment, Payment, &args.payment_method, total, self.now);
                self.store(order, known.filter(Transaction::is_under_way).unwrap_or(fresh))
            }
            recorded => Ok(recorded),
        }
    }

    fn open_refund(&mut self, args: &OpenRefund) -> Result<Outcome, Refusal> {
        check_len("way", &args.payment_method, 1, 40)?;
        check_amount(args.amount, 1)?;
        self.order_index(args.order)?;
        if let Some(known) = self.find(args.order, args.refund) {
            return if known.kind == Refund { self.store(args.order, known) } else { Err(Refusal::PaymentIdReused) };
        }
        let due = match self.due_refunds.get(&args.order) {
            Some(due) if (due.refund, due.amount.currency) == (args.refund, args.amount.currency) => due.amount.amount,
            _ => 0,
        };
        if due < args.amount.amount {
            return Err(Refusal::MoreThanDue { due });
        }
        let fresh = Transaction::new(args.refund, Refund, &args.payment_method, args.amount, self.now);
        self.store(args.order, Transaction { of: args.of, ..fresh })
    }

    /// Returns `Some(true)` for a refund that needs polling, `Some(false)` for such a payment, and otherwise `None`.
    fn needs_polling(&self, order: OrderId, id: PaymentId) -> Option<bool> {
        let payment = self.pending_payments.get(&order).filter(|begun| begun.0 == id).map(|_| false);
        payment.or(self.due_refunds.get(&order).filter(|due| due.refund == id).map(|_| true))
    }

    fn note_transaction(&mut self, args: &NoteTransaction) -> Result<Outcome, Refusal> {
        check_len("reference", &args.reference, 0, 255)?;
        check_len("charge", &args.charge, 0, 255)?;
        check_len("url", &args.url, 0, 2_000)?;
        if [Some(Done), Some(Failed)].contains(&args.state) {
            return Err(bounds("state", "an outcome is recorded, not noted"));
        }
        let mut known = self.require_transaction(args.order, args.id)?;
        let is_refund = known.kind == Refund;
        let is_live = [Payment, Refund].contains(&known.kind)
            && known.is_under_way()
            && self.needs_polling(args.order, args.id) == Some(is_refund);
        if is_live && known.reference.is_empty() {
            known.reference.clone_from(&args.reference);
        }
        if known.reference != args.reference {
            return self.store(args.order, known);
        }
        known.charge = if known.charge.is_empty() { args.charge.clone() } else { known.charge };
        known.url = if known.url.is_empty() { args.url.clone() } else { known.url };
        if is_live {
            self.next_polls.extend(args.poll_at.map(|at| ((args.order, is_refund), at)));
            match args.state {
                Some(Ended) if !is_refund || known.reference.is_empty() => {
                    known.state = Ended;
                    self.end_payment(args.order, args.id);
                }
                Some(Ended) | None => {}
                Some(state) => known.state = state,
            }
        }
        self.store(args.order, known)
    }

    fn swap_memo(&mut self, args: &CompareAndSwapMemo) -> Result<Outcome, Refusal> {
        check_text_len("memo", &args.to, 0, 200)?;
        let known = self.require_transaction(args.order, args.id)?;
        let memo = if known.memo == args.from { args.to.clone() } else { known.memo.clone() };
        self.store(args.order, Transaction { memo, ..known })
    }

    fn note_withdrawal(&mut self, args: &NoteWithdrawal) -> Result<Outcome, Refusal> {
        check_len("reference", &args.reference, 1, 255)?;
        check_amount(args.amount, 1)?;
        let rank = |state| [Pending, Done, Ended].iter().position(|other| *other == state);
        if ![Dispute, OutsideRefund].contains(&args.kind) || rank(args.state).is_none() {
            return Err(bounds("kind", "it is no withdrawal"));
        }
        let mut fresh = Transaction::new(
            args.id,
            args.kind,
            &self.require_transaction(args.order, args.of)?.payment_method,
            args.amount,
            self.now,
        );
        fresh.of = Some(args.of);
        fresh.moved_at = Some(self.now);
        fresh.reference = args.reference.clone();
        let mut known = self.find(args.order, args.id).unwrap_or(fresh);
        if known.kind != args.kind {
            return Err(Refusal::PaymentIdReused);
        }
        if rank(args.state) > rank(known.state) {
            known.state = args.state;
            known.returned_at = (args.state == Ended).then_some(self.now);
            self.unpark_refund(args.order);
            let NoteWithdrawal { order, id, kind, state, .. } = *args;
            let showtime = self.orders[self.order_index(order)?].showtime;
            self.emit_for(showtime, Event::WithdrawalNoted { order, id, kind, state, amount: known.amount });
        }
        self.store(args.order, known)
    }

    fn acquire_poll_lease(&mut self, args: &AcquirePollLease) -> Result<Outcome, Refusal> {
        self.order_index(args.order)?;
        let is_refund = self.needs_polling(args.order, args.id).ok_or(Refusal::InUse)?;
        let before = self.next_polls.insert((args.order, is_refund), args.until);
        if before > Some(self.now) { Err(Refusal::InUse) } else { Ok(Outcome::Done) }
    }

    fn park_refund(&mut self, args: &ParkRefund) -> Result<Outcome, Refusal> {
        let view = self.money_view(&self.orders[self.order_index(args.order)?]);
        self.next_polls.insert((args.order, true), Timestamp(u64::MAX));
        if view.refund.is_some() && view.fingerprint() == args.seen { Ok(Outcome::Done) } else { Err(Refusal::InUse) }
    }

    pub(super) fn unpark_refund(&mut self, order: OrderId) {
        let is_parked = self.next_polls.get(&(order, true)) == Some(&Timestamp(u64::MAX));
        if is_parked || self.submitted_refund(order).is_none() {
            self.next_polls.remove(&(order, true));
        }
    }

    fn set_transfer_deadline(&mut self, args: &SetTransferDeadline) -> Result<Outcome, Refusal> {
        let index = self.order_index(args.order)?;
        let pay_by = args.pay_by.max(self.now);
        let OrderView { order, showtime, state, hold, pay_by: before, .. } = self.orders[index];
        if state != OrderState::PendingPayment || !self.payment_history.entry(order).or_default().awaits_transfer {
            return Err(Refusal::WrongOrderState { state });
        }
        if pay_by != before {
            self.move_transfer_deadline(index, pay_by);
            self.emit_for(showtime, Event::TransferDeadlineChanged { order, hold, pay_by });
        }
        Ok(Outcome::Ordered { order: Box::new(self.orders[index].clone()) })
    }

    pub(super) fn move_transfer_deadline(&mut self, index: usize, pay_by: Timestamp) {
        let OrderView { order, hold, .. } = self.orders[index];
        self.orders[index].pay_by = pay_by;
        self.holds.get_mut(&hold).unwrap().expires_at = pay_by;
        self.reminders.remove(&order);
        let left = pay_by.0 - self.now.0;
        if left >= DAY {
            self.reminders.insert(order, Timestamp(pay_by.0 - left.min(4 * DAY) / 2));
        }
    }

    pub(super) fn remind_of_transfer(&mut self, id: OrderId) {
        self.reminders.remove(&id);
        let OrderView { showtime, state, pay_by, .. } = self.orders[self.order_index(id).unwrap()];
        if state == OrderState::PendingPayment && self.now < pay_by {
            self.emit_for(showtime, Event::TransferReminderDue { order: id, pay_by });
        }
    }

    fn offer_transfer(&mut self, args: &OfferTransfer) -> Result<Outcome, Refusal> {
        if let Some(TransferTerms { days: days @ (0 | 91..), .. }) = args.terms {
            return Err(bounds("days", format!("{days} is not between 1 and 90")));
        }
        self.show(args.showtime)?;
        if self.transfers.remove(&args.showtime) != args.terms {
            self.emit_for(args.showtime, Event::TransferOffered { terms: args.terms });
        }
        self.transfers.extend(args.terms.map(|terms| (args.showtime, terms)));
        Ok(Outcome::Done)
    }

    fn await_transfer(&mut self, args: &AwaitTransfer, counts_days: bool) -> Result<Outcome, Refusal> {
        let index = self.order_index(args.order)?;
        let OrderView { user, showtime, state, hold, ticket, pay_by, .. } = self.orders[index];
        if user != args.user {
            return Err(Refusal::NoSuchOrder);
        }
        let waits = std::mem::replace(&mut self.payment_history.entry(args.order).or_default().awaits_transfer, true);
        if !waits || state != OrderState::PendingPayment {
            let last_day = |days: u32| if counts_days { self.now.0 + u64::from(days) * DAY } else { u64::MAX };
            let end = |terms: &TransferTerms| last_day(terms.days).min(terms.until.0);
            let end = Timestamp(self.transfers.get(&showtime).map_or(0, end)).min(args.latest);
            if end <= self.now {
                return Err(bounds("method", "this sale takes no transfers now"));
            }
            if state != OrderState::PendingPayment {
                return Err(Refusal::WrongOrderState { state });
            }
            if let Some(&(payment, begun_at)) = self.pending_payments.get(&args.order) {
                return Err(Refusal::PaymentInProgress { payment, begun_at });
            }
            let pay_by = pay_by.max(end);
            self.move_transfer_deadline(index, pay_by);
            self.emit_for(showtime, Event::TransferAwaited { order: args.order, hold, pay_by });
            if let Some(number) = ticket {
                let queue = self.queue_of_hold(hold, showtime);
                let chooses = self.holds_of_ticket(queue, number).iter().any(|(_, it)| it.order.is_none());
                let goes_on = self.may_buy_another_date(queue, number);
                let ticket = &mut self.show_mut(queue).tickets[number.0 as usize - 1];
                let is_shopping = matches!(ticket.at, ModelTicketState::Shopping(_));
                ticket.has_bought |= is_shopping && goes_on;
                if is_shopping && !chooses && !goes_on {
                    ticket.set_state(ModelTicketState::Done);
                    self.emit_for(queue, Event::AdmissionDone { ticket: number });
                }
            }
        }
        Ok(Outcome::Ordered { order: Box::new(self.orders[index].clone()) })
    }

    /// The planned refund, if it was submitted to a provider.
    pub(super) fn submitted_refund(&self, order: OrderId) -> Option<Transaction> {
        self.find(order, self.due_refunds.get(&order)?.refund).filter(Transaction::is_under_way)
    }

    pub(super) fn record_transfer(&mut self, args: &RecordTransfer, may_pair: bool) -> Result<Outcome, Refusal> {
        check_amount(args.amount, 1)?;
        check_len("line", &args.line, 0, 255)?;
        check_text_len("memo", &args.memo, 0, 200)?;
        let RecordTransfer { order, payment, amount, .. } = *args;
        let before = Box::new(self.orders[self.order_index(order)?].clone());
        let mut transfers = self.transactions(order);
        transfers.retain(|it| it.kind == Payment && it.payment_method == "transfer");
        let by_hand = args.line.is_empty();
        let has_line = |it: &Transaction| !by_hand && it.reference == args.line && !it.is_reversed();
        if let Some(it) = transfers.iter().find(|it| it.id == payment || has_line(it)) {
            return Ok(Outcome::PaymentKnown { payment: it.id, order: before });
        }
        if by_hand && before.state == OrderState::Completed && self.shortfall(order) == 0 {
            return Err(Refusal::WrongOrderState { state: before.state });
        }
        let is_used = self.is_recorded(order, payment) || self.find(order, payment).is_some();
        if is_used || self.needs_polling(order, payment) == Some(false) {
            return Err(Refusal::PaymentIdReused);
        }
        let confirmed = transfers.into_iter().find(|it| (it.state, &*it.reference, it.amount) == (Done, "", amount));
        if let Some(it) = confirmed
            && !by_hand
            && may_pair
        {
            self.store(order, Transaction { reference: args.line.clone(), ..it.clone() })?;
            return Ok(Outcome::PaymentKnown { payment: it.id, order: before });
        }
        let mut booked = Transaction::new(payment, Payment, "transfer", amount, self.now);
        booked.state = Done;
        booked.moved_at = Some(args.at.min(self.now));
        booked.reference = args.line.clone();
        booked.memo = self.free_text_to_store(args.order, &args.memo);
        let sold_at = self.last_payment_at(order).max(args.at.min(self.now));
        self.store(order, booked.clone())?;
        let adds_up = self.submitted_refund(order).is_none();
        let documents = self.receipts.issued.len();
        let outcome =
            self.pay(&RecordPayment { order, payment, outcome: PaymentOutcome::Succeeded, amount }, adds_up)?;
        if let Some(receipt) = self.receipts.issued.get(documents) {
            self.books.paid_at.insert(receipt.number.clone(), sold_at);
        }
        self.store(order, booked)?;
        Ok(outcome)
    }

    /// Refuses a manual refund while a provider may still pay the same money.
    pub(super) fn check_no_provider_refund(&self, order: OrderId) -> Result<(), Refusal> {
        let asked = self.submitted_refund(order).filter(|it| it.state == Pending || self.now.0 < it.begun_at.0 + DAY);
        asked.map_or(Ok(()), |it| Err(Refusal::PaymentInProgress { payment: it.id, begun_at: it.begun_at }))
    }

    pub(super) fn record_own_refund(&mut self, args: &RecordOwnRefund) -> Result<Outcome, Refusal> {
        check_amount(args.amount, 1)?;
        check_len("way", &args.payment_method, 1, 40)?;
        check_text_len("memo", &args.memo, 0, 200)?;
        let RecordOwnRefund { order, refund, amount, .. } = *args;
        let before = Box::new(self.orders[self.order_index(order)?].clone());
        let known = self.find(order, refund);
        if known.as_ref().is_some_and(|it| it.kind == Refund && it.state == Done && it.amount == amount) {
            return Ok(Outcome::PaymentKnown { payment: refund, order: before });
        }
        let asked = self.submitted_refund(order);
        self.check_no_provider_refund(order)?;
        if known.is_some() || self.is_recorded(order, refund) {
            return Err(Refusal::PaymentIdReused);
        }
        let reported = RecordRefund { order, refund, outcome: PaymentOutcome::Succeeded, amount };
        let outcome = self.record_refund(&reported)?;
        let mut booked = Transaction::new(refund, Refund, &args.payment_method, amount, self.now);
        booked.state = Done;
        booked.moved_at = Some(args.at.min(self.now));
        booked.memo = self.free_text_to_store(args.order, &args.memo);
        self.store(order, booked)?;
        if let Some(asked) = asked {
            self.store(order, Transaction { state: Ended, ..asked })?;
            self.due_refunds.remove(&order);
        }
        self.plan_refund(order, Some(&reported));
        Ok(outcome)
    }

    pub(crate) fn money_view(&self, order: &OrderView) -> MoneyView {
        MoneyView {
            order: order.clone(),
            payment_history: self.payment_history.get(&order.order).cloned().unwrap_or_default(),
            payment: self.pending_payments.get(&order.order).copied(),
            refund: self.due_refunds.get(&order.order).copied(),
        }
    }

    /// The transactions that are due for polling.
    pub(crate) fn money_due(&self) -> Vec<MoneyView> {
        let is_due = |order: &OrderView, is_refund| self.next_polls.get(&(order.order, is_refund)) <= Some(&self.now);
        let due = self.orders.iter().map(|order| {
            let view = self.money_view(order);
            let payment = if is_due(order, false) { view.payment } else { None };
            MoneyView { payment, refund: view.refund.filter(|it| it.from <= self.now && is_due(order, true)), ..view }
        });
        due.filter(|view| view.payment.is_some() || view.refund.is_some()).collect()
    }
}
