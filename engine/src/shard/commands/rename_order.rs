//! `RenameOrder`: changes the buyer's name on an order.

use super::place_named_order::check_name;
use crate::shard::Shard;
use crate::{OrderChanged, Outcome, Refusal, RenameOrder};

impl Shard {
    pub(crate) fn rename_order(&mut self, ask: &RenameOrder) -> Result<Outcome, Refusal> {
        check_name(self.state.rules(), &ask.name)?;
        let order = Box::new(self.order(ask.order)?.clone());

        let from = self.names.remove(ask.order.counter());
        if from.as_ref() != Some(&ask.name) {
            self.record_order_change(ask.order, OrderChanged::Renamed { from });
        }
        self.names.insert(ask.order.counter(), ask.name.clone());
        Ok(Outcome::Ordered { order })
    }
}
