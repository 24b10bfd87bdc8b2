//! Guests, the queue and the waitlist.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Admission, Client, Contact, Draw, EntryId, Error, Guest, IdempotencyKey, Link, NewWaitlistEntry, QueueDetails,
    QueueStatus, Receipt, ShowtimeId, Ticket, TicketDetails, TicketId, Token, WaitlistEntry, WaitlistRequest,
};
use http::Method;
use serde_json::Value;

/// Queue operations for buyers.
impl<C: Connector> Client<C> {
    /// Creates a new guest.
    pub async fn guest(&self) -> Result<Guest, Error> {
        self.fetch_json(Call::post("/auth/guest")).await
    }

    /// Renews a guest's token before it expires.
    pub async fn renew_guest(&self, access: &Token) -> Result<Guest, Error> {
        self.fetch_json(Call::post("/auth/guest/renew").token(access)).await
    }

    /// Joins the queue. Joining again returns the same ticket.
    pub async fn join(&self, access: &Token, showtime: &ShowtimeId) -> Result<Ticket, Error> {
        let key = self.new_key();
        self.fetch_json(Call::post(segments!["showtimes", showtime, "queue", "entries"]).token(access).key(&key)).await
    }

    /// The current status of a queue ticket.
    pub async fn ticket(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Ticket, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "entries", ticket]).token(access)).await
    }

    /// Like [`ticket`](Self::ticket), with a fully typed response.
    pub async fn ticket_details(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        ticket: &TicketId,
    ) -> Result<TicketDetails, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "entries", ticket]).token(access)).await
    }

    /// The contact details for notifying the buyer of their turn.
    pub async fn contact(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Contact, Error> {
        self.fetch_json(
            Call::get(segments!["showtimes", showtime, "queue", "entries", ticket, "contact"]).token(access),
        )
        .await
    }

    /// Requests a notification when the ticket is called. Replaces the previous contact details; empty details remove
    /// them.
    pub async fn set_contact(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        ticket: &TicketId,
        contact: &Contact,
        key: &IdempotencyKey,
    ) -> Result<Contact, Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "contact"];
        self.fetch_json(Call::post(path).token(access).key(key).json(contact)).await
    }

    /// Claims admission once the ticket is called.
    pub async fn claim(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Admission, Error> {
        let key = self.new_key();
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "claim"];
        self.fetch_json(Call::post(path).token(access).key(&key)).await
    }

    /// Extends an admitted buyer's session and returns a new admission token.
    pub async fn extend_ticket(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        ticket: &TicketId,
        key: &IdempotencyKey,
    ) -> Result<Admission, Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "extend"];
        self.fetch_json(Call::post(path).token(access).key(key)).await
    }

    /// Creates a link that opens the queue ticket on another device.
    pub async fn link_ticket(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Link, Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "link"];
        self.fetch_json(Call::post(path).token(access)).await
    }

    /// Leaves the queue.
    pub async fn leave(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<(), Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket];
        self.send_no_content(Call::new(Method::DELETE, path).token(access)).await
    }

    /// The proof that a ticket takes part in the draw.
    pub async fn receipt(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Value, Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "receipt"];
        self.fetch_json(Call::get(path).token(access)).await
    }

    /// Like [`receipt`](Self::receipt), with a fully typed response.
    pub async fn receipt_details(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        ticket: &TicketId,
    ) -> Result<Receipt, Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "receipt"];
        self.fetch_json(Call::get(path).token(access)).await
    }

    /// The public status of the queue.
    pub async fn queue_status(&self, showtime: &ShowtimeId) -> Result<QueueStatus, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue"])).await
    }

    /// Like [`queue_status`](Self::queue_status), with a fully typed response.
    pub async fn queue_details(&self, showtime: &ShowtimeId) -> Result<QueueDetails, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue"])).await
    }

    /// The public part of the draw.
    pub async fn draw(&self, showtime: &ShowtimeId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "draw"])).await
    }

    /// Like [`draw`](Self::draw), with a fully typed response.
    pub async fn draw_details(&self, showtime: &ShowtimeId) -> Result<Draw, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "draw"])).await
    }

    /// Joins the waitlist without contact details, so the buyer must poll the entry. See
    /// [`enter_waitlist`](Self::enter_waitlist).
    pub async fn join_waitlist(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        request: &WaitlistRequest,
        key: &IdempotencyKey,
    ) -> Result<Value, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "waitlist"]).token(access).key(key).json(request))
            .await
    }

    /// Joins the waitlist, and asks to be notified of an offer.
    pub async fn enter_waitlist(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        entry: &NewWaitlistEntry,
        key: &IdempotencyKey,
    ) -> Result<WaitlistEntry, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "waitlist"]).token(access).key(key).json(entry))
            .await
    }

    /// Fetches a waitlist entry.
    pub async fn waitlist_entry(&self, access: &Token, showtime: &ShowtimeId, entry: &EntryId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "waitlist", entry]).token(access)).await
    }

    /// Like [`waitlist_entry`](Self::waitlist_entry), with a fully typed response.
    pub async fn waitlist_entry_details(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        entry: &EntryId,
    ) -> Result<WaitlistEntry, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "waitlist", entry]).token(access)).await
    }

    /// Leaves the waitlist, and declines any offer.
    pub async fn leave_waitlist(&self, access: &Token, showtime: &ShowtimeId, entry: &EntryId) -> Result<(), Error> {
        self.send_no_content(
            Call::new(Method::DELETE, segments!["showtimes", showtime, "waitlist", entry]).token(access),
        )
        .await
    }
}
