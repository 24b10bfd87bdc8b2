//! Announcements and reminders to ticket holders: `SetStart` and `WriteToHolders`.
//!
//! The group scans the orders in batches and emits one event per order. A relay therefore needs no progress state, and
//! a failing address does not delay the others.

use super::{DAY, Notifications};
use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::{
    Event, HolderMessage, MESSAGE_LEN_MAX, MESSAGES_MAX, News, OrderState, Outcome, Refusal, SUBJECT_LEN_MAX, SetStart,
    ShowtimeId, Timestamp, WriteToHolders,
};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Start {
    at: Timestamp,
    /// The version of the `SetStart` that set it.
    version: u64,
}

/// A showtime's pending announcements and reminder.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(in crate::shard) struct NotificationSchedule {
    /// The showtime's start.
    start: Option<Start>,
    pub(super) remind_at: Option<Timestamp>,
    /// Pending announcements. The first is in progress.
    pub(super) announcements: VecDeque<Announcement>,
    /// The earliest time for the next batch.
    pub(super) step_at: Timestamp,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Announcement {
    news: News,
    /// The number of orders still to process, counted from the oldest.
    pub(super) left: u64,
}

impl NotificationSchedule {
    /// When the contact details of queued buyers are removed.
    pub(super) fn contacts_end(&self) -> Option<Timestamp> {
        self.start.map(|start| Timestamp(start.at.0.saturating_add(DAY.0)))
    }

    /// Schedules an announcement for the existing orders. An identical pending announcement is restarted.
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

    pub(crate) fn forget_start_versions(&mut self) {
        for key in self.schedules.keys().copied().collect::<Vec<_>>() {
            self.schedules.get_or_default(key).start.iter_mut().for_each(|start| start.version = 0);
        }
    }

    /// A showtime's start, if the shard has been told.
    pub(crate) fn start_of(&self, id: ShowtimeId) -> Option<Timestamp> {
        self.schedules.get(&[id.0])?.start.map(|start| start.at)
    }

    /// The messages to the ticket holders of a showtime, the oldest first.
    pub(crate) fn messages_of(&self, id: ShowtimeId) -> impl Iterator<Item = &HolderMessage> {
        self.messages.with_prefix(&[id.0]).map(|(_, message)| message)
    }

    /// The number of recipients of each of a showtime's messages, the oldest first.
    pub(crate) fn recipients_of(&self, id: ShowtimeId) -> Vec<Option<u64>> {
        self.messages.with_prefix(&[id.0]).map(|(key, _)| self.recipients.get(key).copied()).collect()
    }
}

impl Shard {
    pub(crate) fn set_start(&mut self, args: &SetStart, events: &mut Events) -> Result<Outcome, Refusal> {
        self.store_start(args, true, events)
    }

    pub(crate) fn store_start(
        &mut self,
        args: &SetStart,
        is_move: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        let now = self.state.now;
        let starts_at = args.starts_at;
        let showtime = self.seated_showtime(id)?;
        let mut schedule = self.notifications.schedule(id);
        if schedule.start.is_some_and(|start| start.version >= args.version) {
            return Ok(Outcome::Done);
        }

        let before = schedule.start.replace(Start { at: starts_at, version: args.version }).map(|before| before.at);
        if before != Some(starts_at) {
            schedule.remind_at = starts_at.0.checked_sub(DAY.0).map(Timestamp).filter(|at| *at > now);
            // A reminder in progress refers to the old start time.
            schedule.announcements.retain(|announcement| announcement.news != News::Reminder);
        }
        if let Some(before) =
            before.filter(|before| is_move && *before != starts_at && showtime.require_not_cancelled().is_ok())
        {
            schedule.add(News::Moved, showtime.orders.len(), now);
            events.push(id, Event::StartChanged { starts_at, before });
            self.begin_waitlist_notice(id);
        }
        let release_before = self.code_release_due(id);
        self.update_notifications(id, |post| post.schedules.insert([id.0], schedule));
        self.deadlines.replace(release_before, self.code_release_due(id), Due::CodeRelease(id));
        self.update_ballot_ends(id, events);
        self.update_accessible_release(id);
        if self.waitlist_kept_until(id).is_some() {
            self.schedule_step(id);
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn write_to_holders(&mut self, args: &WriteToHolders) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "subject", &args.subject, 1, SUBJECT_LEN_MAX)?;
        check_user_text(self.state.rules(), "text", &args.text, 1, MESSAGE_LEN_MAX)?;
        let id = args.showtime;
        let now = self.state.now;
        let showtime = self.seated_showtime(id)?;
        let index = self.notifications.messages_of(id).count();
        if index >= MESSAGES_MAX {
            return Err(Refusal::AtCapacity { what: "messages to ticket holders".into() });
        }

        let mut schedule = self.notifications.schedule(id);
        schedule.add(News::Message(index as u32), showtime.orders.len(), now);
        let message = HolderMessage { at: now, subject: args.subject.clone(), text: args.text.clone() };
        self.notifications.messages.insert([id.0, index as u64], message);
        if self.state.rules().counts_message_recipients {
            self.notifications.recipients.insert([id.0, index as u64], 0);
        }
        self.update_notifications(id, |post| post.schedules.insert([id.0], schedule));
        Ok(Outcome::Done)
    }

    /// Starts sending the reminder if it is due and the showtime is still upcoming.
    pub(super) fn remind(&self, id: ShowtimeId, schedule: &mut NotificationSchedule, events: &mut Events) {
        let now = self.state.now;
        let showtime = &self.showtimes[&id];
        if schedule.remind_at.take_if(|at| *at <= now).is_some()
            && let Some(Start { at: starts_at, .. }) = schedule.start
            && starts_at > now
            && showtime.require_not_cancelled().is_ok()
        {
            schedule.add(News::Reminder, showtime.orders.len(), now);
            events.push(id, Event::ReminderDue { starts_at });
        }
    }

    /// Emits the first announcement for its next batch of orders, newest first. Rescheduling is also announced to
    /// unpaid orders. A message also goes to orders that await a bank transfer and, if the showtime is cancelled, to
    /// refunded orders.
    pub(super) fn announce_next_batch(
        &mut self,
        id: ShowtimeId,
        schedule: &mut NotificationSchedule,
        events: &mut Events,
    ) {
        // The start time is irrelevant once the showtime is cancelled.
        let is_cancelled = self.showtimes[&id].require_not_cancelled().is_err();
        if is_cancelled {
            schedule.announcements.retain(|announcement| matches!(announcement.news, News::Message(_)));
        }
        let Some(Announcement { news, left: before }) = schedule.announcements.pop_front() else { return };
        let left = before.saturating_sub(self.state.bounds.notified_per_step);
        let mut recipients = 0;
        for &counter in self.showtimes[&id].orders[left as usize..before as usize].iter().rev() {
            let order = self.orders.get(counter).expect("a showtime lists orders that exist");
            let is_concerned = match order.state {
                OrderState::Completed => true,
                OrderState::PendingPayment => {
                    news == News::Moved || matches!(news, News::Message(_)) && self.is_emailed_while_unpaid(order)
                }
                OrderState::RefundDue | OrderState::Refunded => is_cancelled,
                _ => false,
            };
            if is_concerned {
                events.push(id, Event::BuyerInformed { order: order.order, news });
                recipients += 1 + self.inform_recipients(order, news, is_cancelled, events);
            }
        }
        if let News::Message(index) = news
            && let Some(count) = self.notifications.recipients.get_mut([id.0, u64::from(index)])
        {
            *count = count.saturating_add(recipients);
        }
        if left > 0 {
            schedule.announcements.push_front(Announcement { news, left });
        }
    }
}
