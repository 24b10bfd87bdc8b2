//! A cache of the free-seat count and the longest run of adjacent free seats. It is updated per stretch (the part of a
//! row between aisles), so that releasing ten thousand seats one by one does not rescan all seats each time.

use std::collections::BTreeMap;

/// The free seats of one stretch.
#[derive(Debug, Clone, Copy, Default)]
struct FreeStretch {
    seats: u32,
    longest_run: u32,
}

/// Counts of publicly available seats, in one category or in all. Derived.
#[derive(Debug)]
pub(crate) struct FreeSeatCache {
    /// Nearest first.
    stretches: Vec<FreeStretch>,
    seats: u32,
    /// A histogram of the stretches by the length of their longest run.
    runs: BTreeMap<u32, u32>,
    /// A bit for each stretch that changed since the last refresh.
    stale: Vec<u64>,
    is_stale: bool,
}

impl FreeSeatCache {
    /// Creates a cache in which every stretch is stale.
    pub(crate) fn new(stretches: usize) -> Self {
        let mut room = Self {
            stretches: vec![FreeStretch::default(); stretches],
            seats: 0,
            runs: BTreeMap::from([(0, stretches as u32)]),
            stale: vec![0; stretches.div_ceil(64)],
            is_stale: true,
        };
        (0..stretches).for_each(|stretch| room.invalidate(stretch));
        room
    }

    /// Marks a stretch in which a seat has changed.
    #[inline]
    pub(crate) fn invalidate(&mut self, stretch: usize) {
        self.stale[stretch / 64] |= 1 << (stretch % 64);
        self.is_stale = true;
    }

    /// Recomputes the stale stretches.
    pub(crate) fn refresh(&mut self, count_free: impl Fn(usize) -> (u32, u32)) {
        if !std::mem::take(&mut self.is_stale) {
            return;
        }
        for word in 0..self.stale.len() {
            let mut bits = std::mem::take(&mut self.stale[word]);
            while bits != 0 {
                let stretch = 64 * word + bits.trailing_zeros() as usize;
                bits &= bits - 1;
                let (seats, longest_run) = count_free(stretch);
                let now = FreeStretch { seats, longest_run };
                let before = std::mem::replace(&mut self.stretches[stretch], now);
                self.seats = self.seats - before.seats + now.seats;
                let of_before = self.runs.get_mut(&before.longest_run).expect("every run of seats is counted");
                *of_before -= 1;
                if *of_before == 0 {
                    self.runs.remove(&before.longest_run);
                }
                *self.runs.entry(now.longest_run).or_default() += 1;
            }
        }
    }

    /// The free-seat count and the longest free run, or `None` if the cache is stale.
    pub(crate) fn get(&self) -> Option<(u32, u32)> {
        let longest = self.runs.last_key_value().map_or(0, |(&longest, _)| longest);
        (!self.is_stale).then_some((self.seats, longest))
    }
}
