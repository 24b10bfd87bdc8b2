//! Tours: dates that share their queues and a limit.

use super::pass_terms::PassTermsBody;
use super::sale::SaleInput;
use super::teams::{EntryBody, EntryInput};
use crate::ids::{EventId, ShowtimeId, TourId};
use crate::money::MoneyBody;
use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use crate::words::QueueState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /tours`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TourInput {
    /// The event of all dates.
    pub event_id: EventId,
    /// The most seats that one person can hold and buy on all dates together. A date can have a lower limit of its own.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 10000)]
    pub max_seats_per_buyer: Option<u32>,
    /// Whether that limit also applies to each email address. New dates take over this choice. Default `true`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub limit_by_address: Option<bool>,
    #[schema(min_items = 1, max_items = 20)]
    pub rounds: Vec<TourRoundInput>,
    /// At 10,000 or more, the tour gets a dedicated Raft group if one is available.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_buyers: Option<u64>,
    /// Whether the tour gets a dedicated Raft group, overriding `expectedBuyers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_group: Option<bool>,
    /// Whether the tour stores keyed hashes of its buyers' networks, mail domains and cards, so that staff can find touts.
    /// Tell buyers before they join. Default `false`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub review: Option<bool>,
}

/// The body of `PATCH /tours/{tour}`. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TourLimitInput {
    /// `null` removes the limit. Raising it also raises each date's limit, unless that was lower or the tour was created
    /// before release 0.7.0.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, minimum = 1, maximum = 10000)]
    pub max_seats_per_buyer: Option<Option<u32>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit_by_address: Option<bool>,
    /// Switching it off stops collecting, and stops checking cards. What was collected stays until its retention ends.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub review: Option<bool>,
}

/// A new round.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TourRoundInput {
    /// The name that buyers see.
    #[serde(default)]
    #[schema(max_length = 60)]
    pub name: String,
    /// Only `method`, which defaults to `draw`, `prequeueAt`, `opensAt`, `closesAt`, `admission` and `beacon`.
    #[serde(default)]
    pub sale: SaleInput,
    /// Who may join. By default, anybody may.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entry: Option<EntryInput>,
    /// Makes the round a ballot, which needs a tour with a limit. `entry` then defaults to confirmed addresses, and
    /// `sale.beacon` to drand.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballot: Option<BallotInput>,
    /// The most that the round may sell. By default, it may sell every seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cap: Option<RoundCapBody>,
}

/// The most that a round's buyers may hold and buy together. The other seats are left for later rounds. Refunds make room
/// again, and lowering a cap takes nothing away.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum RoundCapBody {
    /// A number of tickets on all dates together, from 1 to 100,000,000.
    Tickets(u32),
    /// A percentage of each date's unblocked places, from 1 to 100.
    Percent(u8),
}

/// The settings of a ballot.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BallotInput {
    /// How long a winner has to choose a date and seats. A new ballot defaults to 48 hours.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 604800)]
    pub turn_seconds: Option<u32>,
}

/// The entrants who get a message: all who have not withdrawn, those not invited so far, or those with a valid invitation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum EntrantGroupName {
    Everybody,
    Waiting,
    Invited,
}

/// The body of `POST /tours/{tour}/rounds/{showtime}/ballot/messages`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EntrantMessageInput {
    pub to: EntrantGroupName,
    /// The subject, up to 150 characters.
    #[schema(min_length = 1)]
    pub subject: String,
    /// The text, up to 5,000 characters. An empty line starts a new paragraph. `{show}` and `{house}` are filled in.
    #[schema(min_length = 1)]
    pub text: String,
}

/// A ballot's settings and progress.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BallotBody {
    pub turn_seconds: u64,
    /// The people who have entered, without those who withdrew before they were invited.
    pub entries: u64,
    /// The winners who were called.
    pub invited: u64,
    /// Their invitations that wait for the mail server. These turns do not expire.
    pub unsent: u64,
    /// The invitations that were refused for good, or for which staff stopped waiting.
    pub undeliverable: u64,
    /// The orders that winners have paid.
    pub purchases: u64,
}

/// The body of `PATCH /tours/{tour}/rounds/{showtime}`. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TourRoundNameInput {
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, max_length = 60)]
    pub name: Option<String>,
    /// `null` removes the cap.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<RoundCapBody>)]
    pub cap: Option<Option<RoundCapBody>>,
}

/// A tour with its rounds, and the dates that are on sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TourBody {
    pub tour_id: TourId,
    pub event_id: EventId,
    /// The limit for all dates together, or `null`.
    pub max_seats_per_buyer: Option<u32>,
    pub limit_by_address: bool,
    /// Whether joining and paying store keyed hashes of the buyer's network, mail domain and card, to find touts.
    #[serde(default)]
    pub review: bool,
    /// The round on which the queue routes of the dates act: the one that calls buyers, or else the next.
    pub current_round_id: ShowtimeId,
    /// In the order of their creation.
    pub rounds: Vec<TourRoundBody>,
    /// Earliest first.
    pub dates: Vec<TourDateBody>,
}

/// One queue of a tour.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TourRoundBody {
    /// It stands for `{showtime}` in the routes for queues, entry rules, codes and sale settings.
    pub round_id: ShowtimeId,
    pub name: String,
    /// `scheduled`, `prequeue`, `open`, `paused` or `closed`.
    #[schema(value_type = String)]
    pub state: QueueState,
    pub entry: EntryBody,
    /// `null` once the round has closed, like `opensAt`.
    pub prequeue_at: Option<Time>,
    pub opens_at: Option<Time>,
    /// For a ballot, how long a winner has to choose. Otherwise `null`.
    pub ballot_turn_seconds: Option<u64>,
    /// `null` if the round may sell every seat.
    pub cap: Option<RoundCapBody>,
    /// The places that the round's buyers hold or have bought, which count against its cap.
    #[serde(default)]
    pub taken: u64,
}

/// A date of a tour, and what it has left.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TourDateBody {
    pub showtime_id: ShowtimeId,
    pub starts_at: Time,
    pub time_zone: Option<String>,
    pub venue: String,
    pub city: String,
    pub available: u32,
    /// Held places may become available again.
    pub held: u32,
    /// Why the round has no available places on this date. `null` if it has some.
    pub shortage: Option<crate::words::Shortage>,
    pub min_price: Option<MoneyBody>,
    pub max_price: Option<MoneyBody>,
    pub waitlist: bool,
    /// Present if transfers are limited, codes are withheld or the door checks names.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub pass_terms: Option<PassTermsBody>,
}

/// The tours of an event, oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TourList {
    pub items: Vec<TourBody>,
}
