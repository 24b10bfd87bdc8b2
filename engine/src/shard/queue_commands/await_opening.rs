//! `AwaitOpening`: reverts an early opening, so that the queue waits for its opening again.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::{AwaitOpening, CancelOrder, Event, Method, Outcome, QueueState, Refusal, ShowtimeId, TicketId};

impl Shard {
    pub(crate) fn await_opening(&mut self, args: &AwaitOpening, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        let now = self.state.now;
        let showtime = self.showtime(id)?;
        let head = &showtime.queue.head;
        let opens_at = showtime.sale().opens_at;
        let is_drawn = showtime.sale().method == Method::Draw;
        match head.state {
            // The round before it has been superseded for good.
            _ if self.tour_of(id).is_some() => return Err(self.wrong_queue_state(self.queue_of(id).showtime())),
            QueueState::Scheduled | QueueState::Prequeue if !head.awaits_beacon => return Ok(Outcome::Done),
            // An opening cannot be reverted after a draw, which is final, or once the scheduled time has passed.
            QueueState::Open | QueueState::Paused if !is_drawn && opens_at.is_none_or(|at| at > now) => {}
            _ => return Err(self.wrong_queue_state(id)),
        }

        if self.state.rules().undoes_early_calls {
            self.undo_calls(id, events);
            self.showtime_mut(id).queue.await_opening(now);
            self.wait_for_opening(id, events);
        } else {
            self.showtime_mut(id).queue.await_opening(now);
            self.deadlines.replace(None, opens_at, Due::Opening(id));
            events.push(id, Event::PrequeueStarted);
        }
        self.schedule_step(id);
        Ok(Outcome::Done)
    }

    /// Revokes the calls, sessions and unpaid holds that an early opening granted. The buyers keep their queue
    /// positions and are called first when the queue opens. Buyers with a payment in progress stay admitted.
    fn undo_calls(&mut self, id: ShowtimeId, events: &mut Events) {
        let queued = self.holds.iter().filter(|(_, hold)| hold.showtime == id && hold.ticket.is_some());
        let holds: Vec<_> = queued.map(|(counter, hold)| (self.hold_id(counter), hold.user, hold.order)).collect();
        for (hold, user, order) in holds {
            match order {
                None => self.release_unordered_hold(hold, events),
                Some(order) if self.pending_payments.get(order.counter()).is_some() => {}
                Some(order) => {
                    let canceled = self.cancel_order(&CancelOrder { order, user }, events);
                    assert!(canceled.is_ok(), "the order of a live hold is not paid");
                }
            }
        }

        let now = self.state.now;
        let mut undone = Vec::new();
        for (at, due) in self.showtimes[&id].admission_deadlines() {
            let queue = &mut self.showtime_mut(id).queue;
            match due {
                Due::Claims(_, segment) => undone.extend(queue.undo_calls(segment, now)),
                Due::RecallClaim(_, ticket) => {
                    queue.undo_recall(ticket, now);
                    undone.push(ticket);
                }
                Due::Session(_, ticket) => {
                    if self.holds_of_ticket(TicketId { queue: id.own_queue(), number: ticket }).next().is_some() {
                        continue;
                    }
                    let showtime = self.showtime_mut(id);
                    showtime.queue.undo_session(ticket, now);
                    showtime.session_extensions.remove(ticket.0);
                    undone.push(ticket);
                }
                _ => continue,
            }
            self.deadlines.remove(at, due);
        }
        if !undone.is_empty() {
            undone.sort_unstable();
            events.push(id, Event::CallsUndone { tickets: undone });
        }
    }

    /// Schedules a queue's opening and, if still in the future, the start of joining. Neither deadline may be set yet.
    /// If the opening time has passed, the queue opens immediately.
    pub(crate) fn wait_for_opening(&mut self, id: ShowtimeId, events: &mut Events) {
        let now = self.state.now;
        let showtime = self.showtime_mut(id);
        let sale = showtime.sale();
        let awaits_beacon = showtime.queue.head.awaits_beacon;
        let joins_at = sale.prequeue_at;
        let opens_at = sale.opens_at;
        let is_drawn = sale.method == Method::Draw;
        if awaits_beacon || joins_at.map_or(is_drawn, |at| at <= now) {
            self.start_prequeue(id, events);
        } else {
            showtime.queue.set_state(QueueState::Scheduled);
            self.deadlines.replace(None, joins_at, Due::Prequeue(id));
            events.push(id, Event::QueueScheduled);
        }
        if !awaits_beacon {
            self.deadlines.replace(None, opens_at, Due::Opening(id));
        }
    }
}
