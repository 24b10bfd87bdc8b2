//! Order statistics: a sorted set that also counts the items before any given one.

/// A page that grows beyond this is split.
const PAGE_LEN_MAX: usize = if cfg!(test) { 8 } else { 2_048 };

/// A set in sorted pages. A change moves the items of one page, and a count adds up the lengths of the pages.
#[derive(Debug, Clone)]
pub(crate) struct Ranks<T> {
    /// No page is empty.
    pages: Vec<Vec<T>>,
    len: usize,
}

impl<T> Default for Ranks<T> {
    fn default() -> Self {
        Self { pages: Vec::new(), len: 0 }
    }
}

impl<T: Copy + Ord> Ranks<T> {
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// The index of the last page that does not begin after `item`, or else of the first.
    fn page_of(&self, item: T) -> usize {
        self.pages.partition_point(|page| page[0] <= item).saturating_sub(1)
    }

    /// Adds an item, which must not be there.
    pub(crate) fn insert(&mut self, item: T) {
        self.len += 1;
        let index = self.page_of(item);
        let Some(page) = self.pages.get_mut(index) else { return self.pages.push(vec![item]) };
        let Err(at) = page.binary_search(&item) else { panic!("the caller guarantees that the item is new") };
        page.insert(at, item);
        if page.len() == PAGE_LEN_MAX {
            let upper = page.split_off(PAGE_LEN_MAX / 2);
            page.shrink_to_fit();
            self.pages.insert(index + 1, upper);
        }
    }

    /// Removes an item, which must be there.
    pub(crate) fn remove(&mut self, item: T) {
        self.len -= 1;
        let index = self.page_of(item);
        let page = &mut self.pages[index];
        page.remove(page.binary_search(&item).expect("the caller guarantees that the item was added"));
        if page.is_empty() {
            self.pages.remove(index);
        } else if page.len() < page.capacity() / 4 {
            page.shrink_to_fit();
        }
    }

    /// How many items are lower than this one.
    pub(crate) fn before(&self, item: T) -> u64 {
        let index = self.page_of(item);
        let within = self.pages.get(index).map_or(0, |page| page.partition_point(|&other| other < item));
        (self.pages[..index].iter().map(Vec::len).sum::<usize>() + within) as u64
    }

    /// The items, in order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = T> {
        self.pages.iter().flatten().copied()
    }
}

/// Compares only the items.
impl<T: Copy + Ord> PartialEq for Ranks<T> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<T: Copy + Ord> Eq for Ranks<T> {}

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
                list.insert(list.partition_point(|&other| other < dice), dice);
                ranks.insert(dice);
            } else {
                let index = (dice >> 40) as usize % list.len();
                ranks.remove(list.remove(index));
            }
            assert_eq!(ranks.len(), list.len());
            for number in [0, dice, dice.rotate_left(7), u64::MAX] {
                let before = list.iter().filter(|&&other| other < number).count() as u64;
                assert_eq!(ranks.before(number), before, "before {number} after {step} steps");
            }
        }
        let mut same = Ranks::default();
        list.iter().for_each(|&number| same.insert(number));
        assert_eq!(ranks, same);
        same.insert(u64::MAX);
        assert_ne!(ranks, same);
    }
}
