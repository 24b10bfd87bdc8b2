//! The money that an organisation holds for its buyers: refunds due and part payments.

use super::service::BackOfficeService;
use super::totals::{Amounts, Totals};
use crate::common::error::ServiceError;
use crate::services::payments::refund_routing::NextRefundStatus;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::BTreeMap;
use vestibule_api::convert::orders::contact_email;
use vestibule_engine::{
    DueRefund, GetMoneyDue, GroupId, InGroup, Money, MoneyFilter, MoneyView, OrderId, OrganisationId, PaymentId,
};

/// The maximum number of debts in a list.
const DEBTS_MAX: usize = 200_000;
/// How many groups are queried concurrently.
const CONCURRENCY: usize = 8;

/// What one order is owed in one currency.
pub(crate) struct Debt {
    pub(crate) order: OrderId,
    pub(crate) email: String,
    pub(crate) amount: Money,
    pub(crate) status: NextRefundStatus,
    /// Whether the amount counts towards an order that awaits the rest.
    pub(crate) is_unallocated: bool,
}

impl Debt {
    /// Whether the money stays where it is until the order is paid or ends.
    pub(crate) fn is_part_payment(&self) -> bool {
        self.is_unallocated && matches!(self.status, NextRefundStatus::Manual(_))
    }
}

/// The sums of `debts` for each currency.
pub(crate) fn debt_totals(debts: &[Debt]) -> Vec<Amounts> {
    let mut sums = BTreeMap::<_, Totals>::new();
    for &Debt { amount: Money { amount, currency }, is_unallocated, .. } in debts {
        let (refund_due, unallocated) = if is_unallocated { (0, amount) } else { (amount, 0) };
        *sums.entry(currency).or_default() += Totals { gross: amount, refund_due, unallocated, ..Totals::default() };
    }
    sums.into_iter().map(|(currency, totals)| totals.amounts(currency)).collect()
}

impl BackOfficeService {
    /// Every debt of the caller's organisation, by order.
    pub(crate) async fn list_debts(&self, caller: Caller) -> Result<Vec<Debt>, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let mut all = Vec::new();
        let groups = stream::iter(self.ctx.organisation_groups(organisation).await?);
        let mut groups = groups.map(|group| self.debts_in_group(group, organisation)).buffered(CONCURRENCY);
        while let Some(more) = groups.try_next().await? {
            all.extend(more);
            if all.len() > DEBTS_MAX {
                return Err(ServiceError::TooManyOrders);
            }
        }
        Ok(all)
    }

    async fn debts_in_group(&self, group: GroupId, organisation: OrganisationId) -> Result<Vec<Debt>, ServiceError> {
        let mut all = Vec::new();
        let mut filter = MoneyFilter { owed_by: Some(organisation), ..MoneyFilter::default() };
        loop {
            let page = self.ctx.cluster.read(InGroup(group, GetMoneyDue(filter))).await?;
            for view in page.orders {
                all.extend(self.debts_of_order(organisation, view));
            }
            filter.after = page.next;
            if page.next.is_none() || all.len() > DEBTS_MAX {
                return Ok(all);
            }
        }
    }

    fn debts_of_order(&self, organisation: OrganisationId, mut view: MoneyView) -> Vec<Debt> {
        let Some(planned) = view.refund else { return Vec::new() };
        let own = (view.order.refund_due, Totals::of_order(&view.order).unallocated > 0);
        let foreign = view.order.foreign.iter();
        let foreign =
            foreign.map(|it| (Money { amount: it.captured.amount - it.refunded.amount, ..it.captured }, false));
        let owed: Vec<_> = std::iter::once(own).chain(foreign).filter(|(amount, _)| amount.amount > 0).collect();
        let debt = |(amount, is_unallocated): (Money, bool)| {
            // The engine plans one refund at a time. The others get the status that they will have in their turn.
            let later = DueRefund { refund: PaymentId(0), amount, failures: 0, ..planned };
            view.refund = Some(if planned.amount.currency == amount.currency { planned } else { later });
            let status = self.payments.next_refund_status(organisation, &view)?;
            Some(Debt {
                order: view.order.order,
                email: contact_email(&view.order).to_owned(),
                amount,
                status,
                is_unallocated,
            })
        };
        owed.into_iter().filter_map(debt).collect()
    }
}
