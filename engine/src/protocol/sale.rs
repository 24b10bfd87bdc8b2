//! Sale settings: queue method, admission rate, hold TTL and purchase limits.

use crate::{Millis, Refusal, Timestamp};
use serde::{Deserialize, Serialize};
use std::fmt;

/// How buyers are admitted to seat selection.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Method {
    /// Buyers who join before the opening get random queue positions; later buyers follow in join order.
    Draw,
    /// First come, first served. If joining begins before the opening, the earliest buyers get random queue positions:
    /// see [`Sale::lots_until`].
    #[default]
    Fifo,
    /// No queue: any buyer may hold seats without a queue ticket.
    Passthrough,
    /// Nobody gets in.
    Reject,
}

impl fmt::Display for Method {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Draw => "draw",
            Self::Fifo => "fifo",
            Self::Passthrough => "passthrough",
            Self::Reject => "reject",
        })
    }
}

/// The admission rate and the limit on concurrently admitted buyers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Admission {
    /// Buyers called per minute, 1 to 60,000,000. Default 600. In any interval of t ms fewer than
    /// `rate_per_minute * t / 60,000 + b + 1` are called, where b is a burst of one second's worth,
    /// `max(1, rate_per_minute / 60)`.
    pub rate_per_minute: u32,
    /// The maximum number of buyers called or shopping at once, 1 to 10,000,000. Default 500.
    pub active_max: u32,
    /// How long a called buyer has to claim, 1 s to 24 h. Default 120 s.
    pub claim_ttl: Millis,
    /// How long a buyer shops after claiming, 1 s to 24 h. Default 600 s.
    pub session_ttl: Millis,
}

/// The randomness beacon round for the draw, chosen before its value is published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeaconPlan {
    /// The beacon source, at most 200 bytes: `drand:` followed by a chain hash, or any human-readable text.
    pub source: String,
    /// The round of that source.
    pub round: u64,
}

/// The settings of a sale. Mirrors `sale` of the HTTP contract.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sale {
    /// How buyers are admitted. Default FIFO. Fixed once the queue has opened.
    pub method: Method,
    /// When buyers can start joining. With `None`, a draw accepts buyers immediately and any other queue at its
    /// opening. Cannot change once the time has passed.
    pub prequeue_at: Option<Timestamp>,
    /// When the queue opens, or `None` to open it manually. Cannot change once the time has passed.
    pub opens_at: Option<Timestamp>,
    /// When the sale closes, or `None` to close it manually.
    pub closes_at: Option<Timestamp>,
    /// The admission rate and concurrency limit.
    pub admission: Admission,
    /// How long a hold lives, 1 s to 24 h. Default 300 s.
    pub hold_ttl: Millis,
    /// The maximum lifetime of a hold including extensions, from `hold_ttl` to 24 h. Default 900 s. Set it to eleven
    /// times `hold_ttl` to allow the ten extensions that WCAG 2.2.1 requires.
    pub hold_total_max: Millis,
    /// How long an order waits for its payment, 1 s to 7 days. Default 600 s.
    pub payment_ttl: Millis,
    /// Maximum seats and standing places per hold, 1 to 100. Default 6.
    pub seats_per_hold_max: u32,
    /// Maximum seats and standing places, held or sold, per buyer in this showtime, 1 to 10,000. Default 6.
    pub seats_per_buyer_max: u32,
    /// Refuse hand-picked seats that would leave a single free seat between others. A seat counts as free if this buyer
    /// could hold it, through the channel that the command names. Default false.
    pub prevent_orphans: bool,
    /// Offer freed seats to a waitlist. Default false.
    pub waitlist: bool,
    /// The randomness beacon for the draw, published after `opens_at`. A beacon requires `opens_at`, which then cannot
    /// change once a buyer has joined. The entrants are fixed at `opens_at`, and the queue opens once the randomness is
    /// known. Default none.
    pub beacon: Option<BeaconPlan>,
}

impl Default for Admission {
    fn default() -> Self {
        Self {
            rate_per_minute: 600,
            active_max: 500,
            claim_ttl: Millis::from_secs(120),
            session_ttl: Millis::from_secs(600),
        }
    }
}

impl Default for Sale {
    fn default() -> Self {
        Self {
            method: Method::Fifo,
            prequeue_at: None,
            opens_at: None,
            closes_at: None,
            admission: Admission::default(),
            hold_ttl: Millis::from_secs(300),
            hold_total_max: Millis::from_secs(900),
            payment_ttl: Millis::from_secs(600),
            seats_per_hold_max: 6,
            seats_per_buyer_max: 6,
            prevent_orphans: false,
            waitlist: false,
            beacon: None,
        }
    }
}

/// The length of a FIFO queue's initial lottery window. Buyers who join within it get random positions.
pub(crate) const LOTTERY_WINDOW: Millis = Millis(60_000);

const SECOND: u64 = 1_000;
const DAY: u64 = 24 * 60 * 60 * SECOND;

/// The upper bound on seats and standing places per hold, in any sale.
pub const SEATS_PER_HOLD_MAX: u32 = 100;

impl Sale {
    /// Checks the settings against their documented bounds. The refusal names the first invalid field.
    pub fn validate(&self) -> Result<(), Refusal> {
        self.validate_each()?;
        self.validate_together()
    }

    /// The end of the window in which buyers joining a FIFO queue get random positions (from level 3).
    ///
    /// The window ends a minute after joining begins, or at the opening if that is sooner. Later buyers follow in join
    /// order. Returns `None` if joining begins at the opening, and for a draw, which randomises all buyers who join
    /// before the opening.
    pub fn lots_until(&self) -> Option<Timestamp> {
        if self.method != Method::Fifo {
            return None;
        }
        let joins_at = self.prequeue_at?;
        let until = self.opens_at.map_or(joins_at + LOTTERY_WINDOW, |opens_at| opens_at.min(joins_at + LOTTERY_WINDOW));
        (until > joins_at).then_some(until)
    }

    /// Checks the bounds that do not depend on other settings.
    fn validate_each(&self) -> Result<(), Refusal> {
        let bounds = [
            ("admission.ratePerMinute", u64::from(self.admission.rate_per_minute), 1, 60_000_000),
            ("admission.maxActive", u64::from(self.admission.active_max), 1, 10_000_000),
            ("admission.claimSeconds", self.admission.claim_ttl.0, SECOND, DAY),
            ("admission.sessionSeconds", self.admission.session_ttl.0, SECOND, DAY),
            ("holdSeconds", self.hold_ttl.0, SECOND, DAY),
            ("holdTotalSeconds", self.hold_total_max.0, SECOND, DAY),
            ("paymentSeconds", self.payment_ttl.0, SECOND, 7 * DAY),
            ("maxSeatsPerHold", u64::from(self.seats_per_hold_max), 1, u64::from(SEATS_PER_HOLD_MAX)),
            ("maxSeatsPerBuyer", u64::from(self.seats_per_buyer_max), 1, 10_000),
        ];
        bounds.into_iter().try_for_each(check_bounds)?;
        if self.beacon.as_ref().is_some_and(|beacon| beacon.source.is_empty() || beacon.source.len() > 200) {
            return Err(Refusal::out_of_bounds("beacon.source", "must have 1 to 200 bytes"));
        }
        Ok(())
    }

    /// Refuses settings that contradict each other.
    fn validate_together(&self) -> Result<(), Refusal> {
        check_bounds(("holdTotalSeconds", self.hold_total_max.0, self.hold_ttl.0, DAY))?;
        let mut last = None;
        for (field, at) in [("prequeueAt", self.prequeue_at), ("opensAt", self.opens_at), ("closesAt", self.closes_at)]
        {
            if at.is_some() && at < last {
                return Err(Refusal::out_of_bounds(field, "prequeueAt, opensAt and closesAt must follow each other"));
            }
            last = last.max(at);
        }
        if self.method == Method::Draw && self.beacon.is_some() && self.opens_at.is_none() {
            // `opens_at` lets anyone verify that the entrants were fixed before the beacon round.
            return Err(Refusal::out_of_bounds("beacon", "a draw with planned randomness needs opensAt"));
        }
        Ok(())
    }
}

/// A change to some of the settings. Fields that are `None` stay unchanged, and `Some(None)` clears a setting.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SalePatch {
    /// See [`Sale::method`].
    pub method: Option<Method>,
    /// See [`Sale::prequeue_at`].
    pub prequeue_at: Option<Option<Timestamp>>,
    /// See [`Sale::opens_at`].
    pub opens_at: Option<Option<Timestamp>>,
    /// See [`Sale::closes_at`].
    pub closes_at: Option<Option<Timestamp>>,
    /// See [`Admission::rate_per_minute`].
    pub rate_per_minute: Option<u32>,
    /// See [`Admission::active_max`].
    pub active_max: Option<u32>,
    /// See [`Admission::claim_ttl`].
    pub claim_ttl: Option<Millis>,
    /// See [`Admission::session_ttl`].
    pub session_ttl: Option<Millis>,
    /// See [`Sale::hold_ttl`].
    pub hold_ttl: Option<Millis>,
    /// See [`Sale::hold_total_max`].
    pub hold_total_max: Option<Millis>,
    /// See [`Sale::payment_ttl`].
    pub payment_ttl: Option<Millis>,
    /// See [`Sale::seats_per_hold_max`].
    pub seats_per_hold_max: Option<u32>,
    /// See [`Sale::seats_per_buyer_max`].
    pub seats_per_buyer_max: Option<u32>,
    /// See [`Sale::prevent_orphans`].
    pub prevent_orphans: Option<bool>,
    /// See [`Sale::waitlist`].
    pub waitlist: Option<bool>,
    /// See [`Sale::beacon`].
    pub beacon: Option<Option<BeaconPlan>>,
}

/// Refuses a value outside its bounds.
fn check_bounds((field, value, min, max): (&str, u64, u64, u64)) -> Result<(), Refusal> {
    if (min..=max).contains(&value) {
        Ok(())
    } else {
        Err(Refusal::out_of_bounds(field, format!("{value} is not between {min} and {max}")))
    }
}

impl SalePatch {
    /// Checks the bounds that do not depend on other settings.
    pub fn validate(&self) -> Result<(), Refusal> {
        self.apply(&Sale::default()).validate_each()
    }

    /// The settings after this change; not yet validated.
    pub fn apply(&self, sale: &Sale) -> Sale {
        let admission = &sale.admission;
        Sale {
            method: self.method.unwrap_or(sale.method),
            prequeue_at: self.prequeue_at.unwrap_or(sale.prequeue_at),
            opens_at: self.opens_at.unwrap_or(sale.opens_at),
            closes_at: self.closes_at.unwrap_or(sale.closes_at),
            admission: Admission {
                rate_per_minute: self.rate_per_minute.unwrap_or(admission.rate_per_minute),
                active_max: self.active_max.unwrap_or(admission.active_max),
                claim_ttl: self.claim_ttl.unwrap_or(admission.claim_ttl),
                session_ttl: self.session_ttl.unwrap_or(admission.session_ttl),
            },
            hold_ttl: self.hold_ttl.unwrap_or(sale.hold_ttl),
            hold_total_max: self.hold_total_max.unwrap_or(sale.hold_total_max),
            payment_ttl: self.payment_ttl.unwrap_or(sale.payment_ttl),
            seats_per_hold_max: self.seats_per_hold_max.unwrap_or(sale.seats_per_hold_max),
            seats_per_buyer_max: self.seats_per_buyer_max.unwrap_or(sale.seats_per_buyer_max),
            prevent_orphans: self.prevent_orphans.unwrap_or(sale.prevent_orphans),
            waitlist: self.waitlist.unwrap_or(sale.waitlist),
            beacon: self.beacon.clone().unwrap_or_else(|| sale.beacon.clone()),
        }
    }
}
