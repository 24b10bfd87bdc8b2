//! Each idempotency key has one outcome. A retry with the same key returns the first response through any gateway, and
//! a key is valid for only one request. A key counts as unused once its request may have been evicted.

use super::{Checker, Observation};
use crate::clock::{EPOCH, LOG_TIME_AHEAD_MAX};
use crate::visits::{Event, HttpAction, Said};
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{Event as Fact, UserId};

/// The requests that were made under a key.
struct KeyUsage {
    /// The start time of the first request.
    since: Duration,
    /// Each different request, with its first final answer.
    all: Vec<(HttpAction, Said)>,
}

/// Checks that each idempotency key has one outcome.
#[derive(Default)]
pub struct OneAnswer {
    /// The requests under each key of each buyer.
    keys: BTreeMap<(UserId, String), KeyUsage>,
    /// The shortest request retention time that any group has had. `None` if the default was never changed.
    age_max: Option<Duration>,
    /// The largest lag of log time behind true time. Log time may catch up in one jump, which evicts requests sooner.
    lag_max: Duration,
}

/// Whether the response shows that the request was applied.
fn is_done(said: &Said) -> bool {
    matches!(said, Said::Hold(_) | Said::Order(_) | Said::Payment(..) | Said::Done)
}

/// Whether this answer is final.
fn is_final(action: &HttpAction, said: &Said) -> bool {
    match said {
        // An expired token says nothing about the request.
        Said::Refused(status, code) => {
            // A payment that had to wait for another one may succeed later, but an order that has ended stays so.
            *status != 401 && (!matches!(action, HttpAction::Pay(..)) || code == "wrong_order_state")
        }
        said => is_done(said),
    }
}

impl OneAnswer {
    fn record_response(
        &mut self,
        user: UserId,
        key: &str,
        action: &HttpAction,
        said: &Said,
        (begun, at): (Duration, Duration),
    ) -> Result<(), String> {
        let first = || KeyUsage { since: begun, all: Vec::new() };
        let KeyUsage { since, all } = self.keys.entry((user, key.to_owned())).or_insert_with(first);
        // Log time may be a little ahead.
        if self.age_max.is_some_and(|age_max| at + LOG_TIME_AHEAD_MAX + self.lag_max > *since + age_max) {
            return Ok(());
        }
        let known = all.iter().find(|(known, _)| known == action);
        if let Some((_, first)) = known {
            let is_denied = matches!(said, Said::Refused(status, _) if *status != 401) && is_done(first);
            if (is_final(action, said) || is_denied) && first != said {
                return Err(format!("identical requests with idempotency key {key} returned {first:?}, then {said:?}"));
            }
            return Ok(());
        }
        if is_done(said)
            && let Some((other, first)) = all.iter().find(|(_, first)| is_done(first))
        {
            return Err(format!(
                "idempotency key {key} was accepted for two different requests: {other:?} ({first:?}), then \
                 {action:?} ({said:?})"
            ));
        }
        if is_final(action, said) {
            all.push((action.clone(), said.clone()));
        }
        Ok(())
    }
}

impl Checker for OneAnswer {
    fn name(&self) -> &'static str {
        "one answer"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for record in observation.played.iter().flat_map(|played| played.events()) {
            if let Fact::LimitsChanged { request_age_max, .. } = record.event {
                let age = Duration::from_millis(request_age_max.0);
                self.age_max = Some(self.age_max.map_or(age, |least| least.min(age)));
            }
        }
        for at in observation.played.iter().filter_map(|played| played.at) {
            self.lag_max = self.lag_max.max((EPOCH + observation.at).saturating_sub(Duration::from_millis(at.0)));
        }
        for event in &observation.visits {
            let Event::Ended { visit, said, at, .. } = event else { continue };
            if let (Some(user), Some(key)) = (visit.user, &visit.key) {
                self.record_response(user, key, &visit.action, said, (visit.at, *at))
                    .map_err(|what| format!("visit @{}: {what}", visit.number))?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{blank_visit, visit_of};
    use super::*;
    use crate::visits::{HoldSeen, Visit};
    use vestibule_engine::{GroupId, HoldId, SeatId, ShowtimeId, Timestamp};

    const SHOWTIME: ShowtimeId = ShowtimeId::new(GroupId(1), 1);

    fn held(number: u64) -> Said {
        let hold = HoldId::new(GroupId(1), number);
        Said::Hold(HoldSeen { hold, showtime: SHOWTIME, seats: vec![SeatId(4)], total: 1, expires_at: Timestamp(5) })
    }

    fn refused(status: u16) -> Said {
        Said::Refused(status, "no".to_owned())
    }

    fn check(asked: &[(u128, &str, &str, Said)]) -> Result<(), String> {
        let mut observation = Observation::default();
        for (number, (user, key, wish, said)) in asked.iter().enumerate() {
            let user = Some(UserId(*user));
            let key = Some((*key).to_owned());
            let action = HttpAction::Hold(SHOWTIME, (*wish).to_owned());
            observation.visits.extend(visit_of(Visit { number, user, key, action, ..blank_visit() }, said.clone()));
        }
        OneAnswer::default().observe(&observation)
    }

    #[test]
    fn a_second_answer_under_one_key_is_noticed() {
        check(&[(1, "k", "A", held(1)), (1, "k", "A", held(1))]).expect("a retry may repeat the response");
        check(&[(1, "k", "A", held(1)), (1, "k", "A", held(2))]).expect_err("a retry must return the same hold");
        check(&[(1, "k", "A", held(1)), (2, "k", "A", held(2))]).expect("keys are scoped to a buyer");
        check(&[(1, "k", "A", held(1)), (1, "l", "A", held(2))]).expect("keys are independent");
        check(&[(1, "k", "A", refused(409)), (1, "k", "A", held(1))]).expect_err("a refusal must be final");
        check(&[(1, "k", "A", held(1)), (1, "k", "A", refused(409))]).expect_err("a success must be final");
        check(&[(1, "k", "A", held(1)), (1, "k", "A", refused(401))]).expect("a retry's token may expire");
        check(&[(1, "k", "A", Said::Unknown(String::new())), (1, "k", "A", held(1))]).expect("a retry may succeed");
    }

    /// Whether a request first sent at `since` may get a different response at `at`, given five minutes of retention
    /// and a log time lag of one minute.
    fn may_be_evicted(since: u64, at: u64) -> bool {
        let since = Duration::from_secs(since);
        let at = Duration::from_secs(at);
        let mut checker = OneAnswer {
            age_max: Some(Duration::from_mins(5)),
            lag_max: Duration::from_mins(1),
            ..OneAnswer::default()
        };
        let action = HttpAction::Hold(SHOWTIME, String::new());
        checker.record_response(UserId(1), "k", &action, &held(1), (since, since)).expect("the response is the first");
        checker.record_response(UserId(1), "k", &action, &held(2), (at, at)).is_ok()
    }

    #[test]
    fn response_may_differ_only_after_eviction() {
        // Log time may be ahead of true time, and may have caught up on its lag.
        let soonest = 7 + 5 * 60 - 60 - LOG_TIME_AHEAD_MAX.as_secs();
        assert!(!may_be_evicted(7, soonest - 1));
        assert!(may_be_evicted(7, soonest + 1));
        check(&[(1, "k", "A", held(1)), (1, "k", "A", held(2))]).expect_err("keys must not expire by default");
    }

    #[test]
    fn detects_key_accepted_for_two_requests() {
        check(&[(1, "k", "A", held(1)), (1, "k", "B", refused(422)), (1, "k", "A", held(1))])
            .expect("key reuse is refused");
        check(&[(1, "k", "A", held(1)), (1, "k", "B", held(2))]).expect_err("one key must not serve two requests");
        check(&[(1, "k", "A", held(1)), (1, "k", "B", held(1))]).expect_err("a different request must be refused");
    }
}
