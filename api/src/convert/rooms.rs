//! Conversions for [`bodies::rooms`](crate::bodies::rooms).

use crate::bodies::rooms::RoomBody;
use crate::bodies::sale::AdmissionBody;
use crate::time::Time;
use vestibule_engine::{QueueState, RoomRecord, Sale, Timestamp};

/// The switches of a room: see [`RoomInput`](crate::bodies::rooms::RoomInput).
#[derive(Debug, Clone, Copy, Default)]
pub struct RoomOptions {
    pub enabled: bool,
    pub renew_on_activity: bool,
    pub cross_site_cookie: bool,
    pub auto_admit: bool,
    /// Whether the organiser chose no end. `None` until a gateway has decided that for a room of an earlier release.
    pub is_open_ended: Option<bool>,
}

impl RoomBody {
    /// `sale` and `state` are those of the current run, and `origin` is the gateway's public address.
    pub fn new(
        room: &RoomRecord,
        sale: &Sale,
        state: Option<QueueState>,
        previous_secret_expires_at: Option<Timestamp>,
        origin: &str,
    ) -> Self {
        let settings = &room.settings;
        Self {
            room_id: room.room.into(),
            name: settings.name.clone(),
            return_urls: settings.return_urls.clone(),
            showtime_id: room.run.into(),
            state: state.map(Into::into),
            method: sale.method.to_string(),
            prequeue_at: sale.prequeue_at.map(Time::from),
            opens_at: sale.opens_at.map(Time::from),
            closes_at: Time::from(room.ends_at()),
            open_ended: false,
            admission: AdmissionBody::from(&sale.admission),
            session_total_seconds: sale.hold_total_max.0 / 1_000,
            idle_seconds: settings.idle_timeout.map(|timeout| timeout.0 / 1_000),
            fail_open: settings.fails_open,
            bind_address: settings.binds_address,
            enabled: true,
            renew_on_activity: false,
            cross_site_cookie: false,
            auto_admit: false,
            waiting: None,
            guard_url: format!("{origin}/guard/{}", room.room),
            secret: crate::hex::hex(&room.secret.0),
            previous_secret_expires_at: previous_secret_expires_at.map(Time::from),
            version: room.version,
        }
    }

    pub fn with_options(self, options: RoomOptions) -> Self {
        let RoomOptions { enabled, renew_on_activity, cross_site_cookie, auto_admit, is_open_ended } = options;
        let open_ended = is_open_ended == Some(true);
        Self { open_ended, enabled, renew_on_activity, cross_site_cookie, auto_admit, ..self }
    }
}
