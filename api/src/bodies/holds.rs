//! Holds: temporary seat reservations.

use crate::bodies::seating::PlacesBody;
use crate::ids::{HoldId, OrderId, ShowtimeId};
use crate::money::MoneyBody;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use std::ops::Deref;
use utoipa::ToSchema;

/// A request to hold seats. Send exactly one of `seats`, `best`, or `area` with `quantity`. Seats reserved for a sales
/// channel require the channel's `code`, or a staff token and the `channel` name. Use `accessible` with `seats` to
/// confirm that a requested wheelchair space or companion seat is needed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HoldInput {
    /// Specific seats by label, such as `Stalls-C-12`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 100)]
    pub seats: Option<Vec<String>>,
    /// The best available seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub best: Option<BestInput>,
    /// The name of an area without numbered seats. Needs `quantity`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub area: Option<String>,
    /// The number of standing places to hold in the area.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: Option<u32>,
    /// Holds seats that are reserved for this channel. Staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// An access code for a channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// With `seats`: confirms that a requested wheelchair space is needed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessible: Option<bool>,
}

/// Criteria for the best available seats.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BestInput {
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: u32,
    /// Only seats of this price category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Only seats of this section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// Include a wheelchair space.
    #[serde(default)]
    pub accessible: bool,
    /// Include a companion seat next to the wheelchair space.
    #[serde(default)]
    pub companion: bool,
    /// Fail unless the seats are adjacent.
    #[serde(default)]
    pub together: bool,
}

/// The body of `PATCH /holds/{id}`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeInput {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub add: Option<HoldInput>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remove: Option<HoldInput>,
}

/// A hold: a temporary seat reservation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct HoldBody {
    pub hold_id: HoldId,
    pub showtime_id: ShowtimeId,
    #[serde(flatten)]
    pub places: PlacesBody,
    pub total: MoneyBody,
    /// After this time the seats are free again.
    pub expires_at: Time,
    /// The order created from this hold.
    pub order_id: Option<OrderId>,
}

// The client's example promises `hold.seats`, which is also how the JSON reads.
impl Deref for HoldBody {
    type Target = PlacesBody;

    fn deref(&self) -> &PlacesBody {
        &self.places
    }
}
