//! Memory compaction: compresses old data, and evicts expired replies, events and cached log entries from idle groups.
//! For Raft log compaction, see `log_retention`.

use crate::group::Groups;
use crate::seams::Clock;
use crate::state::{earlier, machine};
use std::collections::BTreeMap;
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
    // A proposal is skipped once its receiver is dropped, so each is kept until the next round.
    let mut ticks = Vec::new();
    let mut positions = BTreeMap::new();
    loop {
        sleep(ROUND_PAUSE).await;
        ticks.clear();
        let before = std::mem::take(&mut positions);
        for group in groups.all() {
            let now = clock.now();
            let state = Arc::clone(&group.state);
            if group.is_leader() && state.has_expired(earlier(now, EVICTION_DELAY_MAX)) {
                // This empty command advances log time, which evicts expired items. If it fails, the next round
                // retries.
                ticks.push(group.propose(machine::tick(group.id)));
            }
            let position = state.progress().next_index;
            if before.get(&group.id) == Some(&position) {
                group.log.evict_all();
            }
            positions.insert(group.id, position);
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::tests::start_single_node;
    use crate::seams::SystemClock;
    use vestibule_engine::{Envelope, GroupId, Millis, RequestId, ShardCommand, Timestamp, codec};

    struct NextYear;

    impl Clock for NextYear {
        fn now(&self) -> Timestamp {
            SystemClock.now() + Millis::from_secs(365 * 24 * 60 * 60)
        }
    }

    #[tokio::test]
    async fn idle_group_with_an_expired_reply_gets_a_tick() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (node, _data) = start_single_node(directory.path()).await;
        let groups = Arc::clone(&node.replicas.groups);
        let command = codec::encode(&Envelope { request: Some(RequestId(1)), command: ShardCommand::Tick });
        let is_ticked = async {
            let group = loop {
                if let Ok(group) = groups.get(GroupId(1))
                    && group.state.progress().level == vestibule_engine::LEVEL_MAX
                    && let Ok(Ok(_)) = group.propose(command.clone().into()).expect("the disk has room").await
                {
                    break group;
                }
                sleep(Duration::from_millis(20)).await;
            };
            // The node's own clock stamps the ticks, so the reply stays, and each round proposes another tick.
            let mut progress = group.state.watch();
            let before = group.state.progress().next_index;
            tokio::select! {
                () = run_memory_compaction(groups, Arc::new(NextYear), Duration::MAX) => {}
                _ = progress.wait_for(|now| now.next_index >= before + 2) => {}
            }
        };
        tokio::time::timeout(Duration::from_secs(60), is_ticked).await.expect("two ticks are applied");
        assert!(node.shutdown().await.is_ok());
    }
}
