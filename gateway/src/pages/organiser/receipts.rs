//! Staff download an order's tickets and receipts, and request its invoice.

use super::order;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::responses;
use crate::pages::shared::form::Form;
use crate::pages::shared::invoice_form::InvoiceOutcome;
use crate::pages::shared::invoice_form::{download_pdf, redirect, rejected, save};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::OrderDocumentKind;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::OrderId;

/// `GET /organiser/orders/{order}/receipts`
pub(crate) async fn download(Id(id): Id<OrderId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let (here, _) = with_retry(|| visit.app.ctx.get_organisation_order(caller, id)).await?;
    download_pdf(&visit, &here.order).await
}

/// `GET /organiser/orders/{order}/passes.pdf`. The API's route for it does not read the staff's cookie.
pub(crate) async fn download_tickets(Id(id): Id<OrderId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let read = || visit.app.checkout.get_order_document(caller, id, OrderDocumentKind::Tickets, visit.language);
    match with_retry(read).await {
        // The order's page says when the codes appear.
        Err(problem) if problem.code() == Code::CodesWithheld => {
            visit.redirect(&format!("/organiser/orders/{id}"), None, None)
        }
        file => responses::download(file?),
    }
}

/// `POST /organiser/orders/{order}/invoice`
pub(crate) async fn request_invoice(
    Id(id): Id<OrderId>,
    caller: Caller,
    mut visit: Visit,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let (here, _) = with_retry(|| visit.app.ctx.get_organisation_order(caller, id)).await?;
    visit.path = format!("/organiser/orders/{id}");
    match save(&visit, &here.order, caller.user, &form).await? {
        InvoiceOutcome::Saved(index) => redirect(visit, id, index),
        InvoiceOutcome::Rejected(forms) => {
            Box::pin(order::render_requested(id, caller, visit, query, forms)).await.map(rejected)
        }
    }
}
