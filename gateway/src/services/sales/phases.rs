//! Sets a showtime's sale phases and entry windows.

use super::runs::RunService;
use super::timetable::{Misfit, Slot, Timetable};
use super::timetable_preview::read_timetable;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::check_name;
use crate::tokens::Caller;
use vestibule_api::convert::time::time_text;
use vestibule_engine::{CategoryCounts, EntryWindow, Money, RequestId, SalePhase, ShowtimeChange, ShowtimeId};

/// A change of one full price at the start of a phase.
pub(crate) struct PhasePrice {
    /// The names of the phase and the price band.
    pub(crate) name: String,
    pub(crate) before: Money,
    pub(crate) after: Money,
}

/// The price changes that `phases`, earliest first, make and that the `saved` phases do not make already.
pub(crate) fn price_changes(bands: &[CategoryCounts], saved: &[SalePhase], phases: &[SalePhase]) -> Vec<PhasePrice> {
    let mut current: Vec<Money> = bands.iter().map(|it| it.price).collect();
    let mut changes = Vec::new();
    for phase in phases {
        for ((band, price), new) in bands.iter().zip(&mut current).zip(phase.prices_by_category(bands)) {
            let Some(after) = new else { continue };
            let before = std::mem::replace(price, after);
            let is_saved =
                |it: &SalePhase| it.name == phase.name && it.prices.get(&band.category) == Some(&after.amount);
            if before != after && !saved.iter().any(is_saved) {
                changes.push(PhasePrice { name: format!("{}, {}", phase.name, band.name), before, after });
            }
        }
    }
    changes
}

impl RunService {
    /// Replaces the upcoming phases, which may be in any order.
    pub(crate) async fn set_phases(
        &self,
        caller: Caller,
        id: ShowtimeId,
        current_name: &str,
        mut phases: Vec<SalePhase>,
    ) -> Result<(), ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        check_name("currentName", current_name)?;
        for phase in &phases {
            check_name("name", &phase.name)?;
            phase.gate.iter().try_for_each(|gate| self.sales.queue.check_provider(gate))?;
        }
        phases.sort_by_key(|it| it.starts_at);
        let now = self.ctx.clock.now();
        let (date, before) = read_timetable(&self.ctx, id).await?;
        let conflicts = Timetable { phases: phases.clone(), ..before }.conflicts(now);
        let is_late = conflicts.iter().any(|it| matches!(it.slot, Slot::Phase(_)) && it.misfit == Misfit::AfterClosing);
        if is_late || phases.iter().any(|it| it.starts_at <= now) {
            return Err(out_of_bounds("startsAt", "a phase must begin in the future, and before the sale closes"));
        }
        for it in price_changes(&date.view.availability, &date.details.options.phases, &phases) {
            audit_notes::price(&it.name, it.before, it.after);
        }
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
        self.ctx.get_own_showtime(caller, id).await?;
        windows.sort_by_key(|it| it.from);
        let (_, before) = read_timetable(&self.ctx, id).await?;
        let after = Timetable { windows: windows.clone(), ..before };
        // A mistyped date would keep every guest out.
        if after.conflicts(self.ctx.clock.now()).iter().any(|it| it.misfit == Misfit::OutsidePerformance) {
            let reason = format!(
                "the performance runs from {} to {}: see the event's lengthMinutes",
                time_text(after.starts_at),
                time_text(after.ends_at())
            );
            return Err(out_of_bounds("from", reason));
        }
        let change = ShowtimeChange::EntryWindows(windows);
        self.ctx.change_showtime(id, RequestId(self.ctx.ids.draw()), vec![change]).await.map(drop)
    }
}
