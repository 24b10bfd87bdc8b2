//! Rooms: waiting rooms for outside sites.

use super::sale::{AdmissionBody, AdmissionInput};
use crate::ids::{RoomId, ShowtimeId};
use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use crate::words::QueueState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// How a room orders its visitors: by a random draw at the opening, or as they arrive.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum RoomMethod {
    Draw,
    Fifo,
}

/// The settings of a room. A new room needs `name` and `returnUrls`. In a change, absent fields stay as they are.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RoomInput {
    /// The name that visitors see.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, min_length = 1, max_length = 200)]
    pub name: Option<String>,
    /// 1 to 20 `https` or `http` URLs. Visitors may return to these and to the pages below them.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, min_items = 1, max_items = 20)]
    pub return_urls: Option<Vec<String>>,
    /// Default `fifo`. A draw needs `opensAt`. Cannot change once a visitor has joined the run.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub method: Option<RoomMethod>,
    /// When visitors can start joining. If `null`, they can join a draw immediately, and a FIFO queue when it opens.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Time>)]
    pub prequeue_at: Option<Option<Time>>,
    /// When admission begins. Default now.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub opens_at: Option<Time>,
    /// When the run ends: at most a year from now. It is purged a day later. With `null`, the default, the room has no
    /// end.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Time>)]
    pub closes_at: Option<Option<Time>>,
    /// In a room, `maxActive` is at most 1000000, and `sessionSeconds` defaults to 1800.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub admission: Option<AdmissionInput>,
    /// The maximum length of a session, including renewals. Default four sessions, and at most a day.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 86400)]
    pub session_total_seconds: Option<u64>,
    /// A visitor whom `/guard` has not seen for this long stops counting against `maxActive`. Default 300. With
    /// `null`, and on a site without a proxy, a visitor counts until the session ends.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u64>, minimum = 60, maximum = 3600)]
    pub idle_seconds: Option<Option<u64>>,
    /// Lets new visitors through while the queue is unavailable. Default `true`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub fail_open: Option<bool>,
    /// Accepts a session only from the network address that began it. Default `false`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub bind_address: Option<bool>,
    /// If `false`, everybody gets in, including those who are waiting. Default `true`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub enabled: Option<bool>,
    /// Any request renews a session. Otherwise only a page load in its last quarter does. Default `true`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub renew_on_activity: Option<bool>,
    /// On HTTPS, the session cookie is also sent with a form that another site posts, as payment pages do. Default `true`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub cross_site_cookie: Option<bool>,
    /// Called visitors go to the site without a click. Default `true`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub auto_admit: Option<bool>,
}

/// What anybody may know of a room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RoomStatusBody {
    /// If `false`, everybody gets in.
    pub enabled: bool,
}

/// The schedule of a new run. The other settings stay as they are.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RoomRunInput {
    /// Default `fifo`. A draw needs `opensAt`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<RoomMethod>,
    /// When visitors can start joining. By default, they can join a draw immediately, and a FIFO queue when it opens.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prequeue_at: Option<Time>,
    /// When admission begins. Default now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub opens_at: Option<Time>,
    /// When the run ends: at most a year from now. By default the room has no end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closes_at: Option<Time>,
}

/// How to replace a room's secret.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RoomSecretInput {
    /// Rejects the old secret at once, which sends all admitted visitors back to the queue page. By default it stays
    /// valid for a day.
    #[serde(default)]
    pub revoke_previous: bool,
}

/// A waiting room for an outside site.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RoomBody {
    pub room_id: RoomId,
    pub name: String,
    pub return_urls: Vec<String>,
    /// The current run. The calls that control a showtime's queue and read its status accept this id.
    pub showtime_id: ShowtimeId,
    /// The state of the run's queue. `null` if it is unavailable.
    pub state: Option<QueueState>,
    #[schema(value_type = RoomMethod)]
    pub method: String,
    pub prequeue_at: Option<Time>,
    pub opens_at: Option<Time>,
    /// When the run ends. With `openEnded`, this time moves ahead before it is reached.
    pub closes_at: Time,
    /// Whether the room keeps queueing until you give it an end.
    pub open_ended: bool,
    pub admission: AdmissionBody,
    pub session_total_seconds: u64,
    pub idle_seconds: Option<u64>,
    pub fail_open: bool,
    pub bind_address: bool,
    pub enabled: bool,
    pub renew_on_activity: bool,
    pub cross_site_cookie: bool,
    pub auto_admit: bool,
    /// How many visitors have not been called yet, including those who have given up. `null` if the queue is unavailable.
    pub waiting: Option<u64>,
    /// The URL that the site's proxy asks before each request.
    pub guard_url: String,
    /// The key that signs cookies and tokens. A connector needs it; a proxy does not.
    pub secret: String,
    /// Until when the secret before the last rotation is accepted, if it still is.
    pub previous_secret_expires_at: Option<Time>,
    pub version: u64,
}

/// All rooms of an organisation, by name.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RoomsBody {
    pub rooms: Vec<RoomBody>,
}

redacted_debug!(RoomBody);
