//! API handlers for order documents, queue contact details, email templates and messages to buyers.

use super::queue::require_ticket_in;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::http::email_path::EmailPath;
use crate::http::extract::{Body, Id, NoBody, OptionalBody, Query};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::http::responses::{download, json, replayed};
use crate::services::{AppState, Bounce, ContactMethods, OrderDocumentKind, WriteResult, validate_email_template};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::mail::{
    BounceBody, BounceList, ColourInput, ContactBody, ContactInput, HolderMessageBody, HolderMessageList, MailsBody,
    TrialMailInput, WordingBody, WordingInput,
};
use vestibule_api::bodies::settings::{EmailPreviewBody, WordingPatch};
use vestibule_api::time::Time;
use vestibule_engine::{Contact, HolderMessage, OrderId, ShowtimeId, TicketId};
use vestibule_notifications::{Email, EmailKind, EmailTemplate, OrganisationSettings, colour_text};
use vestibule_web::Language;

type HandlerResult = Result<Response, Problem>;

fn empty_response(status: StatusCode, written: &WriteResult<()>) -> HandlerResult {
    Ok(replayed(status.into_response(), written.replayed))
}

/// `GET /orders/{id}/passes.pdf`
pub(super) async fn pdf(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> HandlerResult {
    let paper = if query.parsed("gift")? == Some(true) { OrderDocumentKind::Gift } else { OrderDocumentKind::Tickets };
    download(app.checkout.get_order_document(caller, id, paper, language).await?)
}

/// `GET /orders/{id}/calendar.ics`
pub(super) async fn calendar(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
) -> HandlerResult {
    download(app.checkout.get_order_document(caller, id, OrderDocumentKind::Calendar, language).await?)
}

fn contact_response(contact: Option<Contact>) -> HandlerResult {
    json(
        StatusCode::OK,
        &contact.map(|Contact { email, phone, push, .. }| ContactBody { email, phone, push }).unwrap_or_default(),
    )
}

/// `GET /showtimes/{id}/queue/entries/{ticketId}/contact`
pub(super) async fn contact(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
) -> HandlerResult {
    contact_response(app.queue.get_queue_contact(caller, require_ticket_in(showtime, ticket)?).await?)
}

/// `POST /showtimes/{id}/queue/entries/{ticketId}/contact`
pub(super) async fn set_contact(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<ContactInput>,
) -> HandlerResult {
    let contact_details =
        ContactMethods { email: input.email.as_deref(), phone: input.phone.as_deref(), push: input.push.as_deref() };
    let written = app
        .queue
        .set_queue_contact(caller, require_ticket_in(showtime, ticket)?, &key, contact_details, language)
        .await?;
    Ok(replayed(contact_response(written.value)?, written.replayed))
}

fn wording_body(organisation: &OrganisationSettings, (kind, language): (EmailKind, Language)) -> WordingBody {
    let EmailTemplate { subject, text } = organisation.wording(kind, language);
    let own = organisation.own_wording(kind, language).is_some();
    WordingBody { kind: kind.name(), language: language.code(), subject, text, own }
}

/// `GET /mails`
pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller) -> HandlerResult {
    let organisation = app.notifications.get_notification_settings(caller).await?;
    let body = |kind, language| wording_body(&organisation, (kind, language));
    let items =
        EmailKind::ALL.into_iter().flat_map(|kind| Language::OFFERED.map(|language| body(kind, language))).collect();
    let sent =
        app.notifications.fetch_relay_capabilities(app.ctx.organisation_home_group(organisation.id).await?).await?.mail;
    json(StatusCode::OK, &MailsBody { sent, colour: colour_text(organisation.colour), items })
}

/// `PATCH /mails`
pub(super) async fn set_colour(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ColourInput>,
) -> HandlerResult {
    empty_response(StatusCode::NO_CONTENT, &app.notifications.update_brand_colour(caller, &key, &input.colour).await?)
}

/// `GET /mails/{kind}/{language}`
pub(super) async fn show_template(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
) -> HandlerResult {
    json(StatusCode::OK, &wording_body(&*app.notifications.get_notification_settings(caller).await?, which))
}

/// The stored template with `patch` applied.
async fn patched_template(
    app: &AppState,
    caller: Caller,
    (kind, language): (EmailKind, Language),
    patch: WordingPatch,
) -> Result<EmailTemplate, ServiceError> {
    let stored = app.notifications.get_notification_settings(caller).await?.wording(kind, language);
    validate_email_template(Some(kind), &patch.subject.unwrap_or(stored.subject), &patch.text.unwrap_or(stored.text))
}

/// `PATCH /mails/{kind}/{language}`
pub(super) async fn change_template(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    key: IdempotencyKey,
    Body(patch): Body<WordingPatch>,
) -> HandlerResult {
    let wording = patched_template(&app, caller, which, patch).await?;
    let written = app.notifications.update_email_template(caller, which, &key, Some(&wording)).await?;
    Ok(replayed(show_template(State(app), EmailPath(which), caller).await?, written.replayed))
}

/// `POST /mails/{kind}/{language}/preview`
pub(super) async fn preview(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    OptionalBody(patch): OptionalBody<WordingPatch>,
) -> HandlerResult {
    let wording = patched_template(&app, caller, which, patch).await?;
    preview_response(&app, app.notifications.preview_email(caller, which.0, which.1, Some(&wording)).await?).await
}

/// `POST /showtimes/{id}/messages/preview`
pub(super) async fn preview_message(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<WordingInput>,
) -> HandlerResult {
    let wording = validate_email_template(None, &input.subject, &input.text)?;
    preview_response(&app, app.notifications.preview_announcement(caller, id, language, wording).await?).await
}

async fn preview_response(app: &AppState, email: Email) -> HandlerResult {
    let render =
        move || email.html_alone().map(|html| EmailPreviewBody { subject: email.subject, text: email.text, html });
    json(StatusCode::OK, &app.notifications.render_pool.run(render).await?.map_err(ServiceError::from)?)
}

/// `POST /mails/{kind}/{language}`
pub(super) async fn set_template(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WordingInput>,
) -> HandlerResult {
    let wording = validate_email_template(Some(which.0), &input.subject, &input.text)?;
    empty_response(
        StatusCode::NO_CONTENT,
        &app.notifications.update_email_template(caller, which, &key, Some(&wording)).await?,
    )
}

/// `DELETE /mails/{kind}/{language}`
pub(super) async fn reset_template(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> HandlerResult {
    empty_response(StatusCode::NO_CONTENT, &app.notifications.update_email_template(caller, which, &key, None).await?)
}

/// `POST /mails/{kind}/{language}/test`
pub(super) async fn test(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TrialMailInput>,
) -> HandlerResult {
    empty_response(StatusCode::ACCEPTED, &app.notifications.send_test_email(caller, which, &key, &input.email).await?)
}

/// `GET /showtimes/{id}/messages`
pub(super) async fn messages(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> HandlerResult {
    let body = |HolderMessage { at, subject, text }| HolderMessageBody { at: Time(at), subject, text };
    json(
        StatusCode::OK,
        &HolderMessageList {
            items: app.notifications.list_announcements(caller, id).await?.into_iter().map(body).collect(),
        },
    )
}

/// `POST /showtimes/{id}/messages`
pub(super) async fn send_message(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WordingInput>,
) -> HandlerResult {
    let wording = validate_email_template(None, &input.subject, &input.text)?;
    empty_response(StatusCode::ACCEPTED, &app.notifications.write_to_holders(caller, id, &key, &wording, false).await?)
}

/// `POST /showtimes/{id}/notices`
pub(super) async fn send_notice(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WordingInput>,
) -> HandlerResult {
    let wording = validate_email_template(None, &input.subject, &input.text)?;
    empty_response(StatusCode::ACCEPTED, &app.notifications.write_to_holders(caller, id, &key, &wording, true).await?)
}

/// `POST /orders/{id}/resend`
pub(super) async fn resend(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> HandlerResult {
    empty_response(StatusCode::ACCEPTED, &app.notifications.resend_tickets(caller, id, &key).await?)
}

/// `GET /orders/{id}/bounces`
pub(super) async fn bounces(State(app): State<Arc<AppState>>, Id(id): Id<OrderId>, caller: Caller) -> HandlerResult {
    let body = |Bounce { at, address: email, reason }| BounceBody { at: Time(at), email, reason };
    json(
        StatusCode::OK,
        &BounceList { items: app.notifications.list_bounces(caller, id).await?.into_iter().map(body).collect() },
    )
}
