//! The crate's error type.

use vestibule_outbound::OutboundError;

/// Why an operation failed. The text contains no secret.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The settings cannot be used.
    #[error("{0}")]
    Settings(String),
    /// The server did not answer.
    #[error("the request to the S3 server failed: {0}")]
    Transport(OutboundError),
    /// The server answered with an error.
    #[error("the S3 server answered {status} {detail}")]
    Server {
        /// The HTTP status.
        status: u16,
        /// The error code and message.
        detail: String,
    },
    /// The response is not what the protocol requires.
    #[error("unexpected response from the S3 server: {0}")]
    Protocol(&'static str),
    /// A limit on the size of an object or a listing is exceeded.
    #[error("{0}")]
    TooLarge(&'static str),
    /// The local data cannot be read or written.
    #[error(transparent)]
    Io(#[from] std::io::Error),
}

impl Error {
    pub(crate) fn is_temporary(&self) -> bool {
        match self {
            Self::Server { status: 400, detail } => detail.starts_with("RequestTimeout"),
            // S3 may report a failure in the body of a 200, after it has sent the status.
            _ => matches!(self, Self::Transport(_) | Self::Server { status: 200 | 408 | 429 | 500 | 502..=504, .. }),
        }
    }

    /// Finds the transport's error among the causes. The library's own text may quote a URL with a token.
    pub(crate) fn of(error: object_store::Error) -> Self {
        let mut causes = std::iter::successors(Some(&error as &dyn std::error::Error), |it| it.source());
        match causes.find_map(|it| it.downcast_ref()) {
            Some(Self::Server { status, detail }) => Self::Server { status: *status, detail: detail.clone() },
            Some(Self::Transport(error)) => Self::Transport(error.clone()),
            Some(other) => Self::Settings(other.to_string()),
            None => Self::Io(std::io::Error::other(error.to_string())),
        }
    }
}
