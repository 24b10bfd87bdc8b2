//! The settings of a sale that can be changed later: when it opens and ends, how much one person can buy, and the time
//! for choosing and paying. The form is turned into the body of `PATCH /showtimes/{id}/sale`, so both have the same
//! checks.

use super::edit_conflicts::{Field, field_fingerprints, merge_concurrent_changes};
use super::fields::{PlannerErrors, parse_number_field, submitted_or_saved};
use super::form_state::RejectedForm;
use super::run_page::next_path;
use super::timetable::{Question, ask_before_saving};
use super::{return_terms, transfer_terms};
use crate::cache::{CachedEvent, Showtime, Status};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::load_event;
use crate::pages::shared::view_models::{moment, show};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{AppState, DedicatedGroupStatus, DedicatedPlacement, Edit, RelocationBlocker, SaleChange};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use serde_json::{Map, Value, json};
use vestibule_api::bodies::sale::SaleInput;
use vestibule_api::time::Time;
use vestibule_engine::{Method, Millis, QueueState, SEATS_PER_HOLD_MAX, ShowtimeId, Timestamp};
use vestibule_web::views::{DedicatedGroupView, Fixed, PlannerFieldError, SaleTerms, SavedField, TransferForm};

const MINUTE: u64 = 60_000;
/// Maximum time for choosing seats, in minutes: one day.
const SESSION_MINUTES_MAX: u32 = 1_440;
/// Maximum time for paying, in minutes. Buyers can extend it ten times, as WCAG 2.2.1 requires, and the total stays
/// within a day.
const HOLD_MINUTES_MAX: u32 = 120;
const HOLD_PERIODS_MAX: u32 = 11;

/// For each field of the API, the field of the form that shows its errors.
const FIELDS: [(&str, &str, PlannerFieldError); 9] = [
    ("prequeueAt", "opens", PlannerFieldError::Order),
    ("opensAt", "opens", PlannerFieldError::Order),
    ("beacon", "opens", PlannerFieldError::Order),
    ("closesAt", "closes", PlannerFieldError::Order),
    ("maxSeatsPerHold", "seats", PlannerFieldError::Number),
    ("maxSeatsPerBuyer", "seats", PlannerFieldError::Number),
    ("admission.sessionSeconds", "choose", PlannerFieldError::Number),
    ("holdSeconds", "minutes", PlannerFieldError::Number),
    ("holdTotalSeconds", "minutes", PlannerFieldError::Number),
];

/// `GET /organiser/showtimes/{id}/sale`
pub(crate) async fn show_terms(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let extras = Extras {
        is_for_all_dates: query.text("done") == Some("all"),
        has_moved: query.text("moved").is_some(),
        is_offer_saved: query.text("transfers").is_some(),
        are_returns_saved: query.text("returns").is_some(),
        ..Extras::default()
    };
    render_page(id, caller, visit, query.text("done").is_some(), extras).await
}

/// The submitted values and errors to show after a rejected form.
#[derive(Default)]
struct Extras<'a> {
    form: Option<&'a Form>,
    errors: PlannerErrors,
    problem: Option<Problem>,
    /// Changes that another user saved after the page was loaded.
    conflicts: Option<Vec<SavedField>>,
    /// The bank transfer form, if it was rejected.
    offer: Option<RejectedForm<'a>>,
    is_offer_saved: bool,
    /// The returns form, if it was rejected.
    returns: Option<&'a Form>,
    are_returns_saved: bool,
    is_for_all_dates: bool,
    has_moved: bool,
}

/// `POST /organiser/showtimes/{id}/sale`
pub(crate) async fn change(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let status = with_retry(|| showtime.status_now()).await?;
    let cached_event = load_event(&app, &showtime).await;
    let clock =
        VenueTimeZone::of(cached_event.as_deref().and_then(|cached_event| cached_event.zone(showtime.info.venue)));
    let mut wrong = PlannerErrors::new();
    let mut both = form.clone();
    let conflicts = merge_concurrent_changes(fields(&status, &clock), &mut both);
    let body = parse_sale_patch(&both, &showtime, &status, &clock, app.ctx.clock.now(), &mut wrong);
    // There is no conflict if this form changes nothing.
    let conflicts = Some(conflicts).filter(|conflicts| !conflicts.is_empty() && !body.is_empty());
    if !wrong.is_empty() || conflicts.is_some() || form.has("edit") {
        return render_page(
            id,
            caller,
            visit,
            false,
            Extras { form: Some(&both), errors: wrong, conflicts, ..Extras::default() },
        )
        .await;
    }
    if body.is_empty() {
        return finish_change(id, visit, &form, None);
    }
    let input: SaleInput = serde_json::from_value(Value::Object(body)).map_err(Problem::internal)?;
    let patch = SaleChange::from(input).patch(&status.view.sale);
    if let Ok(patch) = &patch
        && !form.has("sure")
        && (patch.opens_at.is_some() || patch.closes_at.is_some())
        && patch.apply(&status.view.sale).validate().is_ok()
    {
        let preview = with_retry(|| app.runs.preview_edit(caller, id, Edit::Sale(patch))).await?;
        if preview.has_conflicts() || preview.moves_phases() {
            let question = Question { path: "sale", preview, prices: Vec::new() };
            return ask_before_saving(id, caller, visit, &form, question).await;
        }
    }
    let changed = match patch {
        Ok(patch) => with_retry(|| app.sales.update_sale(caller, id, &form.key, patch.clone())).await,
        Err(error) => Err(error.into()),
    };
    match changed {
        Ok(sale) => finish_change(id, visit, &form, Some(sale.index)),
        Err(problem) => {
            let field = problem.field().unwrap_or_default();
            let of_form = FIELDS.iter().filter(|(name, _, _)| *name == field);
            let wrong = of_form.map(|(_, name, wrong)| ((*name).to_owned(), *wrong)).collect();
            let extras = Extras { form: Some(&both), errors: wrong, problem: Some(problem), ..Extras::default() };
            render_page(id, caller, visit, false, extras).await
        }
    }
}

fn finish_change(id: ShowtimeId, visit: Visit, form: &Form, index: Option<u64>) -> Result<Response, Problem> {
    let settings = ["opening", "closing", "limits", "timers"].map(str::to_owned);
    visit.redirect(&next_path(id, form, "sale?done=1", &settings), index.map(|index| (id.group(), index)), None)
}

fn count_other_dates(app: &AppState, id: ShowtimeId, event: &CachedEvent) -> usize {
    event.other_dates(id, app.ctx.clock.now()).count()
}

/// `POST /organiser/showtimes/{id}/sale/addresses`: sets whether the per-buyer limit also applies per email address.
pub(crate) async fn set_limit_by_email(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let counts = Some(form.text("count") == "yes");
    match with_retry(|| app.sales.update_email_limit(caller, id, &form.key, counts)).await {
        Ok(_) => visit.redirect(&format!("/organiser/showtimes/{id}/sale?done=1"), None, None),
        Err(problem) => {
            render_page(id, caller, visit, false, Extras { problem: Some(problem), ..Extras::default() }).await
        }
    }
}

/// `POST /organiser/showtimes/{id}/sale/rush`: sets whether the sale gets a dedicated Raft group.
pub(crate) async fn set_dedicated_group(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let own = form.text("rush") == "yes";
    match with_retry(|| app.sales.set_dedicated_group(caller, id, &form.key, own)).await {
        Ok(DedicatedGroupStatus { showtime, .. }) => {
            let did = if showtime == id { "done" } else { "moved" };
            visit.redirect(&format!("/organiser/showtimes/{showtime}/sale?{did}=1"), None, None)
        }
        Err(problem) => {
            render_page(id, caller, visit, false, Extras { problem: Some(problem), ..Extras::default() }).await
        }
    }
}

fn dedicated_group_view(group: DedicatedGroupStatus, zone: Option<&str>) -> DedicatedGroupView {
    let placement = match group.placement {
        Ok(DedicatedPlacement::Stays) => "stays",
        Ok(DedicatedPlacement::Moves) => "moves",
        Err(RelocationBlocker::Live) => "live",
        Err(RelocationBlocker::NotSelling) => "not-selling",
        Err(RelocationBlocker::PlanChanged) => "other-plan",
        Err(RelocationBlocker::NoGroupAvailable) => "none-left",
    };
    DedicatedGroupView { until: group.until.map(|until| moment(until, zone)), others: group.others, placement }
}

/// `POST /organiser/showtimes/{id}/sale/transfers`: enables bank transfers, or disables them with `stop`.
pub(crate) async fn offer_transfers(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, cached_event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let clock = VenueTimeZone::of(cached_event.zone(showtime.info.venue));
    let terms = (!form.has("stop")).then(|| transfer_terms::parse_form(&form, &showtime, &clock, app.ctx.clock.now()));
    let extras = match terms.transpose() {
        Ok(terms) => match with_retry(|| app.bank_transfers.offer_transfer(caller, id, &form.key, terms)).await {
            Ok(_) => {
                return visit.redirect(
                    &next_path(id, &form, "sale?transfers=1#transfers", &["transfers".to_owned()]),
                    None,
                    None,
                );
            }
            Err(problem) => Extras { problem: Some(problem), ..Extras::default() },
        },
        Err(wrong) => Extras { offer: Some(RejectedForm { form: &form, errors: wrong }), ..Extras::default() },
    };
    render_page(id, caller, visit, false, extras).await
}

/// `POST /organiser/showtimes/{id}/sale/returns`: allows returns, or forbids them with `stop`.
pub(crate) async fn set_return_terms(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, cached_event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let mut extras = Extras { returns: Some(&form), ..Extras::default() };
    if let Some(change) = return_terms::parse_form(&form, &VenueTimeZone::of(cached_event.zone(showtime.info.venue))) {
        match with_retry(|| app.passes.change_return_terms(caller, id, change, &form.key)).await {
            Ok(_) => return visit.redirect(&format!("/organiser/showtimes/{id}/sale?returns=1#returns"), None, None),
            Err(problem) if problem.field().is_some() => {}
            Err(problem) => extras = Extras { problem: Some(problem), ..Extras::default() },
        }
    }
    render_page(id, caller, visit, false, extras).await
}

/// The changed settings, as the API names them. Fields that were not edited are left out: they show whole minutes, and
/// a setting may be more precise.
fn parse_sale_patch(
    form: &Form,
    showtime: &Showtime,
    status: &Status,
    clock: &VenueTimeZone,
    now: Timestamp,
    wrong: &mut PlannerErrors,
) -> Map<String, Value> {
    let sale = &status.view.sale;
    let before = terms(status, clock);
    let is_new = |name: &str, before: &str| form.text(name) != before;
    let mut body = Map::new();
    let mut time = |name: &str, before: &str, is_fixed: bool| {
        if is_fixed || !is_new(name, before) {
            return None;
        }
        let at = clock.parse(form.text(name), form.text(&format!("{name}-which")), &[]);
        let error = match at {
            _ if form.text(name).is_empty() => None,
            Err(error) => Some(error),
            Ok(at) => (at <= now).then_some(PlannerFieldError::Passed),
        };
        wrong.extend(error.map(|error| (name.to_owned(), error)));
        Some(at.ok())
    };
    let opens = time("opens", &before.opens, is_opening_fixed(status));
    let closes = time("closes", &before.closes, status.view.state == QueueState::Closed);
    // A sale without an end closes when the show begins.
    let closes = closes.map(|at| at.unwrap_or(showtime.starts_at()));
    let opens_at = opens.unwrap_or(sale.opens_at);
    let closes_at = closes.or(sale.closes_at);
    if (opens.is_some() || closes.is_some()) && opens_at.zip(closes_at).is_some_and(|(opens, closes)| opens >= closes) {
        wrong.entry(if closes.is_some() { "closes" } else { "opens" }.to_owned()).or_insert(PlannerFieldError::Order);
    }
    if let Some(opens) = opens {
        body.insert("opensAt".to_owned(), json!(opens.map(Time::from)));
        // Keep the same interval between the pre-queue and the opening.
        if let (QueueState::Scheduled, Some(joins), Some(old), Some(new)) =
            (status.view.state, sale.prequeue_at, sale.opens_at, opens)
        {
            let joins = Timestamp(new.0.saturating_sub((old - joins).0));
            body.insert("prequeueAt".to_owned(), json!(Time::from(joins)));
        }
    }
    if let Some(closes) = closes {
        body.insert("closesAt".to_owned(), json!(Time::from(closes)));
    }
    if is_new("seats", &before.seats) {
        let seats = parse_number_field(form, "seats", SEATS_PER_HOLD_MAX, wrong);
        body.insert("maxSeatsPerHold".to_owned(), json!(seats));
        body.insert("maxSeatsPerBuyer".to_owned(), json!(seats));
    }
    if before.choose.as_ref().is_some_and(|before| is_new("choose", before)) {
        let secs = parse_number_field(form, "choose", SESSION_MINUTES_MAX, wrong) * 60;
        body.insert("admission".to_owned(), json!({"sessionSeconds": secs}));
    }
    if is_new("minutes", &before.minutes) {
        let secs = parse_number_field(form, "minutes", HOLD_MINUTES_MAX, wrong) * 60;
        body.insert("holdSeconds".to_owned(), json!(secs));
        body.insert("holdTotalSeconds".to_owned(), json!(secs * HOLD_PERIODS_MAX));
    }
    body
}

/// Whether this page cannot change the opening: it has passed, entrants of a draw rely on it, or it is a round's.
fn is_opening_fixed(status: &Status) -> bool {
    let view = &status.view;
    let sale = &status.view.sale;
    let is_ahead = matches!(view.state, QueueState::Scheduled | QueueState::Prequeue);
    let has_plan = sale.method == Method::Draw && sale.beacon.is_some();
    !is_ahead || status.tour().is_some() || has_plan && (view.joined > 0 || view.entrants > 0)
}

/// The fields with the current settings.
struct Terms {
    opens: String,
    closes: String,
    seats: String,
    choose: Option<String>,
    minutes: String,
}

fn terms(status: &Status, clock: &VenueTimeZone) -> Terms {
    let sale = &status.view.sale;
    let write = |at: Option<Timestamp>| at.map(|at| clock.format(at)).unwrap_or_default();
    let minutes = |span: Millis| span.0.div_ceil(MINUTE).to_string();
    let has_queue = matches!(sale.method, Method::Draw | Method::Fifo);
    Terms {
        opens: write(sale.opens_at),
        closes: write(sale.closes_at),
        seats: sale.seats_per_buyer_max.to_string(),
        choose: has_queue.then(|| minutes(sale.admission.session_ttl)),
        minutes: minutes(sale.hold_ttl),
    }
}

/// The fields that can still be changed, as they are now.
fn fields(status: &Status, clock: &VenueTimeZone) -> Vec<Field> {
    let now = terms(status, clock);
    let mut fields = vec![Field::new("seats", &now.seats), Field::new("minutes", &now.minutes)];
    fields.extend((!is_opening_fixed(status)).then(|| Field::time("opens", &now.opens)));
    fields.extend((status.view.state != QueueState::Closed).then(|| Field::time("closes", &now.closes)));
    fields.extend(now.choose.map(|choose| Field::new("choose", &choose)));
    fields
}

async fn render_page(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    written: bool,
    extras: Extras<'_>,
) -> Result<Response, Problem> {
    let Extras { form, errors: wrong, problem, conflicts, offer, returns, .. } = extras;
    let app = visit.app.clone();
    visit.path = format!("/organiser/showtimes/{id}/sale");
    let (_, showtime) = with_retry(|| app.ctx.get_own_showtime(caller, id)).await?;
    let status = with_retry(|| showtime.status_now()).await?;
    if let Some(path) = super::cancelled::redirect_path(&showtime).await {
        return visit.redirect(&path, None, None);
    }
    let cached_event = load_event(&app, &showtime).await;
    let zone = cached_event.as_deref().and_then(|cached_event| cached_event.zone(showtime.info.venue));
    let clock = VenueTimeZone::of(zone);
    let sale = &status.view.sale;
    let now = terms(&status, &clock);
    let fixed = |is_fixed: bool, at: Option<Timestamp>| is_fixed.then(|| Fixed { at: at.map(|at| moment(at, zone)) });
    let status_code = match &problem {
        Some(problem) => problem.status(),
        None if conflicts.is_some() => StatusCode::PRECONDITION_FAILED,
        None if wrong.is_empty() && offer.is_none() && returns.is_none() => StatusCode::OK,
        None => StatusCode::UNPROCESSABLE_ENTITY,
    };
    let (offered, has_account) = with_retry(|| app.bank_transfers.get_transfer_terms(caller, id)).await?;
    let transfers = transfer_terms::fields(offered, (&showtime, &clock), offer, extras.is_offer_saved);
    // The page still works if these queries fail, for example during an upgrade.
    let dedicated_group = app.sales.get_dedicated_group(caller, id).await.ok();
    let return_terms = app.passes.get_return_terms(caller, id).await.ok();
    let has_email_limit = with_retry(|| app.sales.has_email_limit(id)).await?;
    let context = (&*showtime, &clock, app.ctx.clock.now());
    let view = SaleTerms {
        show: show(&showtime, cached_event.as_deref()),
        zone: zone.unwrap_or("UTC").to_owned(),
        opens: submitted_or_saved(form, "opens", || now.opens),
        opens_fixed: fixed(is_opening_fixed(&status), sale.opens_at),
        closes: submitted_or_saved(form, "closes", || now.closes),
        closes_fixed: fixed(status.view.state == QueueState::Closed, sale.closes_at),
        seats: submitted_or_saved(form, "seats", || now.seats),
        choose: now.choose.map(|now| submitted_or_saved(form, "choose", || now)),
        minutes: submitted_or_saved(form, "minutes", || now.minutes),
        wrong,
        done: written,
        has_email_limit,
        other_dates: cached_event.as_deref().map_or(0, |cached_event| count_other_dates(&app, id, cached_event) as u64),
        is_for_all_dates: extras.is_for_all_dates || form.is_some_and(|form| !form.text("all").is_empty()),
        transfers: Some(TransferForm { forms: transfers, has_account }),
        returns: return_terms.map(|terms| return_terms::fields(terms, context, returns, extras.are_returns_saved)),
        dedicated_group: dedicated_group.map(|group| dedicated_group_view(group, zone)),
        has_moved: extras.has_moved,
        seen: field_fingerprints(&fields(&status, &clock)),
        conflicts,
    };
    let notice = problem.as_ref().filter(|_| view.wrong.is_empty()).and_then(error_notice);
    let heading = app.ctx.organisation_name(showtime.info.organisation).await;
    visit.render(status_code, view, FrameSettings { heading, notice, ..FrameSettings::default() }).await
}
