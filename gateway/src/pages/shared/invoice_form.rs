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
use vestibule_web::views::Forms;

pub(crate) async fn download_pdf(visit: &Visit, order: &OrderView) -> Result<Response, Problem> {
    download(with_retry(|| visit.app.receipts.render_receipts(order, visit.language)).await?)
}

/// The result of the form that requests an invoice.
pub(crate) enum InvoiceOutcome {
    /// With the log index of the change.
    Saved(u64),
    /// With the input to show again.
    Rejected(Forms),
}

/// Saves the billing address.
pub(crate) async fn save(visit: &Visit, order: &OrderView, by: UserId, form: &Form) -> Result<InvoiceOutcome, Problem> {
    let [name, address, tax_id] = BILLING_FIELDS.map(|(field, _)| form.text(field).to_owned());
    let app = visit.app.clone();
    let billing = BillingAddress { name, address, tax_id };
    let fields = address_form::parse(form, "billing");
    let problem =
        match with_retry(|| app.receipts.set_billing_address(order, by, &form.key, (billing.clone(), fields.clone())))
            .await
        {
            Ok(written) => return Ok(InvoiceOutcome::Saved(written.index)),
            Err(problem) => problem,
        };
    let wrong = problem.field();
    let in_address = address_form::error(form, "billing", &problem);
    let (field, why) = match BILLING_FIELDS.into_iter().find(|(_, name)| wrong == Some(*name)) {
        Some((field, _)) if form.text(field).is_empty() => (field, "needed"),
        Some((field, "address")) => (field, "postal-address"),
        Some((field, _)) => (field, "text"),
        // The page says that the address can no longer be corrected.
        None if problem.code() == Code::LimitReached => return Ok(InvoiceOutcome::Rejected(Forms::default())),
        None => in_address.as_ref().map(|it| (it.0.as_str(), it.1)).ok_or(problem)?,
    };
    let mut forms = Forms::default();
    forms.values.extend(BILLING_FIELDS.map(|(field, _)| (field.to_owned(), form.text(field).to_owned())));
    forms.values.extend(address_form::values(fields, "billing"));
    forms.wrong.insert(field.to_owned(), why);
    Ok(InvoiceOutcome::Rejected(forms))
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
