//! Tells a buyer on the waitlist that their entry has begun or ended, or of a new date or a cancellation.

use crate::booking_details::{BookingDetails, Show};
use crate::composer::{Composer, TurnNotification, language_of, link_for_sms};
use crate::email::{Email, blank_view};
use crate::error::ComposeError;
use crate::waitlist_offer::SHORT_TITLE_LEN;
use vestibule_engine::{
    EntryEnding, Event, EventRecord, GetBuyerContact, GetEndedWaitlistEntry, GetExclusionNotice, GetWaitlistEntry, News,
};
use vestibule_web::views::{EmailButton, EmailView};

/// The part of a text's key that says why an entry has ended.
const fn key_of(ending: EntryEnding) -> &'static str {
    match ending {
        EntryEnding::Left => "left",
        EntryEnding::OfferExpired => "expired",
        EntryEnding::SaleEnded => "closed",
        EntryEnding::Replaced => "replaced",
        EntryEnding::Canceled => "canceled",
        EntryEnding::OverLimit => "limit",
        EntryEnding::Revoked => "revoked",
        EntryEnding::Excluded => "excluded",
    }
}

impl Composer {
    /// Composes the notification for an event about an entry, unless it is out of date or the address was erased.
    pub async fn waitlist_news(&self, record: &EventRecord) -> Result<Option<TurnNotification>, ComposeError> {
        let Some(showtime) = record.showtime else { return Ok(None) };
        let contact_of = async |entry| self.cluster().read(GetWaitlistEntry(entry)).await.map(|found| found?.contact);
        let mut ending = None;
        let mut exclusion = None;
        let (kind, contact) = match record.event {
            Event::WaitlistInformed { user, news: News::CalledOff, .. } => {
                ("canceled", self.cluster().read(GetBuyerContact(showtime, user)).await?)
            }
            Event::WaitlistInformed { entry, .. } => ("moved", contact_of(entry).await?),
            Event::WaitlistJoined { entry, .. } => ("joined", contact_of(entry).await?),
            Event::WaitlistExpired { entry, user } | Event::WaitlistLeft { entry, user } => {
                // Entry ids can repeat after a backup is restored.
                let found = self.cluster().read(GetEndedWaitlistEntry(entry)).await?;
                let Some(ended) = found.filter(|it| it.user == user && it.showtime == showtime) else {
                    return Ok(None);
                };
                ending = Some(key_of(ended.ending));
                if ended.ending == EntryEnding::Excluded
                    && let Some(tour) = showtime.tour()
                {
                    // The entry's address may be the buyer's only one, and the email about the exclusion does not know it.
                    let notice = self.cluster().read(GetExclusionNotice(tour, user)).await?;
                    let current = notice.filter(|it| it.readmitted_at.is_none() && !it.exclusion.is_erased);
                    exclusion = current.map(|it| it.exclusion);
                }
                (if ended.ending == EntryEnding::Canceled { "canceled" } else { "unlisted" }, Some(ended.contact))
            }
            _ => return Ok(None),
        };
        let Some(contact) = contact else { return Ok(None) };
        let reader = self.reader();
        let language = language_of(contact.language);
        let link = self.url(&format!("/showtimes/{showtime}"));
        let organisation = reader.organisation(reader.organisation_of(showtime).await?).await?;
        let show = Show::new(&*reader.showtime_info(showtime).await?, String::new());
        let booking = BookingDetails::without_order(organisation, language, self.now(), show, &link);
        let words = booking.words();
        let show = &booking.show;
        let date = booking.date();
        let link = link_for_sms(&link, language);
        let subject = |title: &str| words.say(&format!("email-{kind}-subject"), &[("show", title), ("date", &date)]);
        let text = format!("{} {link}", subject(&show.title.chars().take(SHORT_TITLE_LEN).collect::<String>()));
        let reason = (matches!(kind, "moved" | "canceled") && !show.reason.is_empty())
            .then(|| words.say("email-reason", &[("reason", &show.reason)]));
        let mut said = Vec::from_iter(reason);
        if let Some(exclusion) = &exclusion {
            said.push(
                words.say("email-excluded-text", &[("show", &show.title), ("house", &booking.organisation.name)]),
            );
            said.push(words.say("email-reason", &[("reason", &exclusion.reason)]));
            said.push(words.say("email-excluded-contest", &[("contact", &exclusion.contact)]));
        }
        let view = EmailView {
            head: words.word(&format!("email-waitlist-{kind}-head")),
            paragraphs: vec![vec![words.word(&format!("email-waitlist-{}-text", ending.unwrap_or(kind)))]],
            said,
            show: vec![show.title.clone(), date.clone(), show.location.clone()],
            button: (kind != "canceled" && exclusion.is_none())
                .then(|| EmailButton { label: words.word("email-waitlist-button"), url: booking.link.clone() }),
            foot: booking.contact_sentence().into_iter().collect(),
            ..blank_view(&booking.organisation, language, subject(&show.title))
        };
        let email = contact.email.clone().map(|to| Email::about_booking(&view, &booking, to, None));
        Ok(Some(TurnNotification { contact, letter: email.transpose()?, title: view.head, text, link }))
    }
}
