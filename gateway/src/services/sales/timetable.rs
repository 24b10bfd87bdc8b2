//! All times of one performance. [`Timetable::conflicts`] checks them and [`Timetable::moved`] moves them, for editing,
//! rescheduling, copying, replacing and applying settings to other dates alike. Both are pure.

use crate::common::running_time::{self, RunningTime};
use crate::common::time_zones;
use jiff::tz::TimeZone;
use vestibule_engine::{
    EntryWindow, Millis, PromoCode, PromoCodeView, Sale, SalePhase, ShowtimeSettings, Timestamp, TypeSettings,
};
use vestibule_notifications::entry_days::days_moved;

/// An entry day may end this long before the start, such as a day for collecting wristbands.
const EARLY_ENTRY_MAX: Millis = Millis::from_secs(24 * 60 * 60);

/// The times of a performance and its sale.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Timetable {
    pub(crate) zone: TimeZone,
    pub(crate) prequeue_at: Option<Timestamp>,
    pub(crate) opens_at: Option<Timestamp>,
    /// The upcoming phases, earliest first.
    pub(crate) phases: Vec<SalePhase>,
    pub(crate) types: Vec<TypeSettings>,
    /// Empty unless [`Self::with_promo_codes`] has added them.
    pub(crate) promo_ends: Vec<PromoEnd>,
    pub(crate) closes_at: Option<Timestamp>,
    pub(crate) starts_at: Timestamp,
    pub(crate) running_time: Option<RunningTime>,
    /// Earliest first.
    pub(crate) windows: Vec<EntryWindow>,
    pub(crate) transfers_until: Option<Timestamp>,
    pub(crate) returns_until: Option<Timestamp>,
}

/// When a promo code ends.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PromoEnd {
    pub(crate) code: String,
    pub(crate) at: Timestamp,
}

impl PromoEnd {
    pub(super) fn of(promo: &PromoCode) -> Option<Self> {
        Some(Self { code: promo.code.clone(), at: promo.until? })
    }
}

/// One time of a timetable. Phases, types, promo codes and entry days are counted from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Slot {
    Prequeue,
    Opening,
    Phase(usize),
    TypeEnd(usize),
    PromoEnd(usize),
    Transfers,
    Returns,
    Closing,
    Start,
    DayFrom(usize),
    DayUntil(usize),
    End,
}

impl Slot {
    /// Whether the time keeps its distance from the start, in local time. The others belong to the sale, and stay.
    const fn follows_start(self) -> bool {
        match self {
            Self::Prequeue | Self::Opening | Self::Phase(_) | Self::TypeEnd(_) | Self::PromoEnd(_) => false,
            Self::Transfers
            | Self::Returns
            | Self::Closing
            | Self::Start
            | Self::DayFrom(_)
            | Self::DayUntil(_)
            | Self::End => true,
        }
    }
}

/// Why a time does not fit the others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Misfit {
    BeforeOpening,
    AfterClosing,
    OutsidePerformance,
}

/// A time that does not fit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Conflict {
    pub(crate) slot: Slot,
    pub(crate) misfit: Misfit,
}

/// A change that other times follow.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Move<'a> {
    /// The performance gets another start, in the same or in another time zone.
    Start(Timestamp, &'a TimeZone),
    /// The sale gets another opening.
    Opening { prequeue_at: Option<Timestamp>, opens_at: Option<Timestamp> },
    /// The venue's time zone was wrong. Every time after `now` keeps its local time, and so do the start and entry days.
    Zone { zone: &'a TimeZone, now: Timestamp },
}

impl Timetable {
    /// The timetable of a published date, without the running time, which belongs to the event.
    pub(crate) fn of_settings(settings: &ShowtimeSettings, starts_at: Timestamp, zone: TimeZone) -> Self {
        Self {
            phases: settings.phases.clone(),
            types: settings.types.clone(),
            windows: settings.windows.clone(),
            transfers_until: settings.transfers_until,
            returns_until: settings.returns_until,
            ..Self::of_sale(&settings.sale(), starts_at, zone)
        }
    }

    /// The timetable of a draft's date, with only the start and the times of the sale.
    pub(crate) fn of_sale(sale: &Sale, starts_at: Timestamp, zone: TimeZone) -> Self {
        let Sale { prequeue_at, opens_at, closes_at, .. } = *sale;
        Self { prequeue_at, opens_at, closes_at, ..Self::new(starts_at, zone) }
    }

    /// Adds the ends of the promo codes that have not ended yet.
    pub(crate) fn with_promo_codes(mut self, codes: &[PromoCodeView], now: Timestamp) -> Self {
        self.promo_ends = codes.iter().filter_map(|it| PromoEnd::of(&it.promo)).filter(|it| it.at > now).collect();
        self
    }

    /// A timetable that has only a start.
    pub(crate) const fn new(starts_at: Timestamp, zone: TimeZone) -> Self {
        Self {
            zone,
            prequeue_at: None,
            opens_at: None,
            phases: Vec::new(),
            types: Vec::new(),
            promo_ends: Vec::new(),
            closes_at: None,
            starts_at,
            running_time: None,
            windows: Vec::new(),
            transfers_until: None,
            returns_until: None,
        }
    }

    /// All stored times. The end is not among them, because it follows from the start.
    fn times_mut(&mut self) -> Vec<(Slot, &mut Timestamp)> {
        let mut all = Vec::new();
        all.extend(self.prequeue_at.as_mut().map(|at| (Slot::Prequeue, at)));
        all.extend(self.opens_at.as_mut().map(|at| (Slot::Opening, at)));
        all.extend(self.phases.iter_mut().enumerate().map(|(index, it)| (Slot::Phase(index), &mut it.starts_at)));
        for (index, it) in self.types.iter_mut().enumerate().filter(|(_, it)| !it.ticket_type.is_retired) {
            all.extend(it.limits.until.as_mut().map(|at| (Slot::TypeEnd(index), at)));
        }
        all.extend(self.promo_ends.iter_mut().enumerate().map(|(index, it)| (Slot::PromoEnd(index), &mut it.at)));
        all.extend(self.transfers_until.as_mut().map(|at| (Slot::Transfers, at)));
        all.extend(self.returns_until.as_mut().map(|at| (Slot::Returns, at)));
        all.extend(self.closes_at.as_mut().map(|at| (Slot::Closing, at)));
        all.push((Slot::Start, &mut self.starts_at));
        for (index, it) in self.windows.iter_mut().enumerate() {
            all.extend([(Slot::DayFrom(index), &mut it.from), (Slot::DayUntil(index), &mut it.until)]);
        }
        all
    }

    /// All times, in their usual order.
    pub(crate) fn times(&self) -> Vec<(Slot, Timestamp)> {
        let mut all: Vec<_> = self.clone().times_mut().into_iter().map(|(slot, at)| (slot, *at)).collect();
        all.extend(self.running_time.map(|_| (Slot::End, self.ends_at())));
        all
    }

    pub(crate) fn ends_at(&self) -> Timestamp {
        running_time::end_of(self.starts_at, self.running_time, &self.zone)
    }

    /// The times that do not fit the others. Once the sale has opened, nothing is too early any more.
    pub(crate) fn conflicts(&self, now: Timestamp) -> Vec<Conflict> {
        let opens_at = self.opens_at.filter(|at| *at > now);
        let misfit_of = |slot: Slot, at: Timestamp| {
            let is_early = opens_at.is_some_and(|opens_at| at <= opens_at);
            match slot {
                Slot::Phase(_)
                | Slot::TypeEnd(_)
                | Slot::PromoEnd(_)
                | Slot::Transfers
                | Slot::Returns
                | Slot::Closing
                    if is_early =>
                {
                    Some(Misfit::BeforeOpening)
                }
                Slot::Phase(_) if self.closes_at.is_some_and(|end| at >= end) => Some(Misfit::AfterClosing),
                Slot::DayFrom(_) if at >= self.ends_at() => Some(Misfit::OutsidePerformance),
                Slot::DayUntil(_) if at + EARLY_ENTRY_MAX <= self.starts_at => Some(Misfit::OutsidePerformance),
                _ => None,
            }
        };
        self.times()
            .into_iter()
            .filter_map(|(slot, at)| Some(Conflict { slot, misfit: misfit_of(slot, at)? }))
            .collect()
    }

    /// The timetable after a move. Each time that follows keeps its local time, also across a change of clocks.
    pub(crate) fn moved(&self, change: Move<'_>) -> Self {
        let mut moved = self.clone();
        match change {
            Move::Start(starts_at, zone) => {
                moved.zone = zone.clone();
                for (slot, at) in moved.times_mut() {
                    if slot.follows_start() {
                        *at = self.follow_start(*at, starts_at, zone).unwrap_or(*at);
                    }
                }
                self.keep_entry_days_apart(&mut moved);
            }
            Move::Opening { prequeue_at, opens_at } => {
                moved.prequeue_at = prequeue_at;
                moved.opens_at = opens_at;
                if let (Some(before), Some(after)) = (self.opens_at, opens_at)
                    && self.phases.iter().any(|it| before < it.starts_at && it.starts_at <= after)
                {
                    self.postpone_phases(&mut moved, before, after);
                }
            }
            Move::Zone { zone, now } => {
                moved.zone = zone.clone();
                for (slot, at) in moved.times_mut() {
                    if *at > now || matches!(slot, Slot::Start | Slot::DayFrom(_) | Slot::DayUntil(_)) {
                        *at = time_zones::same_local_time(*at, &self.zone, zone).unwrap_or(*at);
                    }
                }
            }
        }
        // A window within the hour that a change of clocks skips has no length.
        moved.windows.retain(|it| it.from < it.until);
        moved
    }

    /// Where a time that follows the start goes. In a performance of several days, a new time of day concerns only what
    /// happens up to the start, and everything later moves by whole days.
    fn follow_start(&self, at: Timestamp, starts_at: Timestamp, zone: &TimeZone) -> Option<Timestamp> {
        let first_day = time_zones::day(self.starts_at, &self.zone);
        if at == self.starts_at {
            return Some(starts_at);
        }
        if starts_at == self.starts_at && *zone == self.zone {
            return Some(at);
        }
        let is_first_entry =
            self.windows.iter().any(|it| it.from == at) && time_zones::day(at, &self.zone) == first_day;
        if self.has_later_days() && at > self.starts_at && !is_first_entry {
            let days = days_moved(time_zones::local(self.starts_at, &self.zone)?, time_zones::local(starts_at, zone)?);
            return time_zones::instant(time_zones::local(at, &self.zone)?.checked_add(days).ok()?, zone);
        }
        time_zones::shift(at, (self.starts_at, &self.zone), (starts_at, zone))
    }

    /// The running time with which a performance of several days keeps the time of its end, after a move of its start.
    pub(crate) fn running_time_after(&self, moved: &Self) -> Option<RunningTime> {
        let stated = self.running_time?;
        if !self.has_later_days() {
            return Some(stated);
        }
        let ends_at = self.follow_start(self.ends_at(), moved.starts_at, &moved.zone);
        ends_at.and_then(|end| RunningTime::between(moved.starts_at, end, &moved.zone)).or(Some(stated))
    }

    fn has_later_days(&self) -> bool {
        let first_day = time_zones::day(self.starts_at, &self.zone);
        self.windows.iter().any(|it| time_zones::day(it.from, &self.zone) > first_day)
    }

    /// A first day that would now end before the start keeps its length. No day reaches into the next.
    fn keep_entry_days_apart(&self, moved: &mut Self) {
        for (window, before) in moved.windows.iter_mut().zip(&self.windows) {
            if window.until <= window.from || window.until <= moved.starts_at && before.until > self.starts_at {
                window.until = window.from + (before.until - before.from);
            }
        }
        let mut next_from = Timestamp(u64::MAX);
        for window in moved.windows.iter_mut().rev() {
            window.until = window.until.min(next_from);
            next_from = window.from.min(next_from);
        }
    }

    fn postpone_phases(&self, moved: &mut Self, before: Timestamp, after: Timestamp) {
        let mut previous = Timestamp(0);
        for phase in &mut moved.phases {
            let shifted = time_zones::shift(phase.starts_at, (before, &self.zone), (after, &self.zone));
            // In the hour of a change of clocks, local times can change their order.
            let earliest = if phase.starts_at > before { previous.max(after) } else { previous };
            phase.starts_at = shifted.filter(|at| *at > earliest).unwrap_or(earliest + Millis::from_secs(60));
            previous = phase.starts_at;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::CategoryId;

    const MINUTE: u64 = 60_000;
    const HOUR: u64 = 60 * MINUTE;
    const DAY: u64 = 24 * HOUR;
    /// 1 January 2027.
    const NEW_YEAR: u64 = 1_798_761_600_000;
    const ZONES: [&str; 7] = [
        "UTC",
        "Europe/Berlin",
        "America/New_York",
        "America/Santiago",
        "Australia/Lord_Howe",
        "Asia/Kathmandu",
        "Africa/Cairo",
    ];

    /// SplitMix64.
    struct Dice(u64);

    impl Dice {
        fn below(&mut self, bound: u64) -> u64 {
            self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
            let mixed = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
            (mixed ^ mixed >> 31) % bound
        }

        fn zone(&mut self) -> TimeZone {
            time_zones::named(Some(ZONES[self.below(ZONES.len() as u64) as usize]))
        }

        fn time(&mut self) -> Timestamp {
            Timestamp(NEW_YEAR + self.below(365 * 96) * 15 * MINUTE)
        }

        /// A timetable without conflicts.
        fn timetable(&mut self) -> Timetable {
            let start = self.time().0;
            let mut it = Timetable::new(Timestamp(start), self.zone());
            let opening = start - (30 + self.below(60)) * DAY;
            it.opens_at = Some(Timestamp(opening));
            for number in 1..=self.below(4) {
                let phase = SalePhase {
                    starts_at: Timestamp(opening + number * 2 * DAY + self.below(24) * HOUR),
                    ..SalePhase::default()
                };
                it.phases.push(phase);
            }
            it.closes_at = Some(Timestamp(start - self.below(72) * HOUR));
            it.transfers_until = Some(Timestamp(start - (1 + self.below(200)) * HOUR));
            it.returns_until = Some(Timestamp(start - (1 + self.below(200)) * HOUR));
            let days = self.below(4);
            for day in 0..days {
                let mut window = EntryWindow::default();
                window.from = Timestamp(start + day * DAY);
                window.until = window.from + Millis((4 + self.below(8)) * HOUR);
                window.categories.insert(CategoryId(0));
                it.windows.push(window);
            }
            let minutes = (days as u32 + 1) * 24 * 60;
            it.running_time = Some(RunningTime { minutes, local_minutes: Some(minutes) });
            it
        }
    }

    fn clock(at: Timestamp, zone: &TimeZone) -> jiff::civil::DateTime {
        time_zones::local(at, zone).expect("the time is in range")
    }

    /// Whether the clocks change within three hours, so that a local time may not exist, or exist twice.
    fn is_near_a_change(at: Timestamp, zone: &TimeZone) -> bool {
        clock(at + Millis(3 * HOUR), zone).duration_since(clock(Timestamp(at.0 - 3 * HOUR), zone)).as_mins() != 360
    }

    #[test]
    fn random_moves_keep_local_times_and_order() {
        let mut dice = Dice(1);
        for _ in 0..20_000 {
            let before = dice.timetable();
            assert_eq!(before.conflicts(Timestamp(0)), []);
            let zone = if dice.below(2) == 0 { before.zone.clone() } else { dice.zone() };
            let starts_at = dice.time();
            let after = before.moved(Move::Start(starts_at, &zone));
            let context = format!("{before:?} became {after:?}");

            assert_eq!((after.starts_at, after.opens_at, &after.phases), (starts_at, before.opens_at, &before.phases));
            assert!(after.windows.is_sorted_by(|one, next| one.until <= next.from), "{context}");
            assert!(after.windows.iter().all(|it| it.from < it.until), "{context}");
            let times = before.times().into_iter().zip(after.times());
            if times.clone().any(|(old, new)| is_near_a_change(old.1, &before.zone) || is_near_a_change(new.1, &zone)) {
                continue;
            }
            assert_eq!(after.windows.len(), before.windows.len(), "{context}");
            for ((slot, old), (_, new)) in times {
                let old_distance = clock(old, &before.zone).duration_since(clock(before.starts_at, &before.zone));
                let new_distance = clock(new, &zone).duration_since(clock(starts_at, &zone));
                match slot {
                    Slot::Closing | Slot::Transfers | Slot::Returns | Slot::End | Slot::DayFrom(0) => {
                        assert_eq!(old_distance, new_distance, "{slot:?}: {context}");
                    }
                    Slot::DayFrom(_)
                        if clock(old, &before.zone).date() > clock(before.starts_at, &before.zone).date() =>
                    {
                        assert_eq!(clock(old, &before.zone).time(), clock(new, &zone).time(), "{slot:?}: {context}");
                    }
                    _ => {}
                }
            }
        }
    }

    #[test]
    fn random_postponements_leave_no_phase_before_the_opening() {
        let mut dice = Dice(2);
        for _ in 0..20_000 {
            let before = dice.timetable();
            let opens_at =
                before.opens_at.expect("the sale has an opening") + Millis(dice.below(12 * 96) * 15 * MINUTE);
            let after = before.moved(Move::Opening { prequeue_at: None, opens_at: Some(opens_at) });
            assert!(after.phases.is_sorted_by(|one, next| one.starts_at < next.starts_at), "{after:?}");
            assert!(after.phases.iter().all(|it| it.starts_at > opens_at), "{before:?} became {after:?}");
            if before.phases.iter().all(|it| it.starts_at > opens_at) {
                assert_eq!(after.phases, before.phases);
            }
        }
    }

    #[test]
    fn corrected_zone_keeps_every_local_time() {
        let mut dice = Dice(3);
        for _ in 0..5_000 {
            let before = dice.timetable();
            let zone = dice.zone();
            let after = before.moved(Move::Zone { zone: &zone, now: Timestamp(0) });
            for ((slot, old), (_, new)) in before.times().into_iter().zip(after.times()) {
                if !is_near_a_change(new, &zone) && !is_near_a_change(after.starts_at, &zone) && slot != Slot::End {
                    assert_eq!(clock(old, &before.zone), clock(new, &zone), "{slot:?} of {before:?}");
                }
            }
        }
    }
}
