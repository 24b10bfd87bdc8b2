//! What a change would do to a timetable: the times before and after, and those that no longer fit.

use super::copied_times::Anchors;
use super::date_settings::{DateSettings, plain_types};
use super::draft_outline::Outline;
use super::exclusions::Exclusion;
use super::inheritance::{Inherited, add_replaced_types};
use super::origin::{Origin, Target};
use super::timetable::{Conflict, Misfit, Move, PromoEnd, Slot, Timetable};
use super::timetable_service::TimetableService;
use crate::common::error::ServiceError;
use crate::common::running_time::RunningTime;
use crate::common::time_zones;
use crate::services::context::Context;
use crate::services::pricing::ticket_type_spec::TicketTypeSpec;
use crate::tokens::Caller;
use std::collections::BTreeSet;
use vestibule_api::convert::time::time_text;
use vestibule_engine::{Gate, Millis, QueueState, SaleAudience, SalePatch, SalePhase, ShowtimeId, Timestamp};

/// A sale can have a thousand promo codes.
const PROMO_ROWS_MAX: usize = 20;

/// A time that changes, or that does not fit.
#[derive(Debug, Clone)]
pub(crate) struct PreviewRow {
    pub(crate) slot: Slot,
    /// The name of the phase, ticket type or promo code.
    pub(crate) name: String,
    pub(crate) before: Option<Timestamp>,
    pub(crate) after: Timestamp,
    pub(crate) misfit: Option<Misfit>,
}

/// The difference between two timetables.
#[derive(Debug, Clone, Default)]
pub(crate) struct Preview {
    pub(crate) rows: Vec<PreviewRow>,
}

impl Preview {
    fn new(before: &Timetable, after: &Timetable, now: Timestamp) -> Self {
        let former_times = before.times();
        let conflicts = after.conflicts(now);
        let mut rows = Vec::new();
        for (slot, at) in after.times() {
            let name = after.name_of(slot);
            let former = former_times.iter().find(|(other, _)| *other == slot && before.name_of(slot) == name);
            let former = former.map(|(_, at)| *at);
            let conflict = conflicts.iter().find(|it| it.slot == slot);
            if former != Some(at) || conflict.is_some() {
                let misfit = conflict.map(|it| it.misfit);
                rows.push(PreviewRow { slot, name: name.to_owned(), before: former, after: at, misfit });
            }
        }
        let mut promo_rows = 0;
        rows.retain(|it| {
            let is_promo = matches!(it.slot, Slot::PromoEnd(_));
            promo_rows += usize::from(is_promo);
            !is_promo || promo_rows <= PROMO_ROWS_MAX
        });
        // The start comes first, because the other times follow it.
        rows.sort_by_key(|it| it.slot != Slot::Start);
        Self { rows }
    }

    pub(crate) fn has_conflicts(&self) -> bool {
        self.rows.iter().any(|it| it.misfit.is_some())
    }

    pub(crate) fn moves_phases(&self) -> bool {
        self.rows.iter().any(|it| matches!(it.slot, Slot::Phase(_)) && it.before != Some(it.after))
    }
}

impl Timetable {
    fn name_of(&self, slot: Slot) -> &str {
        match slot {
            Slot::Phase(index) => &self.phases[index].name,
            Slot::TypeEnd(index) => &self.types[index].ticket_type.name,
            Slot::PromoEnd(index) => &self.promo_ends[index].code,
            _ => "",
        }
    }

    /// One sentence for each conflict. They contain nothing that a user has typed, so that they fit into a header.
    pub(crate) fn warnings(&self, now: Timestamp) -> Vec<String> {
        let times = self.times();
        let describe = |Conflict { slot, misfit }| {
            let subject = match slot {
                Slot::Phase(index) => format!("the start of upcoming phase {}", index + 1),
                Slot::TypeEnd(index) => format!("the end of ticket type {}", index + 1),
                Slot::PromoEnd(_) => "the end of a promo code".to_owned(),
                Slot::DayFrom(index) | Slot::DayUntil(index) => format!("entry window {}", index + 1),
                Slot::Transfers => "the last date for bank transfers".to_owned(),
                Slot::Returns => "the deadline for returns".to_owned(),
                Slot::Prequeue | Slot::Opening | Slot::Closing | Slot::Start | Slot::End => "the sale's end".to_owned(),
            };
            let reason = match misfit {
                Misfit::BeforeOpening => "is not after the sale opens",
                Misfit::AfterClosing => "is not before the sale closes",
                Misfit::OutsidePerformance => "is outside the performance",
            };
            let (_, at) = times.iter().find(|(other, _)| *other == slot)?;
            Some(format!("{subject} ({}) {reason}", time_text(*at)))
        };
        let mut conflicts = self.conflicts(now);
        // One sentence stands for all promo codes, which can be many.
        conflicts.dedup_by(|one, other| matches!((one.slot, other.slot), (Slot::PromoEnd(_), Slot::PromoEnd(_))));
        conflicts.into_iter().filter_map(describe).collect()
    }
}

/// A change that an organiser has entered.
pub(crate) enum Edit<'a> {
    Start(Timestamp),
    Sale(&'a SalePatch),
    /// All upcoming phases, in any order.
    Phases(&'a [SalePhase]),
    /// The ticket type at this position, or a new one.
    Type(Option<usize>, &'a TicketTypeSpec),
}

impl DateSettings {
    /// The timetable after the performance has been rescheduled.
    pub(super) fn rescheduled(&self, before: &Timetable, starts_at: Timestamp, now: Timestamp) -> Timetable {
        let mut after = before.moved(Move::Start(starts_at, &self.zone));
        if self.view.state == QueueState::Closed && before.closes_at <= Some(now) {
            after.closes_at = before.closes_at;
        } else if after.closes_at.is_some_and(|end| Some(end) <= after.opens_at.max(Some(now))) {
            after.closes_at = Some(starts_at);
        }
        after
    }

    /// The timetable after the sale's times have been changed.
    pub(super) fn with_patch(&self, before: &Timetable, patch: &SalePatch) -> Timetable {
        let sale = patch.apply(&self.view.settings.sale());
        let mut after = before.moved(Move::Opening { prequeue_at: sale.prequeue_at, opens_at: sale.opens_at });
        after.closes_at = sale.closes_at;
        after
    }
}

/// A published showtime's settings and timetable.
pub(super) async fn read_timetable(
    ctx: &Context,
    id: ShowtimeId,
) -> Result<(Box<DateSettings>, Timetable), ServiceError> {
    let date = DateSettings::read(ctx, id).await?;
    let mut timetable = date.timetable();
    timetable.running_time = ctx.event_cache.refresh(&ctx.cluster, date.record.event).await?.running_time();
    Ok((date, timetable))
}

/// The running time belongs to the event, so only the move of its only date may change it.
async fn is_only_date(ctx: &Context, date: &DateSettings) -> Result<bool, ServiceError> {
    Ok(ctx.cached_event(date.record.event).await?.on_offer().count() == 1)
}

/// The event's running time after a showtime has moved to `starts_at`, if that changes it.
pub(super) async fn new_running_time(
    ctx: &Context,
    id: ShowtimeId,
    starts_at: Timestamp,
) -> Result<Option<RunningTime>, ServiceError> {
    let (date, before) = read_timetable(ctx, id).await?;
    let running_time = before.running_time_after(&before.moved(Move::Start(starts_at, &date.zone)));
    let is_changed = before.starts_at != starts_at && running_time != before.running_time;
    Ok(if is_changed && is_only_date(ctx, &date).await? { running_time } else { None })
}

/// What a draft takes over from another performance, and the planner has no field for.
#[derive(Default)]
pub(crate) struct InheritedTerms {
    pub(crate) times: Preview,
    pub(crate) exclusions: Vec<Exclusion>,
    /// Whether not everybody may buy when the sale opens.
    pub(crate) is_restricted: bool,
    /// Who may buy when the sale opens.
    pub(crate) gate: Gate,
    /// The phases that begin after the opening.
    pub(crate) later_phases: Vec<SalePhase>,
    pub(crate) has_phase_prices: bool,
    /// Whether a sale outside any tour has access codes, which a tour's rounds could not take over.
    pub(crate) has_own_codes: bool,
}

impl TimetableService {
    /// The conflicts in a showtime's timetable, as sentences.
    pub(crate) async fn timetable_warnings(&self, id: ShowtimeId) -> Result<Vec<String>, ServiceError> {
        let (_, timetable) = read_timetable(&self.ctx, id).await?;
        Ok(timetable.warnings(self.ctx.clock.now()))
    }

    /// What an edit would do to a showtime of the caller's organisation.
    pub(crate) async fn preview_edit(
        &self,
        caller: Caller,
        id: ShowtimeId,
        edit: Edit<'_>,
    ) -> Result<Preview, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        let (date, before) = read_timetable(&self.ctx, id).await?;
        let now = self.ctx.clock.now();
        let mut after = before.clone();
        match edit {
            Edit::Start(starts_at) => {
                after = date.rescheduled(&before, starts_at, now);
                if is_only_date(&self.ctx, &date).await? {
                    after.running_time = before.running_time_after(&after);
                }
            }
            Edit::Sale(patch) => {
                after = date.with_patch(&before, patch);
            }
            Edit::Phases(phases) => {
                after.phases = phases.to_vec();
                after.phases.sort_by_key(|it| it.starts_at);
            }
            Edit::Type(index, spec) => {
                let settings = spec.settings(spec.resolve(&date.layout.map, date.currency)?);
                match index.and_then(|index| after.types.get_mut(index)) {
                    Some(edited) => *edited = settings,
                    None => after.types.push(settings),
                }
            }
        }
        Ok(Preview::new(&before, &after, now))
    }

    /// What a draft's first date gets from the sale that it would replace, or else from its original.
    pub(crate) async fn preview_draft(
        &self,
        outline: &Outline,
        replaced: Option<ShowtimeId>,
    ) -> Result<InheritedTerms, ServiceError> {
        let outline = self.sales.with_venue_time_zone(outline.clone()).await?;
        let mut terms = InheritedTerms::default();
        let layout = self.sales.draft_layout(&outline).await?;
        let (Some(&starts_at), Some(venue), Some(layout)) = (outline.dates.first(), outline.venue, layout) else {
            return Ok(terms);
        };
        let now = self.ctx.clock.now();
        let zone = time_zones::named(outline.zone.as_deref());
        let sale = outline.sale_for_date(starts_at);
        // The review lists invalid types by itself.
        let resolved = outline.resolve_ticket_types(Some(&layout)).unwrap_or_default();
        let mut types: Vec<_> = outline.ticket_types.iter().zip(resolved).map(|(spec, it)| spec.settings(it)).collect();
        let mut before = Timetable::new(starts_at, zone.clone());
        let mut after = before.clone();
        // A sale without an on-sale time opens no earlier than now.
        let opens_at = sale.opens_at.unwrap_or_default().max(now + Millis(1));

        if let Some(id) = replaced.or(outline.original) {
            let (source, current) = read_timetable(&self.ctx, id).await?;
            let mut origin = Origin::of_replaced(id, outline.original);
            if replaced.is_some() {
                add_replaced_types(&mut types, &source, origin, outline.price_currency());
            } else {
                origin = Origin::Original(Anchors::of(&source.first_timetable()).shift_to(&outline));
            }
            let prices =
                outline.prices.iter().filter_map(|(name, &price)| Some((layout.map.category_id(name)?, price)));
            let target = Target {
                plan: (venue, layout.seat_map_version),
                map: &layout.map,
                zone: &zone,
                starts_at,
                sale: &sale,
                prices: prices.collect(),
                types: &plain_types(&types),
                is_in_tour: id.tour().is_some(),
            };
            let inherited = Inherited::new(&source, origin, &target, now);
            let settings = &inherited.settings;
            let begun = settings.phases.iter().filter(|it| it.starts_at <= opens_at);
            let gate = begun.filter_map(|it| it.gate.clone()).next_back().unwrap_or_else(|| settings.gate());
            terms.is_restricted = !target.is_in_tour && gate.admits != SaleAudience::Anybody;
            terms.gate = gate;
            terms.later_phases = settings.phases.iter().filter(|it| it.starts_at > opens_at).cloned().collect();
            terms.has_phase_prices = settings.phases.iter().any(|it| !it.prices.is_empty());
            terms.has_own_codes = id.tour().is_none() && source.has_access_codes();

            before = Timetable::of_settings(&source.settings_for(origin), current.starts_at, current.zone);
            after = Timetable::of_settings(settings, starts_at, zone.clone());
            after.running_time = current.running_time;
            after.promo_ends = inherited.promo_ends();
            if replaced.is_some() {
                after.promo_ends.retain(|it| it.at > now);
            }
            let kept: BTreeSet<_> = after.promo_ends.iter().map(|it| &it.code).collect();
            let former_ends = source.codes.iter().filter_map(|it| PromoEnd::of(&it.promo));
            before.promo_ends = former_ends.filter(|it| kept.contains(&it.code)).collect();
            if inherited.exclusions.contains(&Exclusion::Amounts) {
                after.transfers_until = None;
            }
            terms.exclusions = inherited.exclusions;
        }
        after.types = types;
        after.opens_at = Some(opens_at);
        after.closes_at = sale.closes_at;

        let mut preview = Preview::new(&before, &after, now);
        let has_field = |slot| matches!(slot, Slot::Prequeue | Slot::Opening | Slot::Closing | Slot::Start | Slot::End);
        preview.rows.retain(|it| !has_field(it.slot) && (it.before.is_some() || it.misfit.is_some()));
        terms.times = preview;
        Ok(terms)
    }
}
