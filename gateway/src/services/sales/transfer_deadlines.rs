//! The deadlines of bank transfers, and how they follow a rescheduled showtime.

use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::common::{time_zones, working_days};
use crate::services::context::Context;
use futures::stream::{self, StreamExt, TryStreamExt};
use jiff::tz::TimeZone;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{Millis, OrderView, RequestId, SetTransferDeadline, ShardCommand, Timestamp, TransferTerms};

/// A transfer needs at least this long to arrive.
pub(in crate::services) const LEAD_TIME_MIN: Millis = Millis(24 * 60 * 60 * 1_000);
/// How many deadlines are changed concurrently.
const CONCURRENCY: usize = 32;

/// The defaults: a week to pay, ending two days before the show so that unpaid seats can be resold.
const DEFAULT_DAYS: u32 = 7;
const DEFAULT_BEFORE_START: u64 = 2 * 24 * 60 * 60 * 1_000;

/// The terms of a showtime with this start, until the organiser changes them.
pub(crate) fn default_transfer_terms(starts_at: Timestamp) -> TransferTerms {
    TransferTerms { days: DEFAULT_DAYS, until: Timestamp(starts_at.0.saturating_sub(DEFAULT_BEFORE_START)) }
}

/// The deadline of a transfer chosen at `chosen_at`: the end of a working day at the venue. The payment period is
/// rounded up. The sale's last date and the start of the show are rounded down.
pub(in crate::services) fn transfer_deadline(
    terms: TransferTerms,
    chosen_at: Timestamp,
    showtime: &Showtime,
) -> Option<Timestamp> {
    let zone = venue_zone(showtime);
    let latest = working_days::end_until(terms.until.min(showtime.starts_at()), &zone)?;
    Some(working_days::end_from(terms.deadline(chosen_at), &zone)?.min(latest))
}

pub(super) fn venue_zone(showtime: &Showtime) -> TimeZone {
    time_zones::named(showtime.schedule().venue.time_zone.as_deref())
}

/// An order's deadline after its showtime has moved. A postponement never shortens it. An earlier date leaves the buyer
/// time for a transfer, unless the show starts before that.
fn moved_deadline(order: &OrderView, showtime: &Showtime, is_postponed: bool, now: Timestamp) -> Timestamp {
    let zone = venue_zone(showtime);
    let starts_at = showtime.starts_at();
    let by_terms = showtime.terms().transfer.and_then(|terms| transfer_deadline(terms, order.placed_at, showtime));
    let by_terms = by_terms.unwrap_or(order.pay_by);
    let wanted = if is_postponed {
        by_terms.max(order.pay_by)
    } else {
        let earliest = working_days::end_from(now + LEAD_TIME_MIN, &zone).unwrap_or(order.pay_by);
        by_terms.max(earliest).min(order.pay_by)
    };
    if wanted <= starts_at {
        return wanted;
    }
    // If no working day ends in time, the order expires just before the show starts.
    let last_second = Timestamp(starts_at.0.saturating_sub(1_000));
    working_days::end_until(starts_at, &zone).filter(|end| *end > now).unwrap_or(last_second)
}

/// Makes the deadlines of a showtime follow its date.
pub(super) struct Deadlines {
    pub(super) ctx: Arc<Context>,
}

impl Deadlines {
    /// Moves the deadlines of a rescheduled showtime's orders that await a transfer. Repeating this changes nothing.
    pub(super) async fn move_transfer_deadlines(&self, showtime: &Showtime) -> Result<(), ServiceError> {
        let Some(before) = showtime.schedule().moved.as_ref().map(|moved| moved.before) else { return Ok(()) };
        showtime.read_terms(Consistency::Linearizable).await?;
        let is_postponed = before < showtime.starts_at();
        let now = self.ctx.clock.now();
        let changes = self.ctx.list_pending_orders(showtime).await?.into_iter().filter_map(|order| {
            let pay_by = moved_deadline(&order, showtime, is_postponed, now);
            (pay_by != order.pay_by).then_some(SetTransferDeadline { order: order.order, pay_by })
        });
        let changes: Vec<_> = changes.collect();
        stream::iter(changes).map(|it| self.set_transfer_deadline(it)).buffer_unordered(CONCURRENCY).try_collect().await
    }

    async fn set_transfer_deadline(&self, change: SetTransferDeadline) -> Result<(), ServiceError> {
        let group = change.order.group();
        let request = RequestId(self.ctx.ids.draw());
        // The engine refuses orders that await another kind of payment, or that were paid in the meantime.
        self.ctx.cluster.shard(group, request, ShardCommand::SetTransferDeadline(change)).await?;
        Ok(())
    }
}
