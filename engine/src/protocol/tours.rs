//! Tours: dates of one event that share a shard, their queues and a limit. All commands need level 6.
//!
//! A *round* is a showtime without seats, which has a queue, a draw and a gate. The dates have the seats. Commands and
//! queries about a date's queue or gate act on the *current* round: the one that calls buyers, or else the next.
//! `docs/engine/tours.md` has the rules.

use crate::{
    EventId, Gate, Money, OrganisationId, QueueState, Refusal, Sale, SalePatch, ScheduleOverlapping, ShowtimeId,
    ShowtimeState, Timestamp, TourId, VenueDetails,
};
use serde::{Deserialize, Serialize};

/// The maximum number of dates of a tour, without replaced and archived ones.
pub(crate) const TOUR_DATES_MAX: usize = 100;
/// The maximum number of rounds of a tour, without removed ones.
pub const TOUR_ROUNDS_MAX: usize = 20;
/// How the reason begins when a round would open together with another. The other's name and id follow.
pub const ROUND_CLASH_REASON: &str = "another round opens at the same time";
/// The reason for refusing a round that would open too late to sell anything.
pub const ROUND_TOO_LATE_REASON: &str = "the round must open before the tour's last date starts";

/// How many places one person may hold and buy on all dates together. Each date's own limits apply as well.
///
/// In a tour that was created at level 7 or later, raising it also raises each date's limit, unless that was lower.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TourLimit {
    /// The limit, 1 to 10,000. `None` if there is none.
    pub seats_max: Option<u32>,
    /// Whether it also applies to each email address.
    pub counts_addresses: bool,
}

impl TourLimit {
    /// Refuses to hold a ballot without a limit, because it could not set seats aside for each winner.
    pub fn require_for_ballot(&self) -> Result<u32, Refusal> {
        self.seats_max.ok_or_else(|| Refusal::out_of_bounds("maxSeatsPerBuyer", "a ballot needs a ticket limit"))
    }

    /// Checks the limit against its bounds.
    pub fn validate(&self) -> Result<(), Refusal> {
        SalePatch { seats_per_buyer_max: self.seats_max, ..SalePatch::default() }.validate()
    }
}

/// The settings of a new round.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewRound {
    /// The name that buyers see, at most [`PHASE_NAME_LEN_MAX`](crate::PHASE_NAME_LEN_MAX) characters. It may be empty.
    pub name: String,
    /// The method, times, pace and beacon. The method must be a draw or FIFO.
    pub sale: Sale,
    /// Who may join.
    pub gate: Gate,
    /// See [`CreateShowtime::draw_secret`](crate::CreateShowtime::draw_secret). A retry may carry another secret.
    pub draw_secret: [u8; 32],
    /// For a ballot, how long a turn lasts. A ballot is a draw for confirmed addresses, in a tour with a limit.
    pub ballot_turn: Option<crate::Millis>,
}

impl NewRound {
    /// Creates the settings.
    pub const fn new(name: String, sale: Sale, gate: Gate, draw_secret: [u8; 32]) -> Self {
        Self { name, sale, gate, draw_secret, ballot_turn: None }
    }

    /// Checks the settings against their bounds.
    pub fn validate(&self) -> Result<(), Refusal> {
        check_round_name(&self.name)?;
        if let crate::SaleAudience::Provider(name) = &self.gate.admits {
            super::validation::check_text("provider", name, 1, 40)?;
        }
        if let Some(turn) = self.ballot_turn {
            super::ballots::check_ballot_turn(turn)?;
            check_ballot_method(&self.sale)?;
            check_ballot_gate(&self.gate)?;
        }
        self.sale.validate_for_round()
    }
}

/// Refuses the rounds of a new tour if two open together, because one would end at once.
pub fn check_openings(rounds: &[NewRound]) -> Result<(), Refusal> {
    for (index, round) in rounds.iter().enumerate().filter(|(_, round)| round.sale.opens_at.is_some()) {
        if let Some(earlier) = rounds[..index].iter().position(|it| it.sale.opens_at == round.sale.opens_at) {
            return Err(round_clash(&rounds[earlier].name, format_args!("number {} in the list", earlier + 1)));
        }
    }
    Ok(())
}

pub(crate) fn round_clash(name: &str, id: impl std::fmt::Display) -> Refusal {
    let other = if name.is_empty() { id.to_string() } else { format!("\"{name}\", {id}") };
    Refusal::out_of_bounds("opensAt", format!("{ROUND_CLASH_REASON}: {other}"))
}

pub(crate) fn check_ballot_method(sale: &Sale) -> Result<(), Refusal> {
    if sale.method == crate::Method::Draw {
        Ok(())
    } else {
        Err(Refusal::out_of_bounds("method", "a ballot is a draw"))
    }
}

pub(crate) fn check_ballot_gate(gate: &Gate) -> Result<(), Refusal> {
    if gate.admits == crate::SaleAudience::Confirmed {
        return Ok(());
    }
    Err(Refusal::out_of_bounds("admits", "a ballot needs a confirmed email address, to which it sends the invitation"))
}

pub(crate) fn check_round_name(name: &str) -> Result<(), Refusal> {
    let max = crate::PHASE_NAME_LEN_MAX;
    if name.chars().count() > max || name.contains(char::is_control) {
        return Err(Refusal::out_of_bounds("name", format!("must be one line of at most {max} characters")));
    }
    Ok(())
}

/// Creates or changes a tour in its shard. A tour that does not exist is refused with `NoSuchShowtime`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeTour {
    /// The id that the directory has assigned, or that of a rehearsal.
    pub tour: TourId,
    /// The change.
    pub change: TourChange,
}

/// A change to a tour.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::large_enum_variant, reason = "the whole command is boxed")]
pub enum TourChange {
    /// Creates the tour with its first rounds, unless it exists. A rehearsal has one round, which is temporary.
    Create(OrganisationId, TourLimit, Vec<NewRound>),
    /// Adds a round, and returns [`Outcome::ShowtimeCreated`](crate::Outcome::ShowtimeCreated).
    AddRound(NewRound),
    /// Replaces the limit. Buyers who are above a lowered limit keep their places.
    SetLimit(TourLimit),
    /// Renames a round.
    RenameRound(ShowtimeId, String),
    /// Changes how long the later turns of a ballot last.
    SetBallotTurn(ShowtimeId, crate::Millis),
    /// Reports that a relay is done with a winner's invitation. Idempotent.
    NoteInvitation(crate::TicketId, crate::InvitationResult),
    /// Counts all of a ballot's unsent invitations as undeliverable, so that their turns can expire.
    StopWaiting(ShowtimeId),
    /// Sets or removes a round's cap. Buyers keep the places that are above a lowered cap. Needs level 7.
    SetCap(crate::QueueId, Option<crate::RoundCap>),
    /// Emails a ballot's entrants, at most [`MESSAGES_MAX`](crate::MESSAGES_MAX) times. Requires level 7.
    WriteToEntrants(crate::QueueId, crate::EntrantMessage),
    /// Removes a round that nobody has joined, unless it is the only one. Otherwise it is refused with `InUse`.
    /// Its id is never used again, and its queue stays closed. Needs level 7.
    RemoveRound(crate::QueueId),
    /// Like [`Self::Create`], for rounds with caps. Needs level 7.
    CreateCapped(OrganisationId, TourLimit, Vec<CappedRound>),
    /// Like [`Self::AddRound`], so that a round that opens at once is never without its cap. Needs level 7.
    AddCappedRound(CappedRound),
    /// Starts or stops collecting [signals](crate::Signals) and cards. Those that were collected stay. Needs level 7.
    SetReview(bool),
    /// Stores an exclusion, which the shard then carries out in steps. Returns
    /// [`Outcome::ExclusionBegun`](crate::Outcome::ExclusionBegun). Needs level 7.
    Exclude(crate::NewExclusion),
    /// Stops an exclusion, and readmits all its people in steps. Idempotent. Needs level 7.
    UndoExclusion(crate::ExclusionNumber),
    /// Lifts the bars on one person of an exclusion, and gives them their places or turns back. Idempotent. Needs level 7.
    Readmit(crate::ExclusionNumber, crate::UserId),
    /// Also bars the [inbox](crate::AddressKey::of_inbox) of a barred person's account, which another shard stores. A relay
    /// sends it. It does nothing if the person is not barred. Needs level 7.
    BarAddress(crate::UserId, crate::AddressKey),
    /// Gives an ended place back. If the queue has passed its position, it is called before everybody who waits further
    /// behind. Needs level 7.
    RestoreTurn(crate::TicketId),
}

impl TourChange {
    pub(crate) const fn needs_level_7(&self) -> bool {
        matches!(
            self,
            Self::SetCap(..)
                | Self::WriteToEntrants(..)
                | Self::RemoveRound(_)
                | Self::CreateCapped(..)
                | Self::AddCappedRound(_)
                | Self::SetReview(_)
                | Self::Exclude(_)
                | Self::UndoExclusion(_)
                | Self::Readmit(..)
                | Self::BarAddress(..)
                | Self::RestoreTurn(_)
        )
    }

    /// Creates a tour, with the older command if that can express it.
    pub fn create(organisation: OrganisationId, limit: TourLimit, rounds: Vec<CappedRound>) -> Self {
        if rounds.iter().any(|it| it.cap.is_some()) {
            return Self::CreateCapped(organisation, limit, rounds);
        }
        Self::Create(organisation, limit, rounds.into_iter().map(|it| it.round).collect())
    }

    /// Adds a round, with the older command if that can express it.
    pub fn add_round(new: CappedRound) -> Self {
        if new.cap.is_some() { Self::AddCappedRound(new) } else { Self::AddRound(new.round) }
    }
}

/// A new round and its cap.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CappedRound {
    /// The round.
    pub round: NewRound,
    /// The most that it may sell. `None` if it may sell every seat.
    pub cap: Option<crate::RoundCap>,
}

impl CappedRound {
    pub(crate) fn check_cap(&self) -> Result<(), Refusal> {
        self.cap.as_ref().map_or(Ok(()), crate::RoundCap::validate)
    }
}

/// Assigns the id and the group of a tour without dates. Returns [`Outcome::TourCreated`](crate::Outcome::TourCreated).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateTour {
    /// The event of all its dates.
    pub event: EventId,
    /// Until when the tour gets a dedicated group, if one is available. A retry may carry another time.
    pub dedicated_until: Option<Timestamp>,
}

/// Like [`ScheduleOverlapping`], but the showtimes become dates of a tour, in its group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleInTour {
    /// The tour.
    pub tour: TourTarget,
    /// The scheduling command, by which alone a retry is recognised. Its `is_hot` is ignored.
    pub schedule: ScheduleOverlapping,
}

/// The tour that gets new dates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TourTarget {
    /// A new tour, with its [`CreateTour::dedicated_until`].
    New(Option<Timestamp>),
    /// A tour of the same event.
    Existing(TourId),
}

/// What the directory knows about a tour.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TourListing {
    /// Its id.
    pub tour: TourId,
    /// The owner.
    pub organisation: OrganisationId,
    /// The event.
    pub event: EventId,
    /// The dates, earliest first.
    pub dates: Vec<TourDate>,
}

/// When and where a date of a tour takes place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TourDate {
    /// The date.
    pub showtime: ShowtimeId,
    /// A replaced date is archived.
    pub state: ShowtimeState,
    /// The start time.
    pub starts_at: Timestamp,
    /// The venue.
    pub venue: VenueDetails,
}

/// The part of the [public status](crate::SaleStatus) that a tour's rounds and dates share.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TourStatus {
    /// The tour.
    pub tour: TourId,
    /// Its limit.
    pub limit: TourLimit,
    /// The round that calls buyers, or else the next, or else the last.
    pub current_round: ShowtimeId,
    /// The rounds that were not removed, in the order of their creation.
    pub rounds: Vec<RoundStatus>,
    /// The dates that are on sale, in order of id.
    pub dates: Vec<DateStatus>,
    /// Whether the tour collects [signals](crate::Signals) and cards, which buyers must be told before they join.
    pub has_review: bool,
    /// The number of places that its exclusions have ended. When it changes, a cached place may have ended.
    pub excluded_places: u32,
}

/// One round of a tour.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoundStatus {
    /// The round.
    pub round: ShowtimeId,
    /// Its name, which may be empty.
    pub name: String,
    /// The state of its queue.
    pub state: QueueState,
    /// Whether it has closed for good, while its live turns go on: a later round has opened, or it is a ballot.
    pub is_superseded: bool,
    /// Who may join.
    pub gate: Gate,
    /// When buyers can join. `None` once the round has closed.
    pub prequeue_at: Option<Timestamp>,
    /// When it opens. `None` once it has closed.
    pub opens_at: Option<Timestamp>,
    /// `None` unless the round is a ballot.
    pub ballot: Option<crate::BallotStatus>,
    /// The most that its buyers may hold and buy.
    pub cap: Option<crate::RoundCap>,
    /// The places that its buyers hold or have bought, without those of cancelled dates.
    pub taken: u64,
}

/// What a date of a tour has left.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DateStatus {
    /// The date.
    pub showtime: ShowtimeId,
    /// What the round whose status this is has left on the date. A date's status shows the current round.
    pub supply: crate::Supply,
    /// See [`PriceList::range`](crate::PriceList::range).
    pub prices: Option<[Money; 2]>,
    /// Its own limit per buyer.
    pub seats_per_buyer_max: u32,
    /// Whether it has a waitlist.
    pub has_waitlist: bool,
    /// What buyers may do with its passes.
    pub pass_rules: crate::PassRules,
}

impl Sale {
    pub(crate) fn validate_for_round(&self) -> Result<(), Refusal> {
        self.validate()?;
        if !matches!(self.method, crate::Method::Draw | crate::Method::Fifo) {
            return Err(Refusal::out_of_bounds("method", "a tour needs a queue: draw or fifo"));
        }
        Ok(())
    }

    /// These settings, with the method, opening, pace and beacon of a round.
    pub(crate) fn with_queue_of(&self, round: &Self) -> Self {
        let Self { method, prequeue_at, opens_at, admission, .. } = *round;
        Self { method, prequeue_at, opens_at, admission, beacon: round.beacon.clone(), ..self.clone() }
    }
}

impl SalePatch {
    /// Removes and returns the changes that concern a round.
    pub fn take_queue_part(&mut self) -> Self {
        Self {
            method: self.method.take(),
            prequeue_at: self.prequeue_at.take(),
            opens_at: self.opens_at.take(),
            rate_per_minute: self.rate_per_minute.take(),
            active_max: self.active_max.take(),
            claim_ttl: self.claim_ttl.take(),
            session_ttl: self.session_ttl.take(),
            beacon: self.beacon.take(),
            ..Self::default()
        }
    }
}
