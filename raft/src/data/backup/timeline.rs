//! The archived entries of one timeline.
//!
//! A rollback makes one history id have two logs. As in PostgreSQL, a *timeline* keeps them apart: the shipper begins a new
//! one whenever it cannot prove that the cluster continues what it has stored. A replay uses a single timeline.

use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{GroupId, Timestamp};

/// A chunk of one group's entries in the scratch file.
#[derive(Debug, Clone, Copy)]
pub(super) struct Segment {
    pub(super) first_index: u64,
    pub(super) next_index: u64,
    /// The time of its object. An empty segment stands for several objects, and has the time of the last.
    pub(super) polled_at: Timestamp,
    pub(super) watermark: Timestamp,
    pub(super) offset: u64,
    pub(super) len: usize,
}

impl Segment {
    pub(super) fn is_empty(&self) -> bool {
        self.first_index == self.next_index
    }
}

#[derive(Clone, Default)]
pub(super) struct Timeline {
    /// The time of each object, and that of the object which it continues. Version 0.5.0 did not record the latter.
    pub(super) objects: BTreeMap<Timestamp, Option<Timestamp>>,
    pub(super) groups: BTreeMap<GroupId, Vec<Segment>>,
}

/// A group's segments after a full backup.
#[derive(Default)]
pub(super) struct Continuation {
    pub(super) segments: Vec<Segment>,
    /// The newest watermark that the backup and these segments reach.
    pub(super) watermark: Timestamp,
    /// Whether other segments follow after a gap.
    pub(super) has_gap: bool,
}

impl Timeline {
    pub(super) fn last_poll(&self) -> Timestamp {
        self.objects.keys().next_back().copied().unwrap_or_default()
    }

    /// Leaves out the objects that the last one does not continue: failed uploads that arrived after all, those of a second
    /// shipper, and those that the nodes forgot together with their pin.
    pub(super) fn chain(&self) -> Self {
        let mut kept = BTreeSet::new();
        let mut wanted = self.last_poll();
        for (&polled_at, previous) in self.objects.iter().rev() {
            if polled_at <= wanted {
                kept.insert(polled_at);
                wanted = previous.unwrap_or(polled_at);
            }
        }
        let mut chain = self.clone();
        for segments in chain.groups.values_mut() {
            segments.retain(|it| kept.contains(&it.polled_at));
        }
        chain
    }

    pub(super) fn segments(&self, group: GroupId) -> &[Segment] {
        self.groups.get(&group).map_or(&[], Vec::as_slice)
    }

    pub(super) fn continuation(&self, group: GroupId, first_index: u64) -> Continuation {
        let mut sorted = self.segments(group).to_vec();
        sorted.sort_by_key(|it| (it.first_index, it.polled_at));
        let mut found = Continuation::default();
        let mut next_index = first_index;
        for segment in sorted {
            if segment.first_index > next_index {
                found.has_gap = true;
                break;
            }
            next_index = next_index.max(segment.next_index);
            found.watermark = found.watermark.max(segment.watermark);
            if segment.next_index >= first_index {
                found.segments.push(segment);
            }
        }
        found
    }
}
