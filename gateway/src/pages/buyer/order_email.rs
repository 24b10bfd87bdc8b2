//! The form that corrects the email address of an unpaid order.

use super::orders::OrderFeedback;
use super::orders::{OrderAccess, order_page, order_path};
use crate::http::extract::Id;
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::OrderId;
use vestibule_web::views::OrderEmailForm;

/// `POST /orders/{order}/email`
pub(crate) async fn correct(Id(id): Id<OrderId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let email = form.text("email");
    let problem = match with_retry(|| app.checkout.correct_email(caller, id, email, &form.key)).await {
        Ok(index) => {
            // The correction has ended this browser's link, so it continues with the new one.
            let path = match caller.has_only_place_link() {
                true => short_link(&with_retry(|| app.checkout.current_ticket_link_code(id)).await?),
                false => order_path(id),
            };
            return visit.redirect(&format!("{path}?corrected=1"), Some((id.group(), index)), None);
        }
        Err(problem) => problem,
    };
    let rejected = Some(email.to_owned());
    let email_form = match problem.field() {
        Some("email") => OrderEmailForm { rejected, ..OrderEmailForm::default() },
        Some("order") => OrderEmailForm { is_refused: true, ..OrderEmailForm::default() },
        _ if problem.code() == Code::AddressLimit => {
            OrderEmailForm { rejected, is_over_limit: true, ..OrderEmailForm::default() }
        }
        _ => return Err(problem),
    };
    visit.path = order_path(id);
    let here = with_retry(|| app.checkout.get_order(caller, id)).await?;
    order_page(visit, &here, OrderAccess::EmailRejected, OrderFeedback { email_form, ..OrderFeedback::default() }, None)
        .await
}
