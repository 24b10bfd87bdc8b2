//! Guests, the line and the waitlist.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Admission, Client, Contact, Draw, EntryId, Error, Guest, IdempotencyKey, Link, QueueDetails, QueueStatus, Receipt,
    ShowtimeId, Ticket, TicketDetails, TicketId, Token, WaitlistRequest,
};
use http::Method;
use serde_json::Value;

/// Buyers in line.
impl<C: Connector> Client<C> {
    /// Creates a new guest.
    pub async fn guest(&self) -> Result<Guest, Error> {
        self.fetch_json(Call::post("/auth/guest")).await
    }

    /// A new token for the same guest, before the old one expires.
    pub async fn renew_guest(&self, access: &Token) -> Result<Guest, Error> {
        self.fetch_json(Call::post("/auth/guest/renew").token(access)).await
    }

    /// Joins the line. Joining again gives the same ticket.
    pub async fn join(&self, access: &Token, showtime: &ShowtimeId) -> Result<Ticket, Error> {
        let key = self.new_key();
        self.fetch_json(Call::post(segments!["showtimes", showtime, "queue", "entries"]).token(access).key(&key)).await
    }

    /// The ticket as it is now.
    pub async fn ticket(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Ticket, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "entries", ticket]).token(access)).await
    }

    /// The same as [`ticket`](Self::ticket), with a type for all that the API says.
    pub async fn ticket_details(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        ticket: &TicketId,
    ) -> Result<TicketDetails, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "entries", ticket]).token(access)).await
    }

    /// How the buyer hears of their turn.
    pub async fn contact(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Contact, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "entries", ticket, "contact"]).token(access)).await
    }

    /// Asks for a message when the ticket is called. It replaces the last contact; an empty one removes that.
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

    /// Gives a buyer who has claimed more time to choose seats, and a token for it.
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

    /// Makes a link that opens the ticket on another device.
    pub async fn link_ticket(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Link, Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "link"];
        self.fetch_json(Call::post(path).token(access)).await
    }

    /// Gives up the place in line.
    pub async fn leave(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<(), Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket];
        self.send_no_content(Call::new(Method::DELETE, path).token(access)).await
    }

    /// The proof that a ticket takes part in the draw.
    pub async fn receipt(&self, access: &Token, showtime: &ShowtimeId, ticket: &TicketId) -> Result<Value, Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "receipt"];
        self.fetch_json(Call::get(path).token(access)).await
    }

    /// The same as [`receipt`](Self::receipt), with a type for all that the API says.
    pub async fn receipt_details(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        ticket: &TicketId,
    ) -> Result<Receipt, Error> {
        let path = segments!["showtimes", showtime, "queue", "entries", ticket, "receipt"];
        self.fetch_json(Call::get(path).token(access)).await
    }

    /// The public status of the line, the same for everybody.
    pub async fn queue_status(&self, showtime: &ShowtimeId) -> Result<QueueStatus, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue"])).await
    }

    /// The same as [`queue_status`](Self::queue_status), with a type for all that the API says.
    pub async fn queue_details(&self, showtime: &ShowtimeId) -> Result<QueueDetails, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue"])).await
    }

    /// The public part of the draw.
    pub async fn draw(&self, showtime: &ShowtimeId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "draw"])).await
    }

    /// The same as [`draw`](Self::draw), with a type for all that the API says.
    pub async fn draw_details(&self, showtime: &ShowtimeId) -> Result<Draw, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "queue", "draw"])).await
    }

    /// Joins the waitlist, for seats that become free.
    pub async fn join_waitlist(
        &self,
        access: &Token,
        showtime: &ShowtimeId,
        request: &WaitlistRequest,
        key: &IdempotencyKey,
    ) -> Result<Value, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "waitlist"]).token(access).key(key).json(request)).await
    }

    /// A waitlist entry as it is now.
    pub async fn waitlist_entry(&self, access: &Token, showtime: &ShowtimeId, entry: &EntryId) -> Result<Value, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "waitlist", entry]).token(access)).await
    }

    /// Leaves the waitlist.
    pub async fn leave_waitlist(&self, access: &Token, showtime: &ShowtimeId, entry: &EntryId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["showtimes", showtime, "waitlist", entry]).token(access)).await
    }
}
