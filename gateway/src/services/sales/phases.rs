//! Sets a showtime's sale phases and entry windows.

use super::runs::RunService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::check_name;
use crate::tokens::Caller;
use vestibule_api::time::time_text;
use vestibule_engine::{EntryWindow, Millis, RequestId, SalePhase, ShowtimeChange, ShowtimeId};

impl RunService {
    /// Replaces the upcoming phases, which may be in any order.
    pub(crate) async fn set_phases(
        &self,
        caller: Caller,
        id: ShowtimeId,
        current_name: &str,
        mut phases: Vec<SalePhase>,
    ) -> Result<(), ServiceError> {
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let now = self.ctx.clock.now();
        let closes_at = showtime.status_now().await?.view.sale.closes_at;
        check_name("currentName", current_name)?;
        for phase in &phases {
            check_name("name", &phase.name)?;
            phase.gate.iter().try_for_each(|gate| self.sales.queue.check_provider(gate))?;
            if phase.starts_at <= now || closes_at.is_some_and(|end| end <= phase.starts_at) {
                return Err(out_of_bounds("startsAt", "a phase must begin in the future, and before the sale closes"));
            }
        }
        phases.sort_by_key(|it| it.starts_at);
        let change = ShowtimeChange::Phases(current_name.to_owned(), phases);
        self.ctx.change_showtime(id, RequestId(self.ctx.ids.draw()), vec![change]).await.map(drop)
    }

    /// Replaces the entry windows, which may be in any order. They also apply to tickets that are already sold.
    pub(crate) async fn set_entry_windows(
        &self,
        caller: Caller,
        id: ShowtimeId,
        mut windows: Vec<EntryWindow>,
    ) -> Result<(), ServiceError> {
        let (showtime, event) = self.sales.reload_own_showtime(caller, id).await?;
        let start = showtime.starts_at();
        let end = event.end_of(showtime.starts_at());
        // A mistyped date would keep every guest out.
        if windows.iter().any(|it| it.from >= end || it.until + Millis::from_secs(24 * 60 * 60) <= start) {
            let reason = format!(
                "the performance runs from {} to {}: see the event's lengthMinutes",
                time_text(start),
                time_text(end)
            );
            return Err(out_of_bounds("from", reason));
        }
        windows.sort_by_key(|it| it.from);
        let change = ShowtimeChange::EntryWindows(windows);
        self.ctx.change_showtime(id, RequestId(self.ctx.ids.draw()), vec![change]).await.map(drop)
    }
}
