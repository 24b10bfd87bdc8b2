//! How buyers reach a waitlist and its offers from other pages: invitations to join, and forms that an offer's link
//! authorises.

use super::form::Form;
use super::showtime_context::{available_count, path_of};
use super::visit::{Visit, with_retry};
use crate::http::problem::Problem;
use crate::http::session::place_cookie;
use crate::tokens::PlaceGrant;
use futures::FutureExt;
use std::time::Duration;
use vestibule_engine::{ShowtimeId, ShowtimeView, TicketId, TicketNumber};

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
    /// Invites the visitor to a waitlist that takes entries. While seats are available, only a visitor who is choosing
    /// seats is invited, unless the organiser has opened the waitlist early.
    pub(super) async fn add_waitlist_invitation(&mut self, id: ShowtimeId, status: &ShowtimeView, is_choosing: bool) {
        if !status.sale.waitlist {
            return;
        }
        let read = tokio::time::timeout(TIMEOUT, self.app.queue.waitlist_availability(id).boxed());
        let Ok(Ok(waitlist)) = read.await else { return };
        if waitlist.is_accepting && (is_choosing || waitlist.terms.is_open || available_count(status) == 0) {
            self.details.waitlist.invitations.push(id.to_string());
        }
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
        if self.caller.is_some_and(|caller| caller.user == owner.user) {
            return Ok(());
        }
        // A place token names a queue ticket, but only the ticket's showtime is used.
        let ticket = TicketId { showtime: link.showtime, number: TicketNumber(0) };
        let starts_at = app.queue.showtime_start(link.showtime).await;
        let (token, expires_at) =
            app.ctx.tokens.issue_place(PlaceGrant { owner, ticket, position: 0, starts_at }).await?;
        self.add_cookie(place_cookie(&app, link.showtime, &token, expires_at.0 / 1_000)?);
        self.caller = Some(owner);
        Ok(())
    }
}
