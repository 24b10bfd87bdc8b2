//! A new group is assigned showtimes only once it is formed, meaning that it has a leader and an agreed level.
//! Otherwise, as the emptiest group, it would get the next showtime, whose organiser and buyers might wait forever.

use super::{Checker, Observation};
use crate::history::Ask;
use crate::player::CommandResult;
use std::collections::BTreeSet;
use vestibule_engine::{DirectoryCommand, GroupId, Outcome, ShardCommand};

/// Checks that a new group is assigned showtimes only once it has a leader and an agreed level.
#[derive(Default)]
pub struct Formed {
    /// The cluster's initial number of groups.
    founded: u32,
    /// The groups that have agreed on a level.
    formed: BTreeSet<GroupId>,
}

fn granted(observation: &Observation) -> impl Iterator<Item = (GroupId, &CommandResult)> {
    let commands =
        observation.played.iter().flat_map(|played| played.commands.iter().map(|reported| (played.group, reported)));
    commands.filter(|(_, reported)| reported.reply.result.is_ok())
}

fn of_directory(reported: &CommandResult) -> Option<&DirectoryCommand> {
    if let Ask::Directory(command) = &reported.ask { Some(command) } else { None }
}

/// The target group counts set in this step.
pub(crate) fn planned(observation: &Observation) -> impl Iterator<Item = u32> {
    granted(observation).filter_map(|(_, reported)| match of_directory(reported)? {
        DirectoryCommand::PlanGroups(request) => Some(request.count),
        _ => None,
    })
}

impl Formed {
    fn is_formed(&self, group: GroupId) -> bool {
        group.0 <= self.founded || self.formed.contains(&group)
    }
}

impl Checker for Formed {
    fn name(&self) -> &'static str {
        "formed"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        let is_raise = |reported: &CommandResult| matches!(&reported.ask, Ask::Shard(request) if matches!(**request, ShardCommand::RaiseLevel(_)));
        self.formed.extend(granted(observation).filter(|(_, reported)| is_raise(reported)).map(|(group, _)| group));
        for (_, reported) in granted(observation) {
            match (of_directory(reported), &reported.reply.result) {
                (Some(DirectoryCommand::SetGroups(request)), _) if self.founded == 0 => self.founded = request.count,
                (Some(DirectoryCommand::SetGroups(request)), _) => {
                    if let Some(group) = (1..=request.count).map(GroupId).find(|group| !self.is_formed(*group)) {
                        return Err(format!("{group} was enabled for new showtimes before the group was formed"));
                    }
                }
                (_, Ok(Outcome::ShowtimeStored { showtime })) if !self.is_formed(showtime.showtime.group()) => {
                    return Err(format!("{} was assigned to a group that is not formed", showtime.showtime));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;
    use vestibule_engine::{LEVEL_MAX, RaiseLevel, SetGroups};

    /// A snapshot in which the directory has activated `count` groups.
    fn counted(stage: &mut Stage, count: u32) -> Observation {
        let mut observation = stage.run(ShardCommand::Tick);
        let command = DirectoryCommand::SetGroups(SetGroups { expected_version: None, count });
        observation.played[0].commands[0].ask = Ask::Directory(Box::new(command));
        observation
    }

    #[test]
    fn detects_group_activated_before_it_is_formed() {
        let mut stage = Stage::without_queue();
        let mut checker = Formed::default();
        checker.observe(&counted(&mut stage, 2)).expect("the initial groups may form later");
        checker.observe(&counted(&mut stage, 3)).expect_err("an unformed group must not be counted");
        let mut raised = stage.run(ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
        raised.played[0].group = GroupId(3);
        checker.observe(&raised).unwrap();
        checker.observe(&counted(&mut stage, 3)).expect("a formed group may be counted");
    }
}
