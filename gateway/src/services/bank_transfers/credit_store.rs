//! Reads and writes the directory's unmatched credits, and keeps them in step with the shards' bookings.
//!
//! The unmatched amount is never stored, but derived from the bookings. Every change holds the booking lock, and takes
//! three steps: store the credit as open, book or reverse in the shard, and then [`reconcile`] the credit. After a crash,
//! a credit can therefore be open with nothing left, but never be missing. The lock's recovery closes it.
//!
//! [`reconcile`]: BankTransferService::reconcile_credits

use super::booking_lock::BookingLock;
use super::line_bookings::{Booking, Orders, booked_amount, is_booked, rest_id, settled_amount};
use super::service::BankTransferService;
use crate::common::cluster_level::Feature;
use crate::common::error::ServiceError;
use crate::services::context::credits::{line_id_of, load_open_credits};
use jiff::civil::Date;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_cluster::CallError;
use vestibule_engine::{
    CREDITS_BATCH_MAX, GetCredits, Money, OrganisationId, Refusal, RequestId, StaffCommand, UnmatchedCredit,
};

/// A stored credit with the transfers that were booked from its line.
pub(crate) struct Credit {
    pub(crate) stored: UnmatchedCredit,
    pub(super) bookings: Vec<Booking>,
}

impl Credit {
    pub(crate) fn line_id(&self) -> String {
        line_id_of(self.stored.line)
    }

    pub(crate) fn day(&self) -> Date {
        bank_day(&self.stored)
    }

    /// The part that awaits a decision.
    pub(crate) fn unbooked(&self) -> Money {
        let whole = self.stored.amount;
        // Staff may book a line in the order's currency instead of its own. The rest is then unknown.
        if self.bookings.iter().any(|it| !it.is_reversed && it.amount.currency != whole.currency) {
            return Money { amount: 0, ..whole };
        }
        let used = booked_amount(&self.bookings).saturating_add(settled_amount(&self.stored, &self.bookings));
        Money { amount: whole.amount.saturating_sub(used).max(0), ..whole }
    }

    /// The line id under which staff book the unbooked part.
    pub(crate) fn unbooked_id(&self) -> String {
        rest_id(&self.line_id(), self.stored.amount, booked_amount(&self.bookings))
    }

    /// The `status` in the API.
    pub(crate) fn status(&self) -> &'static str {
        if self.stored.is_open { "open" } else { resolution(&self.stored) }
    }

    /// The credit as its bookings require it to be stored. `None` if it is booked in full.
    fn reconciled(&self) -> Option<UnmatchedCredit> {
        let mut credit = self.stored.clone();
        credit.recalled.retain(|it| !is_booked(it.payment, &self.bookings));
        credit.is_open = self.unbooked().amount > 0;
        (credit.is_open || settled_amount(&credit, &self.bookings) > 0).then_some(credit)
    }

    /// Whether nothing was booked, decided or erased.
    fn is_untouched(&self) -> bool {
        self.unbooked() == self.stored.amount && !self.stored.is_erased
    }
}

pub(super) fn bank_day(credit: &UnmatchedCredit) -> Date {
    let day = credit.day;
    Date::new((day / 10_000) as i16, (day / 100 % 100) as i8, (day % 100) as i8).unwrap_or_default()
}

/// What became of a closed credit.
pub(super) fn resolution(credit: &UnmatchedCredit) -> &'static str {
    match credit {
        UnmatchedCredit { returned: 1.., .. } => "returned",
        UnmatchedCredit { dismissed: 1.., .. } => "dismissed",
        _ => "recalled",
    }
}

/// An open credit without details, of which nothing is settled.
pub(super) fn new_credit(line: u128, day: Date, amount: Money) -> UnmatchedCredit {
    UnmatchedCredit {
        line,
        statement: 0,
        day: day.year().max(0) as u32 * 10_000 + day.month() as u32 * 100 + day.day() as u32,
        amount,
        is_open: true,
        returned: 0,
        dismissed: 0,
        recalled: Vec::new(),
        orders: Vec::new(),
        reason: String::new(),
        is_currency_assumed: false,
        is_erased: false,
        details: None,
    }
}

impl BankTransferService {
    /// Whether the cluster can store credits. Until then, only an import's result shows them.
    pub(crate) async fn stores_credits(&self) -> Result<bool, ServiceError> {
        self.ctx.level.supports(Feature::UnmatchedCredits).await
    }

    /// The stored credits of these lines.
    pub(super) async fn load_credits(
        &self,
        organisation: OrganisationId,
        lines: &[u128],
    ) -> Result<BTreeMap<u128, UnmatchedCredit>, ServiceError> {
        let mut credits = BTreeMap::new();
        if !self.stores_credits().await? {
            return Ok(credits);
        }
        for batch in lines.chunks(CREDITS_BATCH_MAX) {
            let found = self.ctx.cluster.read(GetCredits(organisation, batch.to_vec())).await?;
            credits.extend(found.into_iter().map(|credit| (credit.line, credit)));
        }
        Ok(credits)
    }

    /// Looks up the bookings of these credits.
    pub(super) async fn with_bookings(
        &self,
        organisation: OrganisationId,
        credits: Vec<UnmatchedCredit>,
    ) -> Result<Vec<Credit>, ServiceError> {
        if credits.is_empty() {
            return Ok(Vec::new());
        }
        let groups = self.ctx.organisation_groups(organisation).await?;
        let lines = credits.iter().map(|credit| line_id_of(credit.line)).collect();
        let mut bookings = self.find_bookings((organisation, &groups), lines, &mut Orders::new()).await?;
        let credit = |stored: UnmatchedCredit| Credit {
            bookings: bookings.remove(&line_id_of(stored.line)).unwrap_or_default(),
            stored,
        };
        Ok(credits.into_iter().map(credit).collect())
    }

    pub(super) async fn save_credits(
        &self,
        lock: BookingLock,
        credits: &[UnmatchedCredit],
    ) -> Result<(), ServiceError> {
        for batch in credits.chunks(CREDITS_BATCH_MAX) {
            self.send_in_job(StaffCommand::SaveCredits(lock.organisation, lock.job, batch.to_vec())).await?;
        }
        Ok(())
    }

    pub(super) async fn delete_credits(&self, lock: BookingLock, lines: &[u128]) -> Result<(), ServiceError> {
        for batch in lines.chunks(CREDITS_BATCH_MAX) {
            self.send_in_job(StaffCommand::DeleteCredits(lock.organisation, lock.job, batch.to_vec())).await?;
        }
        Ok(())
    }

    async fn send_in_job(&self, command: StaffCommand) -> Result<(), ServiceError> {
        match self.ctx.cluster.staff(RequestId(self.ctx.ids.draw()), command).await {
            Err(CallError::Refused { refusal: Refusal::VersionMismatch { .. }, .. }) => {
                Err(ServiceError::StatementInProgress)
            }
            sent => Ok(sent.map(drop)?),
        }
    }

    /// Closes or deletes those of the stored `credits` that have nothing left. Also deletes the untouched ones among
    /// the `withdrawn` lines, whose import is being undone.
    pub(super) async fn reconcile_credits(
        &self,
        lock: BookingLock,
        credits: Vec<UnmatchedCredit>,
        withdrawn: &BTreeSet<u128>,
    ) -> Result<(), ServiceError> {
        let mut changed = Vec::new();
        let mut deleted = Vec::new();
        for credit in self.with_bookings(lock.organisation, credits).await? {
            let line = credit.stored.line;
            match credit.reconciled() {
                None => deleted.push(line),
                Some(_) if withdrawn.contains(&line) && credit.is_untouched() => deleted.push(line),
                Some(reconciled) if reconciled != credit.stored => changed.push(reconciled),
                Some(_) => {}
            }
        }
        self.delete_credits(lock, &deleted).await?;
        self.save_credits(lock, &changed).await
    }

    /// Reconciles every open credit, after a request was interrupted.
    pub(super) async fn reconcile_open_credits(&self, lock: BookingLock) -> Result<(), ServiceError> {
        for batch in load_open_credits(&self.ctx, lock.organisation).await?.chunks(CREDITS_BATCH_MAX) {
            self.reconcile_credits(lock, batch.to_vec(), &BTreeSet::new()).await?;
        }
        Ok(())
    }
}
