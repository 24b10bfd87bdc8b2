//! Decides whether an event still needs an email, and composes the email from the current cluster state.
//!
//! Events contain no names or addresses. A delayed email therefore goes to the order's current address, and an outdated
//! one is not sent at all.

use crate::booking_details::{self, BookingDetails, Show, money_view};
use crate::email::{Email, EmailReason};
use crate::email_template::{EmailKind, EmailTemplate};
use crate::error::ComposeError;
use crate::links::order_number;
use crate::passes::order_lines;
use crate::reader::CachedReader;
use crate::webhook_endpoint::{DisabledReason, endpoint_name};
use std::sync::Arc;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    BoughtView, Contact, Event, EventRecord, GetContact, LanguageCode, OrderId, OrderState, OrganisationId, RelayJob,
    RequestId, ShowtimeId, TicketId, Timestamp, canonical_email,
};
use vestibule_web::Language;

/// Composes notifications for one cluster and its public URL.
pub struct Composer {
    reader: Arc<CachedReader>,
    origin: String,
}

/// A "your turn" notification or a waitlist offer, with content for each channel.
#[derive(Debug)]
pub struct TurnNotification {
    /// How the buyer asked to be notified.
    pub contact: Contact,
    /// The email, if the buyer gave an address.
    pub letter: Option<Email>,
    /// The title of the push notification.
    pub title: String,
    /// The body of the push notification or SMS: one sentence and the link.
    pub text: String,
    /// The link that opens the buyer's queue position on any device.
    pub link: String,
}

pub(crate) fn language_of(code: LanguageCode) -> Language {
    Language::choose(Some(code.as_str()), None)
}

/// A link for an SMS. Some apps leave a final `-` or `_` out of a link, so such a link gets a query.
pub(crate) fn link_for_sms(link: &str, language: Language) -> String {
    if link.ends_with(['-', '_']) { format!("{link}?lang={}", language.code()) } else { link.to_owned() }
}

impl Composer {
    /// `origin` is the public base URL for links, such as `https://tickets.example`.
    pub fn new(reader: Arc<CachedReader>, origin: &str) -> Self {
        Self { reader, origin: origin.trim_end_matches('/').to_owned() }
    }

    /// The cached reader.
    pub fn reader(&self) -> &CachedReader {
        &self.reader
    }

    /// The cluster.
    pub fn cluster(&self) -> &ClusterCalls {
        &self.reader.cluster
    }

    /// The current wall-clock time.
    pub fn now(&self) -> Timestamp {
        self.reader.clock.now()
    }

    /// Generates a request id for a command.
    pub fn request(&self) -> RequestId {
        RequestId(self.reader.ids.draw())
    }

    /// The full URL of a path.
    pub fn url(&self, path: &str) -> String {
        format!("{}{path}", self.origin)
    }

    pub(crate) fn host(&self) -> &str {
        self.origin.split_once("://").map_or(&self.origin, |(_, host)| host)
    }

    /// Invalidates the cached data that an event changes. Call this for each event before composing, so that no email
    /// shows stale showtime details.
    pub fn invalidate_for(&self, record: &EventRecord) {
        if matches!(
            record.event,
            Event::StartChanged { .. } | Event::ShowtimeCanceled { .. } | Event::PricesChanged { .. }
        ) {
            record.showtime.into_iter().for_each(|id| self.reader.forget_show(id));
        }
    }

    /// Loads an order's booking details. `link` is the generation of its ticket link.
    pub async fn facts(
        &self,
        bought: &BoughtView,
        link: u8,
        language: Language,
    ) -> Result<BookingDetails, ComposeError> {
        let order = &bought.order;
        let reader = &self.reader;
        let seating = reader.showtime_seats(order.showtime).await?;
        let info = reader.showtime_info(order.showtime).await?;
        let keys = reader.keys().await?;
        let lines = order_lines(self.cluster(), order.order).await?;
        let categories = lines.lines.iter().filter(|it| !it.is_exchanged).map(|it| it.category);
        let show = Show::new(&info, format!("{}@{}", order.order, self.host())).for_places(&info, categories);
        let passes =
            if show.is_canceled { Vec::new() } else { keys.0.of_lines(&lines, vestibule_engine::PassHolder::Buyer)? };
        let has_sent_tickets = passes.iter().any(|it| it.is_valid() && it.sent.is_some());
        let had_tickets = order.state == OrderState::Completed || bought.refunded != Default::default();
        Ok(BookingDetails {
            organisation: reader.organisation(seating.organisation).await?,
            language,
            now: self.now(),
            show,
            name: bought.name.clone(),
            number: Some(order_number(order.order)),
            paid: had_tickets.then(|| money_view(booking_details::order_price(order, Some(&lines)))),
            tickets: booking_details::tickets(passes, &seating, &info, language),
            has_sent_tickets,
            pass_rules: lines.rules,
            adjustments: booking_details::Adjustments::new(order, &lines, &seating, vestibule_web::Words::of(language)),
            link: self.url(&format!("/t/{}?lang={}", keys.1.code(order.order, link), language.code())),
        })
    }

    /// Loads the details of what a queue sells: one date, or a tour.
    pub(crate) async fn queue_facts(
        &self,
        queue: ShowtimeId,
        language: Language,
        link: &str,
    ) -> Result<BookingDetails, ComposeError> {
        let reader = &self.reader;
        let (date, has_other_dates) = reader.first_date_of(queue).await?;
        let organisation = reader.organisation(reader.organisation_of(queue).await?).await?;
        let show = Show { has_other_dates, ..Show::new(&*reader.showtime_info(date).await?, String::new()) };
        Ok(BookingDetails::without_order(organisation, language, self.now(), show, link))
    }

    /// Composes the "your turn" notification, if the buyer is currently called and asked to be notified.
    pub async fn turn(&self, id: TicketId) -> Result<Option<TurnNotification>, ComposeError> {
        Ok(self.turn_with_deadline(id).await?.map(|(notification, _)| notification))
    }

    /// Like [`turn`](Self::turn), with the time until which the buyer can start.
    pub async fn turn_with_deadline(
        &self,
        id: TicketId,
    ) -> Result<Option<(TurnNotification, Timestamp)>, ComposeError> {
        let Some((ticket, contact)) =
            self.cluster().read(GetContact { showtime: id.queue.showtime(), number: id.number }).await?.map(|it| *it)
        else {
            return Ok(None);
        };
        let Some(claim_by) = ticket.claim_by else { return Ok(None) };
        let language = language_of(contact.language);
        let link = match contact.place_code.as_str() {
            "" => self.url(&format!("/showtimes/{}", id.queue.showtime())),
            code => self.url(&format!("/place/{code}")),
        };
        let booking = self.queue_facts(id.queue.showtime(), language, &link).await?;
        let link = link_for_sms(&link, language);
        let words = booking.words();
        let short = booking.show.title.chars().take(40).collect::<String>();
        let (left, clock) = booking.countdown_to(claim_by);
        let text =
            words.say("email-turn-short", &[("show", &short), ("left", &left), ("clock", &clock), ("link", &link)]);
        let reason = EmailReason::Turn { claim_by, ticket: Some(id) };
        let email = contact
            .email
            .as_deref()
            .map(|to| Email::compose(booking, &reason, None, canonical_email(to)))
            .transpose()?;
        let title = words.word("email-turn-head");
        Ok(Some((TurnNotification { contact, letter: email, title, text, link }, claim_by)))
    }

    /// Previews a message to a showtime's ticket holders, using a sample order.
    pub async fn sample_message(
        &self,
        id: ShowtimeId,
        language: Language,
        template: EmailTemplate,
    ) -> Result<Email, ComposeError> {
        let organisation = self.reader.organisation(self.reader.organisation_of(id).await?).await?;
        let info = self.reader.showtime_info(id).await?;
        let booking = BookingDetails {
            show: Show::new(&info, String::new()),
            ..BookingDetails::sample(organisation, language, self.now(), self.url("/"))
        };
        Email::compose(booking, &EmailReason::Message(template), None, String::new())
    }

    /// Composes the email for an organisation's job. For the other jobs, see [`invite`](Self::invite) and
    /// [`about_account`](Self::about_account).
    pub async fn about_job(&self, organisation: OrganisationId, job: &RelayJob) -> Result<Option<Email>, ComposeError> {
        let organisation = self.reader.organisation_uncached(organisation).await?;
        match job {
            RelayJob::TrialMail { kind, language, to } => {
                let booking = BookingDetails::sample(organisation, language_of(*language), self.now(), self.url("/"));
                let mark = booking.words().word("email-trial");
                let mut email =
                    EmailKind::named(kind).map(|kind| Email::sample(kind, booking, None, to.clone())).transpose()?;
                email.iter_mut().for_each(|it| {
                    it.subject = format!("{mark} {}", it.subject);
                    it.to_name = None;
                });
                Ok(email)
            }
            RelayJob::EndpointOff(id) => {
                match organisation.endpoint(*id).filter(|it| it.off.is_some_and(|off| off != DisabledReason::ByHand)) {
                    Some(endpoint) => {
                        // Show only the host: the rest of the URL may contain a secret.
                        let host = endpoint.url.split(['/', '?']).nth(2).unwrap_or_default();
                        let link = self.url(&format!("/organiser/webhooks/{}", endpoint_name(*id)));
                        self.alert_staff(&organisation, "email-off", &[("host", host)], link).await
                    }
                    None => Ok(None),
                }
            }
            RelayJob::TrialWebhook(_) | RelayJob::Invitation(_) | RelayJob::AccountMail(..) => Ok(None),
        }
    }

    /// Verifies a bounce tag and returns its order.
    pub async fn order_of_tag(&self, tag: &str) -> Result<Option<OrderId>, ComposeError> {
        Ok(self.reader.keys().await?.1.order_of_tag(tag))
    }
}

/// How much of a turn must be left when its notification is sent: half, or two minutes of a long turn.
pub fn turn_time_left_min(turn: vestibule_engine::Millis) -> vestibule_engine::Millis {
    vestibule_engine::Millis((turn.0 / 2).min(120_000))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sms_link_ends_in_a_letter_or_digit() {
        let links = ["/place/a-", "/place/a_", "/place/a7"].map(|link| link_for_sms(link, Language::English));
        assert_eq!(links, ["/place/a-?lang=en", "/place/a_?lang=en", "/place/a7"]);
    }
}
