//! Tours: their limit and their rounds. Dates join a tour when they are [published](super::tour_publication).

use super::draw_secret::generate_draw_secret;
use super::expected_demand::{ExpectedDemand, extend_tour_reservation};
use super::sale_settings::SaleChange;
use super::service::SalesService;
use super::tour_publication::check_openings;
use crate::cache::Status;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, no_such_event, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_name;
use crate::services::context::Context;
use crate::services::context::jobs::{Publication, RoundPlan, Task, TourPlan};
use crate::services::context::settings_notes::note_round;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_cluster::{Applied, Consistency};
use vestibule_engine::{
    ChangeTour, CreateTour, EventId, FirstCommand, GetTours, Outcome, Patch, RoundStatus, RoundValue, Sale, SalePatch,
    SettingValue, SettingsChange, SettingsView, ShardCommand, ShowtimeId, ShowtimeSettings, Timestamp, TourChange,
    TourId,
};

/// Creates and changes tours.
pub(crate) struct TourService {
    pub(super) ctx: Arc<Context>,
    sales: Arc<SalesService>,
}

impl SaleChange {
    /// The patch for a round. Refuses the settings that belong to the dates.
    pub(crate) fn round_patch(self, before: &Sale) -> Result<SalePatch, ServiceError> {
        let mut rest = SalePatch { closes_at: None, ..self.settings.clone() };
        rest.take_queue_part();
        if rest != SalePatch::default() || self.accessible_opens_hours.is_some() || self.limit_by_address.is_some() {
            let reason = "a round has only method, prequeueAt, opensAt, closesAt, admission and beacon";
            return Err(out_of_bounds("sale", reason));
        }
        self.patch(before)
    }

    /// Refuses the settings that a tour's new date takes from the rounds.
    pub(super) fn check_for_tour_date(&self) -> Result<(), ServiceError> {
        if self.settings.clone().take_queue_part() != SalePatch::default() || self.beacon_round.is_some() {
            let reason = "in a tour, method, prequeueAt, opensAt, admission and beacon belong to the rounds";
            return Err(out_of_bounds("sale", reason));
        }
        Ok(())
    }
}

fn check_opening(
    status: &Status,
    opens_at: Option<Timestamp>,
    is_other: impl Fn(&RoundStatus) -> bool,
) -> Result<(), ServiceError> {
    let mut others = status.tour().into_iter().flat_map(|tour| &tour.rounds).filter(|it| is_other(it));
    others.try_for_each(|other| check_openings([other.opens_at, opens_at].into_iter()))
}

impl TourService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, sales: &Arc<SalesService>) -> Self {
        Self { ctx: Arc::clone(ctx), sales: Arc::clone(sales) }
    }

    /// The cached status of the tour's first round, which has the whole tour.
    pub(crate) async fn get_tour(&self, tour: TourId) -> Result<Status, ServiceError> {
        if tour.first_round().is_rehearsal() || tour.first_round().tour() != Some(tour) {
            return Err(no_such_showtime());
        }
        self.ctx.cache.queue(tour.first_round().own_queue()).await?.require_sale()?.status().await
    }

    /// Like [`Self::get_tour`], for a tour of the caller's organisation, and never stale.
    pub(crate) async fn get_own_tour(&self, caller: Caller, tour: TourId) -> Result<Status, ServiceError> {
        self.get_tour(tour).await?;
        let first_round = self.sales.queue.get_own_gated(caller, tour.first_round()).await?;
        first_round.read_schedule(Consistency::Linearizable).await?;
        first_round.status_now().await
    }

    /// The tours of an event of the caller's organisation, oldest first, without any that is still being created.
    pub(crate) async fn list_tours(&self, caller: Caller, event: EventId) -> Result<Vec<Status>, ServiceError> {
        let entry = self.ctx.find_event(event, Consistency::Linearizable).await?.ok_or_else(no_such_event)?;
        caller.organiser()?.require_owner(entry.organisation)?;
        let mut tours = Vec::new();
        for tour in self.ctx.cluster.read(GetTours(event)).await? {
            match self.get_tour(tour).await {
                Err(error) if error.is_not_found() => {}
                status => tours.push(status?),
            }
        }
        Ok(tours)
    }

    /// Creates a tour without dates. The directory assigns its id and group, and a job does the rest.
    pub(crate) async fn create_tour(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        event: EventId,
        plan: TourPlan,
        demand: ExpectedDemand,
    ) -> Result<WriteResult<TourId>, ServiceError> {
        let organiser = caller.organiser()?;
        let entry = self.ctx.find_event(event, Consistency::Linearizable).await?.ok_or_else(no_such_event)?;
        organiser.require_owner(entry.organisation)?;
        plan.validate()?;
        plan.rounds.iter().try_for_each(|round| self.sales.queue.check_provider(&round.gate))?;

        let dedicated_until = demand.is_hot().then(|| plan.dedicated_until(self.ctx.clock.now()));
        let first = FirstCommand::CreateTour(CreateTour { event, dedicated_until });
        let task = Task::Publish(Publication { tour: Some(plan), ..Publication::default() });
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let begun = self.ctx.begin_job(request, task.begin(entry.organisation, Some(first), Vec::new())?).await?;
        let written = begun.into_write_result(None, |outcome| match outcome {
            Outcome::TourCreated { tour } => Ok(tour),
            other => Err(other),
        })?;
        audit_notes::created(written.value);
        self.sales.finish_jobs_of(entry.organisation, &[written.value.first_round()]).await?;
        Ok(written)
    }

    /// Changes some settings of a round, or the limit of its tour, which every round has.
    pub(crate) async fn patch_round(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        round: ShowtimeId,
        patch: &Patch<RoundValue>,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (organiser, first_round) = self.ctx.get_own_queue(caller, tour.first_round()).await?;
        let before = self.get_round_settings(caller, tour, round).await?.round.ok_or_else(no_such_showtime)?;
        for value in &patch.values {
            if let RoundValue::Name(name) = value {
                check_name("name", name)?;
            }
        }
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let written = self.ctx.change_settings(round, request, SettingsChange::Round(patch.clone())).await?;
        // The tour is read from the status of its first round.
        first_round.record_change(written.index);
        note_round(&before, &Patch::new(patch.values.clone()).apply(&before)?);
        Ok(written)
    }

    /// The settings of a round of this tour, which must belong to the caller's organisation.
    pub(crate) async fn get_round_settings(
        &self,
        caller: Caller,
        tour: TourId,
        round: ShowtimeId,
    ) -> Result<Box<SettingsView>, ServiceError> {
        if !round.is_round() || round.tour() != Some(tour) {
            return Err(no_such_showtime());
        }
        self.sales.get_settings(caller, round).await
    }

    pub(crate) async fn add_round(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        round: &RoundPlan,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        check_name("name", &round.name)?;
        self.sales.queue.check_provider(&round.gate)?;
        // A retry finds its own round.
        let is_other = |it: &RoundStatus| it.name != round.name;
        check_opening(&self.get_own_tour(caller, tour).await?, round.sale.opens_at, is_other)?;
        let change = TourChange::AddRound(round.with_secret(generate_draw_secret(&self.ctx)));
        let applied = self.change_tour(caller, tour, key, change).await?;
        let written = applied.into_write_result(None, |outcome| match outcome {
            Outcome::ShowtimeCreated { showtime, .. } => Ok(showtime),
            other => Err(other),
        })?;
        self.ctx.cache.record_created(written.value);
        extend_tour_reservation(&self.sales, tour, round.sale.opens_at).await;
        Ok(written)
    }

    /// Changes a round's method, times, pace or beacon.
    pub(crate) async fn update_round(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        change: SaleChange,
    ) -> Result<WriteResult<Box<Sale>>, ServiceError> {
        let read = self.sales.get_settings(caller, id).await?;
        let patch = self.round_sale_patch(caller, id, change, &read.settings).await?;
        let written = self.sales.patch_settings(caller, id, key, patch).await?;
        Ok(written.map(|view| Box::new(view.settings.sale())))
    }

    /// Checks a change of a round's method, times, pace or beacon, and builds its patch.
    pub(crate) async fn round_sale_patch(
        &self,
        caller: Caller,
        id: ShowtimeId,
        change: SaleChange,
        read: &ShowtimeSettings,
    ) -> Result<Patch<SettingValue>, ServiceError> {
        let status = self.sales.queue.get_own_gated(caller, id).await?.status_now().await?;
        // The beacon's round follows the opening, so a change of one depends on the other.
        let expected = match (change.settings.opens_at, &change.beacon_round) {
            (Some(_), None) => vec![SettingValue::Beacon(read.beacon.clone())],
            (None, Some(Some(_))) => vec![SettingValue::OpensAt(read.opens_at)],
            _ => Vec::new(),
        };
        let patch = change.round_patch(&read.sale())?;
        check_opening(&status, patch.opens_at.flatten(), |it| it.round != id)?;
        Ok(Patch { values: SettingValue::of_sale_patch(&patch), expected })
    }

    pub(super) async fn change_tour(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        change: TourChange,
    ) -> Result<Applied, ServiceError> {
        let (organiser, first_round) = self.ctx.get_own_queue(caller, tour.first_round()).await?;
        let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }));
        let applied =
            self.ctx.cluster.shard(tour.group(), key.request_id(&*self.ctx.ids, organiser.user), command).await?;
        first_round.record_change(applied.position.index);
        Ok(applied)
    }
}
