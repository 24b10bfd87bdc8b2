//! Emails to the entrants of a ballot: a winner's invitation, and the news that the ballot is over.
//!
//! Their link has no secret. A winner signs in, so a forwarded invitation is worth nothing.

use crate::booking_details::BookingDetails;
use crate::composer::{Composer, language_of};
use crate::email::{Email, blank_view};
use crate::error::ComposeError;
use vestibule_cluster::Consistency;
use vestibule_engine::{BallotEntry, TicketState, Timestamp, deadline_after_invitation};
use vestibule_web::views::{EmailButton, EmailView};

/// An entrant's address, and what their ballot sells.
struct Entrant {
    address: String,
    booking: BookingDetails,
}

impl Entrant {
    /// Builds an email from the `email-ballot-{kind}` messages.
    fn email(self, kind: &str, said: Option<String>, notes: Vec<String>) -> Result<Email, ComposeError> {
        let booking = &self.booking;
        let show = &booking.show;
        let say = |part| booking.words().say(&format!("email-ballot-{kind}-{part}"), &[("show", &show.title)]);
        let mut about_show = vec![show.title.clone()];
        if !show.has_other_dates {
            about_show.extend([booking.date(), show.venue.clone()]);
        }
        let view = EmailView {
            head: say("head"),
            paragraphs: vec![vec![say("text")]],
            said: said.into_iter().collect(),
            show: about_show,
            button: Some(EmailButton { label: say("button"), url: booking.link.clone() }),
            notes,
            foot: booking.contact_sentence().into_iter().collect(),
            ..blank_view(&booking.organisation, booking.language, say("subject"))
        };
        Email::about_booking(&view, booking, self.address, None)
    }

    fn deadline_sentence(&self, at: Timestamp) -> String {
        let words = self.booking.words();
        words.say("email-ballot-by", &[("when", &words.zoned_date(&self.booking.local_time(at)))])
    }
}

impl Composer {
    /// The deadline that a winner would be told now. `None` unless the entrant has a live turn.
    pub fn ballot_deadline(&self, entry: &BallotEntry) -> Option<Timestamp> {
        match entry.ticket.claim_by {
            Some(at) if entry.awaits_invitation => Some(deadline_after_invitation(at, entry.turn, self.now())),
            claim_by => claim_by.or(entry.ticket.session_expires_at),
        }
    }

    /// Composes a winner's invitation. `None` if their account has no confirmed address any more.
    pub async fn ballot_invitation(
        &self,
        entry: &BallotEntry,
        deadline: Timestamp,
    ) -> Result<Option<Email>, ComposeError> {
        let Some(entrant) = self.entrant(entry).await? else { return Ok(None) };
        let said = entrant.deadline_sentence(deadline);
        let notes = ["email-ballot-missed", "email-ballot-sign-in"].map(|id| entrant.booking.words().word(id));
        entrant.email("invitation", Some(said), notes.into()).map(Some)
    }

    /// Tells an entrant that the ballot is over, unless they have withdrawn.
    pub async fn ballot_end(&self, entry: &BallotEntry) -> Result<Option<Email>, ComposeError> {
        if entry.ticket.state == TicketState::Left {
            return Ok(None);
        }
        let Some(entrant) = self.entrant(entry).await? else { return Ok(None) };
        let words = entrant.booking.words();
        let said = match (self.ballot_deadline(entry), entry.ticket.state) {
            (Some(at), _) => format!("{} {}", words.word("email-ballot-still-invited"), entrant.deadline_sentence(at)),
            (None, TicketState::Done | TicketState::Expired) => words.word("email-ballot-turn-over"),
            (None, _) => words.word("email-ballot-not-invited"),
        };
        entrant.email("over", Some(said), Vec::new()).map(Some)
    }

    async fn entrant(&self, entry: &BallotEntry) -> Result<Option<Entrant>, ComposeError> {
        let Some(account) = self.cluster().account(entry.account, Consistency::Linearizable).await? else {
            return Ok(None);
        };
        let Some(address) = account.confirmed().map(str::to_owned) else { return Ok(None) };
        let round = entry.ticket.queue.showtime();
        let link = self.url(&format!("/showtimes/{round}"));
        let booking = self.queue_facts(round, language_of(account.wishes.language), &link).await?;
        Ok(Some(Entrant { address, booking }))
    }
}
