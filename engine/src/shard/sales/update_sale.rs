//! `UpdateSale`: changes parts of a sale.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::{Event, Method, Outcome, QueueState, Refusal, Sale, SalePatch, ShowtimeId, UpdateSale};

impl Shard {
    pub(crate) fn update_sale(&mut self, args: &UpdateSale, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        let (sale, round_sale) = self.check_sale_update(id, &args.patch)?;

        if let Some(sale) = round_sale {
            self.replace_sale(self.queue_of(id).showtime(), &sale, events);
        }
        self.replace_sale(id, &sale, events);
        Ok(Outcome::SaleUpdated { sale: Box::new(self.sale_of(&self.showtimes[&id])) })
    }

    /// The showtime's settings after a change and, for a tour's date, those of its round.
    pub(super) fn check_sale_update(&self, id: ShowtimeId, patch: &SalePatch) -> Result<(Sale, Option<Sale>), Refusal> {
        patch.validate()?;
        let queue = self.queue_of(id);
        let mut patch = patch.clone();
        let mut round_sale = None;
        if queue != id.own_queue() {
            round_sale = Some(self.check_patch(queue.showtime(), &patch.take_queue_part())?);
        }
        Ok((self.check_patch(id, &patch)?, round_sale))
    }

    /// The settings after a change, unless it comes too late.
    fn check_patch(&self, id: ShowtimeId, patch: &SalePatch) -> Result<Sale, Refusal> {
        let showtime = self.showtime(id)?;
        let before = showtime.sale();
        let sale = patch.apply(before);
        if self.tour_of_round(id).is_some() {
            sale.validate_for_round()?
        } else {
            sale.validate()?
        }
        if self.ballot(id).is_some() {
            crate::protocol::tours::check_ballot_method(&sale)?;
        }
        let head = &showtime.queue.head;
        let is_ahead = matches!(head.state, QueueState::Scheduled | QueueState::Prequeue);
        let has_plan = before.method == Method::Draw && before.beacon.is_some();
        for (field, changes, is_late) in [
            ("method", sale.method != before.method, !is_ahead || head.joined > 0 || head.awaits_beacon),
            (
                "beacon",
                sale.beacon != before.beacon,
                // A queue past its opening time is waiting for this beacon round, and would never open without it.
                !is_ahead || head.joined > 0 || head.awaits_beacon || showtime.beacon().is_some(),
            ),
            ("prequeueAt", sale.prequeue_at != before.prequeue_at, head.state != QueueState::Scheduled),
            // The beacon round was chosen to come after the opening time. If the opening moved, buyers could still join
            // once the randomness is known.
            (
                "opensAt",
                sale.opens_at != before.opens_at,
                !is_ahead || head.awaits_beacon || has_plan && head.joined > 0,
            ),
            ("closesAt", sale.closes_at != before.closes_at, head.state == QueueState::Closed),
        ] {
            if changes && is_late {
                return Err(Refusal::out_of_bounds(field, "it is too late to change it"));
            }
        }
        if let Some(tour) = self.tour_of_round(id)
            && sale.opens_at != before.opens_at
        {
            self.check_opening(tour, sale.opens_at)?;
        }
        Ok(sale)
    }

    fn replace_sale(&mut self, id: ShowtimeId, sale: &Sale, events: &mut Events) {
        let before = self.showtimes[&id].sale().clone();
        for (from, to, due) in [
            (before.prequeue_at, sale.prequeue_at, Due::Prequeue(id)),
            (before.opens_at, sale.opens_at, Due::Opening(id)),
            (before.closes_at, sale.closes_at, Due::Closing(id)),
        ] {
            self.deadlines.replace(from, to, due);
        }
        let rules = self.state.rules();
        let now = self.state.now;
        if *sale != before {
            let showtime = self.showtime_mut(id);
            showtime.queue.accrue_credit(now, &before);
            showtime.queue.clamp_credit(sale);
            if sale.admission.rate_per_minute != before.admission.rate_per_minute {
                showtime.queue.reset_rate_samples(now);
            }
            showtime.set_sale(sale.clone());
            if sale.opens_at != before.opens_at && rules.draws_on_time {
                showtime.record_opening_change(before.opens_at, now);
            }
            self.showtimes.move_opening(id, before.opens_at, sale.opens_at);
            self.schedule_step(id);
            self.freed.insert(id);
            events.push(id, Event::SaleUpdated);
            self.start_prequeue_if_unscheduled(id, events);
            if sale.opens_at != before.opens_at {
                self.inform_entrants(id, crate::BallotNews::DrawMoved(sale.opens_at), events);
            }
            if id.is_round() {
                self.update_ballot_ends(id, events);
            }
        }
    }
}
