//! The return URL to which a payment provider redirects buyers, whether or not they paid.

use super::orders::order_path;
use super::view_models::order_number;
use super::visit::{FrameSettings, Visit, with_retry};
use crate::common::error::no_such_order;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::services::PaymentStage;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{OrderId, PaymentOutcome};
use vestibule_web::View;
use vestibule_web::views::PaidElsewhere;

/// `GET /paid/{order}/{payment}`: redirects the buyer's browser to the order. Any other browser sees only the payment
/// status.
pub(super) async fn handle_return(
    Id(id): Id<OrderId>,
    Path((_, payment)): Path<(String, String)>,
    visit: Visit,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    if let Some(caller) = visit.caller {
        match with_retry(|| app.checkout.get_order(caller, id)).await {
            Ok(_) => return visit.redirect(&order_path(id), None, None),
            Err(problem) if problem.status().is_server_error() => return Err(problem),
            Err(_) => {}
        }
    }
    let payment = payment.parse().map_err(|_| no_such_order())?;
    let state = match with_retry(|| app.payments.handle_payment_return(id, payment)).await? {
        PaymentStage::Finished(PaymentOutcome::Succeeded) => "paid",
        PaymentStage::Pending => "pending",
        PaymentStage::Finished(PaymentOutcome::Failed) | PaymentStage::Redirect(_) => "unpaid",
    };
    let view = View::PaidElsewhere(PaidElsewhere { number: order_number(id), state });
    visit.render(StatusCode::OK, &view, FrameSettings::default()).await
}
