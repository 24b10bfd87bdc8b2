//! The sums that the dashboard, the reports, the ledger and the exports share.

use super::service::BackOfficeService;
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use std::ops::{Add, AddAssign};
use vestibule_engine::{
    BY_WRITE_OFF, Currency, GetWithdrawn, GetWriteOffs, LedgerLine, Money, OrderState, OrderView, Report, ShowtimeId,
    TransactionKind,
};

/// Amounts of one currency, in minor units. Everything else is a part of `gross`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Totals {
    /// All money received, less reversed transfers.
    pub(crate) gross: i64,
    /// Paid back, less refunds that bounced or were reversed.
    pub(crate) refunded: i64,
    /// Owed to buyers, and not paid back yet.
    pub(crate) refund_due: i64,
    /// Part payments of orders that still await the rest.
    pub(crate) unallocated: i64,
    /// Lost to disputes and refunds at the provider. These stand beside net sales, and are not deducted from them.
    pub(crate) withdrawn: i64,
    /// Shortfalls that were written off.
    pub(crate) written_off: i64,
    /// Shortfalls, written off or not, which `gross` includes although no money is there. Only the sales report lists them.
    pub(crate) shortfall: i64,
}

/// [`Totals`] in their currency, with the amount that the organisation keeps.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Amounts {
    pub(crate) gross: Money,
    pub(crate) refunded: Money,
    pub(crate) refund_due: Money,
    pub(crate) unallocated: Money,
    pub(crate) withdrawn: Money,
    pub(crate) written_off: Money,
    pub(crate) shortfall: Money,
    pub(crate) net: Money,
}

impl Totals {
    /// An order's money in its own currency. The engine counts a part payment as due for refund, but nobody is owed
    /// that money until the order ends unpaid.
    pub(super) fn of_order(order: &OrderView) -> Self {
        let owed = order.refund_due.amount;
        let unallocated = if order.state == OrderState::PendingPayment { owed } else { 0 };
        let gross = order.captured.amount;
        let refunded = order.refunded.amount;
        Self { gross, refunded, refund_due: owed - unallocated, unallocated, ..Self::default() }
    }

    /// What a ledger line adds. A bounce or a counter-entry has the opposite sign, so it reduces the sum of its first line.
    pub(super) fn of_line(line: &LedgerLine) -> Self {
        let amount = line.amount.amount;
        let zero = Self::default();
        match line.kind {
            // A write-off moves no money. The line that closes the debt counts nowhere.
            _ if line.payment_method == BY_WRITE_OFF => Self { written_off: (-amount).max(0), ..zero },
            TransactionKind::Payment => Self { gross: amount, ..zero },
            TransactionKind::Refund => Self { refunded: -amount, ..zero },
            TransactionKind::Dispute | TransactionKind::OutsideRefund => Self { withdrawn: -amount, ..zero },
        }
    }

    pub(crate) fn amounts(self, currency: Currency) -> Amounts {
        let Self { gross, refunded, refund_due, unallocated, withdrawn, written_off, shortfall } = self;
        let net = [refunded, refund_due, unallocated, written_off].into_iter().fold(gross, i64::saturating_sub);
        let money = |amount| Money { amount, currency };
        Amounts {
            gross: money(gross),
            refunded: money(refunded),
            refund_due: money(refund_due),
            unallocated: money(unallocated),
            withdrawn: money(withdrawn),
            written_off: money(written_off),
            shortfall: money(shortfall),
            net: money(net),
        }
    }
}

impl Amounts {
    /// Refunds that are paid or due.
    pub(crate) fn returned(&self) -> Money {
        Money { amount: self.refunded.amount.saturating_add(self.refund_due.amount), ..self.refunded }
    }
}

impl Add for Totals {
    type Output = Self;

    fn add(self, more: Self) -> Self {
        Self {
            gross: self.gross.saturating_add(more.gross),
            refunded: self.refunded.saturating_add(more.refunded),
            refund_due: self.refund_due.saturating_add(more.refund_due),
            unallocated: self.unallocated.saturating_add(more.unallocated),
            withdrawn: self.withdrawn.saturating_add(more.withdrawn),
            written_off: self.written_off.saturating_add(more.written_off),
            shortfall: self.shortfall.saturating_add(more.shortfall),
        }
    }
}

impl AddAssign for Totals {
    fn add_assign(&mut self, more: Self) {
        *self = *self + more;
    }
}

impl BackOfficeService {
    /// A showtime's seat and order counts, and the sum of [`Totals::of_order`] over its orders. The shard adds up the
    /// orders, so that a live dashboard does not read them all.
    pub(crate) async fn get_showtime_totals(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Box<Report>, Amounts), ServiceError> {
        let report = self.sales.get_showtime_report(caller, id).await?;
        let owed = report.refund_due.amount;
        let mut unallocated = 0_i64;
        if owed > 0 && report.orders.get(&OrderState::PendingPayment).is_some_and(|count| *count > 0) {
            let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
            for order in self.ctx.list_pending_orders(&showtime).await? {
                unallocated = unallocated.saturating_add(Totals::of_order(&order).unallocated);
            }
        }
        // A part payment may have arrived between the two reads.
        let unallocated = unallocated.min(owed);
        let gross = report.captured.amount;
        let refunded = report.refunded.amount;
        let (write_offs, withdrawn) =
            futures::try_join!(self.ctx.cluster.read(GetWriteOffs(id)), self.ctx.cluster.read(GetWithdrawn(id)))?;
        let written_off = write_offs.iter().fold(0, |sum: i64, it| sum.saturating_add(it.amount));
        let totals = Totals {
            gross,
            refunded,
            refund_due: owed - unallocated,
            unallocated,
            withdrawn,
            written_off,
            shortfall: 0,
        };
        let amounts = totals.amounts(report.captured.currency);
        Ok((report, amounts))
    }
}
