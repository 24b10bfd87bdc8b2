//! The page for a performance's entry days.

use super::{Forms, PageView, PriceBand, SaleSchedule, Show};
use serde::Serialize;

/// A performance's entry days.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct EntryDaysPage {
    pub show: Show,
    pub forms: Forms,
    pub schedule: Option<SaleSchedule>,
    pub bands: Vec<PriceBand>,
    /// How many days are saved.
    pub saved: usize,
    /// How many the form has fields for.
    pub rows: usize,
}

impl PageView for EntryDaysPage {
    fn template(&self) -> &'static str {
        "organiser/days.html"
    }
}
