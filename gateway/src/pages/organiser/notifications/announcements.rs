//! Announcements to all ticket holders of a showtime. Sending requires confirmation.

use super::{form_with_values, parse_template, render_notifications_page, unvalidated_template};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::about::show_with_changes;
use crate::pages::shared::email_frame::render_email_frame;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{MESSAGES_MAX, ShowtimeId};
use vestibule_notifications::EmailTemplate;
use vestibule_web::Words;
use vestibule_web::views::{Forms, MessagesPage, SentMessage};

fn path(id: ShowtimeId) -> String {
    format!("/organiser/showtimes/{id}/messages")
}

/// `GET /organiser/showtimes/{id}/messages`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render_page(id, caller, visit, form_with_values([], FieldErrors::new(), query.text("done")), false).await
}

/// `POST /organiser/showtimes/{id}/messages`
pub(crate) async fn send(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let (wrong, asks) = match parse_template(&form, None) {
        Ok(wording) if form.has("sure") => {
            with_retry(|| {
                visit.app.notifications.write_to_holders(caller, id, &form.key, &wording, form.has("essential"))
            })
            .await?;
            return visit.redirect(&format!("{}?done=message", path(id)), None, None);
        }
        Ok(_) => (FieldErrors::new(), !form.has("edit")),
        Err(wrong) => (wrong, false),
    };
    render_page(
        id,
        caller,
        visit,
        form_with_values(["subject", "text"].map(|name| (name, form.text(name))), wrong, None),
        asks,
    )
    .await
}

/// `GET /organiser/showtimes/{id}/messages/preview`: previews the email with placeholder text.
pub(crate) async fn preview(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let words = Words::of(visit.language);
    render_preview(
        id,
        caller,
        visit,
        EmailTemplate { subject: words.word("mail-subject"), text: words.word("mail-text") },
    )
    .await
}

/// `POST /organiser/showtimes/{id}/messages/preview`: previews the email with the submitted text.
pub(crate) async fn preview_unsaved(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    render_preview(id, caller, visit, unvalidated_template(&form)).await
}

async fn render_preview(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    wording: EmailTemplate,
) -> Result<Response, Problem> {
    render_email_frame(
        &visit.app,
        with_retry(|| visit.app.notifications.preview_announcement(caller, id, visit.language, wording.clone()))
            .await?,
    )
    .await
}

async fn render_page(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    forms: Forms,
    asks: bool,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (showtime, cached_event) = with_retry(|| app.sales.reload_own_showtime(caller, id)).await?;
    let messages = with_retry(|| app.notifications.list_announcements(caller, id)).await?;
    let mut recipients = with_retry(|| app.notifications.count_announcement_recipients(caller, id)).await?;
    recipients.resize(messages.len(), None);
    let counts = with_retry(|| app.sales.get_refund_progress(caller, id)).await?;
    let cancelled_orders =
        showtime.terms().cancellation.as_ref().map(|_| counts.under_way + counts.failed + counts.refunded);
    let orders = counts.waiting + cancelled_orders.unwrap_or(0);
    let left = MESSAGES_MAX.saturating_sub(messages.len()) as u64;
    let sent = messages
        .into_iter()
        .zip(recipients)
        .rev()
        .map(|(it, recipients)| SentMessage {
            at: moment(it.at, cached_event.zone(showtime.info.venue)),
            subject: it.subject,
            text: it.text,
            recipients,
        })
        .collect();
    let organisation = with_retry(|| app.notifications.get_notification_settings(caller)).await?;
    let is_refused = !forms.wrong.is_empty();
    let view = MessagesPage {
        show: show_with_changes(&showtime, Some(&cached_event)),
        forms,
        orders,
        asks: asks && left > 0,
        sent,
        left,
    };
    render_notifications_page(visit, &organisation, path(id), is_refused, view).await
}
