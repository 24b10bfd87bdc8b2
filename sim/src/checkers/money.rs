//! The accounts always balance: captured money, minus paid and due refunds, equals the price of the sold seats, minus
//! refunds whose buyers keep their seats. No payment counts twice, no order completes twice, and any overpayment is due
//! for refund. Seats keep the price at which they were held. At the end, no refund is due and cancelled showtimes have
//! no sold seats.
//!
//! Ticket types, discounts and exchanges are priced by [`PriceList`], and every stored line must have that price.

use super::exchange_rule::ExchangeRule;
use super::price_list::{Line, Lines, PriceList, spread, total_of};
use super::replica::Replica;
use super::{Checker, Observation, accepted_command, ordered_hold, taken_back};
use crate::history::Ask;
use crate::order_query::GetOrder;
use crate::player::{CommandResult, Played};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    CounterPayment, Currency, Event, ExchangeSeats, GetSalesBreakdown, GroupId, LineId, LineState, Money, OrderId,
    PaymentId, Places, Rules, Settlement, ShardCommand, ShowtimeId, TicketSelection, order_part,
};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Account {
    captured: i64,
    due: i64,
    refunded: i64,
    /// The price of the seats sold.
    sold: i64,
    /// The part of `sold` that is refunded or due for refund although the buyer keeps the seats.
    spared: i64,
}

struct Order {
    showtime: ShowtimeId,
    /// The prices of the order's hold.
    prices: Vec<Money>,
    /// The lines that were sold with a selection or by an exchange. All others cost the full price.
    lines: Lines,
    rule: ExchangeRule,
    /// What the lines of exchanges count as having cost without a waiver.
    unwaived: BTreeMap<LineId, i64>,
    /// The order's original seats.
    places: Places,
    currency: Currency,
    completed: bool,
    accounts: BTreeMap<Currency, Account>,
}

/// The new lines of an exchange.
struct ExchangePrices {
    /// With the order's discount.
    quoted: Lines,
    /// Also with what earlier waivers cover.
    new: Lines,
}

/// Checks that payments, refunds and the prices of sold seats always balance.
#[derive(Default)]
pub struct MoneyAtRest {
    prices: PriceList,
    /// The groups whose level has the rule `applies_tiers`.
    groups_with_tiers: BTreeSet<GroupId>,
    called_off: BTreeSet<ShowtimeId>,
    orders: BTreeMap<OrderId, Order>,
    payments: BTreeSet<(OrderId, PaymentId)>,
    /// Refunds that were recorded as done: the amount, and whether it bounced since.
    refunds: BTreeMap<(OrderId, PaymentId), (Money, bool)>,
    /// The order of a tour whose passes were just voided, and whose seats are released next.
    voided: Option<OrderId>,
}

impl MoneyAtRest {
    fn order(&self, id: OrderId) -> Result<&Order, String> {
        self.orders.get(&id).ok_or_else(|| format!("{id} was never placed"))
    }

    fn lines(&self, id: OrderId, line_ids: &[LineId]) -> Result<Lines, String> {
        let order = self.order(id)?;
        let line = |line_id: LineId| match order.lines.get(&line_id) {
            Some(line) => Ok((line_id, *line)),
            None => self.prices.full_price(order.showtime, &order.prices, line_id).map(|line| (line_id, line)),
        };
        line_ids.iter().copied().map(line).collect()
    }

    /// The price of places. If the order has its own line prices, they must be all of its original places.
    fn price(&self, id: OrderId, places: &Places) -> Result<i64, String> {
        self.lines(id, &places.line_ids()).map(|lines| total_of(&lines))
    }

    fn take_back(&mut self, id: OrderId, price: i64) -> Result<(), String> {
        let account = self.account(id, self.order(id)?.currency)?;
        account.sold -= price;
        account.spared -= price;
        Ok(())
    }

    /// Prices the new lines of an exchange, before a waiver of its difference.
    fn quote_exchange(
        &self,
        request: &ExchangeSeats,
        added: &[LineId],
        old: &Lines,
        tickets_left: usize,
    ) -> Result<ExchangePrices, String> {
        let id = request.exchange.order;
        let order = self.order(id)?;
        let places = added.iter().copied().collect();
        let mut selection = TicketSelection { types: request.exchange.types.clone(), promo_code: None };
        if self.groups_with_tiers.contains(&id.group()) {
            self.prices.keep_replaced_types(order.showtime, &places, old, tickets_left, &mut selection)?;
        }
        let mut new = self.prices.quote(request.exchange.hold, &places, &selection, true)?.lines;
        let listed = total_of(&new);
        order.rule.apply(old, &mut new);
        let quoted = new.clone();
        let paid = total_of(old);
        let unwaived: i64 = old.iter().map(|(id, line)| *order.unwaived.get(id).unwrap_or(&line.price)).sum();
        // The part of a price change that a waiver has already covered moves no money.
        let covered = total_of(&new).clamp(paid.min(unwaived), paid.max(unwaived)) - paid;
        if covered != 0 {
            let discount = listed - total_of(&new) + covered;
            spread(&mut new, discount);
        }
        Ok(ExchangePrices { quoted, new })
    }

    /// Prices an exchange. The balance then shows whether exactly the difference was paid or became due.
    fn exchange(&mut self, request: &ExchangeSeats, added: &[LineId], difference: Money) -> Result<(), String> {
        let id = request.exchange.order;
        let old = self.lines(id, &request.exchange.line_ids)?;
        let paid = total_of(&old);
        // Only the model counts the use of quotas. Here, the difference that the engine accepted shows how much was left.
        let mut prices = self.quote_exchange(request, added, &old, added.len())?;
        for tickets_left in (0..added.len()).rev() {
            if total_of(&prices.new) - paid == request.expected_difference.amount {
                break;
            }
            let scarcer = self.quote_exchange(request, added, &old, tickets_left)?;
            if total_of(&scarcer.new) - paid == request.expected_difference.amount {
                prices = scarcer;
            }
        }
        let ExchangePrices { quoted, mut new } = prices;
        if request.settlement == Settlement::Waive {
            let listed: i64 = new.values().map(|line| line.price + line.discount).sum();
            spread(&mut new, listed - paid);
        }
        let account = self.account(id, difference.currency)?;
        let kept = account.sold - account.spared;
        let change = total_of(&new) - total_of(&old);
        if difference.amount != change.max(-kept) {
            return Err(format!("{id} exchanged {old:?} for {new:?}, but the difference is {}", difference.amount));
        }
        account.sold += change;
        account.spared += change - difference.amount;
        self.orders.entry(id).and_modify(|order| {
            let shares = quoted.values().map(|line| line.discount);
            order.rule.shares.retain(|line, _| !old.contains_key(line));
            order.rule.shares.extend(added.iter().copied().zip(shares));
            order.unwaived.extend(added.iter().copied().zip(quoted.values().map(|line| line.price)));
            order.lines.extend(added.iter().copied().zip(new.into_values()));
        });
        Ok(())
    }

    /// Checks a replica's lines of an order that has its own line prices. Returns their sum.
    fn check_lines(&self, id: OrderId, replica: &dyn Replica) -> Result<i64, String> {
        let Some(all) = replica.ask(GetOrder(id, order_part::Lines))? else {
            return Err(format!("{id} has no lines"));
        };
        let stored = all.lines.iter().filter(|it| it.state != LineState::Void).map(|it| {
            (it.line_id, Line { ticket_type: it.ticket_type, price: it.price.amount, discount: it.discount.amount })
        });
        let stored: Lines = stored.collect();
        let expected = self.lines(id, &stored.keys().copied().collect::<Vec<_>>())?;
        if stored != expected {
            return Err(format!("the lines of {id} are {stored:?}, but the log implies {expected:?}"));
        }
        Ok(total_of(&stored))
    }

    /// Checks that the sales by ticket type add up to the sold lines.
    fn check_breakdown(&self, showtime: ShowtimeId, replica: &dyn Replica) -> Result<(), String> {
        let orders = self.orders.values().filter(|order| order.showtime == showtime);
        let sold: i64 = orders.filter_map(|order| order.accounts.get(&order.currency)).map(|it| it.sold).sum();
        match replica.ask(GetSalesBreakdown(showtime))? {
            Some(it) if it.by_type.values().map(|it| it.revenue).sum::<i64>() == sold => Ok(()),
            answer => Err(format!("{showtime} has sold tickets for {sold}, but reports {answer:?}")),
        }
    }

    /// Finds the order whose seats were taken back. For a cancelled showtime, this is the newest order that still has
    /// those seats.
    fn refunded(&self, showtime: ShowtimeId, places: &Places, reported: Option<&CommandResult>) -> Option<OrderId> {
        if !self.called_off.contains(&showtime) {
            let Ask::Shard(command) = &reported?.ask else { return None };
            return taken_back(command).map(|(order, _)| order);
        }
        let is_it = |order: &Order| {
            let has_seats = order.accounts.get(&order.currency).is_some_and(|account| account.sold > 0);
            order.showtime == showtime && has_seats && places.seats.iter().all(|seat| order.places.seats.contains(seat))
        };
        self.orders.iter().rfind(|(_, order)| is_it(order)).map(|(id, _)| *id)
    }

    fn account(&mut self, order: OrderId, currency: Currency) -> Result<&mut Account, String> {
        let order = self.orders.get_mut(&order).ok_or_else(|| format!("{order} was never placed"))?;
        Ok(order.accounts.entry(currency).or_default())
    }

    fn command(&mut self, group: GroupId, reported: &CommandResult) -> Result<(), String> {
        if let Some(ShardCommand::RaiseLevel(raise)) = accepted_command(reported)
            && Rules::at(raise.to).applies_tiers
        {
            self.groups_with_tiers.insert(group);
        }
        self.prices.begin(reported);
        for record in &reported.events {
            let showtime = record.showtime.unwrap_or_default();
            self.event(showtime, &record.event, Some(reported))
                .map_err(|what| format!("event {}: {what}", record.sequence))?;
        }
        Ok(())
    }

    fn event(&mut self, showtime: ShowtimeId, event: &Event, reported: Option<&CommandResult>) -> Result<(), String> {
        self.prices.event(showtime, event);
        let command = match reported.map(|reported| &reported.ask) {
            Some(Ask::Shard(command)) => Some(&**command),
            _ => None,
        };
        let exchange = if let Some(ShardCommand::ExchangeSeats(request)) = command { Some(request) } else { None };
        match event {
            Event::ShowtimeCanceled { .. } => drop(self.called_off.insert(showtime)),
            Event::SeatsExchanged { added, difference, .. } => {
                self.exchange(exchange.ok_or("nobody asked for the exchange")?, added, *difference)?;
            }
            Event::PassesVoided { .. } | Event::SeatsReleased { .. } if exchange.is_some() => {}
            // Standing places of one area can differ in price, and only this event says which ones are taken back.
            Event::PassesVoided { order, line_ids, .. } if !self.order(*order)?.lines.is_empty() => {
                self.take_back(*order, total_of(&self.lines(*order, line_ids)?))?;
            }
            Event::PassesVoided { order, .. } if showtime.tour().is_some() => self.voided = Some(*order),
            Event::OrderPlaced { order, places, total, .. } => {
                let hold = command.and_then(ordered_hold).map(|(hold, _)| hold);
                let prices = self.prices.prices_of(showtime, hold)?.to_vec();
                let quote = command.map_or(Ok(None), |command| self.prices.quote_order(command, places))?;
                let (lines, promo) = quote.map(|quote| (quote.lines, quote.promo)).unwrap_or_default();
                let payment =
                    if let Some(ShardCommand::SellAtCounter(it)) = command { Some(&it.payment) } else { None };
                let rule = ExchangeRule {
                    is_complimentary: matches!(payment, Some(CounterPayment::Complimentary { .. })),
                    promo,
                    shares: lines.iter().map(|(id, line)| (*id, line.discount)).collect(),
                };
                let fresh = Order {
                    unwaived: BTreeMap::new(),
                    showtime,
                    prices,
                    lines,
                    rule,
                    places: places.clone(),
                    currency: total.currency,
                    completed: false,
                    accounts: BTreeMap::new(),
                };
                self.orders.insert(*order, fresh);
                let price = self.price(*order, places)?;
                if total.amount != price {
                    return Err(format!("{order} costs {}, but its seat prices total {price}", total.amount));
                }
            }
            Event::OrderCompleted { order, places, .. } => {
                let price = self.price(*order, places)?;
                let known = self.orders.get_mut(order).ok_or_else(|| format!("{order} was never placed"))?;
                if std::mem::replace(&mut known.completed, true) {
                    return Err(format!("{order} completed twice"));
                }
                let currency = known.currency;
                let account = self.account(*order, currency)?;
                account.sold += price;
                // Bank transfers accumulate. Earlier partial transfers cover the rest of the price, so they are no
                // longer due for refund.
                let transfer = match command {
                    Some(ShardCommand::RecordTransfer(request)) => Some(request),
                    Some(ShardCommand::BookStatementLine(line) | ShardCommand::BookSeparateTransfer(line)) => {
                        Some(&line.transfer)
                    }
                    _ => None,
                };
                if let Some(request) = transfer {
                    account.due -= (price - request.amount.amount).max(0);
                }
            }
            Event::SeatsReleased { places, .. } => {
                let order = self.voided.take().or_else(|| self.refunded(showtime, places, reported));
                let Some(order) = order else { return Ok(()) };
                if self.order(order)?.lines.is_empty() {
                    self.take_back(order, self.price(order, places)?)?;
                }
            }
            Event::PaymentSucceeded { order, payment, amount } => {
                if !self.payments.insert((*order, *payment)) {
                    return Err(format!("{payment} was captured twice for {order}"));
                }
                self.account(*order, amount.currency)?.captured += amount.amount;
            }
            Event::RefundDue { order, amount, .. } => {
                let is_refund =
                    |it: &ShardCommand| matches!(it, ShardCommand::RefundPart(_)) || taken_back(it).is_some();
                let by_organiser = exchange.is_none() && command.is_some_and(is_refund);
                // A cancellation and an exclusion refund in steps, without a command.
                let is_automatic = self.called_off.contains(&showtime) || command.is_none();
                let account = self.account(*order, amount.currency)?;
                // The previous event released the order's seats.
                let by_organiser = by_organiser || is_automatic && account.spared < 0;
                account.due += amount.amount;
                account.spared += if by_organiser { amount.amount } else { 0 };
            }
            Event::PaymentRefunded { order, refund, amount } => {
                if self.refunds.insert((*order, *refund), (*amount, false)).is_some() {
                    return Err(format!("refund {refund} of {order} was paid twice"));
                }
                let account = self.account(*order, amount.currency)?;
                account.refunded += amount.amount;
                account.due -= amount.amount;
            }
            // If the refund was already recorded as paid, it has bounced and is due again.
            Event::RefundFailed { order, refund, amount } => {
                let Some((gone, has_bounced)) = self.refunds.get_mut(&(*order, *refund)) else { return Ok(()) };
                if std::mem::replace(has_bounced, true) || gone != amount {
                    return Err(format!(
                        "refund {refund} of {order} bounced twice, or with a different amount than was refunded"
                    ));
                }
                let account = self.account(*order, amount.currency)?;
                account.refunded -= amount.amount;
                account.due += amount.amount;
            }
            _ => {}
        }
        Ok(())
    }

    fn entry(&mut self, played: &Played) -> Result<(), String> {
        for record in &played.due {
            let booked = self.event(record.showtime.unwrap_or_default(), &record.event, None);
            booked.map_err(|what| format!("event {}: {what}", record.sequence))?;
        }
        played.commands.iter().try_for_each(|reported| self.command(played.group, reported))?;
        for (id, order) in self.orders.iter().filter(|(id, _)| id.group() == played.group) {
            for (currency, account) in &order.accounts {
                let Account { captured, due, refunded, sold, spared } = *account;
                let is_right = captured - refunded - due == sold - spared && (0..=sold).contains(&spared);
                if !is_right || due < 0 {
                    return Err(format!(
                        "{id} does not balance after entry {}: {account:?} in {currency:?}",
                        played.position.index
                    ));
                }
            }
        }
        Ok(())
    }
}

impl Checker for MoneyAtRest {
    fn name(&self) -> &'static str {
        "money"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| self.entry(played))
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for (id, order) in &self.orders {
            for (currency, account) in &order.accounts {
                if account.sold > 0 && self.called_off.contains(&order.showtime) {
                    return Err(format!("{id} still has sold seats, although its showtime was canceled"));
                }
                // A refund that bounced stays due until staff pay it.
                let mut is_left_to_staff = false;
                for (_, replica) in last.replicas.iter().filter(|((_, group), _)| *group == id.group()) {
                    let payments = replica.ask(GetOrder(*id, order_part::Payments))?;
                    is_left_to_staff |= payments.is_some_and(|view| super::is_left_to_staff(&view));
                }
                let kept = account.captured - account.refunded - account.due;
                if (account.due != 0 && !is_left_to_staff) || kept != account.sold - account.spared {
                    return Err(format!("{id} is unsettled at the end of the run: {account:?} in {currency:?}"));
                }
            }
        }
        for (&id, order) in &self.orders {
            let account = order.accounts.get(&order.currency).copied().unwrap_or_default();
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == id.group()) {
                let Some(view) = replica.ask(GetOrder(id, order_part::View))? else {
                    return Err(format!("node {node} is missing {id}"));
                };
                let sold = match order.lines.is_empty() {
                    true => self.price(id, &view.places)?,
                    false => self.check_lines(id, &**replica).map_err(|what| format!("node {node}: {what}"))?,
                };
                let captured = view.captured.amount;
                let due = view.refund_due.amount;
                let refunded = view.refunded.amount;
                let sold = if order.completed { sold } else { 0 };
                let there = Account { captured, due, refunded, sold, spared: sold - (captured - due - refunded) };
                if there != account {
                    return Err(format!(
                        "the account of {id} on node {node} is {there:?}, but the log implies {account:?}"
                    ));
                }
            }
        }
        let priced = self.orders.values().filter(|order| !order.lines.is_empty());
        for showtime in priced.map(|order| order.showtime).collect::<BTreeSet<_>>() {
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == showtime.group()) {
                self.check_breakdown(showtime, &**replica).map_err(|what| format!("node {node}: {what}"))?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, StubReplica, joined};
    use super::*;
    use std::rc::Rc;
    use vestibule_engine::{AreaId, PaymentOutcome, RecordRefund, RefundOrder, SeatId, ShardAnswer, UserId};

    const ANN: UserId = UserId(7);

    /// An order is paid twice, receives a third, incorrect payment, and is refunded. Everything except `left` is paid
    /// back.
    fn sale(left: i64) -> (Stage, Observation) {
        let mut stage = Stage::without_queue();
        let mut observations = vec![stage.open(), stage.hold(ANN, &[SeatId(4)]), stage.place(ANN, 1)];
        observations.extend([
            stage.pay(1, 1, 7),
            stage.pay(1, 2, 2_500),
            stage.pay(1, 2, 2_500),
            stage.pay(1, 3, 2_500),
        ]);
        let order = OrderId::new(stage.group(), 1);
        let reason = String::new();
        observations.push(stage.run(ShardCommand::RefundOrder(RefundOrder { order, seats: None, reason })));
        let refund = PaymentId(4);
        let outcome = PaymentOutcome::Succeeded;
        let amount = Money { amount: 5_007 - left, ..super::super::stage::PRICE };
        observations.push(stage.run(ShardCommand::RecordRefund(RecordRefund { order, refund, outcome, amount })));
        let observation = joined(observations);
        (stage, observation)
    }

    #[test]
    fn detects_unbalanced_accounts() {
        let (_, observation) = sale(0);
        MoneyAtRest::default().observe(&observation).expect("the unmodified history is valid");
        let kinds = ["payments.succeeded", "payments.refund.due", "orders.completed"];
        for kind in kinds {
            let (_, mut observation) = sale(0);
            let commands = observation.played.iter_mut().flat_map(|played| &mut played.commands);
            let reported =
                { commands }.find(|reported| reported.events.iter().any(|record| record.event.kind() == kind));
            reported.expect("the fixture emits this event").events.retain(|record| record.event.kind() != kind);
            MoneyAtRest::default().observe(&observation).expect_err(kind);
        }
        for kind in ["payments.succeeded", "orders.completed"] {
            let (_, mut observation) = sale(0);
            let commands = observation.played.iter_mut().flat_map(|played| &mut played.commands);
            let reported =
                { commands }.find(|reported| reported.events.iter().any(|record| record.event.kind() == kind));
            let reported = reported.expect("the fixture emits this event");
            reported.events.extend(reported.events.clone());
            MoneyAtRest::default().observe(&observation).expect_err(kind);
        }
    }

    #[test]
    fn a_price_of_another_category_is_noticed() {
        let mut stage = Stage::without_queue();
        let gallery = AreaId(1);
        let observations = [
            stage.open(),
            stage.hold(ANN, &[SeatId(4)]),
            stage.hold_area(ANN, gallery, 2),
            stage.place(ANN, 1),
            stage.place(ANN, 2),
        ];
        let observation = joined(observations);
        let check = |entry: usize, price: i64| {
            let mut observation = observation.clone();
            let mut events = observation.played[entry].commands[0].events.iter_mut();
            let placed = events.find_map(|record| match &mut record.event {
                Event::OrderPlaced { total, .. } => Some(total),
                _ => None,
            });
            placed.expect("an order was placed").amount = price;
            MoneyAtRest::default().observe(&observation)
        };
        let seat = 4;
        let places = 5;
        check(seat, 2_500).expect("a floor seat costs the floor price");
        check(places, 2 * 2_700).expect("two gallery places cost twice the gallery price");
        let wrong = check(seat, 2_700).expect_err("a floor seat at the gallery price must fail");
        assert!(wrong.contains("costs 2700, but its seat prices total 2500"), "{wrong}");
        check(places, 2 * 2_500).expect_err("gallery places at the floor price must fail");
    }

    #[test]
    fn detects_wrong_discount_and_wrong_difference() {
        let (stage, observation) = Stage::box_office();
        let mut checker = MoneyAtRest::default();
        checker.observe(&observation).expect("the unmodified history is valid");
        checker
            .finish(&Observation { replicas: stage.replicas(&[1]), ..Observation::default() })
            .expect("the replica matches");
        for is_placed in [true, false] {
            let mut observation = observation.clone();
            let mut events =
                observation.played.iter_mut().flat_map(|it| &mut it.commands).flat_map(|it| &mut it.events);
            let amount = events.find_map(|record| match &mut record.event {
                Event::OrderPlaced { total, .. } if is_placed => Some(total),
                Event::SeatsExchanged { difference, .. } => Some(difference),
                _ => None,
            });
            amount.expect("the fixture emits this event").amount += 1;
            MoneyAtRest::default().observe(&observation).expect_err("an amount that is off by one must fail");
        }
    }

    #[test]
    fn a_refund_that_bounces_is_due_again() {
        let (mut stage, observation) = sale(0);
        let mut checker = MoneyAtRest::default();
        checker.observe(&observation).expect("the unmodified history is valid");
        let order = OrderId::new(stage.group(), 1);
        let refund = PaymentId(4);
        let amount = Money { amount: 5_007, ..super::super::stage::PRICE };
        let request = RecordRefund { order, refund, outcome: PaymentOutcome::Failed, amount };
        checker.observe(&stage.run(ShardCommand::RecordRefund(request.clone()))).expect("a refund may be due again");
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect_err("no refund may be due at the end");
        let request = RecordRefund { refund: PaymentId(5), outcome: PaymentOutcome::Succeeded, ..request };
        checker.observe(&stage.run(ShardCommand::RecordRefund(request))).expect("the retried refund succeeds");
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect("no refund is due");
    }

    #[test]
    fn detects_refund_still_due_at_end() {
        let (stage, observation) = sale(7);
        let mut checker = MoneyAtRest::default();
        checker.observe(&observation).expect("a refund may be due during the run");
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect_err("no refund may be due at the end");
    }

    #[test]
    fn detects_replica_accounts_differing_from_log() {
        let (mut stage, observation) = sale(0);
        let mut checker = MoneyAtRest::default();
        checker.observe(&observation).expect("the unmodified history is valid");
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect("the replica matches the log");
        stage.pay(1, 9, 5);
        checker.finish(&last).expect_err("a replica with an extra payment must fail");
        let (stage, mut observation) = sale(0);
        for reported in observation.played.iter_mut().flat_map(|played| &mut played.commands) {
            reported.events.retain(|record| record.event.kind() != "payments.refunded");
        }
        let mut checker = MoneyAtRest::default();
        checker.observe(&observation).expect("a refund may be due during the run");
        let mut last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect_err("a replica with an extra refund must fail");
        let lost = StubReplica { answer: Some(ShardAnswer::OrderRecords(Vec::new())), ..StubReplica::default() };
        last.replicas.insert((1, stage.group()), Rc::new(lost));
        checker.finish(&last).expect_err("a lost order must fail");
    }
}
