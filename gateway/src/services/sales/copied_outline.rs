//! Lets the times of a copy's draft follow its first date and its opening.

use super::copied_times::{Anchors, CopiedTimes, TypeEnd};
use super::draft_outline::Outline;
use crate::common::time_zones;
use crate::drand::with_round;
use crate::services::context::jobs::SaleShift;
use vestibule_engine::{Millis, Sale, SalePatch, Timestamp};

/// Starts that are closer than this belong to one performance, which the copy is meant to replace.
const SAME_START: Millis = Millis::from_secs(60 * 60);

impl Anchors {
    /// Times keep their distance from the opening. They follow the start instead if either sale has no on-sale time, or if
    /// the copy would close before its last phase. `None` while the copy has no date.
    pub(super) fn shift_to(self, copy: &Outline) -> Option<SaleShift> {
        let zone = time_zones::named(copy.zone.as_deref());
        let &first_date = copy.dates.first()?;
        if first_date.0.abs_diff(self.starts_at.0) < SAME_START.0 {
            return Some(SaleShift { from: self.starts_at, to: self.starts_at });
        }
        let closes_at = copy.sale_for_date(first_date).closes_at;
        let fits = |shift: &SaleShift| self.last_phase_at.map(|at| shift.apply(at, &zone)) < closes_at;
        let with_opening = self.opens_at.zip(copy.sale.opens_at).map(|(from, to)| SaleShift { from, to });
        Some(with_opening.filter(fits).unwrap_or_else(|| SaleShift::by_days(self.starts_at, first_date, &zone)))
    }
}

impl Outline {
    /// Turns an original's outline into that of its copy, which has no opening until it has a date.
    pub(super) fn remember_copied_times(&mut self, anchors: Anchors, now: Timestamp) {
        let is_unopened = self.sale.opens_at.is_none_or(|at| at > now);
        let ends = self.ticket_types.iter().filter_map(|it| it.until);
        self.copied = Some(CopiedTimes {
            anchors,
            unopened: is_unopened.then(|| self.sale.clone()),
            type_ends: ends.map(|at| TypeEnd { original: at, given: at }).collect(),
        });
        self.sale.prequeue_at = None;
        self.sale.opens_at = None;
        self.sale.beacon = None;
    }

    /// Lets the copied times follow the draft's first date and its opening. Idempotent.
    pub(super) fn move_copied_times(&mut self, now: Timestamp) {
        let Some(&first_date) = self.dates.first() else { return };
        let Some(mut copied) = self.copied.take() else { return };
        let zone = time_zones::named(self.zone.as_deref());
        if let Some(original) = copied.unopened.take() {
            let shift = SaleShift::by_days(copied.anchors.starts_at, first_date, &zone);
            self.open_like(&original, |at| shift.apply(at, &zone), first_date, now);
        }
        if let Some(shift) = copied.anchors.shift_to(self) {
            for until in self.ticket_types.iter_mut().filter_map(|it| it.until.as_mut()) {
                if let Some(end) = copied.type_ends.iter().find(|it| it.given == *until) {
                    *until = shift.apply(end.original, &zone);
                }
            }
            for end in &mut copied.type_ends {
                end.given = shift.apply(end.original, &zone);
            }
        }
        self.copied = Some(copied);
    }

    /// Takes over the moved opening, unless the organiser has chosen one or it does not fit.
    fn open_like(&mut self, original: &Sale, moved: impl Fn(Timestamp) -> Timestamp, date: Timestamp, now: Timestamp) {
        let opens_at = original.opens_at.map(&moved);
        let opening = SalePatch { opens_at: opens_at.map(Some), ..SalePatch::default() };
        let Ok(opening) = with_round(opening, None, original) else { return };
        let sale = Sale {
            prequeue_at: original.prequeue_at.map(&moved),
            opens_at,
            beacon: opening.apply(original).beacon,
            ..self.sale.clone()
        };
        let is_chosen = self.sale.prequeue_at.or(self.sale.opens_at).is_some();
        let is_in_time = opens_at.is_none_or(|at| at > now && Some(at) < self.sale_for_date(date).closes_at);
        if !is_chosen && is_in_time && sale.validate().is_ok() {
            self.sale = sale;
        }
    }
}
