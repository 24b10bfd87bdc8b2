//! What a buyer sees whom the organiser has excluded from a tour.

use super::{Moment, PageView, Show};
use serde::Serialize;

/// The organiser's decision about the visitor.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OwnExclusion {
    pub reason: String,
    /// Where they can contest it.
    pub contact: String,
    /// The reference of their latest place.
    pub reference: Option<String>,
    /// When their tickets will be refunded, while they have some and that time is ahead.
    pub refund_at: Option<Moment>,
    /// Whether they have or had tickets.
    pub concerns_tickets: bool,
}

/// The page that replaces all pages of the tour's sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ExcludedPage {
    pub show: Show,
    pub exclusion: OwnExclusion,
}

impl PageView for ExcludedPage {
    fn template(&self) -> &'static str {
        "tour/excluded.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }
}
