//! Memory compaction: compresses old data, and evicts expired replies and events from idle groups. For Raft log
//! compaction, see `log_retention`.

use crate::group::Groups;
use crate::seams::Clock;
use crate::state::{earlier, machine};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// The pause between rounds. Data that a query has decompressed is compressed again in the next round.
const ROUND_PAUSE: Duration = Duration::from_secs(2);
/// The pause between compression steps, which lets commands be applied.
const STEP_PAUSE: Duration = Duration::from_millis(1);
/// The maximum steps per group and round, so that a large backlog does not starve other groups.
const STEPS_MAX: usize = 200;
/// How long expired replies and events may remain in memory. Each eviction costs a log entry, so this delay lets one
/// entry evict many items.
const EVICTION_DELAY_MAX: Duration = Duration::from_secs(60 * 60);

/// Runs forever, compressing data that has been unchanged for `compress_after`.
pub(crate) async fn run_memory_compaction(groups: Arc<Groups>, clock: Arc<dyn Clock>, compress_after: Duration) {
    loop {
        sleep(ROUND_PAUSE).await;
        for group in groups.all() {
            let (now, state) = (clock.now(), Arc::clone(&group.state));
            if group.is_leader() && state.has_expired(earlier(now, EVICTION_DELAY_MAX)) {
                // This empty command advances log time, which evicts expired items. If it fails, the next round
                // retries.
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
