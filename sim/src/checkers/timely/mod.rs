//! Liveness checkers. Faults excuse delays, so time limits count from when the cluster became healthy.

mod deadlines;
mod fresh;
mod refunds;

use super::{Look, Violation};
use crate::clock::EPOCH;
use crate::options::Options;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{GroupId, Timestamp};

/// Start times of the current healthy periods, derived from the injected faults.
#[derive(Debug, Clone, Default)]
pub(crate) struct Health {
    /// Groups that have one leader, and no fault on it or on a majority of their voters.
    pub(crate) led_since: BTreeMap<GroupId, Duration>,
    /// Since when every group has had a healthy leader, with all machines up and no active fault.
    pub(crate) calm_since: Option<Duration>,
    /// The payment provider answers at once, and loses nothing.
    pub(crate) is_provider_well: bool,
}

/// The checkers of lateness.
pub(crate) struct Timely {
    /// The longest that an election takes.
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

    /// Checks the world after a step. `due` says when the next thing falls due in each group, by a replay of its log.
    pub(crate) fn observe(
        &mut self,
        look: &Look,
        health: &Health,
        due: &BTreeMap<GroupId, Timestamp>,
    ) -> Result<(), Violation> {
        let by = |checker| move |what| Violation { checker, what };
        deadlines::check(look.at, self.election, health, due).map_err(by("deadlines"))?;
        self.fresh.observe(look, health).map_err(by("fresh"))?;
        self.refunds.observe(look, health).map_err(by("refunds"))
    }
}

/// The simulated time at which a right clock shows this.
pub(crate) fn time_of(stamp: Timestamp) -> Duration {
    Duration::from_millis(stamp.0).saturating_sub(EPOCH)
}
