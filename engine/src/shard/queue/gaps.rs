//! Gaps: queue positions beyond the cursor whose tickets were abandoned. They are counted per page, so skipping many is
//! cheap.

use std::collections::BTreeMap;

/// Queue positions per page.
const PAGE_LEN: u64 = 1_024;
const WORDS: usize = PAGE_LEN as usize / 64;

/// A paged bitset of abandoned queue positions.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Gaps {
    /// The pages with gaps.
    pages: BTreeMap<u64, Page>,
    len: u64,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct Page {
    bits: [u64; WORDS],
    count: u64,
}

impl Page {
    /// Clears `bits` in a word, and returns how many gaps that removed.
    fn clear(&mut self, word: usize, bits: u64) -> u64 {
        let forgotten = u64::from((self.bits[word] & bits).count_ones());
        self.bits[word] &= !bits;
        self.count -= forgotten;
        forgotten
    }
}

impl Gaps {
    pub(super) fn len(&self) -> u64 {
        self.len
    }

    /// Adds a position that is not a gap yet.
    pub(super) fn insert(&mut self, place: u64) {
        let page = self.pages.entry(place / PAGE_LEN).or_default();
        let word = (place % PAGE_LEN / 64) as usize;
        let bit = place % 64;
        assert!(page.bits[word] >> bit & 1 == 0, "place {place} was given up twice");
        page.bits[word] |= 1 << bit;
        page.count += 1;
        self.len += 1;
    }

    /// Removes a position that is a gap.
    pub(super) fn remove(&mut self, place: u64) {
        let page = self.pages.get_mut(&(place / PAGE_LEN)).expect("the caller found the gap");
        self.len -= page.clear((place % PAGE_LEN / 64) as usize, 1 << (place % 64));
        if page.count == 0 {
            self.pages.remove(&(place / PAGE_LEN));
        }
    }

    /// The number of gaps before `place`.
    pub(super) fn before(&self, place: u64) -> u64 {
        let number = place / PAGE_LEN;
        let word = (place % PAGE_LEN / 64) as usize;
        let bit = place % 64;
        let whole: u64 = self.pages.range(..number).map(|(_, page)| page.count).sum();
        let part = self.pages.get(&number).map_or(0, |page| {
            let words: u32 = page.bits[..word].iter().map(|bits| bits.count_ones()).sum();
            words + (page.bits[word] & ((1 << bit) - 1)).count_ones()
        });
        whole + u64::from(part)
    }

    /// Removes and returns the gaps up to and including `last`.
    pub(super) fn take_until(&mut self, last: u64) -> Vec<u64> {
        let mut taken = Vec::new();
        for (number, page) in std::mem::take(self).pages {
            for (bits, first) in page.bits.into_iter().zip((number * PAGE_LEN..).step_by(64)) {
                for place in (0..64).filter(|bit| bits >> bit & 1 == 1).map(|bit| first + bit) {
                    if place <= last { taken.push(place) } else { self.insert(place) }
                }
            }
        }
        taken
    }

    /// The first position after `place` that is not a gap.
    pub(super) fn next_occupied(&self, place: u64) -> u64 {
        let mut next = place + 1;
        while let Some(page) = self.pages.get(&(next / PAGE_LEN)) {
            let from = next % PAGE_LEN;
            let mut mask = u64::MAX << (from % 64);
            for (bits, word) in page.bits[from as usize / 64..].iter().zip(from / 64..) {
                let taken = !bits & mask;
                if taken != 0 {
                    return next - from + 64 * word + u64::from(taken.trailing_zeros());
                }
                mask = u64::MAX;
            }
            next = next - from + PAGE_LEN;
        }
        next
    }

    /// The `count`th position after `place` that is not a gap. `count` must be at least 1.
    pub(super) fn nth_occupied(&self, place: u64, count: u64) -> u64 {
        let mut next = place + 1;
        let mut left = count;
        for (&number, page) in self.pages.range(next / PAGE_LEN..) {
            let first = number * PAGE_LEN;
            let before = first.saturating_sub(next);
            if left <= before {
                break;
            }
            left -= before;
            next += before;
            if next == first && left > PAGE_LEN - page.count {
                left -= PAGE_LEN - page.count;
            } else {
                for offset in next - first..PAGE_LEN {
                    left -= 1 - (page.bits[offset as usize / 64] >> (offset % 64) & 1);
                    if left == 0 {
                        return first + offset;
                    }
                }
            }
            next = first + PAGE_LEN;
        }
        next + left - 1
    }

    /// Advances over `count` occupied positions after `place`, removes the gaps in between, and returns the last
    /// position. There must be no gaps up to `place`, and `count` must be at least 1.
    pub(super) fn advance(&mut self, place: u64, count: u64) -> u64 {
        let mut place = place;
        let mut left = count;
        while let Some(mut entry) = self.pages.first_entry() {
            let first = entry.key() * PAGE_LEN;
            let before = first.saturating_sub(place + 1);
            if left <= before {
                break;
            }
            left -= before;
            place += before;
            let from = place + 1 - first;
            let page = entry.get_mut();
            let taken = PAGE_LEN - from - page.count;
            if left > taken {
                left -= taken;
                place = first + PAGE_LEN - 1;
                self.len -= page.count;
                entry.remove();
                continue;
            }
            let mut mask = u64::MAX << (from % 64);
            for word in from as usize / 64..WORDS {
                let mut taken = !page.bits[word] & mask;
                mask = u64::MAX;
                if left > u64::from(taken.count_ones()) {
                    left -= u64::from(taken.count_ones());
                    self.len -= page.clear(word, u64::MAX);
                    continue;
                }
                (1..left).for_each(|_| taken &= taken - 1);
                let bit = taken.trailing_zeros();
                self.len -= page.clear(word, (1 << bit) - 1);
                if page.count == 0 {
                    entry.remove();
                }
                return first + 64 * word as u64 + u64::from(bit);
            }
            unreachable!("the page has enough places that are not gaps");
        }
        place + left
    }
}

#[cfg(test)]
mod tests {
    use super::Gaps;
    use std::collections::BTreeSet;

    #[test]
    fn removing_a_gap_undoes_its_insertion() {
        let mut gaps = Gaps::default();
        gaps.insert(70);
        let before = gaps.clone();
        for place in [6, 71, 5_000] {
            gaps.insert(place);
            gaps.remove(place);
            assert_eq!(gaps, before, "{place}");
        }
    }

    #[test]
    fn gaps_match_a_naive_set() {
        let mut dice = 7_u64;
        let mut roll = |sides: u64| {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (dice >> 33) % sides
        };
        for round in 0..200 {
            let mut gaps = Gaps::default();
            let mut list = BTreeSet::new();
            let mut cursor = 0;
            // Vary the gaps from sparse to dense.
            let density = 1 + round % 20;
            for _ in 0..60 {
                for place in cursor + 1..cursor + 1 + 5_000 {
                    if roll(20) < density && list.insert(place) {
                        gaps.insert(place);
                    }
                }
                let most = [1, 3, 70, 3_000][roll(4) as usize];
                let count = 1 + roll(most);
                let next = (cursor + 1..).find(|place| !list.contains(place)).unwrap();
                assert_eq!(gaps.next_occupied(cursor), next);
                let place = cursor + 1 + roll(5_000);
                assert_eq!(gaps.before(place), list.range(..place).count() as u64, "before {place}");
                let to = (cursor + 1..).filter(|place| !list.contains(place)).nth(count as usize - 1).unwrap();
                assert_eq!(gaps.nth_occupied(cursor, count), to, "{count} from {cursor}");
                assert_eq!(gaps.advance(cursor, count), to, "{count} from {cursor}");
                list.retain(|&place| place > to);
                cursor = to;
                let mut same = Gaps::default();
                list.iter().for_each(|&place| same.insert(place));
                assert_eq!(gaps, same);
                assert_eq!(gaps.len(), list.len() as u64);
            }
        }
    }
}
