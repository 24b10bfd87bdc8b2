//! The payment provider and the log agree. Every successful charge or refund appears in the log once, with the same
//! order and amount, and the log has no others. A payment reported to a buyer was recorded by a gateway, not only
//! through a provider webhook. Refunds never exceed charges. At the end, no order's net payment exceeds its price, and
//! the ledger matches the provider's balance.

use super::{Checker, Observation, recorded_payment};
use crate::history::{Ask, Happening};
use crate::names::PROVIDER;
use crate::order_query::GetOrder;
use crate::visits::{self, Charged, PaymentStatus, Refunded, Said};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Currency, Event as Fact, Money, OrderId, OrderState, PaymentId, PaymentOutcome, RequestId, ShardCommand, order_part,
};

/// Checks that the payment provider and the log agree on every charge and refund.
#[derive(Default)]
pub struct Provider {
    /// Charges, as the provider decided them.
    charges: BTreeMap<PaymentId, Charged>,
    /// Refunds, as the provider decided them.
    refunds: BTreeMap<PaymentId, Refunded>,
    /// Refunds that were paid and then bounced.
    bounced: BTreeSet<PaymentId>,
    /// Refunds of provider charges, according to the log.
    returned: BTreeMap<PaymentId, (OrderId, Money)>,
    /// Payments that RPC clients record directly, without a provider charge.
    others: BTreeSet<PaymentId>,
    /// Cluster requests caused by provider webhooks.
    webhook_requests: BTreeSet<RequestId>,
    /// Captured payments, according to the log.
    captured: BTreeMap<PaymentId, (OrderId, Money)>,
    /// Payments recorded by gateways, according to the log.
    by_gateways: BTreeSet<PaymentId>,
    /// Payments whose outcome was reported to an HTTP client, with the request number.
    told: BTreeMap<PaymentId, usize>,
    /// Hosted payment pages reported to an HTTP client as failed, with the request number.
    denied: BTreeMap<PaymentId, usize>,
    /// The ledger returned by a gateway at the end of the run.
    ledger: Option<BTreeMap<(OrderId, Currency), i64>>,
}

impl Provider {
    fn record_charge(&mut self, charged: Charged) -> Result<(), String> {
        match self.charges.insert(charged.payment, charged) {
            Some(known) => {
                Err(format!("the charge {charged:?} conflicts with the provider's earlier result {known:?}"))
            }
            None => Ok(()),
        }
    }

    fn record_provider_refund(&mut self, refunded: Refunded) -> Result<(), String> {
        if let Some(known) = self.refunds.insert(refunded.refund, refunded) {
            if known.outcome == PaymentOutcome::Failed
                || refunded != (Refunded { outcome: PaymentOutcome::Failed, ..known })
            {
                return Err(format!("the refund {refunded:?} conflicts with the provider's earlier result {known:?}"));
            }
            self.bounced.insert(known.refund);
        }
        if self.net_amounts().get(&(refunded.order, refunded.amount.currency)).is_some_and(|kept| *kept < 0) {
            return Err(format!("after {refunded:?}, refunds exceed the order's charges"));
        }
        let Some(of) = refunded.of else { return Ok(()) };
        let back: i64 = self.paid_refunds().filter(|it| it.of == Some(of)).map(|it| it.amount.amount).sum();
        let paid =
            self.successful_charges().find(|it| it.payment == of && it.amount.currency == refunded.amount.currency);
        if paid.is_none_or(|paid| paid.amount.amount < back) {
            return Err(format!("after {refunded:?}, refunds exceed the original payment: {paid:?}"));
        }
        Ok(())
    }

    fn successful_charges(&self) -> impl Iterator<Item = &Charged> {
        self.charges.values().filter(|charge| charge.outcome == PaymentOutcome::Succeeded)
    }

    fn paid_refunds(&self) -> impl Iterator<Item = &Refunded> {
        self.refunds.values().filter(|refund| refund.outcome == PaymentOutcome::Succeeded)
    }

    /// The provider's charges minus its refunds, per order.
    fn net_amounts(&self) -> BTreeMap<(OrderId, Currency), i64> {
        let mut kept = BTreeMap::new();
        let moved = self.successful_charges().map(|it| (it.order, it.amount, 1));
        for (order, money, sign) in moved.chain(self.paid_refunds().map(|it| (it.order, it.amount, -1))) {
            *kept.entry((order, money.currency)).or_default() += sign * money.amount;
        }
        kept
    }

    fn record_logged_refund(&mut self, order: OrderId, id: PaymentId, amount: Money) -> Result<(), String> {
        // Orders of RPC clients have no provider charge.
        if !self.charges.values().any(|charge| charge.order == order && charge.outcome == PaymentOutcome::Succeeded) {
            return Ok(());
        }
        let refund = self
            .refunds
            .get(&id)
            .filter(|refund| refund.outcome == PaymentOutcome::Succeeded || self.bounced.contains(&id));
        if refund.is_none_or(|refund| (refund.order, refund.amount) != (order, amount)) {
            return Err(format!("the log has {amount:?} of {order} refunded as {id}, but the provider has {refund:?}"));
        }
        self.returned.insert(id, (order, amount));
        Ok(())
    }

    fn record_reported_status(
        &mut self,
        visit: usize,
        order: OrderId,
        id: PaymentId,
        status: PaymentStatus,
    ) -> Result<(), String> {
        let reported = match status {
            PaymentStatus::Succeeded => PaymentOutcome::Succeeded,
            _ => PaymentOutcome::Failed,
        };
        let charge = self.charges.get(&id).map(|charge| (charge.order, charge.outcome));
        if charge != Some((order, reported)) {
            return Err(format!(
                "visit @{visit}: {id} of {order} was reported as {status:?}, but the provider has {charge:?}"
            ));
        }
        self.told.entry(id).or_insert(visit);
        Ok(())
    }

    fn record_call(&mut self, by: &str, request: RequestId, ask: &Ask) {
        if by == PROVIDER {
            self.webhook_requests.insert(request);
        } else if ["buyer-", "clerk-", "registrar", "promoter"].iter().any(|name| by.starts_with(name))
            && let Ask::Shard(command) = ask
        {
            self.others.extend(match &**command {
                ShardCommand::RecordTransfer(request) => Some(request.payment),
                ShardCommand::SellAtCounter(request) => Some(request.payment_id),
                ShardCommand::ExchangeSeats(request) => Some(request.payment_id),
                command => recorded_payment(command).map(|request| request.payment),
            });
        }
    }

    fn record_capture(&mut self, order: OrderId, id: PaymentId, amount: Money) -> Result<(), String> {
        if self.others.contains(&id) {
            return Ok(());
        }
        let charge = self.charges.get(&id).filter(|charge| charge.outcome == PaymentOutcome::Succeeded);
        if charge.is_none_or(|charge| (charge.order, charge.amount) != (order, amount)) {
            return Err(format!(
                "the log has {amount:?} captured as {id} for {order}, but the provider has {charge:?}"
            ));
        }
        match self.captured.insert(id, (order, amount)) {
            Some(_) => Err(format!("{id} is captured twice in the log")),
            None => Ok(()),
        }
    }
}

impl Checker for Provider {
    fn name(&self) -> &'static str {
        "provider"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for event in &observation.visits {
            match event {
                visits::Event::Charged(charged) => self.record_charge(*charged)?,
                visits::Event::Refunded(refunded) => self.record_provider_refund(*refunded)?,
                visits::Event::Ended {
                    visit,
                    said: Said::Payment(id, status, order) | Said::Page(id, status @ PaymentStatus::Succeeded, order),
                    ..
                } => {
                    self.record_reported_status(visit.number, order.order, *id, *status)?;
                }
                visits::Event::Ended { visit, said: Said::Page(id, PaymentStatus::Failed, _), .. } => {
                    self.denied.entry(*id).or_insert(visit.number);
                }
                visits::Event::Ended { said: Said::Ledger(sums), .. } => self.ledger = Some(sums.clone()),
                _ => {}
            }
        }
        for happening in &observation.happenings {
            if let Happening::Called(call) = happening {
                self.record_call(&call.by, call.request, &call.ask);
            }
        }
        for reported in observation.played.iter().flat_map(|played| &played.commands) {
            if let Ask::Shard(command) = &reported.ask
                && let Some(ask) = recorded_payment(command)
                && reported.reply.result.is_ok()
                && reported.request.is_some_and(|request| !self.webhook_requests.contains(&request))
            {
                self.by_gateways.insert(ask.payment);
            }
        }
        for record in observation.played.iter().flat_map(|played| played.events()) {
            if let Fact::PaymentSucceeded { order, payment, amount } = &record.event {
                self.record_capture(*order, *payment, *amount)?;
            }
            if let Fact::PaymentRefunded { order, refund, amount } = &record.event {
                self.record_logged_refund(*order, *refund, *amount)?;
            }
            if let Fact::RefundFailed { refund, .. } = &record.event {
                self.returned.remove(refund);
            }
        }
        Ok(())
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        let mut taken: BTreeMap<(OrderId, Currency), i64> = BTreeMap::new();
        for charge in self.successful_charges() {
            if !self.captured.contains_key(&charge.payment) {
                return Err(format!("the provider's charge {charge:?} is missing from the log"));
            }
            if let Some(visit) = self.denied.get(&charge.payment) {
                return Err(format!(
                    "the provider charged {charge:?}, but visit @{visit} reported the payment as failed"
                ));
            }
            *taken.entry((charge.order, charge.amount.currency)).or_default() += charge.amount.amount;
        }
        if let Some(refund) = self.paid_refunds().find(|refund| !self.returned.contains_key(&refund.refund)) {
            return Err(format!("the provider's refund {refund:?} is missing from the log"));
        }
        if let Some(id) = self.bounced.iter().find(|id| self.returned.contains_key(id)) {
            return Err(format!("the refund {id} has bounced, but is logged as paid"));
        }
        if let Some((id, visit)) = self.told.iter().find(|(id, _)| !self.by_gateways.contains(id)) {
            return Err(format!("visit @{visit} reported payment {id}, which no gateway has recorded"));
        }
        let all_kept = self.net_amounts();
        for (&(id, currency), &taken) in &taken {
            let kept = all_kept[&(id, currency)];
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == id.group()) {
                let Some((order, payments)) = replica.ask(GetOrder(id, (order_part::View, order_part::Payments)))?
                else {
                    return Err(format!("node {node} is missing {id}, for which the provider charged {taken}"));
                };
                let said =
                    |what: &str| Err(format!("node {node}: {id} {what}; the provider charged {taken}: {order:?}"));
                // A refund that bounced stays due until staff pay it.
                let for_staff = if super::is_left_to_staff(&payments) {
                    let foreign = order.foreign.iter().find(|it| it.captured.currency == currency);
                    foreign.map_or(order.refund_due.amount, |it| it.captured.amount - it.refunded.amount)
                } else {
                    0
                };
                if currency != order.total.currency {
                    if kept != for_staff {
                        return said("has unrefunded charges in another currency");
                    }
                    continue;
                }
                if (order.captured.amount, order.refunded.amount) != (taken, taken - kept) {
                    return said("disagrees with the provider on the captured or refunded amount");
                }
                if !(0..=order.total.amount).contains(&(kept - for_staff)) {
                    return said("has a net charge that is negative or more than its price");
                }
                if (order.state == OrderState::Completed) != (kept > for_staff) {
                    return said("is completed but unpaid, or paid but not completed");
                }
            }
            let shown = self.ledger.as_ref().map(|ledger| ledger.get(&(id, currency)));
            if shown.is_some_and(|shown| shown != Some(&kept)) {
                return Err(format!("the ledger has {shown:?} for {id}, but the provider's net charge is {kept}"));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{PRICE, Stage, StubReplica, joined, visited};
    use super::*;
    use crate::visits::{HttpAction, OrderSeen};
    use std::rc::Rc;
    use std::sync::Arc;
    use vestibule_client::OrderState as Seen;
    use vestibule_engine::{HoldId, OrderRecord, RecordRefund, RecordValue, RefundOrder, SeatId, ShardAnswer, UserId};

    const ANN: UserId = UserId(7);

    fn charged(stage: &Stage, payment: u64) -> Charged {
        let order = OrderId::new(stage.group(), 1);
        Charged { payment: PaymentId(payment), order, amount: PRICE, outcome: PaymentOutcome::Succeeded }
    }

    /// A snapshot with these provider charges.
    fn charges(all: &[Charged]) -> Observation {
        Observation { visits: all.iter().copied().map(visits::Event::Charged).collect(), ..Observation::default() }
    }

    /// A snapshot in which an HTTP client receives this payment status.
    fn told(stage: &Stage, payment: u64, status: PaymentStatus) -> Observation {
        let order = OrderId::new(stage.group(), 1);
        let hold = HoldId::new(stage.group(), 1);
        let showtime = stage.showtime();
        let seats = vec![SeatId(4)];
        let seen = OrderSeen { order, hold, showtime, state: Seen::Completed, seats, total: 2_500 };
        let said = Said::Payment(PaymentId(payment), status, seen);
        visited(&[(Some(ANN), HttpAction::Pay(order, "tok_ok".to_owned()), said)])
    }

    /// Sets the caller of every call in `observation`.
    fn by(name: &str, mut observation: Observation) -> Observation {
        for happening in &mut observation.happenings {
            let (Happening::Called(call) | Happening::Answered { call, .. }) = happening;
            Arc::make_mut(call).by = name.to_owned();
        }
        observation
    }

    /// An order that waits for its payment.
    fn ordered() -> (Stage, Observation) {
        let mut stage = Stage::without_queue();
        let observations = [stage.open(), stage.hold(ANN, &[SeatId(4)]), stage.place(ANN, 1)];
        (stage, joined(observations))
    }

    fn returned(stage: &Stage, refund: u64, amount: i64) -> Observation {
        let order = OrderId::new(stage.group(), 1);
        let amount = Money { amount, ..PRICE };
        let refund = PaymentId(refund);
        let returned =
            visits::Event::Refunded(Refunded { refund, order, of: None, amount, outcome: PaymentOutcome::Succeeded });
        Observation { visits: vec![returned], ..Observation::default() }
    }

    /// Pays a refund and records it in the log.
    fn refund(stage: &mut Stage, amount: i64) -> Observation {
        joined([returned(stage, 99, amount), record_refund(stage, amount)])
    }

    fn record_refund(stage: &mut Stage, amount: i64) -> Observation {
        let order = OrderId::new(stage.group(), 1);
        let refund = PaymentId(99);
        let amount = Money { amount, ..PRICE };
        let outcome = PaymentOutcome::Succeeded;
        stage.run(ShardCommand::RecordRefund(RecordRefund { order, refund, outcome, amount }))
    }

    fn check(stage: &Stage, observations: &[Observation]) -> Result<(), String> {
        let mut checker = Provider::default();
        observations.iter().try_for_each(|observation| checker.observe(observation))?;
        checker.finish(&Observation { replicas: stage.replicas(&[1, 2]), ..Observation::default() })
    }

    #[test]
    fn detects_charge_missing_from_log() {
        let (mut stage, begun) = ordered();
        let taken = charges(&[charged(&stage, 44)]);
        let declined = charges(&[Charged { outcome: PaymentOutcome::Failed, ..charged(&stage, 45) }]);
        check(&stage, &[begun.clone(), declined.clone()]).expect("a declined charge needs no record");
        let error = check(&stage, &[begun.clone(), taken.clone()]).expect_err("a charge must be recorded");
        assert!(error.contains("is missing from the log"), "{error}");
        let paid = by("gateway-1", stage.pay(1, 44, 2_500));
        check(&stage, &[begun, taken, declined, paid]).expect("the charge matches the log");
    }

    #[test]
    fn detects_logged_payment_without_charge() {
        let (mut stage, begun) = ordered();
        let taken = charged(&stage, 44);
        let paid = by("gateway-1", stage.pay(1, 44, 2_500));
        let check = |charges: Observation| check(&stage, &[begun.clone(), charges, paid.clone()]);
        check(charges(&[taken])).expect("the charge matches the log");
        check(Observation::default()).expect_err("a recorded payment requires a charge");
        check(charges(&[Charged { outcome: PaymentOutcome::Failed, ..taken }])).expect_err("the charge was declined");
        check(charges(&[Charged { order: OrderId::new(stage.group(), 2), ..taken }])).expect_err("the orders differ");
        check(charges(&[Charged { amount: Money { amount: 7, ..PRICE }, ..taken }])).expect_err("the amounts differ");
        check(charges(&[taken, Charged { amount: Money { amount: 7, ..PRICE }, ..taken }]))
            .expect_err("one id must not have two amounts");
        let mut twice = paid.clone();
        let events = &mut twice.played[0].commands[0].events;
        events.extend(events.clone());
        super::Provider::default().observe(&joined([charges(&[taken]), twice])).expect_err("the capture repeats");
    }

    #[test]
    fn rpc_client_payments_need_no_provider_charge() {
        let (mut stage, begun) = ordered();
        let paid = stage.pay(1, 44, 2_500);
        check(&stage, &[begun.clone(), by("buyer-101", paid.clone())]).expect("a direct payment needs no charge");
        check(&stage, &[begun, by("gateway-1", paid)]).expect_err("a gateway's payment requires a charge");
    }

    #[test]
    fn detects_reported_payment_that_no_gateway_recorded() {
        let (mut stage, begun) = ordered();
        let taken = charges(&[charged(&stage, 44)]);
        let received = told(&stage, 44, PaymentStatus::Succeeded);
        let noticed = by(PROVIDER, stage.pay(1, 44, 2_500));
        let all = [begun, taken, noticed];
        check(&stage, &all).expect("an unreported payment is valid");
        let told_too = |more: &[Observation]| check(&stage, &[&all[..], more].concat());
        let error = told_too(std::slice::from_ref(&received)).expect_err("a webhook alone must not confirm a payment");
        assert!(error.contains("no gateway has recorded"), "{error}");
        told_too(&[told(&stage, 44, PaymentStatus::Failed)]).expect_err("the charge succeeded");
        told_too(&[told(&stage, 45, PaymentStatus::Succeeded)]).expect_err("a reported payment requires a charge");
        let again = by("gateway-1", stage.pay(1, 44, 2_500));
        check(&stage, &[&all[..], &[received, again]].concat()).expect("a gateway may record after the webhook");
    }

    #[test]
    fn an_order_that_keeps_more_than_its_price_is_noticed() {
        let (mut stage, begun) = ordered();
        let mut observations = vec![begun, charges(&[charged(&stage, 44), charged(&stage, 45)])];
        observations.extend([44, 45].map(|payment| by("gateway-1", stage.pay(1, payment, 2_500))));
        let error = check(&stage, &observations).expect_err("an unrefunded double payment must fail");
        assert!(error.contains("more than its price"), "{error}");
        observations.push(refund(&mut stage, 2_500));
        check(&stage, &observations).expect("the duplicate payment is refunded");
        observations.remove(3);
        check(&stage, &observations).expect_err("the second charge must be in the log");
    }

    #[test]
    fn detects_refund_missing_from_log() {
        let (mut stage, begun) = ordered();
        let mut observations = vec![begun, charges(&[charged(&stage, 44), charged(&stage, 45)])];
        observations.extend([44, 45].map(|payment| by("gateway-1", stage.pay(1, payment, 2_500))));
        let recorded = record_refund(&mut stage, 2_500);
        let with = |more: &[Observation]| check(&stage, &[&observations[..], more].concat());
        with(std::slice::from_ref(&recorded)).expect_err("a recorded refund must exist at the provider");
        let gone = returned(&stage, 99, 2_500);
        with(&[gone.clone(), recorded.clone()]).expect("the refund matches the log");
        with(&[returned(&stage, 99, 7), recorded.clone()]).expect_err("the amount must match");
        with(&[gone.clone(), returned(&stage, 99, 7), recorded.clone()]).expect_err("one id must not have two amounts");
        let error = with(&[gone, returned(&stage, 98, 2_500), recorded]).expect_err("a double refund must fail");
        assert!(error.contains("is missing from the log"), "{error}");
    }

    #[test]
    fn detects_excess_refund_and_unrecorded_bounce() {
        let (mut stage, begun) = ordered();
        let mut observations = vec![begun, charges(&[charged(&stage, 44), charged(&stage, 45)])];
        observations.extend([44, 45].map(|payment| by("gateway-1", stage.pay(1, payment, 2_500))));
        observations.push(refund(&mut stage, 2_500));
        let with = |more: Observation| {
            check(&stage, &[&observations[..], &[more]].concat()).expect_err("a mismatch must fail")
        };
        assert!(with(returned(&stage, 99, 2_500)).contains("conflicts with the provider's earlier result"));
        assert!(with(returned(&stage, 98, 2_501)).contains("refunds exceed"));
        let mut bounce = returned(&stage, 99, 2_500);
        let visits::Event::Refunded(refunded) = &mut bounce.visits[0] else { panic!("it is a refund") };
        refunded.outcome = PaymentOutcome::Failed;
        assert!(with(bounce).contains("has bounced"));
    }

    #[test]
    fn a_ledger_that_differs_is_noticed() {
        let (mut stage, begun) = ordered();
        let observations = [begun, charges(&[charged(&stage, 44)]), by("gateway-1", stage.pay(1, 44, 2_500))];
        let shows = |sum| {
            let sums = [((charged(&stage, 44).order, PRICE.currency), sum)].into();
            check(
                &stage,
                &[&observations[..], &[visited(&[(None, HttpAction::SeeLedger, Said::Ledger(sums))])]].concat(),
            )
        };
        shows(2_500).expect("the ledger matches the provider");
        shows(5_000).expect_err("a double ledger entry must fail");
    }

    #[test]
    fn detects_order_differing_from_payment() {
        let (mut stage, begun) = ordered();
        let mut observations = vec![begun, charges(&[charged(&stage, 44)])];
        observations.push(by("gateway-1", stage.pay(1, 44, 2_500)));
        let mut last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        let mut checker = Provider::default();
        observations
            .iter()
            .try_for_each(|observation| checker.observe(observation))
            .expect("the unmodified history is valid");
        checker.finish(&last).expect("the unmodified order is valid");
        let id = OrderId::new(stage.group(), 1);
        let query = GetOrder(id, (order_part::View, order_part::Payments));
        let known =
            last.replicas[&(1, stage.group())].ask(query).expect("the query succeeds").expect("the order exists");
        let mut show = |change: fn(&mut vestibule_engine::OrderView)| {
            let (mut order, payments) = known.clone();
            change(&mut order);
            let values = vec![RecordValue::View(order), RecordValue::Payments(payments)];
            let answer = ShardAnswer::OrderRecords(vec![OrderRecord { order: id, values }]);
            let puppet = StubReplica { answer: Some(answer), ..StubReplica::default() };
            last.replicas.insert((1, stage.group()), Rc::new(puppet));
            checker.finish(&last)
        };
        show(|order| order.state = OrderState::Expired).expect_err("a paid order must not be expired");
        show(|order| order.captured.amount = 0).expect_err("the captured amount must match");
        show(|order| order.refunded.amount = 2_500).expect_err("a completed order must not be fully refunded");
        show(|order| order.refunded.amount = 2_501).expect_err("a refund must not exceed the charge");
        show(|_| {}).expect("the unmodified order is valid");
        let lost = StubReplica { answer: Some(ShardAnswer::OrderRecords(Vec::new())), ..StubReplica::default() };
        last.replicas.insert((1, stage.group()), Rc::new(lost));
        checker.finish(&last).expect_err("a lost order must fail");
        let order = OrderId::new(stage.group(), 1);
        let reason = String::new();
        observations.push(stage.run(ShardCommand::RefundOrder(RefundOrder { order, seats: None, reason })));
        check(&stage, &observations).expect_err("the charge must be refunded");
        observations.push(refund(&mut stage, 2_500));
        check(&stage, &observations).expect("the charge is refunded");
    }
}
