//! The preview of an exclusion, and the form that begins it. The query names a group. Without one, the field `people` has
//! a list.

use super::context::TourContext;
use super::group::Group;
use super::overview;
use super::rows::person_rows;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::money;
use crate::pages::shared::visit::Visit;
use crate::services::{ExclusionPreview, ExclusionRequest, Selection, UnreadableEntries};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{EXCLUSION_LIST_LEN_MAX, Millis, REFUND_DELAY_DEFAULT, REFUND_DELAY_MAX, TourId};
use vestibule_seatlist::whole_number;
use vestibule_web::views::{ExclusionPreviewPage, Forms, UnreadableEntry, UnreadableList};

const HOUR: Millis = Millis::from_secs(3_600);
const PEOPLE: &str = "people";
const REASON: &str = "exclude-reason";
const CONTACT: &str = "exclude-contact";
const DELAY: &str = "exclude-delay";
/// No field has this name, so its error appears at the top of the page.
const PAGE: &str = "page";

/// A submitted group or list.
struct Submission {
    tour: TourContext,
    group: Group,
    form: Form,
}

/// `POST /organiser/tours/{tour}/exclusions/preview`
pub(crate) async fn show_page(
    Id(id): Id<TourId>,
    caller: Caller,
    visit: Visit,
    query: Query,
    request: Request,
) -> Result<Response, Problem> {
    let submission = Submission::read(&visit, caller, id, &query, request).await?;
    submission.render(visit, FieldErrors::new()).await
}

/// `POST /organiser/tours/{tour}/exclusions`
pub(crate) async fn exclude(
    Id(id): Id<TourId>,
    caller: Caller,
    visit: Visit,
    query: Query,
    request: Request,
) -> Result<Response, Problem> {
    let submission = Submission::read(&visit, caller, id, &query, request).await?;
    let Submission { tour, form, .. } = &submission;
    let errors = match submission.decision() {
        Ok(decision) => match with_retry(|| tour.app.review.exclude(caller, id, &form.key, decision.clone())).await {
            Ok(written) => return visit.redirect(&tour.path(&format!("exclusions/{}", written.value.0)), None, None),
            Err(problem) => explain_refusal(problem)?,
        },
        Err(errors) => errors,
    };
    submission.render(visit, errors).await
}

impl Submission {
    async fn read(visit: &Visit, caller: Caller, id: TourId, query: &Query, request: Request) -> Result<Self, Problem> {
        let tour = TourContext::load(visit, caller, id).await?;
        let group = Group::of_query(&tour, query).await?;
        // A list of 10,000 addresses is longer than an ordinary form may be.
        let (form, _) = Form::with_file(request, &tour.app).await?;
        Ok(Self { tour, group, form })
    }

    /// The entries of the list with their line numbers. One more than is allowed is enough to have the list refused.
    fn entries(&self) -> impl Iterator<Item = (u64, &str)> {
        split_list(self.form.untrimmed(PEOPLE)).take(EXCLUSION_LIST_LEN_MAX + 1)
    }

    fn selection(&self) -> Selection {
        if self.group.is_everybody() {
            Selection::People(self.entries().map(|(_, entry)| entry.to_owned()).collect())
        } else {
            Selection::Group(self.group.filter)
        }
    }

    fn decision(&self) -> Result<ExclusionRequest, FieldErrors> {
        let mut reader = FormReader::new(&self.form);
        let decision = ExclusionRequest {
            selection: self.selection(),
            cutoff: self.form.has("cutoff").then(|| self.form.text("cutoff").to_owned()),
            reason: reader.required_text(REASON).to_owned(),
            contact: reader.required_text(CONTACT).to_owned(),
            refund_delay: reader.required(DELAY, "exclude-delay", parse_delay).unwrap_or(REFUND_DELAY_DEFAULT),
        };
        reader.finish(decision)
    }

    /// The fields as they were typed.
    fn forms(&self, wrong: FieldErrors) -> Forms {
        let typed =
            [PEOPLE, REASON, CONTACT, DELAY].map(|name| (name.to_owned(), self.form.untrimmed(name).to_owned()));
        let mut forms = Forms { values: typed.into(), wrong, ..Forms::default() };
        if !self.form.has(DELAY) {
            forms.values.insert(DELAY.to_owned(), (REFUND_DELAY_DEFAULT.0 / HOUR.0).to_string());
        }
        forms
    }

    /// `None` while a group is still being counted. That goes on without the request, so the next one finds its result.
    async fn preview(&self, visit: &Visit) -> Result<Option<ExclusionPreview>, Problem> {
        let tour = &self.tour;
        let selection = self.selection();
        let preview = with_retry(|| tour.app.review.preview_exclusion(tour.caller, tour.id, &selection));
        if self.group.is_everybody() {
            return preview.await.map(Some);
        }
        let deadline = visit.started_at + tour.app.ctx.config.request_timeout / 2;
        tokio::time::timeout_at(deadline, preview).await.ok().transpose()
    }

    /// Counts anew each time, so that the form always carries the cutoff of the figures beside it.
    async fn render(&self, mut visit: Visit, errors: FieldErrors) -> Result<Response, Problem> {
        let tour = &self.tour;
        let preview = match self.preview(&visit).await {
            Ok(preview) => preview,
            Err(problem) => return self.render_rejected(visit, problem).await,
        };
        let is_counting = preview.is_none();
        let ExclusionPreview { impact, cutoff, sample, unmatched } = preview.unwrap_or_default();
        let sample = with_retry(|| tour.app.review.describe_sample(tour.caller, tour.id, &sample)).await?;
        let status = if errors.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
        let view = ExclusionPreviewPage {
            tour: tour.header.clone(),
            group: (!self.group.is_everybody()).then(|| self.group.view()),
            is_counting,
            cutoff,
            people: impact.people,
            already_excluded: impact.already_excluded,
            sample: person_rows(tour, sample),
            unmatched,
            places: impact.places,
            unpaid_orders: impact.unpaid_orders,
            orders: impact.orders,
            tickets: impact.tickets,
            transferred_tickets: impact.transferred_tickets,
            used_tickets: impact.used_tickets,
            amounts: impact.amounts.into_iter().map(money).collect(),
            forms: self.forms(errors),
        };
        visit.path = tour.path("review");
        visit.render(status, view, tour.frame_settings()).await
    }

    /// Says why the group or the list has no preview. Any other problem is passed on.
    async fn render_rejected(&self, visit: Visit, problem: Problem) -> Result<Response, Problem> {
        let UnreadableEntries { quotes, more } = UnreadableEntries::find(self.tour.id, self.entries());
        let list_error = if quotes.is_empty() { "exclude-people" } else { "exclude-entries" };
        let refused = [("people", PEOPLE, list_error), ("group", PAGE, "exclude-group")];
        let forms = self.forms(FormReader::new(&self.form).reject_refused(problem, &refused)?);
        let entries = quotes.into_iter().map(|(line, text)| UnreadableEntry { line, text }).collect();
        overview::render_rejected(&self.tour, visit, &self.group, forms, UnreadableList { entries, more }).await
    }
}

/// The entries of a pasted list, each with the number of its line. Tabs separate the cells of a spreadsheet, and
/// CSV files quote them.
fn split_list(text: &str) -> impl Iterator<Item = (u64, &str)> {
    let lines = (1..).zip(text.lines());
    let entries = lines.flat_map(|(number, line)| line.split([',', ';', '\t']).map(move |it| (number, it.trim())));
    entries.map(|(number, entry)| (number, entry.trim_matches('"'))).filter(|(_, entry)| !entry.is_empty())
}

fn parse_delay(hours: &str) -> Option<Millis> {
    Some(Millis(u64::from(whole_number(hours)?) * HOUR.0)).filter(|delay| *delay <= REFUND_DELAY_MAX)
}

/// The error that the preview shows for a refused exclusion. A problem that staff cannot correct is passed on.
fn explain_refusal(problem: Problem) -> Result<FieldErrors, Problem> {
    let (field, error) = match problem.field() {
        Some("reason") => (REASON, "text"),
        Some("contact") => (CONTACT, "text"),
        Some("people") => (PAGE, "exclude-people"),
        Some("group" | "cutoff") => (PAGE, "exclude-outdated"),
        _ if problem.code() == Code::LimitReached => (PAGE, "exclude-limit"),
        _ => return Err(problem),
    };
    Ok([(field.to_owned(), error)].into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::error::ServiceError;
    use vestibule_engine::Refusal;

    #[test]
    fn list_is_split_at_line_ends_and_separators() {
        let entries: Vec<_> = split_list("\r\n 1-0042, 1-0043;\r\n\r\nann@example.org\tA-00001-7Q ").collect();
        assert_eq!(entries, [(2, "1-0042"), (2, "1-0043"), (4, "ann@example.org"), (4, "A-00001-7Q")]);
    }

    #[test]
    fn quotes_of_a_csv_file_are_ignored() {
        let entries: Vec<_> = split_list(r#""A-00001-7Q","ann@example.org","""#).collect();
        assert_eq!(entries, [(1, "A-00001-7Q"), (1, "ann@example.org")]);
    }

    #[test]
    fn limit_of_exclusions_is_explained() {
        let refusal = Refusal::AtCapacity { what: "exclusions of the tour".to_owned() };
        let errors = explain_refusal(ServiceError::from(refusal).into()).ok();
        assert_eq!(errors, Some([(PAGE.to_owned(), "exclude-limit")].into()));
    }

    #[test]
    fn delay_is_at_most_a_week_of_whole_hours() {
        assert_eq!(["0", "168"].map(parse_delay), [Some(Millis(0)), Some(REFUND_DELAY_MAX)]);
        for text in ["", "169", "-1", "1.5", "4294967295"] {
            assert_eq!(parse_delay(text), None, "{text}");
        }
    }
}
