//! The form in which a queued buyer asks to be notified of their turn. It is a separate page because the queue page
//! would reload while the buyer types.

use crate::common::error::no_such_ticket;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::{load_queue_event, path_of};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::ContactMethods;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{ShowtimeId, TicketId};
use vestibule_web::views::{ContactPage, Forms};

fn path(ticket: TicketId) -> String {
    format!("{}/contact?ticket={ticket}", path_of(ticket.queue.showtime()))
}

/// `GET /showtimes/{id}/contact?ticket=`
pub(crate) async fn show_page(Id(id): Id<ShowtimeId>, visit: Visit, query: Query) -> Result<Response, Problem> {
    let ticket =
        query.parsed::<TicketId>("ticket").ok().flatten().filter(|ticket| ticket.queue.showtime().is_same_sale(id));
    let Some(ticket) = ticket.filter(|_| visit.caller.is_some()) else {
        return visit.redirect(&path_of(id), None, None);
    };
    let forms = Forms { done: query.text("done").map(str::to_owned), ..Forms::default() };
    render_page(ticket, visit, forms, None).await
}

/// `POST /showtimes/{id}/contact`
pub(crate) async fn save(Id(id): Id<ShowtimeId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let ticket = form
        .parsed::<TicketId>("ticket")
        .filter(|ticket| ticket.queue.showtime().is_same_sale(id))
        .ok_or_else(no_such_ticket)?;
    let typed = |name| Some(form.text(name)).filter(|text| !text.is_empty() && !form.has("remove"));
    let methods = ContactMethods { email: typed("email"), phone: typed("phone"), push: None };
    let mut forms = Forms {
        values: ["email", "phone"].map(|name| (name.to_owned(), form.text(name).to_owned())).into(),
        ..Forms::default()
    };
    if methods.email.or(methods.phone).is_none() && !form.has("remove") {
        forms.wrong.insert(if form.has("email") { "email" } else { "phone" }.to_owned(), "needed");
        return render_page(ticket, visit, forms, None).await;
    }
    let problem = match with_retry(|| app.queue.set_queue_contact(caller, ticket, &form.key, methods, visit.language))
        .await
    {
        Ok(done) => return visit.redirect(&format!("{}&done=1", path(ticket)), Some((id.group(), done.index)), None),
        Err(problem) => problem,
    };
    match FormReader::new(&form)
        .reject_refused(problem, &[("email", "email", "own-email"), ("phone", "phone", "mobile")])
    {
        Ok(wrong) => render_page(ticket, visit, Forms { wrong, ..forms }, None).await,
        Err(problem) => render_page(ticket, visit, forms, Some(problem)).await,
    }
}

async fn render_page(
    ticket: TicketId,
    mut visit: Visit,
    mut forms: Forms,
    problem: Option<Problem>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let contact = with_retry(|| app.queue.get_queue_contact(caller, ticket)).await?;
    let methods = contact.into_iter().flat_map(|contact| [("email", contact.email), ("phone", contact.phone)]);
    forms.saved = methods.filter_map(|(name, address)| Some((name.to_owned(), address?))).collect();
    if forms.values.is_empty() {
        forms.values.clone_from(&forms.saved);
    }
    let queue = app.ctx.cache.queue(ticket.queue).await?.require_sale()?;
    let cached_event = load_queue_event(&app, &queue).await;
    visit.path = path(ticket);
    visit.frame.channels = app.notifications.cached_relay_capabilities(queue.group()).await;
    let usual = if forms.wrong.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page =
        ContactPage { show: visit.add_queue(&queue, cached_event.as_deref()), ticket: ticket.to_string(), forms };
    let settings = FrameSettings { notice: problem.as_ref().and_then(error_notice), ..FrameSettings::default() };
    visit.render(problem.map_or(usual, |problem| problem.status()), page, settings).await
}
