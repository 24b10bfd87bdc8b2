//! Model of notifications: announcements, reminders, contacts and individual emails.

use super::Model;
use super::validation::{bounds, check_len, check_text_len};
use crate::*;
use std::collections::BTreeMap;

const DAY: u64 = 86_400_000;

/// The notification state of one showtime.
#[derive(Debug, Clone, Default)]
pub(crate) struct ModelNotifications {
    /// The latest start time received.
    pub(crate) start: Option<SetStart>,
    is_to_remind: bool,
    /// Announcements, each with its unprocessed orders, oldest first.
    announcements: Vec<(News, Vec<OrderId>)>,
    /// The earliest time of the next step.
    step_at: Timestamp,
    pub(crate) messages: Vec<HolderMessage>,
    /// The recipients of each message so far.
    pub(crate) recipients: Vec<Option<u64>>,
    pub(crate) contacts: BTreeMap<UserId, Contact>,
    /// When each buyer last changed their contact.
    pub(super) contact_times: BTreeMap<UserId, Timestamp>,
}

impl ModelNotifications {
    fn remind_at(&self) -> Option<Timestamp> {
        let start = self.start.as_ref()?;
        self.is_to_remind.then(|| Timestamp(start.starts_at.0 - DAY))
    }

    fn contacts_end(&self) -> Option<Timestamp> {
        self.start.as_ref().map(|start| Timestamp(start.starts_at.0.saturating_add(DAY)))
    }

    /// The due times of pending work.
    pub(super) fn due_times(&self) -> Vec<Timestamp> {
        let mut dues = Vec::from_iter(self.remind_at());
        if !self.announcements.is_empty() {
            dues.push(self.step_at);
        }
        if !self.contacts.is_empty() {
            dues.extend(self.contacts_end().map(|end| end.max(self.step_at)));
        }
        dues
    }
}

pub(super) fn check_language(language: LanguageCode) -> Result<(), Refusal> {
    let [b'a'..=b'z', b'a'..=b'z'] = language.0 else { return Err(bounds("language", "it is not two small letters")) };
    Ok(())
}

pub(super) fn check_email(email: &str) -> Result<(), Refusal> {
    check_len("email", email, 3, 254)?;
    let is_plain = email.chars().all(|letter| !letter.is_control() && !letter.is_whitespace());
    let parts = email.split('@').filter(|part| !part.is_empty()).count();
    if is_plain && parts >= 2 { Ok(()) } else { Err(bounds("email", "it is no address")) }
}

pub(super) fn check_contact(contact: &Contact) -> Result<(), Refusal> {
    check_len("placeCode", &contact.place_code, 0, 200)?;
    check_language(contact.language)?;
    contact.email.iter().try_for_each(|email| check_email(email))?;
    contact.phone.iter().try_for_each(|phone| check_len("phone", phone, 1, 20))?;
    contact.push.iter().try_for_each(|push| check_len("push", push, 1, 500))?;
    if contact.email.is_none() && contact.phone.is_none() && contact.push.is_none() {
        return Err(bounds("contact", "it names no way"));
    }
    Ok(())
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_notifications(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            ShardCommand::SetLanguage(args) => {
                check_language(args.language)?;
                self.order_index(args.order)?;
                self.languages.insert(args.order, args.language);
            }
            ShardCommand::PutContact(args) => self.put_contact(args)?,
            ShardCommand::SetStart(args) => self.set_start(args)?,
            ShardCommand::WriteToHolders(args) => self.write_to_holders(args)?,
            ShardCommand::ResendTickets(args) => match self.orders[self.order_index(args.order)?].clone() {
                OrderView { state, showtime, order, email, .. }
                    if state == OrderState::Completed || self.is_emailed_while_unpaid(order, state) =>
                {
                    self.note_change(order, OrderChanged::Resent { to: email });
                    self.emit_for(showtime, Event::TicketsRequested { order });
                }
                OrderView { state, .. } => return Err(Refusal::WrongOrderState { state }),
            },
            ShardCommand::NoteMailBounce(args) => {
                args.address.iter().try_for_each(|address| check_len("address", address, 1, 254))?;
                check_len("why", &args.why, 0, 300)?;
                let current = &self.orders[self.order_index(args.order)?].email;
                let address = args.address.as_ref().unwrap_or(current).clone();
                if current != ERASED_ADDRESS {
                    self.note_change(args.order, OrderChanged::Bounced { address, why: args.why.clone() });
                }
            }
            ShardCommand::RequestJob(RequestJob { organisation, relay_job: job }) => {
                if let RelayJob::TrialMail { kind, language, to } = job {
                    check_len("kind", kind, 1, 40)?;
                    check_language(*language)?;
                    check_email(to)?;
                }
                self.emit(None, Event::JobRequested { organisation: *organisation, relay_job: Box::new(job.clone()) });
                return Ok(Some(Outcome::Stored { version: self.last_sequence() }));
            }
            _ => return Ok(None),
        }
        Ok(Some(Outcome::Done))
    }

    fn is_emailed_while_unpaid(&self, order: OrderId, state: OrderState) -> bool {
        let awaits_transfer = self.payment_history.get(&order).is_some_and(|it| it.awaits_transfer);
        state == OrderState::PendingPayment && awaits_transfer
    }

    fn put_contact(&mut self, args: &PutContact) -> Result<(), Refusal> {
        args.contact.iter().try_for_each(check_contact)?;
        if self.permanent_show(args.showtime)?.tickets.iter().all(|ticket| ticket.user != args.user) {
            return Err(Refusal::NoSuchTicket);
        }
        let all = self.shows.values().flat_map(|show| &show.notifications.contacts).count();
        let is_full = all >= self.bounds.contacts_max;
        let contacts = &mut self.show_mut(args.showtime).notifications.contacts;
        let had_one = contacts.remove(&args.user).is_some();
        if args.contact.is_some() && is_full && !had_one {
            return Err(Refusal::AtCapacity { what: "contacts".into() });
        }
        contacts.extend(args.contact.clone().map(|contact| (args.user, contact)));
        let now = self.now;
        self.show_mut(args.showtime).notifications.contact_times.insert(args.user, now);
        Ok(())
    }

    fn set_start(&mut self, args: &SetStart) -> Result<(), Refusal> {
        let id = args.showtime;
        let now = self.now;
        let known = self.seated_show(args.showtime)?.notifications.start.clone();
        if known.as_ref().is_some_and(|known| args.version <= known.version) {
            return Ok(());
        }
        self.show_mut(id).notifications.start = Some(args.clone());
        self.update_accessible_release(id);
        let post = &mut self.show_mut(id).notifications;
        if known.as_ref().is_some_and(|known| known.starts_at == args.starts_at) {
            self.update_ballot_ends(Some(id));
            return Ok(());
        }
        post.is_to_remind = now.0 + DAY < args.starts_at.0;
        post.announcements.retain(|(news, _)| *news != News::Reminder);
        if let (Some(known), Ok(())) = (known, self.require_not_cancelled(id)) {
            self.begin_announcement(id, News::Moved);
            self.begin_waitlist_notice(id);
            self.emit_for(id, Event::StartChanged { starts_at: args.starts_at, before: known.starts_at });
        }
        self.update_ballot_ends(Some(id));
        Ok(())
    }

    fn write_to_holders(&mut self, args: &WriteToHolders) -> Result<(), Refusal> {
        check_text_len("subject", &args.subject, 1, 150)?;
        check_text_len("text", &args.text, 1, 5_000)?;
        self.seated_show(args.showtime)?;
        let message = HolderMessage { at: self.now, subject: args.subject.clone(), text: args.text.clone() };
        let messages = &mut self.show_mut(args.showtime).notifications.messages;
        let index = messages.len() as u32;
        if index == 20 {
            return Err(Refusal::AtCapacity { what: "messages to ticket holders".into() });
        }
        messages.push(message);
        let count = Some(0);
        self.show_mut(args.showtime).notifications.recipients.push(count);
        self.begin_announcement(args.showtime, News::Message(index));
        Ok(())
    }

    fn begin_announcement(&mut self, id: ShowtimeId, news: News) {
        let orders = self.orders.iter().filter(|order| order.showtime == id).map(|order| order.order).collect();
        let now = self.now;
        let post = &mut self.show_mut(id).notifications;
        post.announcements.retain(|(other, _)| *other != news);
        post.announcements.push((news, orders));
        post.announcements.retain(|(_, left)| !left.is_empty());
        post.step_at = post.step_at.max(now);
    }

    /// Runs one step: starts the reminder, continues the first announcement and removes expired contacts.
    pub(super) fn notify_batch(&mut self, id: ShowtimeId) {
        let now = self.now;
        let takes_place = self.require_not_cancelled(id).is_ok();
        let post = &mut self.show_mut(id).notifications;
        if post.remind_at().is_some_and(|at| at <= now) {
            post.is_to_remind = false;
            let starts_at = post.start.as_ref().unwrap().starts_at;
            if takes_place && now < starts_at {
                self.begin_announcement(id, News::Reminder);
                self.emit_for(id, Event::ReminderDue { starts_at });
            }
        }
        let mut post = self.shows[&id].notifications.clone();
        post.announcements.retain(|(news, _)| takes_place || matches!(news, News::Message(_)));
        for _ in 0..self.bounds.notified_per_step {
            let Some((news, Some(order))) = post.announcements.first_mut().map(|(news, left)| (*news, left.pop()))
            else {
                break;
            };
            let state = self.orders[self.order_index(order).unwrap()].state;
            let was_sent_home = !takes_place && matches!(state, OrderState::RefundDue | OrderState::Refunded);
            if state == OrderState::Completed
                || was_sent_home
                || (state, news) == (OrderState::PendingPayment, News::Moved)
                || matches!(news, News::Message(_)) && self.is_emailed_while_unpaid(order, state)
            {
                self.emit_for(id, Event::BuyerInformed { order, news });
                let others = self.inform_recipients(order, news);
                if let News::Message(index) = news {
                    post.recipients[index as usize] = post.recipients[index as usize].map(|count| count + 1 + others);
                }
            }
        }
        post.announcements.retain(|(_, left)| !left.is_empty());
        if post.contacts_end().is_some_and(|end| end <= now) {
            post.contacts = post.contacts.into_iter().skip(self.bounds.ended_per_step).collect();
        }
        post.step_at = now + Millis(20);
        self.show_mut(id).notifications = post;
    }

    pub(crate) fn addressee(&self, order: &OrderView) -> Addressee {
        let language = self.languages.get(&order.order).copied().unwrap_or(LanguageCode(*b"en"));
        Addressee { bought: self.bought_view(order), language, link: self.link_generation(order.order) }
    }

    /// The tickets in this range of queue positions whose buyers left contact details, ordered by position.
    pub(crate) fn reachable(&self, id: ShowtimeId, from: u64, to: u64) -> Vec<TicketNumber> {
        let mut views = self.ticket_views(id);
        views.retain(|view| view.place.is_some_and(|place| from <= place && place <= to));
        views.retain(|view| match self.ballots.get(&id) {
            Some(ballot) => {
                ballot.unsent.contains(&view.place.unwrap()) || ballot.undeliverable > 0 && view.claim_by.is_some()
            }
            None => self.shows[&id].notifications.contacts.contains_key(&view.user),
        });
        views.sort_by_key(|view| view.place);
        views.into_iter().map(|view| view.number).collect()
    }
}
