//! `SetQueueMessage`: shows a message to all buyers in the queue.

use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::{Event, Outcome, Refusal, SetQueueMessage};

impl Shard {
    pub(crate) fn set_queue_message(
        &mut self,
        args: &SetQueueMessage,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "text", args.text.as_deref().unwrap_or_default(), 0, 500)?;
        let showtime = self.showtime(args.showtime)?;

        if showtime.message() != args.text.as_ref() {
            self.showtime_mut(args.showtime).set_message(args.text.clone());
            events.push(args.showtime, Event::QueueMessageSet { text: args.text.clone() });
        }
        Ok(Outcome::Done)
    }
}
