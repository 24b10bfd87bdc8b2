//! Organisers' calls: create, read, change and delete rooms, rotate their secrets and start their runs.
//!
//! The directory has a room's settings, and the run's group has its queue. If a call is interrupted between the two,
//! the next lookup creates the missing run, and a run that nobody purges reaches its purge deadline.

use super::options::note_options;
use super::room::Room;
use super::service::RoomService;
use super::settings::{changed_settings, new_room, new_run, queue_patch, run_patch};
use crate::common::audit_notes;
use crate::common::audit_values::{AuditValues, note_changes};
use crate::common::error::{ServiceError, no_such_room, no_such_ticket};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::common::optimistic::retry_on_conflict;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use futures::future::try_join_all;
use std::sync::Arc;
use vestibule_api::bodies::rooms::{RoomInput, RoomRunInput};
use vestibule_cluster::Consistency::Linearizable;
use vestibule_engine::{
    Admission, ChangeRoom, DirectoryCommand, GetRooms, OrganisationId, Outcome, PurgeShowtime, Refusal, RequestId,
    RoomChange, RoomId, RoomRecord, RoomSecret, RoomSettings, Sale, SettingsChange, ShardCommand, ShowtimeId, TicketId,
};

/// A room after a write. The index is that of the run's group, or 0.
type Written = Result<WriteResult<Arc<Room>>, ServiceError>;

fn describe_settings(values: &mut AuditValues, settings: &RoomSettings) {
    let RoomSettings { name, return_urls, idle_timeout, fails_open, binds_address } = settings;
    values.add("name", name);
    values.add("return-urls", return_urls);
    values.add("idle", idle_timeout);
    values.add("fail-open", fails_open);
    values.add("bind-address", binds_address);
}

/// A room's input sets no other part of its sale.
fn describe_queue(values: &mut AuditValues, sale: &Sale) {
    let Admission { rate_per_minute, active_max, claim_ttl, session_ttl } = sale.admission;
    values.add("method", sale.method.to_string());
    values.add("prequeue", sale.prequeue_at);
    values.add("opens", sale.opens_at);
    values.add("closes", sale.closes_at);
    values.add("rate", rate_per_minute);
    values.add("active", active_max);
    values.add("claim", claim_ttl);
    values.add("session", session_ttl);
    values.add("session-total", sale.hold_total_max);
}

impl RoomService {
    /// Creates a room and its first run.
    pub(crate) async fn create_room(&self, caller: Caller, key: &IdempotencyKey, input: &RoomInput) -> Written {
        let organisation = caller.organiser()?.organisation()?;
        let (settings, sale) = new_room(input, self.ctx.clock.now())?;
        let request = key.request_id(&*self.ctx.ids, caller.user);
        // A retry arrives at the same id.
        let id = RoomId(step(request, "room").0 as u64);
        let secret = RoomSecret(self.generate_secret());
        let draw_secret = self.generate_secret();
        let change = RoomChange::Create { settings, secret, sale, draw_secret };
        audit_notes::created(id);
        let replayed = self.send_change(request, (organisation, id), change).await?.replayed;
        self.store_options((organisation, id), 1, input).await?;
        self.reload(id, replayed).await
    }

    /// A room of the caller's organisation, as it is now.
    pub(crate) async fn get_room(&self, caller: Caller, id: RoomId) -> Result<Arc<Room>, ServiceError> {
        self.own_record(caller, id).await?;
        self.load_room(id, Linearizable).await
    }

    /// The rooms of the caller's organisation, by name.
    pub(crate) async fn list_rooms(&self, caller: Caller) -> Result<Vec<Arc<Room>>, ServiceError> {
        let query = GetRooms(caller.organiser()?.organisation()?);
        let mut records = self.ctx.cluster.read(query).await?;
        records.sort_by_cached_key(|record| record.settings.name.to_lowercase());
        try_join_all(records.into_iter().map(|record| self.with_run(record, true))).await
    }

    /// Changes a room and its current run. Without `expected_version`, the change is merged with concurrent ones.
    pub(crate) async fn update_room(
        &self,
        caller: Caller,
        id: RoomId,
        key: &IdempotencyKey,
        input: &RoomInput,
        expected_version: Option<u64>,
    ) -> Written {
        let first = key.request_id(&*self.ctx.ids, caller.user);
        let attempt = |number| {
            let request = (0..number).fold(first, |request, _| step(request, "again"));
            self.try_update(caller, id, request, input, expected_version)
        };
        if expected_version.is_some() { attempt(0).await } else { retry_on_conflict(attempt).await }
    }

    async fn try_update(
        &self,
        caller: Caller,
        id: RoomId,
        request: RequestId,
        input: &RoomInput,
        expected_version: Option<u64>,
    ) -> Written {
        let room = self.get_room(caller, id).await?;
        let now = self.ctx.clock.now();
        let before = &room.record;
        let run = room.record.run;
        let settings = changed_settings(&before.settings, input)?;
        let patch = queue_patch(&room, input, now)?;
        let sale = patch.apply(&room.sale);
        let expected = expected_version.unwrap_or(before.version);
        let mut index = 0;
        // The run comes first, because only its group knows which changes are too late.
        if expected == before.version && sale != room.sale && before.ends_at() > now {
            let change = SettingsChange::Showtime(run_patch(&patch, &room.sale));
            index = match self.ctx.change_settings(run, step(request, "run"), change).await {
                // A concurrent change has reached the run, and gives the room its next version.
                Err(ServiceError::Refused { refusal: Refusal::EditConflict, .. }) => {
                    return Err(Refusal::VersionMismatch { expected, actual: expected.saturating_add(1) }.into());
                }
                written => written?.index,
            };
            note_changes(Some(&room.sale), Some(&sale), describe_queue);
        }
        let change =
            RoomChange::Update { expected_version: Some(expected), settings: settings.clone(), sale: sale.clone() };
        let WriteResult { value: version, replayed, .. } =
            self.send_change(request, (before.organisation, id), change).await?;
        note_changes(Some(&before.settings), Some(&settings), describe_settings);
        note_changes(Some(&room.sale), Some(&sale), describe_queue);
        self.store_options((before.organisation, id), version, input).await?;
        note_options(&room.options, input);
        let after = self.read_room(id, Linearizable).await?;
        if after.ends_at() > now {
            self.provision_run(&after).await?;
            self.ctx.cache.queue(after.run.own_queue()).await?.read_schedule(Linearizable).await?;
        }
        Ok(WriteResult { value: self.with_run(after, true).await?, replayed, index })
    }

    /// Replaces a room's secret. Unless `revokes_previous` is set, the old one stays valid for a day.
    pub(crate) async fn rotate_secret(
        &self,
        caller: Caller,
        id: RoomId,
        key: &IdempotencyKey,
        revokes_previous: bool,
    ) -> Written {
        let owner = self.own_record(caller, id).await?.organisation;
        let change =
            RoomChange::RotateSecret { secret: RoomSecret(self.generate_secret()), keeps_previous: !revokes_previous };
        let replayed =
            self.send_change(key.request_id(&*self.ctx.ids, caller.user), (owner, id), change).await?.replayed;
        self.reload(id, replayed).await
    }

    /// Starts a run with an empty queue, and purges the previous one.
    pub(crate) async fn start_run(
        &self,
        caller: Caller,
        id: RoomId,
        key: &IdempotencyKey,
        input: &RoomRunInput,
    ) -> Written {
        let before = self.own_record(caller, id).await?;
        let sale = new_run(&before.sale, input, self.ctx.clock.now())?;
        let change = RoomChange::StartRun { sale, draw_secret: self.generate_secret() };
        let request = key.request_id(&*self.ctx.ids, caller.user);
        let WriteResult { value: version, replayed, .. } =
            self.send_change(request, (before.organisation, id), change).await?;
        self.store_open_ended((before.organisation, id), version, input.closes_at.is_none()).await?;
        let written = self.reload(id, replayed).await?;
        if written.value.record.run != before.run {
            self.purge_run(before.run).await;
        }
        Ok(written)
    }

    /// Deletes a room and purges its run.
    pub(crate) async fn delete_room(&self, caller: Caller, id: RoomId) -> Result<(), ServiceError> {
        let before = self.own_record(caller, id).await?;
        self.send_change(RequestId(self.ctx.ids.draw()), (before.organisation, id), RoomChange::Delete).await?;
        self.cache.remove(id);
        self.purge_run(before.run).await;
        Ok(())
    }

    /// Ends the session of a visitor of the caller's room.
    pub(crate) async fn end_visitor_session(
        &self,
        caller: Caller,
        id: RoomId,
        ticket: TicketId,
    ) -> Result<(), ServiceError> {
        if self.own_record(caller, id).await?.run != ticket.queue.showtime() {
            return Err(no_such_ticket());
        }
        self.end_session(ticket).await
    }

    async fn own_record(&self, caller: Caller, id: RoomId) -> Result<RoomRecord, ServiceError> {
        let organiser = caller.organiser()?;
        let record = self.read_room(id, Linearizable).await?;
        organiser.require_owner(record.organisation)?;
        Ok(record)
    }

    /// Returns the room's version after the change.
    pub(super) async fn send_change(
        &self,
        request: RequestId,
        (organisation, room): (OrganisationId, RoomId),
        change: RoomChange,
    ) -> Result<WriteResult<u64>, ServiceError> {
        let command = DirectoryCommand::ChangeRoom(Box::new(ChangeRoom { room, organisation, change }));
        let applied = self.ctx.cluster.directory(request, command).await?;
        if applied.result == Err(Refusal::NoSuchShowtime) {
            return Err(no_such_room());
        }
        applied.into_write_result(None, |outcome| match outcome {
            Outcome::Stored { version } => Ok(version),
            other => Err(other),
        })
    }

    async fn reload(&self, id: RoomId, replayed: bool) -> Written {
        Ok(WriteResult { value: self.load_room(id, Linearizable).await?, replayed, index: 0 })
    }

    /// Purges a run now if its group answers. Otherwise the run's own deadline does so.
    pub(super) async fn purge_run(&self, run: ShowtimeId) {
        let command = ShardCommand::PurgeShowtime(PurgeShowtime { showtime: run });
        if let Ok(applied) = self.ctx.cluster.shard_idempotent(run.group(), command).await
            && let Some(cached) = self.ctx.cache.cached_queue(run.own_queue())
        {
            cached.record_change(applied.position.index);
        }
    }

    pub(super) fn generate_secret(&self) -> [u8; 32] {
        let mut secret = [0; 32];
        secret[..16].copy_from_slice(&self.ctx.ids.draw().to_be_bytes());
        secret[16..].copy_from_slice(&self.ctx.ids.draw().to_be_bytes());
        secret
    }
}
