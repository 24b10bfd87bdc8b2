//! `RenewLink`: replaces the link to the tickets of an order.

use crate::shard::Shard;
use crate::{LINK_RENEWALS_MAX, OrderId, Outcome, Refusal, RenewLink};

impl Shard {
    pub(crate) fn renew_link(&mut self, args: &RenewLink) -> Result<Outcome, Refusal> {
        let before = self.link_generation(args.order)?;
        if before >= LINK_RENEWALS_MAX {
            return Err(Refusal::AtCapacity { what: "links of the order".into() });
        }

        self.links.remove(args.order.counter());
        self.links.insert(args.order.counter(), before + 1);
        Ok(Outcome::Stored { version: u64::from(before + 1) })
    }

    /// The current generation of an order's ticket link.
    pub(crate) fn link_generation(&self, order: OrderId) -> Result<u8, Refusal> {
        self.order(order).map(|_| self.links.get(order.counter()).copied().unwrap_or(0))
    }
}
