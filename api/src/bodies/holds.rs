//! Holds: temporary seat reservations.

use crate::bodies::seating::{PlacesBody, Seating};
use crate::money::MoneyBody;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::HoldView;

/// A request to hold seats. Send exactly one of `seats`, `best`, or `area` with `quantity`. Seats reserved for a sales
/// channel require the channel's `code`, or a staff token and the `channel` name. Use `accessible` with `seats` to
/// confirm that a requested wheelchair space or companion seat is needed.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HoldInput {
    /// Specific seats by label, such as `Stalls-C-12`.
    #[schema(max_items = 100)]
    pub seats: Option<Vec<String>>,
    /// The best available seats.
    pub best: Option<BestInput>,
    /// The name of an area without numbered seats. Needs `quantity`.
    pub area: Option<String>,
    /// The number of standing places to hold in the area.
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: Option<u32>,
    /// Holds seats that are reserved for this channel. Staff only.
    pub channel: Option<String>,
    /// An access code for a channel.
    pub code: Option<String>,
    /// With `seats`: confirms that a requested wheelchair space is needed.
    pub accessible: Option<bool>,
}

/// Criteria for the best available seats.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BestInput {
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: u32,
    /// Only seats of this price category.
    pub category: Option<String>,
    /// Only seats of this section.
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
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeInput {
    pub add: Option<HoldInput>,
    pub remove: Option<HoldInput>,
}

/// A hold: a temporary seat reservation.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct HoldBody {
    pub hold_id: String,
    pub showtime_id: String,
    #[serde(flatten)]
    pub places: PlacesBody,
    pub total: MoneyBody,
    /// After this time the seats are free again.
    pub expires_at: Time,
    /// The order created from this hold.
    pub order_id: Option<String>,
}

impl HoldBody {
    pub fn new(hold: &HoldView, seating: Seating<'_>) -> Self {
        Self {
            hold_id: hold.hold.to_string(),
            showtime_id: hold.showtime.to_string(),
            places: PlacesBody::new(&hold.places, seating),
            total: hold.total.into(),
            expires_at: Time(hold.expires_at),
            order_id: hold.order.map(|order| order.to_string()),
        }
    }
}
