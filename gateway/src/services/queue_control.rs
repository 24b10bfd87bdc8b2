//! What organisers see and change of their own showtimes.

use super::write_result::Done;
use super::state::Desk;
use crate::common::error::{Fault, no_such_showtime, out_of_bounds, unexpected};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_lines;
use crate::cache::{EventsFound, Showtime, Status};
use crate::tokens::{Caller, Organiser};
use std::sync::Arc;
use vestibule_api::time::time_text;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    AwaitOpening, CloseQueue, DirectoryAnswer, DirectoryQuery, EventFilter, EventId, KeepGroup, Method, OpenQueue,
    OrganisationId, Outcome, PauseQueue, QueueState, RecordBeacon, Report, ResumeQueue, Sale, SalePatch,
    SetQueueMessage, ShardAnswer, ShardCommand, ShardQuery, ShowtimeId, Timestamp, UpdateSale,
};

/// What an organiser tells a line to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Steering {
    Open,
    Pause,
    Resume,
    Close,
    /// A line that was opened early waits for its planned opening again.
    Wait,
    /// Tells everybody in line something, or nothing any more.
    Message(Option<String>),
    /// Brings the public randomness that its draw waits for.
    Beacon {
        round: u64,
        randomness: Vec<u8>,
    },
}

impl Desk {
    /// A showtime of the caller's house.
    pub(crate) async fn own_showtime(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(Organiser, Arc<Showtime>), Fault> {
        let organiser = caller.organiser()?;
        let showtime = self.mirror.showtime(id).await?;
        organiser.must_own(showtime.info.organisation)?;
        Ok((organiser, showtime))
    }

    /// Steers a line, and returns the status after it. If a sale that had ended is opened again, it ends
    /// when the show begins.
    pub(crate) async fn steer(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        steering: Steering,
    ) -> Result<Done<Status>, Fault> {
        let command = self.command_of(id, steering).await?;
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        if matches!(command, ShardCommand::OpenQueue(_) | ShardCommand::AwaitOpening(_)) {
            self.check_not_replaced(id).await?;
        }
        let had_end = matches!(command, ShardCommand::OpenQueue(_))
            && showtime.status().await.is_ok_and(|status| status.view.sale.closes_at.is_some());
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, organiser.user), command).await?;
        let (replayed, index) = (applied.replayed, applied.position.index);
        showtime.changed(index);
        applied.outcome()?;
        let mut status = showtime.status_now().await?;
        let starts_at = showtime.starts_at();
        if had_end && status.view.sale.closes_at.is_none() && starts_at > self.clock.now() {
            let patch = SalePatch { closes_at: Some(Some(starts_at)), ..SalePatch::default() };
            self.change_sale(caller, id, &key.step("end"), patch).await?;
            status = showtime.status_now().await?;
        }
        Ok(Done { value: status, replayed, index })
    }

    async fn command_of(&self, showtime: ShowtimeId, steering: Steering) -> Result<ShardCommand, Fault> {
        Ok(match steering {
            Steering::Open => ShardCommand::OpenQueue(OpenQueue { showtime }),
            Steering::Pause => ShardCommand::PauseQueue(PauseQueue { showtime }),
            Steering::Resume => ShardCommand::ResumeQueue(ResumeQueue { showtime }),
            Steering::Close => ShardCommand::CloseQueue(CloseQueue { showtime }),
            Steering::Wait => ShardCommand::AwaitOpening(AwaitOpening { showtime }),
            Steering::Message(text) => {
                check_lines("text", text.as_deref().unwrap_or_default())?;
                ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text })
            }
            Steering::Beacon { round, randomness } => {
                let randomness = self.checked_beacon(showtime, round, randomness).await?;
                ShardCommand::RecordBeacon(RecordBeacon { showtime, round, randomness })
            }
        })
    }

    /// Moves the announced opening of a draw to now. Its status and its proof then say from when it was moved.
    pub(crate) async fn bring_draw_forward(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<(), Fault> {
        let (_, showtime) = self.own_showtime(caller, id).await?;
        let view = showtime.status_now().await?.view;
        // The clock of the leader may be a little behind.
        let now = Timestamp(self.clock.now().0.saturating_sub(1_000));
        let is_ahead =
            matches!(view.state, QueueState::Scheduled | QueueState::Prequeue) && view.sale.opens_at > Some(now);
        if view.sale.method == Method::Draw && is_ahead {
            let prequeue_at = view.sale.prequeue_at.filter(|at| *at > now).map(|_| Some(now));
            let patch = SalePatch { opens_at: Some(Some(now)), prequeue_at, ..SalePatch::default() };
            self.change_sale(caller, id, &key.step("forward"), patch).await?;
        }
        Ok(())
    }

    /// Changes the settings of a sale.
    pub(crate) async fn change_sale(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        patch: SalePatch,
    ) -> Result<Done<Box<Sale>>, Fault> {
        let (organiser, showtime) = self.own_showtime(caller, id).await?;
        if let Some(Some(closes_at)) = patch.closes_at
            && closes_at <= self.clock.now()
            && showtime.status().await?.view.sale.closes_at != Some(closes_at)
        {
            let reason = format!("{} has passed; to end the sale now, close the line", time_text(closes_at));
            return Err(out_of_bounds("closesAt", reason));
        }
        let opens_at = patch.opens_at;
        let command = ShardCommand::UpdateSale(UpdateSale { showtime: id, patch });
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, organiser.user), command).await?;
        let (replayed, index) = (applied.replayed, applied.position.index);
        showtime.changed(index);
        match applied.outcome()? {
            Outcome::SaleUpdated { sale } => {
                if let Some(opens_at) = opens_at {
                    self.keep_group_anew(
                        id,
                        Some(KeepGroup::usual_end(self.clock.now(), opens_at, showtime.starts_at())),
                    )
                    .await;
                }
                Ok(Done { value: sale, replayed, index })
            }
            other => Err(unexpected(&other)),
        }
    }

    /// The report of a showtime.
    pub(crate) async fn see_report(&self, caller: Caller, id: ShowtimeId) -> Result<Box<Report>, Fault> {
        self.own_showtime(caller, id).await?;
        let (answer, _) =
            self.cluster.ask_shard(id.group(), &ShardQuery::Report(id), Consistency::Linearizable).await?;
        match answer {
            ShardAnswer::Report(Some(report)) => Ok(report),
            _ => Err(no_such_showtime()),
        }
    }

    /// The name of a house, if the directory answers.
    pub(crate) async fn house_name(&self, house: OrganisationId) -> Option<String> {
        let query = DirectoryQuery::Organisation(house);
        match self.cluster.ask_directory(&query, Consistency::AppliedMin(0)).await {
            Ok(DirectoryAnswer::Organisation(house)) => house.map(|house| house.name),
            _ => None,
        }
    }

    /// The events of one house, and the id after which the next page begins.
    pub(crate) async fn see_events_of(
        &self,
        house: OrganisationId,
        after: Option<EventId>,
        limit: u32,
    ) -> Result<(Vec<EventId>, Option<EventId>), Fault> {
        let filter = EventFilter { organisation: Some(house), after, limit, ..EventFilter::default() };
        let EventsFound { events, next, .. } = self.see_events(filter).await?;
        Ok((events.iter().map(|event| event.event).collect(), next))
    }
}
