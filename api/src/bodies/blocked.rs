//! Seats and places that are not for everybody: blocks, codes of channels, areas.

use crate::time::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// The body of `POST /showtimes/{id}/blocks`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct BlockInput {
    #[schema(min_items = 1, max_items = 10000)]
    pub seats: Vec<String>,
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
    /// For whom they are kept: those with a code of this channel can hold them.
    #[schema(min_length = 1, max_length = 100)]
    pub channel: Option<String>,
    /// Keeps back what is free, and names the others in `taken`. Without it, seats that somebody has refuse the call.
    #[serde(default)]
    pub only_free: bool,
}

/// The seats that a call was about.
#[derive(Debug, Serialize, ToSchema)]
pub struct SeatsNamed {
    pub seats: Vec<String>,
    /// Seats that stay as they are, because somebody has them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub taken: Vec<String>,
    /// Seats that were kept back for something else, with the reason that they had.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(required = false)]
    pub moved: BTreeMap<String, String>,
}

/// The body of `POST /showtimes/{id}/blocks/release`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UnblockInput {
    #[schema(min_items = 1, max_items = 10000)]
    pub seats: Vec<String>,
}

/// The answer to `GET /showtimes/{id}/blocks`.
#[derive(Debug, Serialize, ToSchema)]
pub struct BlockList<'a> {
    pub items: Vec<BlockBody<'a>>,
}

/// Seats that are kept back for one reason.
#[derive(Debug, Serialize, ToSchema)]
pub struct BlockBody<'a> {
    pub reason: &'a str,
    /// For whom they are kept.
    pub channel: Option<&'a str>,
    pub seats: Vec<&'a str>,
}

/// The body of `POST /showtimes/{id}/channels/{name}/codes`, if there is one.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CodeInput {
    /// When the code expires; by default when the show begins.
    #[serde(default)]
    pub expires_at: Option<Time>,
}

/// A code that opens a channel.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CodeBody {
    pub code: String,
    pub channel: String,
    pub expires_at: Time,
    /// The page of the showtime with the code in it.
    pub url: String,
}

/// The areas of a showtime.
#[derive(Serialize, ToSchema)]
pub struct AreaList {
    pub items: Vec<AreaFigures>,
}

/// The places of an area.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AreaFigures {
    pub area: String,
    /// The sum of the other four.
    pub capacity: u32,
    pub kept_back: u32,
    pub available: u32,
    pub held: u32,
    pub sold: u32,
}

/// The body of `PATCH /showtimes/{id}/areas`. What is left out stays as it is.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AreaChange {
    /// Its name.
    pub area: String,
    /// All its places: at least those that are held, sold and kept back.
    #[schema(maximum = 1000000)]
    pub capacity: Option<u32>,
    /// Places that are not on sale.
    pub kept_back: Option<u32>,
}
