//! Emails to the entrants of a ballot: their entry, an invitation, changes, messages from staff, and the end.
//!
//! Their link has no secret. A winner signs in, so a forwarded invitation is worth nothing.

use crate::booking_details::{BookingDetails, Show};
use crate::composer::{Composer, language_of};
use crate::email::{Email, blank_view, paragraphs};
use crate::email_template::{EmailTemplate, fill};
use crate::error::ComposeError;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BallotEntry, BallotNews, EntrantGroup, News, QueueState, RoundStatus, ShowtimeId, TicketId, TicketState, Timestamp,
    deadline_after_invitation,
};
use vestibule_web::views::{EmailButton, EmailView, Moment};

/// The placeholders of a message to entrants.
pub const ENTRANT_PLACEHOLDERS: [&str; 2] = ["show", "house"];

/// An entrant's address and entry, and what their ballot sells.
struct Entrant {
    address: String,
    ticket: TicketId,
    booking: BookingDetails,
}

impl Entrant {
    /// Builds a view from the `email-ballot-{kind}` messages.
    fn view(&self, kind: &str, said: Vec<String>) -> EmailView {
        let booking = &self.booking;
        let show = &booking.show;
        let say = |part| booking.words().say(&format!("email-ballot-{kind}-{part}"), &[("show", &show.title)]);
        EmailView { head: say("head"), paragraphs: vec![vec![say("text")]], said, ..self.base_view(say("subject")) }
    }

    /// What all emails to an entrant have in common.
    fn base_view(&self, subject: String) -> EmailView {
        let booking = &self.booking;
        EmailView {
            show: booking.queue_lines(),
            button: Some(self.button("email-ballot-view")),
            foot: booking.reference_sentence(self.ticket).into_iter().chain(booking.contact_sentence()).collect(),
            ..blank_view(&booking.organisation, booking.language, subject)
        }
    }

    fn button(&self, label: &str) -> EmailButton {
        EmailButton { label: self.booking.words().word(label), url: self.booking.link.clone() }
    }

    fn email(self, view: &EmailView) -> Result<Email, ComposeError> {
        Email::about_booking(view, &self.booking, self.address, None)
    }

    fn draw_sentence(&self, at: Option<Timestamp>) -> String {
        let words = self.booking.words();
        match at {
            Some(at) => words.say("email-ballot-draw-at", &[("when", &words.zoned_date(&self.booking.local_time(at)))]),
            None => words.word("email-ballot-draw-undated"),
        }
    }

    fn next_round_sentence(&self, round: &RoundStatus) -> String {
        let words = self.booking.words();
        let name = match round.name.as_str() {
            "" => words.word("email-ballot-next-unnamed"),
            name => words.say("email-ballot-next-named", &[("name", name)]),
        };
        match round.opens_at {
            _ if matches!(round.state, QueueState::Open | QueueState::Paused) => {
                words.say("email-ballot-next-open", &[("round", &name)])
            }
            Some(at) => {
                let id = if round.ballot.is_some() { "email-ballot-next-draw" } else { "email-ballot-next-opens" };
                words.say(id, &[("round", &name), ("when", &words.zoned_date(&self.booking.local_time(at)))])
            }
            None => words.say("email-ballot-next-undated", &[("round", &name)]),
        }
    }

    fn cancellation_view(&self, entry: &BallotEntry, date: &Show) -> EmailView {
        let words = self.booking.words();
        let mut said = Vec::new();
        if entry.last_cancelled.is_some() {
            said.push(words.word("email-ballot-all-cancelled"));
        } else {
            let start = Moment { zone: date.zone.clone(), ..self.booking.local_time(date.starts_at) };
            said.push(
                words.say("email-ballot-date-cancelled", &[("when", &words.date(&start)), ("venue", &date.venue)]),
            );
            said.push(words.word(if entry.has_dates { "email-ballot-other-dates" } else { "email-ballot-no-dates" }));
        }
        let mut view = self.view("cancelled", said);
        view.paragraphs.push(vec![words.say("change-reason", &[("reason", &date.reason)])]);
        view
    }

    fn message_email(self, message: &EmailTemplate, unsubscribe_url: String) -> Result<Email, ComposeError> {
        let booking = &self.booking;
        let values = [("show", booking.show.title.as_str()), ("house", booking.organisation.name.as_str())];
        let subject = fill(&message.subject, &values);
        let mut view = EmailView {
            head: subject.clone(),
            paragraphs: paragraphs(&fill(&message.text, &values)),
            ..self.base_view(subject)
        };
        view.foot.extend([booking.words().word("email-unsubscribe"), unsubscribe_url.clone()]);
        let mut email = self.email(&view)?;
        email.unsubscribe_url = Some(unsubscribe_url);
        Ok(email)
    }

    fn deadline_sentence(&self, at: Timestamp) -> String {
        let words = self.booking.words();
        words.say("email-ballot-by", &[("when", &words.zoned_date(&self.booking.local_time(at)))])
    }
}

/// Whether the news matters to an entrant now. Bulk email can wait for days, so this is not decided earlier.
fn is_concerned(entry: &BallotEntry, news: BallotNews) -> bool {
    let is_waiting = matches!(entry.ticket.state, TicketState::Prequeue | TicketState::Waiting);
    match news {
        BallotNews::Entered => is_waiting,
        BallotNews::DrawMoved(at) => entry.ticket.state == TicketState::Prequeue && entry.draw_at == at,
        // Once every date is cancelled, one email says so.
        BallotNews::DateCancelled(date) => {
            (is_waiting || EntrantGroup::Invited.contains(entry)) && entry.last_cancelled.is_none_or(|it| it == date)
        }
        BallotNews::Message(_, group) => group.contains(entry),
    }
}

impl Composer {
    /// The deadline that a winner would be told now. `None` unless the entrant has a live turn.
    pub fn ballot_deadline(&self, entry: &BallotEntry) -> Option<Timestamp> {
        match entry.ticket.claim_by {
            Some(at) if entry.awaits_invitation => {
                let deadline = deadline_after_invitation(at, entry.turn, self.now());
                Some(entry.sale_ends_at.map_or(deadline, |end| end.min(deadline)))
            }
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
        let missed =
            if entry.sale_ends_at == Some(deadline) { "email-ballot-sale-ends" } else { "email-ballot-missed" };
        let view = EmailView {
            button: Some(entrant.button("email-ballot-invitation-button")),
            notes: [missed, "email-ballot-sign-in"].map(|id| entrant.booking.words().word(id)).into(),
            ..entrant.view("invitation", vec![entrant.deadline_sentence(deadline)])
        };
        entrant.email(&view).map(Some)
    }

    /// Tells an entrant that the ballot is over and which round follows, unless they have withdrawn.
    pub async fn ballot_end(&self, entry: &BallotEntry) -> Result<Option<Email>, ComposeError> {
        if !EntrantGroup::Everybody.contains(entry) {
            return Ok(None);
        }
        let Some(entrant) = self.entrant(entry).await? else { return Ok(None) };
        let words = entrant.booking.words();
        let said = match self.ballot_deadline(entry) {
            _ if entry.last_cancelled.is_some() => words.word("email-ballot-all-cancelled"),
            Some(at) if entry.has_dates => {
                format!("{} {}", words.word("email-ballot-still-invited"), entrant.deadline_sentence(at))
            }
            _ if EntrantGroup::Waiting.contains(entry) => words.word("email-ballot-not-invited"),
            _ => words.word("email-ballot-turn-over"),
        };
        let mut view = entrant.view("over", vec![said]);
        if entry.has_dates
            && let Some(next) = self.reader().round_after(entry.ticket.queue.showtime()).await?
        {
            let link = self.url(&format!("/showtimes/{}", next.round));
            view.paragraphs.push(vec![entrant.next_round_sentence(&next), link]);
        }
        entrant.email(&view).map(Some)
    }

    /// Tells an entrant the news. `None` if it does not concern them, or no longer holds.
    pub async fn ballot_news(&self, entry: &BallotEntry, news: BallotNews) -> Result<Option<Email>, ComposeError> {
        if !is_concerned(entry, news) {
            return Ok(None);
        }
        let Some(entrant) = self.entrant(entry).await? else { return Ok(None) };
        let view = match news {
            BallotNews::Entered if entry.ticket.state == TicketState::Prequeue => {
                entrant.view("entered", vec![entrant.draw_sentence(entry.draw_at)])
            }
            BallotNews::Entered => entrant.view("entered", Vec::new()),
            BallotNews::DrawMoved(at) => entrant.view("moved", vec![entrant.draw_sentence(at)]),
            BallotNews::DateCancelled(date) => {
                entrant.cancellation_view(entry, &Show::new(&*self.reader().showtime_info(date).await?, String::new()))
            }
            BallotNews::Message(index, _) => {
                return self.entrant_message(entrant, entry.ticket.queue.showtime(), index).await;
            }
        };
        entrant.email(&view).map(Some)
    }

    async fn entrant_message(
        &self,
        entrant: Entrant,
        round: ShowtimeId,
        index: u32,
    ) -> Result<Option<Email>, ComposeError> {
        if self.has_opted_out(News::Message(index), round, &entrant.address).await? {
            return Ok(None);
        }
        let message = self.reader().message(round, index).await?;
        let unsubscribe_url = self.unsubscribe_url(&entrant.booking, &entrant.address).await?;
        entrant.message_email(&message, unsubscribe_url).map(Some)
    }

    async fn entrant(&self, entry: &BallotEntry) -> Result<Option<Entrant>, ComposeError> {
        let Some(account) = self.cluster().account(entry.account, Consistency::Linearizable).await? else {
            return Ok(None);
        };
        let Some(address) = account.confirmed().map(str::to_owned) else { return Ok(None) };
        let round = entry.ticket.queue.showtime();
        let link = self.url(&format!("/showtimes/{round}"));
        let booking = self.queue_facts(round, language_of(account.wishes.language), &link).await?;
        Ok(Some(Entrant { address, ticket: entry.ticket.id(), booking }))
    }
}
