//! Drafts: showtimes that are only planned.

use crate::bodies::catalogue::EventInput;
use crate::bodies::sale::{SaleBody, SaleInput};
use crate::serde_helpers::each_once;
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::time::Time;
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{EventDetails, Timestamp};

/// One time, or several of them.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum Times {
    One(Time),
    Several(Vec<Time>),
}

impl Times {
    pub fn into_list(self) -> Vec<Timestamp> {
        match self {
            Self::One(time) => vec![time.0],
            Self::Several(times) => times.into_iter().map(|time| time.0).collect(),
        }
    }
}

/// Any part of a draft.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct DraftInput {
    /// `true` on `POST /showtimes`, or it is put on sale at once.
    #[serde(default)]
    pub draft: bool,
    /// The event of which it is another showtime.
    pub event_id: Option<String>,
    /// A new event. It joins the catalogue when the draft is published.
    pub event: Option<EventInput>,
    pub venue_id: Option<String>,
    /// Several times become one showtime each.
    pub starts_at: Option<Times>,
    /// By the names of the venue's categories.
    #[serde(default, deserialize_with = "prices")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Option<Prices<MoneyInput>>,
    #[serde(default)]
    pub sale: SaleInput,
    /// How many people are expected at the opening. From 10,000 on, the showtime gets a group of the cluster for itself.
    pub expected_buyers: Option<u64>,
    /// Whether it gets a group for itself, whatever `expectedBuyers` says. At most half of all groups are given away.
    pub own_group: Option<bool>,
}

fn prices<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Prices<MoneyInput>>, D::Error> {
    each_once(deserializer).map(Some)
}

/// The body of `POST /showtimes/{id}/publish`, which may be left out.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(default, rename_all = "camelCase", deny_unknown_fields)]
pub struct PublishInput {
    /// Opens the sale at once, if the planned opening has passed since the draft was last changed.
    pub open_now: bool,
    /// Showtimes that take place as well: others of the venue that begin less than an hour before or after. With it, even
    /// empty, all of them have to be named. Without it, only the same event at the same moment is refused.
    #[schema(max_items = 100)]
    pub alongside: Option<Vec<String>>,
    /// Showtimes that this one replaces. Their sales end. What was sold there stays valid, and is not sold again.
    #[schema(max_items = 100)]
    pub replaces: Vec<String>,
}

/// The body of `POST /showtimes/{id}/copy`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CopyInput {
    pub starts_at: Times,
}

/// The answer to `GET /drafts`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DraftList {
    pub items: Vec<DraftBody>,
    pub next_cursor: Option<String>,
}

/// A showtime that is only planned.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DraftBody {
    pub showtime_id: String,
    /// Always `true`.
    pub draft: bool,
    /// The event of which it is another showtime.
    pub event_id: Option<String>,
    /// The new event, where it is none of the catalogue.
    #[schema(value_type = Option<EventDetailsBody>)]
    pub event: Option<EventDetails>,
    pub venue_id: Option<String>,
    pub organisation_id: String,
    /// The first of `dates`.
    pub starts_at: Option<Time>,
    pub dates: Vec<Time>,
    /// By the names of the venue's categories.
    #[schema(value_type = BTreeMap<String, MoneyBody>)]
    pub prices: Prices<MoneyBody>,
    pub sale: SaleBody,
    /// How many seats the venue has.
    pub seats: Option<usize>,
    /// What has to be said before it can be published.
    pub missing: Vec<MissingBody>,
    pub changed_at: Time,
    /// Counts the changes. The same number as in the `ETag`.
    pub version: u64,
    /// How many people are expected at the opening.
    pub expected_buyers: Option<u64>,
    /// Whether it is to get a group for itself. Then its showtime may get another id and group when it is published.
    pub own_group: bool,
    /// The group of the cluster that will sell it.
    pub group: u32,
}

/// What is told about an event.
#[derive(ToSchema)]
#[schema(as = EventDetails)]
// The engine's type in the words of a schema.
pub struct EventDetailsBody {
    pub title: String,
    pub description: String,
    pub category: String,
    pub city: String,
    pub performers: Vec<String>,
}

/// A member that a draft still needs.
#[derive(Debug, Serialize, ToSchema)]
pub struct MissingBody {
    pub field: String,
    pub detail: String,
}
