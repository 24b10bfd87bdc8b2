//! Tours: their limit and their rounds. Dates join a tour when they are [published](super::tour_publication).

use super::draw_secret::generate_draw_secret;
use super::expected_demand::{ExpectedDemand, estimate_options, extend_tour_reservation};
use super::sale_settings::SaleChange;
use super::service::SalesService;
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
    ChangeTour, CreateTour, EventId, FirstCommand, GetTours, Outcome, Patch, RoundValue, Sale, SalePatch, SettingValue,
    SettingsChange, SettingsView, ShardCommand, ShowtimeId, ShowtimeSettings, TourChange, TourId,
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

    /// The same for a round that exists, whose settings were read.
    pub(crate) fn round_settings_patch(self, read: &ShowtimeSettings) -> Result<Patch<SettingValue>, ServiceError> {
        // The beacon's round follows the opening, so a change of one depends on the other.
        let expected = match (self.settings.opens_at, &self.beacon_round) {
            (Some(_), None) => vec![SettingValue::Beacon(read.beacon.clone())],
            (None, Some(Some(_))) => vec![SettingValue::OpensAt(read.opens_at)],
            _ => Vec::new(),
        };
        Ok(Patch { values: SettingValue::of_sale_patch(&self.round_patch(&read.sale())?), expected })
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
        plan.validate(&self.ctx).await?;
        plan.rounds.iter().try_for_each(|round| self.sales.queue.check_provider(&round.gate))?;

        let dedicated_until = demand.is_hot().then(|| plan.dedicated_until(self.ctx.clock.now()));
        let first = FirstCommand::CreateTour(CreateTour { event, dedicated_until });
        let task = Task::Publish(Publication { tour: Some(plan), ..Publication::default() });
        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let options = estimate_options(&self.ctx, demand.expected_buyers).await?;
        let begun = self.ctx.begin_job(request, task.begin(entry.organisation, Some(first), options)?).await?;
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
        let change = TourChange::add_round(round.with_secret(generate_draw_secret(&self.ctx)));
        let applied = self.change_tour(caller, tour, key, change).await?;
        let written = applied.into_write_result(None, |outcome| match outcome {
            Outcome::ShowtimeCreated { showtime, .. } => Ok(showtime),
            other => Err(other),
        })?;
        self.ctx.cache.record_created(written.value);
        extend_tour_reservation(&self.sales, tour, round.sale.opens_at).await;
        Ok(written)
    }

    /// Removes a round that nobody has joined.
    pub(crate) async fn remove_round(
        &self,
        caller: Caller,
        tour: TourId,
        key: &IdempotencyKey,
        round: ShowtimeId,
    ) -> Result<WriteResult<()>, ServiceError> {
        let applied = self.change_tour(caller, tour, key, TourChange::RemoveRound(round.own_queue())).await?;
        applied.into_write_result(None, |_| Ok(()))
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
        let patch = change.round_settings_patch(&read.settings)?;
        let written = self.sales.patch_settings(caller, id, key, patch).await?;
        Ok(written.map(|view| Box::new(view.settings.sale())))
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
