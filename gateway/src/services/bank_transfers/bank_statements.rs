//! Bank statement import. The engine stores each line's id, so importing a statement again is safe, even after a crash.

use super::service::BankTransferService;
use crate::common::error::{ServiceError, out_of_bounds, unexpected};
use crate::common::idempotency::digest;
use crate::common::time_zones;
use crate::services::payments::card_payments::payment_id;
use crate::tokens::Caller;
use bytes::Bytes;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::tz::TimeZone;
use std::collections::BTreeSet;
use vestibule_api::hex::hex;
use vestibule_engine::{
    BY_TRANSFER, Currency, GroupId, MEMO_LEN_MAX, Millis, Money, OrderId, OrderState, OrderView, OrganisationId,
    Outcome, PaymentHistory, REFERENCES_MAX, RecordTransfer, RequestId, ShardCommand, Timestamp, TransactionKind,
};
use vestibule_payments::bank::statement::{self, Credit};

/// How many lines are recorded concurrently.
const CONCURRENCY: usize = 16;
/// How far a transfer's date may differ between two exports, since one may use the booking date and the other the value
/// date.
const DATE_TOLERANCE: Millis = Millis(5 * 24 * 60 * 60 * 1_000);
const LINE_PREFIX: &str = "line_";

/// The result of importing a statement line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum StatementLineStatus {
    /// The line references no order of the organisation, or several orders.
    Unmatched,
    /// The order already has a transfer that may be the same one, so staff must decide.
    PossibleDuplicate,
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

    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Unmatched => "unknown",
            Self::PossibleDuplicate => "doubtful",
            Self::PartiallyPaid => "part",
            Self::RefundDue => "toReturn",
            Self::Overpaid => "overpaid",
            Self::Paid => "paid",
            Self::AlreadyRecorded => "bookedBefore",
        }
    }
}

pub(crate) struct StatementLine {
    pub(crate) id: String,
    pub(crate) credit: Credit,
    pub(crate) status: StatementLineStatus,
    pub(crate) order: Option<OrderId>,
}

/// A statement's credits in file order, and the number of other lines.
pub(crate) struct ImportedStatement {
    pub(crate) lines: Vec<StatementLine>,
    pub(crate) others: usize,
}

/// Whether a line may duplicate a transfer recorded manually or from another export. `file` has the ids of all lines in
/// this statement.
fn is_possible_duplicate(
    payment_history: &PaymentHistory,
    amount: Money,
    at: Timestamp,
    file: &BTreeSet<String>,
) -> bool {
    let transfers =
        payment_history.transactions.iter().filter(|it| it.kind == TransactionKind::Payment && it.way == BY_TRANSFER);
    let (by_hand, by_line): (Vec<_>, Vec<_>) = transfers.partition(|it| it.reference.is_empty());
    // The engine itself matches a line to a manually confirmed transfer of exactly the same amount.
    if !by_hand.is_empty() {
        return by_hand.iter().all(|it| it.amount != amount);
    }
    let is_near = |then: Timestamp| then.0.abs_diff(at.0) <= DATE_TOLERANCE.0;
    by_line.iter().any(|it| it.amount == amount && !file.contains(&it.reference) && it.moved_at.is_some_and(is_near))
}

impl BankTransferService {
    /// Records every line that references an order of the caller's organisation. `default_currency` applies if the file
    /// specifies none.
    pub(crate) async fn import_bank_statement(
        &self,
        caller: Caller,
        file: Bytes,
        default_currency: Currency,
    ) -> Result<ImportedStatement, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let read = self
            .ctx
            .file_pool
            .run(move || statement::read(&file, default_currency))
            .await?
            .map_err(ServiceError::BadFile)?;
        let id_of = |credit: &Credit| {
            format!("{LINE_PREFIX}{}", hex(&digest(&[&organisation.0.to_be_bytes(), credit.checksum.as_bytes()])[..16]))
        };
        let ids: Vec<String> = read.credits.iter().map(id_of).collect();
        let (before, zone) = (
            self.find_recorded_statement_lines(&ids).await?,
            time_zones::named(self.ctx.organisation_time_zone(organisation).await?.as_deref()),
        );
        let file: BTreeSet<String> = ids.iter().cloned().collect();
        let lines = read.credits.into_iter().zip(ids).zip(before).map(|((credit, id), order)| {
            let status =
                if order.is_some() { StatementLineStatus::AlreadyRecorded } else { StatementLineStatus::Unmatched };
            StatementLine { id, credit, status, order }
        });
        let mut lines: Vec<StatementLine> = lines.collect();
        // Two passes: a possible duplicate is cleared once another line matches the manually confirmed transfer.
        for required_status in [StatementLineStatus::Unmatched, StatementLineStatus::PossibleDuplicate] {
            let booked = stream::iter(lines)
                .map(|line| self.record_statement_line(organisation, (&zone, &file), required_status, line));
            lines = booked.buffered(CONCURRENCY).try_collect().await?;
        }
        tracing::info!(house = %organisation, by = %caller.user, "bank statement imported");
        Ok(ImportedStatement { lines, others: read.others })
    }

    /// Records a line if its status is `required_status`.
    async fn record_statement_line(
        &self,
        organisation: OrganisationId,
        (zone, file): (&TimeZone, &BTreeSet<String>),
        required_status: StatementLineStatus,
        line: StatementLine,
    ) -> Result<StatementLine, ServiceError> {
        let (credit, true, &[order]) = (&line.credit, line.status == required_status, &line.credit.orders[..]) else {
            return Ok(line);
        };
        let before = match self.payments.get_order_transactions(order).await {
            Ok(view) if self.ctx.order_organisation(&view).await? == organisation => view,
            Err(error) if error.is_server_error() => return Err(error),
            _ => return Ok(line),
        };
        let at = time_zones::instant(credit.day.at(12, 0, 0, 0), zone).unwrap_or(Timestamp(u64::MAX));
        if is_possible_duplicate(&before.dealings, credit.amount, at.min(self.ctx.clock.now()), file) {
            return Ok(StatementLine { status: StatementLineStatus::PossibleDuplicate, order: Some(order), ..line });
        }
        let record = RecordTransfer {
            order,
            payment: payment_id(order, &line.id),
            amount: credit.amount,
            at,
            line: line.id.clone(),
            memo: credit.payer.chars().take(MEMO_LEN_MAX).collect(),
        };
        let applied =
            self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), ShardCommand::RecordTransfer(record));
        let status = match applied.await?.result {
            Ok(Outcome::PaymentKnown { .. }) => StatementLineStatus::AlreadyRecorded,
            Ok(Outcome::Ordered { order }) => StatementLineStatus::of(credit.amount, before.order.state, &order),
            Ok(other) => return Err(unexpected(&other)),
            // The line was refused, for example for an impossible amount. Continue with the other lines.
            Err(_) => return Ok(line),
        };
        Ok(StatementLine { status, order: Some(order), ..line })
    }

    /// For each line id, the order for which it was recorded, if any.
    async fn find_recorded_statement_lines(&self, ids: &[String]) -> Result<Vec<Option<OrderId>>, ServiceError> {
        let (groups, mut booked) = (self.ctx.cache.group_count().await?, vec![None; ids.len()]);
        for (ids, booked) in ids.chunks(REFERENCES_MAX).zip(booked.chunks_mut(REFERENCES_MAX)) {
            let answers =
                stream::iter(1..=groups).map(|group| self.ctx.cluster.referenced(GroupId(group), ids.to_vec()));
            let mut answers = answers.buffered(CONCURRENCY);
            while let Some(found) = answers.try_next().await? {
                for (booked, found) in booked.iter_mut().zip(found) {
                    *booked = booked.or(found.map(|(order, _)| order));
                }
            }
        }
        Ok(booked)
    }

    /// Rejects a malformed line id, or a line already recorded for another order.
    pub(super) async fn check_statement_line_unused(&self, line: &str, order: OrderId) -> Result<(), ServiceError> {
        let digits = line.strip_prefix(LINE_PREFIX).filter(|digits| digits.len() == 32);
        if !digits.is_some_and(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit())) {
            return Err(out_of_bounds("lineId", "expected the id of a bank statement line"));
        }
        match self.find_recorded_statement_lines(&[line.to_owned()]).await?[..] {
            [Some(other)] if other != order => Err(out_of_bounds("lineId", "this line was booked for another order")),
            _ => Ok(()),
        }
    }
}
