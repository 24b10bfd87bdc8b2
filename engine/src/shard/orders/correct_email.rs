//! `CorrectEmail`: changes an order's email address, with everything that must follow.

use super::place_named_order::check_name;
use crate::group_state::Events;
use crate::protocol::validation::check_email;
use crate::shard::Shard;
use crate::{CorrectEmail, CorrectionOption, Outcome, ReaddressOrder, Refusal, RenameOrder, RenewLink, ResendTickets};

impl Shard {
    pub(crate) fn correct_email(&mut self, args: &CorrectEmail, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut new_name = None;
        let mut renews_link = false;
        for option in &args.options {
            match option {
                CorrectionOption::Name(name) => new_name = Some(name),
                CorrectionOption::RenewLink => renews_link = true,
            }
        }
        check_email(&args.email)?;
        if let Some(name) = new_name {
            check_name(self.state.rules(), name)?;
        }
        let order = args.order;
        let before = self.order(args.order)?;
        self.check_address_change(before, &args.email)?;
        let is_new = before.email != args.email;
        let awaits_transfer = self.is_emailed_while_unpaid(before);

        // Only this first step can still be refused.
        if is_new && renews_link {
            self.renew_link(&RenewLink { order })?;
        }
        let outcome = self.readdress_order(&ReaddressOrder { order, email: args.email.clone() }, events)?;
        if is_new && awaits_transfer {
            self.resend_tickets(&ResendTickets { order }, events)?;
        }
        if let Some(name) = new_name.cloned() {
            self.rename_order(&RenameOrder { order, name }, events)?;
        }
        Ok(outcome)
    }
}
