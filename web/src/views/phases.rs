//! The page for a sale's phases.

use super::{Forms, PageView, PriceBand, ProviderOption, Show};
use serde::Serialize;

/// A sale's phases.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PhasesPage {
    pub show: Show,
    pub forms: Forms,
    pub bands: Vec<PriceBand>,
    /// How many phases are saved.
    pub saved: usize,
    /// How many the form has fields for.
    pub rows: usize,
    pub providers: Vec<ProviderOption>,
}

impl PageView for PhasesPage {
    fn template(&self) -> &'static str {
        "organiser/phases.html"
    }
}
