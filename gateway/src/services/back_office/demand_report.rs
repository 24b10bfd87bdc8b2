//! Demand reports: the conversion funnel, drop-off and sales speed of one or several showtimes.

use super::service::BackOfficeService;
use super::totals::Amounts;
use crate::cache::{CachedEvent, Showtime};
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::spreadsheet::{Cell, Table, headers};
use crate::common::time_zones;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::sync::Arc;
use vestibule_engine::{Demand, FunnelStage, GetDemand, ShowtimeId, Timestamp};
use vestibule_web::Language;

/// The maximum number of showtimes in a comparison.
pub(crate) const COMPARED_MAX: usize = 20;
/// How many showtimes are queried concurrently.
const CONCURRENCY: usize = 4;

/// The demand statistics of one showtime.
pub(crate) struct DemandReport {
    pub(crate) showtime: Arc<Showtime>,
    pub(crate) cached_event: Arc<CachedEvent>,
    pub(crate) demand: Box<Demand>,
    pub(crate) amounts: Amounts,
}

/// A step of the conversion funnel. `reached` is the sum of `stage` and the next step's `reached`.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DemandFunnelStep {
    /// One of [`Self::NAMES`].
    pub(crate) name: &'static str,
    pub(crate) reached: u64,
    pub(crate) stage: FunnelStage,
}

impl DemandFunnelStep {
    /// In funnel order.
    pub(crate) const NAMES: [&'static str; 6] = ["queued", "called", "entered", "chose", "ordered", "paid"];
}

impl BackOfficeService {
    /// The demand report for a showtime of the caller's organisation.
    pub(crate) async fn get_demand_report(&self, caller: Caller, id: ShowtimeId) -> Result<DemandReport, ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let cached_event = self.ctx.cached_event(showtime.info.event).await?;
        let demand = self.ctx.cluster.read(GetDemand(id)).await?.ok_or_else(no_such_showtime)?;
        let (_, amounts) = self.get_showtime_totals(caller, id).await?;
        Ok(DemandReport { showtime, cached_event, demand, amounts })
    }

    /// The demand reports for several showtimes, in the order given.
    pub(crate) async fn compare_demand(
        &self,
        caller: Caller,
        ids: Vec<ShowtimeId>,
    ) -> Result<Vec<DemandReport>, ServiceError> {
        caller.organiser()?;
        if ids.len() > COMPARED_MAX {
            return Err(out_of_bounds(
                "showtimeIds",
                format!("got {} ids, expected at most {COMPARED_MAX}", ids.len()),
            ));
        }
        stream::iter(ids).map(|id| self.get_demand_report(caller, id)).buffered(CONCURRENCY).try_collect().await
    }
}

impl DemandReport {
    /// The tracked funnel steps. For a sale without a queue, they start at `ordered`.
    pub(crate) fn steps(&self) -> Vec<DemandFunnelStep> {
        let (stages, paid) = match self.demand.line {
            Some(it) => ([Some(it.queued), Some(it.called), Some(it.entered), it.chose, Some(it.ordered)], it.paid),
            None => ([None, None, None, None, Some(self.demand.direct_unpaid)], self.demand.direct_paid),
        };
        let stages = stages.into_iter().chain([Some(FunnelStage::default())]);
        let mut steps: Vec<DemandFunnelStep> = DemandFunnelStep::NAMES
            .into_iter()
            .zip(stages)
            .filter_map(|(name, stage)| Some(DemandFunnelStep { name, reached: 0, stage: stage? }))
            .collect();
        let mut reached = paid;
        for step in steps.iter_mut().rev() {
            reached += step.stage.still + step.stage.gave_up;
            step.reached = reached;
        }
        steps
    }

    /// The number of buyers who paid without a queue ticket in a sale that has a queue.
    pub(crate) fn paid_without_queue(&self) -> u64 {
        self.demand.line.map_or(0, |_| self.demand.direct_paid)
    }

    /// Seconds from the opening until each of [`Demand::PERCENTS`] was sold.
    pub(crate) fn sold_after_secs(&self) -> [Option<u64>; 4] {
        let after = |at: Option<Timestamp>| Some(at?.0.saturating_sub(self.demand.opened_at?.0).div_ceil(1_000));
        self.demand.reached_at.map(after)
    }

    /// Builds an export table with one row per showtime. Untracked or unreached values are empty cells.
    pub(crate) fn table(shows: &[Self], language: Language) -> Table {
        let columns = "show day time queued called entered chose ordered paid lost-queued lost-called lost-entered \
                       lost-chose lost-ordered in-progress paid-without-queue seats-on-sale seats-sold \
                       sold-within-0 sold-within-1 sold-within-2 minutes-until-25 minutes-until-50 minutes-until-90 \
                       minutes-until-100 gross refunded net currency refund-due unallocated";
        Table { heads: headers("figures", columns, language), rows: shows.iter().map(Self::row).collect(), language }
    }

    fn row(&self) -> Vec<Cell> {
        let info = &self.showtime.info;
        let demand = &self.demand;
        let steps = self.steps();
        let number = |count: Option<u64>| match count.and_then(|count| i64::try_from(count).ok()) {
            Some(count) => Cell::Number(count),
            None => Cell::Text(String::new()),
        };
        let step = |name: &str| steps.iter().find(|step| step.name == name);
        let zone = time_zones::named(self.cached_event.zone(info.venue));
        let time = time_zones::local(self.showtime.starts_at(), &zone)
            .map(|at| format!("{:02}:{:02}", at.hour(), at.minute()));
        let mut row = vec![
            Cell::Text(self.cached_event.event.details.title.clone()),
            Cell::Day(time_zones::day(self.showtime.starts_at(), &zone)),
            Cell::Text(time.unwrap_or_default()),
        ];
        row.extend(DemandFunnelStep::NAMES.map(|name| number(step(name).map(|step| step.reached))));
        row.extend(DemandFunnelStep::NAMES[..5].iter().map(|name| number(step(name).map(|step| step.stage.gave_up))));
        let still = steps.iter().map(|step| step.stage.still).sum();
        let counts =
            [still, self.paid_without_queue(), demand.for_sale, demand.sold].into_iter().chain(demand.sold_within);
        row.extend(counts.map(|count| number(Some(count))));
        row.extend(self.sold_after_secs().map(|secs| number(secs.map(|secs| secs.div_ceil(60)))));
        let Amounts { gross, refunded, refund_due, unallocated, net, .. } = self.amounts;
        row.extend([gross, refunded, net].map(Cell::Money));
        row.push(Cell::Text(gross.currency.to_string()));
        row.extend([refund_due, unallocated].map(Cell::Money));
        row
    }
}
