//! Rooms: waiting rooms for outside sites.

use super::{AdmissionSettings, QueueState, RoomId, ShowtimeId, times};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// A waiting room for an outside site.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Room {
    /// Its id, which all its runs share.
    pub room_id: RoomId,
    /// The name that visitors see.
    pub name: String,
    /// Visitors may return to these URLs and to the pages below them.
    pub return_urls: Vec<String>,
    /// The current run. The calls that control a queue and read its status accept this id.
    pub showtime_id: ShowtimeId,
    /// The state of the run's queue. `None` if it is unavailable.
    pub state: Option<QueueState>,
    /// How visitors are ordered.
    pub method: RoomMethod,
    /// When visitors can start joining.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub prequeue_at: Option<OffsetDateTime>,
    /// When admission begins.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// When the run ends. With `open_ended`, this time moves ahead before it is reached.
    #[serde(with = "time::serde::rfc3339")]
    pub closes_at: OffsetDateTime,
    /// Whether the room keeps queueing until it is given an end.
    #[serde(default)]
    pub open_ended: bool,
    /// The admission rate and limits.
    pub admission: AdmissionSettings,
    /// The maximum length of a session, including renewals.
    pub session_total_seconds: u64,
    /// How long an idle visitor counts against the limit. `None`: until the session ends.
    pub idle_seconds: Option<u64>,
    /// Whether new visitors are let through while the queue is unavailable.
    pub fail_open: bool,
    /// Whether a session is accepted only from the network address that began it.
    pub bind_address: bool,
    /// If `false`, everybody gets in, including those who are waiting. `None` from an older gateway.
    pub enabled: Option<bool>,
    /// Any request renews a session. Otherwise only a page load in its last quarter does. `None` from an older gateway.
    pub renew_on_activity: Option<bool>,
    /// On HTTPS, the session cookie is also sent with a form that another site posts, as payment pages do. `None` from an older gateway.
    pub cross_site_cookie: Option<bool>,
    /// Called visitors go to the site without a click. `None` from an older gateway.
    pub auto_admit: Option<bool>,
    /// How many visitors have not been called yet.
    pub waiting: Option<u64>,
    /// The URL that the site's proxy asks before each request.
    pub guard_url: String,
    /// The key that signs cookies and tokens.
    pub secret: String,
    /// Until when the secret before the last rotation is accepted, if it still is.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub previous_secret_expires_at: Option<OffsetDateTime>,
    /// Incremented on every change.
    pub version: u64,
}

/// How a room orders its visitors.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum RoomMethod {
    /// By a random draw at the opening.
    Draw,
    /// As they arrive.
    Fifo,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// The settings of a room. `None` fields are unchanged, or have their defaults in a new room.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RoomSettings {
    /// The name that visitors see.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Visitors may return to these URLs and to the pages below them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub return_urls: Option<Vec<String>>,
    /// How visitors are ordered. A draw needs `opens_at`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<RoomMethod>,
    /// When visitors can start joining.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "times::write_or_clear")]
    pub prequeue_at: Option<Option<OffsetDateTime>>,
    /// When admission begins.
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// When the run ends, at most a year from now. `Some(None)` removes the end.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "times::write_or_clear")]
    pub closes_at: Option<Option<OffsetDateTime>>,
    /// The admission rate and limits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admission: Option<AdmissionSettings>,
    /// The maximum length of a session, including renewals.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub session_total_seconds: Option<u64>,
    /// How long an idle visitor counts against the limit. Clear it if the site uses a connector instead of a proxy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub idle_seconds: Option<Option<u64>>,
    /// Lets new visitors through while the queue is unavailable.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fail_open: Option<bool>,
    /// Accepts a session only from the network address that began it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bind_address: Option<bool>,
    /// If `false`, everybody gets in, including those who are waiting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
    /// Any request renews a session. Otherwise only a page load in its last quarter does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub renew_on_activity: Option<bool>,
    /// On HTTPS, the session cookie is also sent with a form that another site posts, as payment pages do.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cross_site_cookie: Option<bool>,
    /// Called visitors go to the site without a click.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub auto_admit: Option<bool>,
}

impl RoomSettings {
    /// The settings that a new room needs.
    pub fn new(name: impl Into<String>, return_url: impl Into<String>) -> Self {
        Self { name: Some(name.into()), return_urls: Some(vec![return_url.into()]), ..Self::default() }
    }
}

/// The schedule of a room's next run. By default it is a FIFO queue that opens now and has no end.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewRoomRun {
    /// How visitors are ordered. A draw needs `opens_at`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<RoomMethod>,
    /// When visitors can start joining.
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub prequeue_at: Option<OffsetDateTime>,
    /// When admission begins.
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// When the run ends, at most a year from now.
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub closes_at: Option<OffsetDateTime>,
}
