//! Turns an order's movements into the rows of the sales report, which add up to [`Totals::of_order`].
//!
//! Movements are read in the order in which they were recorded, and a row depends only on those before it. A later movement
//! therefore never changes the figures of an earlier one.

use super::totals::Totals;
use crate::common::time_zones;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    BY_WRITE_OFF, Currency, MoneyMovement, OrderMovements, PaymentId, SaleCause, SaleChange, TicketCount, TicketGroup,
    Timestamp, TransactionKind,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum EntryKind {
    Sale,
    /// Money that bought nothing: a part payment, an overpayment or a late payment.
    Payment,
    Exchange,
    /// A payment that was undone or recalled, and the tickets that it had bought.
    Reversal,
    Refund,
    /// A refund that was not paid on the day on which it became due.
    RefundDue,
    /// What a buyer owes after getting money back twice, or has since paid of that.
    Shortfall,
    WriteOff,
    Dispute,
    OutsideRefund,
}

impl EntryKind {
    /// The suffix of the translation key.
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::Sale => "sale",
            Self::Payment => "payment",
            Self::Exchange => "exchange",
            Self::Reversal => "reversal",
            Self::Refund => "refund",
            Self::RefundDue => "refund-pending",
            Self::Shortfall => "shortfall",
            Self::WriteOff => "write-off",
            Self::Dispute => "dispute",
            Self::OutsideRefund => "outside-refund",
        }
    }

    fn is_refund(self) -> bool {
        matches!(self, Self::Refund | Self::RefundDue)
    }
}

#[derive(Debug, Clone)]
pub(super) struct Entry {
    pub(super) days: Days,
    pub(super) kind: EntryKind,
    pub(super) tickets: Option<TicketGroup>,
    /// Negative for returned seats.
    pub(super) seats: i64,
    pub(super) totals: Totals,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Days {
    pub(super) booked: Date,
    pub(super) recorded: Date,
}

/// A sale change with the money movement that caused it, or either of them alone.
struct Step<'a> {
    recorded_at: Timestamp,
    money: Option<&'a MoneyMovement>,
    change: Option<&'a SaleChange>,
}

/// The part of a refund that is for one group of tickets, or for none.
#[derive(Clone, Copy)]
struct Share<'a> {
    tickets: Option<&'a TicketGroup>,
    amount: i64,
    /// The index of the entry that made it due.
    entry: usize,
}

#[derive(Default)]
struct OrderEntries<'a> {
    entries: Vec<Entry>,
    sold: BTreeSet<&'a TicketGroup>,
    /// The refunds that are due, oldest first.
    due: Vec<Share<'a>>,
    paid_out: BTreeMap<PaymentId, Vec<Share<'a>>>,
}

/// The entries of an order's movements in its own currency.
pub(super) fn order_entries(movements: &OrderMovements, currency: Currency, zone: &TimeZone) -> Vec<Entry> {
    let mut all = OrderEntries::default();
    for Step { recorded_at, money, change } in steps(movements, currency) {
        let days = |at| Days { booked: time_zones::day(at, zone), recorded: time_zones::day(recorded_at, zone) };
        let moved = money.map(|it| Totals::of_line(&it.line)).unwrap_or_default();
        let moved_on = money.map(|it| days(it.line.at));
        let changed_on = change.map(|it| days(it.at));
        match (moved_on, changed_on) {
            // An instalment that is imported after a later one is unallocated until the day of the sale.
            (Some(moved_on), Some(changed_on)) if moved_on != changed_on => {
                let waiting = moved.gross - moved.refunded;
                all.add_step(moved_on, money, None, Totals { unallocated: waiting, ..moved });
                all.add_step(changed_on, None, change, Totals { unallocated: -waiting, ..Totals::default() });
            }
            (Some(days), _) | (None, Some(days)) => all.add_step(days, money, change, moved),
            (None, None) => {}
        }
    }
    all.finish()
}

fn is_caused_by(change: &SaleChange, money: &MoneyMovement) -> bool {
    let line = &money.line;
    let is_entry = |id, kind| (line.id, line.kind) == (id, kind) && line.payment_method != BY_WRITE_OFF;
    match change.cause {
        SaleCause::Payment(Some(id)) | SaleCause::Exchange(Some(id)) => {
            is_entry(id, TransactionKind::Payment) && !money.is_counter_entry()
        }
        SaleCause::Payout(id) => is_entry(id, TransactionKind::Refund) && !money.is_counter_entry(),
        SaleCause::Reversal(id) => {
            (is_entry(id, TransactionKind::Payment) || is_entry(id, TransactionKind::Refund))
                && money.is_counter_entry()
        }
        SaleCause::Payment(None) | SaleCause::Exchange(None) | SaleCause::Refund | SaleCause::End => false,
    }
}

fn steps(movements: &OrderMovements, currency: Currency) -> Vec<Step<'_>> {
    let mut others: Vec<_> = movements.money.iter().filter(|it| it.line.amount.currency == currency).collect();
    let mut steps = Vec::new();
    for change in &movements.sales {
        let money = others.iter().position(|it| is_caused_by(change, it)).map(|index| others.remove(index));
        steps.push(Step { recorded_at: change.recorded_at, money, change: Some(change) });
    }
    steps.extend(others.into_iter().map(|it| Step { recorded_at: it.recorded_at, money: Some(it), change: None }));
    // Within one millisecond, a refund is paid after whatever made it due.
    steps.sort_by_key(|step| (step.recorded_at, step.money.is_some_and(|it| it.line.kind == TransactionKind::Refund)));
    steps
}

/// The kind of the entry for what a step leaves after its tickets.
fn kind_of_rest(money: Option<&MoneyMovement>, cause: Option<SaleCause>) -> EntryKind {
    match (money.map(|it| it.line.kind), cause) {
        _ if money.is_some_and(|it| it.line.payment_method == BY_WRITE_OFF) => EntryKind::WriteOff,
        (Some(TransactionKind::Dispute), _) => EntryKind::Dispute,
        (Some(TransactionKind::OutsideRefund), _) => EntryKind::OutsideRefund,
        (Some(TransactionKind::Refund), _) | (_, Some(SaleCause::Payout(_))) => EntryKind::Refund,
        (_, Some(SaleCause::Exchange(_))) => EntryKind::Exchange,
        (_, Some(SaleCause::Refund | SaleCause::End)) => EntryKind::RefundDue,
        (_, Some(SaleCause::Reversal(_))) => EntryKind::Reversal,
        _ if money.is_some_and(MoneyMovement::is_counter_entry) => EntryKind::Reversal,
        (Some(TransactionKind::Payment) | None, Some(SaleCause::Payment(_)) | None) => EntryKind::Payment,
    }
}

impl<'a> OrderEntries<'a> {
    /// `rest` starts as the money that moved, and each entry takes its part of it.
    fn add_step(
        &mut self,
        days: Days,
        money: Option<&MoneyMovement>,
        change: Option<&'a SaleChange>,
        mut rest: Totals,
    ) {
        let kind = kind_of_rest(money, change.map(|it| it.cause));
        let shortfall = change.map_or(0, |it| it.shortfall);
        rest.unallocated += change.map_or(0, |it| it.unallocated);
        rest.refund_due = rest.gross + shortfall - rest.refunded - rest.unallocated - change.map_or(0, |it| it.kept);

        match change {
            Some(change) if change.cause == SaleCause::Refund => rest.refund_due -= self.grant_refund(days, change),
            Some(change) => {
                let kind = if kind == EntryKind::Payment { EntryKind::Sale } else { kind };
                for TicketCount { group, count } in &change.tickets {
                    let gross = group.price.saturating_mul(*count);
                    self.sold.insert(group);
                    self.push(days, kind, Some(group), *count, Totals { gross, ..Totals::default() });
                    rest.gross -= gross;
                }
            }
            None => {}
        }
        if let Some(payout) = money
            && payout.line.kind == TransactionKind::Refund
        {
            for Share { tickets, amount, entry } in self.pay_refund(payout.line.id, -rest.refund_due) {
                let totals = Totals { refunded: amount, refund_due: -amount, ..Totals::default() };
                // A refund that is granted and paid on one day is one entry.
                match self.entries.get_mut(entry) {
                    Some(granted) if granted.days == days => granted.totals += totals,
                    _ => self.push(days, EntryKind::Refund, tickets, 0, totals),
                }
                rest.refunded -= amount;
                rest.refund_due += amount;
            }
        }
        self.push(days, kind, None, 0, Totals { refund_due: 0, ..rest });
        self.make_due(days, None, 0, rest.refund_due);
        self.push(days, EntryKind::Shortfall, None, 0, Totals { gross: shortfall, shortfall, ..Totals::default() });
    }

    /// Spreads a refund over the tickets that it takes back. Returns the amount that has a group of tickets.
    fn grant_refund(&mut self, days: Days, change: &'a SaleChange) -> i64 {
        let mut left = -change.kept;
        for TicketCount { group, count } in &change.tickets {
            let amount = group.price.saturating_mul(-count).min(left);
            self.make_due(days, Some(group), *count, amount);
            left -= amount;
        }
        // A goodwill refund has a price category only if the order has just one.
        if self.sold.len() == 1 {
            self.make_due(days, self.sold.first().copied(), 0, left);
            left = 0;
        }
        -change.kept - left
    }

    fn make_due(&mut self, days: Days, tickets: Option<&'a TicketGroup>, seats: i64, amount: i64) {
        if amount > 0 {
            self.due.push(Share { tickets, amount, entry: self.entries.len() });
        }
        self.push(days, EntryKind::RefundDue, tickets, seats, Totals { refund_due: amount, ..Totals::default() });
    }

    /// The shares that a payout of `amount` settles. A negative amount has bounced, and makes its shares due again.
    fn pay_refund(&mut self, id: PaymentId, amount: i64) -> Vec<Share<'a>> {
        if amount < 0 {
            let shares = self.paid_out.remove(&id).unwrap_or_default();
            self.due.extend(&shares);
            return shares.into_iter().map(|it| Share { amount: -it.amount, ..it }).collect();
        }
        // A duplicate payment is refunded at once, even if an older refund is still due.
        if let Some(exact) = self.due.iter().position(|it| it.amount == amount) {
            self.due[..=exact].rotate_right(1);
        }
        let mut left = amount;
        let mut shares = Vec::new();
        self.due.retain_mut(|due| {
            let amount = due.amount.min(left);
            shares.extend((amount > 0).then_some(Share { amount, ..*due }));
            left -= amount;
            due.amount -= amount;
            due.amount > 0
        });
        self.paid_out.insert(id, shares.clone());
        shares
    }

    fn push(&mut self, days: Days, kind: EntryKind, tickets: Option<&TicketGroup>, seats: i64, totals: Totals) {
        if seats != 0 || totals != Totals::default() {
            self.entries.push(Entry { days, kind, tickets: tickets.cloned(), seats, totals });
        }
    }

    fn finish(mut self) -> Vec<Entry> {
        self.entries.retain(|entry| entry.seats != 0 || entry.totals != Totals::default());
        for entry in self.entries.iter_mut().filter(|entry| entry.kind.is_refund()) {
            let is_pending = entry.totals.refunded == 0 && entry.totals.refund_due != 0;
            entry.kind = if is_pending { EntryKind::RefundDue } else { EntryKind::Refund };
        }
        self.entries
    }
}
