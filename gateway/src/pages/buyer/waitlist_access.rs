//! How buyers reach a waitlist and its offers from other pages: invitations to join, and forms that an offer's link
//! authorises.

use crate::cache::Status;
use crate::http::problem::Problem;
use crate::http::session::place_cookie;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::path_of;
use crate::pages::shared::visit::Visit;
use crate::tokens::{Caller, PlaceGrant};
use futures::FutureExt;
use std::time::Duration;
use vestibule_engine::{ShowtimeId, TicketId, TicketNumber};
use vestibule_notifications::OfferLink;

/// After this timeout a page omits the invitation.
const TIMEOUT: Duration = Duration::from_millis(500);

pub(super) fn waitlist_path_of(id: ShowtimeId) -> String {
    format!("{}/waitlist", path_of(id))
}

/// The URL of the page that says that an offer has ended.
pub(super) fn offer_ended_path_of(id: ShowtimeId) -> String {
    format!("{}?done=ended", waitlist_path_of(id))
}

impl Visit {
    /// Whether to invite the visitor to the waitlist. While seats are available, only a visitor who is choosing
    /// seats is invited, unless the organiser has opened the waitlist early.
    pub(super) async fn invites_to_waitlist(&self, id: ShowtimeId, status: &Status, is_choosing: bool) -> bool {
        if !status.view.sale.waitlist {
            return false;
        }
        let read = tokio::time::timeout(TIMEOUT, self.app.queue.waitlist_availability(id).boxed());
        let Ok(Ok(waitlist)) = read.await else { return false };
        waitlist.is_accepting && (is_choosing || waitlist.terms.is_open || status.sale.supply.open == 0)
    }

    /// Makes the visitor the buyer of the offer whose link the form carries, for that showtime only. Opening the link
    /// sets no cookie, so that another site cannot sign this browser in as someone else (login CSRF).
    pub(super) async fn accept_offer_link(&mut self, form: &Form) -> Result<(), Problem> {
        if !form.has("offer") {
            return Ok(());
        }
        let app = self.app.clone();
        let link = with_retry(|| app.queue.verify_offer_link(form.text("offer"))).await?;
        let Some(owner) = with_retry(|| app.queue.authorise_offer_form(link)).boxed().await? else { return Ok(()) };
        self.continue_as(owner, link).await
    }

    /// Lets this browser act for the owner of an offer, in the offer's showtime.
    pub(super) async fn continue_as(&mut self, owner: Caller, link: OfferLink) -> Result<(), Problem> {
        let app = self.app.clone();
        if self.caller.is_some_and(|caller| caller.user == owner.user) {
            return Ok(());
        }
        // A place token names a queue ticket, but only the ticket's showtime is used.
        let ticket = TicketId { queue: link.showtime.own_queue(), number: TicketNumber(0) };
        let starts_at = app.queue.queue_end(link.showtime.own_queue()).await;
        let (token, expires_at) =
            app.ctx.tokens.issue_place(PlaceGrant { owner, ticket, position: 0, starts_at }).await?;
        self.add_cookie(place_cookie(&app, link.showtime, &token, expires_at.0 / 1_000)?);
        self.caller = Some(owner);
        Ok(())
    }
}
