//! How many seats are free, and how many of them side by side, kept up to date stretch by stretch. So if ten thousand
//! seats come free one after the other, the search does not go through all seats each time.

use std::collections::BTreeMap;

/// The free seats of one category, or of all, among those that anybody may have. Derived.
#[derive(Debug)]
pub(crate) struct FreeRoom {
    /// By stretch, the nearest first: how many are free, and the most side by side.
    stretches: Vec<(u32, u32)>,
    seats: u32,
    /// How many stretches have a longest run of this length.
    runs: BTreeMap<u32, u32>,
    /// A bit for each stretch that has changed since.
    stale: Vec<u64>,
    is_stale: bool,
}

impl FreeRoom {
    /// Begins with every stretch to be looked at.
    pub(crate) fn new(stretches: usize) -> Self {
        let mut room = Self {
            stretches: vec![(0, 0); stretches],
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

    /// Looks at the stretches that have changed.
    pub(crate) fn refresh(&mut self, look: impl Fn(usize) -> (u32, u32)) {
        if !std::mem::take(&mut self.is_stale) {
            return;
        }
        for word in 0..self.stale.len() {
            let mut bits = std::mem::take(&mut self.stale[word]);
            while bits != 0 {
                let stretch = 64 * word + bits.trailing_zeros() as usize;
                bits &= bits - 1;
                let now = look(stretch);
                let before = std::mem::replace(&mut self.stretches[stretch], now);
                self.seats = self.seats - before.0 + now.0;
                let of_before = self.runs.get_mut(&before.1).expect("every stretch is counted");
                *of_before -= 1;
                if *of_before == 0 {
                    self.runs.remove(&before.1);
                }
                *self.runs.entry(now.1).or_default() += 1;
            }
        }
    }

    /// How many seats are free, and the most of them side by side; `None` while stretches have changed.
    pub(crate) fn get(&self) -> Option<(u32, u32)> {
        let longest = self.runs.last_key_value().map_or(0, |(&longest, _)| longest);
        (!self.is_stale).then_some((self.seats, longest))
    }
}
