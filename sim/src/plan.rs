//! A run's plan: its options and the steps of its scenario.

use crate::dice::Dice;
use crate::options::Options;
use crate::sentence::{Meaning, Sentence, Span, Who};
use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

/// One seed in this many has a quiet period of selling after its faults. Only then do delays count as violations.
const QUIET_PERIOD_EVERY: u64 = 3;
const QUIET_PERIOD: Duration = Duration::from_secs(10);

/// The number of clerks at each gateway. Four seeds in five have some.
pub(crate) fn clerks_of_seed(seed: u64) -> usize {
    *Dice::new(seed, "number of clerks").pick(&[0, 1, 1, 2, 2])
}

/// The complete input of a run.
#[derive(Debug, Clone)]
pub(crate) struct Plan {
    pub(crate) options: Options,
    /// The scenario's steps, in chronological order.
    pub(crate) steps: Vec<Step>,
    /// The minimum duration of fault injection.
    pub(crate) sale: Duration,
    /// The quiet period: how long the sale continues after the faults.
    pub(crate) lull: Duration,
    /// Whether the sale continues until enough has been sold and every fault has taken effect.
    pub(crate) is_thorough: bool,
    /// Whether organisers leave the sale alone once it is open.
    pub(crate) is_organiser_idle: bool,
    /// After how long the cluster replaces a dead node's replicas, if not after the default time.
    pub(crate) replace_dead_after: Option<Duration>,
    /// Whether nodes have names, so that a node with empty disks replaces its former self without the operator.
    pub(crate) has_names: bool,
    /// When in the sale a backup begins. It is restored after the run.
    pub(crate) backup_at: Option<Duration>,
    /// Clerks at each gateway. With any, the sale also has ticket types, promo codes and receipts.
    pub(crate) clerks: usize,
}

impl Plan {
    /// Creates a plan with no scenario steps.
    pub(crate) fn of(options: Options) -> Self {
        let has_lull = options.scenario.is_none() && options.seed % QUIET_PERIOD_EVERY == QUIET_PERIOD_EVERY - 1;
        let lull = if has_lull { QUIET_PERIOD } else { Duration::ZERO };
        Self {
            sale: options.chaos,
            clerks: if options.scenario.is_none() { clerks_of_seed(options.seed) } else { 0 },
            options,
            steps: Vec::new(),
            lull,
            is_thorough: true,
            is_organiser_idle: false,
            replace_dead_after: None,
            has_names: false,
            backup_at: None,
        }
    }

    /// The named buyers who act in the scenario.
    pub(crate) fn named_buyers(&self) -> BTreeSet<String> {
        let acts = self.steps.iter().filter(|step| matches!(step.sentence.meaning, Meaning::Act(_)));
        acts.filter_map(|step| step.sentence.who.as_ref().and_then(Who::host)).collect()
    }
}

/// A timed statement in a scenario.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Step {
    pub(crate) when: When,
    pub(crate) sentence: Sentence,
}

/// When a step happens, counted from the beginning of the sale.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum When {
    At(Duration),
    /// At any time between the previous step and this deadline.
    By(Duration),
    /// At the end of the run, after all replicas have converged.
    End,
}

impl When {
    pub(crate) fn time(self) -> Option<Duration> {
        match self {
            Self::At(time) | Self::By(time) => Some(time),
            Self::End => None,
        }
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.when {
            When::At(at) => write!(f, "at {}: ", Span(at))?,
            When::By(at) => write!(f, "by {}: ", Span(at))?,
            When::End => f.write_str("in the end: ")?,
        }
        let is_expected = matches!(self.sentence.meaning, Meaning::Fact(_) | Meaning::Demand(_));
        write!(f, "{}{}", if is_expected { "expect " } else { "" }, self.sentence)
    }
}
