//! Timeouts, retries and limits.

use std::time::Duration;

/// Timeouts, retries and limits of a client.
#[derive(Debug, Clone)]
pub struct Settings {
    /// How long one attempt may take, including its whole response.
    pub attempt_timeout: Duration,
    /// How long a call may take, including all retries and pauses.
    pub call_timeout: Duration,
    /// How many attempts a call makes at most.
    pub attempts_max: u32,
    /// The initial retry backoff. It doubles with each retry, and jitter shortens it by up to half.
    pub pause_min: Duration,
    /// The maximum backoff. A longer `Retry-After` is respected if the call's deadline allows.
    pub pause_max: Duration,
    /// The maximum response size, in bytes.
    pub answer_len_max: usize,
    /// How many idle connections to each gateway are kept open.
    pub idle_connections_max: usize,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            attempt_timeout: Duration::from_secs(10),
            call_timeout: Duration::from_secs(30),
            attempts_max: 6,
            pause_min: Duration::from_millis(50),
            pause_max: Duration::from_secs(2),
            answer_len_max: 32 << 20,
            idle_connections_max: 32,
        }
    }
}
