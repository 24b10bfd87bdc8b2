//! Memory compaction: compresses old data, and evicts expired replies and events from idle groups.

use crate::group::Groups;
use crate::seams::Clock;
use crate::state::{earlier, machine};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// The pause between rounds. Data that a query has decompressed stays so until the next round.
const ROUND_PAUSE: Duration = Duration::from_secs(2);
/// The pause between two steps, in which commands are applied.
const STEP_PAUSE: Duration = Duration::from_millis(1);
/// The maximum steps per group and round, so that a large backlog does not starve other groups.
const STEPS_MAX: usize = 200;
/// How long expired replies and events may remain. Without this slack, each would need its own tick.
const EVICTION_DELAY_MAX: Duration = Duration::from_secs(60 * 60);

/// Runs forever, compressing data that is unchanged for `pack_after`.
pub(crate) async fn run_memory_compaction(groups: Arc<Groups>, clock: Arc<dyn Clock>, compress_after: Duration) {
    loop {
        sleep(ROUND_PAUSE).await;
        for group in groups.all() {
            let (now, state) = (clock.now(), Arc::clone(&group.state));
            if group.is_leader() && state.has_expired(earlier(now, EVICTION_DELAY_MAX)) {
                // If it is refused or lost, the next round proposes another.
                let _ = group.propose(machine::tick(group.id));
            }
            drop(group);
            for _ in 0..STEPS_MAX {
                if !state.compress_step(earlier(now, compress_after)) {
                    break;
                }
                sleep(STEP_PAUSE).await;
            }
        }
    }
}
