//! Point-in-time recovery: applies archived entries to a full backup, and writes the result as an ordinary backup.
//!
//! As in a full backup, the metadata group ends before the shards, so that it names no showtime which its shard lacks.

use super::archive::Archive;
use super::timeline::{Segment, Timeline};
use super::{BackupError, BackupHead, BackupReader, BackupWriter, GroupHead, PAGE_LEN, Part, Verified, load};
use crate::host::desired_placement::{ask_local, read_group_plan};
use crate::peers::convert::entry_from_proto;
use crate::state::{Applied, GroupState, earlier, machine};
use crate::types::{Entry, StoredMembership, to_log_id, to_position};
use std::collections::BTreeMap;
use std::io::{self, Read, Seek, Write};
use std::time::Duration;
use vestibule_engine::{Erasure, GetErasures, GetJobsFrom, GroupId, Job, OrganisationId, Timestamp};

/// How far the clocks of two leaders may differ.
const SKEW_MAX: Duration = Duration::from_secs(1);
/// Nodes do not fail at one instant. A group that ends at most this long before the newest still counts as complete.
const END_TOLERANCE: Duration = Duration::from_secs(3);

/// Where a replay ends.
#[derive(Debug, Clone, Copy)]
pub enum ReplayTarget<'a> {
    /// At the end of the archive.
    Latest,
    /// Before each shard's first entry that is stamped later. The metadata group ends one second earlier.
    Time(Timestamp),
    /// At the log positions of a later backup.
    Backup(&'a Verified),
}

/// The result of a replay.
#[derive(Debug, Clone)]
pub struct Replayed {
    /// The new backup has everything that was acknowledged before this time.
    pub complete_until: Timestamp,
    /// The groups that end before the target.
    pub incomplete: Vec<IncompleteGroup>,
    /// The changes that began just before a chosen time. A shard may have its part of one, which the metadata group lacks.
    pub cut_jobs: Vec<Job>,
}

impl Replayed {
    pub(super) fn has_gap(&self) -> bool {
        self.incomplete.iter().any(|it| it.has_gap)
    }
}

/// A group whose archived entries end early.
#[derive(Debug, Clone, Copy)]
pub struct IncompleteGroup {
    /// The group.
    pub group: GroupId,
    /// Its watermark.
    pub complete_until: Timestamp,
    /// Whether the archive has later entries, after missing ones.
    pub has_gap: bool,
}

impl Verified {
    fn next_index(&self, group: GroupId) -> u64 {
        self.groups.get(group.0 as usize).and_then(|it| it.head.last).map_or(0, |last| last.index + 1)
    }

    /// The time up to which the backup alone is complete. Its date may come from a wrong clock, so the data limits it.
    pub fn complete_until(&self) -> Timestamp {
        self.restore_status().complete_until
    }

    /// Whether the backup has entries that a timeline never got, although it was complete long after them.
    fn is_contradicted_by(&self, timeline: &Timeline) -> bool {
        self.groups.iter().any(|group| {
            let segments = timeline.segments(group.head.group);
            let is_ahead = segments.iter().all(|it| it.next_index < self.next_index(group.head.group));
            is_ahead && segments.iter().any(|it| earlier(it.watermark, END_TOLERANCE) > self.last_command_at())
        })
    }

    /// Whether a replay up to this time can begin with the backup.
    pub fn precedes(&self, until: Timestamp) -> bool {
        self.groups.iter().all(|it| it.log_time <= cut(it.head.group, until))
    }
}

fn cut(group: GroupId, until: Timestamp) -> Timestamp {
    if group == GroupId::DIRECTORY { earlier(until, SKEW_MAX) } else { until }
}

impl ReplayTarget<'_> {
    fn includes(&self, group: GroupId, entry: &Entry) -> bool {
        match (self, &entry.payload) {
            (Self::Backup(later), _) => entry.log_id.index < later.next_index(group),
            (Self::Time(until), openraft::EntryPayload::Normal(batch)) => {
                !batch.unpack().is_ok_and(|(at, _)| at > cut(group, *until))
            }
            _ => true,
        }
    }
}

impl<F: Read + Write + Seek> Archive<F> {
    /// Replays the archive onto the backup `base`, for which [`verify`](super::verify) returned `verified`. It never crosses a gap.
    pub fn replay(
        &mut self,
        base: impl Read,
        verified: &Verified,
        target: ReplayTarget<'_>,
        out: impl Write,
    ) -> Result<Replayed, BackupError> {
        let (mut plan, mut replayed) = self.plan(verified, target);
        let mut reader = BackupReader::open(base)?;
        let directory = self.replay_group(&mut reader, GroupId::DIRECTORY, &plan[0], target)?;
        let groups = read_group_plan(&directory).count.max(verified.head.groups);
        let head = BackupHead { cluster: verified.head.cluster.clone(), begun_at: replayed.complete_until, groups };
        let mut writer = BackupWriter::new(out, &head)?;
        let mut write = |state: &GroupState| {
            writer
                .begin_group(&GroupHead { group: state.group(), last: state.applied().0.as_ref().map(to_position) })?;
            state.rows().chunks(PAGE_LEN).try_for_each(|page| writer.rows(page))?;
            writer.end_group()
        };
        write(&directory)?;
        if let ReplayTarget::Time(until) = target {
            replayed.cut_jobs = self.cut_jobs(&directory, &plan[0], until)?;
        }
        plan.resize(groups as usize + 1, Vec::new());
        for (segments, group) in plan.iter().zip(0..).skip(1) {
            write(&self.replay_group(&mut reader, GroupId(group), segments, target)?)?;
        }
        writer.finish()?;
        Ok(replayed)
    }

    /// The erasures that the metadata group knows at the end of the archive.
    pub fn erasures(&mut self, base: impl Read, verified: &Verified) -> Result<Vec<(Timestamp, Erasure)>, BackupError> {
        let (_, timeline) = self.timeline_for(verified).unwrap_or_default();
        let segments = timeline.continuation(GroupId::DIRECTORY, verified.next_index(GroupId::DIRECTORY)).segments;
        let directory =
            self.replay_group(&mut BackupReader::open(base)?, GroupId::DIRECTORY, &segments, ReplayTarget::Latest)?;
        let mut all = Vec::new();
        loop {
            let page = ask_local(&directory, GetErasures(all.last().copied(), false));
            let page = page.ok_or_else(|| std::io::Error::other("the metadata group did not list its erasures"))?;
            if page.is_empty() {
                return Ok(all);
            }
            all.extend(page);
        }
    }

    /// The id of the timeline that a replay from this backup follows, if there is one.
    pub fn timeline_of(&self, base: &Verified) -> Option<Timestamp> {
        self.timeline_for(base).map(|(id, _)| id)
    }

    /// Whether the added objects continue this backup without a gap.
    pub fn continues(&self, base: &Verified) -> bool {
        self.timeline_of(base).is_some() && !self.plan(base, ReplayTarget::Latest).1.has_gap()
    }

    /// The newest timeline that was running when the backup was taken, with its id.
    fn timeline_for(&self, base: &Verified) -> Option<(Timestamp, Timeline)> {
        let was_running = |(id, timeline): &(&Timestamp, &Timeline)| {
            earlier(**id, SKEW_MAX) <= base.head.begun_at
                && timeline.last_poll() >= earlier(base.complete_until(), END_TOLERANCE)
        };
        let (id, newest) = self.timelines.iter().filter(was_running).max_by_key(|(_, it)| it.last_poll())?;
        let chain = newest.chain();
        (!base.is_contradicted_by(&chain)).then_some((*id, chain))
    }

    /// The segments to apply to each group, and how complete that makes them.
    fn plan(&self, base: &Verified, target: ReplayTarget<'_>) -> (Vec<Vec<Segment>>, Replayed) {
        let (_, timeline) = self.timeline_for(base).unwrap_or_default();
        let base_until = base.complete_until();
        let last_poll = timeline.last_poll().max(base_until);
        let is_superseded = self.timelines.values().any(|it| it.last_poll() > last_poll);
        let last_group = timeline.groups.keys().next_back().map_or(0, |group| group.0);

        let mut plan = Vec::new();
        let mut incomplete = Vec::new();
        let newest = self.watermark().max(base_until);
        let mut end = if let ReplayTarget::Time(until) = target { cut(GroupId::DIRECTORY, until) } else { newest };
        for group in (0..=base.head.groups.max(last_group)).map(GroupId) {
            let continuation = timeline.continuation(group, base.next_index(group));
            let segments = continuation.segments;
            let has_gap = continuation.has_gap || is_superseded;
            let complete_until = continuation.watermark.max(base_until);
            let is_complete = match target {
                ReplayTarget::Latest => !has_gap && complete_until >= earlier(newest, END_TOLERANCE),
                ReplayTarget::Time(until) => complete_until >= cut(group, until),
                ReplayTarget::Backup(later) => {
                    segments.iter().map(|it| it.next_index).fold(base.next_index(group), Ord::max)
                        >= later.next_index(group)
                }
            };
            if is_complete {
                end = end.min(complete_until);
            } else {
                incomplete.push(IncompleteGroup { group, complete_until, has_gap });
            }
            plan.push(segments);
        }
        // Entries from a poll were committed before the next poll began, so this cut does not depend on any leader's clock.
        if let ReplayTarget::Latest = target
            && let Some(late) = plan[0].iter().position(|it| !it.is_empty() && it.polled_at >= end)
        {
            let first_left_out = plan[0][late].first_index;
            plan[0].truncate(late);
            let kept = timeline
                .segments(GroupId::DIRECTORY)
                .iter()
                .filter(|it| it.next_index <= first_left_out.max(base.next_index(GroupId::DIRECTORY)));
            end = end.min(kept.map(|it| it.watermark).fold(base_until, Ord::max));
        }
        let complete_until = incomplete.iter().map(|it| it.complete_until).fold(end, Ord::min);
        (plan, Replayed { complete_until, incomplete, cut_jobs: Vec::new() })
    }

    /// Continues the metadata group up to the shards' cut, and returns the jobs that begin on the way.
    fn cut_jobs(
        &mut self,
        directory: &GroupState,
        segments: &[Segment],
        until: Timestamp,
    ) -> Result<Vec<Job>, BackupError> {
        let known = jobs(directory);
        let mut seen = BTreeMap::new();
        let target = ReplayTarget::Time(Timestamp(until.0.saturating_add(SKEW_MAX.as_millis() as u64)));
        self.apply(directory, segments, target, || seen.extend(jobs(directory)))?;
        seen.retain(|number, _| !known.contains_key(number));
        Ok(seen.into_values().collect())
    }

    /// Loads the next group of the backup, or an empty one if the group is newer, and applies its entries.
    fn replay_group(
        &mut self,
        base: &mut BackupReader<impl Read>,
        group: GroupId,
        segments: &[Segment],
        target: ReplayTarget<'_>,
    ) -> Result<GroupState, BackupError> {
        let unsound = |reason: String| BackupError::Unsound { group, reason };
        let (machine, last) = match base.next_part()? {
            Some(Part::Group(head)) => (load(base, group)?.0, head.last.map(to_log_id)),
            _ => (machine::load(group, std::iter::empty()).map_err(|error| unsound(error.to_string()))?, None),
        };
        if group == GroupId::DIRECTORY && machine.history() != self.history {
            return Err(unsound("the backup and the log belong to different clusters".to_owned()));
        }
        let state = GroupState::new(group, Applied::new(machine, last, StoredMembership::default()));
        self.apply(&state, segments, target, || {})?;
        Ok(state)
    }

    /// Applies the entries that the state lacks, up to the target.
    fn apply(
        &mut self,
        state: &GroupState,
        segments: &[Segment],
        target: ReplayTarget<'_>,
        mut after_entry: impl FnMut(),
    ) -> Result<(), BackupError> {
        let group = state.group();
        let unsound = |reason: String| BackupError::Unsound { group, reason };
        for segment in segments {
            let chunk = self.read(segment)?;
            for entry in chunk.entries {
                let entry = entry_from_proto(entry).map_err(io::Error::other)?;
                let index = entry.log_id.index;
                let wanted = state.progress().next_index;
                if index > wanted {
                    return Err(unsound(format!("entry {wanted} is missing")));
                } else if !target.includes(group, &entry) {
                    return Ok(());
                } else if index == wanted {
                    state
                        .apply(&entry)
                        .map_err(|error| unsound(format!("entry {index} needs a newer program: {error}")))?;
                    after_entry();
                }
            }
            let (index, checksum) = state.checksum();
            if index == chunk.next_index && chunk.checksum.is_some_and(|original| original != checksum) {
                return Err(unsound(format!(
                    "the entries before {index} have another result than in the cluster: the backup is from before a rollback, or needs the cluster's version of the program"
                )));
            }
        }
        Ok(())
    }
}

/// The unfinished jobs of all organisations, by number.
fn jobs(directory: &GroupState) -> BTreeMap<u64, Job> {
    let mut all = BTreeMap::new();
    let mut from = OrganisationId(0);
    while let Some(page) = ask_local(directory, GetJobsFrom(from))
        && let Some(first) = page.first()
    {
        from = OrganisationId(first.organisation.0 + 1);
        all.extend(page.into_iter().map(|job| (job.number, job)));
    }
    all
}
