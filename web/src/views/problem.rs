//! Error pages.

use super::{AutoRefresh, Frame, PageView, Show};
use serde::Serialize;

/// An error page that explains the error and the next step. The caller sets the HTTP status.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "problem", rename_all = "snake_case")]
pub enum Problem {
    /// There is no such page, event or order, or it is somebody else's (404).
    NotFound,
    /// The resource no longer exists (410).
    Gone {
        /// The showtime to link back to.
        show: Option<Box<Show>>,
    },
    TooMany {
        /// The seconds to wait before retrying.
        retry_after: u32,
    },
    Unavailable {
        /// The seconds to wait before retrying.
        retry_after: u32,
    },
    /// The outcome of a payment is unknown: do not pay again.
    PaymentUnknown {
        /// The order's page, which will show the outcome.
        order_href: String,
        /// Seconds until the page reloads.
        retry_after: u32,
    },
    /// A form that came from another site (CSRF) or has expired (400, 403).
    Refused {
        /// The reason, in English.
        detail: Option<String>,
    },
    /// A link has expired or was replaced (410). Its buyer may have paid.
    LinkOver,
    /// A form or file exceeds its size limit (413).
    TooLarge {
        /// The limit, in English.
        detail: Option<String>,
    },
    /// Anything else (500).
    Broken { request: Option<String> },
    /// For organisers: the nodes have too little memory for new data (503).
    ShortOfMemory,
}

impl PageView for Problem {
    fn template(&self) -> &'static str {
        "problem.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn auto_refresh(&self, frame: &Frame) -> Option<AutoRefresh<'_>> {
        match self {
            Self::PaymentUnknown { order_href, retry_after } => {
                Some(AutoRefresh { seconds: *retry_after, path: Some(order_href) })
            }
            Self::TooMany { retry_after } | Self::Unavailable { retry_after } => Some(AutoRefresh::after(*retry_after)),
            _ => frame.renew_after.map(AutoRefresh::after),
        }
    }
}
