//! Faults that tests can inject into a server.

/// A fault in which a server accepts nothing or acknowledges too late. Data accepted earlier is kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    /// The server is down: existing connections break, and new ones are not served.
    Killed,
    /// The server receives data, but its responses are delayed until the fault is cleared.
    Slow,
    /// The server sends invalid responses.
    Wrong,
    /// The server responds with a valid out-of-capacity error.
    Full,
}

impl Trouble {
    /// All faults, for tests to iterate over.
    pub const ALL: [Self; 4] = [Self::Killed, Self::Slow, Self::Wrong, Self::Full];
}
