//! An organiser writes to all who have tickets for a showtime, and is asked once before it goes.

use super::{forms, page, typed, wording_in};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::email_frame::framed;
use crate::pages::organiser::edited_fields::Wrongs;
use crate::pages::view_models::{moment, show};
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_engine::{MESSAGES_MAX, ShowtimeId};
use vestibule_notifications::Wording;
use vestibule_web::Words;
use vestibule_web::views::{Forms, PostPage};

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
    draw(id, caller, visit, forms([], Wrongs::new(), query.text("done")), false).await
}

/// `POST /organiser/showtimes/{id}/messages`
pub(crate) async fn send(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let (wrong, asks) = match wording_in(&form, None) {
        Ok(wording) if form.has("sure") => {
            patiently(|| visit.desk.write_to_holders(caller, id, &form.key, &wording)).await?;
            return visit.go_on(&format!("{}?done=message", path(id)), None, None);
        }
        Ok(_) => (Wrongs::new(), !form.has("edit")),
        Err(wrong) => (wrong, false),
    };
    draw(id, caller, visit, forms(["subject", "text"].map(|name| (name, form.text(name))), wrong, None), asks).await
}

/// `GET /organiser/showtimes/{id}/messages/preview`: where the words will stand.
pub(crate) async fn preview(Id(id): Id<ShowtimeId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let words = Words::of(visit.language);
    frame(id, caller, visit, Wording { subject: words.word("mail-subject"), text: words.word("mail-text") }).await
}

/// `POST` of the same: with the words as they are typed.
pub(crate) async fn preview_typed(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    frame(id, caller, visit, typed(&form)).await
}

async fn frame(id: ShowtimeId, caller: Caller, visit: Visit, wording: Wording) -> Result<Response, Problem> {
    framed(&visit.desk, patiently(|| visit.desk.sample_message(caller, id, visit.language, wording.clone())).await?)
        .await
}

async fn draw(id: ShowtimeId, caller: Caller, mut visit: Visit, forms: Forms, asks: bool) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (showtime, bill) = patiently(|| desk.own_show_now(caller, id)).await?;
    let messages = patiently(|| desk.see_messages(caller, id)).await?;
    let counts = patiently(|| desk.see_repayment(caller, id)).await?;
    visit.tell_change(&showtime, Some(&bill));
    let sent_home =
        showtime.particulars().cancellation.as_ref().map(|_| counts.under_way + counts.failed + counts.refunded);
    let (orders, left) = (counts.waiting + sent_home.unwrap_or(0), MESSAGES_MAX.saturating_sub(messages.len()) as u64);
    let sent = messages
        .into_iter()
        .rev()
        .map(|it| (moment(it.at, bill.zone(showtime.info.venue)), it.subject, it.text))
        .collect();
    let (house, is_refused) = (patiently(|| desk.own_house(caller)).await?, !forms.wrong.is_empty());
    let view =
        PostPage::Messages { show: show(&showtime, Some(&bill)), forms, orders, asks: asks && left > 0, sent, left };
    page(visit, &house, path(id), is_refused, view).await
}
