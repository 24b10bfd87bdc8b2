//! `ExtendHold`: extends a hold.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::{Event, ExtendHold, Outcome, Refusal};

impl Shard {
    pub(crate) fn extend_hold(&mut self, args: &ExtendHold, events: &mut Events) -> Result<Outcome, Refusal> {
        let hold = self.hold_of(args.hold, args.user)?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        if hold.offer.is_some() {
            // A waitlist offer cannot be extended, because other buyers are waiting for these seats.
            return Err(Refusal::HoldTotalReached);
        }
        let sale = self.showtime(hold.showtime)?.sale();
        let before = hold.expires_at;
        let latest = hold.held_at + sale.hold_total_max;
        let expires_at = (self.state.now + sale.hold_ttl).min(latest);
        if expires_at <= before && before >= latest {
            return Err(Refusal::HoldTotalReached);
        }

        let expires_at = expires_at.max(before);
        self.deadlines.replace(Some(before), Some(expires_at), Due::Hold(args.hold));
        let hold = self.holds.get_mut(args.hold.counter()).expect("validation found the hold");
        hold.expires_at = expires_at;

        let view = Box::new(hold.view(args.hold));
        if expires_at != before {
            events.push(view.showtime, Event::HoldExtended { hold: args.hold, expires_at });
        }
        Ok(Outcome::Held { hold: view })
    }
}
