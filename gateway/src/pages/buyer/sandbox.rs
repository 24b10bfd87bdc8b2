//! The sandbox payment page, which simulates a provider's hosted page.

use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::{money, order_number};
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::return_path;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use vestibule_payments::Status;
use vestibule_payments::sandbox::{Choice, PAGES};
use vestibule_web::views::SandboxPage;

/// `POST /sandbox/{reference}`: the action `bank` only leads to a simulated bank confirmation step. That step has its own
/// URL, so that the browser can go back to it without sending a form again.
pub(crate) async fn choose(Path(reference): Path<String>, visit: Visit, form: Form) -> Result<Response, Problem> {
    if form.text("action") == "bank" {
        let found = with_retry(|| visit.app.payments.visit_sandbox_payment(&reference, None)).await?;
        let query = form_urlencoded::Serializer::new(String::new())
            .append_pair("step", "bank")
            .extend_pairs(["notices", "refunds"].map(|name| (name, form.text(name))))
            .finish();
        return visit.redirect(&format!("{PAGES}{}-{}?{query}", found.order, found.payment), None, None);
    }
    let [notices, refunds] = ["notices", "refunds"].map(|name| Some(form.text(name)).filter(|text| !text.is_empty()));
    let choice = Choice::named(form.text("action"), notices, refunds);
    let choice = choice.map_err(|field| Problem::malformed(format!("{field}: the sandbox has no such choice")))?;
    let found = with_retry(|| visit.app.payments.visit_sandbox_payment(&reference, Some(choice))).await?;
    let own = format!("{PAGES}{}-{}", found.order, found.payment);
    // The content security policy forbids a form's redirect to another site, so a shop's buyer follows a link instead.
    let stays = form.has("stay")
        || with_retry(|| visit.app.checkout.get_return_url(found.order, found.payment)).await?.is_some();
    visit.redirect(&if stays { own } else { return_path(found.order, found.payment) }, None, None)
}

/// `GET /sandbox/{reference}`
pub(crate) async fn show(Path(reference): Path<String>, visit: Visit, query: Query) -> Result<Response, Problem> {
    let found = with_retry(|| visit.app.payments.visit_sandbox_payment(&reference, None)).await?;
    let [notices, refunds] = ["notices", "refunds"].map(|name| query.text(name).unwrap_or_default().to_owned());
    let step = match found.status {
        Status::Open if query.text("step") == Some("bank") => "bank",
        Status::Open => "open",
        _ => "over",
    };
    let number = order_number(found.order);
    let back_href = return_path(found.order, found.payment);
    let page = SandboxPage { number, amount: money(found.amount), step, notices, refunds, back_href };
    visit.render(StatusCode::OK, page, FrameSettings::default()).await
}
