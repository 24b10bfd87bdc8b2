//! Email templates and branding, announcements to ticket holders, and resending tickets.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Bounce, Client, EmailPreview, Error, HolderMessage, IdempotencyKey, List, Mails, NewWording, OrderId, ShowtimeId,
    Token, WordingChange,
};
use http::Method;
use serde_json::json;

/// Email. These calls require an organiser's token. Sending fails with `not_relayed` if no relay delivers email.
impl<C: Connector> Client<C> {
    /// The organisation's email templates and brand colour.
    pub async fn mails(&self, token: &Token) -> Result<Mails, Error> {
        self.fetch_json(Call::get("/mails").token(token)).await
    }

    /// Sets the brand colour of emails and tickets, such as `#7a1f3d`.
    pub async fn set_colour(&self, token: &Token, colour: &str, key: &IdempotencyKey) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::PATCH, "/mails").token(token).key(key).json(&json!({"colour": colour})))
            .await
    }

    /// Sets an email's subject and opening text. [`mails`](Self::mails) lists the kinds and languages.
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

    /// Restores the default email template.
    pub async fn reset_wording(
        &self,
        token: &Token,
        kind: &str,
        language: &str,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["mails", kind, language]).token(token).key(key)).await
    }

    /// Sends a test email with sample data. Limited to 30 an hour.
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
        let list: List<_> =
            self.fetch_json(Call::get(segments!["showtimes", showtime, "messages"]).token(token)).await?;
        Ok(list.items)
    }

    /// Emails all current ticket holders, up to 20 times per showtime. Do not use this for marketing.
    pub async fn write_to_holders(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        wording: &NewWording,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(
            Call::post(segments!["showtimes", showtime, "messages"]).token(token).key(key).json(wording),
        )
        .await
    }

    /// Emails all ticket holders an essential notice, which also reaches those who have unsubscribed.
    pub async fn send_notice(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        wording: &NewWording,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(
            Call::post(segments!["showtimes", showtime, "notices"]).token(token).key(key).json(wording),
        )
        .await
    }

    /// Sends the tickets of a paid order again.
    pub async fn resend_tickets(&self, token: &Token, order: &OrderId, key: &IdempotencyKey) -> Result<(), Error> {
        self.send_no_content(Call::post(segments!["orders", order, "resend"]).token(token).key(key)).await
    }

    /// An order's bounced emails, oldest first.
    pub async fn bounces(&self, token: &Token, order: &OrderId) -> Result<Vec<Bounce>, Error> {
        let list: List<_> = self.fetch_json(Call::get(segments!["orders", order, "bounces"]).token(token)).await?;
        Ok(list.items)
    }

    /// Renders an email with sample data and these unsaved changes.
    pub async fn preview_email(
        &self,
        token: &Token,
        kind: &str,
        language: &str,
        change: &WordingChange,
    ) -> Result<EmailPreview, Error> {
        self.fetch_json(Call::post(segments!["mails", kind, language, "preview"]).token(token).json(change)).await
    }

    /// Renders a message to ticket holders without sending it.
    pub async fn preview_message(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        wording: &NewWording,
    ) -> Result<EmailPreview, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "messages", "preview"]).token(token).json(wording))
            .await
    }
}
