//! Liveness checkers. Faults excuse delays, so time limits count from when the cluster became healthy.

mod deadlines;
mod fresh;
mod refunds;

use super::{Observation, Violation};
use crate::clock::EPOCH;
use crate::options::Options;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_engine::{GroupId, Timestamp};

/// Start times of the current healthy periods, derived from the injected faults.
#[derive(Debug, Clone, Default)]
pub(crate) struct Health {
    /// Groups with a single fault-free leader and a fault-free quorum.
    pub(crate) led_since: BTreeMap<GroupId, Duration>,
    /// Groups whose leader has begun a leadership transfer in its current term.
    pub(crate) transferring: BTreeSet<GroupId>,
    /// Since when every group has had a healthy leader, with all machines up and no active fault.
    pub(crate) calm_since: Option<Duration>,
    /// Whether the payment provider responds immediately and loses no messages.
    pub(crate) is_provider_well: bool,
}

/// The liveness checkers.
pub(crate) struct Timely {
    /// The maximum duration of an election.
    election: Duration,
    fresh: fresh::Fresh,
    pub(crate) refunds: refunds::Refunds,
}

impl Timely {
    pub(crate) fn new(options: &Options) -> Self {
        Self {
            election: 2 * options.election.1,
            fresh: fresh::Fresh::new(&options.web.gateway),
            refunds: refunds::Refunds::default(),
        }
    }

    /// Checks the world after a step. `due` holds each group's next deadline, according to the log replay.
    pub(crate) fn observe(
        &mut self,
        observation: &Observation,
        health: &Health,
        due: &BTreeMap<GroupId, Timestamp>,
    ) -> Result<(), Violation> {
        let by = |checker| move |what| Violation { checker, what };
        deadlines::check(observation.at, self.election, health, due).map_err(by("deadlines"))?;
        self.fresh.observe(observation, health).map_err(by("fresh"))?;
        self.refunds.observe(observation, health).map_err(by("refunds"))
    }
}

/// Converts a timestamp to simulated time, assuming no clock skew.
pub(crate) fn time_of(stamp: Timestamp) -> Duration {
    Duration::from_millis(stamp.0).saturating_sub(EPOCH)
}
