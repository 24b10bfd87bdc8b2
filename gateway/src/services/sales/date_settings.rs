//! Reads all settings of one date, uncached. The showtime need not be active yet.

use super::settings::Setting;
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
use vestibule_cluster::succession::SOLD_BEFORE;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    Admission, AreaSize, CountsAddresses, Currency, ENDED_BLOCK_REASON, Gate, GetAccessibleHours, GetAreaSizes,
    GetBlocks, GetGate, GetPricingDetails, GetPricingOptions, GetPromoCodes, GetReturnTerms, GetSchedule, GetSeats,
    GetShowtime, GetShowtimeRecord, GetSuccession, GetTerms, GetWaitlistStatus, OCCUPIED_BLOCK_REASON,
    PLAN_BLOCK_REASON, PassTerms, PricingDetails, PricingOptions, PromoCodeView, ReturnTerms, Sale, SeatId, SeatsView,
    ShowtimeChange, ShowtimeId, ShowtimeRecord, ShowtimeView, TierChoices, TransferTerms, TypeSettings, WaitlistTerms,
};

/// How many dates are read or changed concurrently.
pub(super) const CONCURRENCY: usize = 32;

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
    pub(super) pass_terms: PassTerms,
    pub(super) offers: Option<WaitlistTerms>,
    pub(super) gate: Gate,
    pub(super) counts_addresses: bool,
    pub(super) accessible_hours: Option<u32>,
    pub(super) pricing: PricingOptions,
    pub(super) tier_choices: TierChoices,
    pub(super) details: PricingDetails,
    pub(super) codes: Vec<PromoCodeView>,
    /// The seats that staff have blocked, by reason and channel.
    pub(super) holds: BTreeMap<(String, Option<String>), BTreeSet<SeatId>>,
    pub(super) seats: SeatsView,
    pub(super) areas: Vec<AreaSize>,
}

/// Names the setting of each stored field. A new field does not compile until it is listed here, and a new [`Setting`]
/// until [`Setting::handling`] says what happens to it.
macro_rules! settings_of_fields {
    ($($stored:ident { $($field:ident: [$($setting:ident),*],)+ })+) => {$(
        const _: fn($stored) = |$stored { $($field: _,)+ }| {
            $($(let _ = Setting::$setting;)*)+
        };
    )+};
}

settings_of_fields! {
    DateSettings {
        record: [],
        zone: [],
        layout: [],
        currency: [],
        is_cancelled: [],
        has_replaced_sales: [],
        seats: [],
        view: [Price, Message],
        transfers: [Transfers],
        returns: [Returns],
        pass_terms: [Resale],
        offers: [Offers],
        gate: [Access],
        counts_addresses: [Addresses],
        accessible_hours: [Accessible],
        pricing: [Type],
        tier_choices: [Type],
        details: [Type, Code, Tax, Phases, Windows],
        codes: [Code],
        holds: [Hold],
        areas: [Area],
    }
    Sale {
        method: [Opening],
        prequeue_at: [Opening],
        opens_at: [Opening],
        beacon: [Opening],
        closes_at: [Closing],
        admission: [],
        hold_ttl: [Timers],
        hold_total_max: [Timers],
        payment_ttl: [Timers],
        seats_per_hold_max: [Limits],
        seats_per_buyer_max: [Limits],
        prevent_orphans: [Gaps],
        waitlist: [Waitlist],
    }
    Admission {
        rate_per_minute: [Admission],
        active_max: [Admission],
        claim_ttl: [Timers],
        session_ttl: [Timers],
    }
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
            let latest = Consistency::Linearizable;

            let record = *cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(no_such_showtime)?;
            let view = cluster.read(GetShowtime(id)).await?.ok_or_else(no_such_showtime)?;
            let seats = cluster.read(GetSeats(id)).await?.ok_or_else(no_such_showtime)?;
            let schedule = cluster.ask(GetSchedule(id), latest).await?;
            let terms = cluster.ask(GetTerms(id), latest).await?;
            let gate = cluster.read(GetGate(id)).await?.gate;
            let mut holds = BTreeMap::<_, BTreeSet<_>>::new();
            for it in cluster.read(GetBlocks(id)).await?.unwrap_or_default() {
                if ![SOLD_BEFORE, PLAN_BLOCK_REASON, OCCUPIED_BLOCK_REASON, ENDED_BLOCK_REASON].contains(&&*it.reason) {
                    holds.entry((it.reason, it.channel)).or_default().extend(it.seats);
                }
            }
            let status = cluster.public_status(id, ctx.clock.now(), latest).await?;
            let pricing = cluster.read(GetPricingOptions(id)).await?;
            Ok(Box::new(Self {
                zone: time_zones::named(schedule.and_then(|it| it.venue.time_zone).as_deref()),
                layout: ctx.cache.layout_version(record.venue, record.seat_map_version).await?,
                view: *view,
                currency: record.prices.first().ok_or_else(no_such_showtime)?.currency,
                is_cancelled: terms.as_ref().is_some_and(|it| it.cancellation.is_some()),
                has_replaced_sales: !cluster.read(GetSuccession(id)).await?.replaced.is_empty(),
                transfers: terms.and_then(|it| it.transfer),
                returns: cluster.read(GetReturnTerms(id)).await?,
                pass_terms: status.ok_or_else(no_such_showtime)?.0.sale.pass_rules.terms,
                offers: cluster.ask(GetWaitlistStatus(id), latest).await?.and_then(|it| it.terms),
                gate,
                counts_addresses: cluster.read(CountsAddresses(id)).await?,
                accessible_hours: cluster.read(GetAccessibleHours(id)).await?,
                details: cluster.read(GetPricingDetails(id)).await?,
                codes: if pricing.has_promo_codes { cluster.read(GetPromoCodes(id)).await? } else { Vec::new() },
                pricing,
                tier_choices: cluster.tier_choices(id).await?,
                holds,
                seats: *seats,
                areas: cluster.read(GetAreaSizes(id)).await?,
                record,
            }))
        })
    }

    pub(super) fn type_settings(&self) -> Vec<TypeSettings> {
        TypeSettings::list(&self.pricing.types, &self.details.options, &self.tier_choices)
    }

    pub(super) fn ticket_types(&self) -> Vec<TicketTypeSpec> {
        TicketTypeSpec::list(&self.type_settings(), &self.layout.map, self.currency)
    }

    /// The timetable without the running time, which belongs to the event.
    pub(super) fn timetable(&self) -> Timetable {
        Timetable {
            phases: self.details.options.phases.clone(),
            types: self.type_settings(),
            windows: self.details.options.windows.clone(),
            transfers_until: self.transfers.map(|it| it.until),
            returns_until: self.returns.map(|it| it.until),
            ..Timetable::of_sale(&self.view.sale, self.record.starts_at, self.zone.clone())
        }
    }

    /// The changes that give this date the times of `wanted`, apart from its start, opening and closing.
    pub(super) fn changes_to(&self, wanted: Timetable) -> Vec<ShowtimeChange> {
        let current = self.timetable();
        let mut changes = Vec::new();
        if wanted.phases != current.phases {
            changes.push(ShowtimeChange::Phases(self.details.options.phase_name.clone(), wanted.phases));
        }
        if wanted.types != current.types {
            changes.push(ShowtimeChange::for_types(self.pricing.version, wanted.types));
        }
        if wanted.windows != current.windows {
            changes.push(ShowtimeChange::EntryWindows(wanted.windows));
        }
        if let Some((terms, until)) = self.transfers.zip(wanted.transfers_until) {
            changes.push(ShowtimeChange::TransferTerms(TransferTerms { until, ..terms }));
        }
        if let Some((terms, until)) = self.returns.zip(wanted.returns_until) {
            changes.push(ShowtimeChange::ReturnTerms(ReturnTerms { until, ..terms }));
        }
        changes
    }
}
