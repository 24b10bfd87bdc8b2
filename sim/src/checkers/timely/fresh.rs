//! Bounded staleness: in a healthy cluster, a gateway's queue and seat views are no older than configured. Even under
//! faults, its queue view never moves back.

use super::Health;
use crate::checkers::Observation;
use crate::visits::{Event, Said};
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{Sequence, ShowtimeId};
use vestibule_gateway::GatewayConfig;

/// How long gateways may take after a fault to notice connections that are dead, and to open new ones.
const SETTLING: Duration = Duration::from_secs(5);
/// How long an event may take from the leader to a gateway.
const PROPAGATION_MAX: Duration = Duration::from_millis(750);
/// While refreshing, a gateway may serve a status up to this multiple of the configured maximum age.
const STALE_FACTOR: u32 = 4;

/// A gateway with its start count, and a showtime.
type Source = ((usize, u64), ShowtimeId);

pub(super) struct Fresh {
    line_age_max: Duration,
    seats_age_max: Duration,
    /// When each event of a showtime was first applied.
    events: BTreeMap<ShowtimeId, Vec<(Duration, Sequence)>>,
    /// The queue versions returned to clients, with their times, in ascending order.
    shown: BTreeMap<Source, Vec<(Duration, Sequence)>>,
}

/// The last sequence number recorded before `time`, with its time.
fn last_before(list: Option<&Vec<(Duration, Sequence)>>, time: Duration) -> Option<(Duration, Sequence)> {
    let list = list?;
    list[..list.partition_point(|(at, _)| *at < time)].last().copied()
}

impl Fresh {
    pub(super) fn new(config: &GatewayConfig) -> Self {
        Self {
            line_age_max: config.status_age_max * STALE_FACTOR + PROPAGATION_MAX,
            seats_age_max: config.seats_age_max + PROPAGATION_MAX,
            events: BTreeMap::new(),
            shown: BTreeMap::new(),
        }
    }

    pub(super) fn observe(&mut self, observation: &Observation, health: &Health) -> Result<(), String> {
        for record in observation.played.iter().flat_map(|played| played.events()) {
            if let Some(showtime) = record.showtime {
                self.events.entry(showtime).or_default().push((observation.at, record.sequence));
            }
        }
        for event in &observation.visits {
            let Event::Ended { visit, said, through, at } = event else { continue };
            let (what, showtime, sequence, age_max) = match said {
                Said::Line(seen) => ("line", seen.showtime, seen.sequence, self.line_age_max),
                Said::Seats(seen) => ("seats", seen.showtime, seen.sequence, self.seats_age_max),
                _ => continue,
            };
            let shown = || format!("visit @{} was shown the {what} of {showtime} as of event {sequence}", visit.number);
            if health.calm_since.is_some_and(|since| visit.at >= since + SETTLING)
                && let Some((made, owed)) = last_before(self.events.get(&showtime), visit.at.saturating_sub(age_max))
                && sequence < owed
            {
                return Err(format!("{}, but event {owed} was already {:?} old", shown(), visit.at - made));
            }
            if let (Said::Line(_), Some(gateway)) = (said, through) {
                let before = last_before(self.shown.get(&(*gateway, showtime)), visit.at);
                if let Some((_, before)) = before.filter(|(_, before)| sequence < *before) {
                    return Err(format!(
                        "{}, after gateway {} had served a view as of event {before}",
                        shown(),
                        gateway.0
                    ));
                }
                let shown = self.shown.entry((*gateway, showtime)).or_default();
                shown.extend(shown.last().is_none_or(|(_, last)| *last < sequence).then_some((*at, sequence)));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checkers::stage::{Stage, blank_visit, visit_of};
    use crate::visits::{LineSeen, Visit};

    /// A queue status request to gateway 1, `seconds` into the run. `life` is the gateway's start count.
    fn seen(showtime: ShowtimeId, seconds: usize, life: u64, sequence: Sequence) -> Observation {
        let visit = Visit { number: 500 * seconds, through: Some((1, life)), ..blank_visit() };
        let said = Said::Line(LineSeen { showtime, sequence, cursor: 0, joined: 0, entrants: 0 });
        Observation { visits: visit_of(visit, said).into(), ..Observation::default() }
    }

    #[test]
    fn detects_stale_queue_in_healthy_cluster() {
        let mut stage = Stage::without_queue();
        let made = Observation { at: Duration::from_secs(9), ..stage.open() };
        let see = |seconds, sequence, calm_since: Option<u64>| {
            let health = Health { calm_since: calm_since.map(Duration::from_secs), ..Health::default() };
            let mut checker = Fresh::new(&GatewayConfig::default());
            checker.observe(&made, &health)?;
            checker.observe(&seen(stage.showtime(), seconds, 1, sequence), &health)
        };
        see(10, 0, Some(0)).expect("a view may be one second old");
        see(11, 0, Some(0)).expect_err("a view must not be two seconds old");
        see(11, 99, Some(0)).expect("a current view is valid");
        see(11, 0, None).expect("a view may be stale during a fault");
        see(11, 0, Some(7)).expect("a view may be stale just after a fault");
    }

    #[test]
    fn detects_queue_moving_back() {
        let showtime = Stage::without_queue().showtime();
        let mut checker = Fresh::new(&GatewayConfig::default());
        let mut see =
            |seconds, life, sequence| checker.observe(&seen(showtime, seconds, life, sequence), &Health::default());
        see(1, 1, 7).expect("the first view is valid");
        see(2, 2, 6).expect("a restarted gateway may show an older view");
        see(3, 1, 6).expect_err("one gateway's views must be monotonic");
    }
}
