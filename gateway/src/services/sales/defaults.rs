//! The defaults of a new sale, for the pages and the API alike.
//!
//! The wizard also suggests values for some of its inputs. An organiser sees and confirms those, whereas a program that
//! omits them gets the documented defaults.

use super::transfer_deadlines::{LEAD_TIME_MIN, default_transfer_terms};
use vestibule_engine::{Admission, Method, Millis, SEATS_PER_HOLD_MAX, Sale, SalePatch, SeatMap, Timestamp};

/// Buyers can ask for more time ten times, as WCAG 2.2.1 requires.
const HOLD_PERIODS_MAX: u64 = 11;
const HOLD_TOTAL_MAX: Millis = Millis::from_secs(24 * 60 * 60);

/// How long before the opening the wizard lets people join, unless the organiser sets another time.
pub(crate) const SUGGESTED_PREQUEUE_LEAD: Millis = Millis::from_secs(30 * 60);

/// The settings of a sale for which nothing was chosen.
pub(crate) fn default_sale() -> Sale {
    let sale = Sale::default();
    Sale { hold_total_max: default_hold_total(sale.hold_ttl), ..sale }
}

/// How long a hold lasts with all its extensions.
pub(crate) fn default_hold_total(hold_ttl: Millis) -> Millis {
    Millis(hold_ttl.0.saturating_mul(HOLD_PERIODS_MAX)).min(HOLD_TOTAL_MAX)
}

/// One hold can have all of a buyer's seats. A low limit per buyer does not lower it, so that it can be raised on its own.
fn default_seats_per_hold(seats_per_buyer_max: u32) -> u32 {
    seats_per_buyer_max.max(Sale::default().seats_per_hold_max).min(SEATS_PER_HOLD_MAX)
}

/// Applies choices to a sale that is not published yet. A setting whose default depends on another keeps following it
/// until it is chosen itself.
pub(super) fn apply_choices(choices: &SalePatch, before: &Sale) -> Sale {
    let mut sale = choices.apply(before);
    if choices.hold_total_max.is_none() && before.hold_total_max == default_hold_total(before.hold_ttl) {
        sale.hold_total_max = default_hold_total(sale.hold_ttl);
    }
    let follows_buyer_limit = before.seats_per_hold_max == default_seats_per_hold(before.seats_per_buyer_max);
    if choices.seats_per_hold_max.is_none() && follows_buyer_limit {
        sale.seats_per_hold_max = default_seats_per_hold(sale.seats_per_buyer_max);
    }
    sale
}

/// The settings that the wizard suggests. They suit most venues.
pub(crate) fn suggested_sale() -> Sale {
    Sale { method: Method::Draw, prevent_orphans: true, ..default_sale() }
}

/// Sets the pace that the wizard suggests: the venue sells out in half an hour if each buyer takes one seat.
pub(super) fn suggest_pace(admission: &mut Admission, map: &SeatMap) {
    let places = map.areas.iter().map(|area| area.capacity).sum::<u32>();
    let seats = u32::try_from(map.seat_count()).unwrap_or(u32::MAX).saturating_add(places);
    admission.rate_per_minute = (seats / 30).clamp(10, 2_000);
    admission.active_max = admission.rate_per_minute * 3 / 2;
}

/// Whether a bank transfer can still arrive in time on the default terms.
pub(crate) fn has_time_for_transfers(starts_at: Timestamp, now: Timestamp) -> bool {
    default_transfer_terms(starts_at).until > now + LEAD_TIME_MIN
}
