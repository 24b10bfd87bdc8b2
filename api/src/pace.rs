//! Polling intervals for clients, which grow with the length of the queue.

use vestibule_engine::{Millis, QueueState, ShowtimeView, TicketState, TicketView};

/// The budget of ticket or queue status polls per second, across all gateways.
const POLLS_PER_SECOND: u64 = 10_000;
/// The longest period over which polls are spread.
const SPREAD_SECS_MAX: u64 = 60;

/// The seconds needed for this many clients to poll once within the budget.
fn spread_secs(people: u64) -> u64 {
    (people / POLLS_PER_SECOND).min(SPREAD_SECS_MAX)
}

/// The polling interval for the public queue status.
pub(crate) fn refresh_after_secs(view: &ShowtimeView) -> u64 {
    match view.state {
        QueueState::Scheduled => 15,
        QueueState::Prequeue | QueueState::Open | QueueState::Paused => {
            spread_secs(view.joined.saturating_sub(view.cursor)).max(5)
        }
        QueueState::Closed => 30,
    }
}

/// The polling interval for a queue ticket, 1 to 90 seconds. Clients near the front poll more often, and jitter keeps
/// them from polling simultaneously. `wait` is the time until the queue opens, if known.
pub fn poll_after_secs(ticket: &TicketView, wait: Option<Millis>) -> u64 {
    let before = spread_secs(ticket.ahead.unwrap_or(ticket.number.0));
    let secs = match ticket.state {
        TicketState::Prequeue => match wait.map_or(0, |wait| wait.0.div_ceil(1_000)) {
            0 => 5 + before,
            // Positions are known only after the opening, so an earlier poll is wasted. Schedule all polls after the
            // opening, staggered by ticket number.
            secs @ 1..30 => return secs + 1 + ticket.number.0 / POLLS_PER_SECOND % SPREAD_SECS_MAX,
            secs => secs / 2,
        },
        TicketState::Waiting => ticket.eta_secs.map_or(10 + before, |eta| eta / 4),
        TicketState::Called => 1,
        TicketState::Shopping => 10,
        TicketState::Done | TicketState::Left | TicketState::Expired | TicketState::Closed => 30,
    };
    if secs <= 4 {
        return secs.max(1);
    }
    // Jitter of ±20% by ticket number. Knuth's multiplicative hash spreads neighbouring numbers.
    let spread = (ticket.number.0.wrapping_mul(2_654_435_761) >> 8) % 401;
    let max = before.max(30);
    (secs.min(max) * (800 + spread) / 1_000).clamp(1, max)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;
    use vestibule_engine::{GroupId, ShowtimeId, TicketNumber, UserId};

    fn ticket(number: u64, state: TicketState) -> TicketView {
        TicketView {
            queue: ShowtimeId::new(GroupId(1), 1).own_queue(),
            number: TicketNumber(number),
            user: UserId(1),
            state,
            place: None,
            ahead: None,
            eta_secs: None,
            claim_by: None,
            session_expires_at: None,
        }
    }

    /// A histogram of the polling intervals given to a million clients.
    fn poll_histogram(wait: Option<Millis>, view: impl Fn(u64) -> TicketView) -> BTreeMap<u64, u64> {
        let mut asks = BTreeMap::new();
        for number in 1..=1_000_000 {
            *asks.entry(poll_after_secs(&view(number), wait)).or_default() += 1;
        }
        asks
    }

    #[test]
    fn polls_are_staggered_after_opening() {
        let asks = poll_histogram(Some(Millis(8_000)), |number| ticket(number, TicketState::Prequeue));
        assert!(asks.keys().all(|secs| (9..=68).contains(secs)), "{asks:?}");
        assert!(asks.values().all(|&count| count <= 2 * POLLS_PER_SECOND), "{asks:?}");
        // In a small queue, clients poll right after the opening.
        assert_eq!(poll_after_secs(&ticket(7, TicketState::Prequeue), Some(Millis(8_000))), 9);
    }

    #[test]
    fn back_of_long_queue_polls_less_often() {
        let waiting = |ahead| TicketView {
            place: Some(ahead + 1),
            ahead: Some(ahead),
            ..ticket(ahead + 1, TicketState::Waiting)
        };
        // There is no ETA, as when the queue is paused.
        let per_second: f64 =
            poll_histogram(None, waiting).iter().map(|(&secs, &count)| count as f64 / secs as f64).sum();
        assert!(per_second < 40_000.0, "{per_second}");
        assert!((8..=12).contains(&poll_after_secs(&waiting(100), None)));
    }
}
