//! Reads all settings of one date, with its promo codes and holds, uncached. The showtime need not be active yet.

use super::timetable::Timetable;
use crate::cache::Layout;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::time_zones;
use crate::services::context::Context;
use crate::services::pricing::ticket_type_spec::TicketTypeSpec;
use futures::future::BoxFuture;
use jiff::tz::TimeZone;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use vestibule_cluster::ClusterCalls;
use vestibule_cluster::succession::SOLD_BEFORE;
use vestibule_engine::{
    Currency, ENDED_BLOCK_REASON, GetBlocks, GetPromoCodes, GetSchedule, GetSeats, GetShowtimeRecord,
    GetShowtimeSettings, GetSuccession, OCCUPIED_BLOCK_REASON, PLAN_BLOCK_REASON, PromoCodeView, SeatId, SeatsView,
    SettingsView, ShowtimeChange, ShowtimeId, ShowtimeRecord, ShowtimeSettings, TicketType, Timestamp, TypeSettings,
};

/// How many dates are read or changed concurrently.
pub(super) const CONCURRENCY: usize = 32;

pub(super) struct DateSettings {
    pub(super) record: ShowtimeRecord,
    pub(super) zone: TimeZone,
    pub(super) layout: Arc<Layout>,
    pub(super) view: Box<SettingsView>,
    pub(super) read_at: Timestamp,
    pub(super) currency: Currency,
    pub(super) has_replaced_sales: bool,
    pub(super) codes: Vec<PromoCodeView>,
    /// The seats that staff have blocked, by reason and channel.
    pub(super) holds: BTreeMap<(String, Option<String>), BTreeSet<SeatId>>,
    pub(super) seats: SeatsView,
}

impl DateSettings {
    pub(super) fn read(ctx: &Context, id: ShowtimeId) -> BoxFuture<'_, Result<Box<Self>, ServiceError>> {
        Self::read_through(ctx, &ctx.cluster, id)
    }

    /// For reading many dates through [`ClusterCalls::with_read_barrier`].
    pub(super) fn read_through<'a>(
        ctx: &'a Context,
        cluster: &'a ClusterCalls,
        id: ShowtimeId,
    ) -> BoxFuture<'a, Result<Box<Self>, ServiceError>> {
        Box::pin(async move {
            let record = *cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(no_such_showtime)?;
            let view = cluster.read(GetShowtimeSettings(id)).await?.ok_or_else(no_such_showtime)?;
            let seats = cluster.read(GetSeats(id)).await?.ok_or_else(no_such_showtime)?;
            let schedule = cluster.read(GetSchedule(id)).await?;
            let mut holds = BTreeMap::<_, BTreeSet<_>>::new();
            for it in cluster.read(GetBlocks(id)).await?.unwrap_or_default() {
                if ![SOLD_BEFORE, PLAN_BLOCK_REASON, OCCUPIED_BLOCK_REASON, ENDED_BLOCK_REASON].contains(&&*it.reason) {
                    holds.entry((it.reason, it.channel)).or_default().extend(it.seats);
                }
            }
            Ok(Box::new(Self {
                zone: time_zones::named(schedule.and_then(|it| it.venue.time_zone).as_deref()),
                layout: ctx.cache.layout_version(record.venue, record.seat_map_version).await?,
                read_at: ctx.clock.now(),
                currency: record.prices.first().ok_or_else(no_such_showtime)?.currency,
                has_replaced_sales: !cluster.read(GetSuccession(id)).await?.replaced.is_empty(),
                codes: if view.has_promo_codes { cluster.read(GetPromoCodes(id)).await? } else { Vec::new() },
                view,
                holds,
                seats: *seats,
                record,
            }))
        })
    }

    pub(super) fn types(&self) -> Vec<TicketType> {
        plain_types(&self.view.settings.types)
    }

    pub(super) fn ticket_types(&self) -> Vec<TicketTypeSpec> {
        TicketTypeSpec::list(&self.view.settings.types, &self.layout.map, self.currency)
    }

    /// The timetable without the running time, which belongs to the event.
    pub(super) fn timetable(&self) -> Timetable {
        Timetable::of_settings(&self.view.settings, self.record.starts_at, self.zone.clone())
            .with_promo_codes(&self.codes, self.read_at)
    }

    /// The changes that give this date the times of `wanted`, apart from its start, opening, closing and promo codes.
    pub(super) fn changes_to(&self, wanted: Timetable) -> Result<Vec<ShowtimeChange>, ServiceError> {
        let Timetable { phases, types, windows, transfers_until, returns_until, .. } = wanted;
        let current = self.view.settings.clone();
        Ok(self.view.changes_to(&ShowtimeSettings {
            phases,
            types,
            windows,
            transfers_until,
            returns_until,
            ..current
        })?)
    }
}

/// The types without their limits.
pub(super) fn plain_types(all: &[TypeSettings]) -> Vec<TicketType> {
    all.iter().map(|it| it.ticket_type.clone()).collect()
}
