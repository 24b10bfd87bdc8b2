//! The data shared by all steps of the planner.

use crate::cache::Layout;
use crate::http::problem::Problem;
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::services::{AppState, Draft, Outline, suggested_sale};
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{Timestamp, VenueDetails};

/// A draft with its venues and layout, loaded for one request.
#[derive(Clone)]
pub(super) struct PlannerContext {
    pub(super) app: Arc<AppState>,
    pub(super) caller: Caller,
    /// `None` before the first step is saved.
    pub(super) draft: Option<Draft>,
    pub(super) outline: Outline,
    pub(super) venues: Vec<VenueDetails>,
    pub(super) layout: Option<Arc<Layout>>,
    /// The title of the existing event, if the draft adds a showtime to one.
    pub(super) existing_title: Option<String>,
    /// The submitted values of the fields that the steps do not name.
    pub(super) submitted: BTreeMap<String, String>,
    pub(super) now: Timestamp,
}

impl PlannerContext {
    pub(super) async fn from_draft(app: &Arc<AppState>, caller: Caller, draft: Draft) -> Result<Self, Problem> {
        let venues = with_retry(|| app.catalogue.list_own_venues(caller)).await?;
        let layout = with_retry(|| app.sales.draft_layout(&draft.outline)).await?;
        let known = match draft.event {
            // Only the organisation itself can see an event that has only drafts.
            Some(event) => Some(with_retry(|| app.catalogue.get_event(event, Some(caller))).await?.0.details.title),
            None => None,
        };
        let now = app.ctx.clock.now();
        let app = Arc::clone(app);
        Ok(Self {
            app,
            caller,
            outline: draft.outline.clone(),
            draft: Some(draft),
            venues,
            layout,
            submitted: BTreeMap::new(),
            existing_title: known,
            now,
        })
    }

    /// Starts a new, unsaved draft.
    pub(super) async fn new(app: &Arc<AppState>, caller: Caller) -> Result<Self, Problem> {
        let venues = with_retry(|| app.catalogue.list_own_venues(caller)).await?;
        let zone = venues.iter().rev().find_map(|venue| venue.time_zone.clone());
        let outline = Outline { sale: suggested_sale(), zone, ..Outline::default() };
        let now = app.ctx.clock.now();
        let app = Arc::clone(app);
        Ok(Self {
            app,
            caller,
            draft: None,
            outline,
            venues,
            layout: None,
            submitted: BTreeMap::new(),
            existing_title: None,
            now,
        })
    }

    pub(super) fn clock(&self) -> VenueTimeZone {
        VenueTimeZone::of(self.outline.effective_time_zone(&self.venues))
    }

    /// Whether the draft is a copy of a tour's date. It then has no queue of its own.
    pub(super) fn adds_tour_date(&self) -> bool {
        self.outline.original.is_some_and(|original| original.tour().is_some())
    }
}
