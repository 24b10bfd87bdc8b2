//! `RecordBeacon`: records the draw's public randomness and opens the queue.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::{Outcome, QueueState, RecordBeacon, Refusal};

/// The maximum length of the randomness, in bytes.
const RANDOMNESS_LEN_MAX: usize = 256;

impl Shard {
    pub(crate) fn record_beacon(&mut self, args: &RecordBeacon, events: &mut Events) -> Result<Outcome, Refusal> {
        if !(1..=RANDOMNESS_LEN_MAX).contains(&args.randomness.len()) {
            let reason = format!("{} bytes are not between 1 and {RANDOMNESS_LEN_MAX}", args.randomness.len());
            return Err(Refusal::out_of_bounds("randomness", reason));
        }
        let id = self.queue_of(args.showtime).showtime();
        let showtime = self.showtime(id)?;
        match &showtime.sale().beacon {
            None => return Err(Refusal::out_of_bounds("beacon", "the sale plans none")),
            Some(plan) if plan.round != args.round => {
                return Err(Refusal::out_of_bounds("round", format!("round {} is planned", plan.round)));
            }
            Some(_) => {}
        }
        if let Some(beacon) = showtime.beacon() {
            return if *beacon == args.randomness { Ok(Outcome::Done) } else { Err(Refusal::AlreadyExists) };
        }
        // If the randomness were known while buyers can still enter the draw, an attacker could add entrants until the
        // order suited them.
        let head = &showtime.queue.head;
        if head.state != QueueState::Prequeue || !head.awaits_beacon {
            return Err(self.wrong_queue_state(id));
        }

        self.showtime_mut(id).set_beacon(args.randomness.clone());
        self.apply_opening(id, events);
        Ok(Outcome::Done)
    }
}
