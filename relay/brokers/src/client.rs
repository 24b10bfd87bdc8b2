//! What each kind of broker must be able to do. Deadlines and reuse of connections are the pool's work.

use crate::message::Message;
use crate::pool::PUBLISH_TIMEOUT;

/// Speaks one broker's protocol.
pub(crate) trait Client: Send + Sync + 'static {
    /// A connection that is logged in. One call has it at a time, and dropping it closes it.
    type Link: Send;

    fn connect(&self) -> impl Future<Output = Result<Self::Link, Failure>> + Send;

    /// Sends `first`, and as many of `rest` as the broker stores with it in one step. Waits for the confirmation, and
    /// says how many that were in all.
    fn send(
        &self,
        link: &mut Self::Link,
        first: &Message,
        rest: &[Message],
    ) -> impl Future<Output = Result<usize, Failure>> + Send;
}

/// Why a step is not confirmed, in words for operators.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The link is of no more use.
    Broken(String),
    /// The broker says no for now. The link may be tried again.
    Refused(String),
    /// The first message can never go.
    Final(String),
}

impl Failure {
    pub(crate) fn protocol_error() -> Self {
        Self::Broken("the answer makes no sense: check the port, and whether it needs TLS".to_owned())
    }

    pub(crate) fn closed() -> Self {
        Self::Broken("the broker closed the connection".to_owned())
    }

    pub(crate) fn timed_out() -> Self {
        Self::Broken(format!("the broker did not confirm within {} seconds", PUBLISH_TIMEOUT.as_secs()))
    }
}
