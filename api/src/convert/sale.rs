//! Conversions for showtimes and the settings of their sales.

use crate::bodies::sale::{AdmissionBody, BeaconBody, SaleBody, SaleInput, SaleMethod};
use crate::bodies::showtimes::MadeShowtime;
use crate::time::Time;
use vestibule_engine::{
    Admission, Method, Millis, Sale, SalePatch, SettingValue, ShowtimeId, ShowtimeSettings, Timestamp,
};

impl From<&Admission> for AdmissionBody {
    fn from(admission: &Admission) -> Self {
        Self {
            rate_per_minute: admission.rate_per_minute,
            max_active: admission.active_max,
            claim_seconds: admission.claim_ttl.0 / 1_000,
            session_seconds: admission.session_ttl.0 / 1_000,
        }
    }
}

impl SaleBody {
    /// The body of a showtime's sale. Without accessible seats, it hides their hours.
    pub fn of_showtime(settings: &ShowtimeSettings, has_accessible_seats: bool) -> Self {
        let accessible_hours = if has_accessible_seats { settings.accessible_hours } else { None };
        Self::new(&settings.sale(), accessible_hours).limited_by_address(settings.counts_addresses)
    }

    /// `accessible_opens_hours` is a separate argument because it is not stored in `Sale`.
    pub fn new(sale: &Sale, accessible_opens_hours: Option<u32>) -> Self {
        Self {
            method: sale.method.to_string(),
            prequeue_at: sale.prequeue_at.map(Time::from),
            opens_at: sale.opens_at.map(Time::from),
            closes_at: sale.closes_at.map(Time::from),
            admission: AdmissionBody::from(&sale.admission),
            hold_seconds: sale.hold_ttl.0 / 1_000,
            hold_total_seconds: sale.hold_total_max.0 / 1_000,
            payment_seconds: sale.payment_ttl.0 / 1_000,
            max_seats_per_hold: sale.seats_per_hold_max,
            max_seats_per_buyer: sale.seats_per_buyer_max,
            prevent_orphans: sale.prevent_orphans,
            waitlist: sale.waitlist,
            beacon: sale.beacon.as_ref().map(|b| BeaconBody { source: b.source.clone(), round: b.round }),
            accessible_opens_hours,
            limit_by_address: None,
        }
    }

    /// Sets the per-email limit flag, which is not stored in `Sale`.
    pub fn limited_by_address(self, limit_by_address: bool) -> Self {
        Self { limit_by_address: Some(limit_by_address), ..self }
    }
}

impl SaleInput {
    /// The settings that this body gives, except the beacon, whose round also depends on the opening time.
    pub fn values(&self) -> Vec<SettingValue> {
        let mut values = SettingValue::of_sale_patch(&self.settings());
        values.extend(self.accessible_opens_hours.map(SettingValue::AccessibleHours));
        values.extend(self.limit_by_address.map(SettingValue::CountsAddresses));
        values
    }

    /// Converts to the engine's patch. Omits the beacon, whose round also depends on the opening time, and the settings
    /// that are stored separately.
    pub fn settings(&self) -> SalePatch {
        let time = |time: Option<Option<Time>>| time.map(|time| time.map(Timestamp::from));
        let span = |secs: Option<u64>| secs.map(Millis::from_secs);
        let admission = self.admission.unwrap_or_default();
        SalePatch {
            method: self.method.map(|method| match method {
                SaleMethod::Draw => Method::Draw,
                SaleMethod::Fifo => Method::Fifo,
                SaleMethod::Passthrough => Method::Passthrough,
                SaleMethod::Reject => Method::Reject,
            }),
            prequeue_at: time(self.prequeue_at),
            opens_at: time(self.opens_at),
            closes_at: time(self.closes_at),
            rate_per_minute: admission.rate_per_minute,
            active_max: admission.max_active,
            claim_ttl: span(admission.claim_seconds),
            session_ttl: span(admission.session_seconds),
            hold_ttl: span(self.hold_seconds),
            hold_total_max: span(self.hold_total_seconds),
            payment_ttl: span(self.payment_seconds),
            seats_per_hold_max: self.max_seats_per_hold,
            seats_per_buyer_max: self.max_seats_per_buyer,
            prevent_orphans: self.prevent_orphans,
            waitlist: self.waitlist,
            beacon: None,
        }
    }
}

impl MadeShowtime {
    pub fn new(id: ShowtimeId, draft: Option<bool>) -> Self {
        Self { showtime_id: id.into(), group: id.group().0, draft }
    }
}
