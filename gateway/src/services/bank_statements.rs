//! Loads a bank statement. Each line has an id that the engine keeps, so a statement may be loaded again, also after a
//! crash half-way.

use super::payments::payment_id;
use super::state::Desk;
use crate::common::error::{Fault, out_of_bounds, unexpected};
use crate::common::idempotency::digest;
use crate::common::time_zones;
use crate::tokens::Caller;
use bytes::Bytes;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::tz::TimeZone;
use std::collections::BTreeSet;
use vestibule_api::hex::hex;
use vestibule_engine::{
    BY_TRANSFER, Currency, Dealings, GroupId, MEMO_LEN_MAX, Millis, Money, OrderId, OrderState, OrderView,
    OrganisationId, Outcome, REFERENCES_MAX, RecordTransfer, RequestId, ShardCommand, Timestamp, TransactionKind,
};
use vestibule_payments::bank::statement::{self, Credit};

/// How many lines are booked at once.
const AT_ONCE: usize = 16;
/// By how much the day of one transfer may differ between two exports: one has the booking, one the value date.
const DAYS_APART: Millis = Millis(5 * 24 * 60 * 60 * 1_000);
const LINE_PREFIX: &str = "line_";

/// What has become of a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Booking {
    /// It names no order of the house, or several.
    Unknown,
    /// Its order has a transfer that may be the same money, so it is left to staff.
    Doubtful,
    /// The order still waits for the rest.
    Part,
    /// It has bought nothing: the order was paid or has ended. The money has to go back.
    Returned,
    /// The order is paid, and a part of the money has to go back.
    Overpaid,
    Paid,
    /// It was booked before.
    Before,
}

impl Booking {
    /// What a transfer has done to an order, from its state before.
    pub(crate) fn of(amount: Money, before: OrderState, order: &OrderView) -> Self {
        match order.state {
            OrderState::Completed if before == OrderState::Completed => Self::Returned,
            OrderState::Completed if order.refund_due.amount > 0 => Self::Overpaid,
            OrderState::Completed => Self::Paid,
            OrderState::PendingPayment if amount.currency == order.total.currency => Self::Part,
            _ => Self::Returned,
        }
    }

    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Unknown => "unknown",
            Self::Doubtful => "doubtful",
            Self::Part => "part",
            Self::Returned => "toReturn",
            Self::Overpaid => "overpaid",
            Self::Paid => "paid",
            Self::Before => "bookedBefore",
        }
    }
}

pub(crate) struct StatementLine {
    pub(crate) id: String,
    pub(crate) credit: Credit,
    pub(crate) booking: Booking,
    pub(crate) order: Option<OrderId>,
}

/// The money that has arrived, in the order of the file, and how many lines are something else.
pub(crate) struct Loaded {
    pub(crate) lines: Vec<StatementLine>,
    pub(crate) others: usize,
}

/// Whether a line may be money that was booked before in another shape. `file` has the ids of all lines that came with it.
fn is_doubtful(dealings: &Dealings, amount: Money, at: Timestamp, file: &BTreeSet<String>) -> bool {
    let transfers =
        dealings.transactions.iter().filter(|it| it.kind == TransactionKind::Payment && it.way == BY_TRANSFER);
    let (by_hand, by_line): (Vec<_>, Vec<_>) = transfers.partition(|it| it.reference.is_empty());
    // The engine takes a line for a transfer that was confirmed with its very amount.
    if !by_hand.is_empty() {
        return by_hand.iter().all(|it| it.amount != amount);
    }
    let is_near = |then: Timestamp| then.0.abs_diff(at.0) <= DAYS_APART.0;
    by_line.iter().any(|it| it.amount == amount && !file.contains(&it.reference) && it.moved_at.is_some_and(is_near))
}

impl Desk {
    /// Books every line that names an order of the caller's house. `usual` is the currency of a table that names none.
    pub(crate) async fn load_statement(&self, caller: Caller, file: Bytes, usual: Currency) -> Result<Loaded, Fault> {
        let house = caller.organiser()?.organisation()?;
        let read = self.file_work.run(move || statement::read(&file, usual)).await?.map_err(Fault::BadFile)?;
        let id_of = |credit: &Credit| {
            format!("{LINE_PREFIX}{}", hex(&digest(&[&house.0.to_be_bytes(), credit.checksum.as_bytes()])[..16]))
        };
        let ids: Vec<String> = read.credits.iter().map(id_of).collect();
        let (before, zone) = (self.booked_lines(&ids).await?, time_zones::named(self.zone_of(house).await?.as_deref()));
        let file: BTreeSet<String> = ids.iter().cloned().collect();
        let lines = read.credits.into_iter().zip(ids).zip(before).map(|((credit, id), order)| {
            let booking = if order.is_some() { Booking::Before } else { Booking::Unknown };
            StatementLine { id, credit, booking, order }
        });
        let mut lines: Vec<StatementLine> = lines.collect();
        // A line is no longer doubtful once another has turned out to be the transfer that was confirmed.
        for turn in [Booking::Unknown, Booking::Doubtful] {
            let booked = stream::iter(lines).map(|line| self.book_line(house, (&zone, &file), turn, line));
            lines = booked.buffered(AT_ONCE).try_collect().await?;
        }
        tracing::info!(%house, by = %caller.user, "a bank statement was loaded");
        Ok(Loaded { lines, others: read.others })
    }

    /// Books a line if it stands as `turn` says.
    async fn book_line(
        &self,
        house: OrganisationId,
        (zone, file): (&TimeZone, &BTreeSet<String>),
        turn: Booking,
        line: StatementLine,
    ) -> Result<StatementLine, Fault> {
        let (credit, true, &[order]) = (&line.credit, line.booking == turn, &line.credit.orders[..]) else {
            return Ok(line);
        };
        let before = match self.money_of(order).await {
            Ok(view) if self.house_of(&view).await? == house => view,
            Err(fault) if fault.is_accident() => return Err(fault),
            _ => return Ok(line),
        };
        let at = time_zones::instant(credit.day.at(12, 0, 0, 0), zone).unwrap_or(Timestamp(u64::MAX));
        if is_doubtful(&before.dealings, credit.amount, at.min(self.clock.now()), file) {
            return Ok(StatementLine { booking: Booking::Doubtful, order: Some(order), ..line });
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
            self.cluster.shard(order.group(), RequestId(self.ids.draw()), ShardCommand::RecordTransfer(record));
        let booking = match applied.await?.result {
            Ok(Outcome::PaymentKnown { .. }) => Booking::Before,
            Ok(Outcome::Ordered { order }) => Booking::of(credit.amount, before.order.state, &order),
            Ok(other) => return Err(unexpected(&other)),
            // Such as an amount that no order can have. One line does not stop the others.
            Err(_) => return Ok(line),
        };
        Ok(StatementLine { booking, order: Some(order), ..line })
    }

    /// For each of these lines, the order for which it was booked.
    async fn booked_lines(&self, ids: &[String]) -> Result<Vec<Option<OrderId>>, Fault> {
        let (groups, mut booked) = (self.mirror.group_count().await?, vec![None; ids.len()]);
        for (ids, booked) in ids.chunks(REFERENCES_MAX).zip(booked.chunks_mut(REFERENCES_MAX)) {
            let answers = stream::iter(1..=groups).map(|group| self.cluster.referenced(GroupId(group), ids.to_vec()));
            let mut answers = answers.buffered(AT_ONCE);
            while let Some(found) = answers.try_next().await? {
                for (booked, found) in booked.iter_mut().zip(found) {
                    *booked = booked.or(found.map(|(order, _)| order));
                }
            }
        }
        Ok(booked)
    }

    /// Refuses what is no id of a line, and a line that was booked for another order.
    pub(super) async fn check_unbooked(&self, line: &str, order: OrderId) -> Result<(), Fault> {
        let digits = line.strip_prefix(LINE_PREFIX).filter(|digits| digits.len() == 32);
        if !digits.is_some_and(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit())) {
            return Err(out_of_bounds("lineId", "it is not the id of a line of a statement"));
        }
        match self.booked_lines(&[line.to_owned()]).await?[..] {
            [Some(other)] if other != order => Err(out_of_bounds("lineId", "this line was booked for another order")),
            _ => Ok(()),
        }
    }
}
