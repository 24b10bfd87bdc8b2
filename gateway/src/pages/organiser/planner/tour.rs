//! The review step's questions about a tour: whether the dates share a queue, whether it begins with a presale
//! or a ballot, and whether staff can look for touts.

use super::context::PlannerContext;
use crate::common::cluster_level::Feature;
use crate::http::problem::Problem;
use crate::pages::organiser::fields::PlannerErrors;
use crate::pages::organiser::round_cap::parse_cap;
use crate::pages::shared::form::Form;
use crate::services::{BALLOT_TURN_DEFAULT, RoundPlan, SaleChange, TourChoice, TourPlan};
use vestibule_engine::{Method, RoundCap, SalePatch, ShowtimeId, Timestamp, TourId, TourLimit};
use vestibule_web::Words;
use vestibule_web::views::{PlannerFieldError, ReviewStep};

/// The tour that the draft's dates can join: that of its original, or else the event's latest.
async fn joinable_tour(context: &PlannerContext) -> Result<Option<TourId>, Problem> {
    if let Some(tour) = context.outline.original.and_then(ShowtimeId::tour) {
        return Ok(Some(tour));
    }
    let Some(event) = context.draft.as_ref().and_then(|draft| draft.event) else { return Ok(None) };
    let tours = context.app.tours.list_tours(context.caller, event).await?;
    Ok(tours.iter().filter_map(|status| status.tour()).rfind(|tour| !tour.dates.is_empty()).map(|tour| tour.tour))
}

pub(super) async fn add_choices(context: &PlannerContext, review: &mut ReviewStep) -> Result<(), Problem> {
    let joinable = joinable_tour(context).await?;
    review.joinable_tour = joinable.map(|tour| tour.to_string());
    review.has_rounds = can_have_rounds(context);
    if let Some(draft) = &context.draft
        && review.has_rounds
        && joinable.is_none()
    {
        review.ballot_risks = Box::pin(context.app.readiness.check_new_ballot(draft)).await;
    }
    if (review.has_rounds || joinable.is_some()) && context.app.ctx.level.supports(Feature::Review).await? {
        review.offers_review = review.has_rounds && !context.adds_tour_date();
        if let Some(tour) = joinable {
            let status = context.app.tours.get_tour(tour).await?;
            review.joinable_review = status.tour().map(|it| if it.has_review { "on" } else { "off" });
        }
    }
    review.asks_picture = context.draft.as_ref().is_some_and(|draft| draft.event.is_none());
    Ok(())
}

/// Reads the answers. The dates replace the sales in `replaced`, and `words` name the rounds.
pub(super) async fn parse_choice(
    context: &PlannerContext,
    form: &Form,
    replaced: &[ShowtimeId],
    words: Words,
    errors: &mut PlannerErrors,
) -> Result<TourChoice, Problem> {
    if let Some(tour) = context.outline.original.and_then(ShowtimeId::tour).or_else(|| form.parsed("tour")) {
        return Ok(TourChoice::Existing(tour));
    }
    let has_first_round = form.has("presale") || form.has("ballot");
    // The successor of a tour's date stays in that tour, or its buyers' limit and its exclusions would end.
    let replaces_tour_date = replaced.iter().any(|id| id.tour().is_some());
    let has_review = form.has("review") && can_have_rounds(context) && !replaces_tour_date;
    if !(form.has("together") || has_review || has_first_round && can_have_rounds(context)) {
        return Ok(TourChoice::Separate);
    }
    let sale = &context.outline.sale;
    let is_single_date = context.outline.dates.len() == 1;
    let has_total = form.has("together") || form.has("ballot") || has_review && is_single_date;
    let limit = TourLimit {
        seats_max: has_total.then_some(sale.seats_per_buyer_max),
        counts_addresses: !context.outline.ignores_addresses,
    };
    if !has_first_round {
        let rounds = Box::pin(inherited_rounds(context, replaced.first().copied(), words)).await?;
        return Ok(TourChoice::New(TourPlan { limit, rounds, has_review }));
    }
    let mut first = RoundPlan::of_draft(String::new(), sale);
    if form.has("ballot") {
        match first.sale.opens_at.filter(|at| *at > context.now && !form.has("presale")) {
            Some(draw_at) => first = ballot(form, words.word("ballot"), draw_at)?,
            None => drop(errors.insert("ballot".to_owned(), PlannerFieldError::Order)),
        }
    } else {
        first = RoundPlan::presale(words.word("round-presale"), sale);
    }
    first.cap = parse_first_cap(form, errors);
    let mut general = None;
    if let Some(opens_at) = parse_general_opening(context, form, errors) {
        general = Some(RoundPlan::general_sale(words.word("round-general"), sale, opens_at)?);
    }
    Ok(TourChoice::New(TourPlan { limit, rounds: [first].into_iter().chain(general).collect(), has_review }))
}

/// The rounds that keep who may buy in a copy or a replacement, because the dates of a tour cannot restrict that. Any other
/// draft gets one round for everybody.
async fn inherited_rounds(
    context: &PlannerContext,
    replaced: Option<ShowtimeId>,
    words: Words,
) -> Result<Vec<RoundPlan>, Problem> {
    if let Some(id) = replaced {
        context.app.ctx.get_own_showtime(context.caller, id).await?;
    }
    let terms = context.app.timetables.preview_draft(&context.outline, replaced).await?;
    let sale = &context.outline.sale;
    let mut first = RoundPlan { gate: terms.gate, ..RoundPlan::of_draft(String::new(), sale) };
    let mut later = Vec::<RoundPlan>::new();
    for phase in terms.later_phases {
        if let Some(gate) = phase.gate
            && gate.admits != later.last().unwrap_or(&first).gate.admits
        {
            later.push(RoundPlan { gate, ..RoundPlan::general_sale(phase.name, sale, phase.starts_at)? });
        }
    }
    if terms.is_restricted && !later.is_empty() {
        first.name = words.word("round-presale");
    }
    Ok([first].into_iter().chain(later).collect())
}

fn parse_first_cap(form: &Form, errors: &mut PlannerErrors) -> Option<RoundCap> {
    let cap = parse_cap(form.text("cap"), form.text("unit"));
    if cap.is_none() && !form.text("cap").is_empty() {
        errors.insert("cap".to_owned(), PlannerFieldError::Number);
    }
    cap
}

/// People can enter at once.
fn ballot(form: &Form, name: String, draw_at: Timestamp) -> Result<RoundPlan, Problem> {
    let settings = SalePatch { opens_at: Some(Some(draw_at)), ..SalePatch::default() };
    let beacon_round = form.has("private-draw").then_some(None);
    Ok(RoundPlan::ballot(name, SaleChange { settings, beacon_round, ..SaleChange::default() }, BALLOT_TURN_DEFAULT)?)
}

pub(super) fn parse_general_opening(
    context: &PlannerContext,
    form: &Form,
    errors: &mut PlannerErrors,
) -> Option<Timestamp> {
    if form.text("general").is_empty() {
        return None;
    }
    let earliest = context.outline.sale.opens_at.unwrap_or_default().max(context.now);
    let latest = context.outline.dates.iter().max().copied();
    let opens_at =
        context.clock().parse_earlier(form.text("general")).filter(|at| *at > earliest && Some(*at) < latest);
    if opens_at.is_none() {
        errors.insert("general".to_owned(), PlannerFieldError::Number);
    }
    opens_at
}

const fn can_have_rounds(context: &PlannerContext) -> bool {
    matches!(context.outline.sale.method, Method::Draw | Method::Fifo)
}
