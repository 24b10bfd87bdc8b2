//! `SetStart` and `WriteToHolders`: news for everybody who has tickets.
//!
//! The group goes through the orders by itself, some at a time, and makes an event for each. So a relay needs no memory of
//! how far it has come, and one address that fails holds up no other.

use super::{DAY, Post};
use crate::group_state::{Events, check_typed};
use crate::shard::Shard;
use crate::{
    Event, HolderMessage, MESSAGE_LEN_MAX, MESSAGES_MAX, News, OrderState, Outcome, Refusal, SUBJECT_LEN_MAX, SetStart,
    ShowtimeId, Timestamp, WriteToHolders,
};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// What the ticket holders of a showtime are still to hear.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Agenda {
    /// When the show begins, and the version with which that was told.
    start: Option<(Timestamp, u64)>,
    pub(super) remind_at: Option<Timestamp>,
    /// The first is under way.
    pub(super) circulars: VecDeque<Circular>,
    /// No step is taken before this.
    pub(super) step_at: Timestamp,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Circular {
    news: News,
    /// So many orders, from the first on, are still to be looked at.
    pub(super) left: u64,
}

impl Agenda {
    /// When the contacts of those in line are removed.
    pub(super) fn contacts_end(&self) -> Option<Timestamp> {
        self.start.map(|(starts_at, _)| Timestamp(starts_at.0.saturating_add(DAY.0)))
    }

    /// Plans news for the orders that there are. If the same is under way, it begins again.
    fn add(&mut self, news: News, orders: usize, now: Timestamp) {
        self.circulars.retain(|circular| circular.news != news);
        self.circulars.extend((orders > 0).then_some(Circular { news, left: orders as u64 }));
        self.step_at = self.step_at.max(now);
    }
}

impl Post {
    fn agenda(&self, id: ShowtimeId) -> Agenda {
        self.agendas.get(&[id.0]).cloned().unwrap_or_default()
    }

    /// The messages to the ticket holders of a showtime, the oldest first.
    pub(crate) fn messages_of(&self, id: ShowtimeId) -> impl Iterator<Item = &HolderMessage> {
        self.messages.under(&[id.0]).map(|(_, message)| message)
    }
}

impl Shard {
    pub(crate) fn set_start(&mut self, ask: &SetStart, events: &mut Events) -> Result<Outcome, Refusal> {
        let (id, now, starts_at) = (ask.showtime, self.state.now, ask.starts_at);
        let showtime = self.showtime(id)?;
        let mut agenda = self.post.agenda(id);
        if agenda.start.is_some_and(|(_, version)| version >= ask.version) {
            return Ok(Outcome::Done);
        }

        let before = agenda.start.replace((starts_at, ask.version)).map(|(before, _)| before);
        if before != Some(starts_at) {
            agenda.remind_at = starts_at.0.checked_sub(DAY.0).map(Timestamp).filter(|at| *at > now);
            // A reminder that is under way is of the old start.
            agenda.circulars.retain(|circular| circular.news != News::Reminder);
        }
        if let Some(before) = before.filter(|before| *before != starts_at && showtime.must_take_place().is_ok()) {
            agenda.add(News::Moved, showtime.orders.len(), now);
            events.push(id, Event::StartChanged { starts_at, before });
        }
        self.change_post(id, |post| post.agendas.insert([id.0], agenda));
        Ok(Outcome::Done)
    }

    pub(crate) fn write_to_holders(&mut self, ask: &WriteToHolders) -> Result<Outcome, Refusal> {
        check_typed(self.state.rules(), "subject", &ask.subject, 1, SUBJECT_LEN_MAX)?;
        check_typed(self.state.rules(), "text", &ask.text, 1, MESSAGE_LEN_MAX)?;
        let (id, now) = (ask.showtime, self.state.now);
        let showtime = self.showtime(id)?;
        let index = self.post.messages_of(id).count();
        if index >= MESSAGES_MAX {
            return Err(Refusal::AtCapacity { what: "messages to ticket holders".into() });
        }

        let mut agenda = self.post.agenda(id);
        agenda.add(News::Message(index as u32), showtime.orders.len(), now);
        let message = HolderMessage { at: now, subject: ask.subject.clone(), text: ask.text.clone() };
        self.post.messages.insert([id.0, index as u64], message);
        self.change_post(id, |post| post.agendas.insert([id.0], agenda));
        Ok(Outcome::Done)
    }

    /// Begins the reminder, if its time has come and the show is still ahead.
    pub(super) fn remind(&self, id: ShowtimeId, agenda: &mut Agenda, events: &mut Events) {
        let (now, showtime) = (self.state.now, &self.showtimes[&id]);
        if agenda.remind_at.take_if(|at| *at <= now).is_some()
            && let Some((starts_at, _)) = agenda.start.filter(|(at, _)| *at > now && showtime.must_take_place().is_ok())
        {
            agenda.add(News::Reminder, showtime.orders.len(), now);
            events.push(id, Event::ReminderDue { starts_at });
        }
    }

    /// Takes the first circular to its next orders, the newest first. A move also concerns those who have yet to pay, and a
    /// message about a show that is called off those whose money goes back.
    pub(super) fn circulate(&self, id: ShowtimeId, agenda: &mut Agenda, events: &mut Events) {
        // When a show begins is no news once it is called off.
        let is_off = self.showtimes[&id].must_take_place().is_err();
        if is_off {
            agenda.circulars.retain(|circular| matches!(circular.news, News::Message(_)));
        }
        let Some(Circular { news, left: before }) = agenda.circulars.pop_front() else { return };
        let left = before.saturating_sub(self.state.bounds.informed_per_step);
        for &counter in self.showtimes[&id].orders[left as usize..before as usize].iter().rev() {
            let order = self.orders.get(counter).expect("a showtime lists orders that exist");
            let is_concerned = match order.state {
                OrderState::Completed => true,
                OrderState::PendingPayment => news == News::Moved,
                OrderState::RefundDue | OrderState::Refunded => is_off,
                _ => false,
            };
            if is_concerned {
                events.push(id, Event::BuyerInformed { order: order.order, news });
            }
        }
        if left > 0 {
            agenda.circulars.push_front(Circular { news, left });
        }
    }
}
