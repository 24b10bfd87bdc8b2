//! The download of an order's receipts and the form that requests an invoice, for buyers and staff alike.

use super::address_form;
use super::form::Form;
use super::receipt_views::BILLING_FIELDS;
use super::retry::with_retry;
use super::visit::Visit;
use crate::http::problem::Problem;
use crate::http::responses::download;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{BillingAddress, OrderId, OrderView, UserId};

pub(crate) async fn download_pdf(visit: &Visit, order: &OrderView) -> Result<Response, Problem> {
    download(with_retry(|| visit.app.receipts.render_receipts(order, visit.language)).await?)
}

/// Saves the billing address and returns the log index, or adds the rejected input to the page and returns `None`.
pub(crate) async fn save(
    visit: &mut Visit,
    order: &OrderView,
    by: UserId,
    form: &Form,
) -> Result<Option<u64>, Problem> {
    let [name, address, tax_id] = BILLING_FIELDS.map(|(field, _)| form.text(field).to_owned());
    let app = visit.app.clone();
    let billing = BillingAddress { name, address, tax_id };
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

pub(crate) fn redirect(visit: Visit, id: OrderId, index: u64) -> Result<Response, Problem> {
    let path = format!("{}#receipts", visit.path);
    visit.redirect(&path, Some((id.group(), index)), None)
}

pub(crate) fn rejected(mut page: Response) -> Response {
    if page.status() == StatusCode::OK {
        *page.status_mut() = StatusCode::UNPROCESSABLE_ENTITY;
    }
    page
}
