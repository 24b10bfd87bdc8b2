//! A cache of the best run of adjacent seats in each stretch (the part of a row between aisles). An entry is
//! invalidated when one of the stretch's seats changes. Most best-seat requests are for a few ordinary seats, and most
//! stretches do not change between requests.

/// The largest quantity for which runs are cached.
pub(crate) const CACHED_QUANTITY_MAX: u32 = 8;

/// A run of adjacent seats, with their total distance from the point with the best view. A lower distance is better.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Run {
    pub(crate) distance: u64,
    pub(crate) first: u32,
}

/// The runs that one cache holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RunKind {
    pub(crate) quantity: u32,
    /// Whether the runs must leave no orphan seat.
    pub(crate) avoid_orphans: bool,
    /// Whether the runs must have no restricted view.
    pub(crate) clear_view: bool,
}

/// The best run of publicly available seats in each stretch, of one kind. The nearest stretch is first. Derived.
#[derive(Debug)]
pub(crate) struct BestRuns {
    pub(crate) kind: RunKind,
    /// The distance of each run, or `u64::MAX` if the stretch has none.
    distances: Vec<u64>,
    /// The first position of each run.
    firsts: Vec<u32>,
    /// A bit for each stretch that changed since the last refresh.
    stale: Vec<u64>,
}

impl BestRuns {
    /// Creates a cache in which every stretch is stale.
    pub(crate) fn new(kind: RunKind, stretches: usize) -> Self {
        let mut runs = Self {
            kind,
            distances: vec![u64::MAX; stretches],
            firsts: vec![0; stretches],
            stale: vec![0; stretches.div_ceil(64)],
        };
        (0..stretches).for_each(|stretch| runs.invalidate(stretch));
        runs
    }

    /// Marks a stretch in which a seat has changed.
    #[inline]
    pub(crate) fn invalidate(&mut self, stretch: usize) {
        self.stale[stretch / 64] |= 1 << (stretch % 64);
    }

    /// Recomputes the best run of each stale stretch.
    pub(crate) fn refresh(&mut self, find: impl Fn(usize) -> Option<Run>) {
        for word in 0..self.stale.len() {
            let mut bits = std::mem::take(&mut self.stale[word]);
            while bits != 0 {
                let stretch = 64 * word + bits.trailing_zeros() as usize;
                bits &= bits - 1;
                let run = find(stretch).unwrap_or(Run { distance: u64::MAX, first: 0 });
                self.distances[stretch] = run.distance;
                self.firsts[stretch] = run.first;
            }
        }
    }

    /// The distances of the best runs in chunks of 64 stretches, each with its stale bits.
    pub(crate) fn chunks(&self) -> impl Iterator<Item = (&[u64], u64)> {
        self.distances.chunks(64).zip(self.stale.iter().copied())
    }

    /// A stretch's cached best run. The run must exist and must not be stale.
    pub(crate) fn run(&self, stretch: usize) -> Run {
        Run { distance: self.distances[stretch], first: self.firsts[stretch] }
    }

    /// Verifies the cache against a fresh search.
    pub(crate) fn check(&self, find: impl Fn(usize) -> Option<Run>) -> Result<(), String> {
        for stretch in (0..self.distances.len()).filter(|stretch| self.stale[stretch / 64] >> (stretch % 64) & 1 == 0) {
            let known = Some(self.run(stretch)).filter(|run| run.distance != u64::MAX);
            if known != find(stretch) {
                return Err(format!(
                    "the remembered run of {} seats in stretch {stretch} is wrong",
                    self.kind.quantity
                ));
            }
        }
        Ok(())
    }
}
