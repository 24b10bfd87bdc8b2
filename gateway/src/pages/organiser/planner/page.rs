//! Renders a step of the planner.

use super::context::PlannerContext;
use super::step::Step;
use super::{changes, drawing, limits, overlaps, prices, review, schedule, show, ticket_types, tour, venue};
use crate::http::problem::Problem;
use crate::pages::organiser::fields::PlannerErrors;
use crate::pages::organiser::readiness::readiness_part;
use crate::pages::organiser::timetable::inherited_part;
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_web::Page;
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
        if let PlanStep::House(step) = &mut step_view {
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
                visit.details.organiser.planner.labels = labels;
            }
            visit.details.organiser.planner.venue_dates =
                venue::creation_dates(&self.app, &self.venues, &step.venues).await;
        }
        if matches!(step_view, PlanStep::Prices(_) | PlanStep::Review(_))
            && visit.details.organiser.planner.ticket_types.is_empty()
        {
            ticket_types::add_rows(&self, None, &mut visit.details.organiser.planner);
        }
        if let PlanStep::Review(_) = step_view {
            visit.details.organiser.planner.has_draw = self.outline.sale.lots_until().is_some();
            visit.details.organiser.planner.opens_late = self.outline.sale.opens_at.is_some_and(|at| at <= self.now);
            let seller = self.app.catalogue.get_seller_profile(self.caller).await;
            visit.details.organiser.planner.has_bank_account = seller.is_ok_and(|seller| seller.contains_key("iban"));
            overlaps::add_overlaps(&self, &mut visit.details.organiser.planner).await;
            tour::add_choices(&self, &mut visit.details.organiser.planner).await?;
            if let Some(draft) = &self.draft {
                let checked = Box::pin(self.app.readiness.check_draft(draft)).await;
                visit.details.readiness = readiness_part(&self.app, checked).await;
            }
            let inherited = self.app.runs.preview_draft(&self.outline, self.outline.original).await?;
            let zone = self.outline.effective_time_zone(&self.venues);
            visit.details.organiser.planner.inherited = inherited_part(&inherited, false, zone);
        }
        visit.details.organiser.planner.adds_tour_date = self.adds_tour_date();
        visit.details.organiser.planner.wants_dedicated_group = self.outline.crowd.is_hot();
        visit
            .details
            .organiser
            .planner
            .submitted
            .entry("ends".to_owned())
            .or_insert(show::saved_end(&self).unwrap_or_default());
        let zone = self.outline.effective_time_zone(&self.venues);
        if let Some(running_time) = self.outline.running_time() {
            let ends = self.outline.dates.iter().map(|&at| running_time.end(at, &self.clock().zone()));
            visit.details.run.planned_ends = ends.map(|at| moment(at, zone)).collect();
        }
        // An edit conflict has its own message.
        let (theirs, problem) = match problem {
            Some(problem) if problem.status() == StatusCode::PRECONDITION_FAILED => {
                (Some(self.conflicts.take().unwrap_or_default()), None)
            }
            problem => (self.conflicts.take(), problem),
        };
        let page = Page::Planner(Planner {
            draft: self.draft.as_ref().map(|draft| draft.id.to_string()),
            saved_at: self.draft.as_ref().map(|draft| moment(draft.changed_at, zone)),
            seen: changes::draft_fingerprint(&self, Step::of_view(&step_view)),
            theirs,
            now: step_view,
            wrong,
        });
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
        let Page::Planner(Planner { wrong, theirs, .. }) = &page else {
            return Err(Problem::internal("expected the planner view"));
        };
        let status = match problem {
            Some(problem) => problem.status(),
            None if theirs.is_some() => StatusCode::PRECONDITION_FAILED,
            None if wrong.is_empty() => StatusCode::OK,
            None => StatusCode::UNPROCESSABLE_ENTITY,
        };
        visit.render(status, &page, settings).await
    }

    pub(super) fn view(&self, step: Step, form: Option<&Form>) -> PlanStep {
        match step {
            Step::Show => PlanStep::Show(show::view(self, form)),
            Step::Venue => PlanStep::House(Box::new(venue::view(self, form, VenueStep::default()))),
            Step::Prices => PlanStep::Prices(prices::view(self, form)),
            Step::Schedule => PlanStep::Schedule(schedule::view(self, form)),
            Step::Limits => PlanStep::Limits(limits::view(self, form)),
            Step::Review => PlanStep::Review(Box::new(review::view(self))),
        }
    }
}
