//! The words and the colour of mails, messages to ticket holders, and tickets once more.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Bounce, Client, Error, HolderMessage, IdempotencyKey, List, Mails, NewWording, OrderId, ShowtimeId, Token,
};
use http::Method;
use serde_json::json;

/// Mail; `token` is that of an organiser. A call that sends some is refused with `not_relayed` where no relay does that.
impl<C: Connector> Client<C> {
    /// The words and the colour of the organisation's mails.
    pub async fn mails(&self, token: &Token) -> Result<Mails, Error> {
        self.fetch_json(Call::get("/mails").token(token)).await
    }

    /// Sets the colour of mails and tickets, such as `#7a1f3d`.
    pub async fn set_colour(&self, token: &Token, colour: &str, key: &IdempotencyKey) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::PATCH, "/mails").token(token).key(key).json(&json!({"colour": colour}))).await
    }

    /// Sets the subject and the opening of a mail. [`mails`](Self::mails) lists the kinds and languages.
    pub async fn set_wording(
        &self,
        token: &Token,
        kind: &str,
        language: &str,
        wording: &NewWording,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(Call::post(segments!["mails", kind, language]).token(token).key(key).json(wording)).await
    }

    /// Goes back to the usual words.
    pub async fn reset_wording(
        &self,
        token: &Token,
        kind: &str,
        language: &str,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["mails", kind, language]).token(token).key(key)).await
    }

    /// Sends a mail with sample facts to an address, up to 30 an hour.
    pub async fn test_mail(
        &self,
        token: &Token,
        kind: &str,
        language: &str,
        email: &str,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        let call = Call::post(segments!["mails", kind, language, "test"]);
        self.send_no_content(call.token(token).key(key).json(&json!({"email": email}))).await
    }

    /// The messages to the ticket holders of a showtime, the oldest first.
    pub async fn messages(&self, token: &Token, showtime: &ShowtimeId) -> Result<Vec<HolderMessage>, Error> {
        let list: List<_> = self.fetch_json(Call::get(segments!["showtimes", showtime, "messages"]).token(token)).await?;
        Ok(list.items)
    }

    /// Writes to all who have tickets now, up to 20 times. They cannot unsubscribe, so it is not for advertising.
    pub async fn write_to_holders(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        wording: &NewWording,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(Call::post(segments!["showtimes", showtime, "messages"]).token(token).key(key).json(wording)).await
    }

    /// Sends the tickets of a paid order again.
    pub async fn resend_tickets(&self, token: &Token, order: &OrderId, key: &IdempotencyKey) -> Result<(), Error> {
        self.send_no_content(Call::post(segments!["orders", order, "resend"]).token(token).key(key)).await
    }

    /// The mails of an order that have not arrived, the oldest first.
    pub async fn bounces(&self, token: &Token, order: &OrderId) -> Result<Vec<Bounce>, Error> {
        let list: List<_> = self.fetch_json(Call::get(segments!["orders", order, "bounces"]).token(token)).await?;
        Ok(list.items)
    }
}
