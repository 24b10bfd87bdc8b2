//! What can go wrong with a server.

/// A state in which a server takes nothing, or takes it without saying so in time. What it had before is kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    /// It is gone: connections break, and no new one is served.
    Killed,
    /// It gets what is sent, and its answers are held back until the trouble ends.
    Slow,
    /// It answers rubbish.
    Wrong,
    /// It answers properly that it has no room.
    Full,
}

impl Trouble {
    /// Every trouble, for a test to go through.
    pub const ALL: [Self; 4] = [Self::Killed, Self::Slow, Self::Wrong, Self::Full];
}
