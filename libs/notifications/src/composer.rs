//! Decides whether an event still calls for a mail, and writes it from how things stand now.
//!
//! Events name no address and no name. So a mail that is sent late goes to the address that the order has by then, and none
//! is sent about what is no longer true.

use crate::webhook_endpoint::{Off, endpoint_name};
use crate::error::LetterError;
use crate::booking_details::{self, Facts, Show, money};
use crate::organisation::House;
use crate::email::{Letter, Occasion, Owed};
use crate::links::order_number;
use crate::reader::Reader;
use crate::email_template::{Kind, Wording};
use std::sync::Arc;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    AddressKey, BoughtView, Contact, Errand, Event, EventRecord, LanguageCode, Money, News, OrderId, OrderState,
    OrderView, OrganisationId, PaymentOutcome, RequestId, TicketId, Timestamp,
};
use vestibule_payments::bank::reference;
use vestibule_web::Language;

/// Writes for one cluster, whose pages are at one address.
pub struct Writer {
    reader: Arc<Reader>,
    origin: String,
}

/// That somebody in line is called, for each way by which they may hear of it.
#[derive(Debug)]
pub struct Turn {
    /// How they want to.
    pub contact: Contact,
    /// The mail, if they have left an address.
    pub letter: Option<Letter>,
    /// For a push message.
    pub title: String,
    /// For that, and for an SMS: one sentence and the link.
    pub text: String,
    /// Opens their place on any device.
    pub link: String,
}

pub(crate) fn language_of(code: LanguageCode) -> Language {
    Language::choose(Some(code.as_str()), None)
}

/// Where a transfer for an order goes. Empty if the house has taken its account away.
pub(crate) fn account(house: &House, order: OrderId) -> Vec<(&'static str, String)> {
    let Some((holder, iban)) = house.text("accountHolder").zip(house.text("iban")) else { return Vec::new() };
    let bic = house.text("bic").map(|bic| ("bic", bic.to_owned()));
    let fields = [("accountHolder", holder.to_owned()), ("iban", reference::in_blocks(iban))].into_iter().chain(bic);
    fields.chain([("reference", reference::in_blocks(&reference::of(order)))]).collect()
}

/// All of an order that is to go back or has, in the currency of `like`.
fn going_back(order: &OrderView, like: Money) -> Money {
    let foreign = order.foreign.iter().find(|foreign| foreign.captured.currency == like.currency);
    Money { amount: foreign.map_or(order.refund_due.amount + order.refunded.amount, |it| it.captured.amount), ..like }
}

impl Writer {
    /// `origin` is the public address, such as `https://tickets.example`: links begin with it.
    pub fn new(reader: Arc<Reader>, origin: &str) -> Self {
        Self { reader, origin: origin.trim_end_matches('/').to_owned() }
    }

    /// What it reads with.
    pub fn reader(&self) -> &Reader {
        &self.reader
    }

    /// The cluster.
    pub fn cluster(&self) -> &ClusterCalls {
        &self.reader.cluster
    }

    /// The time of day.
    pub fn now(&self) -> Timestamp {
        self.reader.clock.now()
    }

    /// A new id for a command.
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

    /// Call this with each event before writing about it: no mail may tell of a show as it was before.
    pub fn hear(&self, record: &EventRecord) {
        if matches!(
            record.event,
            Event::StartChanged { .. } | Event::ShowtimeCanceled { .. } | Event::PricesChanged { .. }
        ) {
            record.showtime.into_iter().for_each(|id| self.reader.forget_show(id));
        }
    }

    /// The facts of an order. `link` is the generation of its link.
    pub async fn facts(&self, bought: &BoughtView, link: u8, language: Language) -> Result<Facts, LetterError> {
        let (order, reader) = (&bought.order, &self.reader);
        let (stage, bill, keys) =
            (reader.stage(order.showtime).await?, reader.bill(order.showtime).await?, reader.keys().await?);
        let show = Show::of(&bill, format!("{}@{}", order.order, self.host()));
        let passes = if show.is_canceled { Vec::new() } else { keys.0.of_order(bought)? };
        let had_tickets = order.state == OrderState::Completed || bought.refunded != Default::default();
        Ok(Facts {
            house: reader.house(stage.house).await?,
            language,
            now: self.now(),
            show,
            name: bought.name.clone(),
            number: Some(order_number(order.order)),
            paid: had_tickets.then(|| money(order.total, language)),
            tickets: booking_details::tickets(passes, bought, &stage, &bill, language),
            link: self.url(&format!("/t/{}?lang={}", keys.1.code(order.order, link), language.code())),
        })
    }

    /// The mail that an event of an order calls for.
    pub async fn about_order(&self, id: OrderId, record: &EventRecord) -> Result<Option<Letter>, LetterError> {
        let Some(found) = self.cluster().addressee(id).await? else { return Ok(None) };
        let order = &found.bought.order;
        // Most orders that end unpaid call for none, and are spared the rest.
        let has_paid = order.payments.iter().any(|it| it.outcome == PaymentOutcome::Succeeded && it.at <= record.at);
        match record.event {
            Event::OrderCanceled { .. } if !has_paid => return Ok(None),
            Event::OrderExpired { .. } if !has_paid && !self.is_by_transfer(id).await? => return Ok(None),
            Event::BuyerInformed { news, .. } if self.is_unwanted(news, &order.email).await => return Ok(None),
            _ => {}
        }
        let facts = self.facts(&found.bought, found.link, language_of(found.language)).await?;
        let Some(occasion) = self.occasion(record, order, &facts).await? else { return Ok(None) };
        let mut letter = Letter::write(facts, &occasion, None, order.email.clone())?;
        letter.order = Some((id, self.reader.keys().await?.1.tag(id)));
        Ok(Some(letter))
    }

    /// Whether the account that has an address has switched such news off. While its group gives no answer they are sent: a
    /// dead group stops only its own shows.
    async fn is_unwanted(&self, news: News, email: &str) -> bool {
        let (cluster, key) = (self.cluster(), AddressKey::of_mail(email));
        let owner = async { cluster.owner(key, &cluster.address(key).await.ok()?).await.ok()? };
        match news {
            News::Reminder => owner.await.is_some_and(|(_, account)| !account.wishes.reminders),
            News::Message(_) => owner.await.is_some_and(|(_, account)| !account.wishes.messages),
            News::Moved | News::CalledOff => false,
        }
    }

    async fn is_by_transfer(&self, id: OrderId) -> Result<bool, LetterError> {
        Ok(self.cluster().money(id).await?.is_some_and(|view| view.dealings.awaits_transfer))
    }

    async fn occasion(
        &self,
        record: &EventRecord,
        order: &OrderView,
        facts: &Facts,
    ) -> Result<Option<Occasion>, LetterError> {
        let (show, is_unpaid) = (&facts.show, order.state == OrderState::PendingPayment);
        let back = |like| Some(going_back(order, like)).filter(|it| it.amount > 0);
        let written = |amount| money(amount, facts.language);
        let owed = || {
            let amount =
                written(Money { amount: (order.total.amount - order.refund_due.amount).max(0), ..order.total });
            let account = account(&facts.house, order.order);
            (is_unpaid && !account.is_empty()).then_some(Owed { amount, pay_by: order.pay_by, account })
        };
        Ok(match &record.event {
            Event::OrderCompleted { .. } | Event::TicketsRequested { .. } => {
                facts.has_tickets().then_some(Occasion::Tickets)
            }
            Event::TransferAwaited { .. } => owed().map(Occasion::Transfer),
            // The mail about the cancellation tells of this money.
            Event::RefundDue { reason, .. } if show.is_canceled && *reason == show.reason => None,
            Event::OrderCanceled { .. } if show.is_canceled => None,
            // A part of a transfer is due for refund until the rest arrives. It goes back only if the order ends unpaid.
            Event::RefundDue { amount, .. } => back(*amount)
                .filter(|all| !is_unpaid && all.amount >= amount.amount)
                .map(|_| Occasion::Refund { amount: written(*amount) }),
            Event::OrderCanceled { .. } | Event::OrderExpired { .. } => match back(order.total) {
                Some(all) => Some(Occasion::Refund { amount: written(all) }),
                // Money that came late may have paid for the order after all.
                None => (order.state == OrderState::Expired).then_some(Occasion::Lapsed),
            },
            Event::BuyerInformed { news: News::CalledOff, .. } => {
                // Refunds from before the cancellation were told of then.
                let earlier = order
                    .payments
                    .iter()
                    .filter(|it| it.refund && it.outcome == PaymentOutcome::Succeeded && it.at < record.at);
                let earlier: i64 =
                    earlier.filter(|it| it.amount.currency == order.total.currency).map(|it| it.amount.amount).sum();
                let left = back(order.total).map(|all| Money { amount: all.amount - earlier, ..all });
                Some(Occasion::Canceled { back: left.filter(|left| left.amount > 0).map(written) })
            }
            Event::BuyerInformed { news: News::Message(index), .. } if show.is_canceled || facts.has_tickets() => {
                let message = self.reader.message(order.showtime, *index).await?;
                Some(Occasion::Message(Wording::clone(&message)))
            }
            // Whoever has ordered since has never known another start.
            Event::BuyerInformed { news: News::Moved, .. }
                if show.moved.is_some_and(|(_, at)| at < order.placed_at) =>
            {
                None
            }
            Event::BuyerInformed { news: News::Moved, .. } if is_unpaid && !show.is_canceled => {
                self.is_by_transfer(order.order).await?.then(|| Occasion::Moved(owed()))
            }
            Event::BuyerInformed { .. } if !facts.has_tickets() => None,
            Event::BuyerInformed { news: News::Moved, .. } => Some(Occasion::Moved(None)),
            Event::BuyerInformed { news: News::Reminder, .. } => {
                // The show may have begun, or moved to a later day.
                (1..=25 * 60 * 60_000)
                    .contains(&show.starts_at.0.saturating_sub(facts.now.0))
                    .then_some(Occasion::Reminder)
            }
            _ => None,
        })
    }

    /// What to tell somebody in line, if they are called now and want to hear of it.
    pub async fn turn(&self, id: TicketId) -> Result<Option<Turn>, LetterError> {
        let Some((ticket, contact)) = self.cluster().contact(id, Consistency::Linearizable).await?.map(|it| *it) else {
            return Ok(None);
        };
        let Some(claim_by) = ticket.claim_by else { return Ok(None) };
        let (reader, language) = (&self.reader, language_of(contact.language));
        let link = match contact.place_code.as_str() {
            "" => self.url(&format!("/showtimes/{}", id.showtime)),
            code => self.url(&format!("/place/{code}")),
        };
        let facts = Facts {
            house: reader.house(reader.house_of(id.showtime).await?).await?,
            language,
            now: self.now(),
            show: Show::of(&*reader.bill(id.showtime).await?, String::new()),
            name: None,
            number: None,
            paid: None,
            tickets: Vec::new(),
            link: format!("{link}?lang={}", language.code()),
        };
        let (words, short) = (facts.words(), facts.show.title.chars().take(40).collect::<String>());
        let text = words.say(
            "letter-turn-short",
            &[("show", &short), ("clock", &words.clock(&facts.moment(claim_by))), ("link", &link)],
        );
        let letter =
            contact.email.clone().map(|to| Letter::write(facts, &Occasion::Turn { claim_by }, None, to)).transpose()?;
        Ok(Some(Turn { contact, letter, title: words.word("letter-turn-head"), text, link }))
    }

    /// A message as the ticket holders of a showtime would get it, with a sample order.
    pub async fn sample_message(
        &self,
        id: vestibule_engine::ShowtimeId,
        language: Language,
        wording: Wording,
    ) -> Result<Letter, LetterError> {
        let (house, bill) = (self.reader.house(self.reader.house_of(id).await?).await?, self.reader.bill(id).await?);
        let facts =
            Facts { show: Show::of(&bill, String::new()), ..Facts::sample(house, language, self.now(), self.url("/")) };
        Letter::write(facts, &Occasion::Message(wording), None, String::new())
    }

    /// The mail that an errand of a house calls for. For the others see [`invite`](Self::invite) and
    /// [`about_account`](Self::about_account).
    pub async fn errand(&self, house: OrganisationId, errand: &Errand) -> Result<Option<Letter>, LetterError> {
        let house = self.reader.house_now(house).await?;
        match errand {
            Errand::TrialMail { kind, language, to } => {
                let facts = Facts::sample(house, language_of(*language), self.now(), self.url("/"));
                let mark = facts.words().word("letter-trial");
                let mut letter =
                    Kind::named(kind).map(|kind| Letter::sample(kind, facts, None, to.clone())).transpose()?;
                letter.iter_mut().for_each(|it| (it.subject, it.to_name) = (format!("{mark} {}", it.subject), None));
                Ok(letter)
            }
            Errand::EndpointOff(id) => {
                match house.endpoint(*id).filter(|it| it.off.is_some_and(|off| off != Off::ByHand)) {
                    Some(endpoint) => {
                        // The rest of an address may be a secret.
                        let host = endpoint.url.split(['/', '?']).nth(2).unwrap_or_default();
                        let link = self.url(&format!("/organiser/webhooks/{}", endpoint_name(*id)));
                        Letter::notice(&house, "letter-off", &[("host", host)], link, self.now())
                    }
                    None => Ok(None),
                }
            }
            Errand::TrialWebhook(_) | Errand::Invitation(_) | Errand::AccountMail(..) => Ok(None),
        }
    }

    /// The order that the tag of a bounce names, if we have made that tag.
    pub async fn order_of_tag(&self, tag: &str) -> Result<Option<OrderId>, LetterError> {
        Ok(self.reader.keys().await?.1.order_of_tag(tag))
    }
}
