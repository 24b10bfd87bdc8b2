//! Where a provider sends buyers back to, whether they have paid or not.

use super::orders::order_path;
use super::view_models::order_number;
use super::visit::{FrameSettings, Visit, patiently};
use crate::services::Stage;
use crate::common::error::no_such_order;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{OrderId, PaymentOutcome};
use vestibule_web::View;
use vestibule_web::views::PaidElsewhere;

/// `GET /paid/{order}/{payment}`: the buyer's browser goes on to the order. Another one learns only how the payment stands.
pub(super) async fn come_back(
    Id(id): Id<OrderId>,
    Path((_, payment)): Path<(String, String)>,
    visit: Visit,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    if let Some(caller) = visit.caller {
        match patiently(|| desk.see_order(caller, id)).await {
            Ok(_) => return visit.go_on(&order_path(id), None, None),
            Err(problem) if problem.status().is_server_error() => return Err(problem),
            Err(_) => {}
        }
    }
    let payment = payment.parse().map_err(|_| no_such_order())?;
    let state = match patiently(|| desk.come_back(id, payment)).await? {
        Stage::Over(PaymentOutcome::Succeeded) => "paid",
        Stage::Pending => "pending",
        Stage::Over(PaymentOutcome::Failed) | Stage::Away(_) => "unpaid",
    };
    let view = View::PaidElsewhere(PaidElsewhere { number: order_number(id), state });
    visit.page(StatusCode::OK, &view, FrameSettings::default()).await
}
