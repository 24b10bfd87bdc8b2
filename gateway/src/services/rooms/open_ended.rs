//! Keeps the rooms queueing whose organisers chose no end.
//!
//! The engine needs an end for every run, and frees a run's queue tickets only when it purges the run. Every gateway
//! therefore moves such an end ahead in time, and starts the next run at a quiet moment.

use super::room::Room;
use super::service::RoomService;
use super::settings::{RUN_LEN_DEFAULT, extended_end, new_run};
use crate::common::cluster_level::Feature;
use crate::common::error::ServiceError;
use crate::common::idempotency::step;
use crate::services::context::user_orders::list_organisation_ids;
use std::time::Duration;
use vestibule_api::bodies::rooms::RoomRunInput;
use vestibule_cluster::Consistency::Linearizable;
use vestibule_engine::{
    AccountNotice, GetRooms, Millis, QueueState, RequestId, RoomChange, RoomRecord, Sale, SalePatch, ShardCommand,
    UpdateSale,
};

const INTERVAL: Duration = Duration::from_secs(60 * 60);
const RETRY_INTERVAL: Duration = Duration::from_secs(10);
/// A queue that is still closed this long before its run ends stays closed.
const CLOSED_NOTICE: Millis = Millis::from_secs(2 * 24 * 60 * 60);
/// A run with this many queue tickets is replaced even while visitors are on the site, to free its memory.
const TICKETS_MAX: u64 = 5_000_000;

impl RoomService {
    /// Never returns.
    pub(crate) async fn keep_rooms_open(&self) {
        loop {
            let pause = match self.check_rooms().await {
                Ok(()) => INTERVAL,
                Err(error) => {
                    tracing::debug!(%error, "cannot list the rooms");
                    RETRY_INTERVAL
                }
            };
            tokio::time::sleep(pause).await;
        }
    }

    async fn check_rooms(&self) -> Result<(), ServiceError> {
        for organisation in list_organisation_ids(&self.ctx).await? {
            for record in self.ctx.cluster.read(GetRooms(organisation)).await? {
                let room = record.room;
                // An unavailable group must not hold up the rooms of other groups. Two weeks remain for another try.
                if let Err(error) = Box::pin(self.check_room(record)).await {
                    tracing::info!(event = "room_check_failed", %room, %error, "failed to keep a room open");
                }
            }
        }
        Ok(())
    }

    async fn check_room(&self, record: RoomRecord) -> Result<(), ServiceError> {
        let is_open_ended = match self.read_options(&record, true).await?.0.is_open_ended {
            Some(is_open_ended) => is_open_ended,
            None => self.infer_open_ended(&record).await?,
        };
        if !is_open_ended {
            return Ok(());
        }
        let room = self.load_room(record.room, Linearizable).await?;
        if !room.is_open_ended() {
            return Ok(());
        }
        // A closed queue cannot be extended. Its organiser can reopen it until shortly before its end.
        if room.state == Some(QueueState::Closed) && self.ctx.clock.now() < record.ends_at() {
            if record.ends_at() < self.ctx.clock.now() + CLOSED_NOTICE {
                self.store_open_ended((record.organisation, record.room), record.version, false).await?;
            }
            return Ok(());
        }
        if self.is_due_for_next_run(&room).await? { self.start_next_run(&room).await } else { self.extend(&room).await }
    }

    /// Decides for a room that has no stored choice. A live run of the default length was given no end.
    async fn infer_open_ended(&self, record: &RoomRecord) -> Result<bool, ServiceError> {
        // A default opening is rounded down to the second, and a default end is not.
        let default_end = record.sale.opens_at.unwrap_or_default() + RUN_LEN_DEFAULT;
        if !(default_end..default_end + Millis::from_secs(1)).contains(&record.ends_at()) {
            return Ok(false);
        }
        let is_live = self.ctx.clock.now() < record.ends_at();
        if !is_live {
            // The choice stays open until the email can be sent.
            if !self.ctx.level.supports(Feature::EndedRoomNotices).await? {
                return Ok(false);
            }
            let request = step(RequestId(record.run.0.into()), "ended");
            let notice = AccountNotice::RoomEnded(record.organisation, record.room);
            self.ctx.notify_admins(record.organisation, request, notice).await?;
        }
        self.store_open_ended((record.organisation, record.room), record.version, is_live).await?;
        Ok(is_live)
    }

    async fn is_due_for_next_run(&self, room: &Room) -> Result<bool, ServiceError> {
        let now = self.ctx.clock.now();
        // No gateway ran for weeks, or an old backup was restored.
        if room.record.ends_at() <= now {
            return Ok(true);
        }
        if now < room.sale.opens_at.unwrap_or_default() + RUN_LEN_DEFAULT {
            return Ok(false);
        }
        let status = self.ctx.cache.queue(room.record.run.own_queue()).await?.status_now().await?;
        let queue = &status.view;
        // A new run would lose the places, a pause and the organiser's message.
        if queue.state != QueueState::Open || queue.cursor < queue.joined || queue.message.is_some() {
            return Ok(false);
        }
        Ok(queue.joined >= TICKETS_MAX || queue.joined > 0 && queue.active == 0)
    }

    async fn start_next_run(&self, room: &Room) -> Result<(), ServiceError> {
        let before = &room.record;
        if self.read_room(before.room, Linearizable).await?.version != before.version {
            return Ok(());
        }
        let sale = new_run(&room.sale, &RoomRunInput::default(), self.ctx.clock.now())?;
        let change = RoomChange::StartRun { sale, draw_secret: self.generate_secret() };
        // All gateways use the same id, so they start one run.
        let request = step(RequestId(before.run.0.into()), "next run");
        self.send_change(request, (before.organisation, before.room), change).await?;
        if self.load_room(before.room, Linearizable).await?.record.run != before.run {
            self.purge_run(before.run).await;
        }
        Ok(())
    }

    /// The directory is changed last, so the next check repeats an extension that was interrupted.
    async fn extend(&self, room: &Room) -> Result<(), ServiceError> {
        let before = &room.record;
        let Some(end) = extended_end(&before.sale, self.ctx.clock.now()) else { return Ok(()) };
        let sale = Sale { closes_at: Some(end), ..room.sale.clone() };
        self.provision_run(&RoomRecord { sale: sale.clone(), ..before.clone() }).await?;
        let patch = SalePatch { closes_at: Some(Some(end)), ..SalePatch::default() };
        let command = ShardCommand::UpdateSale(UpdateSale { showtime: before.run, patch });
        self.ctx.cluster.shard_idempotent(before.run.group(), command).await?.outcome()?;
        let change =
            RoomChange::Update { expected_version: Some(before.version), settings: before.settings.clone(), sale };
        self.send_change(RequestId(self.ctx.ids.draw()), (before.organisation, before.room), change).await.map(drop)
    }
}
