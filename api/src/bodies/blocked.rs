//! Inventory that is not on general sale: blocked seats, channel access codes and area capacity.

use crate::serde_helpers::clearable;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// The body of `POST /showtimes/{id}/blocks`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct BlockInput {
    #[schema(min_items = 1, max_items = 10000)]
    pub seats: Vec<String>,
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
    /// The channel to reserve the seats for. Buyers with its access code can hold them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 100)]
    pub channel: Option<String>,
    /// Blocks the available seats and lists the others in `taken`. By default, a held or sold seat fails the request.
    #[serde(default)]
    pub only_free: bool,
}

/// The seats affected by a request.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SeatsNamed {
    pub seats: Vec<String>,
    /// Seats left unchanged because they are held or sold.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub taken: Vec<String>,
    /// Seats that were already blocked, with their previous reason.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(required = false)]
    pub moved: BTreeMap<String, String>,
}

/// The body of `POST /showtimes/{id}/blocks/release`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UnblockInput {
    #[schema(min_items = 1, max_items = 10000)]
    pub seats: Vec<String>,
}

/// The response to `GET /showtimes/{id}/blocks`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BlockList {
    pub items: Vec<BlockBody>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// Seats that are blocked for the same reason.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct BlockBody {
    pub reason: String,
    /// The channel that the seats are reserved for.
    pub channel: Option<String>,
    pub seats: Vec<String>,
}

/// The optional body of `POST /showtimes/{id}/channels/{name}/codes`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CodeInput {
    /// When the code expires; by default when the show begins.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<Time>,
}

/// An access code for a channel.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CodeBody {
    pub code: String,
    pub channel: String,
    pub expires_at: Time,
    /// A link to the showtime's page that includes the code.
    pub url: String,
}

/// The areas of a showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct AreaList {
    pub items: Vec<AreaFigures>,
}

/// The inventory of a standing area.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AreaFigures {
    pub area: String,
    /// The sum of `keptBack`, `available`, `held` and `sold`.
    pub capacity: u32,
    pub kept_back: u32,
    pub available: u32,
    pub held: u32,
    pub sold: u32,
}

/// The body of `PATCH /showtimes/{id}/areas`. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AreaChange {
    /// The name of the area.
    pub area: String,
    /// The total number of places. Must cover those that are held, sold or blocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 1000000)]
    pub capacity: Option<u32>,
    /// The number of blocked places.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept_back: Option<u32>,
}

redacted_debug!(CodeBody);
