//! The link in the notification of a waitlist offer. It shows the checkout in any browser.

use super::orders::order_path;
use super::showtime::render_checkout;
use super::waitlist_access::{offer_ended_path_of, waitlist_path_of};
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use axum::extract::Path;
use axum::response::Response;
use vestibule_engine::OrderState;
use vestibule_notifications::OfferLink;

/// `GET /offer/{code}`
pub(crate) async fn open(Path(code): Path<String>, mut visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let link = with_retry(|| app.queue.verify_offer_link(&code)).await?;
    let Some(buyer) = with_retry(|| app.queue.open_offer_link(link)).await? else {
        return redirect_after_offer(visit, link).await;
    };
    // Details that somebody typed in this browser must not replace the buyer's address.
    visit.caller = Some(buyer);
    visit.saved_buyer = None;
    visit.offer_code = Some(code);
    render_checkout(link.showtime, visit).await
}

/// Leads to what has become of an offer. Once the order is paid, only its buyer's browsers and its own link open it,
/// because the buyer may have corrected the address to which the offer went.
async fn redirect_after_offer(mut visit: Visit, link: OfferLink) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let path = match with_retry(|| app.queue.order_of_offer(link)).await? {
        Some(order) if order.state == OrderState::PendingPayment => {
            visit.continue_as(app.queue.link_caller(link.user, link.showtime, 0), link).await?;
            order_path(order.order)
        }
        Some(order) if order.state == OrderState::Completed => {
            if visit.caller_in(link.showtime).await?.is_some_and(|caller| caller.user == order.user) {
                order_path(order.order)
            } else {
                format!("{}?done=bought", waitlist_path_of(link.showtime))
            }
        }
        _ => offer_ended_path_of(link.showtime),
    };
    visit.redirect(&path, None, None)
}
