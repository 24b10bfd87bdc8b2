//! The gateway's public origin, used for links and CSRF checks.

/// The origin of the pages, as browsers write it: scheme, host, and the port if it is not the default of the scheme.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Site {
    pub(crate) origin: String,
    /// Whether the origin was configured rather than taken from the listening socket.
    pub(crate) is_configured: bool,
}

impl Default for Site {
    fn default() -> Self {
        Self { origin: "http://localhost".to_owned(), is_configured: false }
    }
}

impl Site {
    pub(crate) fn is_https(&self) -> bool {
        self.origin.starts_with("https:")
    }

    /// The full URL of a path.
    pub(crate) fn url(&self, path: &str) -> String {
        format!("{}{path}", self.origin)
    }
}
