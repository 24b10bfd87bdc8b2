//! Warns of unmatched credits that a debit in a later statement may have taken back. Staff decide whether it has.

use super::booking_lock::BookingLock;
use super::credit_store::bank_day;
use super::service::BankTransferService;
use super::statement_matching::ReviewReason;
use crate::common::error::ServiceError;
use crate::services::context::credits::load_open_credits;
use std::collections::BTreeMap;
use vestibule_engine::{Money, UnmatchedCredit, plain};
use vestibule_payments::bank::statement::{Entry, EntryKind};

/// Whether a debit of the credit's amount is a reversal, or goes to the credit's payer.
fn may_take_back(debit: &Entry, credit: &UnmatchedCredit) -> bool {
    let is_to_payer = credit.details.as_ref().is_some_and(|it| {
        it.iban.is_some() && it.iban == debit.iban || !it.payer.is_empty() && plain(&it.payer) == plain(&debit.payer)
    });
    debit.day >= bank_day(credit) && (debit.kind == EntryKind::Reversal || is_to_payer)
}

impl BankTransferService {
    /// Gives the reason `reversed` to each open credit that one of the `entries` may have taken back.
    pub(super) async fn mark_debited_credits(&self, lock: BookingLock, entries: &[Entry]) -> Result<(), ServiceError> {
        let mut debits = BTreeMap::<Money, Vec<&Entry>>::new();
        for debit in entries.iter().filter(|it| it.amount.amount < 0) {
            debits
                .entry(Money { amount: debit.amount.amount.saturating_neg(), ..debit.amount })
                .or_default()
                .push(debit);
        }
        if debits.is_empty() {
            return Ok(());
        }
        let reason = ReviewReason::Reversed.as_str();
        let mut credits = load_open_credits(&self.ctx, lock.organisation).await?;
        credits.retain(|credit| {
            let mut equal = debits.get(&credit.amount).into_iter().flatten();
            credit.reason != reason && equal.any(|debit| may_take_back(debit, credit))
        });
        credits.iter_mut().for_each(|credit| reason.clone_into(&mut credit.reason));
        self.save_credits(lock, &credits).await
    }
}
