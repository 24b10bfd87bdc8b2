//! The sales that a sale has replaced, whose places count towards its limits.

use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{Refusal, ShowtimeId};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

impl Shard {
    /// Adds these sales and their own former sales, so that a purchase need not follow a chain of replacements.
    pub(crate) fn add_former_sales(&mut self, id: ShowtimeId, sales: &[ShowtimeId]) -> Result<(), Refusal> {
        let max = self.state.bounds.group_showtimes_max;
        if sales.len() > max {
            return Err(Refusal::out_of_bounds("replaces", format!("there are more than {max} sales")));
        }
        let organisation = self.seated_showtime(id)?.organisation();
        let mut all = BTreeSet::new();
        for sale in BTreeSet::from_iter(sales.iter().copied()) {
            if self.seated_showtime(sale)?.organisation() != organisation {
                return Err(Refusal::NoSuchShowtime);
            }
            all.insert(sale);
            all.extend(self.former_sale_ids(sale));
        }
        all.remove(&id);

        for sale in all {
            self.attributes.get_or_default(id).former_sales.insert(sale);
            self.start_tracking_addresses(sale);
        }
        Ok(())
    }

    fn former_sale_ids(&self, id: ShowtimeId) -> impl Iterator<Item = ShowtimeId> {
        self.attributes.get(&id).into_iter().flat_map(|it| &it.former_sales).copied()
    }

    /// Reading a compressed sale caches a copy, which stays for as long as buyers keep coming.
    pub(in crate::shard) fn former_sales(&self, id: ShowtimeId) -> impl Iterator<Item = &Showtime> {
        self.former_sale_ids(id).filter_map(|sale| self.showtimes.get(&sale))
    }

    /// The former sales of all showtimes with these ids. A sale may appear more than once.
    pub(in crate::shard) fn former_sales_in(&self, ids: RangeInclusive<ShowtimeId>) -> impl Iterator<Item = &Showtime> {
        self.attributes.range(ids).flat_map(|(_, it)| &it.former_sales).filter_map(|sale| self.showtimes.get(sale))
    }

    /// Every sale that counts towards the limits of another.
    pub(in crate::shard) fn all_former_sales(&self) -> BTreeSet<ShowtimeId> {
        self.attributes.values().flat_map(|it| &it.former_sales).copied().collect()
    }
}
