//! Tours: dates that share their queues and a limit.

use super::pass_terms::PassTermsBody;
use super::sale::SaleInput;
use super::teams::{EntryBody, EntryInput};
use crate::money::MoneyBody;
use crate::serde_helpers::clearable;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{BallotStatus, DateStatus, RoundStatus, TourDate, TourListing, TourStatus};

/// The body of `POST /tours`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TourInput {
    /// The event of all dates.
    pub event_id: String,
    /// The most seats that one person can hold and buy on all dates together. Each date's own limit applies as well.
    #[schema(minimum = 1, maximum = 10000)]
    pub max_seats_per_buyer: Option<u32>,
    /// Whether that limit also applies to each email address. New dates take over this choice. Default `true`.
    #[serde(default, deserialize_with = "crate::serde_helpers::some")]
    #[schema(nullable = false)]
    pub limit_by_address: Option<bool>,
    #[schema(min_items = 1, max_items = 20)]
    pub rounds: Vec<TourRoundInput>,
    /// At 10,000 or more, the tour gets a dedicated Raft group if one is available.
    pub expected_buyers: Option<u64>,
    /// Whether the tour gets a dedicated Raft group, overriding `expectedBuyers`.
    pub own_group: Option<bool>,
}

/// The body of `PATCH /tours/{tour}`. Omitted fields are unchanged.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TourLimitInput {
    /// `null` removes the limit.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<u32>, minimum = 1, maximum = 10000)]
    pub max_seats_per_buyer: Option<Option<u32>>,
    pub limit_by_address: Option<bool>,
}

/// A new round.
#[derive(Deserialize, ToSchema)]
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
    pub entry: Option<EntryInput>,
    /// Makes the round a ballot, which needs a tour with a limit. `entry` then defaults to confirmed addresses, and
    /// `sale.beacon` to drand.
    pub ballot: Option<BallotInput>,
}

/// The settings of a ballot.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BallotInput {
    /// How long a winner has to choose a date and seats. A new ballot defaults to 48 hours.
    #[schema(minimum = 1, maximum = 604800)]
    pub turn_seconds: Option<u32>,
}

/// A ballot's settings and progress.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BallotBody {
    turn_seconds: u64,
    /// Once the ballot is drawn, this includes entries that were withdrawn.
    entries: u64,
    /// The winners who were called.
    invited: u64,
    /// Their invitations that wait for the mail server. These turns do not expire.
    unsent: u64,
    /// The invitations that were refused for good, or for which staff stopped waiting.
    undeliverable: u64,
    /// The orders that winners have paid.
    purchases: u64,
}

impl BallotBody {
    pub const fn new(ballot: BallotStatus, entries: u64) -> Self {
        let BallotStatus { turn, invited, unsent, undeliverable, purchases, .. } = ballot;
        Self { turn_seconds: turn.0 / 1_000, entries, invited, unsent, undeliverable, purchases }
    }
}

/// The body of `PATCH /tours/{tour}/rounds/{showtime}`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TourRoundNameInput {
    #[schema(max_length = 60)]
    pub name: String,
}

/// A tour with its rounds, and the dates that are on sale.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TourBody {
    tour_id: String,
    event_id: String,
    /// The limit for all dates together, or `null`.
    max_seats_per_buyer: Option<u32>,
    limit_by_address: bool,
    /// The round on which the queue routes of the dates act: the one that calls buyers, or else the next.
    current_round_id: String,
    /// In the order of their creation.
    rounds: Vec<TourRoundBody>,
    /// Earliest first.
    dates: Vec<TourDateBody>,
}

/// One queue of a tour.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TourRoundBody {
    /// It stands for `{showtime}` in the routes for queues, entry rules, codes and sale settings.
    round_id: String,
    name: String,
    /// `scheduled`, `prequeue`, `open`, `paused` or `closed`.
    state: &'static str,
    entry: EntryBody,
    /// `null` once the round has closed, like `opensAt`.
    prequeue_at: Option<Time>,
    opens_at: Option<Time>,
    /// For a ballot, how long a winner has to choose. Otherwise `null`.
    ballot_turn_seconds: Option<u64>,
}

/// A date of a tour, and what it has left.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
struct TourDateBody {
    showtime_id: String,
    starts_at: Time,
    time_zone: Option<String>,
    venue: String,
    city: String,
    available: u32,
    /// Held places may become available again.
    held: u32,
    min_price: Option<MoneyBody>,
    max_price: Option<MoneyBody>,
    waitlist: bool,
    /// Present if transfers are limited, codes are withheld or the door checks names.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pass_terms: Option<PassTermsBody>,
}

/// The tours of an event, oldest first.
#[derive(Debug, Serialize, ToSchema)]
pub struct TourList {
    items: Vec<TourBody>,
}

impl FromIterator<TourBody> for TourList {
    fn from_iter<I: IntoIterator<Item = TourBody>>(items: I) -> Self {
        Self { items: items.into_iter().collect() }
    }
}

/// The dates that are on sale, earliest first, each with what the directory and the shard know about it.
pub fn dates_on_sale<'a>(
    tour: &'a TourStatus,
    listing: &'a TourListing,
) -> impl Iterator<Item = (&'a TourDate, &'a DateStatus)> {
    listing.dates.iter().filter_map(|date| {
        let index = tour.dates.binary_search_by_key(&date.showtime, |it| it.showtime).ok()?;
        Some((date, &tour.dates[index]))
    })
}

impl TourBody {
    pub fn new(tour: &TourStatus, listing: &TourListing) -> Self {
        Self {
            tour_id: tour.tour.to_string(),
            event_id: listing.event.to_string(),
            max_seats_per_buyer: tour.limit.seats_max,
            limit_by_address: tour.limit.counts_addresses,
            current_round_id: tour.current_round.to_string(),
            rounds: tour.rounds.iter().map(TourRoundBody::from).collect(),
            dates: dates_on_sale(tour, listing).map(|(date, status)| TourDateBody::new(date, status)).collect(),
        }
    }
}

impl From<&RoundStatus> for TourRoundBody {
    fn from(round: &RoundStatus) -> Self {
        Self {
            round_id: round.round.to_string(),
            name: round.name.clone(),
            state: round.state.as_str(),
            entry: round.gate.clone().into(),
            prequeue_at: round.prequeue_at.map(Time),
            opens_at: round.opens_at.map(Time),
            ballot_turn_seconds: round.ballot.map(|ballot| ballot.turn.0 / 1_000),
        }
    }
}

impl TourDateBody {
    fn new(date: &TourDate, status: &DateStatus) -> Self {
        Self {
            showtime_id: date.showtime.to_string(),
            starts_at: Time(date.starts_at),
            time_zone: date.venue.time_zone.clone(),
            venue: date.venue.name.clone(),
            city: date.venue.city.clone(),
            available: status.available,
            held: status.held,
            min_price: status.prices.map(|[low, _]| low.into()),
            max_price: status.prices.map(|[_, high]| high.into()),
            waitlist: status.has_waitlist,
            pass_terms: PassTermsBody::if_restrictive(status.pass_rules),
        }
    }
}
