//! Support: the people of a tour, what happened to their places, and a ballot's entrants.

use super::exclusions::ExclusionNoticeBody;
use crate::ids::{OrderId, ShowtimeId, UserId};
use crate::time::Time;
use crate::words::{PlaceEnding, TicketState, TurnObstacle};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// One place in a round, and what became of it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PlaceRecordBody {
    /// What the buyer's pages and emails show, such as `B-8F3K2-7Q`.
    pub reference: String,
    pub round_id: ShowtimeId,
    pub state: TicketState,
    /// The queue position, starting at 1. `null` before the draw.
    pub place: Option<u64>,
    /// The minute in which the queue reached that position, if it has.
    pub reached_at: Option<Time>,
    /// Whether seats were held in its turn.
    pub chose_seats: bool,
    /// `null` while it waits or has its turn.
    pub ending: Option<PlaceEnding>,
    /// When its turn was given back, oldest first.
    pub restored_at: Vec<Time>,
    /// Why its turn cannot be given back. `null` if it can.
    pub obstacle: Option<TurnObstacle>,
}

/// An account with its former guests, or a guest, and what they have and had in a tour.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ParticipantBody {
    pub user_id: UserId,
    /// The account's confirmed address, or else that of their latest order. `null` without the scope `orders`.
    pub email: Option<String>,
    pub places: Vec<PlaceRecordBody>,
    /// Oldest first.
    pub order_ids: Vec<OrderId>,
    /// The exclusion that bars them, or else the latest that did.
    pub exclusion: Option<ExclusionNoticeBody>,
}

/// People of a tour.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ParticipantList {
    pub items: Vec<ParticipantBody>,
    /// `null` on the last page.
    pub next_cursor: Option<String>,
}

/// The body of `POST /tours/{tour}/restored-turns`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RestoreTurnInput {
    /// The reference of the place.
    pub reference: String,
    /// Why, for the audit log.
    #[schema(min_length = 1, max_length = 200)]
    pub reason: String,
}

/// One entry of a ballot.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BallotEntrantBody {
    pub reference: String,
    pub user_id: UserId,
    /// `null` if the account was closed.
    pub email: Option<String>,
    pub state: TicketState,
    /// The drawn position, starting at 1. `null` before the draw.
    pub place: Option<u64>,
    pub excluded: bool,
}

/// A ballot's entries in the order of their arrival, including withdrawn ones.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BallotEntrantList {
    pub items: Vec<BallotEntrantBody>,
    /// `null` on the last page.
    pub next_cursor: Option<String>,
}
