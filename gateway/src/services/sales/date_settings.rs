//! Reads all settings of one date, uncached. The showtime need not be active yet.

use crate::cache::Layout;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::time_zones;
use crate::services::context::Context;
use crate::services::pricing::ticket_type_spec::TicketTypeSpec;
use futures::future::BoxFuture;
use jiff::tz::TimeZone;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use vestibule_cluster::succession::SOLD_BEFORE;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    AreaSize, Currency, EntryWindow, Gate, IdentityAnswer, IdentityQuery, OCCUPIED_BLOCK_REASON, PLAN_BLOCK_REASON,
    PricingDetails, PricingOptions, PromoCodeView, ReturnTerms, SeatId, SeatsView, ShardAnswer, ShardQuery, ShowtimeId,
    ShowtimeRecord, ShowtimeView, Timestamp, TransferTerms, WaitlistTerms,
};

pub(super) struct DateSettings {
    pub(super) record: ShowtimeRecord,
    pub(super) zone: TimeZone,
    pub(super) layout: Arc<Layout>,
    pub(super) view: ShowtimeView,
    pub(super) currency: Currency,
    pub(super) is_cancelled: bool,
    pub(super) has_replaced_sales: bool,
    pub(super) transfers: Option<TransferTerms>,
    pub(super) returns: Option<ReturnTerms>,
    pub(super) offers: Option<WaitlistTerms>,
    pub(super) gate: Gate,
    pub(super) counts_addresses: bool,
    pub(super) accessible_hours: Option<u32>,
    pub(super) pricing: PricingOptions,
    pub(super) details: PricingDetails,
    pub(super) codes: Vec<PromoCodeView>,
    /// The seats that staff have blocked, by reason and channel.
    pub(super) holds: BTreeMap<(String, Option<String>), BTreeSet<SeatId>>,
    pub(super) seats: SeatsView,
    pub(super) areas: Vec<AreaSize>,
}

impl DateSettings {
    pub(super) fn read(ctx: &Context, id: ShowtimeId) -> BoxFuture<'_, Result<Box<Self>, ServiceError>> {
        Box::pin(async move {
            let cluster = &ctx.cluster;
            let latest = Consistency::Linearizable;
            let ask = |query| async move { cluster.ask_shard(id.group(), &query, latest).await.map(|it| it.0) };
            let record = *cluster.showtime_record(id).await?.ok_or_else(no_such_showtime)?;
            let (ShardAnswer::Showtime(Some(view)), ShardAnswer::Seats(Some(seats))) =
                (ask(ShardQuery::Showtime(id)).await?, ask(ShardQuery::Seats(id)).await?)
            else {
                return Err(no_such_showtime());
            };
            let schedule = cluster.showtime_schedule(id, latest).await?;
            let terms = cluster.showtime_terms(id, latest).await?;
            let gate = match cluster.ask_people(id.group(), IdentityQuery::Gate(id), latest).await {
                Ok(IdentityAnswer::Gate(view)) => view.gate,
                Ok(_) | Err(CallError::Upgrading) => Gate::default(),
                Err(error) => return Err(error.into()),
            };
            let mut holds = BTreeMap::<_, BTreeSet<_>>::new();
            for it in if_supported(cluster.blocks(id).await)?.unwrap_or_default() {
                if ![SOLD_BEFORE, PLAN_BLOCK_REASON, OCCUPIED_BLOCK_REASON].contains(&&*it.reason) {
                    holds.entry((it.reason, it.channel)).or_default().extend(it.seats);
                }
            }
            let pricing = cluster.pricing_options(id).await?;
            Ok(Box::new(Self {
                zone: time_zones::named(schedule.and_then(|it| it.venue.time_zone).as_deref()),
                layout: ctx.cache.layout_version(record.venue, record.seat_map_version).await?,
                view: *view,
                currency: record.prices.first().ok_or_else(no_such_showtime)?.currency,
                is_cancelled: terms.as_ref().is_some_and(|it| it.cancellation.is_some()),
                has_replaced_sales: !cluster.succession(id).await?.0.is_empty(),
                transfers: terms.and_then(|it| it.transfer),
                returns: if_supported(cluster.return_terms(id).await)?,
                offers: if_supported(cluster.waitlist_status(id, latest).await)?.and_then(|it| it.terms),
                gate,
                counts_addresses: cluster.counts_addresses(id).await?,
                accessible_hours: if_supported(cluster.accessible_hours(id).await)?,
                details: cluster.pricing_details(id).await?,
                codes: if pricing.has_promo_codes { cluster.promo_codes(id).await? } else { Vec::new() },
                pricing,
                holds,
                seats: *seats,
                areas: cluster.area_sizes(id).await?,
                record,
            }))
        })
    }

    pub(super) fn ticket_types(&self) -> Vec<TicketTypeSpec> {
        TicketTypeSpec::list(&self.pricing.types, &self.details.options, &self.layout.map, self.currency)
    }
}

/// Moves entry windows. A time that cannot be moved stays.
pub(super) fn shift_windows(
    windows: &[EntryWindow],
    shift: impl Fn(Timestamp) -> Option<Timestamp>,
) -> Vec<EntryWindow> {
    let mut all = windows.to_vec();
    all.iter_mut().flat_map(|it| [&mut it.from, &mut it.until]).for_each(|at| *at = shift(*at).unwrap_or(*at));
    // A window within the hour that a change of clocks skips has no length.
    all.retain(|it| it.from < it.until);
    all
}

/// A node that is too old for a query has no such setting.
pub(super) fn if_supported<T>(answer: Result<Option<T>, CallError>) -> Result<Option<T>, CallError> {
    match answer {
        Err(CallError::Upgrading) => Ok(None),
        answer => answer,
    }
}
