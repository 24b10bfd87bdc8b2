//! The public status as gateways of level 6 read it, for a rolling upgrade. Delete it in the release after level 7.

use crate::{
    CategoryId, Gate, Millis, Money, PassRules, PriceList, PublicStatus, QueueProfile, QueueState, RoundStatus,
    SalePhase, ShowtimeId, ShowtimeView, TierChoices, Timestamp, TourId, TourLimit, TourStatus,
};
use serde::{Deserialize, Serialize};

/// The answer to [`ShardQuery::PublicStatus`](crate::ShardQuery::PublicStatus).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerStatus {
    view: ShowtimeView,
    queue: QueueProfile,
    gate: Gate,
    phase_name: String,
    phases: Vec<SalePhase>,
    prices: PriceList,
    folds_gmail_dots: bool,
    tier_choices: TierChoices,
    ended: Vec<CategoryId>,
    code_owner: Option<ShowtimeId>,
    tour: Option<Tour>,
    pass_rules: PassRules,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Tour {
    id: TourId,
    limit: TourLimit,
    current_round: ShowtimeId,
    rounds: Vec<Round>,
    dates: Vec<Date>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Round {
    id: ShowtimeId,
    name: String,
    state: QueueState,
    is_superseded: bool,
    gate: Gate,
    prequeue_at: Option<Timestamp>,
    opens_at: Option<Timestamp>,
    ballot: Option<Ballot>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Ballot {
    turn: Millis,
    invited: u64,
    unsent: u64,
    undeliverable: u64,
    purchases: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Date {
    showtime: ShowtimeId,
    available: u32,
    held: u32,
    prices: Option<[Money; 2]>,
    has_waitlist: bool,
    pass_rules: PassRules,
}

impl From<PublicStatus> for FormerStatus {
    fn from(PublicStatus { view, sale }: PublicStatus) -> Self {
        Self {
            view,
            queue: sale.queue,
            gate: sale.gate,
            phase_name: sale.phase_name,
            phases: sale.phases,
            prices: sale.prices,
            folds_gmail_dots: sale.folds_gmail_dots,
            tier_choices: sale.tier_choices,
            ended: sale.ended,
            code_owner: sale.code_owner,
            tour: sale.tour.map(|tour| Tour::from(*tour)),
            pass_rules: sale.pass_rules,
        }
    }
}

impl From<TourStatus> for Tour {
    fn from(tour: TourStatus) -> Self {
        let dates = tour.dates.into_iter().map(|date| Date {
            showtime: date.showtime,
            available: u32::try_from(date.supply.open).unwrap_or(u32::MAX),
            held: u32::try_from(date.supply.held).unwrap_or(u32::MAX),
            prices: date.prices,
            has_waitlist: date.has_waitlist,
            pass_rules: date.pass_rules,
        });
        Self {
            id: tour.tour,
            limit: tour.limit,
            current_round: tour.current_round,
            rounds: tour.rounds.into_iter().map(Round::from).collect(),
            dates: dates.collect(),
        }
    }
}

impl From<RoundStatus> for Round {
    fn from(round: RoundStatus) -> Self {
        let ballot = round.ballot.map(|it| Ballot {
            turn: it.turn,
            invited: it.invited,
            unsent: it.unsent,
            undeliverable: it.undeliverable,
            purchases: it.purchases,
        });
        Self {
            id: round.round,
            name: round.name,
            state: round.state,
            is_superseded: round.is_superseded,
            gate: round.gate,
            prequeue_at: round.prequeue_at,
            opens_at: round.opens_at,
            ballot,
        }
    }
}
