//! Downloads an order's receipts, and requests an invoice: for its buyer, through its ticket link, and for staff.

use super::address_form;
use super::form::Form;
use super::orders::{order_path, show_order};
use super::receipt_views::BILLING_FIELDS;
use super::visit::{Visit, with_retry};
use super::{organiser, short_link};
use crate::common::error::no_such_order;
use crate::http::extract::{Id, Query};
use crate::http::links;
use crate::http::problem::Problem;
use crate::http::responses::download;
use crate::tokens::Caller;
use axum::extract::Path;
use axum::response::Response;
use http::{HeaderMap, StatusCode};
use vestibule_api::Code;
use vestibule_engine::{BillingAddress, OrderId, OrderView, UserId};

/// `GET /orders/{order}/receipts`
pub(super) async fn download_as_buyer(Id(id): Id<OrderId>, visit: Visit) -> Result<Response, Problem> {
    let order = buyer_order(&visit, id).await?;
    download_pdf(&visit, &order).await
}

/// `GET /t/{code}/receipts`
pub(super) async fn download_by_link(Path(code): Path<String>, visit: Visit) -> Result<Response, Problem> {
    let (bought, _) = with_retry(|| visit.app.checkout.open_ticket_link(&code)).await?;
    download_pdf(&visit, &bought.order).await
}

/// `GET /organiser/orders/{order}/receipts`
pub(super) async fn download_as_staff(Id(id): Id<OrderId>, caller: Caller, visit: Visit) -> Result<Response, Problem> {
    let (here, _) = with_retry(|| visit.app.ctx.get_organisation_order(caller, id)).await?;
    download_pdf(&visit, &here.order).await
}

/// `POST /orders/{order}/invoice`
pub(super) async fn request_as_buyer(
    Id(id): Id<OrderId>,
    mut visit: Visit,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let order = buyer_order(&visit, id).await?;
    visit.path = order_path(id);
    match save(&mut visit, &order, order.user, &form).await? {
        Some(index) => redirect(visit, id, index),
        None => Box::pin(show_order(Id(id), visit, query)).await.map(rejected),
    }
}

/// `POST /t/{code}/invoice`
pub(super) async fn request_by_link(
    Path(typed): Path<String>,
    mut visit: Visit,
    headers: HeaderMap,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let (bought, code) = with_retry(|| visit.app.checkout.open_ticket_link(&typed)).await?;
    visit.path = links::short_link(&code);
    match save(&mut visit, &bought.order, bought.order.user, &form).await? {
        Some(index) => redirect(visit, bought.order.order, index),
        None => Box::pin(short_link::open(Path(code), visit, headers, query)).await.map(rejected),
    }
}

/// `POST /organiser/orders/{order}/invoice`
pub(super) async fn request_as_staff(
    Id(id): Id<OrderId>,
    caller: Caller,
    mut visit: Visit,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let (here, _) = with_retry(|| visit.app.ctx.get_organisation_order(caller, id)).await?;
    visit.path = format!("/organiser/orders/{id}");
    match save(&mut visit, &here.order, caller.user, &form).await? {
        Some(index) => redirect(visit, id, index),
        None => Box::pin(organiser::order::show_one(Id(id), caller, visit, query)).await.map(rejected),
    }
}

/// Staff use their own routes, which check their scope and write the audit log.
async fn buyer_order(visit: &Visit, id: OrderId) -> Result<Box<OrderView>, Problem> {
    let caller = visit.require_caller()?;
    let order = with_retry(|| visit.app.checkout.get_order(caller, id)).await?.order;
    if order.user == caller.user { Ok(order) } else { Err(no_such_order().into()) }
}

async fn download_pdf(visit: &Visit, order: &OrderView) -> Result<Response, Problem> {
    download(with_retry(|| visit.app.receipts.render_receipts(order, visit.language)).await?)
}

/// Saves the billing address and returns the log index, or adds the rejected input to the page and returns `None`.
async fn save(visit: &mut Visit, order: &OrderView, by: UserId, form: &Form) -> Result<Option<u64>, Problem> {
    let [name, address, tax_id] = BILLING_FIELDS.map(|(field, _)| form.text(field).to_owned());
    let (app, billing) = (visit.app.clone(), BillingAddress { name, address, tax_id });
    let fields = address_form::parse(form, "billing");
    let problem =
        match with_retry(|| app.receipts.set_billing_address(order, by, &form.key, (billing.clone(), fields.clone())))
            .await
        {
            Ok(written) => return Ok(Some(written.index)),
            Err(problem) => problem,
        };
    let wrong = problem.member("field").and_then(|field| field.as_str());
    let in_address = address_form::error(form, "billing", &problem);
    let (field, why) = match BILLING_FIELDS.into_iter().find(|(_, name)| wrong == Some(*name)) {
        Some((field, _)) if form.text(field).is_empty() => (field, "needed"),
        Some((field, "address")) => (field, "postal-address"),
        Some((field, _)) => (field, "text"),
        // The page says that the address can no longer be corrected.
        None if problem.code() == Code::LimitReached => return Ok(None),
        None => in_address.as_ref().map(|it| (it.0.as_str(), it.1)).ok_or(problem)?,
    };
    let forms = &mut visit.details.ticket.receipts.get_or_insert_default().forms;
    forms.values.extend(BILLING_FIELDS.map(|(field, _)| (field.to_owned(), form.text(field).to_owned())));
    forms.values.extend(address_form::values(fields, "billing"));
    forms.wrong.insert(field.to_owned(), why);
    Ok(None)
}

fn redirect(visit: Visit, id: OrderId, index: u64) -> Result<Response, Problem> {
    let path = format!("{}#receipts", visit.path);
    visit.redirect(&path, Some((id.group(), index)), None)
}

fn rejected(mut page: Response) -> Response {
    if page.status() == StatusCode::OK {
        *page.status_mut() = StatusCode::UNPROCESSABLE_ENTITY;
    }
    page
}
