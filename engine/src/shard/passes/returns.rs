//! `SetReturnTerms`, `ReturnPasses` and `RefundPasses`: refunds of particular passes.

use super::StoredLines;
use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::{
    Event, Money, OrderId, OrderState, OrderView, Outcome, PassHolder, PassRefusal, Places, RefundPasses, Refusal,
    ReturnPasses, ReturnTerms, SetReturnTerms, ShowtimeId, SpotId,
};
use std::collections::BTreeSet;

/// The reason of a return's refund.
const REASON: &str = "returned by the buyer";

/// Checks the number of lines, and returns them in order and without repetitions.
fn distinct_spots(spots: &[SpotId]) -> Result<Vec<SpotId>, Refusal> {
    if !(1..=1_000).contains(&spots.len()) {
        return Err(Refusal::out_of_bounds("spots", format!("{} is not between 1 and 1000", spots.len())));
    }
    Ok(spots.iter().copied().collect::<BTreeSet<_>>().into_iter().collect())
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
    pub(super) fn check_no_conflict(&self, order: &OrderView, spot: SpotId) -> Result<(), PassRefusal> {
        let mut conflicts = self.passes.conflicts.with_prefix(&[order.showtime.0, order.order.0, u64::from(spot.0)]);
        if conflicts.next().is_some() { Err(PassRefusal::Used) } else { Ok(()) }
    }

    pub(super) fn check_return(&self, order: &OrderView, all: &StoredLines, spot: SpotId) -> Result<(), PassRefusal> {
        self.check_disposable(order, all, spot, PassHolder::Buyer)?;
        self.check_no_conflict(order, spot)?;
        let terms = self.return_terms(order.showtime).ok_or(PassRefusal::ReturnsNotAllowed)?;
        // The showtime may have been moved to before the deadline.
        let until = self.notifications.start_of(order.showtime).map_or(terms.until, |start| start.min(terms.until));
        if self.state.now >= until {
            return Err(PassRefusal::ReturnsClosed);
        }
        let showtime = &self.showtimes[&order.showtime];
        if terms.only_with_waitlist
            && !showtime.categories_of(&Places::from_iter([spot])).all(|it| showtime.is_wanted(it.0))
        {
            return Err(PassRefusal::NobodyWaiting);
        }
        Ok(())
    }

    pub(crate) fn return_passes(&mut self, args: &ReturnPasses, events: &mut Events) -> Result<Outcome, Refusal> {
        let spots = distinct_spots(&args.spots)?;
        let order = self.order_of(args.order, args.user)?;
        let (showtime, all) = (order.showtime, self.lines_of(order));
        spots.iter().try_for_each(|&spot| self.check_return(order, &all, spot))?;

        let (outcome, amount) = self.refund_lines(args.order, &spots, REASON, events)?;
        events.push(showtime, Event::PassesReturned { order: args.order, spots, amount });
        Ok(outcome)
    }

    pub(crate) fn refund_passes(&mut self, args: &RefundPasses, events: &mut Events) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "reason", &args.reason, 0, 200)?;
        let spots = distinct_spots(&args.spots)?;
        let order = self.order(args.order)?;
        if order.state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        let all = self.lines_of(order);
        for &spot in &spots {
            if all.line(spot).ok_or(PassRefusal::NotFound)?.is_void {
                return Err(PassRefusal::NotValid.into());
            }
        }

        let (outcome, amount) = self.refund_lines(args.order, &spots, &args.reason, events)?;
        self.report_withdrawal(args.order, amount, events);
        Ok(outcome)
    }

    /// Refunds valid lines of a completed order. Returns the outcome and the amount that became due.
    fn refund_lines(
        &mut self,
        id: OrderId,
        spots: &[SpotId],
        reason: &str,
        events: &mut Events,
    ) -> Result<(Outcome, Money), Refusal> {
        let refund = self.refund_of_places(self.order(id)?, spots.iter().copied().collect(), Some(spots))?;
        let amount = refund.amount;
        Ok((self.apply_refund(id, refund, reason, events), amount))
    }
}
