//! `ReaddressOrder`: changes the email address of an order.

use crate::group_state::Events;
use crate::protocol::validation::check_email;
use crate::shard::Shard;
use crate::{OrderChanged, Outcome, ReaddressOrder, Refusal};

impl Shard {
    pub(crate) fn readdress_order(&mut self, args: &ReaddressOrder, events: &mut Events) -> Result<Outcome, Refusal> {
        check_email(&args.email)?;
        let order = self.order(args.order)?;
        self.check_address_change(order, &args.email)?;
        let from = order.email.clone();

        let has_consent = self.attributes_of(args.order).is_some_and(|it| it.consent.is_some());
        if has_consent && self.state.rules().ties_consent_to_address && !from.eq_ignore_ascii_case(&args.email) {
            self.attributes_mut(args.order).consent = None;
        }
        if from != args.email {
            self.record_order_change(args.order, OrderChanged::Readdressed { from });
            self.report_buyer_change(args.order, events);
        }
        self.move_address(args.order, &args.email);
        Ok(Outcome::Ordered { order: Box::new(self.order_mut(args.order).clone()) })
    }
}
