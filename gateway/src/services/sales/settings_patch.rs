//! Reads and changes the settings of a published showtime, a round or a room's run. Every page and route comes through here.

use super::expected_demand::extend_tour_reservation;
use super::precondition::{Precondition, explain_mismatch};
use super::service::SalesService;
use super::settings_checks::{check_change, note_change, timetable_of};
use super::timetable::Move;
use crate::cache::Queue;
use crate::common::effects;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::{IdempotencyKey, step};
use crate::common::optimistic::is_edit_conflict;
use crate::services::context::Context;
use crate::services::context::write_result::WriteResult;
use crate::tokens::Caller;
use futures::FutureExt;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    GetShowtimeRecord, GetSuccession, KeepGroup, PassTerms, Patch, Patchable, RequestId, SettingValue, SettingsChange,
    SettingsView, ShowtimeChange, ShowtimeId, ShowtimeSettings,
};

/// How often a patch is built again because a value that it was derived from has changed.
const ATTEMPTS_MAX: u32 = 4;

/// The settings after a change.
type Written = Result<WriteResult<Box<SettingsView>>, ServiceError>;

/// Builds a patch from the settings that were just read. It lists what it has relied on as `expected`.
type BuildPatch<'a> = dyn Fn(&ShowtimeSettings) -> Result<Patch<SettingValue>, ServiceError> + Sync + 'a;

impl SalesService {
    /// The settings of a sale of the caller's organisation, uncached.
    pub(crate) async fn get_settings(&self, caller: Caller, id: ShowtimeId) -> Result<Box<SettingsView>, ServiceError> {
        self.ctx.get_own_queue(caller, id).await?;
        self.ctx.read_settings(id).await
    }

    /// Changes some settings: all of them, or none. An empty patch sends no command, because the second submission of a
    /// form has the same key and nothing left to change.
    pub(crate) async fn patch_settings(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        patch: Patch<SettingValue>,
    ) -> Written {
        if patch.values.is_empty() {
            return Ok(WriteResult { value: self.get_settings(caller, id).await?, replayed: false, index: 0 });
        }
        self.patch_settings_with(caller, id, key, None, &|_| Ok(patch.clone())).boxed().await
    }

    /// Like [`Self::patch_settings`], for a patch that depends on the current settings. `build` must return the same
    /// values once they are stored, or else the engine would not recognise a retry.
    pub(crate) async fn patch_settings_with(
        &self,
        caller: Caller,
        id: ShowtimeId,
        key: &IdempotencyKey,
        precondition: Option<Precondition>,
        build: &BuildPatch<'_>,
    ) -> Written {
        let (organiser, queue) = self.ctx.get_own_queue(caller, id).await?;
        let mut request = key.request_id(&*self.ctx.ids, organiser.user);
        let mut attempt = 1;
        loop {
            let read = self.ctx.read_settings(id).await?;
            let before = &read.settings;
            let mut patch = build(before)?;
            if let Some(precondition) = precondition {
                precondition.check(&self.ctx, id, request, before).await?;
                patch.expected = before.values();
            }
            if attempt > 1 {
                // Another attempt cannot help if the conflict is with what the caller expects.
                patch.apply(before)?;
            }
            match write(self, &queue, request, &read, patch).boxed().await {
                Err(error) if is_edit_conflict(&error) && attempt < ATTEMPTS_MAX => {}
                Err(error) if precondition.is_some() => return Err(explain_mismatch(error)),
                written => return written,
            }
            request = step(request, "again");
            attempt += 1;
        }
    }
}

/// One attempt: checks a patch, sends it, and updates whatever follows the settings.
async fn write(
    sales: &SalesService,
    queue: &Queue,
    request: RequestId,
    read: &SettingsView,
    mut patch: Patch<SettingValue>,
) -> Written {
    let ctx = &sales.ctx;
    let id = queue.id();
    let before = &read.settings;
    let after = Patch::new(patch.values.clone()).apply(before)?;
    check_change(sales, queue, before, &after).await?;

    let sets_opening = patch.values.iter().any(|it| matches!(it, SettingValue::OpensAt(_)));
    let sets_pass_terms = patch.values.iter().any(is_pass_term);
    adjust_phases(queue, before, &after, &mut patch).await?;
    if sets_pass_terms {
        store_start(ctx, id).await?;
    }
    let adjusted = Patch::new(patch.values.clone()).apply(before)?;
    let written = ctx.change_settings(id, request, SettingsChange::Showtime(patch)).await?;
    note_change(queue, read, &adjusted);

    let view = ctx.read_settings(id).await?;
    let stored = &view.settings;
    sales.queue.refresh_settings(id, before.gate() != after.gate()).await?;
    if let Some(showtime) = queue.showtime() {
        showtime.read_terms(Consistency::AppliedMin(written.index)).await?;
    }
    if sets_opening {
        follow_opening(sales, queue, stored).await;
    }
    if sets_pass_terms {
        relax_replaced_sales(ctx, id, stored.pass_terms()).await?;
    }
    Ok(written.map(|()| view))
}

/// Upcoming phases follow the opening, and keep the bot challenge that the sale has, unless the patch sets them itself.
async fn adjust_phases(
    queue: &Queue,
    before: &ShowtimeSettings,
    after: &ShowtimeSettings,
    patch: &mut Patch<SettingValue>,
) -> Result<(), ServiceError> {
    let sets_opening = patch.values.iter().any(|it| matches!(it, SettingValue::OpensAt(_)));
    let sets_challenge = patch.values.iter().any(|it| matches!(it, SettingValue::NeedsWork(_)));
    let sets_phases = patch.values.iter().any(|it| matches!(it, SettingValue::Phases(_)));
    if sets_phases || before.phases.is_empty() || !(sets_opening || sets_challenge) {
        return Ok(());
    }
    let mut phases = before.phases.clone();
    if sets_opening {
        let opening = Move::Opening { prequeue_at: after.prequeue_at, opens_at: after.opens_at };
        phases = timetable_of(queue.require_showtime()?, before).await?.moved(opening).phases;
        patch.expected.push(SettingValue::OpensAt(before.opens_at));
    }
    for gate in phases.iter_mut().filter_map(|it| it.gate.as_mut()) {
        if gate.needs_work == before.needs_work {
            gate.needs_work = after.needs_work;
        }
    }
    patch.values.push(SettingValue::Phases(phases));
    patch.expected.push(SettingValue::Phases(before.phases.clone()));
    Ok(())
}

const fn is_pass_term(value: &SettingValue) -> bool {
    matches!(value, SettingValue::PassTransfers(_) | SettingValue::CodeHours(_) | SettingValue::ChecksNames(_))
}

/// Pass terms count from the start. Without a relay, the shard of a showtime from an early release does not know it.
async fn store_start(ctx: &Context, id: ShowtimeId) -> Result<(), ServiceError> {
    let record = ctx.cluster.read(GetShowtimeRecord(id)).await?.ok_or_else(no_such_showtime)?;
    let start = vec![ShowtimeChange::Start(record.starts_at, record.version)];
    // This is not part of the audit log entry.
    effects::track(ctx.change_showtime(id, RequestId(ctx.ids.draw()), start)).await.0.map(drop)
}

/// A dedicated group stays reserved until after the opening.
async fn follow_opening(sales: &SalesService, queue: &Queue, settings: &ShowtimeSettings) {
    let id = queue.id();
    match id.tour() {
        Some(tour) => extend_tour_reservation(sales, tour, settings.opens_at).await,
        None => {
            let until = KeepGroup::usual_end(sales.ctx.clock.now(), settings.opens_at, queue.ends_at());
            sales.update_group_reservation(id, Some(until)).await;
        }
    }
}

/// Pass terms also apply to the tickets of any sale that this one has replaced, if they relax its terms. Idempotent.
async fn relax_replaced_sales(ctx: &Context, id: ShowtimeId, terms: PassTerms) -> Result<(), ServiceError> {
    let PassTerms { transfers, code_hours, checks_names } = terms;
    for replaced in ctx.cluster.read(GetSuccession(id)).await?.replaced {
        let before = ctx.read_settings(replaced).await?.settings.pass_terms();
        if before != terms && terms.stricter_than(&before).is_none() {
            let patch = Patch::new([
                SettingValue::PassTransfers(transfers),
                SettingValue::CodeHours(code_hours),
                SettingValue::ChecksNames(checks_names),
            ]);
            ctx.change_settings(replaced, RequestId(ctx.ids.draw()), SettingsChange::Showtime(patch)).await?;
        }
    }
    Ok(())
}
