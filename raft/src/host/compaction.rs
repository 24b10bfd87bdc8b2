//! Keeps the memory of the groups small: packs what is old, and has idle groups forget the replies and events that have
//! expired.

use crate::group::Groups;
use crate::seams::Clock;
use crate::state::{earlier, machine};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// The pause between two rounds. What a query has unpacked stays until the next.
const ROUND_PAUSE: Duration = Duration::from_secs(2);
/// The pause between two steps, in which commands are applied.
const STEP_PAUSE: Duration = Duration::from_millis(1);
/// The most steps for one group in a round, so that each has its turn while there is much to pack.
const STEPS_MAX: usize = 200;
/// How long replies and events may be overdue. Without that, each of them would get a tick of its own.
const OVERDUE_MAX: Duration = Duration::from_secs(60 * 60);

/// Runs for ever. What has not changed for `pack_after` is packed.
pub(crate) async fn run_compaction(groups: Arc<Groups>, clock: Arc<dyn Clock>, pack_after: Duration) {
    loop {
        sleep(ROUND_PAUSE).await;
        for group in groups.all() {
            let (now, state) = (clock.now(), Arc::clone(&group.state));
            if group.is_leader() && state.has_expired(earlier(now, OVERDUE_MAX)) {
                // If it is refused or lost, the next round proposes another.
                let _ = group.propose(machine::tick(group.id));
            }
            drop(group);
            for _ in 0..STEPS_MAX {
                if !state.tidy(earlier(now, pack_after)) {
                    break;
                }
                sleep(STEP_PAUSE).await;
            }
        }
    }
}
