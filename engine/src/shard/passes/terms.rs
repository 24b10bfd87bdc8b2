//! `ShowtimeChange::PassTerms`: when passes can be transferred, when their codes appear, and whether doors check names.

use crate::group_state::Events;
use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::shard::attributes::CodeState;
use crate::shard::deadlines::Due;
use crate::{
    Event, LeadBooker, LeadBookerPage, Millis, OrderState, OrderView, PassHolder, PassRules, PassTerms, Refusal,
    ShardCommand, ShowtimeId, Timestamp,
};

/// The delay between two batches of a release.
const STEP_PAUSE: Millis = Millis(20);
/// How long after its start a date without entry days is over.
const DATE_LENGTH: Millis = Millis::from_secs(86_400);

impl Shard {
    pub(in crate::shard) fn pass_rules(&self, id: ShowtimeId) -> PassRules {
        let Some(stored) = self.attributes.get(&id).filter(|it| it.pass_terms != PassTerms::default()) else {
            return PassRules::default();
        };
        let withholds_codes = stored.codes == CodeState::Withheld;
        PassRules { terms: stored.pass_terms, starts_at: self.notifications.start_of(id), withholds_codes }
    }

    /// The box office prints its tickets at once.
    pub(in crate::shard) fn pass_rules_of_order(&self, order: &OrderView) -> PassRules {
        let rules = self.pass_rules(order.showtime);
        PassRules { withholds_codes: rules.withholds_codes && !order.user.is_counter_customer(), ..rules }
    }

    pub(in crate::shard) fn set_pass_terms(
        &mut self,
        id: ShowtimeId,
        terms: PassTerms,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        self.check_pass_terms(id, terms)?;
        let before = self.pass_rules(id);
        let orders = self.showtimes[&id].orders.len() as u64;
        if terms == before.terms {
            return Ok(());
        }

        let now = self.state.now;
        let due_before = self.code_release_due(id);
        let stored = self.attributes.get_or_default(id);
        stored.pass_terms = terms;
        if orders == 0 {
            stored.codes = if terms.code_hours.is_some() { CodeState::Withheld } else { CodeState::Shown };
        } else if before.withholds_codes && terms.code_hours.is_none() {
            stored.codes = CodeState::Announcing { left: orders, step_at: now };
        }
        self.deadlines.replace(due_before, self.code_release_due(id), Due::CodeRelease(id));
        events.push(id, Event::PricingChanged);
        Ok(())
    }

    pub(in crate::shard) fn check_pass_terms(&self, id: ShowtimeId, terms: PassTerms) -> Result<(), Refusal> {
        terms.validate()?;
        if let Some(field) = terms.stricter_than(&self.pass_rules(id).terms)
            && !self.showtimes[&id].orders.is_empty()
        {
            return Err(Refusal::out_of_bounds(field, "after the first order, the terms can only be relaxed"));
        }
        Ok(())
    }

    pub(in crate::shard) fn code_release_due(&self, id: ShowtimeId) -> Option<Timestamp> {
        match self.attributes.get(&id)?.codes {
            CodeState::Shown => None,
            CodeState::Withheld => self.pass_rules(id).codes_at(),
            CodeState::Announcing { step_at, .. } => Some(step_at),
        }
    }

    pub(in crate::shard) fn code_release_deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.attributes.keys().filter_map(|&id| Some((self.code_release_due(id)?, Due::CodeRelease(id))))
    }

    /// Shows the codes, and tells the next batch of their holders, newest first. The caller has already removed the
    /// deadline.
    pub(in crate::shard) fn release_next_codes(&mut self, id: ShowtimeId, events: &mut Events) {
        let counters = &self.showtimes[&id].orders;
        let end = if let CodeState::Announcing { left, .. } = self.attributes[&id].codes {
            left
        } else {
            events.push(id, Event::PricingChanged);
            counters.len() as u64
        };
        let left = end.saturating_sub(self.state.bounds.notified_per_step);
        let orders = counters[left as usize..end as usize].iter().rev().filter_map(|&counter| self.orders.get(counter));
        for order in orders.filter(|it| it.state == OrderState::Completed && !it.user.is_counter_customer()) {
            events.push(id, Event::TicketsReleased { order: order.order });
            let Some(all) = self.passes.lines.get(order.order.counter()) else { continue };
            for line in all.lines.iter().filter(|line| !line.is_void) {
                if let PassHolder::Recipient(transfer) = all.holder(line.id) {
                    events.push(id, Event::TransferredPassReleased { order: order.order, transfer });
                }
            }
        }
        let step_at = self.state.now + STEP_PAUSE;
        self.attributes.get_or_default(id).codes =
            if left == 0 { CodeState::Shown } else { CodeState::Announcing { left, step_at } };
        self.deadlines.replace(None, self.code_release_due(id), Due::CodeRelease(id));
    }

    /// Refuses an online order without a name, if the doors check it.
    pub(in crate::shard) fn check_lead_booker(&self, command: &ShardCommand) -> Result<(), Refusal> {
        let hold = command.unnamed_order().and_then(|order| self.live_hold(order.hold));
        if hold.is_some_and(|hold| self.pass_rules(hold.showtime).terms.checks_names) {
            return Err(Refusal::out_of_bounds("name", "the door checks the lead booker's name, so it is required"));
        }
        Ok(())
    }

    /// Whether a door may still ask for this order's name, so that its erasure must wait.
    pub(in crate::shard) fn is_name_needed(&self, order: &OrderView) -> bool {
        let id = order.showtime;
        let rules = self.pass_rules(id);
        if !rules.terms.checks_names || order.state != OrderState::Completed {
            return false;
        }
        let last_day = self.options_of(id).and_then(|options| options.windows.iter().map(|it| it.until).max());
        rules.starts_at.map(|at| at + DATE_LENGTH).max(last_day).is_none_or(|end| self.state.now < end)
    }

    /// One page of the names that the doors check. `from` counts the showtime's orders.
    pub(in crate::shard) fn lead_bookers(&self, id: ShowtimeId, from: u64) -> LeadBookerPage {
        let mut page = LeadBookerPage::default();
        if !self.pass_rules(id).terms.checks_names {
            return page;
        }
        let mut budget = QueryBudget::new(&self.state.bounds);
        let counters = usize::try_from(from).ok().and_then(|from| self.showtimes[&id].orders.get(from..));
        for (&counter, read) in counters.unwrap_or_default().iter().zip(1..) {
            let order = self.orders.get(counter).filter(|order| order.state == OrderState::Completed);
            if let Some((order, name)) = order.zip(self.names.get(counter)) {
                page.bookers.push(LeadBooker { order: order.order, name: name.clone() });
            }
            budget.spend(2 * self.orders.read_cost(counter) + cost::COPY);
            if budget.is_spent() {
                page.next = Some(from + read);
                break;
            }
        }
        page
    }
}
