//! Options of a run in which the controller balances the nodes by itself.

use crate::dice::Dice;
use std::fmt;
use std::time::Duration;

/// The percentage of seeds with automatic balancing.
const SHARE: u64 = 85;

/// How the controller balances the nodes, and what it must respect.
#[derive(Debug, Clone, Copy)]
pub struct Balancing {
    /// How long the nodes must have been stable.
    pub after: Duration,
    /// The minimum weight of a replica, in bytes. The simulator's idle shards differ only under a low one.
    pub weight_min: u64,
    /// Whether two large sales open together during the run.
    pub has_large_sales: bool,
    /// Whether the operator lifts every freeze.
    pub lifts_freezes: bool,
}

impl Balancing {
    /// The options of a scenario with `balancing = yes`.
    pub(crate) const PLAIN: Self =
        Self { after: Duration::from_secs(1), weight_min: 64 << 10, has_large_sales: true, lifts_freezes: false };

    /// The options of a seed, if it has automatic balancing.
    pub(super) fn draw(dice: &mut Dice) -> Option<Self> {
        dice.percent(SHARE).then(|| Self {
            after: dice.millis(200..=3_000),
            weight_min: *dice.pick(&[64 << 10, 1 << 20, 8 << 20]),
            has_large_sales: dice.percent(50),
            lifts_freezes: dice.percent(40),
        })
    }
}

impl fmt::Display for Balancing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "after {:?}, replicas weigh at least {} bytes", self.after, self.weight_min)?;
        if self.has_large_sales {
            f.write_str(", two large sales")?;
        }
        if self.lifts_freezes {
            f.write_str(", the operator lifts freezes")?;
        }
        Ok(())
    }
}
