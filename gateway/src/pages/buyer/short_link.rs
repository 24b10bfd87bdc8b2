//! The short link that opens an order's tickets in any browser.
//!
//! The link needs no cookie, so it also works in a chat app's built-in browser. A cookie records the links opened, so
//! that "My tickets" can list them.

use super::orders::OrderFeedback;
use super::orders::{OrderAccess, order_page, order_path};
use super::payment_forms;
use super::saved_links::SavedLinks;
use super::tickets::{CODE_INPUT_LEN_MAX, list};
use crate::http::extract::{Id, Query};
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::http::responses::download;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::OrderDocumentKind;
use crate::tokens::Caller;
use axum::extract::Path;
use axum::response::Response;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::{OrderId, OrderState, OrderView};
use vestibule_web::views::{Forms, RejectedCode};

/// `GET /t/{code}`
pub(crate) async fn open(
    Path(typed): Path<String>,
    visit: Visit,
    headers: HeaderMap,
    query: Query,
) -> Result<Response, Problem> {
    render_linked_order(typed, visit, headers, query, Forms::default()).await
}

pub(super) async fn render_linked_order(
    typed: String,
    mut visit: Visit,
    headers: HeaderMap,
    query: Query,
    invoice_form: Forms,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (bought, code) = match with_retry(|| app.checkout.open_ticket_link(&typed)).await {
        Ok(opened) => opened,
        Err(problem) if matches!(problem.status(), StatusCode::NOT_FOUND | StatusCode::GONE) => {
            let typed = typed.chars().take(CODE_INPUT_LEN_MAX).collect();
            let wrong_code = Some(RejectedCode { code: typed, is_replaced: problem.code() == Code::LinkOver });
            return list(visit, &headers, problem.status(), wrong_code).await;
        }
        Err(problem) => return Err(problem),
    };
    // Redirect to the canonical URL, so that the browser keeps only one offline copy.
    if typed != code {
        return visit.redirect(&short_link(&code), None, None);
    }
    SavedLinks::add(&mut visit, &headers, &code)?;
    visit.order_link = Some(short_link(&code));
    let (here, passes) = with_retry(|| app.checkout.with_passes((*bought).clone())).await?;
    note_buyers_device(&mut visit, &here.order).await?;
    let feedback = OrderFeedback::of(&query, invoice_form);
    let paying = OrderAccess::during_payment(&query).filter(|_| here.order.state == OrderState::PendingPayment);
    order_page(visit, &here, paying.unwrap_or(OrderAccess::ByLink { code, passes: Box::new(passes) }), feedback, None)
        .await
}

/// `GET /t/{code}/passes.pdf`, `GET /t/{code}/calendar.ics`
pub(crate) async fn download_file(
    Path((code, name)): Path<(String, String)>,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let paper = match name.as_str() {
        "passes.pdf" if query.text("gift").is_some() => OrderDocumentKind::Gift,
        "passes.pdf" => OrderDocumentKind::Tickets,
        "calendar.ics" => OrderDocumentKind::Calendar,
        _ => return Err(Problem::new(Code::NotFound, "there is no such file")),
    };
    let (bought, _) = with_retry(|| visit.app.checkout.open_ticket_link(&code)).await?;
    download(with_retry(|| visit.app.checkout.render_order_document(&bought, paper, visit.language)).await?)
}

/// `GET /t?code=`: a code that was typed, or a whole link that was pasted.
pub(crate) async fn open_entered_code(visit: Visit, query: Query) -> Result<Response, Problem> {
    let last = query.text("code").unwrap_or_default().split('?').next().and_then(|link| link.rsplit('/').next());
    let letters = last.unwrap_or_default().chars().filter(|letter| letter.is_ascii_alphanumeric() || *letter == '-');
    let code: String = letters.take(CODE_INPUT_LEN_MAX).collect();
    visit.redirect(&if code.is_empty() { "/tickets".to_owned() } else { short_link(&code) }, None, None)
}

/// `POST /orders/{order}/link`: the buyer replaces the link, and the entry codes unless `keep` is set.
pub(crate) async fn renew(Id(id): Id<OrderId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let written = with_retry(|| app.checkout.renew_ticket_link(caller, id, !form.has("keep"), &form.key)).await?;
    let path = if caller.has_only_place_link() { short_link(&written.value) } else { order_path(id) };
    visit.redirect(&format!("{path}?renewed=1#link"), Some((id.group(), written.index)), None)
}

/// The link of an unpaid order shows the payment form only in a browser that is known as its buyer's.
async fn note_buyers_device(visit: &mut Visit, order: &OrderView) -> Result<(), Problem> {
    if order.state == OrderState::PendingPayment {
        visit.resolve_caller_for(order.showtime).await?;
        visit.is_on_buyers_device = visit.caller.is_some_and(|caller| caller.user == order.user);
    }
    Ok(())
}

/// Lets this one request act for the buyer of a link's order.
async fn act_for_buyer(visit: &mut Visit, code: &str) -> Result<Id<OrderId>, Problem> {
    let (bought, code) = with_retry(|| visit.app.checkout.open_ticket_link(code)).await?;
    note_buyers_device(visit, &bought.order).await?;
    let buyer = visit.app.queue.link_caller(bought.order.user, bought.order.showtime, 0);
    visit.caller = Some(Caller { by_ticket_link: true, ..buyer });
    visit.order_link = Some(short_link(&code));
    Ok(Id(bought.order.order))
}

/// `POST /t/{code}/pay`
pub(crate) async fn pay(Path(code): Path<String>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    payment_forms::pay(act_for_buyer(&mut visit, &code).await?, visit, form).await
}

/// `POST /t/{code}/cancel`
pub(crate) async fn cancel(Path(code): Path<String>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    payment_forms::cancel(act_for_buyer(&mut visit, &code).await?, visit, form).await
}
