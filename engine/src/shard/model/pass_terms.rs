//! Model of pass terms: transfers, withheld codes and names.

use super::Model;
use super::validation::bounds;
use crate::*;

const HOUR: u64 = 3_600_000;

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelPassTerms {
    terms: PassTerms,
    is_withheld: bool,
    /// The orders whose holders have yet to be told of the release, oldest first.
    untold: Vec<OrderId>,
    step_at: Timestamp,
}

impl Model {
    pub(crate) fn pass_rules(&self, id: ShowtimeId) -> PassRules {
        let ModelPassTerms { terms, is_withheld, .. } = self.pass_terms.get(&id).cloned().unwrap_or_default();
        let start = self.shows[&id].notifications.start.as_ref().filter(|_| terms != PassTerms::default());
        PassRules { terms, starts_at: start.map(|it| it.starts_at), withholds_codes: is_withheld }
    }

    fn orders_of_show(&self, id: ShowtimeId) -> Vec<OrderId> {
        self.orders.iter().filter(|order| order.showtime == id).map(|order| order.order).collect()
    }

    pub(super) fn set_pass_terms(&mut self, id: ShowtimeId, terms: PassTerms) -> Result<Outcome, Refusal> {
        terms.validate()?;
        let orders = self.orders_of_show(id);
        let now = self.now;
        let stored = self.pass_terms.entry(id).or_default();
        if let Some(field) = terms.stricter_than(&stored.terms).filter(|_| !orders.is_empty()) {
            return Err(bounds(field, "after the first order, the terms can only be relaxed"));
        }
        if std::mem::replace(&mut stored.terms, terms) == terms {
            return Ok(Outcome::Done);
        }
        if orders.is_empty() {
            stored.is_withheld = terms.code_hours.is_some();
        } else if stored.is_withheld && terms.code_hours.is_none() {
            *stored = ModelPassTerms { terms, is_withheld: false, untold: orders, step_at: now };
        }
        self.emit_for(id, Event::PricingChanged);
        Ok(Outcome::Done)
    }

    pub(super) fn allows_transfers(&self, id: ShowtimeId) -> bool {
        let PassRules { terms, starts_at, .. } = self.pass_rules(id);
        match terms.transfers {
            TransferPolicy::Always => true,
            TransferPolicy::FromHours(hours) => {
                starts_at.is_some_and(|at| self.now.0 + u64::from(hours) * HOUR >= at.0)
            }
            TransferPolicy::Never => false,
        }
    }

    pub(super) fn code_release_at(&self, id: ShowtimeId) -> Option<Timestamp> {
        let stored = self.pass_terms.get(&id)?;
        if stored.is_withheld {
            let lead = u64::from(stored.terms.code_hours?) * HOUR;
            return Some(Timestamp(self.pass_rules(id).starts_at?.0.saturating_sub(lead)));
        }
        (!stored.untold.is_empty()).then_some(stored.step_at)
    }

    pub(super) fn release_codes(&mut self, id: ShowtimeId) {
        let mut stored = self.pass_terms[&id].clone();
        if std::mem::take(&mut stored.is_withheld) {
            stored.untold = self.orders_of_show(id);
            self.emit_for(id, Event::PricingChanged);
        }
        for order in (0..self.bounds.notified_per_step).map_while(|_| stored.untold.pop()) {
            let view = self.orders[self.order_index(order).unwrap()].clone();
            if view.state != OrderState::Completed || view.user.is_counter_customer() {
                continue;
            }
            self.emit_for(id, Event::TicketsReleased { order });
            for line in self.lines(&view) {
                if let (PassHolder::Recipient(transfer), true) = (line.holder, line.state.is_valid()) {
                    self.emit_for(id, Event::TransferredPassReleased { order, transfer });
                }
            }
        }
        stored.step_at = self.now + Millis(20);
        self.pass_terms.insert(id, stored);
    }

    pub(super) fn check_lead_booker(&self, command: &ShardCommand) -> Result<(), Refusal> {
        match command.unnamed_order().and_then(|order| self.holds.get(&order.hold)) {
            Some(hold) if self.pass_rules(hold.showtime).terms.checks_names => {
                Err(bounds("name", "the door checks the lead booker's name, so it is required"))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn is_name_needed(&self, order: &OrderView) -> bool {
        let rules = self.pass_rules(order.showtime);
        let windows = self.shows[&order.showtime].options.windows.iter().map(|it| it.until);
        let end = windows.chain(rules.starts_at.map(|at| at + Millis(24 * HOUR))).max();
        rules.terms.checks_names && order.state == OrderState::Completed && end.is_none_or(|end| self.now < end)
    }

    pub(crate) fn lead_bookers(&self, id: ShowtimeId) -> Vec<LeadBooker> {
        let checks_names = self.pass_rules(id).terms.checks_names;
        let paid =
            self.orders.iter().filter(|it| checks_names && it.showtime == id && it.state == OrderState::Completed);
        paid.filter_map(|it| Some(LeadBooker { order: it.order, name: self.names.get(&it.order)?.clone() })).collect()
    }
}
