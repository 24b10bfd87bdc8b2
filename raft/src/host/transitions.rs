//! Marks groups whose replica is in transition: waiting for a peer's checkpoint, or being deleted.
//!
//! The mark keeps two tasks from working on the same group. Removal must set the mark before reading the directory.
//! Otherwise the directory could place the group here between those two steps. The directory watcher would then see an
//! unmarked replica, take no action, and never restart the replica after its removal.

use std::collections::BTreeSet;
use tokio::sync::watch;
use vestibule_engine::GroupId;

/// The groups that are marked.
#[derive(Debug, Default)]
pub(crate) struct Transitions(watch::Sender<BTreeSet<GroupId>>);

impl Transitions {
    /// Whether a group is marked.
    pub(crate) fn contains(&self, group: GroupId) -> bool {
        self.0.borrow().contains(&group)
    }

    /// Whether any group is marked.
    pub(crate) fn is_busy(&self) -> bool {
        !self.0.borrow().is_empty()
    }

    /// Marks a group. Returns whether it was not marked before.
    pub(crate) fn begin(&self, group: GroupId) -> bool {
        // Subscribers wait only for marks to be removed, not for new ones.
        let mut is_first = false;
        self.0.send_if_modified(|groups| {
            is_first = groups.insert(group);
            false
        });
        is_first
    }

    /// Marks a group, unless it is marked already. Removes the mark again if `check` then fails.
    pub(crate) fn begin_if(&self, group: GroupId, check: impl FnOnce() -> Result<(), String>) -> Result<(), String> {
        if !self.begin(group) {
            return Err("a replica of the group is being started or removed".to_owned());
        }
        check().inspect_err(|_| self.end(group))
    }

    /// Removes the mark, and wakes subscribers.
    pub(crate) fn end(&self, group: GroupId) {
        self.0.send_if_modified(|groups| groups.remove(&group));
    }

    /// Subscribes to the removal of marks.
    pub(crate) fn subscribe(&self) -> watch::Receiver<BTreeSet<GroupId>> {
        self.0.subscribe()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GROUP: GroupId = GroupId(3);

    #[test]
    fn group_is_marked_before_removal_check() {
        let groups = Transitions::default();
        let asked = groups.begin_if(GROUP, || {
            // From now on, other tasks see the mark.
            assert!(groups.contains(GROUP));
            assert!(groups.begin_if(GROUP, || panic!("another has it")).is_err());
            Ok(())
        });
        assert_eq!(asked, Ok(()));
        assert!(groups.contains(GROUP));
    }

    #[test]
    fn unmarking_wakes_subscribers() {
        let groups = Transitions::default();
        let mut subscriber = groups.subscribe();
        assert!(groups.begin(GROUP));
        assert!(!subscriber.has_changed().expect("the sender lives"));
        groups.end(GROUP);
        assert!(subscriber.has_changed().expect("the sender lives"));
        subscriber.mark_unchanged();

        assert!(groups.begin_if(GROUP, || Err("it is wanted here".to_owned())).is_err());
        assert!(!groups.contains(GROUP));
        assert!(subscriber.has_changed().expect("the sender lives"));
        subscriber.mark_unchanged();
        groups.end(GROUP);
        assert!(!subscriber.has_changed().expect("the sender lives"), "removing nothing notifies no subscriber");
    }
}
