//! `ReportPresence`: a gateway reports which called or admitted buyers it has recently seen.

use crate::shard::Shard;
use crate::{HEARD_MAX, Millis, Outcome, Refusal, ReportPresence};

/// The idle timeout after which a buyer counts as absent. A room's run has its own, and a ballot has none.
pub(crate) const IDLE_TIMEOUT: Millis = Millis(60_000);

impl Shard {
    pub(crate) fn report_presence(&mut self, args: &ReportPresence) -> Result<Outcome, Refusal> {
        if args.heard.len() > HEARD_MAX {
            let reason = format!("{} tickets are more than {HEARD_MAX}", args.heard.len());
            return Err(Refusal::out_of_bounds("heard", reason));
        }
        let usual = if self.ballot(args.showtime).is_some() { None } else { Some(IDLE_TIMEOUT) };
        let idle_timeout = self.showtime(args.showtime)?.temporary.get().map_or(usual, |run| run.idle_timeout);

        let now = self.state.now;
        self.showtime_mut(args.showtime).queue.report(&args.heard, now, idle_timeout);
        self.schedule_step(args.showtime);
        Ok(Outcome::Done)
    }
}
