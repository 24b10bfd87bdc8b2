//! Reverses transfers that were booked from statement lines. Their money is then unmatched again, unless the bank has
//! taken it back.

use super::booking_lock::BookingLock;
use super::credit_store::new_credit;
use super::line_bookings::{CONCURRENCY, Orders, booked_amount, is_transfer, line_key};
use super::payer_memo::payer_of_memo;
use super::service::BankTransferService;
use super::statement_matching::ReviewReason;
use crate::common::error::ServiceError;
use crate::common::time_zones;
use crate::services::context::credits::line_id_of;
use crate::services::context::orders::OrderWithShowtime;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{CREDITS_BATCH_MAX, Money, OrderId, PaymentId, RecalledTransfer, Transaction, UnmatchedCredit};

/// The transfers to reverse, and why.
pub(crate) struct Reversals<'a> {
    pub(crate) entries: &'a [(OrderId, PaymentId)],
    pub(crate) reason: &'a str,
    /// Whether the bank has taken the money back.
    pub(crate) is_recall: bool,
    /// The lines that an import has added, if it is being undone. They leave the list unless staff have worked on them.
    pub(crate) withdrawn: &'a BTreeSet<u128>,
}

/// The key of the line from which a transfer is booked.
fn line_of(transfer: &Transaction) -> Option<u128> {
    if is_transfer(transfer) { line_key(&transfer.reference) } else { None }
}

impl BankTransferService {
    /// Reverses a bank transfer or a manual refund. Idempotent.
    pub(crate) async fn reverse_entry(
        &self,
        caller: Caller,
        order: OrderId,
        id: PaymentId,
        reason: &str,
        is_recall: bool,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let (loaded, _) = self.ctx.get_organisation_order(caller, order).await?;
        let view = self.payments.get_order_transactions(order).await?;
        let reverse = Box::pin(self.payments.reverse_entry(caller, order, id, reason, is_recall));
        if view.payment_history.get(id).and_then(line_of).is_none() || !self.stores_credits().await? {
            return reverse.await;
        }
        let lock = self.lock_bookings(loaded.showtime.info.organisation).await?;
        let work = async {
            let credits = self.reopen_credits(lock, &[(order, id)], is_recall).await?;
            let reversed = reverse.await;
            if !reversed.as_ref().is_err_and(ServiceError::is_server_error) {
                self.reconcile_credits(lock, credits, &BTreeSet::new()).await?;
            }
            reversed
        };
        let reversed = work.await;
        self.unlock_bookings(lock, reversed.as_ref().err()).await;
        reversed
    }

    /// Reverses many transfers, and returns the order of each that was refused. Idempotent.
    pub(crate) async fn reverse_transfers(
        &self,
        caller: Caller,
        reversals: &Reversals<'_>,
    ) -> Result<Vec<OrderId>, ServiceError> {
        let lock = self.lock_bookings(caller.organiser()?.organisation()?).await?;
        let refused = Box::pin(self.reverse_locked_transfers(caller, lock, reversals)).await;
        self.unlock_bookings(lock, refused.as_ref().err()).await;
        refused
    }

    async fn reverse_locked_transfers(
        &self,
        caller: Caller,
        lock: BookingLock,
        reversals: &Reversals<'_>,
    ) -> Result<Vec<OrderId>, ServiceError> {
        let &Reversals { entries, reason, is_recall, withdrawn } = reversals;
        // This goes first, to make room in a full list.
        let lines: Vec<_> = withdrawn.iter().copied().collect();
        let listed = self.load_credits(lock.organisation, &lines).await?;
        self.reconcile_credits(lock, listed.into_values().collect(), withdrawn).await?;

        let mut refused = Vec::new();
        for batch in entries.chunks(CREDITS_BATCH_MAX) {
            let credits = self.reopen_credits(lock, batch, is_recall).await?;
            let reverse = |(order, id): (OrderId, PaymentId)| async move {
                (order, self.payments.reverse_entry(caller, order, id, reason, is_recall).await.map(drop))
            };
            let results: Vec<_> = stream::iter(batch.to_vec()).map(reverse).buffered(CONCURRENCY).collect().await;
            for (order, result) in results {
                match result {
                    Ok(()) => {}
                    Err(error) if error.is_server_error() => return Err(error),
                    Err(_) => refused.push(order),
                }
            }
            self.reconcile_credits(lock, credits, withdrawn).await?;
        }
        Ok(refused)
    }

    /// Stores the lines of these transfers as open credits, before they are reversed.
    async fn reopen_credits(
        &self,
        lock: BookingLock,
        entries: &[(OrderId, PaymentId)],
        is_recall: bool,
    ) -> Result<Vec<UnmatchedCredit>, ServiceError> {
        if !self.stores_credits().await? {
            return Ok(Vec::new());
        }
        let organisation = lock.organisation;
        let groups = self.ctx.organisation_groups(organisation).await?;
        let mut orders = Orders::new();
        let ids = entries.iter().map(|&(order, _)| order).filter(|order| groups.contains(&order.group()));
        self.load_orders(organisation, ids.collect(), &mut orders).await?;
        let mut transfers = BTreeMap::<u128, Vec<(OrderId, Transaction)>>::new();
        for &(order, id) in entries {
            if let Some(Some(view)) = orders.get(&order)
                && let Some(transfer) = view.payment_history.get(id)
                && let Some(line) = line_of(transfer)
            {
                transfers.entry(line).or_default().push((order, transfer.clone()));
            }
        }
        let lines: Vec<_> = transfers.keys().copied().collect();
        let mut stored = self.load_credits(organisation, &lines).await?;
        let ids = lines.iter().copied().map(line_id_of).collect();
        let bookings = self.find_bookings((organisation, &groups), ids, &mut orders).await?;
        let zone = time_zones::named(self.ctx.organisation_time_zone(organisation).await?.as_deref());

        let mut credits = Vec::new();
        for (line, transfers) in transfers {
            let (order, first) = &transfers[0];
            let mut credit = stored.remove(&line).unwrap_or_else(|| {
                // A line without a stored credit is booked in full.
                let booked = bookings.get(&line_id_of(line)).map_or(0, |all| booked_amount(all));
                let whole = Money { amount: booked.max(first.amount.amount), ..first.amount };
                let day = time_zones::day(first.moved_at.unwrap_or(first.begun_at), &zone);
                UnmatchedCredit { orders: vec![*order], ..new_credit(line, day, whole) }
            });
            credit.is_open = true;
            credit.details.get_or_insert_with(|| payer_of_memo(&first.memo));
            if !is_recall {
                ReviewReason::Undone.as_str().clone_into(&mut credit.reason);
            }
            for (_, transfer) in &transfers {
                credit.recalled.retain(|it| it.payment != transfer.id);
                if is_recall {
                    credit.recalled.push(RecalledTransfer { payment: transfer.id, amount: transfer.amount.amount });
                }
            }
            credits.push(credit);
        }
        self.save_credits(lock, &credits).await?;
        Ok(credits)
    }
}
