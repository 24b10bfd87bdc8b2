//! The link in the notification of a waitlist offer. It shows the checkout in any browser.

use super::orders::order_path;
use super::showtime::render_checkout;
use super::waitlist_access::offer_ended_path_of;
use crate::http::problem::Problem;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use axum::extract::Path;
use axum::response::Response;

/// `GET /offer/{code}`
pub(crate) async fn open(Path(code): Path<String>, mut visit: Visit) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let link = with_retry(|| app.queue.verify_offer_link(&code)).await?;
    let Some(buyer) = with_retry(|| app.queue.open_offer_link(link)).await? else {
        if let Some((order, buyer)) = with_retry(|| app.queue.unpaid_order_of_offer(link)).await? {
            visit.continue_as(buyer, link).await?;
            return visit.redirect(&order_path(order), None, None);
        }
        return visit.redirect(&offer_ended_path_of(link.showtime), None, None);
    };
    // Details that somebody typed in this browser must not replace the buyer's address.
    visit.caller = Some(buyer);
    visit.saved_buyer = None;
    visit.offer_code = Some(code);
    render_checkout(link.showtime, visit).await
}
