//! `SetReturnTerms`, `ReturnPasses` and `RefundPasses`: refunds of particular passes.

use super::StoredLines;
use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::{
    Event, LineId, Money, OrderId, OrderState, OrderView, Outcome, PassHolder, PassRefusal, Places, RefundPasses,
    Refusal, ReturnPasses, ReturnTerms, SetReturnTerms, ShowtimeId,
};
use std::collections::BTreeSet;

/// The reason of a return's refund.
const REASON: &str = "returned by the buyer";

/// An order's passes that are not void.
#[derive(Default)]
pub(in crate::shard) struct PassesByUse {
    /// The passes that have admitted nobody.
    pub(in crate::shard) unused: Vec<LineId>,
    /// How many of the unused passes somebody else has accepted.
    pub(in crate::shard) transferred: u32,
    pub(in crate::shard) used: u32,
}

/// Checks the number of lines, and returns them in order and without repetitions.
fn distinct_line_ids(line_ids: &[LineId]) -> Result<Vec<LineId>, Refusal> {
    if !(1..=1_000).contains(&line_ids.len()) {
        return Err(Refusal::out_of_bounds("spots", format!("{} is not between 1 and 1000", line_ids.len())));
    }
    Ok(line_ids.iter().copied().collect::<BTreeSet<_>>().into_iter().collect())
}

impl Shard {
    pub(crate) fn set_return_terms(&mut self, args: &SetReturnTerms) -> Result<Outcome, Refusal> {
        self.seated_showtime(args.showtime)?;

        match args.terms {
            Some(terms) => self.passes.return_terms.insert([args.showtime.0], terms),
            None => _ = self.passes.return_terms.remove([args.showtime.0]),
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn return_terms(&self, id: ShowtimeId) -> Option<ReturnTerms> {
        self.passes.return_terms.get(&[id.0]).copied()
    }

    /// Refuses a pass whose guest an offline door has admitted.
    pub(super) fn check_no_conflict(&self, order: &OrderView, line_id: LineId) -> Result<(), PassRefusal> {
        let mut conflicts = self.passes.conflicts.with_prefix(&[order.showtime.0, order.order.0, u64::from(line_id.0)]);
        if conflicts.next().is_some() { Err(PassRefusal::Used) } else { Ok(()) }
    }

    pub(in crate::shard) fn passes_by_use(&self, order: &OrderView) -> PassesByUse {
        let all = self.lines_of(order);
        let mut passes = PassesByUse::default();
        for line in all.lines.iter().filter(|line| !line.is_void) {
            if self.presence(order, line.id).is_used || self.check_no_conflict(order, line.id).is_err() {
                passes.used += 1;
            } else {
                passes.unused.push(line.id);
                passes.transferred += u32::from(all.holder(line.id) != PassHolder::Buyer);
            }
        }
        passes
    }

    pub(super) fn check_return(
        &self,
        order: &OrderView,
        all: &StoredLines,
        line_id: LineId,
    ) -> Result<(), PassRefusal> {
        self.check_disposable(order, all, line_id, PassHolder::Buyer)?;
        self.check_no_conflict(order, line_id)?;
        let terms = self.return_terms(order.showtime).ok_or(PassRefusal::ReturnsNotAllowed)?;
        // The showtime may have been moved to before the deadline.
        let until = self.notifications.start_of(order.showtime).map_or(terms.until, |start| start.min(terms.until));
        if self.state.now >= until {
            return Err(PassRefusal::ReturnsClosed);
        }
        let showtime = &self.showtimes[&order.showtime];
        if terms.only_with_waitlist
            && !showtime.categories_of(&Places::from_iter([line_id])).all(|it| showtime.is_wanted(it.0))
        {
            return Err(PassRefusal::NobodyWaiting);
        }
        Ok(())
    }

    /// Validates a return, and prices it.
    pub(crate) fn quote_return(&self, args: &ReturnPasses) -> Result<Money, Refusal> {
        let line_ids = distinct_line_ids(&args.line_ids)?;
        let order = self.order_of(args.order, args.user)?;
        let all = self.lines_of(order);
        line_ids.iter().try_for_each(|&line_id| self.check_return(order, &all, line_id))?;
        Ok(self.refund_of_places(order, line_ids.iter().copied().collect(), Some(&line_ids))?.amount)
    }

    pub(crate) fn return_passes(&mut self, args: &ReturnPasses, events: &mut Events) -> Result<Outcome, Refusal> {
        self.quote_return(args)?;
        let line_ids = distinct_line_ids(&args.line_ids)?;
        let showtime = self.order(args.order)?.showtime;

        let (outcome, amount) = self.refund_lines(args.order, &line_ids, REASON, events)?;
        if self.state.rules().keeps_order_accounts {
            self.attributes_mut(args.order).returned += amount.amount;
        }
        events.push(showtime, Event::PassesReturned { order: args.order, line_ids, amount });
        Ok(outcome)
    }

    pub(crate) fn quote_refund(&self, args: &RefundPasses) -> Result<Money, Refusal> {
        check_user_text(self.state.rules(), "reason", &args.reason, 0, 200)?;
        let line_ids = distinct_line_ids(&args.line_ids)?;
        let order = self.order(args.order)?;
        if order.state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        let all = self.lines_of(order);
        for &line_id in &line_ids {
            if all.line(line_id).ok_or(PassRefusal::NotFound)?.is_void {
                return Err(PassRefusal::NotValid.into());
            }
        }
        Ok(self.refund_of_places(order, line_ids.iter().copied().collect(), Some(&line_ids))?.amount)
    }

    pub(crate) fn refund_passes(&mut self, args: &RefundPasses, events: &mut Events) -> Result<Outcome, Refusal> {
        self.quote_refund(args)?;
        let line_ids = distinct_line_ids(&args.line_ids)?;

        let (outcome, amount) = self.refund_lines(args.order, &line_ids, &args.reason, events)?;
        self.report_withdrawal(args.order, amount, events);
        Ok(outcome)
    }

    /// Refunds valid lines of a completed order. Returns the outcome and the amount that became due.
    pub(in crate::shard) fn refund_lines(
        &mut self,
        id: OrderId,
        line_ids: &[LineId],
        reason: &str,
        events: &mut Events,
    ) -> Result<(Outcome, Money), Refusal> {
        let refund = self.refund_of_places(self.order(id)?, line_ids.iter().copied().collect(), Some(line_ids))?;
        let amount = refund.amount;
        Ok((self.apply_refund(id, refund, reason, events), amount))
    }
}
