//! Delivers email to buyers and organisations, with one deliverer for each [`Stream`].

use super::quota::Quota;
use super::streams::Stream;
use super::{ballots, daily_limit, exclusions, pass_transfers, suppression, turns};
use crate::deliverer::{Deliverer, Delivery, DeliveryOptions, Failure, Sent, truncate_response};
use crate::flow::{Destination, Feedback, Limits};
use crate::order_of::order_of;
use futures::future::BoxFuture;
use std::sync::Arc;
use vestibule_cluster::CallError;
use vestibule_engine::{
    AccountNotice, BallotEntry, BallotNews, ERASED_ADDRESS, Event, EventRecord, GroupId, InvitationResult, Lane,
    NoteMailBounce, OrderId, OrganisationId, OutboxMessage, RelayJob, ShardCommand, TicketId,
};
use vestibule_mail::{FailureScope, Mail, OutgoingMail, Part, Smtp, Unsent, is_hard_bounce};
use vestibule_notifications::site_settings::{self, MAIL_PER_DAY, MAIL_PER_MINUTE};
use vestibule_notifications::{ComposeError, Composer, Email, Mailbox};

const RESENT_PER_HOUR: usize = 300;
/// A per-organisation rate limit, because an organisation can invite any address.
const INVITED_PER_HOUR: usize = 50;

/// The destination of outgoing email.
#[derive(Clone)]
pub enum EmailTransport {
    /// An SMTP server.
    Server(Arc<Smtp>),
    /// An in-memory mailbox. Nothing is sent.
    Mailbox(Arc<Mailbox>),
}

pub(crate) struct MailDeliverer {
    stream: Stream,
    composer: Arc<Composer>,
    transport: EmailTransport,
    concurrency: usize,
    destination: Destination,
    limits: Limits,
    /// The rate limit for emails that do not go to an order's address.
    quota: Quota,
    /// The per-showtime rate limit for resent tickets, because a box office can give an order any address.
    resent: Quota,
    /// The rate limit for emails to people who have not accepted a transferred pass.
    unconfirmed: Quota,
    turns: turns::TurnComposer,
}

impl MailDeliverer {
    pub(crate) fn all(composer: &Arc<Composer>, transport: &EmailTransport, limits: Limits) -> [Arc<dyn Deliverer>; 6] {
        let concurrency = if let EmailTransport::Server(smtp) = transport { smtp.connections() } else { 2 };
        let server = Destination::new(Limits { per_priority: concurrency, ..limits });
        Stream::ALL.map(|stream| {
            let per_hour = match stream {
                Stream::Orders => 30,
                Stream::Accounts => INVITED_PER_HOUR,
                Stream::Turns | Stream::Announcements | Stream::Bulk | Stream::Entrants => 3,
            };
            let composer = Arc::clone(composer);
            Arc::new(Self {
                stream,
                composer,
                transport: transport.clone(),
                concurrency,
                destination: server.with_priority(stream.priority()),
                limits,
                quota: Quota::new(per_hour),
                resent: Quota::new(RESENT_PER_HOUR),
                unconfirmed: Quota::new(pass_transfers::UNCONFIRMED_PER_HOUR),
                turns: turns::TurnComposer::default(),
            }) as _
        })
    }

    /// Composes the email from the current state. Returns `None` if it is no longer needed.
    async fn compose(&self, group: GroupId, lane: Lane, delivery: &Delivery) -> Result<Option<Email>, Failure> {
        let record = &delivery.outbox_message.record;
        let id = &delivery.id;
        if let Some(transfer) = pass_transfers::transfer_of(&record.event) {
            return pass_transfers::compose(&self.composer, &self.unconfirmed, transfer, delivery).await;
        }
        if let Some(user) = exclusions::person_of(&record.event) {
            return exclusions::compose(&self.composer, &self.quota, user, delivery).await;
        }
        Ok(match (&record.event, self.stream) {
            (Event::WaitlistExpired { .. }, _) => {
                let email = self.composer.waitlist_news(record).await?.and_then(|it| it.letter);
                if email.as_ref().is_some_and(|email| !self.quota.allows(&email.to, id)) {
                    return Err(Failure::Later("the address has reached its hourly limit".to_owned()));
                }
                email
            }
            // Anybody can repeat these for a stranger's address, so those above the quota are dropped.
            (Event::WaitlistJoined { .. } | Event::WaitlistLeft { .. }, _) => {
                let email = self.composer.waitlist_news(record).await?.and_then(|it| it.letter);
                email.filter(|email| self.quota.allows(&email.to, id))
            }
            // An entrant can withdraw and enter again any number of times.
            (Event::EntrantsInformed { news: BallotNews::Entered, .. }, _) => {
                ballots::compose(&self.composer, lane, record).await?.filter(|email| self.quota.allows(&email.to, id))
            }
            (Event::BallotEnded { .. } | Event::EntrantsInformed { .. }, _) => {
                ballots::compose(&self.composer, lane, record).await?
            }
            (event, Stream::Turns) => {
                match self.turns.compose(&self.composer, lane, delivery).await?.and_then(|turn| turn.letter) {
                    Some(email) if self.quota.allows(&email.to, id) => Some(email),
                    // Unlike a turn in the queue, an offer usually outlasts the quota's hour.
                    Some(_) if matches!(event, Event::WaitlistOffered { .. } | Event::WaitlistInformed { .. }) => {
                        return Err(Failure::Later("the address has reached its hourly limit".to_owned()));
                    }
                    _ => None,
                }
            }
            (Event::AccountNotified { notice }, _) => match &**notice {
                AccountNotice::BankAccountChanged(organisation, digits) => {
                    self.composer.about_bank_account(*organisation, lane.key, &String::from_utf8_lossy(digits)).await?
                }
                AccountNotice::KeysNeedReview(organisation) => {
                    self.composer.about_key_review(*organisation, lane.key).await?
                }
                AccountNotice::RoomEnded(organisation, room) => {
                    self.composer.about_ended_room(*organisation, *room, lane.key).await?
                }
                notice => self.composer.about_notice(notice).await?,
            },
            (Event::JobRequested { organisation, relay_job: job }, _) => {
                self.compose_for_job(*organisation, job, id).await?
            }
            (Event::TicketsRequested { .. }, _) if !self.resent.allows(&format!("{:?}", lane.showtime), id) => {
                return Err(Failure::Later(format!("tickets were sent again {RESENT_PER_HOUR} times in an hour")));
            }
            _ => self.composer.about_order(OrderId::new(group, lane.key), record).await?,
        })
    }

    async fn compose_for_job(
        &self,
        organisation: OrganisationId,
        job: &RelayJob,
        id: &str,
    ) -> Result<Option<Email>, Failure> {
        let is_allowed = || self.quota.allows(&organisation.to_string(), id);
        Ok(match job {
            RelayJob::AccountMail(user, mail) => self.composer.about_account(*user, mail).await?,
            &RelayJob::Invitation(number) => match self.composer.invitation(organisation, number).await? {
                Some(invitation) if is_allowed() => self.composer.invite(organisation, number, invitation).await?,
                Some(_) => {
                    return Err(Failure::Later(format!(
                        "the organisation has sent {INVITED_PER_HOUR} invitations in an hour"
                    )));
                }
                None => None,
            },
            // Gateways enforce the same limit, but their hour begins earlier, and older ones have none.
            RelayJob::TrialMail { .. } if !is_allowed() => {
                return Err(Failure::Later("the organisation has reached its hourly limit of test emails".to_owned()));
            }
            _ => self.composer.about_job(organisation, job).await?,
        })
    }

    async fn deliver(&self, group: GroupId, lane: Lane, delivery: &Delivery) -> Result<Sent, Failure> {
        let invited = ballots::invited_ticket(lane, &delivery.outbox_message.record.event);
        if let Some(entry) = self.ballot_entry(invited).await? {
            return self.invite_winner(group, lane, delivery, &entry).await;
        }
        let email = self.compose(group, lane, delivery).await?;
        self.send_email(group, lane, delivery, email).await
    }

    async fn ballot_entry(&self, ticket: Option<TicketId>) -> Result<Option<Box<BallotEntry>>, CallError> {
        let Some(ticket) = ticket else { return Ok(None) };
        self.composer.cluster().ballot_entry(ticket).await
    }

    /// Sends an invitation, and reports it to the ballot. No quota applies, because the address is confirmed.
    async fn invite_winner(
        &self,
        group: GroupId,
        lane: Lane,
        delivery: &Delivery,
        entry: &BallotEntry,
    ) -> Result<Sent, Failure> {
        // A ballot that has stopped waiting for an invitation does not ask again, so the first message still sends it.
        let is_first = ballots::begins_turn(&delivery.outbox_message.record.event);
        let is_needed = entry.awaits_invitation || is_first && entry.ticket.claim_by.is_some();
        if !is_needed {
            return Ok(Sent::Moot);
        }
        let ticket = entry.ticket.id();
        let cluster = self.composer.cluster();
        let Some(deadline) = self.composer.ballot_deadline(entry) else {
            cluster.note_invitation(ticket, InvitationResult::Sent).await?;
            return Ok(Sent::Moot);
        };
        let email = self.composer.ballot_invitation(entry, deadline).await?;
        let sent = self.send_email(group, lane, delivery, email).await;
        match &sent {
            Ok(Sent::All(_)) => cluster.note_invitation(ticket, InvitationResult::Sent).await?,
            Err(Failure::Later(_)) => {}
            Ok(_) | Err(Failure::Final(_)) => cluster.note_invitation(ticket, InvitationResult::Undeliverable).await?,
        }
        sent
    }

    async fn send_email(
        &self,
        group: GroupId,
        lane: Lane,
        delivery: &Delivery,
        email: Option<Email>,
    ) -> Result<Sent, Failure> {
        let Some(email) = email.filter(|email| email.to != ERASED_ADDRESS) else { return Ok(Sent::Moot) };
        if suppression::skips(&self.composer, &delivery.outbox_message.record.event, &email).await? {
            return Ok(Sent::Moot);
        }
        let smtp = match &self.transport {
            EmailTransport::Server(smtp) => smtp,
            EmailTransport::Mailbox(mailbox) => {
                mailbox.put(&delivery.id, email);
                return Ok(Sent::All(String::new()));
            }
        };
        let order = email.order.as_ref().map(|it| it.0);
        let to = email.to.clone();
        let id = delivery.id.clone();
        let tag = self.composer.bounce_tag(&email).await;
        let own_tag = tag.clone();
        let make = async {
            let made = tokio::task::spawn_blocking(move || build_mail(id, own_tag, email)).await;
            made.map_err(|error| Unsent::Refused(error.to_string()))?
                .map_err(|error| Unsent::Refused(error.to_string()))
        };
        let result = smtp.make_and_send(&to, tag.as_deref(), make).await;
        self.destination.record(lane, 1, &Feedback::of_smtp(&result));
        match result {
            Ok(()) => Ok(Sent::All(String::new())),
            Err(Unsent::Later(why)) => Err(Failure::Later(why)),
            Err(Unsent::Refused(why)) => Err(Failure::Final(why)),
            // Do not dead-letter a bounce: only the box office can fix it, by changing the address.
            Err(Unsent::Bounced(why)) => {
                if is_hard_bounce(&why) {
                    // If the directory is unavailable, the next bounce lists the address.
                    let _ = self.composer.set_hard_bounced(&to, true).await;
                }
                if let Some(order) = order {
                    let note = NoteMailBounce { order, address: Some(to), why: truncate_response(&why) };
                    self.composer.cluster().shard_idempotent(group, ShardCommand::NoteMailBounce(note)).await?;
                }
                Ok(Sent::Lost(why))
            }
        }
    }
}

/// The lane key of an event that causes one email.
fn lane_key(event: &Event) -> Option<u64> {
    match event {
        Event::AccountNotified { notice } => Some(match **notice {
            AccountNotice::Changed(user, _) => user.0 as u64,
            // Lists of ticket links need no order.
            _ => vestibule_engine::fingerprint(&[&vestibule_engine::codec::encode(notice)]) as u64,
        }),
        Event::JobRequested { organisation, relay_job } => Some(match **relay_job {
            // These bits of the user id are random.
            RelayJob::AccountMail(user, _) => user.0 as u64,
            RelayJob::Invitation(id) => id ^ organisation.0.rotate_left(32),
            _ => organisation.0,
        }),
        _ => order_of(event).map(OrderId::counter),
    }
}

/// Renders an email's images and attachments, which takes a few milliseconds.
fn build_mail(id: String, tag: Option<String>, email: Email) -> Result<OutgoingMail, ComposeError> {
    let part = |file: vestibule_notifications::File| {
        let media_type = match file.media_type {
            // RFC 6047 requires both parameters in an email. The method must equal the one in the file.
            "text/calendar" => "text/calendar; charset=utf-8",
            other => other,
        };
        Part { name: file.name, media_type, bytes: file.bytes }
    };
    let [inline, attachments] =
        [email.pictures()?, email.attachments()?].map(|files| files.into_iter().map(part).collect::<Vec<_>>());
    let Email { to, to_name, from_name, reply_to, language, subject, text, html, unsubscribe_url, written_at, .. } =
        email;
    let date_secs = written_at.0 / 1_000;
    let language = language.code().to_owned();
    let mut outgoing = OutgoingMail::from(Mail {
        id,
        tag,
        date_secs,
        language,
        from_name,
        reply_to,
        to_name,
        to,
        subject,
        text,
        html,
        inline,
        attachments,
    });
    outgoing.unsubscribe_url = unsubscribe_url;
    Ok(outgoing)
}

impl Deliverer for MailDeliverer {
    fn sink(&self) -> &str {
        self.stream.sink()
    }

    fn manner(&self) -> DeliveryOptions {
        DeliveryOptions { at_once: self.concurrency, ..DeliveryOptions::OWN }
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        Box::pin(async move {
            self.composer.invalidate_for(record);
            if Stream::of(&record.event) != Some(self.stream) {
                return Ok(Vec::new());
            }
            if self.stream == Stream::Turns {
                return turns::route(self.composer.cluster(), record).await;
            }
            let entrants = ballots::route(record);
            if !entrants.is_empty() {
                return Ok(entrants);
            }
            if let Event::WaitlistJoined { entry, .. }
            | Event::WaitlistLeft { entry, .. }
            | Event::WaitlistExpired { entry, .. } = record.event
            {
                return Ok(turns::route_entry(record, entry));
            }
            if let Some(transfer) = pass_transfers::transfer_of(&record.event) {
                return Ok(pass_transfers::route(record, transfer));
            }
            if let Some(user) = exclusions::person_of(&record.event) {
                return Ok(exclusions::route(record, user));
            }
            if let Event::AccountNotified { notice } = &record.event
                && let Some(organisation) = notice.for_admins_of()
            {
                let admins = self.composer.admins(organisation).await?.into_iter();
                return Ok(admins.map(|(key, _)| (Lane { receiver: 0, showtime: None, key }, key)).collect());
            }
            let lane = |key| (Lane { receiver: 0, showtime: record.showtime, key }, 0);
            Ok(lane_key(&record.event).map(lane).into_iter().collect())
        })
    }

    fn send<'a>(&'a self, group: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move {
            let Some(delivery) = deliveries.first() else { return Sent::Moot };
            self.deliver(group, lane, delivery).await.unwrap_or_else(Sent::from)
        })
    }

    fn destination(&self, _: Lane) -> BoxFuture<'_, Option<Destination>> {
        Box::pin(async { Some(self.destination.clone()) })
    }

    fn sinks_sharing_limits(&self) -> Vec<&str> {
        if self.destination.has_shared_limits() { Stream::ALL.map(Stream::sink).to_vec() } else { Vec::new() }
    }

    fn publish_settings(&self) -> BoxFuture<'_, Result<(), CallError>> {
        Box::pin(async move {
            if self.stream != Stream::Orders {
                return Ok(());
            }
            let rates = [self.limits.per_second.map(|rate| rate.saturating_mul(60)), self.limits.per_minute];
            let rate = rates.into_iter().flatten().min();
            let cluster = self.composer.cluster();
            site_settings::store(cluster, self.composer.request(), MAIL_PER_MINUTE, rate.as_ref()).await?;
            site_settings::store(cluster, self.composer.request(), MAIL_PER_DAY, self.limits.per_day.as_ref()).await
        })
    }

    fn run_background_work(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            // All streams share the server, so one of them counts.
            if self.stream == Stream::Orders
                && let Some(per_day) = self.limits.per_day
            {
                daily_limit::enforce(&self.composer, &self.destination, per_day).await;
            }
        })
    }

    fn skips_abandoned(&self) -> bool {
        true
    }

    /// Shows a 5xx reply on the order although the email is still retried, unless the reply concerns all emails. A
    /// ballot stops waiting for an invitation only if the reply blames the recipient or the message.
    fn note_parked<'a>(
        &'a self,
        group: GroupId,
        lane: Lane,
        message: &'a OutboxMessage,
        why: &'a str,
    ) -> BoxFuture<'a, ()> {
        let scope = Unsent::Later(why.to_owned()).scope();
        Box::pin(async move {
            if !why.starts_with('5') || matches!(scope, FailureScope::Server | FailureScope::Rate) {
                return;
            }
            if scope == FailureScope::Message
                && let Some(ticket) = ballots::invited_ticket(lane, &message.record.event)
                && let Err(error) =
                    self.composer.cluster().note_invitation(ticket, InvitationResult::Undeliverable).await
            {
                // The ballot keeps waiting, and asks for the invitation again.
                tracing::debug!(%ticket, %error, "cannot note a refused invitation");
            }
            self.note_abandoned(group, lane, message, why).await;
        })
    }

    /// Shows the failure on the order, if the email was for its buyer.
    fn note_abandoned<'a>(
        &'a self,
        group: GroupId,
        lane: Lane,
        message: &'a OutboxMessage,
        why: &'a str,
    ) -> BoxFuture<'a, ()> {
        Box::pin(async move {
            let event = &message.record.event;
            let is_for_staff = matches!(event, Event::RefundNeedsAttention { .. });
            let Some(order) = order_of(event).filter(|_| lane.receiver == 0 && !is_for_staff) else { return };
            let note = NoteMailBounce { order, address: None, why: truncate_response(why) };
            // The dead letter remains if this fails.
            if let Err(error) =
                self.composer.cluster().shard_idempotent(group, ShardCommand::NoteMailBounce(note)).await
            {
                tracing::debug!(%order, %error, "cannot note an abandoned email");
            }
        })
    }
}
