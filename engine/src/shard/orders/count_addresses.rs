//! `CountAddresses`: sets whether the per-buyer seat limit also applies to each email address.

use crate::shard::Shard;
use crate::{CountAddresses, Outcome, Refusal};

impl Shard {
    pub(crate) fn count_addresses(&mut self, args: &CountAddresses) -> Result<Outcome, Refusal> {
        self.showtime(args.showtime)?;

        self.showtime_mut(args.showtime).set_counts_addresses(args.counts);
        let addresses = self.count_places_by_address(&self.showtimes[&args.showtime]);
        self.showtime_mut(args.showtime).addresses = addresses;
        Ok(Outcome::Done)
    }
}
