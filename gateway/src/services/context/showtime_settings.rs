//! Reads and changes the settings of a showtime or a round.

use super::service::Context;
use super::write_result::{IntoWriteResult, WriteResult};
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::step;
use vestibule_engine::{
    ChangeSettings, ChangeTour, GetPromoCodes, GetShowtimeSettings, Patch, PromoSettings, PromoValue, Refusal,
    RequestId, SettingsChange, SettingsView, ShardCommand, ShowtimeChange, ShowtimeId,
};

impl Context {
    /// All settings, uncached. The caller checks who may see them.
    pub(crate) async fn read_settings(&self, id: ShowtimeId) -> Result<Box<SettingsView>, ServiceError> {
        self.cluster.read(GetShowtimeSettings(id)).await?.ok_or_else(no_such_showtime)
    }

    /// Has the engine merge a change with the settings of a showtime, a round or a promo code.
    pub(in crate::services) async fn change_settings(
        &self,
        id: ShowtimeId,
        request: RequestId,
        change: SettingsChange,
    ) -> Result<WriteResult<()>, ServiceError> {
        if !self.level.supports(Feature::SettingsPatches).await? {
            return Box::pin(change_settings_during_upgrade(self, id, request, change)).await;
        }
        send_change(self, id, request, ShardCommand::ChangeSettings(Box::new(ChangeSettings { showtime: id, change })))
            .await
    }
}

fn promo_change(code: &str, before: &PromoSettings, patch: &Patch<PromoValue>) -> Result<ShowtimeChange, ServiceError> {
    let (promo, limits) = patch.apply(before)?.into_stored(code);
    Ok(ShowtimeChange::LimitedPromoCode(promo, limits))
}

async fn send_change(
    ctx: &Context,
    id: ShowtimeId,
    request: RequestId,
    command: ShardCommand,
) -> Result<WriteResult<()>, ServiceError> {
    let applied = ctx.cluster.shard(id.group(), request, command).await?;
    ctx.record_change(id, &applied);
    applied.into_write_result(None, |_| Ok(()))
}

/// The settings of a promo code, if the showtime has it.
async fn read_promo_settings(
    ctx: &Context,
    id: ShowtimeId,
    view: &SettingsView,
    code: &str,
) -> Result<Option<PromoSettings>, ServiceError> {
    let all = ctx.cluster.read(GetPromoCodes(id)).await?;
    Ok(all.iter().find(|it| it.promo.code == code).map(|it| PromoSettings::new(&it.promo, view.promo_limits.get(code))))
}

/// Until the cluster's level is raised, the gateway merges, so that staff can still steer a sale.
async fn change_settings_during_upgrade(
    ctx: &Context,
    id: ShowtimeId,
    request: RequestId,
    change: SettingsChange,
) -> Result<WriteResult<()>, ServiceError> {
    let view = ctx.read_settings(id).await?;
    let changes = match change {
        SettingsChange::Showtime(patch) => view.changes_to(&patch.apply(&view.settings)?)?,
        SettingsChange::Round(patch) => {
            let (tour, before) = id.tour().zip(view.round).ok_or_else(no_such_showtime)?;
            let mut written = WriteResult { value: (), replayed: false, index: 0 };
            for change in before.changes_to(id, &patch.apply(&before)?)? {
                let request = step(request, &format!("{change:?}"));
                let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }));
                written = send_change(ctx, id, request, command).await?;
            }
            return Ok(written);
        }
        SettingsChange::PromoCode(code, patch) => {
            let before = read_promo_settings(ctx, id, &view, &code).await?;
            let before = before.ok_or_else(|| out_of_bounds("code", "the showtime has no such promo code"))?;
            vec![promo_change(&code, &before, &patch)?]
        }
        SettingsChange::CreatePromoCode(code, new) => {
            if read_promo_settings(ctx, id, &view, &code).await?.is_some_and(|stored| stored != new) {
                return Err(Refusal::AlreadyExists.into());
            }
            vec![promo_change(&code, &new, &Patch::new([]))?]
        }
        SettingsChange::EndPromoCode(code) => {
            let now = ctx.clock.now();
            let before = read_promo_settings(ctx, id, &view, &code).await?;
            let running = before.filter(|it| it.until.is_none_or(|until| until > now));
            let end = Patch::new([PromoValue::Until(Some(now))]);
            Vec::from_iter(running.map(|it| promo_change(&code, &it, &end)).transpose()?)
        }
    };
    let mut written = WriteResult { value: (), replayed: false, index: 0 };
    for change in changes {
        let request = step(request, &format!("{change:?}"));
        written = match change.to_command(id) {
            Some(command) => send_change(ctx, id, request, command).await?,
            None => ctx.change_showtime(id, request, vec![change]).await?,
        };
    }
    Ok(written)
}
