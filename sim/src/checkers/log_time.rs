//! Log time is never far ahead of true time. Otherwise holds would expire early, and then nothing would expire until
//! true time caught up. At most one clock is badly skewed at a time, so that the other nodes can detect the skew.

use super::{Checker, Observation};
use crate::clock::{EPOCH, LOG_TIME_AHEAD_MAX};
use std::time::Duration;

/// Checks that log time is never far ahead of true time.
pub struct LogTime;

impl Checker for LogTime {
    fn name(&self) -> &'static str {
        "log time"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        let latest = EPOCH + observation.at + LOG_TIME_AHEAD_MAX;
        let ahead =
            observation.played.iter().find(|played| played.at.is_some_and(|at| Duration::from_millis(at.0) > latest));
        match ahead {
            Some(played) => {
                let at = played.at.unwrap_or_default();
                let ahead = Duration::from_millis(at.0).saturating_sub(EPOCH + observation.at);
                Err(format!(
                    "{}: the timestamp of entry {} is {ahead:?} ahead of true time",
                    played.group, played.position.index
                ))
            }
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;

    #[test]
    fn a_stamp_that_is_far_ahead_is_noticed() {
        let mut stage = Stage::without_queue();
        let latest = (EPOCH + LOG_TIME_AHEAD_MAX).as_millis() as u64;
        stage.set_time(latest);
        let mut observation = stage.create();
        observation.at = Duration::ZERO;
        LogTime.observe(&observation).expect("log time may lead by the allowed clock skew");
        stage.set_time(latest + 1);
        let mut observation = stage.tick(latest + 1);
        observation.at = Duration::ZERO;
        LogTime.observe(&observation).expect_err("log time must stay within the allowed clock skew");
    }
}
