//! Decides which email an order's event needs, from the order's current state.

use crate::booking_details::{BookingDetails, format_money, place_names};
use crate::composer::{Composer, language_of};
use crate::email::{Email, EmailReason};
use crate::email_template::EmailTemplate;
use crate::error::ComposeError;
use crate::notice::{Notice, PendingTransfer, Repayment, RepaymentRoute};
use crate::organisation::bank_details;
use crate::passes::{RETURN_REASON, order_lines};
use crate::reader::ShowtimeSeats;
use vestibule_engine::{
    Addressee, BY_CASH, BY_TERMINAL, BY_TRANSFER, CounterEntryKind, Event, EventRecord, GetAddressee, Money, News,
    OrderChanged, OrderId, OrderState, OrderView, PaymentHistory, PaymentId, PaymentOutcome, PaymentView, Timestamp,
    Transaction, TransactionKind, TransactionState, order_part,
};
use vestibule_payments::bank::payee::Payee;
use vestibule_payments::bank::reference;

/// The engine's reason for a refund that is due because a payment does not settle its order.
const WRONG_AMOUNT: &str = "the amount is not that of the order";
/// The engine's reason for refunding a payment whose buyer, address or card a tour has barred.
const BUYER_EXCLUDED: &str = "the buyer is excluded from the sale";
/// The engine's reasons for the refunds of a voided sale and of an exchange, which have their own emails.
const COUNTER_REASONS: [&str; 2] = ["the sale was voided", "the seats were exchanged"];

impl Composer {
    /// Composes the email for an order event, if one is needed.
    pub async fn about_order(&self, id: OrderId, record: &EventRecord) -> Result<Option<Email>, ComposeError> {
        if matches!(record.event, Event::WithdrawalNoted { .. } | Event::RefundNeedsAttention { .. }) {
            return self.about_payment_problem(id, &record.event).await;
        }
        let Some(found) = self.cluster().read(GetAddressee(id)).await? else { return Ok(None) };
        let order = &found.bought.order;
        if matches!(record.event, Event::BuyerChanged { .. }) {
            return self.about_new_address(&found, record).await;
        }
        let history = match record.event {
            // These are the most frequent emails, and they say nothing about payments.
            Event::OrderCompleted { .. } if order.captured == order.total => PaymentHistory::default(),
            Event::TicketsRequested { .. }
            | Event::TicketsReleased { .. }
            | Event::BuyerInformed { news: News::Reminder | News::Message(_), .. } => PaymentHistory::default(),
            _ => {
                let view = self.cluster().order(id, order_part::Payments).await?;
                view.map(|view| view.payment_history).unwrap_or_default()
            }
        };
        // Most unpaid orders and card refunds need no email, so return before loading more data.
        let has_paid = order.payments.iter().any(|it| it.outcome == PaymentOutcome::Succeeded && it.at <= record.at);
        match record.event {
            Event::OrderCanceled { .. } | Event::OrderExpired { .. } if !has_paid && !history.awaits_transfer => {
                return Ok(None);
            }
            Event::PaymentRefunded { refund, .. } if manual_refund(&history, refund).is_none() => return Ok(None),
            Event::PaymentRefunded { refund, .. } if self.settles_void_or_exchange(order, refund).await? => {
                return Ok(None);
            }
            Event::BuyerInformed { news, .. } if self.has_opted_out(news, order.showtime, &order.email).await? => {
                return Ok(None);
            }
            _ => {}
        }
        let booking = self.facts(&found.bought, found.link, language_of(found.language)).await?;
        let seating = self.reader().showtime_seats(order.showtime).await?;
        let barred = self.barred_payment(id, record).await?;
        let facts = OrderFacts {
            order,
            history: &history,
            booking: &booking,
            seating: &seating,
            barred: barred.as_ref(),
            at: record.at,
        };
        let occasion = match record.event {
            Event::BuyerInformed { news, .. } => self.news_reason(news, &facts).await?,
            ref event => facts.reason(event),
        };
        let Some(occasion) = occasion else { return Ok(None) };
        let mut email = self.compose_for(&record.event, booking, &occasion, order.email.clone()).await?;
        email.order = Some((id, self.reader().keys().await?.1.tag(id)));
        Ok(Some(email))
    }

    /// The barred payment that caused this event, if any.
    async fn barred_payment(&self, id: OrderId, record: &EventRecord) -> Result<Option<BarredPayment>, ComposeError> {
        match &record.event {
            Event::OrderCanceled { .. } => {}
            Event::RefundDue { reason, .. } if reason == BUYER_EXCLUDED => {}
            _ => return Ok(None),
        }
        let notes = self.cluster().order(id, order_part::Notes).await?.unwrap_or_default();
        Ok(notes.into_iter().find_map(|note| match note.change {
            OrderChanged::PaymentBarred { amount, contact } if note.at == record.at => {
                Some(BarredPayment { amount, contact })
            }
            _ => None,
        }))
    }

    /// Whether a refund was paid out as part of a void or an exchange.
    async fn settles_void_or_exchange(&self, order: &OrderView, refund: PaymentId) -> Result<bool, ComposeError> {
        let lines = order_lines(self.cluster(), order.order).await?;
        let kind = lines.counter.entries.iter().find(|entry| entry.payment == refund).map(|entry| entry.kind);
        Ok(matches!(kind, Some(CounterEntryKind::Void | CounterEntryKind::Exchange)))
    }

    async fn news_reason(&self, news: News, facts: &OrderFacts<'_>) -> Result<Option<EmailReason>, ComposeError> {
        let OrderFacts { order, booking, .. } = *facts;
        let show = &booking.show;
        // The buyer can still take a pending transfer back, and is the only one who can ask for a refund.
        let is_concerned = booking.has_tickets() || booking.has_sent_tickets();
        Ok(match news {
            News::CalledOff => {
                // Only the refund that the cancellation issued: earlier ones had their own emails, paid or not.
                let notes = self.cluster().order(order.order, order_part::Notes).await?.unwrap_or_default();
                let mut notes = notes.into_iter().rev();
                let issued = notes.find_map(|note| match note.change {
                    OrderChanged::Refunded { amount, .. } if note.at == facts.at => Some(amount),
                    _ => None,
                });
                Some(EmailReason::Canceled { back: facts.repayment(issued.unwrap_or_else(|| facts.money_held())) })
            }
            News::Message(index) if show.is_canceled || is_concerned || facts.is_unpaid() => {
                let message = self.reader().message(order.showtime, index).await?;
                Some(EmailReason::Message(EmailTemplate::clone(&message)))
            }
            // A buyer who ordered after the rescheduling never saw the old start time.
            News::Moved if show.moved.is_some_and(|(_, at)| at < order.placed_at) => None,
            News::Moved if facts.is_unpaid() && !show.is_canceled => {
                facts.history.awaits_transfer.then(|| EmailReason::Moved(facts.pending_transfer()))
            }
            News::Moved if booking.is_unaffected_by_move() => None,
            News::Moved if is_concerned => Some(EmailReason::Moved(None)),
            // The show may have begun, or moved to a later day.
            News::Reminder if booking.has_tickets() => (1..=25 * 60 * 60_000)
                .contains(&show.starts_at.0.saturating_sub(booking.now.0))
                .then_some(EmailReason::Reminder),
            _ => None,
        })
    }

    /// Tells the former address of an order with tickets about the change. The email has no link and no ticket, because
    /// that address may have been a stranger's.
    async fn about_new_address(&self, found: &Addressee, record: &EventRecord) -> Result<Option<Email>, ComposeError> {
        let order = &found.bought.order;
        let was_paid = order.payments.iter().any(|it| it.outcome == PaymentOutcome::Succeeded && it.at <= record.at);
        let notes = self.cluster().order(order.order, order_part::Notes).await?.unwrap_or_default();
        let mut notes = notes.into_iter().filter(|note| was_paid && note.at == record.at);
        let former =
            notes.find_map(|note| if let OrderChanged::Readdressed { from } = note.change { Some(from) } else { None });
        let Some(to) = former.filter(|it| it.contains('@')) else { return Ok(None) };
        let booking = self.facts(&found.bought, found.link, language_of(found.language)).await?;
        let booking = BookingDetails { name: None, paid: None, tickets: Vec::new(), link: self.url("/"), ..booking };
        let notice = Notice { name: "readdressed", lines: Vec::new(), transfer: None, shows_tickets: false };
        Email::compose(booking, &EmailReason::PassTransfer { notice, button: None, has_calendar: false }, None, to)
            .map(Some)
    }
}

/// A refund that staff have paid themselves, unless they have reversed the entry since.
fn manual_refund(history: &PaymentHistory, id: PaymentId) -> Option<&Transaction> {
    history.get(id).filter(|it| {
        it.state == TransactionState::Done && [BY_TRANSFER, BY_CASH, BY_TERMINAL].contains(&&*it.payment_method)
    })
}

/// The fields of [`OrderChanged::PaymentBarred`].
struct BarredPayment {
    amount: Money,
    contact: String,
}

/// An order as it is now, and the time of the event that the email is about.
#[derive(Clone, Copy)]
struct OrderFacts<'a> {
    order: &'a OrderView,
    history: &'a PaymentHistory,
    booking: &'a BookingDetails,
    seating: &'a ShowtimeSeats,
    barred: Option<&'a BarredPayment>,
    at: Timestamp,
}

impl OrderFacts<'_> {
    fn reason(&self, event: &Event) -> Option<EmailReason> {
        let order = self.order;
        let show = &self.booking.show;
        let words = self.booking.words();
        match *event {
            Event::OrderCompleted { .. } => {
                self.booking.has_tickets().then(|| EmailReason::Tickets(self.unused_part_payment()))
            }
            Event::TicketsRequested { .. } if self.is_unpaid() && !show.is_canceled => {
                self.pending_transfer().map(EmailReason::Transfer)
            }
            Event::TicketsRequested { .. } => self.booking.has_tickets().then_some(EmailReason::Tickets(None)),
            Event::TicketsReleased { .. } => {
                let notice = Notice { name: "codes", lines: Vec::new(), transfer: None, shows_tickets: true };
                self.booking.has_tickets().then_some(EmailReason::Notice(notice))
            }
            Event::TransferAwaited { .. } => self.pending_transfer().map(EmailReason::Transfer),
            // A later change of the deadline has its own email.
            Event::TransferReminderDue { pay_by, .. } | Event::TransferDeadlineChanged { pay_by, .. }
                if pay_by != order.pay_by || self.pending_transfer().is_none() =>
            {
                None
            }
            Event::TransferReminderDue { .. } => self.notice("transfer-reminder", Vec::new()),
            Event::TransferDeadlineChanged { .. } => self.notice("transfer-deadline", Vec::new()),
            Event::RefundDue { ref reason, .. } if COUNTER_REASONS.contains(&reason.as_str()) => None,
            Event::SeatsExchanged { difference, .. } => self.exchanged(difference),
            // A voided invoice is announced for its `OrderCanceled`.
            Event::SaleVoided { .. } if order.state != OrderState::Canceled => self.notice("voided", Vec::new()),
            // The cancellation email covers these.
            Event::RefundDue { ref reason, .. } if show.is_canceled && *reason == show.reason => None,
            Event::OrderCanceled { .. } if show.is_canceled => None,
            Event::RefundDue { amount, ref reason, .. } if reason == WRONG_AMOUNT => self.wrong_amount(amount),
            Event::RefundDue { amount, ref reason, .. } if reason == RETURN_REASON => Some(self.returned(amount)),
            // A return with a refund is announced for its `RefundDue`.
            Event::PassesReturned { amount, .. } if amount.amount == 0 => Some(self.returned(amount)),
            Event::RefundDue { amount, .. } => match self.barred {
                Some(barred) => self.barred_refund(amount, &barred.contact),
                None => self.refund_due(amount),
            },
            // A late payment may have completed the order after all.
            Event::OrderCanceled { .. } | Event::OrderExpired { .. } if order.state == OrderState::Completed => None,
            Event::OrderCanceled { .. } | Event::OrderExpired { .. } => match self.repayment(self.money_to_return()) {
                Some(back) => Some(EmailReason::Refund(back)),
                None if !self.history.awaits_transfer || self.is_unpaid() => None,
                None if matches!(event, Event::OrderExpired { .. }) => Some(EmailReason::Lapsed),
                None => self.notice("order-canceled", vec![words.word("email-do-not-pay")]),
            },
            Event::PaymentRefunded { refund, amount, .. } => {
                let key = match manual_refund(self.history, refund)?.payment_method.as_str() {
                    BY_CASH => "email-sent-cash",
                    BY_TERMINAL => "email-sent-terminal",
                    _ => "email-sent",
                };
                self.notice("refund-sent", vec![self.say(key, amount)])
            }
            Event::TicketsWithdrawn { .. } => {
                let lines = vec![self.booking.remaining_tickets_sentence()];
                Some(EmailReason::Notice(Notice { name: "withdrawn", lines, transfer: None, shows_tickets: true }))
            }
            Event::EntryReversed { kind: TransactionKind::Payment, amount, .. } => {
                let effect = match order.state {
                    OrderState::PendingPayment => "email-void-until-paid",
                    OrderState::Completed => "email-tickets-unaffected",
                    _ => "email-no-tickets",
                };
                self.notice("reversed", vec![self.say("email-reversed-amount", amount), words.word(effect)])
            }
            _ => None,
        }
    }

    /// Sends the tickets after an exchange, and announces a refund that was not paid out at the counter.
    fn exchanged(&self, difference: Money) -> Option<EmailReason> {
        let is_paid_out = self.order.payments.iter().any(|it| it.refund && it.at == self.at);
        let back = self.repayment(Money { amount: -difference.amount, ..difference }).filter(|_| !is_paid_out);
        let lines = back.map(|back| back.sentence(self.booking)).into_iter().collect();
        let notice = Notice { name: "exchanged", lines, transfer: None, shows_tickets: true };
        self.booking.has_tickets().then_some(EmailReason::Notice(notice))
    }

    /// Confirms a return.
    fn returned(&self, amount: Money) -> EmailReason {
        let back = self.repayment(amount).map(|back| back.sentence(self.booking));
        let lines = back.into_iter().chain([self.booking.remaining_tickets_sentence()]).collect();
        EmailReason::Notice(Notice { name: "returned", lines, transfer: None, shows_tickets: true })
    }

    /// A payment that did not settle the order. The engine counts it as due for refund, but a part payment goes back
    /// only if the order ends unpaid.
    fn wrong_amount(&self, amount: Money) -> Option<EmailReason> {
        let order = self.order;
        let is_own = amount.currency == self.order.total.currency;
        if self.is_unpaid() {
            let is_transfer = self.history.awaits_transfer && self.repayment_route(amount) == RepaymentRoute::Manual;
            let foreign = self.repayment(amount).filter(|_| !is_own).map(|back| back.sentence(self.booking));
            let lines = std::iter::once(self.say("email-received", amount)).chain(foreign).collect();
            return self.notice("short-payment", lines).filter(|_| is_transfer);
        }
        if !is_own {
            return self.refund_due(amount);
        }
        // The order was settled or has ended before this email could be sent. Another email may cover this money.
        if self.booking.paid.is_some() {
            let earlier = self.net_payments(|it| !it.refund && it.at <= self.at) - amount.amount;
            return self.refund_due(amount).filter(|_| earlier >= order.total.amount);
        }
        if self.at < order.pay_by && !self.history.was_canceled {
            return None;
        }
        let total = Money { amount: order.refund_due.amount + order.refunded.amount, ..amount };
        self.repayment(total).map(|back| EmailReason::Refund(Repayment { is_total: true, ..back }))
    }

    /// The overpayment of an order that several payments completed. The engine emits no event for the part of it that
    /// had arrived earlier.
    fn unused_part_payment(&self) -> Option<Repayment> {
        let is_paid = |it: &&PaymentView| !it.refund && it.outcome == PaymentOutcome::Succeeded && it.at <= self.at;
        let held = self.money_held();
        let last = self.order.payments.iter().rfind(is_paid)?.amount;
        let back = self.repayment(Money { amount: held.amount - self.order.total.amount, ..held })?;
        (held.amount > last.amount).then_some(Repayment { is_total: true, ..back })
    }

    /// Announces a refund, unless the money has since paid for the order or was reversed.
    fn refund_due(&self, amount: Money) -> Option<EmailReason> {
        let order = self.order;
        let foreign = order.foreign.iter().find(|foreign| foreign.captured.currency == amount.currency);
        let all = match foreign {
            Some(foreign) => foreign.captured.amount,
            None if amount.currency == order.total.currency => order.refund_due.amount + order.refunded.amount,
            None => 0,
        };
        self.repayment(amount).filter(|_| !self.is_unpaid() && all >= amount.amount).map(EmailReason::Refund)
    }

    /// Like [`Self::refund_due`], but says that a bar is the cause, and whom to ask. The reader may be innocent, so it gives
    /// no exclusion's reason.
    fn barred_refund(&self, amount: Money, contact: &str) -> Option<EmailReason> {
        let Some(EmailReason::Refund(back)) = self.refund_due(amount) else { return None };
        let mut lines = vec![back.sentence(self.booking)];
        if !contact.is_empty() {
            lines.push(self.booking.words().say("email-excluded-contest", &[("contact", contact)]));
        }
        self.notice("payment-barred", lines)
    }

    /// What the end of an unpaid order gives back, apart from a barred payment, which has its own email.
    fn money_to_return(&self) -> Money {
        let held = self.money_held();
        let barred = self.barred.filter(|it| it.amount.currency == held.currency);
        Money { amount: held.amount - barred.map_or(0, |it| it.amount.amount), ..held }
    }

    fn is_unpaid(&self) -> bool {
        self.order.state == OrderState::PendingPayment
    }

    /// The sum of the chosen payments less the chosen refunds, in the order's currency.
    fn net_payments(&self, is_chosen: impl Fn(&PaymentView) -> bool) -> i64 {
        let moved = self.order.payments.iter().filter(|it| {
            it.outcome == PaymentOutcome::Succeeded && it.amount.currency == self.order.total.currency && is_chosen(it)
        });
        moved.map(|it| if it.refund { -it.amount.amount } else { it.amount.amount }).sum()
    }

    /// The buyer's money that the organisation held at the time of the event.
    fn money_held(&self) -> Money {
        let amount = self.net_payments(|it| if it.refund { it.at < self.at } else { it.at <= self.at });
        Money { amount, ..self.order.total }
    }

    fn repayment(&self, amount: Money) -> Option<Repayment> {
        let route = self.repayment_route(amount);
        (amount.amount > 0).then(|| Repayment { amount: self.written(amount), route, is_total: false })
    }

    fn repayment_route(&self, like: Money) -> RepaymentRoute {
        let all = self.history.transactions.iter().filter(|it| it.amount.currency == like.currency);
        let mut live = all.filter(|it| !matches!(it.state, TransactionState::Failed | TransactionState::Ended));
        if live.clone().any(|it| matches!(it.kind, TransactionKind::Dispute | TransactionKind::OutsideRefund)) {
            RepaymentRoute::Withdrawn
        } else if live.clone().any(|it| it.kind == TransactionKind::Payment && it.payment_method == BY_TRANSFER) {
            RepaymentRoute::Manual
        } else if live
            .any(|it| it.kind == TransactionKind::Payment && [BY_CASH, BY_TERMINAL].contains(&&*it.payment_method))
        {
            RepaymentRoute::Counter
        } else {
            RepaymentRoute::Provider
        }
    }

    fn pending_transfer(&self) -> Option<PendingTransfer> {
        let order = self.order;
        let organisation = &self.booking.organisation;
        let balance = Money { amount: (order.total.amount - order.refund_due.amount).max(0), ..order.total };
        let account = bank_details(organisation, order.order);
        let [holder, iban, bic] =
            ["accountHolder", "iban", "bic"].map(|name| organisation.text(name).unwrap_or_default().to_owned());
        (self.is_unpaid() && !account.is_empty()).then(|| PendingTransfer {
            amount: self.written(balance),
            pay_by: order.pay_by,
            account,
            places: place_names(&order.places, self.seating, self.booking.words()),
            code: Payee { holder, iban, bic }.code(balance, &reference::of(order.order)),
        })
    }

    /// A notice that asks for the balance, if the order is unpaid.
    fn notice(&self, name: &'static str, lines: Vec<String>) -> Option<EmailReason> {
        Some(EmailReason::Notice(Notice { name, lines, transfer: self.pending_transfer(), shows_tickets: false }))
    }

    fn written(&self, amount: Money) -> String {
        format_money(amount, self.booking.language)
    }

    fn say(&self, key: &str, amount: Money) -> String {
        self.booking.words().say(key, &[("amount", &self.written(amount))])
    }
}
