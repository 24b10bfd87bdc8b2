//! The return URL to which a payment provider redirects buyers, whether or not they paid.

use super::orders::order_path;
use super::saved_links::SavedLinks;
use crate::common::error::no_such_order;
use crate::http::extract::Id;
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::order_number;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::PaymentStage;
use axum::extract::Path;
use axum::response::Response;
use http::{HeaderMap, StatusCode};
use vestibule_engine::{OrderId, PaymentOutcome};
use vestibule_web::views::PaidElsewhere;

/// `GET /paid/{order}/{payment}`: redirects to the payment's return URL. Without one, the buyer's browser goes to the
/// order, and any other browser sees only the payment status.
pub(crate) async fn handle_return(
    Id(id): Id<OrderId>,
    Path((_, payment)): Path<(String, String)>,
    mut visit: Visit,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let payment = payment.parse().ok();
    let return_url = match payment {
        Some(payment) => with_retry(|| app.checkout.get_return_url(id, payment)).await?,
        None => None,
    };
    if let Some(caller) = visit.caller.filter(|_| return_url.is_none()) {
        match with_retry(|| app.checkout.get_order(caller, id)).await {
            Ok(_) => return visit.redirect(&order_path(id), None, None),
            Err(problem) if problem.status().is_server_error() => return Err(problem),
            Err(_) => {}
        }
    }
    let payment = payment.ok_or_else(no_such_order)?;
    let state = match with_retry(|| app.payments.handle_payment_return(id, payment)).await? {
        PaymentStage::Finished(PaymentOutcome::Succeeded) => "paid",
        PaymentStage::Pending => "pending",
        PaymentStage::Finished(PaymentOutcome::Failed) | PaymentStage::Redirect(_) => "unpaid",
    };
    if let Some(url) = return_url {
        let separator = if url.contains('?') { '&' } else { '?' };
        return visit.redirect(&format!("{url}{separator}orderId={id}&status={state}"), None, None);
    }
    // The payment may have begun on the page of the order's emailed link.
    for code in SavedLinks::read(&visit, &headers).codes() {
        if app.checkout.open_ticket_link(code).await.is_ok_and(|(bought, _)| bought.order.order == id) {
            return visit.redirect(&short_link(code), None, None);
        }
    }
    visit.frame.channels = app.notifications.cached_relay_capabilities(id.group()).await;
    let page = PaidElsewhere { number: order_number(id), state };
    visit.render(StatusCode::OK, page, FrameSettings::default()).await
}
