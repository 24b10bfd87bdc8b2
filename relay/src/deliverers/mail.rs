//! Mail to buyers and to houses. It has four sinks with connections of their own, so that neither tickets nor a turn in
//! the queue wait behind a message to thirty thousand people, or behind a storm of registrations.

use super::quota::Quota;
use super::turns;
use crate::deliverer::{Courier, Delivery, Failure, Manner, Sent, shortened};
use futures::future::BoxFuture;
use std::sync::Arc;
use tokio::sync::Semaphore;
use vestibule_cluster::CallError;
use vestibule_engine::{
    ERASED_ADDRESS, Errand, Event, EventRecord, GroupId, Lane, NoteMailBounce, OrderId, OrganisationId, ShardCommand,
};
use vestibule_notifications::{Letter, LetterError, Mailbox, Writer, sinks};
use vestibule_mail::{Mail, Part, Smtp, Unsent};

const RESENT_PER_HOUR: usize = 300;
/// For each house: it can invite any address.
const INVITED_PER_HOUR: usize = 50;

/// Where mail goes.
#[derive(Clone)]
pub enum Outlet {
    /// To a mail server.
    Server(Arc<Smtp>),
    /// Nowhere: it is kept to be looked at.
    Mailbox(Arc<Mailbox>),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stream {
    /// What somebody waits for: tickets, refunds, trials.
    Orders,
    /// What all who have tickets are told.
    News,
    Turns,
    /// Links for accounts, and invitations.
    Accounts,
}

pub(crate) struct MailCourier {
    stream: Stream,
    writer: Arc<Writer>,
    outlet: Outlet,
    at_once: usize,
    /// Shared by all groups.
    slots: Semaphore,
    /// For addresses that are not those of orders.
    quota: Quota,
    /// For each showtime: a box office can give an order any address.
    resent: Quota,
}

impl MailCourier {
    pub(crate) fn all(writer: &Arc<Writer>, outlet: &Outlet) -> [Arc<dyn Courier>; 4] {
        let at_once = if let Outlet::Server(smtp) = outlet { smtp.connections() } else { 2 };
        [(Stream::Orders, 30), (Stream::News, 0), (Stream::Turns, 3), (Stream::Accounts, INVITED_PER_HOUR)].map(
            |(stream, per_hour)| {
                let (writer, outlet, slots) = (Arc::clone(writer), outlet.clone(), Semaphore::new(at_once));
                Arc::new(Self {
                    stream,
                    writer,
                    outlet,
                    at_once,
                    slots,
                    quota: Quota::new(per_hour),
                    resent: Quota::new(RESENT_PER_HOUR),
                }) as _
            },
        )
    }

    /// The key of the lane of an event, if this stream tells of it.
    fn key_of(&self, event: &Event) -> Option<u64> {
        match (self.stream, event) {
            (Stream::News, Event::BuyerInformed { order, .. }) => Some(order.counter()),
            (
                Stream::Orders,
                Event::OrderCompleted { order, .. }
                | Event::TicketsRequested { order }
                | Event::TransferAwaited { order, .. }
                | Event::RefundDue { order, .. }
                | Event::OrderCanceled { order, .. }
                | Event::OrderExpired { order, .. },
            ) => Some(order.counter()),
            (stream, Event::ErrandAsked { organisation, errand }) => match (stream, &**errand) {
                (Stream::Orders, Errand::TrialMail { .. } | Errand::EndpointOff(_)) => Some(organisation.0),
                // These bits of its id are random.
                (Stream::Accounts, Errand::AccountMail(user, _)) => Some(user.0 as u64),
                (Stream::Accounts, Errand::Invitation(id)) => Some(id ^ organisation.0.rotate_left(32)),
                _ => None,
            },
            _ => None,
        }
    }

    /// The letter, as things stand now. `None` if there is nothing to say any more.
    async fn letter(&self, group: GroupId, lane: Lane, delivery: &Delivery) -> Result<Option<Letter>, Failure> {
        let (record, id) = (&delivery.parcel.record, &delivery.id);
        Ok(match (&record.event, turns::ticket_of(lane).filter(|_| self.stream == Stream::Turns)) {
            (_, Some(ticket)) => {
                let letter = self.writer.turn(ticket).await?.and_then(|turn| turn.letter);
                letter.filter(|letter| self.quota.allows(&letter.to, id))
            }
            (Event::ErrandAsked { organisation, errand }, _) => self.errand(*organisation, errand, id).await?,
            (Event::TicketsRequested { .. }, _) if !self.resent.allows(&format!("{:?}", lane.showtime), id) => {
                return Err(Failure::Later(format!("tickets were sent again {RESENT_PER_HOUR} times in an hour")));
            }
            _ => self.writer.about_order(OrderId::new(group, lane.key), record).await?,
        })
    }

    async fn errand(&self, house: OrganisationId, errand: &Errand, id: &str) -> Result<Option<Letter>, Failure> {
        let is_allowed = || self.quota.allows(&house.to_string(), id);
        Ok(match errand {
            Errand::AccountMail(user, mail) => self.writer.about_account(*user, mail).await?,
            &Errand::Invitation(number) => match self.writer.invitation(house, number).await? {
                Some(invitation) if is_allowed() => self.writer.invite(house, number, invitation).await?,
                Some(_) => {
                    return Err(Failure::Later(format!(
                        "the house has sent {INVITED_PER_HOUR} invitations in an hour"
                    )));
                }
                None => None,
            },
            Errand::TrialMail { .. } => self.writer.errand(house, errand).await?.filter(|_| is_allowed()),
            _ => self.writer.errand(house, errand).await?,
        })
    }

    async fn deliver(&self, group: GroupId, lane: Lane, delivery: &Delivery) -> Result<Sent, Failure> {
        let _slot = self.slots.acquire().await;
        let letter = self.letter(group, lane, delivery).await?;
        let Some(letter) = letter.filter(|letter| letter.to != ERASED_ADDRESS) else { return Ok(Sent::Moot) };
        let smtp = match &self.outlet {
            Outlet::Server(smtp) => smtp,
            Outlet::Mailbox(mailbox) => {
                mailbox.put(&delivery.id, letter);
                return Ok(Sent::All(String::new()));
            }
        };
        let ((order, tag), to, id) = (letter.order.clone().unzip(), letter.to.clone(), delivery.id.clone());
        let make = async {
            let made = tokio::task::spawn_blocking(move || mail_of(id, letter)).await;
            made.map_err(|error| Unsent::Refused(error.to_string()))?
                .map_err(|error| Unsent::Refused(error.to_string()))
        };
        match smtp.make_and_send(&to, tag.as_deref(), make).await {
            Ok(()) => Ok(Sent::All(String::new())),
            Err(Unsent::Later(why)) => Err(Failure::Later(why)),
            Err(Unsent::Refused(why)) => Err(Failure::Final(why)),
            // That is no dead letter: only the box office can mend it, with another address.
            Err(Unsent::Bounced(why)) => {
                if let Some(order) = order {
                    let note = NoteMailBounce { order, address: Some(to), why: shortened(&why) };
                    self.writer.cluster().tell_shard(group, ShardCommand::NoteMailBounce(note)).await?;
                }
                Ok(Sent::Lost(why))
            }
        }
    }
}

/// Makes the files of a letter, which takes some milliseconds.
fn mail_of(id: String, letter: Letter) -> Result<Mail, LetterError> {
    let parts = |files: Vec<vestibule_notifications::File>| {
        files.into_iter().map(|file| Part { name: file.name, media_type: file.media_type, bytes: file.bytes }).collect()
    };
    let (inline, attachments) = (parts(letter.pictures()?), parts(letter.attachments()?));
    let Letter { to, to_name, house, reply_to, language, subject, text, html, order, written_at, .. } = letter;
    let (tag, date_secs, language) = (order.map(|(_, tag)| tag), written_at.0 / 1_000, language.code().to_owned());
    Ok(Mail {
        id,
        tag,
        date_secs,
        language,
        from_name: house,
        reply_to,
        to_name,
        to,
        subject,
        text,
        html,
        inline,
        attachments,
    })
}

impl Courier for MailCourier {
    fn sink(&self) -> &str {
        match self.stream {
            Stream::Orders => sinks::MAIL,
            Stream::News => sinks::MAIL_NEWS,
            Stream::Turns => sinks::MAIL_TURNS,
            Stream::Accounts => sinks::MAIL_ACCOUNTS,
        }
    }

    fn manner(&self) -> Manner {
        Manner { at_once: self.at_once, ..Manner::OWN }
    }

    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>> {
        Box::pin(async move {
            self.writer.hear(record);
            if self.stream == Stream::Turns {
                return turns::route(self.writer.cluster(), record).await;
            }
            let lane = |key| (Lane { receiver: 0, showtime: record.showtime, key }, 0);
            Ok(self.key_of(&record.event).map(lane).into_iter().collect())
        })
    }

    fn send<'a>(&'a self, group: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent> {
        Box::pin(async move {
            let Some(delivery) = deliveries.first() else { return Sent::Moot };
            self.deliver(group, lane, delivery).await.unwrap_or_else(Sent::from)
        })
    }
}
