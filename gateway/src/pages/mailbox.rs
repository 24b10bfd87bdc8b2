//! The demo's mailbox. It contains every buyer's tickets, so it is restricted to localhost.

use super::shared::email_frame::render_email_frame;
use super::shared::view_models::moment;
use super::shared::visit::{FrameSettings, Visit};
use crate::common::error::ServiceError;
use crate::http::forwarded::is_forwarded;
use crate::http::problem::Problem;
use crate::http::responses::download;
use crate::services::AppState;
use axum::extract::{FromRequestParts, Path, State};
use axum::response::Response;
use http::StatusCode;
use http::request::Parts;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_notifications::{Email, Mailbox};
use vestibule_web::views::{MailRow, MailboxPage, OpenMail};

/// Extracts the mailbox only if the request names a loopback host and has no proxy headers.
pub(super) struct LocalMailbox(Arc<Mailbox>);

fn email_not_found() -> Problem {
    Problem::new(Code::NotFound, "email not found")
}

impl FromRequestParts<Arc<AppState>> for LocalMailbox {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Problem> {
        app.notifications
            .mailbox
            .get()
            .filter(|_| !is_forwarded(&parts.uri, &parts.headers))
            .cloned()
            .map(Self)
            .ok_or_else(email_not_found)
    }
}

/// `GET /mailbox`: lists all emails and shows the newest.
pub(super) async fn show_newest(LocalMailbox(mailbox): LocalMailbox, visit: Visit) -> Result<Response, Problem> {
    render_page(&mailbox, visit, mailbox.all().into_iter().next()).await
}

/// `GET /mailbox/{mail}`
pub(super) async fn show_one(
    LocalMailbox(mailbox): LocalMailbox,
    Path(id): Path<String>,
    visit: Visit,
) -> Result<Response, Problem> {
    let letter = mailbox.get(&id).ok_or_else(email_not_found)?;
    render_page(&mailbox, visit, Some((id, letter))).await
}

/// `GET /mailbox/{mail}/{part}`: an email's HTML body or one of its attachments.
pub(super) async fn show_part(
    LocalMailbox(mailbox): LocalMailbox,
    State(app): State<Arc<AppState>>,
    Path((id, part)): Path<(String, String)>,
) -> Result<Response, Problem> {
    let letter = mailbox.get(&id).ok_or_else(email_not_found)?;
    if part == "html" {
        return render_email_frame(&app, Email::clone(&letter)).await;
    }
    let files = app.notifications.render_pool.run(move || letter.attachments()).await?.map_err(ServiceError::from)?;
    download(files.into_iter().find(|file| file.name == part).ok_or_else(email_not_found)?)
}

async fn render_page(mailbox: &Mailbox, visit: Visit, open: Option<(String, Arc<Email>)>) -> Result<Response, Problem> {
    let row = |(id, letter): &(String, Arc<Email>)| MailRow {
        id: id.clone(),
        from: letter.from_name.clone(),
        to: letter.to.clone(),
        subject: letter.subject.clone(),
        at: moment(letter.written_at, None),
    };
    let open = open.map(|open| OpenMail {
        mail: row(&open),
        text: open.1.text.clone(),
        attachment_names: open.1.attachment_names(),
    });
    let page = MailboxPage { mails: mailbox.all().iter().map(row).collect(), open };
    visit.render(StatusCode::OK, page, FrameSettings::default()).await
}
