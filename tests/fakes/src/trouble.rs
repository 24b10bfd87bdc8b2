//! What goes wrong with calls, on request.

use std::time::Duration;

/// What goes wrong with a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    /// There is no answer, and nothing is done.
    Down,
    /// It is done, and there is no answer.
    LosesAnswer,
    /// The answer has this status. Nothing is done, and nothing is stored under the key.
    Status(u16),
    /// Nothing is done, and the answer is a 500. It is stored under the key and replayed.
    Stored500,
    /// It is done at once, and the answer comes so much later. The key is in use meanwhile.
    Slow(Duration),
}

/// A trouble, and how many more calls have it. `u32::MAX` means all.
#[derive(Default)]
pub(crate) struct ActiveFault(pub(crate) Option<(Trouble, u32)>);

impl ActiveFault {
    /// The trouble of the next call.
    pub(crate) fn take(&mut self) -> Option<Trouble> {
        let (trouble, calls) = self.0.as_mut().filter(|(_, calls)| *calls > 0)?;
        *calls -= u32::from(*calls != u32::MAX);
        Some(*trouble)
    }
}
