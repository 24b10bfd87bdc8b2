//! `SetQueueMessage`: shows a message to all buyers in the queue.

use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{Event, Outcome, QueueId, Refusal, SetQueueMessage, TourId};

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
        let queue = self.queue_of(args.showtime);
        match self.message_tour(queue) {
            Some(tour) => self.tour_mut(tour).message.clone_from(&args.text),
            None => self.showtime_mut(queue.showtime()).set_message(args.text.clone()),
        }
        events.push(queue.showtime(), Event::QueueMessageSet { text: args.text.clone() });
        Ok(Outcome::Done)
    }

    pub(in crate::shard) fn check_queue_message(&self, text: &str) -> Result<(), Refusal> {
        check_user_text(self.state.rules(), "text", text, 0, 500)
    }

    /// The tour whose message a queue shows. A ballot has its own, which would be stale in a later round.
    fn message_tour(&self, queue: QueueId) -> Option<TourId> {
        let has_own = self.ballot(queue.showtime()).is_some() && self.state.rules().ballots_have_messages;
        if has_own { None } else { self.tour_of(queue.showtime()) }
    }

    /// The message that the buyers of a showtime see.
    pub(crate) fn message_of(&self, showtime: &Showtime) -> Option<&String> {
        let queue = self.queue_of(showtime.id);
        match self.message_tour(queue) {
            Some(tour) => self.tours.all[&tour].message.as_ref(),
            None => self.queue(queue).message(),
        }
    }
}
