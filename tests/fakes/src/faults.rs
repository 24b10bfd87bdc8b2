//! Fault injection for provider requests.

use std::time::Duration;

/// A fault injected into a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    /// The request is not executed and gets no response.
    Down,
    /// The request is executed, but the response is lost.
    LosesAnswer,
    /// Responds with this status. The request is not executed, and nothing is stored under its idempotency key.
    Status(u16),
    /// Responds with 500 without executing the request. The response is stored under the idempotency key and replayed.
    Stored500,
    /// Executes the request immediately and delays the response. The idempotency key is locked meanwhile.
    Slow(Duration),
}

/// A fault and the number of requests that it still affects. `u32::MAX` means all.
#[derive(Default)]
pub(crate) struct ActiveFault(pub(crate) Option<(Trouble, u32)>);

impl ActiveFault {
    /// The fault of the next call.
    pub(crate) fn take(&mut self) -> Option<Trouble> {
        let (trouble, calls) = self.0.as_mut().filter(|(_, calls)| *calls > 0)?;
        *calls -= u32::from(*calls != u32::MAX);
        Some(*trouble)
    }
}
