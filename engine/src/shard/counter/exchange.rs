//! `ExchangeSeats`: replaces tickets of a completed order with the places of a counter hold, in one step.

use super::sales::check_customer;
use super::{NewEntry, negated};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::attributes::PromoRule;
use crate::shard::holds::{apply_place_changes, count};
use crate::shard::orders::{AMOUNT_MAX, CAPTURED_MAX, capture, net_captured};
use crate::shard::passes::prices::LinePrice;
use crate::shard::pricing::{PricedFor, apply_promo, check_selection, require_amount, set_discount};
use crate::shard::tax::CreditedLine;
use crate::{
    CounterAccount, CounterEntryKind, CounterMethod, CounterRefusal, Event, Exchange, ExchangeQuote, ExchangeSeats,
    LineId, Money, ORDER_LINES_MAX, OrderAccount, OrderId, OrderState, OrderView, Outcome, PaymentId, PaymentOutcome,
    PaymentView, Places, PromoEffect, PromoLimits, Quote, QuotedLine, Refusal, SEATS_PER_HOLD_MAX, Settlement, Tender,
    TicketSelection,
};
use std::collections::BTreeSet;

/// The reason of an exchange's released seats and refund.
const REASON: &str = "the seats were exchanged";

/// A validated exchange.
struct CheckedExchange {
    quote: ExchangeQuote,
    /// The old lines with their prices, ordered by id.
    old: Vec<CreditedLine>,
    /// The value of the further free or discounted tickets that the order gets.
    given_away: i64,
    /// How much more the new lines are reduced than the old ones.
    reduced: i64,
    /// The new lines as they would cost without any waiver.
    unwaived: Vec<QuotedLine>,
}

/// Changes the discount of a quote, unless the quote already has this total.
fn set_total(quote: &mut Quote, total: i64) {
    if quote.total.amount != total {
        set_discount(quote, quote.lines.iter().map(|it| it.price + it.discount).sum::<i64>() - total);
    }
}

/// What an exchange for lines that cost `new` charges. A waiver made `paid` differ from `unwaived`, and any price
/// between the two costs nothing, so that the waived amount is neither charged nor paid out.
fn difference_after_waiver(new: i64, paid: i64, unwaived: i64) -> i64 {
    new - new.clamp(paid.min(unwaived), paid.max(unwaived))
}

impl CheckedExchange {
    fn given_away(&self, settlement: Settlement) -> i64 {
        self.given_away + if settlement == Settlement::Waive { self.quote.difference.amount.max(0) } else { 0 }
    }
}

impl Shard {
    pub(crate) fn given_away_by_exchange(&self, args: &ExchangeSeats) -> Result<Money, Refusal> {
        let checked = self.quote_exchange(&args.exchange)?;
        require_amount(args.expected_difference, checked.quote.difference)?;
        Ok(Money { amount: checked.given_away(args.settlement), ..checked.quote.old })
    }

    pub(crate) fn exchange_within_limit(
        &mut self,
        args: &ExchangeSeats,
        limit: i64,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let more = self.given_away_by_exchange(args)?.amount - args.expected_difference.amount.min(0);
        let earlier = self.order_account(args.exchange.order).map_or(0, |it| it.counter_outflow());
        if more > 0 && earlier.saturating_add(more) > limit {
            return Err(Refusal::AtCapacity { what: OrderAccount::LIMIT_NAME.into() });
        }
        self.exchange_seats(args, events)
    }

    pub(crate) fn check_reduction_limit(&self, args: &ExchangeSeats, limit: i64) -> Result<(), Refusal> {
        let more = self.quote_exchange(&args.exchange)?.reduced;
        if more > 0 && self.reduced_so_far(args.exchange.order).saturating_add(more) > limit {
            return Err(Refusal::AtCapacity { what: CounterAccount::LIMIT_NAME.into() });
        }
        Ok(())
    }

    /// A sold line as it would have cost without any waiver.
    fn unwaived_line(&self, order: &OrderView, line_id: LineId, sold: LinePrice) -> QuotedLine {
        let stored = self.attributes_of(order.order);
        let discount = stored.and_then(|it| it.promo_shares.get(&line_id).copied()).unwrap_or(sold.discount);
        // An exchange below level 6 stored no such price, but a waived surcharge is part of its discount.
        let derived = sold.price + (sold.discount - discount).max(0);
        let price = stored.and_then(|it| it.unwaived_prices.get(&line_id).copied()).unwrap_or(derived);
        let category = self.showtimes[&order.showtime].category_of(line_id);
        QuotedLine { line_id, category, ticket_type: sold.ticket_type, price, discount }
    }

    /// Applies the rule by which an order was discounted to the lines that replace `old`. A waiver is no such rule.
    fn reapply_discount(&self, order: &OrderView, old: &[LineId], new: &mut Quote) {
        if self.counter.entries_of(order.order).first().is_some_and(|it| it.method == CounterMethod::Complimentary) {
            return set_discount(new, new.total.amount);
        }
        let Some(current) = self.current_promo_effect(order) else { return };
        let stored = self.attributes_of(order.order);
        let rule = stored.and_then(|it| it.promo_rule.as_ref());
        let PromoRule { mut effect, mut limits } =
            rule.cloned().unwrap_or(PromoRule { effect: current, limits: PromoLimits::default() });
        // The other lines keep their share of the code, even if they were refunded.
        let mut listed = 0;
        let mut discounted = 0;
        for (line_id, it) in self.unexchanged_prices(order.order) {
            let share = stored.and_then(|it| it.promo_shares.get(&line_id).copied()).unwrap_or(it.discount);
            if old.contains(&line_id) {
                listed = listed + it.price + it.discount;
                discounted += share;
            } else if share > 0 {
                limits.tickets_max = limits.tickets_max.map(|max| max.saturating_sub(1));
                if let PromoEffect::Amount(unused) = &mut effect {
                    *unused = (*unused - share).max(0);
                }
            }
        }
        let full = new.total.amount;
        apply_promo(new, effect, &limits);
        // An order from before level 5 has no stored rule. If the code does not explain its discount, the code was edited.
        if rule.is_none() && effect.discount_on(listed).abs_diff(discounted) > old.len() as u64 {
            let at_old_rate = i128::from(full) * i128::from(discounted) / i128::from(listed.max(1));
            set_discount(new, new.discount.amount.min(at_old_rate as i64));
        }
    }

    pub(crate) fn answer_exchange_quote(&self, exchange: &Exchange) -> Result<ExchangeQuote, Refusal> {
        self.quote_exchange(exchange).map(|checked| checked.quote)
    }

    fn quote_exchange(&self, args: &Exchange) -> Result<CheckedExchange, Refusal> {
        check_customer(args.customer)?;
        check_selection(&args.types, None)?;
        if !(1..=SEATS_PER_HOLD_MAX as usize).contains(&args.line_ids.len()) {
            let reason = format!("{} is not between 1 and {SEATS_PER_HOLD_MAX}", args.line_ids.len());
            return Err(Refusal::out_of_bounds("spots", reason));
        }
        let hold = self.hold_of(args.hold, args.customer)?;
        let order =
            self.order(args.order).ok().filter(|it| it.showtime == hold.showtime).ok_or(Refusal::NoSuchOrder)?;
        self.showtime(order.showtime)?.require_not_cancelled()?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        self.require_not_withheld(order.showtime, &hold.places)?;
        let replaced = self.line_prices(order).into_iter().filter(|(line_id, _)| args.line_ids.contains(line_id));
        let replaced = Vec::from_iter(replaced.map(|(_, price)| price.ticket_type));
        let types = self.keep_replaced_types(hold, &args.types, &replaced);
        let selection = TicketSelection { types, promo_code: None };
        let mut new = self.quote(args.hold, hold, &selection, PricedFor::Counter)?;
        if order.state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        let line_ids: Vec<LineId> = args.line_ids.iter().copied().collect::<BTreeSet<_>>().into_iter().collect();
        let prices = self.check_exchange(order, &line_ids, &hold.places)?;

        self.check_type_limits(order.showtime, &new, &Vec::from_iter(prices.iter().map(|it| it.1.ticket_type)))?;
        let old_discount: i64 = prices.iter().map(|it| it.1.discount).sum();
        if self.state.rules().reprices_exchanges {
            self.reapply_discount(order, &line_ids, &mut new);
        } else {
            let inherited = old_discount.min(new.total.amount);
            set_discount(&mut new, inherited);
        }
        let is_gift = new.lines.len() > prices.len() || new.lines.iter().any(|it| it.price == 0);
        let more_discount = if is_gift { (new.discount.amount - old_discount).max(0) } else { 0 };
        // A ticket of a free type that only moves was counted when it was sold.
        let showtime = self.showtime(order.showtime)?;
        let was_free = prices.iter().filter(|it| it.1.price + it.1.discount == 0);
        let counted: i64 =
            was_free.map(|it| showtime.prices_of(args.hold)[usize::from(showtime.category_of(it.0).0)].amount).sum();
        let given_away = more_discount + (self.value_of_free_types(args.hold, &new) - counted).max(0);
        let old = Money { amount: prices.iter().map(|it| it.1.price).sum(), ..order.total };
        let old_lines: Vec<QuotedLine> = prices.iter().map(|it| self.unwaived_line(order, it.0, it.1)).collect();
        let reduction = |lines| self.reduction_of(order.showtime, args.hold, lines);
        let reduced = (reduction(&new.lines) - reduction(&old_lines)).max(0);
        let unwaived = new.lines.clone();
        if self.state.rules().carries_waivers {
            let charged =
                difference_after_waiver(new.total.amount, old.amount, old_lines.iter().map(|it| it.price).sum());
            set_total(&mut new, old.amount + charged);
        }
        let difference = Money { amount: (new.total.amount - old.amount).max(-net_captured(order)), ..old };
        let quote = ExchangeQuote { new, old, difference };
        let old = prices.iter().map(|it| CreditedLine { id: it.0, price: it.1.price }).collect();
        Ok(CheckedExchange { quote, old, given_away, reduced, unwaived })
    }

    pub(crate) fn exchange_seats(&mut self, args: &ExchangeSeats, events: &mut Events) -> Result<Outcome, Refusal> {
        let checked = self.quote_exchange(&args.exchange)?;
        let given_away = checked.given_away(args.settlement);
        let CheckedExchange { quote, old, reduced, unwaived, .. } = checked;
        let ExchangeQuote { mut new, old: old_price, mut difference } = quote;
        require_amount(args.expected_difference, difference)?;
        let tender = match args.settlement {
            Settlement::Refund if difference.amount > 0 => return Err(CounterRefusal::DifferenceUnpaid.into()),
            Settlement::Refund => None,
            Settlement::Now(tender) => (difference.amount != 0).then_some(tender),
            Settlement::Waive => {
                let discount = new.total.amount + new.discount.amount - old_price.amount;
                set_discount(&mut new, discount);
                difference.amount = 0;
                None
            }
        };
        let id = args.exchange.order;
        let payment = args.payment_id;
        let order = self.order(args.exchange.order)?;
        if tender.is_some() {
            self.check_new_transaction(order, payment, difference.amount < 0)?;
        }
        let is_too_large = tender.is_some() && -difference.amount > AMOUNT_MAX;
        if is_too_large || difference.amount > CAPTURED_MAX - order.captured.amount {
            return Err(Refusal::AtCapacity { what: "amounts of the order".into() });
        }
        if self.line_count(order) + new.lines.len() > ORDER_LINES_MAX {
            return Err(Refusal::AtCapacity { what: "lines of the order".into() });
        }
        self.check_entry_limit(id)?;
        self.check_generations_left(id)?;

        let showtime = order.showtime;
        let credited = old_price.amount.min(net_captured(order));
        let voided: Vec<LineId> = old.iter().map(|it| it.id).collect();
        self.begin_sale_change(id);
        let documented = self.issue_credit_note(id, credited, &old);
        self.release_unordered_hold(args.exchange.hold, events);
        let added = self.swap_places(id, &voided, &new, events);
        self.settle_difference(id, payment, difference, tender, events);
        if self.state.rules().reprices_exchanges {
            let version = self.former_types(showtime).len() as u32;
            let stored = self.attributes_mut(id);
            stored.promo_shares.extend(added.iter().copied().zip(unwaived.iter().map(|it| it.discount)));
            stored.type_versions.extend(added.iter().map(|&line_id| (line_id, version)));
            if args.settlement == Settlement::Waive && args.expected_difference.amount < 0 {
                *stored.retained.entry(payment).or_default() -= args.expected_difference.amount;
            }
        }
        if self.state.rules().carries_waivers {
            let prices = added.iter().copied().zip(unwaived.iter().map(|it| it.price));
            self.attributes_mut(id).unwaived_prices.extend(prices);
        }
        let cause = crate::SaleCause::Exchange((difference.amount > 0).then_some(payment));
        self.book_sale_change(id, cause, self.state.now);
        self.record_given_away(id, payment, given_away);
        self.record_reduction(id, reduced);
        // Money that was taken before the showtime had tax terms gets no receipt later.
        if self.state.rules().freezes_documents {
            self.issue_exchange_receipt(id, (documented + difference.amount).max(0), &added);
        } else if credited == 0 || !self.receipts.of(id).is_empty() {
            self.issue_receipt(id, credited + difference.amount, Some(&added));
        }
        let method = tender.map_or(CounterMethod::NoPayment, CounterMethod::Tender);
        let amount = if tender.is_some() { difference } else { Money::zero(difference.currency) };
        let kind = CounterEntryKind::Exchange;
        let tickets = added.len() as i32 - voided.len() as i32;
        self.append_entry(id, NewEntry { clerk: args.clerk, kind, method, amount, tickets, payment });
        events.push(showtime, Event::SeatsExchanged { order: id, voided, added, difference });
        Ok(self.ordered(id))
    }

    /// Sells the quoted places, which are free, to an order, and takes back the lines `voided`. Returns the new lines.
    fn swap_places(&mut self, id: OrderId, voided: &[LineId], new: &Quote, events: &mut Events) -> Vec<LineId> {
        let added = self.add_exchanged_lines(id, voided, &new.lines);
        added.iter().for_each(|&line_id| self.skip_lost_generations(id, line_id));
        let places: Places = added.iter().copied().collect();
        let order = self.order_mut(id);
        order.places = apply_place_changes(&order.places, &places, &Places::default());
        let showtime_id = order.showtime;
        let user = order.user;
        let showtime = self.showtime_mut(showtime_id);
        showtime.hold(&places);
        showtime.sell(&places);
        showtime.change_taken(user, |taken| taken + count(&places));
        self.update_address_count(id, |taken| taken + count(&places));
        self.count_order_places(id, crate::SeatState::Available, crate::SeatState::Sold, count(&places));
        events.push(showtime_id, Event::SeatsPurchased { order: id, places });
        self.take_back(id, voided.iter().copied().collect(), Some(voided), REASON, events);
        added
    }

    /// Takes a positive difference, or makes a negative one due and pays it out if a tender is given.
    fn settle_difference(
        &mut self,
        id: OrderId,
        payment: PaymentId,
        difference: Money,
        tender: Option<Tender>,
        events: &mut Events,
    ) {
        let showtime = self.order_mut(id).showtime;
        let at = self.state.now;
        if let (Some(tender), 1..) = (tender, difference.amount) {
            let outcome = PaymentOutcome::Succeeded;
            self.append_payment(id, None, PaymentView { payment, outcome, amount: difference, at, refund: false });
            capture(self.order_mut(id), difference, true);
            self.put_counter_payment(id, payment, difference, tender);
            events.push(showtime, Event::PaymentSucceeded { order: id, payment, amount: difference });
        } else if difference.amount < 0 {
            let amount = negated(difference);
            self.order_mut(id).refund_due.amount += amount.amount;
            events.push(showtime, Event::RefundDue { order: id, amount, reason: REASON.to_owned() });
            self.plan_refund(id, None);
            self.record_refunded_lines(id, amount.amount, Vec::new());
            tender.into_iter().for_each(|tender| self.pay_out(id, payment, amount, tender, events));
        }
    }
}
