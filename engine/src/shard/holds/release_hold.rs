//! `ReleaseHold`: releases a hold.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::{Outcome, Refusal, ReleaseHold};

impl Shard {
    pub(crate) fn release_hold(&mut self, args: &ReleaseHold, events: &mut Events) -> Result<Outcome, Refusal> {
        if self.hold_of(args.hold, args.user)?.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }

        self.release_unordered_hold(args.hold, events);
        Ok(Outcome::Done)
    }
}
