//! The files of an order, and mail to buyers.

use super::queue::in_line_of;
use crate::services::Desk;
use crate::services::{Done, Paper, Ways, checked_wording};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::{download, json, replayed};
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::language::ReaderLanguage;
use crate::http::email_path::WhichMail;
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::mail::{
    BounceBody, BounceList, ColourInput, ContactBody, ContactInput, HolderMessageBody, HolderMessageList, MailsBody,
    TrialMailInput, WordingBody, WordingInput,
};
use vestibule_api::time::Time;
use vestibule_engine::{Contact, HolderMessage, OrderId, ShowtimeId, TicketId};
use vestibule_notifications::{Kind, Wording, colour_text};
use vestibule_web::Language;

type Answer = Result<Response, Problem>;

fn nothing(status: StatusCode, done: &Done<()>) -> Answer {
    Ok(replayed(status.into_response(), done.replayed))
}

/// `GET /orders/{id}/passes.pdf`
pub(super) async fn pdf(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> Answer {
    let paper = if query.parsed("gift")? == Some(true) { Paper::Gift } else { Paper::Tickets };
    download(desk.own_paper(caller, id, paper, language).await?)
}

/// `GET /orders/{id}/calendar.ics`
pub(super) async fn calendar(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
) -> Answer {
    download(desk.own_paper(caller, id, Paper::Calendar, language).await?)
}

fn contact_answer(contact: Option<Contact>) -> Answer {
    json(
        StatusCode::OK,
        &contact.map(|Contact { email, phone, push, .. }| ContactBody { email, phone, push }).unwrap_or_default(),
    )
}

/// `GET /showtimes/{id}/queue/entries/{ticketId}/contact`
pub(super) async fn contact(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
) -> Answer {
    contact_answer(desk.see_contact(caller, in_line_of(showtime, ticket)?).await?)
}

/// `POST /showtimes/{id}/queue/entries/{ticketId}/contact`
pub(super) async fn set_contact(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<ContactInput>,
) -> Answer {
    let ways = Ways { email: input.email.as_deref(), phone: input.phone.as_deref(), push: input.push.as_deref() };
    let done = desk.leave_contact(caller, in_line_of(showtime, ticket)?, &key, ways, language).await?;
    Ok(replayed(contact_answer(done.value)?, done.replayed))
}

/// `GET /mails`
pub(super) async fn list(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    let house = desk.own_house(caller).await?;
    let body = |kind: Kind, language: Language| {
        let (Wording { subject, text }, own) =
            (house.wording(kind, language), house.own_wording(kind, language).is_some());
        WordingBody { kind: kind.name(), language: language.code(), subject, text, own }
    };
    let items = Kind::ALL.into_iter().flat_map(|kind| Language::OFFERED.map(|language| body(kind, language))).collect();
    let sent = desk.relayed_now(desk.group_of_house(house.id).await?).await?.mail;
    json(StatusCode::OK, &MailsBody { sent, colour: colour_text(house.colour), items })
}

/// `PATCH /mails`
pub(super) async fn set_colour(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ColourInput>,
) -> Answer {
    nothing(StatusCode::NO_CONTENT, &desk.change_colour(caller, &key, &input.colour).await?)
}

/// `POST /mails/{kind}/{language}`
pub(super) async fn set_wording(
    State(desk): State<Arc<Desk>>,
    WhichMail(which): WhichMail,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WordingInput>,
) -> Answer {
    let wording = checked_wording(Some(which.0), &input.subject, &input.text)?;
    nothing(StatusCode::NO_CONTENT, &desk.change_wording(caller, which, &key, Some(&wording)).await?)
}

/// `DELETE /mails/{kind}/{language}`
pub(super) async fn reset_wording(
    State(desk): State<Arc<Desk>>,
    WhichMail(which): WhichMail,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Answer {
    nothing(StatusCode::NO_CONTENT, &desk.change_wording(caller, which, &key, None).await?)
}

/// `POST /mails/{kind}/{language}/test`
pub(super) async fn test(
    State(desk): State<Arc<Desk>>,
    WhichMail(which): WhichMail,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TrialMailInput>,
) -> Answer {
    nothing(StatusCode::ACCEPTED, &desk.send_trial_mail(caller, which, &key, &input.email).await?)
}

/// `GET /showtimes/{id}/messages`
pub(super) async fn messages(State(desk): State<Arc<Desk>>, Id(id): Id<ShowtimeId>, caller: Caller) -> Answer {
    let body = |HolderMessage { at, subject, text }| HolderMessageBody { at: Time(at), subject, text };
    json(
        StatusCode::OK,
        &HolderMessageList { items: desk.see_messages(caller, id).await?.into_iter().map(body).collect() },
    )
}

/// `POST /showtimes/{id}/messages`
pub(super) async fn write(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WordingInput>,
) -> Answer {
    let wording = checked_wording(None, &input.subject, &input.text)?;
    nothing(StatusCode::ACCEPTED, &desk.write_to_holders(caller, id, &key, &wording).await?)
}

/// `POST /orders/{id}/resend`
pub(super) async fn resend(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Answer {
    nothing(StatusCode::ACCEPTED, &desk.resend_tickets(caller, id, &key).await?)
}

/// `GET /orders/{id}/bounces`
pub(super) async fn bounces(State(desk): State<Arc<Desk>>, Id(id): Id<OrderId>, caller: Caller) -> Answer {
    let body = |(at, email, reason)| BounceBody { at: Time(at), email, reason };
    json(StatusCode::OK, &BounceList { items: desk.see_bounces(caller, id).await?.into_iter().map(body).collect() })
}
