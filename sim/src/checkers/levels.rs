//! Follows the level of each shard, because a rolling upgrade changes the rules during a run.

use super::accepted_command;
use crate::player::CommandResult;
use std::collections::BTreeMap;
use vestibule_engine::{GroupId, Level, Rules, ShardCommand};

#[derive(Default)]
pub(super) struct Levels(BTreeMap<GroupId, Level>);

impl Levels {
    /// Call this before the command's events are applied.
    pub(super) fn observe(&mut self, group: GroupId, reported: &CommandResult) {
        if let Some(ShardCommand::RaiseLevel(raise)) = accepted_command(reported) {
            let level = self.0.entry(group).or_default();
            *level = raise.to.max(*level);
        }
    }

    pub(super) fn rules(&self, group: GroupId) -> Rules {
        Rules::at(self.0.get(&group).copied().unwrap_or(1))
    }
}
