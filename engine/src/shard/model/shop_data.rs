//! Model of external references and return URLs.

use super::Model;
use super::validation::{check_address, check_buyer, check_line};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_shop_data(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            ShardCommand::PlaceReferencedOrder(args) => {
                check_address(&args.order.email)?;
                args.name.iter().try_for_each(|name| check_buyer(name))?;
                check_line("externalReference", &args.reference, 200)?;
                let outcome = self.order(&args.order)?;
                let order = self.orders.last().unwrap().order;
                self.names.extend(args.name.clone().map(|name| (order, name)));
                self.shop_data.entry(order).or_default().reference = Some(args.reference.clone());
                Ok(Some(outcome))
            }
            ShardCommand::SetReturnUrl(args) => {
                check_line("returnUrl", &args.url, 2_000)?;
                self.order_index(args.order)?;
                self.shop_data.entry(args.order).or_default().return_url = Some((args.payment, args.url.clone()));
                Ok(Some(Outcome::Done))
            }
            _ => Ok(None),
        }
    }
}
