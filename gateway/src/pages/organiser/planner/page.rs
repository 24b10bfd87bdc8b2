//! Renders a step of the planner.

use super::context::PlannerContext;
use super::step::Step;
use super::{drawing, limits, overlaps, prices, review, schedule, show, tour, venue};
use crate::http::problem::Problem;
use crate::pages::organiser::fields::PlannerErrors;
use crate::pages::organiser::readiness::readiness_view;
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_web::views::{PlanStep, Planner, VenueStep};

impl PlannerContext {
    /// Renders a step with its saved or submitted values.
    pub(super) async fn render_page(
        mut self,
        mut visit: Visit,
        mut step_view: PlanStep,
        wrong: PlannerErrors,
        problem: Option<Problem>,
    ) -> Result<Response, Problem> {
        if let PlanStep::Venue(step) = &mut step_view {
            step.venues = venue::choices(&self.app, &self.venues).await;
            if let Some(layout) = &self.layout
                && step.taken.is_some()
            {
                let mut profile = vestibule_engine::Profile::new();
                if let Some(venue) = self.outline.venue {
                    profile = self.app.catalogue.get_own_venue(self.caller, venue).await?.1;
                }
                let (drawing, labels) = drawing::draw_venue(&layout.corrected_map, &profile);
                step.drawing = drawing;
                step.labels = labels;
            }
            step.venue_dates = venue::creation_dates(&self.app, &self.venues, &step.venues).await;
        }
        if let PlanStep::Review(step) = &mut step_view {
            let seller = self.app.catalogue.get_seller_profile(self.caller).await;
            step.has_bank_account = seller.is_ok_and(|seller| seller.contains_key("iban"));
            overlaps::add_overlaps(&self, step).await;
            tour::add_choices(&self, step).await?;
            if let Some(draft) = &self.draft {
                let checked = Box::pin(self.app.readiness.check_draft(draft)).await;
                step.readiness = readiness_view(&self.app, checked).await;
            }
            overlaps::add_inherited(&self, step).await?;
        }
        let saved_end = show::saved_end(&self).unwrap_or_default();
        self.submitted.entry("ends".to_owned()).or_insert(saved_end);
        let zone = self.outline.effective_time_zone(&self.venues);
        // An edit conflict has its own message.
        let problem = problem.and_then(|problem| visit.note_conflict(problem).err());
        let page = Planner {
            draft: self.draft.as_ref().map(|draft| draft.id.to_string()),
            saved_at: self.draft.as_ref().map(|draft| moment(draft.changed_at, zone)),
            version: self.draft.as_ref().map(|draft| draft.version),
            now: step_view,
            wrong,
            wants_dedicated_group: self.outline.crowd.is_hot(),
            adds_tour_date: self.adds_tour_date(),
            submitted: self.submitted,
        };
        let organisation = self.caller.organiser()?.organisation()?;
        let settings = FrameSettings {
            heading: self.app.ctx.organisation_name(organisation).await,
            // The review step shows these problems as questions instead.
            notice: problem
                .as_ref()
                .filter(|problem| ![Code::VenueTaken, Code::OpeningPassed].contains(&problem.code()))
                .and_then(error_notice),
            ..FrameSettings::default()
        };
        let status = match problem {
            Some(problem) => problem.status(),
            None if page.wrong.is_empty() => StatusCode::OK,
            None => StatusCode::UNPROCESSABLE_ENTITY,
        };
        visit.render(status, page, settings).await
    }

    pub(super) fn view(&self, step: Step, form: Option<&Form>) -> PlanStep {
        match step {
            Step::Show => PlanStep::Show(show::view(self, form)),
            Step::Venue => PlanStep::Venue(Box::new(venue::view(self, form, VenueStep::default()))),
            Step::Prices => PlanStep::Prices(prices::view(self, form)),
            Step::Schedule => PlanStep::Schedule(schedule::view(self, form)),
            Step::Limits => PlanStep::Limits(limits::view(self, form)),
            Step::Review => PlanStep::Review(Box::new(review::view(self))),
        }
    }
}
