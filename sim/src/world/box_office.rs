//! Counts the cases of ticket types, promo codes and the counter, so that a sweep shows which ones occurred.

use crate::checkers::Observation;
use crate::history::{Answer, Ask, Happening};
use crate::player::CommandResult;
use std::collections::BTreeSet;
use vestibule_engine::{
    CounterPayment, Event, EventRecord, OrderId, PricingRefusal, ReceiptKind, Refusal, SeatId, Settlement, ShardAnswer,
    ShardCommand, ShowtimeId, Tender,
};

#[derive(Default)]
pub(super) struct BoxOfficeCases {
    /// The orders that named a promo code, and those of them that have expired.
    with_code: BTreeSet<OrderId>,
    expired: BTreeSet<OrderId>,
    closed: BTreeSet<ShowtimeId>,
    blocked: BTreeSet<(ShowtimeId, SeatId)>,
    cases: Vec<&'static str>,
}

impl BoxOfficeCases {
    /// The cases that occurred in a step.
    pub(super) fn observe(&mut self, observation: &Observation) -> Vec<&'static str> {
        for played in &observation.played {
            played.due.iter().for_each(|record| self.event(record, None));
            played.commands.iter().filter(|it| !it.reply.replayed).for_each(|reported| self.command(reported));
        }
        for happening in &observation.happenings {
            if let Happening::Answered { answer: Answer::Read(answer, _), .. } = happening
                && let ShardAnswer::OrderReceipts(Some(all)) = &**answer
            {
                self.cases.extend(all.receipts.iter().map(|(receipt, _)| match receipt.kind {
                    ReceiptKind::Sale => "receipt-read",
                    ReceiptKind::CreditNote => "credit-note-read",
                }));
            }
        }
        std::mem::take(&mut self.cases)
    }

    fn count(&mut self, case: &'static str, has_occurred: bool) {
        self.cases.extend(has_occurred.then_some(case));
    }

    fn command(&mut self, reported: &CommandResult) {
        let Ask::Shard(command) = &reported.ask else { return };
        if let Err(Refusal::Pricing(refusal)) = reported.reply.result {
            self.count("code-used-up", refusal == PricingRefusal::PromoCodeUsedUp);
            self.count("code-expired", refusal == PricingRefusal::PromoCodeExpired);
            self.count("amount-changed", matches!(refusal, PricingRefusal::AmountChanged(_)));
        }
        reported.events.iter().for_each(|record| self.event(record, Some(command)));
    }

    fn event(&mut self, record: &EventRecord, command: Option<&ShardCommand>) {
        let showtime = record.showtime.unwrap_or_default();
        match (&record.event, command) {
            (Event::OrderPlaced { order, total, .. }, Some(ShardCommand::PlacePricedOrder(request))) => {
                self.with_code.extend(request.selection.promo_code.as_ref().map(|_| *order));
                self.count("order-with-code", request.selection.promo_code.is_some());
                self.count("order-with-type", !request.selection.types.is_empty());
                self.count("order-free", total.amount == 0);
            }
            (Event::OrderPlaced { .. }, Some(ShardCommand::SellAtCounter(request))) => {
                self.cases.push(match request.payment {
                    CounterPayment::Now(Tender::Cash) => "sale-cash",
                    CounterPayment::Now(Tender::Terminal) => "sale-terminal",
                    CounterPayment::Invoice { .. } => "sale-invoice",
                    CounterPayment::Complimentary { .. } => "sale-complimentary",
                });
                self.count("sale-with-code", request.selection.promo_code.is_some());
                self.count("sale-without-email", request.email.is_none());
                self.count("sale-after-closing", self.closed.contains(&showtime));
            }
            (Event::OrderExpired { order, .. }, _) => self.expired.extend(self.with_code.get(order)),
            (Event::OrderCompleted { order, .. }, _) => {
                self.count("late-payment-with-code", self.expired.contains(order));
            }
            (Event::RefundDue { reason, .. }, _) => {
                self.count("late-payment-code-used-up", reason.contains("promo code"));
            }
            (Event::QueueClosed, _) => _ = self.closed.insert(showtime),
            (Event::SeatsBlocked { seats, .. }, _) => {
                self.blocked.extend(seats.iter().map(|&seat| (showtime, seat)));
                self.count("void-blocked-again", matches!(command, Some(ShardCommand::VoidSale(_))));
            }
            (Event::SeatsReleased { places, .. } | Event::SeatsPurchased { places, .. }, _) => {
                let blocked = places.seats.iter().filter(|&&seat| self.blocked.remove(&(showtime, seat))).count();
                self.count("blocked-seat-sold", blocked > 0 && matches!(command, Some(ShardCommand::SellAtCounter(_))));
            }
            (Event::SaleVoided { .. }, _) => self.cases.push("void"),
            (Event::SeatsExchanged { difference, .. }, Some(ShardCommand::ExchangeSeats(request))) => {
                self.cases.push(match (request.settlement, difference.amount) {
                    (Settlement::Waive, _) => "exchange-waived",
                    (_, 0) => "exchange-even",
                    (_, 1..) => "exchange-paid",
                    (Settlement::Refund, _) => "exchange-refunded",
                    (Settlement::Now(_), _) => "exchange-paid-out",
                });
            }
            _ => {}
        }
    }
}
