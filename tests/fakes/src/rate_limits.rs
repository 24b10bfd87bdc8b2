//! An account's rate limits: 100 requests in any second, and 25 per endpoint.
//!
//! They use tokio's clock, so that a test can freeze or advance the wall clock independently.

use std::collections::VecDeque;
use std::time::Duration;
use tokio::time::Instant;

const TOTAL_MAX: usize = 100;
const PER_ENDPOINT_MAX: usize = 25;

#[derive(Default)]
pub(crate) struct Limits {
    last_second: VecDeque<(Instant, String)>,
    pub(crate) refused: u64,
}

impl Limits {
    /// Counts a request, and returns whether it is allowed.
    pub(crate) fn admit(&mut self, endpoint: &str) -> bool {
        let now = Instant::now();
        self.last_second.retain(|(at, _)| now - *at < Duration::from_secs(1));
        let here = self.last_second.iter().filter(|(_, other)| other == endpoint).count();
        let passes = self.last_second.len() < TOTAL_MAX && here < PER_ENDPOINT_MAX;
        if passes {
            self.last_second.push_back((now, endpoint.to_owned()));
        } else {
            self.refused += 1;
        }
        passes
    }
}
