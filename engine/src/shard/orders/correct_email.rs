//! `CorrectEmail`: changes an order's email address, with everything that must follow.

use super::place_named_order::check_name;
use crate::group_state::Events;
use crate::protocol::validation::check_email;
use crate::shard::Shard;
use crate::{
    BUYER_CORRECTIONS_MAX, CorrectEmail, CorrectionOption, ERASED_ADDRESS, OrderChanged, OrderState, OrderView,
    Outcome, PaymentOutcome, ReaddressOrder, Refusal, RenameOrder, RenewLink, ResendTickets,
};

impl Shard {
    pub(crate) fn correct_email(&mut self, args: &CorrectEmail, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut new_name = None;
        let mut is_by_buyer = false;
        let mut keeps_codes = false;
        for option in &args.options {
            match option {
                CorrectionOption::Name(name) => new_name = Some(name),
                CorrectionOption::ByBuyer => is_by_buyer = true,
                CorrectionOption::KeepCodes => keeps_codes = true,
            }
        }
        let rules = self.state.rules();
        check_email(&args.email)?;
        if let Some(name) = new_name {
            check_name(rules, name)?;
        }
        let order = args.order;
        let before = self.order(args.order)?;
        let is_new = before.email != args.email;
        if is_new && is_by_buyer && rules.limits_buyers_corrections {
            self.check_buyer_may_correct(before)?;
        }
        self.check_address_change(before, &args.email)?;
        // A counter sale without an address has only printed tickets, which must stay valid.
        let was_misdirected = before.email != ERASED_ADDRESS && !before.email.eq_ignore_ascii_case(&args.email);
        let ends_links = rules.reissues_tickets && was_misdirected;
        let is_emailed =
            self.is_emailed_while_unpaid(before) || rules.reissues_tickets && before.state == OrderState::Completed;

        // Only this first step can still be refused.
        if ends_links && !keeps_codes {
            self.renew_link_and_codes(order, events)?;
        } else if ends_links || is_new && is_by_buyer {
            self.renew_link(&RenewLink { order })?;
        }
        let outcome = self.readdress_order(&ReaddressOrder { order, email: args.email.clone() }, events)?;
        if is_new && is_emailed {
            self.resend_tickets(&ResendTickets { order }, events)?;
        }
        if let Some(name) = new_name.cloned() {
            self.rename_order(&RenameOrder { order, name }, events)?;
        }
        Ok(outcome)
    }

    /// A paid order is exempt from the limit per address, so only staff may move it.
    fn check_buyer_may_correct(&self, order: &OrderView) -> Result<(), Refusal> {
        let notes = self.order_notes(order.order);
        let corrections = notes.iter().filter(|note| matches!(note.change, OrderChanged::Readdressed { .. })).count();
        if order.state != OrderState::PendingPayment || corrections >= BUYER_CORRECTIONS_MAX {
            return Err(Refusal::out_of_bounds("order", "only the box office can change this order's email address"));
        }
        Ok(())
    }

    /// Whether a paid order for a coming performance was emailed to another address, and its codes were never replaced.
    pub(in crate::shard) fn has_codes_at_former_address(&self, order: &OrderView) -> bool {
        let Some(notes) = self.notes.get(order.order.counter()) else { return false };
        let paid = order.payments.iter().find(|it| !it.refund && it.outcome == PaymentOutcome::Succeeded);
        let paid_at = paid.map_or(order.placed_at, |payment| payment.at);
        // The first link shows the codes, even if it was emailed before the payment.
        let has_first_link = self.link_generation(order.order) == Ok(0);
        let was_misdirected = notes.iter().any(|note| match &note.change {
            OrderChanged::Readdressed { from } => {
                (has_first_link || note.at >= paid_at)
                    && from != ERASED_ADDRESS
                    && !from.eq_ignore_ascii_case(&order.email)
            }
            _ => false,
        });
        was_misdirected
            && order.state == OrderState::Completed
            && !self.has_reissued_codes(order.order)
            && self.may_still_admit(order.showtime)
    }
}
