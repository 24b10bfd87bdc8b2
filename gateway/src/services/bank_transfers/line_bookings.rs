//! Finds the transfers that were booked from a statement line.
//!
//! A transfer's reference is the id of its line. If a line pays several orders, the further transfers have the
//! references `{id}.2`, `{id}.3` and so on, because a group returns only one transaction per reference.

use super::service::BankTransferService;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::digest;
use crate::services::context::credits::LINE_PREFIX;
use crate::services::payments::card_payments::payment_id;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::hex::hex;
use vestibule_engine::{
    BY_TRANSFER, GetReferenced, GroupId, InGroup, Money, MoneyView, OrderId, OrganisationId, PaymentHistory, PaymentId,
    REFERENCES_MAX, Transaction, TransactionKind, TransactionState, UnmatchedCredit,
};

/// How many groups or orders are read, or lines booked, concurrently.
pub(super) const CONCURRENCY: usize = 16;
/// The maximum number of orders that one line can pay.
pub(crate) const SHARES_MAX: usize = 20;

/// A transfer that was booked from a line.
#[derive(Debug, Clone)]
pub(crate) struct Booking {
    pub(crate) order: OrderId,
    pub(crate) payment: PaymentId,
    pub(super) reference: String,
    pub(crate) amount: Money,
    pub(super) is_reversed: bool,
}

/// How a part of a line is booked for an order.
pub(super) struct ClaimedShare {
    pub(super) reference: String,
    pub(super) payment: PaymentId,
    /// Whether the engine must not take the line for a manual transfer of the same amount.
    pub(super) is_separate: bool,
}

/// The organisation's orders that were looked up. Other ids map to `None`.
pub(super) type Orders = BTreeMap<OrderId, Option<MoneyView>>;

pub(super) fn line_id(organisation: OrganisationId, checksum: &str) -> String {
    format!("{LINE_PREFIX}{}", hex(&digest(&[&organisation.0.to_be_bytes(), checksum.as_bytes()])[..16]))
}

/// The key under which a line's credit is stored. `id` is any id of the line, or the reference of one of its transfers.
pub(crate) fn line_key(id: &str) -> Option<u128> {
    let line = id.split_once('.').map_or(id, |(line, _)| line);
    u128::from_str_radix(Claim::parse(line)?.line.strip_prefix(LINE_PREFIX)?, 16).ok()
}

/// A line id that also carries the line's amount, up to which it may be booked for several orders.
pub(crate) fn split_id(line: &str, amount: Money) -> String {
    format!("{line}_{}", amount.amount)
}

/// A [`split_id`] for the rest of a line, of which `booked` is booked already. Staff have chosen the order, so the
/// line is never taken for a transfer that they recorded by hand.
pub(super) fn rest_id(line: &str, amount: Money, booked: i64) -> String {
    format!("{}_after_{booked}", split_id(line, amount))
}

/// Whether this is a [`rest_id`].
pub(super) fn is_rest_id(id: &str) -> bool {
    Claim::parse(id).is_some_and(|claim| claim.booked_before.is_some())
}

/// The parts of a line id, a [`split_id`] or a [`rest_id`].
#[derive(Default)]
struct Claim<'a> {
    line: &'a str,
    total: Option<i64>,
    booked_before: Option<i64>,
}

impl<'a> Claim<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (line, rest) = text.split_at_checked(LINE_PREFIX.len() + 32)?;
        if !line.strip_prefix(LINE_PREFIX)?.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')) {
            return None;
        }
        let mut claim = Self { line, ..Self::default() };
        if rest.is_empty() {
            return Some(claim);
        }
        let mut parts = rest.strip_prefix('_')?.splitn(3, '_');
        claim.total = Some(parts.next()?.parse().ok()?);
        match parts.next() {
            None => {}
            Some("after") => claim.booked_before = Some(parts.next()?.parse().ok()?),
            Some(_) => return None,
        }
        Some(claim)
    }
}

/// Whether a transaction is a bank transfer that was received and not reversed.
pub(super) fn is_transfer(it: &Transaction) -> bool {
    it.kind == TransactionKind::Payment && it.payment_method == BY_TRANSFER && it.state == TransactionState::Done
}

/// Whether the engine would take a line with this amount for this transaction.
pub(super) fn is_manual_transfer_of(it: &Transaction, amount: Money) -> bool {
    is_transfer(it) && it.reference.is_empty() && it.amount == amount
}

fn share_reference(line: &str, number: usize) -> String {
    if number == 1 { line.to_owned() } else { format!("{line}.{number}") }
}

/// The references of a line that no transfer uses, or only a reversed one.
pub(super) fn free_references<'a>(line: &'a str, bookings: &'a [Booking]) -> impl Iterator<Item = String> + 'a {
    let all = (1..=SHARES_MAX).map(|number| share_reference(line, number));
    all.filter(|reference| !bookings.iter().any(|it| !it.is_reversed && it.reference == *reference))
}

/// The sum of the transfers that were not reversed.
pub(super) fn booked_amount(bookings: &[Booking]) -> i64 {
    bookings.iter().filter(|it| !it.is_reversed).fold(0, |sum, it| sum.saturating_add(it.amount.amount))
}

/// Whether this transfer of a line is still booked.
pub(super) fn is_booked(payment: PaymentId, bookings: &[Booking]) -> bool {
    bookings.iter().any(|it| it.payment == payment && !it.is_reversed)
}

/// The part of a credit that was returned, dismissed or recalled. A recall is stored before its transfer is reversed,
/// and counts only afterwards.
pub(super) fn settled_amount(credit: &UnmatchedCredit, bookings: &[Booking]) -> i64 {
    let recalled = credit.recalled.iter().filter(|it| !is_booked(it.payment, bookings));
    recalled.fold(credit.returned.saturating_add(credit.dismissed), |sum, it| sum.saturating_add(it.amount))
}

/// The id under which a reference is booked for an order. It changes with each reversal, and is stable otherwise.
fn line_payment_id(order: OrderId, reference: &str, history: &PaymentHistory) -> PaymentId {
    match history.transactions.iter().filter(|it| it.reference == reference && it.is_reversed()).count() {
        0 => payment_id(order, reference),
        reversals => payment_id(order, &format!("{reference} {reversals}")),
    }
}

/// Like [`line_payment_id`], for the import of the statement with this digest. A later attempt recognises its transfers.
pub(super) fn import_payment_id(statement: &str, view: &MoneyView, reference: &str) -> PaymentId {
    let order = view.order.order;
    payment_id(order, &format!("{} {statement}", line_payment_id(order, reference, &view.payment_history)))
}

impl BankTransferService {
    /// Whether staff have recorded a transfer of this amount by hand on one of the organisation's orders, and no line
    /// has been taken for it.
    pub(crate) async fn has_manual_transfer(&self, order: OrderId, amount: Money) -> Result<bool, ServiceError> {
        let view = self.payments.get_order_transactions(order).await?;
        Ok(view.payment_history.transactions.iter().any(|it| is_manual_transfer_of(it, amount)))
    }

    /// Reads those of `ids` that are not in `orders` yet.
    pub(super) async fn load_orders(
        &self,
        organisation: OrganisationId,
        mut ids: BTreeSet<OrderId>,
        orders: &mut Orders,
    ) -> Result<(), ServiceError> {
        ids.retain(|id| !orders.contains_key(id));
        let mut views = stream::iter(ids).map(|id| self.load_order(organisation, id)).buffer_unordered(CONCURRENCY);
        while let Some((id, view)) = views.try_next().await? {
            orders.insert(id, view);
        }
        Ok(())
    }

    async fn load_order(
        &self,
        organisation: OrganisationId,
        id: OrderId,
    ) -> Result<(OrderId, Option<MoneyView>), ServiceError> {
        match self.payments.get_order_transactions(id).await {
            Ok(view) if self.ctx.order_organisation(&view).await? == organisation => Ok((id, Some(view))),
            Err(error) if error.is_server_error() => Err(error),
            _ => Ok((id, None)),
        }
    }

    /// The transfers of each line that has any. Their orders are added to `orders`.
    pub(super) async fn find_bookings(
        &self,
        (organisation, groups): (OrganisationId, &[GroupId]),
        mut lines: Vec<String>,
        orders: &mut Orders,
    ) -> Result<BTreeMap<String, Vec<Booking>>, ServiceError> {
        let mut bookings = BTreeMap::<String, Vec<Booking>>::new();
        // References are used in ascending order, so a line's search ends at the first one that is not found.
        for number in 1..=SHARES_MAX {
            let mut found = Vec::new();
            for chunk in lines.chunks(REFERENCES_MAX) {
                let references: Vec<_> = chunk.iter().map(|line| share_reference(line, number)).collect();
                let answers = stream::iter(groups.to_vec())
                    .map(|group| self.ctx.cluster.read(InGroup(group, GetReferenced(references.clone()))));
                for answer in answers.buffered(CONCURRENCY).try_collect::<Vec<_>>().await? {
                    found.extend(chunk.iter().zip(answer).filter_map(|(line, it)| Some((line.clone(), it?))));
                }
            }
            self.load_orders(organisation, found.iter().map(|(_, (order, _))| *order).collect(), orders).await?;
            for (line, (order, payment)) in &found {
                let transfer = orders.get(order).and_then(|view| view.as_ref()?.payment_history.get(*payment));
                bookings.entry(line.clone()).or_default().extend(transfer.map(|it| Booking {
                    order: *order,
                    payment: *payment,
                    reference: it.reference.clone(),
                    amount: it.amount,
                    is_reversed: it.is_reversed(),
                }));
            }
            lines = found.into_iter().map(|(line, _)| line).collect::<BTreeSet<_>>().into_iter().collect();
        }
        Ok(bookings)
    }

    /// Decides how staff book `amount` of a line for an order. Rejects a line whose money was booked for other orders,
    /// or which its stored `credit` says was returned or dismissed.
    pub(super) async fn claim_statement_line(
        &self,
        organisation: OrganisationId,
        (line, credit): (&str, Option<&UnmatchedCredit>),
        order: OrderId,
        amount: Money,
    ) -> Result<ClaimedShare, ServiceError> {
        let refused = |reason: &str| out_of_bounds("lineId", reason);
        let Claim { line, mut total, booked_before } =
            Claim::parse(line).ok_or_else(|| refused("expected the id of a bank statement line"))?;
        let groups = self.ctx.organisation_groups(organisation).await?;
        let found = self.find_bookings((organisation, &groups), vec![line.to_owned()], &mut Orders::new()).await?;
        let bookings = found.into_values().next().unwrap_or_default();
        let booked = booked_amount(&bookings);
        if let Some(credit) = credit
            && (total.is_some() || credit.returned > 0 || credit.dismissed > 0)
        {
            if booked_before.is_some() && amount.currency != credit.amount.currency {
                return Err(refused(&format!("this line is in {}", credit.amount.currency)));
            }
            total = Some(credit.amount.amount.saturating_sub(settled_amount(credit, &bookings)));
        }
        let view = self.payments.get_order_transactions(order).await?;
        let history = &view.payment_history;
        // Unless something was booked since the rest was listed, a booking for the same order is not a repetition.
        let is_repeated = |it: &&Booking| it.order == order && !it.is_reversed && booked_before != Some(booked);
        let reference = match (bookings.iter().rfind(is_repeated), total) {
            (Some(repeated), _) => repeated.reference.clone(),
            (None, None) if booked > 0 => {
                return Err(refused("this line was booked for another order: send its splitId to split it"));
            }
            (None, Some(total)) if amount.amount > total.saturating_sub(booked) => {
                return Err(refused(&format!(
                    "only {} of this line is not booked, returned or dismissed",
                    total.saturating_sub(booked).max(0)
                )));
            }
            (None, _) => free_references(line, &bookings)
                .next()
                .ok_or_else(|| refused(&format!("a line can pay at most {SHARES_MAX} orders")))?,
        };
        let payment = line_payment_id(order, &reference, history);
        // Below level 7, the released command does the same unless the order has such a transfer.
        let is_separate = booked_before.is_some()
            && (history.transactions.iter().any(|it| is_manual_transfer_of(it, amount))
                || self.ctx.level.is_known_to_support(Feature::UnmatchedCredits));
        Ok(ClaimedShare { reference, payment, is_separate })
    }
}
