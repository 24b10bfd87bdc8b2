//! A run's plan: its options and the steps of its scenario.

use crate::dice::Dice;
use crate::options::Options;
use crate::options::lasting::{Disaster, LastingFault};
use crate::sentence::{Meaning, Sentence, Span, Who};
use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;
use vestibule_fakes::Service;

/// One seed in this many has a quiet period of selling after its faults. Only then do delays count as violations.
const QUIET_PERIOD_EVERY: u64 = 3;
const QUIET_PERIOD: Duration = Duration::from_secs(10);

/// The number of clerks at each gateway. Four seeds in five have some.
pub(crate) fn clerks_of_seed(seed: u64) -> usize {
    *Dice::new(seed, "number of clerks").pick(&[0, 1, 1, 2, 2])
}

/// The adapter through which gateways take payments. One seed in twelve uses each real one.
pub(crate) fn adapter_of_seed(seed: u64) -> Option<Service> {
    match seed % 12 {
        3 => Some(Service::Stripe),
        9 => Some(Service::Mollie),
        _ => None,
    }
}

/// The number of buyers who use the pages. One seed in four has some.
pub(crate) fn browsers_of_seed(seed: u64) -> usize {
    if matches!(seed % 12, 2 | 3 | 6) { 2 } else { 0 }
}

/// Whether the staff sell a ballot with one winner. One seed in three does, and none of those begins at an old level.
pub(crate) fn has_small_ballot(seed: u64) -> bool {
    seed % 3 == 2
}

/// The number of tours with a tout. Every second seed has one, and none of those begins at an old level.
pub(crate) fn tout_tours_of_seed(seed: u64) -> usize {
    usize::from(matches!(seed % 6, 0 | 2 | 3))
}

/// The first round of a tour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FirstRound {
    Presale,
    Ballot,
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
    /// The real payment adapter that gateways use, with its fake. `None` is the simulated provider.
    pub(crate) adapter: Option<Service>,
    /// Buyers who use the HTML pages.
    pub(crate) browsers: usize,
    /// Whether background clients edit the catalogue, change retention limits and read the event feeds.
    pub(crate) has_staff: bool,
    /// The tour that the staff must sell. Without one, the seed decides.
    pub(crate) tour: Option<FirstRound>,
    /// Whether the staff also sell a ballot with one winner, whose seats a buyer of the general sale asks for.
    pub(crate) has_small_ballot: bool,
    /// How many tours with a tout are sold one after another, as far as the sale lasts.
    pub(crate) tout_tours: usize,
    /// Whether the run ends with the [back office](crate::back_office).
    pub(crate) has_back_office: bool,
    /// The fault with which the run ends in the [liveness mode](crate::liveness).
    pub(crate) liveness: Option<LastingFault>,
    /// The test of continuous backup with which the run ends, unless it has a lasting fault.
    pub(crate) disaster: Option<Disaster>,
}

impl Plan {
    /// Creates a plan with no scenario steps.
    pub(crate) fn of(options: Options) -> Self {
        let has_lull = options.scenario.is_none() && options.seed % QUIET_PERIOD_EVERY == QUIET_PERIOD_EVERY - 1;
        let lull = if has_lull { QUIET_PERIOD } else { Duration::ZERO };
        let seed = options.scenario.is_none().then_some(options.seed);
        Self {
            sale: options.chaos,
            clerks: seed.map_or(0, clerks_of_seed),
            adapter: seed.and_then(adapter_of_seed),
            browsers: seed.map_or(0, browsers_of_seed),
            has_staff: true,
            tour: None,
            has_small_ballot: seed.is_some_and(has_small_ballot),
            tout_tours: seed.map_or(0, tout_tours_of_seed),
            has_back_office: seed.is_some_and(|seed| seed % 5 == 4),
            liveness: seed.and_then(LastingFault::of_seed),
            disaster: seed.and_then(Disaster::of_seed),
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
        acts.flat_map(|step| step.sentence.named()).filter_map(Who::host).collect()
    }
}

/// A timed statement in a scenario.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Step {
    pub(crate) when: When,
    /// The event from whose first occurrence `when` counts. Without one, it counts from the beginning of the sale.
    pub(crate) trigger: Option<Sentence>,
    pub(crate) sentence: Sentence,
}

impl Step {
    /// The step's time in the sale, if that is known in advance.
    pub(crate) fn time(&self) -> Option<Duration> {
        self.when.time().filter(|_| self.trigger.is_none())
    }
}

/// When a step happens.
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
        match (self.when, &self.trigger) {
            (When::At(Duration::ZERO), Some(event)) => write!(f, "when {event}: ")?,
            (When::At(delay), Some(event)) => write!(f, "{} after {event}: ", Span(delay))?,
            (When::By(span), Some(event)) => write!(f, "within {} after {event}: ", Span(span))?,
            (When::At(at), None) => write!(f, "at {}: ", Span(at))?,
            (When::By(at), None) => write!(f, "by {}: ", Span(at))?,
            (When::End, _) => f.write_str("in the end: ")?,
        }
        write!(f, "{}{}", if self.sentence.meaning.is_expectation() { "expect " } else { "" }, self.sentence)
    }
}
