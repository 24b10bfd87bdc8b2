//! The trait that each broker protocol implements. The pool handles timeouts and connection reuse.

use crate::message::Message;
use std::time::Duration;

/// How long a call may take, from waiting for a connection to the last confirmation.
pub const PUBLISH_TIMEOUT: Duration = Duration::from_secs(10);

/// A client for one broker protocol.
pub(crate) trait Client: Send + Sync + 'static {
    /// An authenticated connection. It serves one call at a time and closes when dropped.
    type Link: Send;

    fn connect(&self) -> impl Future<Output = Result<Self::Link, Failure>> + Send;

    /// Sends `first` and as many of `rest` as the broker can store atomically with it. Waits for the confirmation and
    /// returns the number of messages sent.
    fn send(
        &self,
        link: &mut Self::Link,
        first: &Message,
        rest: &[Message],
    ) -> impl Future<Output = Result<usize, Failure>> + Send;
}

/// Why a send was not confirmed, with a message for operators.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The connection is unusable.
    Broken(String),
    /// The broker rejected the send for now. The connection can be reused.
    Refused(String),
    /// The first message is permanently rejected.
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
