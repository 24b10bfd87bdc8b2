//! `CountAddresses`: sets whether the per-buyer seat limit also applies to each email address.

use crate::shard::Shard;
use crate::{CountAddresses, Outcome, Refusal};

impl Shard {
    pub(crate) fn count_addresses(&mut self, ask: &CountAddresses) -> Result<Outcome, Refusal> {
        self.showtime(ask.showtime)?;

        self.showtime_mut(ask.showtime).set_counts_addresses(ask.counts);
        let addresses = self.addresses_of(&self.showtimes[&ask.showtime]);
        self.showtime_mut(ask.showtime).addresses = addresses;
        Ok(Outcome::Done)
    }
}
