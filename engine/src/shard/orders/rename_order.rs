//! `RenameOrder`: changes the buyer's name on an order.

use super::place_named_order::check_name;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{OrderChanged, Outcome, Refusal, RenameOrder};

impl Shard {
    pub(crate) fn rename_order(&mut self, args: &RenameOrder, events: &mut Events) -> Result<Outcome, Refusal> {
        check_name(self.state.rules(), &args.name)?;
        let order = Box::new(self.order(args.order)?.clone());

        let from = self.names.remove(args.order.counter());
        if from.as_ref() != Some(&args.name) {
            self.record_order_change(args.order, OrderChanged::Renamed { from });
            self.report_buyer_change(args.order, events);
        }
        self.names.insert(args.order.counter(), args.name.clone());
        Ok(Outcome::Ordered { order })
    }
}
