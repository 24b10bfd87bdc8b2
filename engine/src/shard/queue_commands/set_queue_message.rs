//! `SetQueueMessage`: shows a message to all buyers in the queue.

use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{Event, Outcome, Refusal, SetQueueMessage};

impl Shard {
    pub(crate) fn set_queue_message(
        &mut self,
        args: &SetQueueMessage,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        self.check_queue_message(args.text.as_deref().unwrap_or_default())?;
        let showtime = self.showtime(args.showtime)?;

        if self.message_of(showtime) == args.text.as_ref() {
            return Ok(Outcome::Done);
        }
        match self.tour_of(args.showtime) {
            Some(tour) => self.tour_mut(tour).message.clone_from(&args.text),
            None => self.showtime_mut(args.showtime).set_message(args.text.clone()),
        }
        events.push(self.queue_of(args.showtime).showtime(), Event::QueueMessageSet { text: args.text.clone() });
        Ok(Outcome::Done)
    }

    pub(in crate::shard) fn check_queue_message(&self, text: &str) -> Result<(), Refusal> {
        check_user_text(self.state.rules(), "text", text, 0, 500)
    }

    /// A tour has one message for all its rounds and dates.
    pub(crate) fn message_of<'a>(&'a self, showtime: &'a Showtime) -> Option<&'a String> {
        self.tour_of(showtime.id).map_or(showtime.message(), |tour| self.tours.all[&tour].message.as_ref())
    }
}
