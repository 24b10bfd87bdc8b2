//! The sums of sale changes.

use crate::shard::Shard;
use crate::shard::orders::net_captured;
use crate::{LineState, OrderLine, OrderState, OrderView, SaleCause, SaleChange, TicketCount, TicketGroup, Timestamp};
use std::collections::BTreeMap;

/// The amounts and tickets of a [`SaleChange`], in a form that can be added up.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Balance {
    pub(super) kept: i64,
    pub(super) unallocated: i64,
    pub(super) shortfall: i64,
    /// No count is 0.
    tickets: BTreeMap<TicketGroup, i64>,
}

impl Balance {
    pub(super) fn of_kept(kept: i64) -> Self {
        Self { kept, ..Self::default() }
    }

    pub(super) fn add(&mut self, change: &SaleChange) {
        self.add_times(change, 1);
    }

    pub(super) fn subtract(&mut self, change: &SaleChange) {
        self.add_times(change, -1);
    }

    fn add_times(&mut self, change: &SaleChange, sign: i64) {
        self.kept = self.kept.saturating_add(sign * change.kept);
        self.unallocated = self.unallocated.saturating_add(sign * change.unallocated);
        self.shortfall = self.shortfall.saturating_add(sign * change.shortfall);
        change.tickets.iter().for_each(|it| self.add_tickets(it.group.clone(), sign * it.count));
    }

    pub(super) fn add_line(&mut self, line: &OrderLine, count: i64) {
        let group =
            TicketGroup { category: line.category, type_name: line.type_name.clone(), price: line.price.amount };
        self.add_tickets(group, count);
    }

    fn add_tickets(&mut self, group: TicketGroup, count: i64) {
        let sum = self.tickets.remove(&group).unwrap_or(0) + count;
        if sum != 0 {
            self.tickets.insert(group, sum);
        }
    }

    /// Cancels gained tickets against lost ones of the same price. A corrected plan can move a sold seat to another
    /// category, which is no sale.
    pub(super) fn ignore_regrouping(&mut self) {
        let gained: Vec<_> = self.tickets.iter().filter(|it| *it.1 > 0).map(|it| (it.0.clone(), *it.1)).collect();
        for (group, count) in gained {
            let mut left = count;
            for (_, lost) in self.tickets.iter_mut().filter(|(other, count)| other.price == group.price && **count < 0)
            {
                let moved = left.min(-*lost);
                *lost += moved;
                left -= moved;
            }
            self.tickets.insert(group, left);
        }
        self.tickets.retain(|_, count| *count != 0);
    }

    pub(super) fn into_change(self, cause: SaleCause, at: Timestamp, recorded_at: Timestamp) -> SaleChange {
        let Self { kept, unallocated, shortfall, tickets } = self;
        let tickets = tickets.into_iter().map(|(group, count)| TicketCount { group, count }).collect();
        SaleChange { at, recorded_at, cause, kept, unallocated, shortfall, tickets }
    }
}

impl Shard {
    /// What an order's sale changes must add up to.
    pub(super) fn sale_balance(&self, order: &OrderView) -> Balance {
        let shortfall = self.shortfall(order.order);
        let mut balance = Balance::of_kept(net_captured(order));
        balance.shortfall = shortfall.open.saturating_add(shortfall.written_off);
        match order.state {
            OrderState::PendingPayment => balance.unallocated = order.refund_due.amount,
            OrderState::Completed => {
                let lines = self.order_lines(order.order).map(|it| it.lines).unwrap_or_default();
                lines.iter().filter(|line| line.state != LineState::Void).for_each(|line| balance.add_line(line, 1));
            }
            OrderState::Canceled | OrderState::Expired | OrderState::RefundDue | OrderState::Refunded => {}
        }
        balance
    }
}
