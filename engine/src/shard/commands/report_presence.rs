//! `ReportPresence`: a gateway reports which called or admitted buyers it has recently seen.

use crate::shard::Shard;
use crate::{HEARD_MAX, Outcome, Refusal, ReportPresence};

impl Shard {
    pub(crate) fn report_presence(&mut self, ask: &ReportPresence) -> Result<Outcome, Refusal> {
        if ask.heard.len() > HEARD_MAX {
            let reason = format!("{} tickets are more than {HEARD_MAX}", ask.heard.len());
            return Err(Refusal::out_of_bounds("heard", reason));
        }
        self.showtime(ask.showtime)?;

        let now = self.state.now;
        self.showtime_mut(ask.showtime).queue.report(&ask.heard, now);
        self.schedule_step(ask.showtime);
        Ok(Outcome::Done)
    }
}
