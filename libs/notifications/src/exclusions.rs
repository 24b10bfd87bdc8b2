//! Tells a person that an organiser has excluded them from a tour, or has readmitted them. Nobody can unsubscribe from these.

use crate::booking_details::BookingDetails;
use crate::composer::{Composer, language_of};
use crate::email::{Email, blank_view};
use crate::error::ComposeError;
use vestibule_cluster::Consistency;
use vestibule_engine::{ExclusionNotice, LanguageCode, TourId, canonical_email};
use vestibule_web::views::{EmailButton, EmailView};

/// Where an excluded or readmitted person is told.
#[derive(Debug, Clone)]
pub struct ExclusionRecipient {
    /// The email address.
    pub address: String,
    /// Whether it is their account's confirmed address. Any other may be a stranger's.
    pub is_confirmed: bool,
    language: LanguageCode,
}

/// Builds a view from the `email-{kind}` messages.
fn base_view(booking: &BookingDetails, kind: &str) -> EmailView {
    let show = &booking.show;
    let values = [("show", show.title.as_str()), ("house", booking.organisation.name.as_str())];
    let say = |part| booking.words().say(&format!("email-{kind}-{part}"), &values);
    EmailView {
        head: say("head"),
        paragraphs: vec![vec![say("text")]],
        show: booking.queue_lines(),
        ..blank_view(&booking.organisation, booking.language, say("subject"))
    }
}

fn excluded_view(booking: &BookingDetails, notice: &ExclusionNotice) -> EmailView {
    let words = booking.words();
    let exclusion = &notice.exclusion;
    let mut view = base_view(booking, "excluded");
    view.paragraphs.push(vec![words.say("email-reason", &[("reason", &exclusion.reason)])]);
    view.paragraphs.push(vec![words.word("email-excluded-places")]);
    if notice.tickets > 0 && booking.now < exclusion.refund_at {
        let when = words.zoned_date(&booking.local_time(exclusion.refund_at));
        view.paragraphs.push(vec![words.say("email-excluded-refund-at", &[("when", &when)])]);
    } else if notice.loses_tickets() {
        view.paragraphs.push(vec![words.word("email-excluded-refund-now")]);
    }
    view.said.push(words.say("email-excluded-contest", &[("contact", &exclusion.contact)]));
    view.said.extend(notice.ticket.and_then(|ticket| booking.reference_sentence(ticket)));
    view
}

fn readmitted_view(booking: &BookingDetails, notice: &ExclusionNotice) -> EmailView {
    let words = booking.words();
    let facts = [
        (notice.has_place, "email-readmitted-place"),
        (notice.tickets > 0, "email-readmitted-tickets"),
        (notice.refunded_tickets > 0, "email-readmitted-refunded"),
    ];
    let reference = notice.ticket.and_then(|ticket| booking.reference_sentence(ticket));
    EmailView {
        said: facts.into_iter().filter(|&(holds, _)| holds).map(|(_, id)| words.word(id)).collect(),
        button: Some(EmailButton { label: words.word("email-readmitted-button"), url: booking.link.clone() }),
        notes: vec![words.word("email-readmitted-note")],
        foot: reference.into_iter().chain(booking.contact_sentence()).collect(),
        ..base_view(booking, "readmitted")
    }
}

impl Composer {
    /// The person's confirmed address, or else the one that they gave in the tour. `None` if they have neither.
    pub async fn exclusion_recipient(
        &self,
        notice: &ExclusionNotice,
    ) -> Result<Option<ExclusionRecipient>, ComposeError> {
        if let Some(account) = self.cluster().account(notice.user, Consistency::Linearizable).await?
            && let Some(address) = account.confirmed()
        {
            let language = account.wishes.language;
            return Ok(Some(ExclusionRecipient { address: address.to_owned(), is_confirmed: true, language }));
        }
        Ok(notice.email.as_ref().map(|(address, language)| ExclusionRecipient {
            address: canonical_email(address),
            is_confirmed: false,
            language: *language,
        }))
    }

    /// Tells a person of their exclusion or, if the notice says so, of their readmission.
    pub async fn about_exclusion(
        &self,
        tour: TourId,
        notice: &ExclusionNotice,
        recipient: ExclusionRecipient,
    ) -> Result<Email, ComposeError> {
        // A date's page leads to whichever round matters to its visitor.
        let (date, _) = self.reader().first_date_of(tour.first_round()).await?;
        let link = self.url(&format!("/showtimes/{date}"));
        let booking = self.queue_facts(tour.first_round(), language_of(recipient.language), &link).await?;
        let view = match notice.readmitted_at {
            Some(_) => readmitted_view(&booking, notice),
            None => excluded_view(&booking, notice),
        };
        Email::about_booking(&view, &booking, recipient.address, None)
    }
}
