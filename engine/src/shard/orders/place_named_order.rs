//! `PlaceNamedOrder`: places an order with the buyer's name.

use crate::group_state::Events;
use crate::protocol::validation::{check_email, check_user_text};
use crate::shard::Shard;
use crate::{BUYER_LEN_MAX, Outcome, PlaceNamedOrder, Refusal};

impl Shard {
    pub(crate) fn place_named_order(
        &mut self,
        args: &PlaceNamedOrder,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_email(&args.order.email)?;
        check_name(self.state.rules(), &args.name)?;

        let outcome = self.place_order(&args.order, events)?;
        if let Outcome::Ordered { order } = &outcome {
            self.names.insert(order.order.counter(), args.name.clone());
        }
        Ok(outcome)
    }
}

/// Refuses a buyer name that is too short, is too long or contains control characters.
pub(crate) fn check_name(rules: crate::Rules, name: &str) -> Result<(), Refusal> {
    check_user_text(rules, "name", name, 1, BUYER_LEN_MAX)?;
    match name.chars().any(char::is_control) {
        true => Err(Refusal::out_of_bounds("name", "it has a control character")),
        false => Ok(()),
    }
}
