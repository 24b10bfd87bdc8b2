//! Downloads an order's receipts, and requests an invoice: for its buyer, and through its ticket link.

use super::orders::{order_path, render_own_order};
use super::short_link;
use crate::common::error::no_such_order;
use crate::http::extract::{Id, Query};
use crate::http::links;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::invoice_form::InvoiceOutcome;
use crate::pages::shared::invoice_form::{download_pdf, redirect, rejected, save};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use axum::extract::Path;
use axum::response::Response;
use http::HeaderMap;
use vestibule_engine::{OrderId, OrderView};

/// `GET /orders/{order}/receipts`
pub(crate) async fn download_as_buyer(Id(id): Id<OrderId>, visit: Visit) -> Result<Response, Problem> {
    let order = buyer_order(&visit, id).await?;
    download_pdf(&visit, &order).await
}

/// `GET /t/{code}/receipts`
pub(crate) async fn download_by_link(Path(code): Path<String>, visit: Visit) -> Result<Response, Problem> {
    let (bought, _) = with_retry(|| visit.app.checkout.open_ticket_link(&code)).await?;
    download_pdf(&visit, &bought.order).await
}

/// `POST /orders/{order}/invoice`
pub(crate) async fn request_as_buyer(
    Id(id): Id<OrderId>,
    mut visit: Visit,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let order = buyer_order(&visit, id).await?;
    visit.path = order_path(id);
    match save(&visit, &order, order.user, &form).await? {
        InvoiceOutcome::Saved(index) => redirect(visit, id, index),
        InvoiceOutcome::Rejected(forms) => {
            Box::pin(render_own_order(id, visit, HeaderMap::new(), query, forms)).await.map(rejected)
        }
    }
}

/// `POST /t/{code}/invoice`
pub(crate) async fn request_by_link(
    Path(typed): Path<String>,
    mut visit: Visit,
    headers: HeaderMap,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let (bought, code) = with_retry(|| visit.app.checkout.open_ticket_link(&typed)).await?;
    visit.path = links::short_link(&code);
    match save(&visit, &bought.order, bought.order.user, &form).await? {
        InvoiceOutcome::Saved(index) => redirect(visit, bought.order.order, index),
        InvoiceOutcome::Rejected(forms) => {
            Box::pin(short_link::render_linked_order(code, visit, headers, query, forms)).await.map(rejected)
        }
    }
}

/// Staff use their own routes, which check their scope and write the audit log.
async fn buyer_order(visit: &Visit, id: OrderId) -> Result<Box<OrderView>, Problem> {
    let caller = visit.require_caller()?;
    let order = with_retry(|| visit.app.checkout.get_order(caller, id)).await?.order;
    if order.user == caller.user { Ok(order) } else { Err(no_such_order().into()) }
}
