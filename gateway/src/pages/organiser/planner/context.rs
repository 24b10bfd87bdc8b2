//! What all steps of the planner are made from.

use super::local_time::Clock;
use crate::services::{Desk, Draft, Outline, good_sale};
use crate::http::problem::Problem;
use crate::cache::Layout;
use crate::pages::visit::patiently;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{Timestamp, VenueDetails};
use vestibule_web::views::SavedField;

/// The data for all steps.
pub(super) struct Scene {
    pub(super) desk: Arc<Desk>,
    pub(super) caller: Caller,
    /// `None` before the first step is saved.
    pub(super) draft: Option<Draft>,
    pub(super) outline: Outline,
    pub(super) venues: Vec<VenueDetails>,
    pub(super) layout: Option<Arc<Layout>>,
    /// What somebody else has saved since the page was opened.
    pub(super) theirs: Option<Vec<SavedField>>,
    /// The title of the existing event, if the draft adds a showtime to one.
    pub(super) known: Option<String>,
    pub(super) now: Timestamp,
}

impl Scene {
    pub(super) async fn of_draft(desk: &Arc<Desk>, caller: Caller, draft: Draft) -> Result<Self, Problem> {
        let venues = patiently(|| desk.own_venues(caller)).await?;
        let layout = patiently(|| desk.layout_of(&draft.outline)).await?;
        let known = match draft.event {
            // The house itself can see an event that has only drafts.
            Some(event) => Some(patiently(|| desk.see_event(event, Some(caller))).await?.0.details.title),
            None => None,
        };
        let (outline, now) = (draft.outline.clone(), desk.clock.now());
        let (desk, theirs) = (Arc::clone(desk), None);
        Ok(Self { desk, caller, draft: Some(draft), outline, venues, layout, theirs, known, now })
    }

    /// A draft that is not saved yet.
    pub(super) async fn new(desk: &Arc<Desk>, caller: Caller) -> Result<Self, Problem> {
        let venues = patiently(|| desk.own_venues(caller)).await?;
        let zone = venues.iter().rev().find_map(|venue| venue.time_zone.clone());
        let mut outline = Outline { sale: good_sale(), zone, ..Outline::default() };
        outline.event.city = venues.last().map(|venue| venue.city.clone()).unwrap_or_default();
        let now = desk.clock.now();
        let (desk, theirs) = (Arc::clone(desk), None);
        Ok(Self { desk, caller, draft: None, outline, venues, layout: None, theirs, known: None, now })
    }

    pub(super) fn clock(&self) -> Clock {
        Clock::of(self.outline.zone_among(&self.venues))
    }
}
