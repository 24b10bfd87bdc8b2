//! The public count of the people who wait: see [`QueueProfile`].

use super::Queue;
use crate::{CLOSELY_COUNTED_MAX, QueueMark, QueueProfile};

/// The first people in a queue get their exact count.
const EXACT_MAX: u64 = 5;

/// The number of people from one who may get a mark to the next. It bounds the error between two marks.
fn distance_after(ahead: u64) -> u64 {
    match ahead {
        ..EXACT_MAX => 1,
        EXACT_MAX..CLOSELY_COUNTED_MAX => (ahead / 10).max(5),
        _ => ahead,
    }
}

impl Queue {
    pub(crate) fn profile(&self) -> QueueProfile {
        QueueProfile {
            waiting: self.waiting(),
            returned: self.returned_waiting(),
            called: self.head.report.called,
            claimed: self.head.report.claimed,
            cursor: self.head.cursor,
            marks: self.marks(),
        }
    }

    /// The position of the `count`th person who waits, or 0 for nobody. Beyond the end, it is that of a later joiner.
    pub(crate) fn position_of_nth_waiting(&self, count: u64) -> u64 {
        match count.saturating_sub(self.returned_waiting()) {
            0 => self.returned_position(count).unwrap_or(0),
            // No queue has more tickets, and browsers compute exactly with such a number.
            behind => self.gaps.nth_occupied(self.head.cursor, behind.min(u32::MAX.into())),
        }
    }

    /// A position that has at least `count` people ahead of it, wherever those who left before the draw turn out to be.
    pub(crate) fn position_after_waiting(&self, count: u64) -> u64 {
        self.position_of_nth_waiting(count.saturating_add(1 + self.unplaced.len() as u64))
    }

    /// A mark is left out if the previous one already gives its count within 5%.
    fn marks(&self) -> Vec<QueueMark> {
        let mut marks = Vec::new();
        let people = (self.head.joined - self.head.cursor).saturating_sub(self.gaps.len());
        if people == 0 || self.gaps.len() == 0 {
            return marks;
        }
        let mut published = QueueMark { position: self.head.cursor + 1, ahead: 0 };
        let mut candidate = QueueMark { position: self.gaps.nth_occupied(self.head.cursor, 1), ahead: 0 };
        let mut error_max = 0;
        loop {
            let error = published.ahead + (candidate.position - published.position) - candidate.ahead;
            if error > error_max {
                marks.push(candidate);
                published = candidate;
            }
            let distance = distance_after(candidate.ahead).min(people - 1 - candidate.ahead);
            if distance == 0 {
                return marks;
            }
            error_max = candidate.ahead / 20;
            candidate.position = self.gaps.nth_occupied(candidate.position, distance);
            candidate.ahead += distance;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Queue, TicketStanding};
    use crate::bounds::Bounds;
    use crate::testing::rng::SeededRng;
    use crate::{CLOSELY_COUNTED_MAX, LEVEL_MAX, Millis, Rules, Sale, TicketNumber, Timestamp, UserId};

    /// Compares the bound of everybody who waits with a count of the tickets that the queue will call before them.
    fn check(queue: &Queue, seed: u64) {
        let profile = queue.profile();
        let tickets = (1..=queue.head.joined).map(TicketNumber);
        let waiting: Vec<_> = tickets.filter(|&it| queue.standing(it) == TicketStanding::Waiting).collect();
        assert_eq!(profile.waiting, waiting.len() as u64, "seed {seed}");
        assert!(profile.marks.len() <= 60, "seed {seed}: {} marks", profile.marks.len());
        for (ticket, ahead) in waiting.into_iter().zip(0..).filter(|(ticket, _)| ticket.0 > profile.cursor) {
            let shown = profile.ahead_of(ticket.0) + profile.returned;
            assert!(shown >= ahead, "seed {seed}: {shown} shown for {ahead}");
            assert!(ahead > 0 || shown == 0, "seed {seed}: the first is not told that they are next");
            if ahead < CLOSELY_COUNTED_MAX {
                assert!(shown - ahead <= (ahead / 10).max(5), "seed {seed}: {shown} shown for {ahead}");
            }
        }
    }

    #[test]
    fn count_is_a_close_upper_bound_with_departures_and_returns() {
        for seed in 0..40 {
            let mut dice = SeededRng::new(seed);
            let mut sale = Sale::default();
            sale.admission.rate_per_minute = 6_000;
            let mut now = Timestamp(1_000);
            let mut queue = Queue::new(&Bounds::PRODUCTION);
            queue.set_rules(Rules::at(LEVEL_MAX));
            queue.open(now, &sale);
            for _ in 0..8 {
                let joins_max = dice.pick(&[5, 200, 5_000]);
                for _ in 0..=dice.below(joins_max) {
                    queue.join(UserId(queue.head.joined.into()), false, now);
                }
                let first = 1 + dice.below(queue.head.joined);
                let last = (first + dice.below(6_000)).min(queue.head.joined);
                let leaving_percent = dice.pick(&[1, 30, 90, 100]);
                for ticket in (first..=last).map(TicketNumber) {
                    if queue.standing(ticket) == TicketStanding::Waiting && dice.below(100) < leaving_percent {
                        queue.leave(ticket);
                    }
                }
                check(&queue, seed);

                now = now + Millis(1_000);
                if let Some(segment) = queue.step(now, &sale, u64::MAX, Bounds::PRODUCTION.look_ups_per_step).segment {
                    queue.end_segment(segment);
                }
                for ticket in (1..=queue.head.cursor).map(TicketNumber) {
                    if queue.has_missed_call(ticket) && dice.one_in(10) {
                        queue.requeue_after_missed_call(ticket, now);
                    }
                }
                check(&queue, seed);
            }
        }
    }
}
