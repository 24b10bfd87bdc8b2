//! The lottery for the first minute of a FIFO queue.
//!
//! Buyers who are waiting when joining begins all press the button within seconds, so the fastest connection would win.
//! Instead, all who join in the first minute get random positions, with the same proof as in a [draw](crate::draw).
//! Later buyers follow in join order.
//!
//! The lottery needs joining to begin before the opening. Otherwise the first buyer is called immediately, and the
//! queue is in plain join order.
//!
//! The positions are known at `lotsUntil`, or at the opening if that is earlier.

use crate::group_state::Events;
use crate::protocol::sale::LOTTERY_WINDOW;
use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{Event, Method, QueueState, Rules, ShowtimeId, Timestamp};

impl Showtime {
    /// Whether a buyer who joins this FIFO queue now enters the lottery.
    pub(crate) fn accepts_lottery_entrants(&self, rules: Rules) -> bool {
        let queue = &self.queue;
        let sale = self.sale();
        rules.draws_first_joiners
            && sale.method == Method::Fifo
            && sale.prequeue_at.is_some()
            && queue.head.state == QueueState::Prequeue
            && queue.head.draw.is_none()
            && queue.takes_entrants()
    }

    /// When the lottery is due, if it has entrants and has not run yet. Depends only on the state.
    pub(in crate::shard) fn compute_lottery_due(&self, rules: Rules) -> Option<Timestamp> {
        let is_wanted = self.queue.head.joined > 0 && self.accepts_lottery_entrants(rules);
        if !is_wanted {
            return None;
        }
        Some(self.sale().prequeue_at? + LOTTERY_WINDOW)
    }
}

impl Shard {
    /// Runs the lottery. The caller has already removed the deadline.
    pub(in crate::shard) fn run_lottery(&mut self, id: ShowtimeId, events: &mut Events) {
        self.showtime_mut(id).lottery_due = None;
        self.draw_positions(id, events);
        self.schedule_step(id);
    }

    /// Records when the entrant list closed, unless already recorded. This is the scheduled time even if the group
    /// processes the deadline late, because buyers who joined after that time are not entrants.
    pub(in crate::shard) fn record_entrants_closed(&mut self, id: ShowtimeId) {
        let rules = self.state.rules();
        let now = self.state.now;
        let showtime = self.showtime_mut(id);
        if !rules.draws_on_time || showtime.draw_times().closed_at.is_some() {
            return;
        }
        let sale = showtime.sale();
        let lots = match sale.prequeue_at {
            Some(joins_at) if sale.method == Method::Fifo => Some(joins_at + LOTTERY_WINDOW),
            _ => None,
        };
        let planned = [sale.opens_at, lots].into_iter().flatten().filter(|&at| at <= now).min();
        let closed_at = planned.map_or(now, |at| at.max(showtime.updated_at));
        showtime.set_closed_at(closed_at);
    }

    /// Draws the entrants' positions and publishes the data needed to verify the draw.
    pub(in crate::shard) fn draw_positions(&mut self, id: ShowtimeId, events: &mut Events) {
        self.record_entrants_closed(id);
        let showtime = self.showtime_mut(id);
        let secret = *showtime.draw_secret();
        let beacon = showtime.beacon().cloned();
        showtime.queue.draw(&secret, beacon.as_ref());
        let bundle = showtime.draw_bundle().expect("the draw was just completed");
        events.push(id, Event::DrawPublished(Box::new(bundle)));
    }
}
