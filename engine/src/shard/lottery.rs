//! Lots in a line that is in join order. Whoever is there when joining begins presses the button within seconds, and the
//! fastest connection would win. So everybody who joins in the first minute gets a place by lot, by the same proof as in
//! a [draw](crate::draw). Those who join later stand behind them, in join order.
//!
//! This needs time between the begin of joining and the opening: if joining begins with the opening, the first in line
//! is called at once, and the order is that of joining.

use super::Shard;
use super::showtime::Showtime;
use crate::group_state::Events;
use crate::sale::LOTTERY_WINDOW;
use crate::{Event, Method, QueueState, Rules, ShowtimeId, Timestamp};

impl Showtime {
    /// Whether somebody who joins now gets a place by lot, although the line is in join order.
    pub(crate) fn joins_by_lot(&self, rules: Rules) -> bool {
        let (queue, sale) = (&self.queue, self.sale());
        rules.draws_first_joiners
            && sale.method == Method::Fifo
            && sale.prequeue_at.is_some()
            && queue.head.state == QueueState::Prequeue
            && queue.head.draw.is_none()
            && queue.takes_entrants()
    }

    /// When the places of those who joined first are drawn, if there are any and that is still to come: a function of
    /// the state alone.
    pub(super) fn wanted_lots(&self, rules: Rules) -> Option<Timestamp> {
        let is_wanted = self.queue.head.joined > 0 && self.joins_by_lot(rules);
        self.sale().prequeue_at.filter(|_| is_wanted).map(|joins_at| joins_at + LOTTERY_WINDOW)
    }
}

impl Shard {
    /// Draws the places of those who joined first. The deadline is already removed.
    pub(super) fn draw_lots(&mut self, id: ShowtimeId, events: &mut Events) {
        self.showtime_mut(id).lots_due = None;
        self.draw_places(id, events);
        self.schedule_step(id);
    }

    /// Remembers when the list of entrants was closed, unless that was earlier. It closes at its planned time, however
    /// late the group finds out: whoever joined later is not on it.
    pub(super) fn record_entrants_closed(&mut self, id: ShowtimeId) {
        let (rules, now) = (self.state.rules(), self.state.now);
        let showtime = self.showtime_mut(id);
        if !rules.draws_on_time || showtime.draw_times().closed_at.is_some() {
            return;
        }
        let sale = showtime.sale();
        let lots = sale.prequeue_at.filter(|_| sale.method == Method::Fifo).map(|joins_at| joins_at + LOTTERY_WINDOW);
        let planned = [sale.opens_at, lots].into_iter().flatten().filter(|&at| at <= now).min();
        let closed_at = planned.map_or(now, |at| at.max(showtime.updated_at));
        showtime.set_closed_at(closed_at);
    }

    /// Draws the places of all entrants, and publishes how.
    pub(super) fn draw_places(&mut self, id: ShowtimeId, events: &mut Events) {
        self.record_entrants_closed(id);
        let showtime = self.showtime_mut(id);
        let (secret, beacon) = (*showtime.draw_secret(), showtime.beacon().cloned());
        showtime.queue.draw(&secret, beacon.as_ref());
        let bundle = showtime.draw_bundle().expect("it was drawn just now");
        events.push(id, Event::DrawPublished(Box::new(bundle)));
    }
}
