//! `ReaddressOrder`: changes the email address of an order.

use crate::group_state::check_email;
use crate::shard::Shard;
use crate::{OrderChanged, Outcome, ReaddressOrder, Refusal};

impl Shard {
    pub(crate) fn readdress_order(&mut self, ask: &ReaddressOrder) -> Result<Outcome, Refusal> {
        check_email(&ask.email)?;
        let from = self.order(ask.order)?.email.clone();

        if from != ask.email {
            self.record_order_change(ask.order, OrderChanged::Readdressed { from });
        }
        self.move_address(ask.order, &ask.email);
        Ok(Outcome::Ordered { order: Box::new(self.order_mut(ask.order).clone()) })
    }
}
