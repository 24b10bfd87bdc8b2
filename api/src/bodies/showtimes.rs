//! Showtimes that are on sale.

use crate::bodies::amend::{CancellationBody, MovedBody};
use crate::bodies::sale::{SaleBody, SaleInput};
use crate::serde_helpers::each_once;
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::time::Time;
use crate::words::QueueStates;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::ShowtimeId;

/// The body of `POST /showtimes`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ShowtimeInput {
    pub event_id: String,
    pub venue_id: String,
    pub starts_at: Time,
    /// By the names of the venue's categories. Each needs one.
    #[serde(deserialize_with = "each_once")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Prices<MoneyInput>,
    #[serde(default)]
    pub sale: SaleInput,
    /// Showtimes that take place as well: others of the venue that begin less than an hour before or after. With it, even
    /// empty, all of them have to be named. Without it, only the same event at the same moment is refused.
    #[schema(max_items = 100)]
    pub alongside: Option<Vec<String>>,
    /// Showtimes that this one replaces. Their sales end. What was sold there stays valid, and is not sold again.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub replaces: Vec<String>,
    /// How many people are expected at the opening. From 10,000 on, the showtime gets a group of the cluster for itself.
    pub expected_buyers: Option<u64>,
    /// Whether it gets a group for itself, whatever `expectedBuyers` says. At most half of all groups are given away.
    pub own_group: Option<bool>,
    /// With `true` it is only planned, and the body is that of a draft.
    // The gateway looks at it before it chooses the type of the body.

    #[serde(default)]
    pub draft: bool,
}

/// The answer to `POST /showtimes`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MadeShowtime {
    pub showtime_id: String,
    /// The group of the cluster that sells it.
    pub group: u32,
    /// `true` for a draft.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub draft: Option<bool>,
}

impl MadeShowtime {
    pub fn new(id: ShowtimeId, draft: Option<bool>) -> Self {
        Self { showtime_id: id.to_string(), group: id.group().0, draft }
    }
}

/// A showtime that is on sale, or was.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ShowtimeBody {
    pub showtime_id: String,
    pub event_id: String,
    pub venue_id: String,
    pub organisation_id: String,
    /// The version of the venue's layout that it is sold by.
    pub seat_map_version: u32,
    pub starts_at: Time,
    /// By the names of the venue's categories.
    #[schema(value_type = BTreeMap<String, MoneyBody>)]
    pub prices: Prices<MoneyBody>,
    pub sale: SaleBody,
    #[schema(value_type = QueueStates)]
    pub state: &'static str,
    /// How many seats the venue has.
    pub seats: usize,
    /// The group of the cluster that sells it.
    pub group: u32,
    /// Set if it has another start than it had.
    pub moved: Option<MovedBody>,
    /// Set if it was called off.
    pub cancellation: Option<CancellationBody>,
}

/// The body of `POST /showtimes/{id}/group`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OwnGroupInput {
    /// Whether the showtime is to have a group for itself.
    pub own: bool,
}

/// The group of the cluster that sells a showtime.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnGroupBody {
    /// Another than before, if the showtime was moved.
    pub showtime_id: String,
    pub group: u32,
    /// Whether new showtimes go to other groups.
    pub own: bool,
    /// Until when they do: a week after the opening, or until the show begins.
    pub until: Option<Time>,
    /// Other showtimes of the group that have not begun, and drafts.
    pub others: u64,
}
