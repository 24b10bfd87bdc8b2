//! Order statistics: the rank of a number in a sorted list that supports appending and removal.

/// An ascending list with removal and rank queries in logarithmic time, implemented as a Fenwick tree over all numbers
/// added. The tree is rebuilt once more than half have been removed.
#[derive(Debug, Clone, Default)]
pub(crate) struct Ranks {
    /// Everything added, in order.
    added: Vec<u64>,
    /// The Fenwick tree. Entry i counts the numbers not yet removed in the range of length `lowest_bit(i + 1)` that
    /// ends at index i.
    sums: Vec<u32>,
    len: usize,
}

/// The length of the range that the Fenwick tree entry at this 1-based position covers.
fn lowest_bit(position: usize) -> usize {
    position.isolate_lowest_one()
}

impl Ranks {
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Adds a number that is higher than all before it.
    pub(crate) fn push(&mut self, number: u64) {
        assert!(self.added.last().is_none_or(|&last| last < number), "{number} is not higher than all before it");
        self.added.push(number);
        let position = self.added.len();
        let mut sum = 1;
        let mut below = position - 1;
        while below > position - lowest_bit(position) {
            sum += self.sums[below - 1];
            below -= lowest_bit(below);
        }
        self.sums.push(sum);
        self.len += 1;
    }

    /// Removes a number, which must be there.
    pub(crate) fn remove(&mut self, number: u64) {
        let mut position =
            self.added.binary_search(&number).expect("the caller guarantees that the number was added") + 1;
        while position <= self.sums.len() {
            self.sums[position - 1] -= 1;
            position += lowest_bit(position);
        }
        self.len -= 1;
        if self.len < self.added.len() / 2 {
            let left: Vec<u64> = self.iter().collect();
            *self = Self::default();
            left.into_iter().for_each(|number| self.push(number));
        }
    }

    /// How many of the remaining numbers are lower than this one.
    pub(crate) fn before(&self, number: u64) -> u64 {
        self.among_first(self.added.partition_point(|&other| other < number))
    }

    /// How many of the first `count` numbers ever added remain.
    fn among_first(&self, mut count: usize) -> u64 {
        let mut sum = 0;
        while count > 0 {
            sum += u64::from(self.sums[count - 1]);
            count -= lowest_bit(count);
        }
        sum
    }

    /// The remaining numbers, in order.
    fn iter(&self) -> impl Iterator<Item = u64> {
        let is_there = |index: &usize| self.among_first(index + 1) > self.among_first(*index);
        (0..self.added.len()).filter(is_there).map(|index| self.added[index])
    }
}

/// Compares only the remaining numbers.
impl PartialEq for Ranks {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl Eq for Ranks {}

#[cfg(test)]
mod tests {
    use super::Ranks;

    #[test]
    fn ranks_match_a_sorted_list() {
        let mut ranks = Ranks::default();
        let mut list: Vec<u64> = Vec::new();
        let mut dice = 1_u64;
        for step in 1..=4_000 {
            dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            // Alternate between long phases of growing and shrinking.
            let grows = step % 1_000 < 600;
            if list.is_empty() || (dice >> 33) % 8 < if grows { 6 } else { 1 } {
                list.push(step * 3);
                ranks.push(step * 3);
            } else {
                let index = (dice >> 40) as usize % list.len();
                ranks.remove(list.remove(index));
            }
            assert_eq!(ranks.len(), list.len());
            assert!(ranks.added.len() <= 2 * list.len() + 1, "removed entries do not accumulate");
            for number in [0, 1, dice % (step * 3 + 2), step * 3, u64::MAX] {
                let before = list.iter().filter(|&&other| other < number).count() as u64;
                assert_eq!(ranks.before(number), before, "before {number} after {step} steps");
            }
        }
        let mut same = Ranks::default();
        list.iter().for_each(|&number| same.push(number));
        assert_eq!(ranks, same);
        same.push(u64::MAX);
        assert_ne!(ranks, same);
    }
}
