//! `SetStart` and `WriteToHolders`: news for everybody who has tickets.
//!
//! The group goes through the orders by itself, some at a time, and makes an event for each. So a relay needs no memory of
//! how far it has come, and one address that fails holds up no other.

use super::{DAY, Notifications};
use crate::group_state::{Events, check_user_text};
use crate::shard::Shard;
use crate::{
    Event, HolderMessage, MESSAGE_LEN_MAX, MESSAGES_MAX, News, OrderState, Outcome, Refusal, SUBJECT_LEN_MAX, SetStart,
    ShowtimeId, Timestamp, WriteToHolders,
};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// What the ticket holders of a showtime are still to hear.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct NotificationSchedule {
    /// When the show begins, and the version with which that was told.
    start: Option<(Timestamp, u64)>,
    pub(super) remind_at: Option<Timestamp>,
    /// The first is under way.
    pub(super) announcements: VecDeque<Announcement>,
    /// No step is taken before this.
    pub(super) step_at: Timestamp,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Announcement {
    news: News,
    /// So many orders, from the first on, are still to be looked at.
    pub(super) left: u64,
}

impl NotificationSchedule {
    /// When the contacts of those in line are removed.
    pub(super) fn contacts_end(&self) -> Option<Timestamp> {
        self.start.map(|(starts_at, _)| Timestamp(starts_at.0.saturating_add(DAY.0)))
    }

    /// Plans news for the orders that there are. If the same is under way, it begins again.
    fn add(&mut self, news: News, orders: usize, now: Timestamp) {
        self.announcements.retain(|announcement| announcement.news != news);
        self.announcements.extend((orders > 0).then_some(Announcement { news, left: orders as u64 }));
        self.step_at = self.step_at.max(now);
    }
}

impl Notifications {
    fn schedule(&self, id: ShowtimeId) -> NotificationSchedule {
        self.schedules.get(&[id.0]).cloned().unwrap_or_default()
    }

    /// The messages to the ticket holders of a showtime, the oldest first.
    pub(crate) fn messages_of(&self, id: ShowtimeId) -> impl Iterator<Item = &HolderMessage> {
        self.messages.with_prefix(&[id.0]).map(|(_, message)| message)
    }
}

impl Shard {
    pub(crate) fn set_start(&mut self, ask: &SetStart, events: &mut Events) -> Result<Outcome, Refusal> {
        let (id, now, starts_at) = (ask.showtime, self.state.now, ask.starts_at);
        let showtime = self.showtime(id)?;
        let mut schedule = self.notifications.schedule(id);
        if schedule.start.is_some_and(|(_, version)| version >= ask.version) {
            return Ok(Outcome::Done);
        }

        let before = schedule.start.replace((starts_at, ask.version)).map(|(before, _)| before);
        if before != Some(starts_at) {
            schedule.remind_at = starts_at.0.checked_sub(DAY.0).map(Timestamp).filter(|at| *at > now);
            // A reminder that is under way is of the old start.
            schedule.announcements.retain(|announcement| announcement.news != News::Reminder);
        }
        if let Some(before) = before.filter(|before| *before != starts_at && showtime.require_not_cancelled().is_ok()) {
            schedule.add(News::Moved, showtime.orders.len(), now);
            events.push(id, Event::StartChanged { starts_at, before });
        }
        self.update_notifications(id, |post| post.schedules.insert([id.0], schedule));
        Ok(Outcome::Done)
    }

    pub(crate) fn write_to_holders(&mut self, ask: &WriteToHolders) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "subject", &ask.subject, 1, SUBJECT_LEN_MAX)?;
        check_user_text(self.state.rules(), "text", &ask.text, 1, MESSAGE_LEN_MAX)?;
        let (id, now) = (ask.showtime, self.state.now);
        let showtime = self.showtime(id)?;
        let index = self.notifications.messages_of(id).count();
        if index >= MESSAGES_MAX {
            return Err(Refusal::AtCapacity { what: "messages to ticket holders".into() });
        }

        let mut schedule = self.notifications.schedule(id);
        schedule.add(News::Message(index as u32), showtime.orders.len(), now);
        let message = HolderMessage { at: now, subject: ask.subject.clone(), text: ask.text.clone() };
        self.notifications.messages.insert([id.0, index as u64], message);
        self.update_notifications(id, |post| post.schedules.insert([id.0], schedule));
        Ok(Outcome::Done)
    }

    /// Begins the reminder, if its time has come and the show is still ahead.
    pub(super) fn remind(&self, id: ShowtimeId, schedule: &mut NotificationSchedule, events: &mut Events) {
        let (now, showtime) = (self.state.now, &self.showtimes[&id]);
        if schedule.remind_at.take_if(|at| *at <= now).is_some()
            && let Some((starts_at, _)) = schedule.start.filter(|(at, _)| *at > now && showtime.require_not_cancelled().is_ok())
        {
            schedule.add(News::Reminder, showtime.orders.len(), now);
            events.push(id, Event::ReminderDue { starts_at });
        }
    }

    /// Takes the first circular to its next orders, the newest first. A move also concerns those who have yet to pay, and a
    /// message about a show that is called off those whose money goes back.
    pub(super) fn announce_next_batch(&self, id: ShowtimeId, schedule: &mut NotificationSchedule, events: &mut Events) {
        // When a show begins is no news once it is called off.
        let is_cancelled = self.showtimes[&id].require_not_cancelled().is_err();
        if is_cancelled {
            schedule.announcements.retain(|announcement| matches!(announcement.news, News::Message(_)));
        }
        let Some(Announcement { news, left: before }) = schedule.announcements.pop_front() else { return };
        let left = before.saturating_sub(self.state.bounds.notified_per_step);
        for &counter in self.showtimes[&id].orders[left as usize..before as usize].iter().rev() {
            let order = self.orders.get(counter).expect("a showtime lists orders that exist");
            let is_concerned = match order.state {
                OrderState::Completed => true,
                OrderState::PendingPayment => news == News::Moved,
                OrderState::RefundDue | OrderState::Refunded => is_cancelled,
                _ => false,
            };
            if is_concerned {
                events.push(id, Event::BuyerInformed { order: order.order, news });
            }
        }
        if left > 0 {
            schedule.announcements.push_front(Announcement { news, left });
        }
    }
}
