//! Accessible seating: wheelchair spaces and companion seats are reserved until a set number of hours before the show.
//!
//! No proof of need is required. A buyer who picks an accessible seat must confirm the need, which prevents booking one
//! by accident.

use super::service::SalesService;
use crate::cache::{Layout, Showtime};
use crate::common::error::{ServiceError, out_of_bounds};
use crate::tokens::Caller;
use vestibule_engine::{GetAccessibleHours, SeatId};

/// Buyers who need accessible seats plan ahead, so by default unsold ones go on general sale on the last day.
const DEFAULT_OPENS_HOURS: u32 = 24;
/// One year.
const OPENS_HOURS_MAX: u32 = 8_760;
const HOUR: u64 = 60 * 60 * 1_000;

/// Validates the hours. Call this before making any change.
pub(super) fn check_opens_hours(given: Option<Option<u32>>) -> Result<(), ServiceError> {
    match given.flatten() {
        Some(hours) if hours > OPENS_HOURS_MAX => {
            let reason = format!("{hours} is not between 0 and {OPENS_HOURS_MAX}");
            Err(out_of_bounds("accessibleOpensHours", reason))
        }
        _ => Ok(()),
    }
}

/// The given or default hours for a new sale. `None` if accessible seats are unrestricted or the venue has none.
pub(super) fn initial_opens_hours(layout: &Layout, given: Option<Option<u32>>) -> Option<u32> {
    given.unwrap_or(Some(DEFAULT_OPENS_HOURS)).filter(|_| !layout.accessible.is_empty())
}

impl SalesService {
    /// How many hours before the show accessible seats go on general sale. `None` if they are unrestricted or the venue
    /// has none.
    pub(crate) async fn accessible_hours(&self, showtime: &Showtime) -> Result<Option<u32>, ServiceError> {
        if showtime.layout.accessible.is_empty() {
            return Ok(None);
        }
        Ok(self.ctx.cluster.read(GetAccessibleHours(showtime.id())).await?)
    }

    /// Whether a buyer must currently confirm the need for an accessible seat.
    pub(crate) async fn requires_accessibility_confirmation(&self, showtime: &Showtime) -> Result<bool, ServiceError> {
        let hours = self.accessible_hours(showtime).await?;
        let opens_at = hours.map(|hours| showtime.starts_at().0.saturating_sub(u64::from(hours) * HOUR));
        Ok(opens_at.is_some_and(|opens_at| self.ctx.clock.now().0 < opens_at))
    }

    /// Rejects accessible seats that are still reserved. The organisation's staff are exempt.
    pub(in crate::services) async fn check_accessible_seats(
        &self,
        caller: Caller,
        showtime: &Showtime,
        seats: &[SeatId],
    ) -> Result<(), ServiceError> {
        let layout = &showtime.layout;
        let kept = seats.iter().filter(|seat| layout.accessible.binary_search(seat).is_ok());
        let kept: Vec<&str> = kept.filter_map(|&seat| layout.index.label(seat)).collect();
        if kept.is_empty()
            || caller.is_staff_of(showtime.info.organisation)
            || !self.requires_accessibility_confirmation(showtime).await?
        {
            return Ok(());
        }
        Err(ServiceError::NeedNotStated { seats: kept.into_iter().map(str::to_owned).collect() })
    }
}
