//! The page of a step.

use super::context::Scene;
use super::step::Step;
use super::{changes, limits, overlaps, prices, review, schedule, show, venue};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::fields::Wrongs;
use crate::pages::view_models::moment;
use crate::pages::visit::{FrameSettings, Visit, notice_of};
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_web::View;
use vestibule_web::views::{HouseStep, PlanStep, Planner};

impl Scene {
    /// The page of a step, with saved or typed values.
    pub(super) async fn draw(
        mut self,
        mut visit: Visit,
        mut now: PlanStep,
        wrong: Wrongs,
        problem: Option<Problem>,
    ) -> Result<Response, Problem> {
        if let PlanStep::House(step) = &mut now {
            step.venues = venue::choices(&self).await;
        }
        if let PlanStep::Review(_) = now {
            visit.details.has_lots = self.outline.sale.lots_until().is_some();
            visit.details.opens_late = self.outline.sale.opens_at.is_some_and(|at| at <= self.now);
            overlaps::tell_of_others(&self, &mut visit.details).await;
        }
        visit.details.office.expects_rush = self.outline.crowd.is_hot();
        let zone = self.outline.zone_among(&self.venues);
        // If somebody else has saved a change, a message of its own says so.
        let (theirs, problem) = match problem {
            Some(problem) if problem.status() == StatusCode::PRECONDITION_FAILED => {
                (Some(self.theirs.take().unwrap_or_default()), None)
            }
            problem => (self.theirs.take(), problem),
        };
        let view = View::Planner(Planner {
            draft: self.draft.as_ref().map(|draft| draft.id.to_string()),
            saved_at: self.draft.as_ref().map(|draft| moment(draft.changed_at, zone)),
            seen: changes::seen(&self, Step::of_view(&now)),
            theirs,
            now,
            wrong,
        });
        let house = self.caller.organiser()?.organisation()?;
        let settings = FrameSettings {
            heading: self.desk.house_name(house).await,
            // The review asks what these ask.
            notice: problem
                .as_ref()
                .filter(|problem| ![Code::VenueTaken, Code::OpeningPassed].contains(&problem.code()))
                .and_then(notice_of),
            ..FrameSettings::default()
        };
        let View::Planner(Planner { wrong, theirs, .. }) = &view else { return Err(Problem::internal("another page")) };
        let status = match problem {
            Some(problem) => problem.status(),
            None if theirs.is_some() => StatusCode::PRECONDITION_FAILED,
            None if wrong.is_empty() => StatusCode::OK,
            None => StatusCode::UNPROCESSABLE_ENTITY,
        };
        visit.page(status, &view, settings).await
    }

    pub(super) fn view(&self, step: Step, form: Option<&Form>) -> PlanStep {
        match step {
            Step::Show => PlanStep::Show(show::view(self, form)),
            Step::Venue => PlanStep::House(Box::new(venue::view(self, form, HouseStep::default()))),
            Step::Prices => PlanStep::Prices(prices::view(self, form)),
            Step::Schedule => PlanStep::Schedule(schedule::view(self, form)),
            Step::Limits => PlanStep::Limits(limits::view(self, form)),
            Step::Review => PlanStep::Review(Box::new(review::view(self))),
        }
    }
}
