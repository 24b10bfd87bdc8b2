//! Holds: seats kept for a buyer for a while.

use crate::bodies::seating::{PlacesBody, Seating};
use crate::money::MoneyBody;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::HoldView;

/// Exactly one of `seats`, `best`, or `area` with `quantity`. Seats of a channel need its `code`, or the token of
/// somebody who works for the house, with the name of the `channel`. `accessible` goes with `seats`: it confirms that a
/// wheelchair space among them, or the seat beside it, is needed.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HoldInput {
    /// Exactly these seats, by the names that people say: `Stalls-C-12`.
    #[schema(max_items = 100)]
    pub seats: Option<Vec<String>>,
    /// The best seats that are free.
    pub best: Option<BestInput>,
    /// The name of an area without numbered seats. Needs `quantity`.
    pub area: Option<String>,
    /// How many places in the area.
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: Option<u32>,
    /// Seats that are kept for this channel. For those who work for the house.
    pub channel: Option<String>,
    /// A code that opens a channel.
    pub code: Option<String>,
    /// Beside `seats`: somebody needs a wheelchair space among them.
    pub accessible: Option<bool>,
}

/// What the best seats have to be like.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BestInput {
    #[schema(minimum = 1, maximum = 100)]
    pub quantity: u32,
    /// Only seats of this price category.
    pub category: Option<String>,
    /// Only seats of this section.
    pub section: Option<String>,
    /// With a wheelchair space.
    #[serde(default)]
    pub accessible: bool,
    /// With a companion seat beside it.
    #[serde(default)]
    pub companion: bool,
    /// Side by side, or none at all.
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

/// A hold: seats kept for a buyer for a while.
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
    /// The order that was made of it.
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
