//! *Review*: a tour's largest groups and its exclusions.

use super::context::TourContext;
use super::group::{Group, signal_word};
use super::rows::exclusion_row;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{SignalGroup, parse_signal_kind};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{Patch, RoundValue, SignalKind, TourId};
use vestibule_web::views::{Forms, GroupRow, GroupTable, GroupTotals, ReviewPage, UnreadableList};

/// `GET /organiser/tours/{tour}/review`
pub(crate) async fn show_page(
    Id(id): Id<TourId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    let by = query.text("by").map(parse_signal_kind).transpose()?.unwrap_or(SignalKind::Network);
    let within = Group::of_query(&tour, &query).await?;
    let forms = Forms { done: query.text("done").map(str::to_owned), ..Forms::default() };
    render(&tour, visit, by, &within, forms, UnreadableList::default()).await
}

/// `POST /organiser/tours/{tour}/review`
pub(crate) async fn switch(Id(id): Id<TourId>, caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let tour = TourContext::load(&visit, caller, id).await?;
    let position = form.text("review");
    if !matches!(position, "on" | "off") {
        return Err(Problem::malformed("the form field `review` must be on or off").with("field", "review"));
    }
    let patch = Patch::new([RoundValue::TourHasReview(position == "on")]);
    with_retry(|| tour.app.tours.patch_round(caller, id, &form.key, id.first_round(), &patch)).await?;
    visit.redirect(&tour.path(&format!("review?done=review-{position}")), None, None)
}

/// Shows the page again, with the reason why a group or a list has no preview.
pub(super) async fn render_rejected(
    tour: &TourContext,
    mut visit: Visit,
    within: &Group,
    forms: Forms,
    unreadable: UnreadableList,
) -> Result<Response, Problem> {
    visit.path = tour.path("review");
    render(tour, visit, within.next_signal().unwrap_or(SignalKind::Network), within, forms, unreadable).await
}

async fn render(
    tour: &TourContext,
    visit: Visit,
    by: SignalKind,
    within: &Group,
    forms: Forms,
    unreadable: UnreadableList,
) -> Result<Response, Problem> {
    let exclusions = with_retry(|| tour.app.review.list_exclusions(tour.caller, tour.id)).await?;
    let groups = if tour.status.has_review { Some(group_table(tour, &visit, by, within).await?) } else { None };
    let status = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let view = ReviewPage {
        tour: tour.header.clone(),
        groups,
        exclusions: exclusions.into_iter().rev().map(|it| exclusion_row(tour, it)).collect(),
        forms,
        unreadable,
    };
    visit.render(status, view, tour.frame_settings()).await
}

/// A slow count must not keep staff from their exclusions. It goes on without the request, so a reload finds its result.
async fn group_table(tour: &TourContext, visit: &Visit, by: SignalKind, within: &Group) -> Result<GroupTable, Problem> {
    let deadline = visit.started_at + tour.app.ctx.config.request_timeout / 2;
    let count = with_retry(|| tour.app.review.list_groups(tour.caller, tour.id, by, within.filter));
    let counted = tokio::time::timeout_at(deadline, count).await.ok().transpose()?;
    let totals = counted.as_ref().map(|it| GroupTotals {
        places: it.totals.places,
        orders: it.totals.orders,
        tickets: it.totals.tickets,
    });
    Ok(GroupTable {
        by: signal_word(by),
        signals: SignalKind::ALL.map(signal_word).into(),
        within: within.view(),
        counted_at: counted.as_ref().map(|it| tour.moment(it.counted_at)),
        totals: totals.unwrap_or_default(),
        rows: counted.iter().flat_map(|it| &it.groups).map(|counts| group_row(within, by, counts)).collect(),
    })
}

fn group_row(within: &Group, by: SignalKind, counts: &SignalGroup) -> GroupRow {
    let group = within.clone().with(by, counts.value, counts.name.clone());
    GroupRow {
        name: group.name(by).unwrap_or_default(),
        query: group.query(),
        next_signal: group.next_signal().map(signal_word),
        places: counts.places,
        orders: counts.orders,
        tickets: counts.tickets,
        cards: counts.cards,
    }
}
