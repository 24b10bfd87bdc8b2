//! Addresses that must not get an email: opt-outs and hard bounces.
//!
//! If the directory or an account's shard is unavailable, the email is sent: a failed group must affect only its own
//! showtimes.

use crate::booking_details::BookingDetails;
use crate::composer::Composer;
use crate::email::{Email, EmailReason};
use crate::error::ComposeError;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    AddressKey, Event, ExactAddress, GetAddressee, IsSuppressed, News, ShowtimeId, StaffCommand, Suppression,
    canonical_email,
};

/// Whether a recipient can opt out of the email about this event.
fn is_optional(event: &Event) -> bool {
    matches!(
        event,
        Event::BuyerInformed { news: News::Reminder | News::Message(_), .. }
            | Event::RecipientInformed { news: News::Reminder | News::Message(_), .. }
    )
}

impl Composer {
    /// Whether this address has opted out of such emails, by an unsubscribe link or in its account.
    pub(crate) async fn has_opted_out(&self, news: News, showtime: ShowtimeId, email: &str) -> Result<bool, CallError> {
        let is_essential = match news {
            News::Message(index) => self.reader().is_essential(showtime, index).await?,
            _ => matches!(news, News::Moved | News::CalledOff),
        };
        if is_essential {
            return Ok(false);
        }
        if let Ok(organisation) = self.reader().organisation_of(showtime).await
            && self.is_listed(Suppression::Unsubscribed(organisation, ExactAddress::of(email))).await
        {
            return Ok(true);
        }
        let cluster = self.cluster();
        let owner = async {
            let key = AddressKey::of_mail(&cluster.account_spelling(email).await.ok()?);
            cluster.owner(key, &cluster.address(key).await.ok()?).await.ok()?
        };
        Ok(owner
            .await
            .is_some_and(|(_, it)| if news == News::Reminder { !it.wishes.reminders } else { !it.wishes.messages }))
    }

    /// Composes the email about an event, with an unsubscribe link if the recipient can opt out of it. It goes to
    /// the canonical form of the address, which an earlier release may have stored as typed.
    pub(crate) async fn compose_for(
        &self,
        event: &Event,
        booking: BookingDetails,
        reason: &EmailReason,
        to: String,
    ) -> Result<Email, ComposeError> {
        let url = if is_optional(event) { Some(self.unsubscribe_url(&booking, &to).await?) } else { None };
        Email::compose_with_link(booking, reason, None, canonical_email(&to), url)
    }

    pub(crate) async fn unsubscribe_url(&self, booking: &BookingDetails, to: &str) -> Result<String, ComposeError> {
        let token = self.reader().keys().await?.1.unsubscribe_token(booking.organisation.id, ExactAddress::of(to));
        Ok(self.url(&format!("/unsubscribe/{token}?lang={}", booking.language.code())))
    }

    /// Whether an email to this address has hard-bounced.
    pub async fn has_hard_bounced(&self, email: &str) -> bool {
        self.is_listed(Suppression::Bounced(ExactAddress::of(email))).await
    }

    /// Records or clears a hard bounce.
    pub async fn set_hard_bounced(&self, email: &str, has_bounced: bool) -> Result<(), ComposeError> {
        let command = StaffCommand::SetSuppressed(Suppression::Bounced(ExactAddress::of(email)), has_bounced);
        self.cluster().staff(self.request(), command).await?;
        Ok(())
    }

    /// The tag that identifies an email in a bounce. `None` if the key is unavailable.
    pub async fn bounce_tag(&self, email: &Email) -> Option<String> {
        match &email.order {
            Some((_, tag)) => Some(tag.clone()),
            None => Some(self.reader().keys().await.ok()?.1.address_tag(ExactAddress::of(&email.to))),
        }
    }

    /// Whether the email with this tag went to this address. Otherwise any recipient could forge a bounce for
    /// somebody else's address.
    pub async fn is_recipient_of_tag(&self, tag: &str, email: &str) -> Result<bool, ComposeError> {
        let keys = self.reader().keys().await?;
        let address = ExactAddress::of(email);
        Ok(match keys.1.order_of_tag(tag) {
            Some(order) => self
                .cluster()
                .read(GetAddressee(order))
                .await?
                .is_some_and(|it| ExactAddress::of(&it.bought.order.email) == address),
            None => verify_slices_are_equal(keys.1.address_tag(address).as_bytes(), tag.as_bytes()).is_ok(),
        })
    }

    async fn is_listed(&self, entry: Suppression) -> bool {
        self.cluster().ask(IsSuppressed(entry), Consistency::AppliedMin(0)).await.unwrap_or(false)
    }
}
