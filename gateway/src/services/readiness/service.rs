//! Reads the facts of a draft, a date or a round.

use super::rules::{DateFacts, QueueFacts, SiteFacts, check_date, check_queue};
use super::warning::{Risk, Warning};
use crate::cache::{Showtime, Status};
use crate::common::error::ServiceError;
use crate::common::time_zones;
use crate::drand::{Chain, DrandSources};
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::passes::PassService;
use crate::services::payments::PaymentService;
use crate::services::pricing::ticket_type_spec::TicketTypeSpec;
use crate::services::queue::QueueService;
use crate::services::sales::SalesService;
use crate::services::sales::drafts::Draft;
use crate::services::sales::timetable::{Slot, Timetable};
use crate::tokens::Caller;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{
    GetGroupOccupancy, GetSharedCode, Method, Millis, OrganisationId, ProfileOf, QueueState, RoundStatus, Sale,
    SaleAudience, ShowtimeId, Timestamp, TourId, TypeSettings,
};
use vestibule_notifications::site_settings::{self, MAIL_PER_MINUTE};

/// How long the result of asking drand for a recent round stands.
const PROBE_TTL: Duration = Duration::from_secs(60);
/// The probe asks for the round of this long ago, which every server has.
const PROBE_AGE: Millis = Millis::from_secs(300);
/// A draw is overdue this long after its beacon round was published.
const DRAW_GRACE: Millis = Millis::from_secs(10);

/// The readiness check.
pub(crate) struct ReadinessService {
    pub(in crate::services) ctx: Arc<Context>,
    pub(in crate::services) notifications: Arc<NotificationService>,
    pub(in crate::services) queue: Arc<QueueService>,
    pub(in crate::services) sales: Arc<SalesService>,
    pub(in crate::services) payments: Arc<PaymentService>,
    pub(in crate::services) passes: Arc<PassService>,
    pub(crate) drand: OnceLock<DrandSources>,
    /// By chain: when it was last asked, and whether it answered.
    pub(in crate::services) probes: Mutex<BTreeMap<&'static str, (Instant, bool)>>,
}

/// Adds warnings about a showtime. Of each kind, only the first is kept.
fn add(warnings: &mut Vec<Warning>, risks: Vec<Risk>, showtime: ShowtimeId, is_draft: bool) {
    for risk in risks {
        if warnings.iter().all(|it| it.risk.code() != risk.code()) {
            warnings.push(Warning { risk, showtime, is_draft });
        }
    }
}

impl ReadinessService {
    /// Checks a draft, a date or a round of the caller's organisation.
    pub(crate) async fn check_own(&self, caller: Caller, id: ShowtimeId) -> Result<Vec<Warning>, ServiceError> {
        match self.ctx.get_own_queue(caller, id).await {
            Err(error) if error.is_not_found() => self.check_draft(&self.sales.get_own_draft(caller, id).await?).await,
            found => self.check_sale(&found?.1).await,
        }
    }

    /// Checks a date with its rounds, or a round with the other rounds and all dates.
    pub(crate) async fn check_sale(&self, showtime: &Arc<Showtime>) -> Result<Vec<Warning>, ServiceError> {
        let id = showtime.id();
        let status = showtime.status_now().await?;
        let mut warnings = Vec::new();
        let is_over = status.view.state == QueueState::Closed && !id.is_round();
        if is_over || showtime.info.room.is_some() || showtime.terms().cancellation.is_some() {
            return Ok(warnings);
        }
        let site = self.site_facts(showtime.info.organisation, id).await?;
        let mut queues = vec![id];
        let mut dates = vec![id];
        if let Some(tour) = status.tour() {
            queues = tour.rounds.iter().filter(|it| it.state != QueueState::Closed).map(|it| it.round).collect();
            if id.is_round() {
                dates = tour.dates.iter().map(|it| it.showtime).collect();
            }
        }
        for queue in queues {
            let facts = self.queue_facts(&self.ctx.cache.showtime_or_round(queue).await?).await?;
            add(&mut warnings, check_queue(&facts, &site), queue, false);
        }
        for date in dates {
            let facts = self.date_facts(&self.ctx.cache.showtime(date).await?, &site).await?;
            add(&mut warnings, check_date(&facts, &site), date, false);
        }
        Ok(warnings)
    }

    pub(crate) async fn check_draft(&self, draft: &Draft) -> Result<Vec<Warning>, ServiceError> {
        let outline = &draft.outline;
        let site = self.site_facts(draft.organisation, draft.id).await?;
        let layout = self.sales.draft_layout(outline).await?;
        let mut date = DateFacts {
            has_prices: outline.prices.values().any(|price| price.amount > 0),
            needs_email: outline.sale.waitlist,
            ..DateFacts::default()
        };
        if let (Some(layout), Some(currency), Some(&starts_at)) = (&layout, outline.currency, outline.dates.first()) {
            // Types that do not fit the plan are refused when the draft is published.
            let types = TicketTypeSpec::resolve_all(&outline.ticket_types, &layout.map, currency).unwrap_or_default();
            let types = outline.ticket_types.iter().zip(types).map(|(spec, it)| spec.settings(it)).collect();
            let timetable =
                Timetable { types, ..Timetable::of_sale(&outline.sale, starts_at, time_zones::named(None)) };
            date.conflict = first_conflict(&timetable, self.ctx.clock.now());
        }
        let mut warnings = Vec::new();
        add(&mut warnings, check_date(&date, &site), draft.id, true);
        if outline.original.is_some_and(|id| id.tour().is_some()) {
            // It takes the queue of its tour.
            return Ok(warnings);
        }
        let occupancy = self.ctx.cluster.read(GetGroupOccupancy(draft.id)).await?;
        let wants_own_shard = outline.crowd.is_hot();
        let others = occupancy.map(|it| if wants_own_shard { it.elsewhere.unwrap_or(u64::MAX) } else { it.others });
        let standing = layout.iter().flat_map(|it| &it.map.areas).map(|area| u64::from(area.capacity));
        let queue = QueueFacts {
            sale: outline.sale.clone(),
            seats: layout.as_ref().map_or(0, |it| it.index.seat_count() as u64) + standing.sum::<u64>(),
            is_beacon_unreachable: self.is_beacon_unreachable(&outline.sale).await,
            wants_own_shard,
            shares_shard: others.is_some_and(|others| others > 0),
            ..QueueFacts::default()
        };
        add(&mut warnings, check_queue(&queue, &site), draft.id, true);
        Ok(warnings)
    }

    async fn site_facts(&self, organisation: OrganisationId, id: ShowtimeId) -> Result<SiteFacts, ServiceError> {
        let provider = self.payments.provider_capabilities(organisation);
        let channels = self.notifications.fetch_relay_capabilities(id.group()).await?;
        Ok(SiteFacts {
            has_provider: provider.has_page || provider.takes_tokens,
            payments_per_minute: provider.per_minute,
            sends_email: channels.mail && !channels.is_mail_stalled,
            emails_per_minute: site_settings::read(&self.ctx.cluster, MAIL_PER_MINUTE).await?,
        })
    }

    async fn date_facts(&self, showtime: &Arc<Showtime>, site: &SiteFacts) -> Result<DateFacts, ServiceError> {
        let status = showtime.status().await?;
        let event = self.ctx.cached_event(showtime.info.event).await?;
        let options = showtime.options().await?;
        let types = showtime.pricing_options().await?;
        let zone = time_zones::named(event.zone(showtime.info.venue));
        let timetable = Timetable {
            phases: status.sale.phases.clone(),
            types: TypeSettings::list(&types.types, &options, &status.sale.tier_choices),
            running_time: event.running_time(),
            windows: options.windows.clone(),
            transfers_until: showtime.terms().transfer.map(|terms| terms.until),
            returns_until: showtime.return_terms().await?.map(|terms| terms.until),
            ..Timetable::of_sale(&status.view.sale, showtime.starts_at(), zone)
        };
        let doors = event.text(ProfileOf::Event(showtime.info.event), "doorsMinutes").and_then(|it| it.parse().ok());
        let late = self.passes.find_late_mailing(&status, Millis::from_secs(doors.unwrap_or(0_u64) * 60)).await?;
        Ok(DateFacts {
            has_prices: status.view.availability.iter().any(|counts| counts.price.amount > 0),
            offers_transfers: !site.has_provider && self.payments.bank_transfer_deadline(showtime).await?.is_some(),
            needs_email: status.view.sale.waitlist || status.sale.pass_rules.withholds_codes,
            conflict: first_conflict(&timetable, self.ctx.clock.now()),
            code_hours_min: late.map(|it| it.hours_min),
        })
    }

    async fn queue_facts(&self, showtime: &Arc<Showtime>) -> Result<QueueFacts, ServiceError> {
        let id = showtime.id();
        let status = showtime.status_now().await?;
        let sale = &status.view.sale;
        let mut gates = status.sale.phases.iter().filter_map(|phase| phase.gate.as_ref()).chain([&status.sale.gate]);
        let needs_codes = gates.any(|gate| gate.admits == SaleAudience::Invited);
        let is_undrawn = matches!(status.view.state, QueueState::Scheduled | QueueState::Prequeue);
        let occupancy = self.ctx.cluster.read(GetGroupOccupancy(id)).await?;
        let reserving = id.tour().map_or(id, TourId::first_round);
        let in_tour = status.tour().map(|tour| tour.dates.iter().map(|it| u64::from(it.available)).sum());
        Ok(QueueFacts {
            sale: sale.clone(),
            gate: status.sale.gate.clone(),
            is_ballot: status.ballot().is_some(),
            seats: in_tour.unwrap_or_else(|| status.view.availability.iter().map(|it| u64::from(it.available)).sum()),
            waiting: status.sale.queue.waiting,
            lacks_codes: needs_codes && !self.has_access_codes(id).await?,
            lacks_general_sale: lacks_general_sale(&status),
            is_beacon_unreachable: is_undrawn && self.is_beacon_unreachable(sale).await,
            overdue_round: if is_undrawn { self.overdue_round(sale) } else { None },
            wants_own_shard: occupancy.as_ref().and_then(|it| it.kept).is_some_and(|kept| kept.showtime == reserving),
            shares_shard: is_undrawn && occupancy.is_some_and(|it| it.others > 0),
        })
    }

    /// Whether a sale has a personal or a shared access code.
    async fn has_access_codes(&self, id: ShowtimeId) -> Result<bool, ServiceError> {
        if self.queue.get_gate(id, true).await?.codes > 0 {
            return Ok(true);
        }
        Ok(self.ctx.cluster.read(GetSharedCode(id)).await?.code.is_some())
    }

    fn overdue_round(&self, sale: &Sale) -> Option<u64> {
        let plan = sale.beacon.as_ref()?;
        let published_at = Chain::of(&plan.source).map(|chain| chain.published_at(plan.round));
        let due_at = published_at.max(Some(sale.opens_at?))?;
        (sale.method == Method::Draw && due_at + DRAW_GRACE <= self.ctx.clock.now()).then_some(plan.round)
    }

    /// Another source than drand is entered by hand, so nothing has to reach it.
    async fn is_beacon_unreachable(&self, sale: &Sale) -> bool {
        let plan = sale.beacon.as_ref().filter(|_| sale.method == Method::Draw);
        let Some(chain) = plan.and_then(|plan| Chain::of(&plan.source)) else { return false };
        let Some(sources) = self.drand.get() else { return true };
        let known = self.probes.lock().get(chain.name).copied();
        if let Some((_, has_answered)) = known.filter(|(at, _)| at.elapsed() < PROBE_TTL) {
            return !has_answered;
        }
        // Requests that arrive meanwhile take the last result.
        self.probes.lock().insert(chain.name, (Instant::now(), known.is_none_or(|(_, has_answered)| has_answered)));
        let round = chain.round_from(Timestamp(self.ctx.clock.now().0.saturating_sub(PROBE_AGE.0)));
        let has_answered = sources.fetch(chain, round, &self.ctx.blocking_pool).await.is_some();
        self.probes.lock().insert(chain.name, (Instant::now(), has_answered));
        !has_answered
    }
}

fn first_conflict(timetable: &Timetable, now: Timestamp) -> Option<Risk> {
    let page = match timetable.conflicts(now).first()?.slot {
        Slot::Phase(_) => "/phases",
        Slot::TypeEnd(_) => "/pricing",
        Slot::DayFrom(_) | Slot::DayUntil(_) => "/days",
        _ => "/sale",
    };
    Some(Risk::TimetableConflict { page })
}

/// A sale for invited guests is no presale unless its phase or round has a name.
fn lacks_general_sale(status: &Status) -> bool {
    let is_public = |admits: &SaleAudience| *admits != SaleAudience::Invited;
    let name = status.round().map_or(&status.sale.phase_name, |round| &round.name);
    let mut phase_gates = status.sale.phases.iter().filter_map(|phase| phase.gate.as_ref());
    let is_general = |round: &RoundStatus| is_public(&round.gate.admits);
    let has_general_round = status.tour().is_some_and(|tour| tour.rounds.iter().any(is_general));
    let has_general_sale = has_general_round || phase_gates.any(|gate| is_public(&gate.admits));
    !is_public(&status.sale.gate.admits) && !name.is_empty() && !has_general_sale
}
