//! `ReportPresence`: a gateway reports which called or admitted buyers it has recently seen.

use crate::shard::Shard;
use crate::{HEARD_MAX, Outcome, Refusal, ReportPresence};

impl Shard {
    pub(crate) fn report_presence(&mut self, args: &ReportPresence) -> Result<Outcome, Refusal> {
        if args.heard.len() > HEARD_MAX {
            let reason = format!("{} tickets are more than {HEARD_MAX}", args.heard.len());
            return Err(Refusal::out_of_bounds("heard", reason));
        }
        self.showtime(args.showtime)?;

        let now = self.state.now;
        self.showtime_mut(args.showtime).queue.report(&args.heard, now);
        self.schedule_step(args.showtime);
        Ok(Outcome::Done)
    }
}
