//! Rooms: their list with the form for a new one, and a room's page with its settings and what its site needs.

use super::form_state::{RejectedForm, form_state};
use super::room_form::{
    ROOM, RUN, default_values, fields, normalise_room, parse_new_room, parse_room, parse_run, to_errors,
};
use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{AppState, Room};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::bodies::rooms::RoomInput;
use vestibule_engine::{RoomId, Timestamp};
use vestibule_web::PageView;
use vestibule_web::views::{Forms, RoomListPage, RoomPage, RoomSetup, RoomSummary};

const LIST_PATH: &str = "/organiser/rooms";
/// The values of `?done=`, which name the form that was saved.
const DONE: [&str; 5] = ["room-created", "room-saved", "room-secret", "room-run", "room-deleted"];

/// What the last form left for the page to show.
enum Feedback<'a> {
    Saved(&'a Query),
    Rejected { form: &'a Form, prefix: &'static str, errors: FieldErrors },
}

fn path_of(id: RoomId) -> String {
    format!("{LIST_PATH}/{id}")
}

fn redirect(visit: Visit, path: &str, done: &str) -> Result<Response, Problem> {
    visit.redirect(&format!("{path}?done={done}"), None, None)
}

/// `GET /organiser/rooms`
pub(crate) async fn list(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    render(caller, visit, None, Feedback::Saved(&query)).await
}

/// `GET /organiser/rooms/{room}`
pub(crate) async fn show_one(
    Id(id): Id<RoomId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render(caller, visit, Some(id), Feedback::Saved(&query)).await
}

/// `POST /organiser/rooms`
pub(crate) async fn create(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let errors = match parse_new_room(&form) {
        Ok(input) => match with_retry(|| app.rooms.create_room(caller, &form.key, &input)).await {
            Ok(room) => return redirect(visit, &path_of(room.value.record.room), "room-created"),
            Err(problem) => to_errors(&form, problem, ROOM)?,
        },
        Err(errors) => errors,
    };
    render(caller, visit, None, Feedback::Rejected { form: &form, prefix: ROOM, errors }).await
}

/// `POST /organiser/rooms/{room}`
pub(crate) async fn save(
    Id(id): Id<RoomId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    // The off switch is a form of its own.
    if form.has("enabled") {
        let input = RoomInput { enabled: Some(form.text("enabled") == "1"), ..RoomInput::default() };
        with_retry(|| app.rooms.update_room(caller, id, &form.key, &input, None)).await?;
        return redirect(visit, &path_of(id), "room-saved");
    }
    let typed = normalise_room(&form);
    let errors = match with_retry(|| retry_on_conflict(|attempt| store(&app, caller, id, &typed, attempt))).await {
        Ok(errors) if errors.is_empty() => return redirect(visit, &path_of(id), "room-saved"),
        Ok(errors) => errors,
        Err(problem) if problem.code() == Code::VersionMismatch => {
            visit.note_conflict(problem)?;
            FieldErrors::new()
        }
        Err(problem) => to_errors(&form, problem, ROOM)?,
    };
    render(caller, visit, Some(id), Feedback::Rejected { form: &form, prefix: ROOM, errors }).await
}

/// Saves the edited fields, or returns the errors.
async fn store(
    app: &AppState,
    caller: Caller,
    id: RoomId,
    form: &Form,
    attempt: u32,
) -> Result<FieldErrors, ServiceError> {
    let room = app.rooms.get_room(caller, id).await?;
    let input = match parse_room(&form.merged_with(&fields(&room))?) {
        Ok(input) => input,
        Err(errors) => return Ok(errors),
    };
    let version = room.record.version;
    app.rooms.update_room(caller, id, &form.key.step(&format!("{version}/{attempt}")), &input, Some(version)).await?;
    Ok(FieldErrors::new())
}

/// `POST /organiser/rooms/{room}/run`
pub(crate) async fn start_run(
    Id(id): Id<RoomId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let errors = match parse_run(&form) {
        Ok(input) => match with_retry(|| app.rooms.start_run(caller, id, &form.key, &input)).await {
            Ok(_) => return redirect(visit, &path_of(id), "room-run"),
            Err(problem) => to_errors(&form, problem, RUN)?,
        },
        Err(errors) => errors,
    };
    render(caller, visit, Some(id), Feedback::Rejected { form: &form, prefix: RUN, errors }).await
}

/// `POST /organiser/rooms/{room}/secret`
pub(crate) async fn rotate_secret(
    Id(id): Id<RoomId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    with_retry(|| app.rooms.rotate_secret(caller, id, &form.key, form.has("leaked"))).await?;
    redirect(visit, &path_of(id), "room-secret")
}

/// `POST /organiser/rooms/{room}/delete`
pub(crate) async fn delete(Id(id): Id<RoomId>, caller: Caller, visit: Visit, _: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    match app.rooms.delete_room(caller, id).await {
        // After a double click, the room is already gone.
        Err(error) if !error.is_not_found() => Err(error.into()),
        _ => redirect(visit, LIST_PATH, "room-deleted"),
    }
}

/// Renders the page of a room, or the list.
async fn render(
    caller: Caller,
    mut visit: Visit,
    id: Option<RoomId>,
    feedback: Feedback<'_>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let now = app.ctx.clock.now();
    let (status, page, organisation): (_, Box<dyn PageView>, _) = if let Some(id) = id {
        let room = with_retry(|| app.rooms.get_room(caller, id)).await?;
        let mut rejected = None;
        if let Feedback::Rejected { form, prefix: ROOM, errors } = &feedback {
            rejected = Some(RejectedForm { form, errors: errors.clone() });
        }
        let mut page = RoomPage {
            room: summary(&room, now),
            setup: setup(&room, now),
            forms: form_state(&mut visit, &fields(&room), rejected, None),
            site_url: app.ctx.site().origin.clone(),
        };
        if let Feedback::Rejected { form, prefix: RUN, .. } = &feedback {
            page.forms.values.extend(form.to_resend());
        }
        (apply_feedback(feedback, &mut page.forms), Box::new(page), room.record.organisation)
    } else {
        let mut page = RoomListPage {
            rooms: with_retry(|| app.rooms.list_rooms(caller)).await?.iter().map(|room| summary(room, now)).collect(),
            ..RoomListPage::default()
        };
        page.forms.values = match &feedback {
            Feedback::Saved(_) => default_values(),
            Feedback::Rejected { form, .. } => form.to_resend().into_iter().collect(),
        };
        (apply_feedback(feedback, &mut page.forms), Box::new(page), caller.organiser()?.organisation()?)
    };
    visit.path = id.map_or_else(|| LIST_PATH.to_owned(), path_of);
    let settings = FrameSettings { heading: app.ctx.organisation_name(organisation).await, ..FrameSettings::default() };
    visit.render_boxed(status, page, settings).await
}

/// Shows the result of the last form in `forms`, and returns the page's status.
fn apply_feedback(feedback: Feedback<'_>, forms: &mut Forms) -> StatusCode {
    match feedback {
        Feedback::Saved(query) => {
            forms.done = query.text("done").filter(|done| DONE.contains(done)).map(str::to_owned);
            StatusCode::OK
        }
        Feedback::Rejected { errors, .. } => {
            forms.wrong = errors;
            StatusCode::UNPROCESSABLE_ENTITY
        }
    }
}

fn summary(room: &Room, now: Timestamp) -> RoomSummary {
    let record = &room.record;
    RoomSummary {
        id: record.room.to_string(),
        run: record.run.to_string(),
        name: record.settings.name.clone(),
        return_urls: record.settings.return_urls.clone(),
        ends_at: (record.ends_at() > now).then(|| moment(record.ends_at(), None)),
        is_open_ended: room.is_open_ended(),
        is_off: !room.options.enabled,
        state: room.state.map(|state| state.to_string()),
    }
}

fn setup(room: &Room, now: Timestamp) -> RoomSetup {
    let mut setup = RoomSetup {
        site_origin: room.return_urls().first().map(|url| url.origin().ascii_serialization()).unwrap_or_default(),
        ..RoomSetup::default()
    };
    setup.secret.clone_from(&room.secret);
    setup.previous_secret_until = room.previous_secret(now).map(|(_, until)| moment(until, None));
    setup
}
