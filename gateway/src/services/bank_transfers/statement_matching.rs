//! Decides what each line of a statement would book. This changes nothing, so a preview and an import share it.

use super::credit_store::{new_credit, resolution};
use super::line_bookings::{
    Booking, Orders, booked_amount, free_references, import_payment_id, is_manual_transfer_of, is_transfer, line_key,
    rest_id, settled_amount,
};
use crate::common::time_zones;
use jiff::ToSpan;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    CREDIT_ORDERS_MAX, CreditDetails, Money, MoneyView, OrderId, OrderState, OrderView, PaymentId, Timestamp,
    Transaction, TransactionKind, TransactionState, UnmatchedCredit,
};
use vestibule_payments::bank::statement::{Entry, EntryKind};

/// How many days a transfer's date may differ between two exports, since one may use the booking date and the other the
/// value date.
const DUPLICATE_DAYS: i32 = 5;
/// How many days before its order a line may be dated if the date has only one reading, since banks can backdate a
/// credit.
const BACKDATED_DAYS_MAX: i32 = 30;

/// The result of importing a statement line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum StatementLineStatus {
    /// The line was not booked, and staff must decide.
    NeedsReview(ReviewReason),
    /// The line references no order of the organisation, or only a part of it was booked.
    Unmatched,
    /// The order still awaits the balance.
    PartiallyPaid,
    /// The order was already paid or has ended, so the transfer must be refunded.
    RefundDue,
    /// The order is paid, and the excess must be refunded.
    Overpaid,
    Paid,
    /// The line was recorded earlier.
    AlreadyRecorded,
}

/// Why a line is not booked automatically.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum ReviewReason {
    /// The file names no currency, and the assumed one is not the order's.
    Currency,
    /// The date is ambiguous, or cannot belong to the order.
    Date,
    /// The line references several orders, and is not the sum that they await.
    Split,
    /// The line is the total of a batch.
    Batch,
    /// The order already has a transfer that may be the same one.
    Duplicate,
    /// A later line of the file takes the money back.
    Reversed,
    /// Staff have reversed an earlier booking of this line.
    Undone,
}

impl ReviewReason {
    const ALL: [Self; 7] =
        [Self::Currency, Self::Date, Self::Split, Self::Batch, Self::Duplicate, Self::Reversed, Self::Undone];

    /// The `reason` in the API and in stored credits.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Currency => "currency",
            Self::Date => "date",
            Self::Split => "split",
            Self::Batch => "batch",
            Self::Duplicate => "duplicate",
            Self::Reversed => "reversed",
            Self::Undone => "undone",
        }
    }

    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|reason| reason.as_str() == name)
    }
}

/// An incoming payment of a statement.
pub(crate) struct StatementLine {
    pub(crate) id: String,
    pub(crate) entry: Entry,
    pub(crate) status: StatementLineStatus,
    /// The organisation's orders that the line references or was booked for.
    pub(crate) orders: Vec<OrderId>,
    /// The transfers to record. After an import, those that it added.
    pub(crate) shares: Vec<Share>,
    /// The transfers that earlier attempts to import this statement booked from the line.
    pub(crate) earlier: Vec<Booking>,
    /// The amount that was booked from the line before this import.
    pub(super) booked: i64,
    /// The amount that was returned, dismissed or recalled.
    pub(super) settled: i64,
    /// The line's stored credit before this import.
    pub(super) credit: Option<UnmatchedCredit>,
}

/// The part of a line that staff can still match.
pub(crate) struct Unbooked {
    pub(crate) amount: Money,
    /// The line id under which staff book it.
    pub(crate) id: String,
}

impl StatementLine {
    fn is_booked(&self) -> bool {
        !matches!(self.status, StatementLineStatus::Unmatched | StatementLineStatus::NeedsReview(_))
    }

    /// `None` if the line is booked or settled in full, or will be.
    pub(crate) fn unbooked(&self) -> Option<Unbooked> {
        let whole = self.entry.amount;
        let booked = self.shares.iter().fold(self.booked, |sum, share| sum.saturating_add(share.amount.amount));
        let amount = whole.amount.saturating_sub(booked).saturating_sub(self.settled);
        if self.is_booked() || self.settled > 0 && amount <= 0 {
            return None;
        }
        Some(Unbooked { amount: Money { amount, ..whole }, id: rest_id(&self.id, whole, booked) })
    }

    /// What became of a line that is not booked in full, but needs no decision.
    pub(crate) fn resolution(&self) -> Option<&'static str> {
        let credit = self.credit.as_ref()?;
        (!self.is_booked() && self.unbooked().is_none()).then(|| resolution(credit))
    }

    /// The credit that lists the line's unbooked part. `None` if there is nothing to list.
    pub(super) fn to_credit(&self, statement: u64) -> Option<UnmatchedCredit> {
        let entry = &self.entry;
        // The money of a reversed credit is gone.
        if self.unbooked()?.amount.amount <= 0 || entry.kind == EntryKind::ReversedCredit && self.credit.is_none() {
            return None;
        }
        let new = UnmatchedCredit { statement, ..new_credit(line_key(&self.id)?, entry.day, entry.amount) };
        let mut credit = self.credit.clone().unwrap_or_else(|| new.clone());
        credit.day = new.day;
        credit.amount = entry.amount;
        credit.is_open = true;
        credit.orders = self.orders.iter().copied().take(CREDIT_ORDERS_MAX).collect();
        // The debit that gave this reason may be in another statement.
        if credit.reason != ReviewReason::Reversed.as_str() {
            self.status.reason().unwrap_or_default().clone_into(&mut credit.reason);
        }
        credit.is_currency_assumed = entry.is_currency_assumed;
        if !credit.is_erased {
            credit.details =
                Some(CreditDetails { payer: entry.payer.clone(), iban: entry.iban.clone(), text: entry.text.clone() });
        }
        Some(credit)
    }

    /// Whether an import of this statement was the first to book or list the line.
    pub(crate) fn is_new_in(&self, statement: u64) -> bool {
        match &self.credit {
            Some(credit) => credit.statement == statement && credit.is_open,
            None if self.is_booked() => {
                // A line that stands for a manual transfer adds nothing.
                self.status != StatementLineStatus::AlreadyRecorded || !self.earlier.is_empty()
            }
            None => self.to_credit(statement).is_some(),
        }
    }
}

/// The part of a line that pays one order.
pub(crate) struct Share {
    pub(crate) order: OrderId,
    pub(crate) payment: PaymentId,
    pub(crate) amount: Money,
    pub(super) reference: String,
    /// The order's state after the earlier lines.
    pub(super) state_before: OrderState,
}

/// A debit or reversal that references an order.
pub(crate) struct StatementDebit {
    pub(crate) entry: Entry,
    pub(crate) order: OrderId,
    pub(crate) status: DebitStatus,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DebitStatus {
    /// The debit may take back this transfer.
    Reversible(PaymentId),
    /// The order has a manual refund of this amount, recorded or due.
    Refund,
    /// No booked transfer corresponds to the debit.
    Unmatched,
}

impl StatementLineStatus {
    /// Classifies a transfer from the order's state before and after it.
    pub(crate) fn of(amount: Money, before: OrderState, order: &OrderView) -> Self {
        match order.state {
            OrderState::Completed if before == OrderState::Completed => Self::RefundDue,
            OrderState::Completed if order.refund_due.amount > 0 => Self::Overpaid,
            OrderState::Completed => Self::Paid,
            OrderState::PendingPayment if amount.currency == order.total.currency => Self::PartiallyPaid,
            _ => Self::RefundDue,
        }
    }

    /// The `result` in the API, which has only its released values.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Unmatched | Self::NeedsReview(ReviewReason::Split | ReviewReason::Batch) => "unknown",
            Self::NeedsReview(_) => "doubtful",
            Self::PartiallyPaid => "part",
            Self::RefundDue => "toReturn",
            Self::Overpaid => "overpaid",
            Self::Paid => "paid",
            Self::AlreadyRecorded => "bookedBefore",
        }
    }

    pub(crate) const fn reason(self) -> Option<&'static str> {
        let Self::NeedsReview(reason) = self else { return None };
        Some(reason.as_str())
    }
}

impl DebitStatus {
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Reversible(_) => "reversible",
            Self::Refund => "refund",
            Self::Unmatched => "unmatched",
        }
    }
}

/// The amount that an order lacks. Partial payments count as due for refund until they add up.
pub(crate) fn outstanding_amount(order: &OrderView) -> i64 {
    let is_open = matches!(order.state, OrderState::PendingPayment | OrderState::Expired);
    if is_open { (order.total.amount - order.refund_due.amount).max(0) } else { 0 }
}

fn transfers(view: &MoneyView) -> impl Iterator<Item = &Transaction> {
    view.payment_history.transactions.iter().filter(|it| is_transfer(it))
}

/// Matches lines to a copy of their orders, which it updates as the engine would.
pub(super) struct Matcher {
    /// Identifies the statement by its lines.
    pub(super) digest: String,
    pub(super) orders: Orders,
    /// The earlier transfers of each line, by line id.
    pub(super) bookings: BTreeMap<String, Vec<Booking>>,
    pub(super) zone: TimeZone,
    pub(super) now: Timestamp,
}

impl Matcher {
    /// Sets the status, orders and shares of every line.
    pub(super) fn match_credits(&mut self, lines: &mut [StatementLine]) {
        let file: BTreeSet<PaymentId> = self.bookings.values().flatten().map(|it| it.payment).collect();
        // Two passes: a possible duplicate is cleared once another line matches the manually confirmed transfer.
        for status in [StatementLineStatus::Unmatched, StatementLineStatus::NeedsReview(ReviewReason::Duplicate)] {
            for line in lines.iter_mut().filter(|line| line.status == status) {
                line.status = self.match_credit(line, &file).unwrap_or_else(StatementLineStatus::NeedsReview);
            }
        }
    }

    fn view(&self, order: OrderId) -> Option<&MoneyView> {
        self.orders.get(&order)?.as_ref()
    }

    fn match_credit(
        &mut self,
        line: &mut StatementLine,
        file: &BTreeSet<PaymentId>,
    ) -> Result<StatementLineStatus, ReviewReason> {
        let entry = &line.entry;
        let bookings = self.bookings.get(&line.id).cloned().unwrap_or_default();
        let mut booked: Vec<_> = bookings.iter().filter(|it| !it.is_reversed).map(|it| it.order).collect();
        let mut listed = BTreeSet::new();
        booked.retain(|&order| listed.insert(order));
        let mut views: Vec<_> = entry.orders.iter().filter_map(|&order| self.view(order)).collect();
        line.orders = views.iter().map(|view| view.order.order).collect();
        views.retain(|view| !booked.contains(&view.order.order));
        line.booked = booked_amount(&bookings);
        line.settled = line.credit.as_ref().map_or(0, |credit| settled_amount(credit, &bookings));
        let rest = entry.amount.amount - line.booked;
        if !booked.is_empty() && (rest <= 0 || views.is_empty() || entry.orders.len() == 1) {
            line.orders = booked;
            let has_rest = rest > 0
                && entry.kind != EntryKind::ReversedCredit
                && bookings.iter().all(|it| it.is_reversed || it.amount.currency == entry.amount.currency);
            return Ok(if has_rest { StatementLineStatus::Unmatched } else { StatementLineStatus::AlreadyRecorded });
        }
        let is_other_currency = views.iter().any(|view| view.order.total.currency != entry.amount.currency);
        match entry.kind {
            EntryKind::ReversedCredit => return Err(ReviewReason::Reversed),
            _ if views.is_empty() => return Ok(StatementLineStatus::Unmatched),
            _ if entry.is_currency_assumed && is_other_currency => return Err(ReviewReason::Currency),
            _ if bookings.iter().any(|it| it.is_reversed) => return Err(ReviewReason::Undone),
            // Only staff book a line of which they have returned or dismissed something.
            _ if line.settled > 0 => return Ok(StatementLineStatus::Unmatched),
            EntryKind::Credit => {}
            _ => return Err(ReviewReason::Batch),
        }
        if !views.iter().all(|view| self.is_date_certain(entry, &view.order)) {
            return Err(ReviewReason::Date);
        }
        let amounts: Vec<i64> = match entry.orders.len() {
            1 => vec![rest],
            _ => views.iter().map(|view| outstanding_amount(&view.order)).collect(),
        };
        let references: Vec<_> = free_references(&line.id, &bookings).take(amounts.len()).collect();
        let is_exact = amounts.iter().try_fold(0_i64, |sum, &it| sum.checked_add(it)) == Some(rest);
        if entry.orders.len() > 1
            && (is_other_currency || !is_exact || amounts.contains(&0) || references.len() < amounts.len())
        {
            return Err(ReviewReason::Split);
        }
        let share = |((view, amount), reference): ((&&MoneyView, i64), String)| Share {
            order: view.order.order,
            payment: import_payment_id(&self.digest, view, &reference),
            amount: Money { amount, ..entry.amount },
            reference,
            state_before: view.order.state,
        };
        let shares: Vec<_> = views.iter().zip(amounts).zip(references).map(share).collect();
        if views
            .iter()
            .zip(&shares)
            .any(|(view, share)| self.is_possible_duplicate(view, share.amount, entry.day, file))
        {
            return Err(ReviewReason::Duplicate);
        }
        let status = shares.iter().filter_map(|share| self.apply(share, entry.day)).min();
        line.shares = shares;
        Ok(status.unwrap_or(StatementLineStatus::Unmatched))
    }

    /// Whether a line's date has exactly one reading between the order and today.
    fn is_date_certain(&self, entry: &Entry, order: &OrderView) -> bool {
        // The bank may be in another time zone than the organisation.
        let days = |at: Timestamp| [&self.zone, &TimeZone::UTC].map(|zone| time_zones::day(at, zone));
        let [placed, placed_utc] = days(order.placed_at);
        let [today, today_utc] = days(self.now);
        let first = placed.min(placed_utc);
        let last = today.max(today_utc);
        match entry.swapped_day {
            Some(swapped) => (first..=last).contains(&entry.day) && !(first..=last).contains(&swapped),
            None => (first.saturating_sub(BACKDATED_DAYS_MAX.days())..=last).contains(&entry.day),
        }
    }

    /// Whether a line may duplicate a transfer recorded manually or from another export. `file` has the transfers that
    /// were booked from this statement's lines.
    fn is_possible_duplicate(&self, view: &MoneyView, amount: Money, day: Date, file: &BTreeSet<PaymentId>) -> bool {
        let (by_hand, by_line): (Vec<_>, Vec<_>) = transfers(view).partition(|it| it.reference.is_empty());
        // The engine takes a line for any manual transfer of the same amount, so it gets only lines that are one.
        if !by_hand.is_empty() {
            return self.find_manual_transfer(view, amount, day).is_none();
        }
        let near = day.saturating_sub(DUPLICATE_DAYS.days())..=day.saturating_add(DUPLICATE_DAYS.days());
        let is_near = |at: Timestamp| near.contains(&time_zones::day(at, &self.zone));
        // The currency is not compared, because the other export may have been read in a wrong one.
        let is_same = |it: &&Transaction| it.amount.amount == amount.amount && it.moved_at.is_some_and(is_near);
        by_line.into_iter().filter(is_same).any(|it| !file.contains(&it.id))
    }

    /// The index of the transaction in which staff recorded a line's money by hand.
    ///
    /// Staff see the money after the bank has booked it, so a later line may be another instalment. A much earlier line
    /// may be one too, unless the order awaits nothing more.
    fn find_manual_transfer(&self, view: &MoneyView, amount: Money, day: Date) -> Option<usize> {
        let last =
            if outstanding_amount(&view.order) > 0 { day.saturating_add(DUPLICATE_DAYS.days()) } else { Date::MAX };
        let fits = |at: Timestamp| (day..=last).contains(&time_zones::day(at, &self.zone));
        let is_same = |it: &Transaction| is_manual_transfer_of(it, amount) && it.moved_at.is_some_and(fits);
        view.payment_history.transactions.iter().position(is_same)
    }

    /// Predicts the result of a transfer. An expired order is assumed to get its seats back.
    fn apply(&mut self, share: &Share, day: Date) -> Option<StatementLineStatus> {
        let manual = self.find_manual_transfer(self.view(share.order)?, share.amount, day);
        let MoneyView { order, payment_history, .. } = self.orders.get_mut(&share.order)?.as_mut()?;
        if let Some(at) = manual {
            payment_history.transactions.remove(at);
            return Some(StatementLineStatus::AlreadyRecorded);
        }
        let outstanding = outstanding_amount(order);
        if outstanding > 0 && share.amount.currency == order.total.currency {
            if share.amount.amount >= outstanding {
                order.state = OrderState::Completed;
                order.refund_due.amount = share.amount.amount - outstanding;
            } else {
                order.refund_due.amount += share.amount.amount;
            }
        }
        Some(StatementLineStatus::of(share.amount, share.state_before, order))
    }

    /// Lists each debit beside the orders that it references.
    pub(super) fn match_debits(&self, debits: &[Entry], credits: &[StatementLine]) -> Vec<StatementDebit> {
        let reversed = StatementLineStatus::NeedsReview(ReviewReason::Reversed);
        // A debit whose credit was never booked has nothing to reverse.
        let mut unbooked = BTreeMap::<OrderId, usize>::new();
        for &order in credits.iter().filter(|line| line.status == reversed).flat_map(|line| &line.orders) {
            *unbooked.entry(order).or_default() += 1;
        }
        let mut all = Vec::new();
        for entry in debits {
            for view in entry.orders.iter().filter_map(|&order| self.view(order)) {
                let order = view.order.order;
                let status = match unbooked.get_mut(&order) {
                    Some(count @ 1..) => {
                        *count -= 1;
                        DebitStatus::Unmatched
                    }
                    _ => self.debit_status(entry, view),
                };
                all.push(StatementDebit { entry: entry.clone(), order, status });
            }
        }
        all
    }

    fn debit_status(&self, entry: &Entry, view: &MoneyView) -> DebitStatus {
        let amount = Money { amount: -entry.amount.amount, ..entry.amount };
        let is_refund = |it: &Transaction| {
            (it.kind, it.state, it.amount) == (TransactionKind::Refund, TransactionState::Done, amount)
        };
        let is_due = view.order.refund_due == amount && view.order.state != OrderState::PendingPayment;
        if entry.kind == EntryKind::Debit && (is_due || view.payment_history.transactions.iter().any(is_refund)) {
            return DebitStatus::Refund;
        }
        let is_earlier = |it: &&Transaction| it.moved_at.is_some_and(|at| time_zones::day(at, &self.zone) <= entry.day);
        // A reversal may include charges, and a line for several orders has their sum.
        let is_loose = entry.kind == EntryKind::Reversal || entry.orders.len() > 1;
        let candidates = transfers(view).filter(is_earlier).filter(|it| is_loose || it.amount == amount);
        let transfer = candidates.max_by_key(|it| it.amount == amount).filter(|_| amount.amount > 0);
        transfer.map_or(DebitStatus::Unmatched, |it| DebitStatus::Reversible(it.id))
    }
}
