//! The list of unmatched credits, and staff's decisions on them. Matching one is `confirm_transfer`.

use super::booking_lock::BookingLock;
use super::credit_store::Credit;
use super::line_bookings::line_key;
use super::service::BankTransferService;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::services::context::credits::line_id_of;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use vestibule_api::bodies::statements::CreditAction;
use vestibule_engine::{CREDITS_BATCH_MAX, GetCreditPage, Money, UnmatchedCredit};

/// A page of open or closed credits, oldest first.
#[derive(Default)]
pub(crate) struct CreditList {
    pub(crate) credits: Vec<Credit>,
    /// The number of credits on all pages.
    pub(crate) total: u64,
    pub(crate) next_cursor: Option<String>,
}

/// A credit that staff have selected.
pub(crate) struct CreditSelection {
    pub(crate) line_id: String,
    /// The unbooked amount that they saw.
    pub(crate) unbooked: Option<Money>,
}

fn parse_cursor(cursor: &str) -> Result<(u32, u128), ServiceError> {
    let parse = |(day, line): (&str, &str)| Some((day.parse().ok()?, u128::from_str_radix(line, 16).ok()?));
    let position = cursor.split_once('-').and_then(parse);
    position.ok_or_else(|| out_of_bounds("cursor", "expected the nextCursor of the previous page"))
}

/// The credit after an action other than `Delete`.
fn apply(action: CreditAction, mut credit: Credit, seen: Option<Money>) -> Result<UnmatchedCredit, ServiceError> {
    let unbooked = credit.unbooked();
    let changed = |what: &str| out_of_bounds("credits", format!("{} {what}", credit.line_id()));
    match action {
        CreditAction::Return | CreditAction::Dismiss => {
            let is_return = action == CreditAction::Return;
            let before = if is_return { credit.stored.returned } else { credit.stored.dismissed };
            if unbooked.amount == 0 && before > 0 {
                return Ok(credit.stored);
            }
            if unbooked.amount == 0 {
                return Err(changed("has no unbooked amount"));
            }
            if seen.is_some_and(|seen| seen != unbooked) {
                return Err(changed(&format!("now has an unbooked amount of {}", unbooked.amount)));
            }
            let settled = if is_return { &mut credit.stored.returned } else { &mut credit.stored.dismissed };
            *settled += unbooked.amount;
            credit.stored.is_open = false;
        }
        CreditAction::Reopen if !credit.stored.is_open => {
            credit.stored.returned = 0;
            credit.stored.dismissed = 0;
            // Recalled money comes back only if nothing else had closed the credit.
            if credit.unbooked().amount == 0 {
                credit.stored.recalled.clear();
            }
            credit.stored.is_open = true;
        }
        CreditAction::Erase => credit.stored.is_erased = true,
        CreditAction::Reopen | CreditAction::Delete => {}
    }
    Ok(credit.stored)
}

impl BankTransferService {
    pub(crate) async fn list_credits(
        &self,
        caller: Caller,
        is_open: bool,
        cursor: Option<&str>,
        limit: u32,
    ) -> Result<CreditList, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        if !(1..=CREDITS_BATCH_MAX).contains(&(limit as usize)) {
            return Err(out_of_bounds("limit", format!("must be between 1 and {CREDITS_BATCH_MAX}")));
        }
        let after = cursor.map(parse_cursor).transpose()?;
        if !self.stores_credits().await? {
            return Ok(CreditList::default());
        }
        let page = self.ctx.cluster.read(GetCreditPage { organisation, is_open, after, limit }).await?;
        let last = if page.has_more { page.credits.last() } else { None };
        let next_cursor = last.map(|credit| format!("{}-{:x}", credit.day, credit.line));
        let mut credits = self.with_bookings(organisation, page.credits).await?;
        // A request that is under way, or was interrupted, has not closed these yet.
        let booked = credits.extract_if(.., |credit| is_open && credit.unbooked().amount == 0).count();
        Ok(CreditList { credits, total: page.total.saturating_sub(booked as u64), next_cursor })
    }

    /// Applies an action to all of the selected credits, or to none. Idempotent.
    pub(crate) async fn change_credits(
        &self,
        caller: Caller,
        action: CreditAction,
        selected: &[CreditSelection],
    ) -> Result<(), ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        audit_notes::action(match action {
            CreditAction::Return => "credits-return",
            CreditAction::Dismiss => "credits-dismiss",
            CreditAction::Reopen => "credits-reopen",
            CreditAction::Erase => "credits-erase",
            CreditAction::Delete => "credits-delete",
        });
        if !(1..=CREDITS_BATCH_MAX).contains(&selected.len()) {
            return Err(out_of_bounds("credits", format!("must list 1 to {CREDITS_BATCH_MAX} credits")));
        }
        let seen: Option<BTreeMap<_, _>> =
            selected.iter().map(|it| Some((line_key(&it.line_id)?, it.unbooked))).collect();
        let seen = seen.ok_or_else(|| out_of_bounds("credits", "expected the ids of bank statement lines"))?;
        let lock = self.lock_bookings(organisation).await?;
        let changed = self.change_locked_credits(lock, action, &seen).await;
        self.unlock_bookings(lock, changed.as_ref().err()).await;
        changed
    }

    async fn change_locked_credits(
        &self,
        lock: BookingLock,
        action: CreditAction,
        seen: &BTreeMap<u128, Option<Money>>,
    ) -> Result<(), ServiceError> {
        let lines: Vec<_> = seen.keys().copied().collect();
        let stored = self.load_credits(lock.organisation, &lines).await?;
        if action != CreditAction::Delete
            && let Some(&line) = lines.iter().find(|line| !stored.contains_key(line))
        {
            return Err(out_of_bounds("credits", format!("{} is not an unmatched credit", line_id_of(line))));
        }
        let credits = self.with_bookings(lock.organisation, stored.into_values().collect()).await?;
        let amounts: Vec<_> = credits.iter().map(Credit::unbooked).filter(|it| it.amount > 0).collect();
        let lines: Vec<_> = credits.iter().map(|credit| credit.stored.line).collect();
        if action == CreditAction::Delete {
            self.delete_credits(lock, &lines).await?;
        } else {
            let changed = credits.into_iter().zip(&lines).map(|(credit, line)| apply(action, credit, seen[line]));
            self.save_credits(lock, &changed.collect::<Result<Vec<_>, _>>()?).await?;
        }
        if action != CreditAction::Erase {
            amounts.into_iter().for_each(|amount| audit_notes::amount("payment", amount));
        }
        Ok(())
    }
}
