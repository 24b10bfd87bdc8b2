//! `CorrectEmail`: changes an order's email address, with everything that must follow.

use super::place_named_order::check_name;
use crate::group_state::Events;
use crate::protocol::validation::check_email;
use crate::shard::Shard;
use crate::{CorrectEmail, CorrectionOption, Outcome, ReaddressOrder, Refusal, RenameOrder, RenewLink, ResendTickets};

impl Shard {
    pub(crate) fn correct_email(&mut self, args: &CorrectEmail, events: &mut Events) -> Result<Outcome, Refusal> {
        check_email(&args.email)?;
        args.name().map_or(Ok(()), |name| check_name(self.state.rules(), name))?;
        let (order, before) = (args.order, self.order(args.order)?);
        self.check_address_change(before, &args.email)?;
        let (is_new, awaits_transfer) = (before.email != args.email, self.is_emailed_while_unpaid(before));

        // Only this first step can still be refused.
        if is_new && args.options.contains(&CorrectionOption::RenewLink) {
            self.renew_link(&RenewLink { order })?;
        }
        let outcome = self.readdress_order(&ReaddressOrder { order, email: args.email.clone() }, events)?;
        if is_new && awaits_transfer {
            self.resend_tickets(&ResendTickets { order }, events)?;
        }
        if let Some(name) = args.name().cloned() {
            self.rename_order(&RenameOrder { order, name }, events)?;
        }
        Ok(outcome)
    }
}
