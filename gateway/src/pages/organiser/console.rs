//! The live dashboard of a sale: statistics and queue controls. Reversible changes need no confirmation; the next page
//! offers an undo and carries the previous values in its URL.

use super::form_state::{RejectedForm, form_state};
use super::readiness::dashboard_readiness;
use super::sales_chart::build_sales_chart;
use super::stats::sale_stats;
use super::tour_stats;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::section_behind_stage;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::sale_schedule::sale_schedule;
use crate::pages::shared::showtime_context::load_queue_event;
use crate::pages::shared::view_models::{moment, show_of_queue};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::QueueControl;
use crate::tokens::Caller;
use axum::response::Response;
use futures::FutureExt;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::bodies::rooms::RoomInput;
use vestibule_api::bodies::sale::AdmissionInput;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Method, Patch, QueueState, SettingValue, ShowtimeId, ShowtimeSettings, ShowtimeView, Timestamp,
};
use vestibule_web::views::{Console, Forms, QueueAction, Undo};

/// The value of `?did=` after a sale was published.
pub(super) const PUBLISHED: &str = "publish";

/// The result of the last form submission, shown alongside the sale.
#[derive(Default)]
struct Extras<'a> {
    undo: Option<Undo>,
    is_new: bool,
    is_beacon_rejected: bool,
    is_picture_lost: bool,
    refused: Option<Problem>,
    is_message_rejected: bool,
    /// A form that was not saved.
    form: Option<&'a Form>,
    /// The form that emails a ballot's entrants.
    entrant_message: Forms,
}

impl<'a> Extras<'a> {
    fn unsaved(form: &'a Form) -> Self {
        Self { form: Some(form), ..Self::default() }
    }

    fn refused(visit: &mut Visit, form: &'a Form, problem: Problem) -> Self {
        Self { refused: visit.note_conflict(problem).err(), ..Self::unsaved(form) }
    }
}

/// The fields of the admission form and of the message form. A form leaves those of the other unchanged.
fn fields(settings: &ShowtimeSettings) -> [Field; 3] {
    [
        Field::text("rate", &settings.rate_per_minute.to_string()).labelled("org-rate"),
        Field::text("inside", &settings.active_max.to_string()).labelled("org-inside-at-once"),
        Field::text("text", settings.message.as_deref().unwrap_or_default()).labelled("org-message"),
    ]
}

/// Whether a queue action is still valid: the sale is in the state that the page showed, or the action has already
/// taken effect. Pages from older versions do not submit a state.
fn is_action_current(form: &Form, given: QueueAction, state: QueueState) -> bool {
    let is_done = match given {
        QueueAction::Pause => state == QueueState::Paused,
        QueueAction::Resume | QueueAction::Open => state == QueueState::Open,
        QueueAction::Close => state == QueueState::Closed,
        QueueAction::Wait => matches!(state, QueueState::Scheduled | QueueState::Prequeue),
    };
    match (form.text("state"), state) {
        ("", _) => true,
        _ if is_done => true,
        (shown, QueueState::Scheduled | QueueState::Prequeue) => shown == "soon",
        (shown, QueueState::Closed) => shown == "closed",
        (shown, QueueState::Open | QueueState::Paused) => !["soon", "closed"].contains(&shown),
    }
}

fn path_of(id: ShowtimeId) -> String {
    format!("/organiser/showtimes/{id}")
}

/// `GET /organiser/showtimes/{id}`
pub(crate) async fn show_live(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let is_new = query.text("did") == Some(PUBLISHED);
    let is_beacon_rejected = query.text("wrong") == Some("beacon");
    let is_picture_lost = query.text("wrong") == Some("picture");
    let entrant_message = Forms { done: query.text("done").map(str::to_owned), ..Forms::default() };
    render_page(
        id,
        caller,
        visit,
        Extras {
            undo: undo(&query),
            is_new,
            is_beacon_rejected,
            is_picture_lost,
            entrant_message,
            ..Extras::default()
        },
    )
    .await
}

/// Shows the dashboard again with a message to entrants that was not sent.
pub(super) async fn render_unsent_message(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    entrant_message: Forms,
) -> Result<Response, Problem> {
    render_page(id, caller, visit, Extras { entrant_message, ..Extras::default() }).await
}

async fn render_page(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    Extras { undo, is_new, is_beacon_rejected, is_picture_lost, refused, is_message_rejected, form, entrant_message }: Extras<'_>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    visit.path = path_of(id);
    let (_, queue) = with_retry(|| app.ctx.get_own_queue(caller, id)).await?;
    let showtime = queue.showtime();
    if let Some(showtime) = showtime
        && let Some(path) = super::cancelled::redirect_path(showtime).await
    {
        return visit.redirect(&path, None, None);
    }
    let cached_event = load_queue_event(&app, &queue).await;
    // Read from the leader: organisers who control a sale need current statistics.
    if id.is_round() {
        // If this fails, a date that was just added or moved appears a little later.
        let _ = queue.read_schedule(Consistency::AppliedMin(0)).await;
    }
    let status = with_retry(|| queue.status_now()).await?;
    if let Some(tour) = id.tour()
        && id.is_round()
        && !status.has_round(id)
    {
        return visit.redirect(&format!("/organiser/tours/{tour}"), None, None);
    }
    let mut figures = with_retry(|| sale_stats(&app, caller, &queue, cached_event.as_deref(), &status)).await?;
    let mut tour_dates = None;
    let mut sales = Vec::from_iter(showtime.cloned());
    if id.is_round() {
        let (stats, dates) =
            with_retry(|| tour_stats::load(&app, caller, cached_event.as_deref(), &status).boxed()).await?;
        tour_stats::sum_into(&stats, &mut figures);
        sales = dates;
        tour_dates = Some(stats);
    }
    // If this fails, only the curve of admissions is missing.
    let calls = app.back_office.get_queue_call_history(id).await.ok().flatten();
    let show = show_of_queue(&queue, cached_event.as_deref());
    let zone = show.starts_at.zone.as_deref();
    // If this fails, the page omits the chart but keeps its statistics and controls.
    let course = build_sales_chart(&app, &sales, &status, &figures, calls.as_ref(), zone).await.ok().flatten();
    let venue = showtime.filter(|it| it.layout.index.seat_count() > 0).map(|it| it.info.venue.to_string());
    let let_in = calls.map_or(0, |calls| calls.in_last_minute(app.ctx.clock.now()));
    let saved = with_retry(|| app.ctx.read_settings(id)).await?.settings;
    let rejected = form.map(|form| RejectedForm { form, errors: FieldErrors::new() });
    let mut values = form_state(&mut visit, &fields(&saved), rejected, None).values;
    let [rate, inside, message] = ["rate", "inside", "text"].map(|name| values.remove(name).unwrap_or_default());
    let successor = app.sales.get_showtime_replacements(id).await.ok().and_then(|(_, successor)| successor);
    let mut schedule = None;
    if let Some(showtime) = showtime {
        schedule = sale_schedule(&app, showtime, cached_event.as_deref()).boxed().await;
    }
    // If this fails, only the warning is missing.
    let late = app.notifications.are_turn_messages_late(id.group(), status.view.sale.admission.claim_ttl).await;
    // If this fails, only the areas are missing.
    let areas = app.inventory.list_areas(caller, id).await.unwrap_or_default();
    let usual_code = if entrant_message.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = Console {
        show: show.clone(),
        // In the first second after the opening, slightly more are admitted than the rate allows for a minute.
        let_in: figures.line.as_ref().map_or(0, |line| let_in.min(line.rate_max.into())),
        figures,
        course,
        venue,
        message,
        opens_for_good: status.view.sale.method == Method::Draw,
        early: restorable_opening(&status.view, app.ctx.clock.now()).flatten().map(|at| moment(at, zone)),
        undo,
        is_new,
        tour_dates,
        ballot: super::ballot::figures(&status, entrant_message),
        is_beacon_rejected,
        is_picture_lost,
        admission_input: Some([rate, inside]),
        successor: successor.map(|successor| successor.to_string()),
        are_turn_messages_late: late.unwrap_or(false),
        is_message_rejected,
        behind_stage: showtime.and_then(|showtime| section_behind_stage(showtime, cached_event.as_deref())),
        areas: areas.into_iter().map(super::seats::area_places).collect(),
        readiness: dashboard_readiness(&app, &queue).boxed().await,
        schedule,
    };
    visit.frame.room = queue.room().map(|room| room.to_string());
    visit.frame.channels = app.notifications.cached_relay_capabilities(id.group()).await;
    let status = refused.as_ref().map_or(usual_code, Problem::status);
    let settings = FrameSettings {
        heading: app.ctx.organisation_name(queue.organisation()).await,
        notice: if is_message_rejected { None } else { refused.as_ref().and_then(error_notice) },
        ..FrameSettings::default()
    };
    visit.render(status, page, settings).await
}

/// If a sale was opened early and can return to waiting, returns its scheduled opening time. See [`AwaitOpening`].
fn restorable_opening(view: &ShowtimeView, now: Timestamp) -> Option<Option<Timestamp>> {
    let is_open = matches!(view.state, QueueState::Open | QueueState::Paused);
    let opens_at = view.sale.opens_at;
    // The opening of a round has ended the round before it.
    let is_reversible = view.sale.method != Method::Draw && view.showtime.tour().is_none();
    (is_open && is_reversible && opens_at.is_none_or(|at| at > now)).then_some(opens_at)
}

/// Parses the last change from the URL that [`redirect_with_undo`] built.
fn undo(query: &Query) -> Option<Undo> {
    let number = |name| query.parsed(name).ok().flatten();
    match query.text("did")? {
        "pace" => Some(Undo::Pace { rate: number("rate")?, inside: number("inside")? }),
        "message" => Some(Undo::Message { text: query.text("text").unwrap_or_default().to_owned() }),
        name => {
            let given = parse_queue_action(name)?;
            // An early opening is undone by waiting again, not by a pause.
            let waits = given == QueueAction::Open && query.text("back") == Some(QueueAction::Wait.as_str());
            Some(Undo::Order { given, back: if waits { QueueAction::Wait } else { given.back() } })
        }
    }
}

fn parse_queue_action(name: &str) -> Option<QueueAction> {
    QueueAction::ALL.into_iter().find(|order| order.as_str() == name)
}

/// Redirects to the page, which offers to undo the change.
fn redirect_with_undo(
    visit: Visit,
    form: &Form,
    id: ShowtimeId,
    index: u64,
    undo: &[(&str, &str)],
) -> Result<Response, Problem> {
    let mut path = path_of(id);
    // An undo cannot itself be undone.
    if form.text("undo").is_empty() && !undo.is_empty() {
        path = format!("{path}?{}", form_urlencoded::Serializer::new(String::new()).extend_pairs(undo).finish());
    }
    visit.redirect(&path, Some((id.group(), index)), None)
}

/// `POST /organiser/showtimes/{id}/line`
pub(crate) async fn control_queue(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let given = parse_queue_action(form.text("order"))
        .ok_or_else(|| Problem::malformed("invalid `order`: expected pause, resume, open, close or wait"))?;
    let queue_control = match given {
        QueueAction::Pause => QueueControl::Pause,
        QueueAction::Resume => QueueControl::Resume,
        QueueAction::Open => QueueControl::Open,
        QueueAction::Close => QueueControl::Close,
        QueueAction::Wait => QueueControl::Wait,
    };
    let (_, queue) = with_retry(|| app.ctx.get_own_queue(caller, id)).await?;
    let before = with_retry(|| queue.status_now()).await?.view.state;
    if !is_action_current(&form, given, before) {
        // Another user has closed or opened the sale, so this action was meant for a different state.
        visit.frame.conflicts = Some(Vec::new());
        return render_page(id, caller, visit, Extras::default()).await;
    }
    match with_retry(|| app.sales.control_queue(caller, id, &form.key, queue_control.clone())).await {
        Ok(status) => {
            let mut undo = vec![("did", given.as_str())];
            if given == QueueAction::Open && before != QueueState::Closed {
                match restorable_opening(&status.value.view, app.ctx.clock.now()) {
                    Some(_) => undo.push(("back", QueueAction::Wait.as_str())),
                    // A draw is final, so its opening cannot be undone.
                    None => undo.clear(),
                }
            }
            redirect_with_undo(visit, &form, id, status.index, &undo)
        }
        Err(problem) => render_page(id, caller, visit, Extras { refused: Some(problem), ..Extras::default() }).await,
    }
}

/// `POST /organiser/showtimes/{id}/pace`
pub(crate) async fn set_admission_rate(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (_, queue) = with_retry(|| app.ctx.get_own_queue(caller, id)).await?;
    let before = with_retry(|| app.ctx.read_settings(id)).await?.settings;
    let merged = visit.merge(&form, &fields(&before));
    if visit.has_conflicts() {
        return render_page(id, caller, visit, Extras::unsaved(&form)).await;
    }
    // Non-numeric input becomes 0, which is rejected as out of bounds.
    let edited = |name| FormReader::new(&merged).edited_text(name).map(|text| text.parse::<u32>().unwrap_or(0));
    let rate_per_minute = edited("rate");
    let max_active = edited("inside");
    let written = match queue.room() {
        // The room keeps the limits for its next runs.
        Some(room) if rate_per_minute.or(max_active).is_some() => {
            let input = RoomInput {
                admission: Some(AdmissionInput { rate_per_minute, max_active, ..AdmissionInput::default() }),
                ..RoomInput::default()
            };
            with_retry(|| app.rooms.update_room(caller, room, &form.key, &input, None)).await.map(|room| room.index)
        }
        _ => {
            let values = [rate_per_minute.map(SettingValue::RatePerMinute), max_active.map(SettingValue::ActiveMax)];
            let patch = Patch::new(values.into_iter().flatten()).unless_changed_since(&before);
            with_retry(|| app.sales.patch_settings(caller, id, &form.key, patch.clone())).await.map(|it| it.index)
        }
    };
    match written {
        Ok(index) => {
            let rate = before.rate_per_minute.to_string();
            let inside = before.active_max.to_string();
            redirect_with_undo(visit, &form, id, index, &[("did", "pace"), ("rate", &rate), ("inside", &inside)])
        }
        Err(problem) => {
            let extras = Extras::refused(&mut visit, &form, problem);
            render_page(id, caller, visit, extras).await
        }
    }
}

/// `POST /organiser/showtimes/{id}/message`
pub(crate) async fn set_queue_message(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let before = with_retry(|| app.sales.get_settings(caller, id)).await?.settings;
    let merged = visit.merge(&form, &fields(&before));
    if visit.has_conflicts() {
        return render_page(id, caller, visit, Extras::unsaved(&form)).await;
    }
    let Some(text) = FormReader::new(&merged).edited_text("text") else {
        return redirect_with_undo(visit, &form, id, 0, &[]);
    };
    let text = Some(text).filter(|text| !text.is_empty());
    match with_retry(|| app.sales.set_queue_message(caller, id, &form.key, text.clone(), Some(&before))).await {
        Ok(written) => {
            let undo = [("did", "message"), ("text", before.message.as_deref().unwrap_or_default())];
            redirect_with_undo(visit, &form, id, written.index, &undo)
        }
        Err(problem) => {
            let is_message_rejected = problem.code() == Code::OutOfBounds;
            let extras = Extras { is_message_rejected, ..Extras::refused(&mut visit, &form, problem) };
            render_page(id, caller, visit, extras).await
        }
    }
}
