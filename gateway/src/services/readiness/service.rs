//! Reads the facts of a draft, a date or a round.

use super::results::{Checked, EventReadiness, ResultCache};
use super::rules::{DateFacts, QueueFacts, SiteFacts, check_date, check_queue};
use super::warning::{Risk, Warning};
use crate::cache::{Queue, Showtime, Status};
use crate::common::error::ServiceError;
use crate::common::single_flight::SingleFlight;
use crate::common::time_zones;
use crate::drand::{Chain, DrandSources};
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::operations::OperationsService;
use crate::services::passes::PassService;
use crate::services::payments::PaymentService;
use crate::services::pricing::ticket_type_spec::TicketTypeSpec;
use crate::services::sales::SalesService;
use crate::services::sales::drafts::Draft;
use crate::services::sales::timetable::{Slot, Timetable};
use crate::tokens::Caller;
use futures::FutureExt;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{
    GetExpectedBuyers, GetGroupOccupancy, GetPromoCodes, GroupId, LARGE_SALE_BUYERS, Method, Millis, OrganisationId,
    ProfileOf, QueueState, RoundStatus, Sale, SaleAudience, SettingsView, ShowtimeId, ShowtimeSettings, Timestamp,
    TourId,
};
use vestibule_notifications::site_settings::{self, MAIL_PER_DAY, MAIL_PER_MINUTE};
use vestibule_proto::v1::ClashCause;

/// How long the result of asking drand for a recent round stands.
const PROBE_TTL: Duration = Duration::from_secs(60);
/// How long the review of a draft waits for drand, which it may not need.
const PROBE_WAIT_MAX: Duration = Duration::from_secs(2);
/// The probe asks for the round of this long ago, which every server has.
const PROBE_AGE: Millis = Millis::from_secs(300);
/// A draw is overdue this long after its beacon round was published.
const DRAW_GRACE: Millis = Millis::from_secs(10);

/// The readiness check.
pub(crate) struct ReadinessService {
    pub(in crate::services) ctx: Arc<Context>,
    pub(in crate::services) operations: Arc<OperationsService>,
    pub(in crate::services) notifications: Arc<NotificationService>,
    pub(in crate::services) sales: Arc<SalesService>,
    pub(in crate::services) payments: Arc<PaymentService>,
    pub(in crate::services) passes: Arc<PassService>,
    pub(crate) drand: OnceLock<DrandSources>,
    /// By chain: when it was last asked, and whether it answered.
    pub(in crate::services) probes: Arc<Mutex<BTreeMap<&'static str, (Instant, bool)>>>,
    pub(in crate::services) probing: SingleFlight<&'static str, bool>,
    pub(in crate::services) results: ResultCache,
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
    pub(crate) async fn check_own(&self, caller: Caller, id: ShowtimeId) -> Result<EventReadiness, ServiceError> {
        match self.ctx.get_own_queue(caller, id).await {
            Err(error) if error.is_not_found() => {
                let own = self.check_draft(&self.sales.get_own_draft(caller, id).await?).await?;
                Ok(EventReadiness { own, ..EventReadiness::default() })
            }
            found => self.check_event(&found?.1).await,
        }
    }

    /// Checks a date with its rounds, or a round with the other rounds and all dates. Rounds come first.
    pub(super) async fn check_sale(&self, queue: &Queue) -> Result<Vec<Warning>, ServiceError> {
        if queue.room().is_some() {
            return Ok(Vec::new());
        }
        let site = self.site_facts(queue.organisation(), queue.group()).await?;
        let own = self.check_one(queue.id(), &site).await?;
        let mut warnings = own.warnings.clone();
        for &id in &own.related {
            warnings.extend_from_slice(&self.check_one(id, &site).await?.warnings);
        }
        warnings.sort_by_key(|it| !it.showtime.is_round());
        Ok(warnings)
    }

    /// Checks the settings of one date or round, and caches the result.
    pub(super) fn check_one<'a>(
        &'a self,
        id: ShowtimeId,
        site: &'a SiteFacts,
    ) -> BoxFuture<'a, Result<Arc<Checked>, ServiceError>> {
        async move {
            let mut checked = Checked { warnings: Vec::new(), related: Vec::new(), read_at: Instant::now() };
            let queue = self.ctx.cache.queue(id.own_queue()).await?.require_sale()?;
            let (status, view) = futures::try_join!(queue.status_now(), self.ctx.read_settings(id))?;
            let is_selling = status.view.state != QueueState::Closed && !view.is_cancelled;
            if is_selling && (id.is_round() || status.tour().is_none()) {
                let facts = self.queue_facts(id, &status, &view).await?;
                add(&mut checked.warnings, check_queue(&facts, site), id, false);
            }
            if is_selling && let Some(showtime) = queue.showtime() {
                let facts = self.date_facts(showtime, &status, &view, site).await?;
                add(&mut checked.warnings, check_date(&facts, site), id, false);
            }
            if let Some(tour) = status.tour()
                && (is_selling || id.is_round())
            {
                let rounds = tour.rounds.iter().filter(|it| it.state != QueueState::Closed && it.round != id);
                checked.related.extend(rounds.map(|it| it.round));
                if id.is_round() {
                    checked.related.extend(tour.dates.iter().map(|it| it.showtime));
                }
            }
            Ok(self.results.insert(id, checked))
        }
        .boxed()
    }

    pub(crate) async fn check_draft(&self, draft: &Draft) -> Result<Vec<Warning>, ServiceError> {
        let outline = &draft.outline;
        let site = self.site_facts(draft.organisation, draft.id.group()).await?;
        let layout = self.sales.draft_layout(outline).await?;
        let mut date = DateFacts {
            has_prices: outline.prices.values().any(|price| price.amount > 0),
            needs_email: outline.sale.waitlist,
            original: outline.original,
            ..DateFacts::default()
        };
        if let Some(original) = outline.original
            && site.has_bank_account
        {
            date.offers_transfers = self.ctx.read_settings(original).await?.settings.transfer_terms().is_some();
        }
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

    /// The codes of the risks that would stop a ballot for this draft. Its draw cannot be changed after the first entry.
    pub(crate) async fn check_new_ballot(&self, draft: &Draft) -> Vec<&'static str> {
        let mut risks = Vec::new();
        let probe = tokio::time::timeout(PROBE_WAIT_MAX, self.is_chain_unreachable(&Chain::KNOWN[0]));
        if probe.await.unwrap_or(true) {
            risks.push(Risk::BeaconUnreachable.code());
        }
        // If this fails, so does the draft's own check, which says so.
        if self.site_facts(draft.organisation, draft.id.group()).await.is_ok_and(|site| !site.sends_email) {
            risks.push(Risk::NoEmail.code());
        }
        risks
    }

    pub(super) async fn site_facts(
        &self,
        organisation: OrganisationId,
        group: GroupId,
    ) -> Result<SiteFacts, ServiceError> {
        let provider = self.payments.provider_capabilities(organisation);
        let has_provider = provider.has_page || provider.takes_tokens;
        let channels = self.notifications.fetch_relay_capabilities(group).await?;
        Ok(SiteFacts {
            has_provider,
            has_bank_account: !has_provider
                && self.ctx.organisation_profile_field(organisation, "iban").await?.is_some(),
            payments_per_minute: provider.per_minute,
            sends_email: channels.mail && !channels.is_mail_stalled,
            emails_per_minute: site_settings::read(&self.ctx.cluster, MAIL_PER_MINUTE).await?,
            emails_per_day: site_settings::read(&self.ctx.cluster, MAIL_PER_DAY).await?,
        })
    }

    async fn date_facts(
        &self,
        showtime: &Showtime,
        status: &Status,
        view: &SettingsView,
        site: &SiteFacts,
    ) -> Result<DateFacts, ServiceError> {
        let settings = &view.settings;
        let event = self.ctx.cached_event(showtime.info.event).await?;
        let zone = time_zones::named(event.zone(showtime.info.venue));
        let now = self.ctx.clock.now();
        let mut timetable = Timetable::of_settings(settings, showtime.starts_at(), zone);
        timetable.running_time = event.running_time();
        // A promo code can end too early only before the sale has opened.
        if view.has_promo_codes && settings.opens_at.is_some_and(|at| at > now) {
            timetable = timetable.with_promo_codes(&self.ctx.cluster.read(GetPromoCodes(showtime.id())).await?, now);
        }
        let doors = event.text(ProfileOf::Event(showtime.info.event), "doorsMinutes").and_then(|it| it.parse().ok());
        let late = self.passes.find_late_mailing(status, Millis::from_secs(doors.unwrap_or(0_u64) * 60)).await?;
        Ok(DateFacts {
            has_prices: settings.prices.iter().any(|price| price.amount > 0),
            offers_transfers: !site.has_provider && self.payments.bank_transfer_deadline(showtime).await?.is_some(),
            needs_email: settings.waitlist || status.sale.pass_rules.withholds_codes,
            conflict: first_conflict(&timetable, now),
            code_hours_min: late.map(|it| it.hours_min),
            original: None,
        })
    }

    /// The status tells how the queue and the tour stand, which is no setting.
    async fn queue_facts(
        &self,
        id: ShowtimeId,
        status: &Status,
        view: &SettingsView,
    ) -> Result<QueueFacts, ServiceError> {
        let settings = &view.settings;
        let sale = settings.sale();
        let needs_codes = audiences(settings).any(|admits| *admits == SaleAudience::Invited);
        let is_undrawn = matches!(view.state, QueueState::Scheduled | QueueState::Prequeue);
        let occupancy = if is_undrawn { self.ctx.cluster.read(GetGroupOccupancy(id)).await? } else { None };
        let reserving = id.tour().map_or(id, TourId::first_round);
        let supply = match id.tour() {
            Some(_) if !id.is_round() => self.ctx.cache.queue(status.queue()).await?.status().await?.sale.supply,
            _ => status.sale.supply,
        };
        Ok(QueueFacts {
            gate: settings.gate(),
            is_ballot: status.ballot().is_some(),
            seats: supply.open,
            waiting: status.sale.queue.waiting,
            entries: status.entries(),
            lacks_codes: needs_codes && view.access_codes == 0 && settings.shared_code.is_none(),
            lacks_general_sale: lacks_general_sale(view, status),
            phase_count: settings.phases.len(),
            is_beacon_unreachable: is_undrawn && self.is_beacon_unreachable(&sale).await,
            overdue_round: if is_undrawn { self.overdue_round(&sale) } else { None },
            wants_own_shard: occupancy.as_ref().and_then(|it| it.kept).is_some_and(|kept| kept.showtime == reserving),
            shares_shard: occupancy.is_some_and(|it| it.others > 0),
            clash: if is_undrawn { self.find_clash(id, &sale, status).await? } else { None },
            date: status.tour().and_then(|tour| tour.dates.first()).map(|it| it.showtime),
            sale,
        })
    }

    /// Only a large opening can clash, so the checks of other sales need no answer from the nodes.
    async fn find_clash(
        &self,
        id: ShowtimeId,
        sale: &Sale,
        status: &Status,
    ) -> Result<Option<ClashCause>, ServiceError> {
        let Some(at) = sale.opens_at.filter(|at| *at > self.ctx.clock.now()) else { return Ok(None) };
        let expected = self.ctx.cluster.read(GetExpectedBuyers(vec![id])).await?;
        if expected.into_values().fold(status.entries(), u64::max) < LARGE_SALE_BUYERS {
            return Ok(None);
        }
        self.operations.find_clash(id, at).boxed().await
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
        self.is_chain_unreachable(chain).await
    }

    async fn is_chain_unreachable(&self, chain: &'static Chain) -> bool {
        let Some(sources) = self.drand.get() else { return true };
        let known = self.probes.lock().get(chain.name).copied();
        if let Some((_, has_answered)) = known.filter(|(at, _)| at.elapsed() < PROBE_TTL) {
            return !has_answered;
        }
        if let Some((_, has_answered)) = known {
            // Requests that arrive meanwhile take the last result.
            self.probes.lock().insert(chain.name, (Instant::now(), has_answered));
        }
        let ctx = Arc::clone(&self.ctx);
        let probes = Arc::clone(&self.probes);
        let sources = sources.clone();
        // The probe goes on if its caller gives up, so that a silent server is noticed.
        let probe = || async move {
            let round = chain.round_from(Timestamp(ctx.clock.now().0.saturating_sub(PROBE_AGE.0)));
            let has_answered = sources.fetch(chain, round, &ctx.blocking_pool).await.is_some();
            probes.lock().insert(chain.name, (Instant::now(), has_answered));
            Ok(has_answered)
        };
        !self.probing.join(chain.name, probe).await.unwrap_or(false)
    }
}

fn first_conflict(timetable: &Timetable, now: Timestamp) -> Option<Risk> {
    let conflict = *timetable.conflicts(now).first()?;
    let promo_code = match conflict.slot {
        Slot::PromoEnd(index) => timetable.promo_ends.get(index).map(|it| it.code.clone()),
        _ => None,
    };
    Some(Risk::TimetableConflict { conflict, promo_code })
}

/// Who may buy now, and in each phase that changes it before the sale closes.
fn audiences(settings: &ShowtimeSettings) -> impl Iterator<Item = &SaleAudience> {
    let phases = settings.phases.iter().filter(|it| settings.closes_at.is_none_or(|end| it.starts_at < end));
    phases.filter_map(|it| Some(&it.gate.as_ref()?.admits)).chain([&settings.admits])
}

/// A sale for invited guests is no presale unless its phase or round has a name.
fn lacks_general_sale(view: &SettingsView, status: &Status) -> bool {
    let is_public = |admits: &SaleAudience| *admits != SaleAudience::Invited;
    let name = view.round.as_ref().map_or(&view.settings.phase_name, |round| &round.name);
    let is_general = |round: &RoundStatus| is_public(&round.gate.admits);
    let has_general_round = status.tour().is_some_and(|tour| tour.rounds.iter().any(is_general));
    !name.is_empty() && !has_general_round && !audiences(&view.settings).any(is_public)
}
