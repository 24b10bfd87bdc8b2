//! API handlers for order documents, queue contact details, email templates and messages to buyers.

use super::queue::require_ticket_in;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::http::email_path::EmailPath;
use crate::http::extract::{Body, Id, NoBody, OptionalBody, Query};
use crate::http::language::ReaderLanguage;
use crate::http::responses::{ApiResult, Reply, accepted, download, json, no_content, replayed};
use crate::services::{
    AppState, Bounce, ContactMethods, OrderDocumentKind, WriteResult, entrant_message, validate_email_template,
};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::mail::{
    BounceBody, BounceList, ColourInput, ContactBody, ContactInput, HolderMessageBody, HolderMessageList, MailsBody,
    TrialMailInput, WordingBody, WordingInput,
};
use vestibule_api::bodies::settings::{EmailPreviewBody, WordingPatch};
use vestibule_api::bodies::tours::EntrantMessageInput;
use vestibule_api::endpoint::Raw;
use vestibule_api::time::Time;
use vestibule_engine::{Contact, HolderMessage, OrderId, ShowtimeId, TicketId, TourId};
use vestibule_notifications::{Email, EmailKind, EmailTemplate, OrganisationSettings, colour_text};
use vestibule_web::Language;

fn empty_response(reply: Reply<()>, written: &WriteResult<()>) -> ApiResult<()> {
    Ok(replayed(reply, written.replayed))
}

pub(super) async fn pdf(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> ApiResult<Raw> {
    let paper = if query.parsed("gift")? == Some(true) { OrderDocumentKind::Gift } else { OrderDocumentKind::Tickets };
    download(app.checkout.get_order_document(caller, id, paper, language).await?).map(Reply::encoded)
}

pub(super) async fn calendar(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
) -> ApiResult<Raw> {
    download(app.checkout.get_order_document(caller, id, OrderDocumentKind::Calendar, language).await?)
        .map(Reply::encoded)
}

fn contact_response(contact: Option<Contact>) -> ApiResult<ContactBody> {
    json(
        StatusCode::OK,
        &contact.map(|Contact { email, phone, push, .. }| ContactBody { email, phone, push }).unwrap_or_default(),
    )
}

pub(super) async fn contact(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
) -> ApiResult<ContactBody> {
    contact_response(app.queue.get_queue_contact(caller, require_ticket_in(showtime, ticket)?).await?)
}

pub(super) async fn set_contact(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<ContactInput>,
) -> ApiResult<ContactBody> {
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
    WordingBody { kind: kind.name().to_owned(), language: language.code().to_owned(), subject, text, own }
}

pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<MailsBody> {
    let organisation = app.notifications.get_notification_settings(caller).await?;
    let body = |kind, language| wording_body(&organisation, (kind, language));
    let items =
        EmailKind::ALL.into_iter().flat_map(|kind| Language::OFFERED.map(|language| body(kind, language))).collect();
    let sent =
        app.notifications.fetch_relay_capabilities(app.ctx.organisation_home_group(organisation.id).await?).await?.mail;
    json(StatusCode::OK, &MailsBody { sent, colour: colour_text(organisation.colour), items })
}

pub(super) async fn set_colour(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ColourInput>,
) -> ApiResult<()> {
    empty_response(no_content(), &app.notifications.update_brand_colour(caller, &key, &input.colour).await?)
}

pub(super) async fn show_template(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
) -> ApiResult<WordingBody> {
    json(StatusCode::OK, &wording_body(&*app.notifications.get_notification_settings(caller).await?, which))
}

pub(super) async fn change_template(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    key: IdempotencyKey,
    Body(patch): Body<WordingPatch>,
) -> ApiResult<WordingBody> {
    let written = app.notifications.patch_email_template(caller, which, &key, &patch).await?;
    Ok(replayed(show_template(State(app), EmailPath(which), caller).await?, written.replayed))
}

pub(super) async fn preview(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    OptionalBody(patch): OptionalBody<WordingPatch>,
) -> ApiResult<EmailPreviewBody> {
    preview_response(&app, app.notifications.preview_patched_email(caller, which, &patch).await?).await
}

pub(super) async fn preview_message(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<WordingInput>,
) -> ApiResult<EmailPreviewBody> {
    let wording = validate_email_template(None, &input.subject, &input.text)?;
    preview_response(&app, app.notifications.preview_announcement(caller, id, language, wording).await?).await
}

async fn preview_response(app: &AppState, email: Email) -> ApiResult<EmailPreviewBody> {
    let render =
        move || email.html_alone().map(|html| EmailPreviewBody { subject: email.subject, text: email.text, html });
    json(StatusCode::OK, &app.notifications.render_pool.run(render).await?.map_err(ServiceError::from)?)
}

pub(super) async fn set_template(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WordingInput>,
) -> ApiResult<()> {
    let wording = validate_email_template(Some(which.0), &input.subject, &input.text)?;
    empty_response(
        no_content(),
        &app.notifications.update_email_template(caller, which, &key, None, Some(&wording)).await?,
    )
}

pub(super) async fn reset_template(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    empty_response(no_content(), &app.notifications.update_email_template(caller, which, &key, None, None).await?)
}

pub(super) async fn test(
    State(app): State<Arc<AppState>>,
    EmailPath(which): EmailPath,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TrialMailInput>,
) -> ApiResult<()> {
    empty_response(accepted(), &app.notifications.send_test_email(caller, which, &key, &input.email).await?)
}

pub(super) async fn messages(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<HolderMessageList> {
    let body = |HolderMessage { at, subject, text }| HolderMessageBody { at: Time::from(at), subject, text };
    json(
        StatusCode::OK,
        &HolderMessageList {
            items: app.notifications.list_announcements(caller, id).await?.into_iter().map(body).collect(),
        },
    )
}

pub(super) async fn send_message(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WordingInput>,
) -> ApiResult<()> {
    let wording = validate_email_template(None, &input.subject, &input.text)?;
    empty_response(accepted(), &app.notifications.write_to_holders(caller, id, &key, &wording, false).await?)
}

pub(super) async fn send_notice(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WordingInput>,
) -> ApiResult<()> {
    let wording = validate_email_template(None, &input.subject, &input.text)?;
    empty_response(accepted(), &app.notifications.write_to_holders(caller, id, &key, &wording, true).await?)
}

pub(super) async fn write_to_entrants(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<EntrantMessageInput>,
) -> ApiResult<()> {
    let message = entrant_message(input.to.into(), &input.subject, &input.text)?;
    empty_response(accepted(), &app.notifications.write_to_entrants(caller, tour, round, &key, message).await?)
}

pub(super) async fn resend(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    empty_response(accepted(), &app.notifications.resend_tickets(caller, id, &key).await?)
}

pub(super) async fn bounces(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> ApiResult<BounceList> {
    let body = |Bounce { at, address: email, reason }| BounceBody { at: Time::from(at), email, reason };
    json(
        StatusCode::OK,
        &BounceList { items: app.notifications.list_bounces(caller, id).await?.into_iter().map(body).collect() },
    )
}
