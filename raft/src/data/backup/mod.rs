//! Backups: the state of every group in one file, from which a new cluster can be made.
//!
//! Groups are taken one after another, the directory first. Each leader first confirms that it still leads, so the
//! backup includes everything that was acknowledged before it was started.
//! `docs/decisions/0008-backups-group-by-group.md` explains what this means between groups, and how a cluster is made
//! from a backup.
//!
//! Between backups, `follow` ships the entries that `log_reader` reads to a `shipper_store`, which `maintenance` checks.
//! An `archive` sorts them by `timeline`, and `replay` applies them to the full backup that `base_choice` finds.

mod archive;
mod base_choice;
mod follow;
mod format;
mod log_reader;
mod maintenance;
mod recover;
mod replay;
mod shipper_store;
#[cfg(test)]
mod tests;
mod timeline;

pub use archive::Archive;
pub use base_choice::best_replay;
pub use follow::Shipper;
pub use format::{BackupError, BackupHead, BackupReader, BackupWriter, GroupEnd, GroupHead, Part, Written};
pub use recover::{RecoverError, Recovered, Survivor};
pub use replay::{IncompleteGroup, ReplayTarget, Replayed};
pub use shipper_store::{ArchiveStore, CheckDepth, CheckError, ShipperStore};

use crate::checkpoint::Checkpoints;
use crate::config::{NodeConfig, NodeSeams};
use crate::state::machine::{self, Machine};
use crate::types::{Membership, NodeId, StoredMembership, to_log_id};
use crate::wal::{LogPosition, Wal};
use openraft::impls::BasicNode;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Read};
use vestibule_cluster::placement::first_voters;
use vestibule_engine::{
    CorruptRow, Directory, GetShowtimes, GetStarts, GroupId, NodeNumber, RestoreStatus, Row, Sequence, Shard,
    ShowtimeId, StateMachine, Timestamp, TypedQuery, WireQuery, begin_history,
};

/// How many rows are written at a time.
const PAGE_LEN: usize = 256;
/// More entries than a group writes in a month at a thousand per second.
const SKIPPED_LOG_ENTRIES: u64 = 1 << 32;

/// A verified group of a backup.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VerifiedGroup {
    /// The group, and the last entry that it includes.
    pub head: GroupHead,
    /// The number of its rows, and its digest.
    pub end: GroupEnd,
    /// The sequence of its last event.
    pub last_sequence: Sequence,
    showtimes: Vec<ShowtimeId>,
    /// The time of its last command.
    log_time: Timestamp,
    history: u64,
}

/// A backup that was read completely, with every group loaded and audited.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Verified {
    /// The backup's header.
    pub head: BackupHead,
    /// Its groups, the directory first.
    pub groups: Vec<VerifiedGroup>,
}

impl Verified {
    /// The metadata group's history id, which tells clusters of one name apart. 0 if the cluster had none yet.
    pub fn history(&self) -> u64 {
        self.groups.first().map_or(0, |directory| directory.history)
    }

    /// The status with which a cluster restored from this backup starts.
    pub fn restore_status(&self) -> RestoreStatus {
        let last_command_at = self.last_command_at();
        // A backup that was recovered from stopped nodes is written long after their last command.
        RestoreStatus::new(self.head.begun_at.min(last_command_at), last_command_at)
    }

    fn last_command_at(&self) -> Timestamp {
        self.groups.iter().map(|group| group.log_time).max().unwrap_or_default()
    }

    /// The showtimes that the directory knows.
    fn listed_showtimes(&self) -> BTreeSet<ShowtimeId> {
        self.groups.iter().take(1).flat_map(|directory| &directory.showtimes).copied().collect()
    }

    /// The highest counter in the ids of showtimes. Rehearsals and the members of tours take no id from that counter.
    fn last_showtime(&self) -> u64 {
        let showtimes = self.groups.iter().flat_map(|group| &group.showtimes);
        let counted = showtimes.filter(|showtime| !showtime.is_rehearsal() && showtime.tour().is_none());
        counted.map(|showtime| showtime.counter()).max().unwrap_or(0)
    }
}

/// An iterator over the rows of one group, for loading its machine. Afterwards `ended` holds the end of the group, or
/// the error.
struct GroupRows<'a, R> {
    reader: &'a mut BackupReader<R>,
    page: std::vec::IntoIter<Row>,
    ended: Option<Result<GroupEnd, BackupError>>,
}

impl<R: Read> Iterator for GroupRows<'_, R> {
    type Item = Row;

    fn next(&mut self) -> Option<Row> {
        loop {
            if let Some(row) = self.page.next() {
                return Some(row);
            }
            if self.ended.is_some() {
                return None;
            }
            match self.reader.next_part() {
                Ok(Some(Part::Rows(rows))) => self.page = rows.into_iter(),
                Ok(Some(Part::End(end))) => self.ended = Some(Ok(end)),
                Ok(Some(Part::Group(_)) | None) => unreachable!("the reader ends a group before anything else comes"),
                Err(error) => self.ended = Some(Err(error)),
            }
        }
    }
}

/// Loads the machine of the group whose rows come next.
fn load<R: Read>(reader: &mut BackupReader<R>, group: GroupId) -> Result<(Box<dyn Machine>, GroupEnd), BackupError> {
    let mut rows = GroupRows { reader, page: Vec::new().into_iter(), ended: None };
    let loaded = machine::load(group, &mut rows);
    // A machine that failed to load may have left rows unread.
    rows.by_ref().for_each(drop);
    let end = rows.ended.expect("rows end only when the group does")?;
    let unsound = |reason: String| BackupError::Unsound { group, reason };
    Ok((loaded.map_err(|error| unsound(error.to_string()))?, end))
}

/// The showtimes that the directory lists.
fn listed_showtimes(directory: &dyn Machine) -> Result<Vec<ShowtimeId>, String> {
    let mut listed = Vec::new();
    let mut after = None;
    loop {
        let page = ask(directory, GetStarts { from: Timestamp(0), after })?;
        listed.extend(page.starts.iter().map(|start| start.showtime));
        after = page.next;
        if after.is_none() {
            return Ok(listed);
        }
    }
}

/// The showtimes of a group.
fn showtimes(machine: &dyn Machine, group: GroupId) -> Result<Vec<ShowtimeId>, String> {
    if group == GroupId::DIRECTORY {
        return listed_showtimes(machine);
    }
    ask(machine, GetShowtimes)
}

fn ask<Q: TypedQuery>(machine: &dyn Machine, query: Q) -> Result<Q::Answer, String> {
    let answer = machine.query(&query.into_wire().encode()).map_err(|error| error.to_string())?;
    let answer = Q::Wire::decode_answer(&answer).map_err(|error| error.to_string())?;
    Q::unpack(answer).map_err(|error| error.to_string())
}

/// Reads a whole backup, loads every group and audits it, one at a time.
pub fn verify<R: Read>(input: R) -> Result<Verified, BackupError> {
    let mut reader = BackupReader::open(input)?;
    let mut groups = Vec::new();
    while let Some(part) = reader.next_part()? {
        let Part::Group(head) = part else { unreachable!("`load` has read the whole group") };
        let unsound = |reason: String| BackupError::Unsound { group: head.group, reason };
        let (machine, end) = load(&mut reader, head.group)?;
        vestibule_engine::check_not_outdated(machine.level()).map_err(|reason| unsound(format!("it {reason}")))?;
        machine.audit().map_err(unsound)?;
        if machine.digest() != end.digest {
            return Err(unsound("its state does not match its digest".to_owned()));
        }
        let showtimes = showtimes(&*machine, head.group).map_err(unsound)?;
        groups.push(VerifiedGroup {
            head,
            end,
            last_sequence: machine.last_sequence(),
            showtimes,
            log_time: machine.now(),
            history: machine.history(),
        });
    }
    Ok(Verified { head: reader.head().clone(), groups })
}

/// Why a cluster cannot be made from a backup.
#[derive(Debug, thiserror::Error)]
pub enum RestoreError {
    /// The backup is bad.
    #[error("the backup cannot be used: {0}")]
    Backup(#[from] BackupError),
    /// The new data cannot be written.
    #[error("the data cannot be written: {0}")]
    Io(#[from] io::Error),
}

/// The log position of a restored group's state, as if it were the first entry of a new log.
///
/// Term 0 is before any election, so every leader of the new cluster comes later. The index skips the entries that the
/// old cluster may have written after the backup. Gateways and buyers' tokens remember such indexes, and their reads
/// would wait for the new group to reach them.
fn restored_log_position(head: &GroupHead) -> LogPosition {
    LogPosition { term: 0, node: 0, index: head.last.map_or(0, |last| last.index) + SKIPPED_LOG_ENTRIES }
}

/// The choices of a restore. They must be the same for every node.
#[derive(Debug, Clone, Copy)]
pub struct RestoreOptions {
    /// Whether online sales start paused: see [`Shard::mark_restored`].
    pub pauses_sales: bool,
}

impl Default for RestoreOptions {
    /// Sales are paused, because the seats that were sold after the backup look free.
    fn default() -> Self {
        Self { pauses_sales: true }
    }
}

/// Prepares the data of one node of a new cluster: its log and its checkpoints, which must both be empty. `verified` is
/// the result of [`verify`] for the same backup. Every node must be prepared with the same backup and the same
/// `config.peers`.
///
/// The data distrusts the backup's credentials, and has sales, refunds and email paused: see [`Directory::secure_restored`].
pub async fn restore<R: Read>(
    options: RestoreOptions,
    input: R,
    verified: &Verified,
    config: &NodeConfig,
    seams: NodeSeams,
) -> Result<(), RestoreError> {
    let (checkpoints, task) = Checkpoints::new(seams.store, seams.owner, config.checkpoint_interval);
    seams.spawner.spawn_blocking_task("checkpointer", Box::pin(task))?;
    let members: BTreeSet<NodeId> = config.peers.keys().copied().collect();
    let hosted: BTreeSet<GroupId> = verified
        .groups
        .iter()
        .map(|group| group.head.group)
        .filter(|group| first_voters(*group, &members).contains(&config.id))
        .collect();
    let mut reader = BackupReader::open(input)?;
    while let Some(part) = reader.next_part()? {
        let Part::Group(head) = part else { continue };
        if hosted.contains(&head.group) {
            restore_group(&mut reader, &head, verified, config, options, &checkpoints).await?;
        }
    }
    checkpoints.close().await?;

    // The log starts after the checkpoints. Its purge points record which groups this node hosts.
    let (wal, _) = Wal::open(seams.disk, seams.owner, config.wal.clone(), &*seams.spawner, None)
        .await
        .map_err(|error| io::Error::other(error.to_string()))?;
    for group in verified.groups.iter().filter(|group| hosted.contains(&group.head.group)) {
        wal.group(group.head.group).purge(restored_log_position(&group.head)).await?;
    }
    wal.close().await;
    Ok(())
}

/// Writes the group whose rows come next into its checkpoint.
async fn restore_group<R: Read>(
    reader: &mut BackupReader<R>,
    head: &GroupHead,
    verified: &Verified,
    config: &NodeConfig,
    options: RestoreOptions,
    checkpoints: &Checkpoints,
) -> Result<(), RestoreError> {
    let group = head.group;
    // From here on the events differ from those of the original cluster, so they get a new history.
    let next_event =
        verified.groups.iter().find(|known| known.head.group == group).map_or(0, |it| it.last_sequence) + 1;
    let renewed = |rows: Vec<Row>| -> Result<Vec<Row>, BackupError> {
        let renew = |row| begin_history(row, next_event);
        let renewed: Result<Vec<Row>, CorruptRow> = rows.into_iter().map(renew).collect();
        renewed.map_err(|error| BackupError::Unsound { group, reason: error.to_string() })
    };
    let mut receiving = checkpoints.begin_receive(group).await?;
    for page in rows_for_new_cluster(reader, group, verified, config, options)?.chunks(PAGE_LEN) {
        receiving = checkpoints.put_page(receiving, renewed(page.to_vec())?).await?;
    }
    let members: BTreeSet<NodeId> = config.peers.keys().copied().collect();
    let nodes: BTreeMap<u64, BasicNode> = first_voters(group, &members)
        .into_iter()
        .filter_map(|node| Some((node, BasicNode::new(config.peers.get(&node)?))))
        .collect();
    let last = to_log_id(restored_log_position(head));
    let voters: BTreeSet<u64> = nodes.keys().copied().collect();
    let membership = Membership::new(vec![voters], nodes).map_err(|error| io::Error::other(error.to_string()))?;
    let membership = StoredMembership::new(Some(last), membership);
    Ok(checkpoints.install(receiving, Some(last), membership).await?)
}

/// How many ids a restored cluster skips. This is a multiple of 67 million, which exceeds the number of records that
/// fit in a group's memory. It derives from the cluster's name, so all nodes agree on it. Shards skip further
/// order numbers at run time, in case one backup is restored twice under one name.
fn skipped_ids(cluster: &str) -> u64 {
    (1 + u64::from(crc32c::crc32c(cluster.as_bytes()) % 4_096)) << 26
}

/// The rows of the next group, for a new cluster.
fn rows_for_new_cluster<R: Read>(
    reader: &mut BackupReader<R>,
    group: GroupId,
    verified: &Verified,
    config: &NodeConfig,
    options: RestoreOptions,
) -> Result<Vec<Row>, BackupError> {
    let skipped = skipped_ids(&config.cluster);
    let mut rows = GroupRows { reader, page: Vec::new().into_iter(), ended: None };
    let refounded = if group == GroupId::DIRECTORY {
        Directory::load(group, &mut rows).map(|mut directory| {
            directory.refound(verified.last_showtime());
            let members = config.peers.keys().copied().collect();
            let voters = |group| (group, first_voters(group, &members).into_iter().map(NodeNumber).collect());
            directory.add_restored_members(
                config.peers.iter().map(|(node, address)| (NodeNumber(*node), address.clone())).collect(),
                (0..=verified.head.groups).map(GroupId).map(voters).collect(),
            );
            directory.skip_ids(skipped);
            directory.secure_restored(verified.restore_status());
            directory.rows()
        })
    } else {
        Shard::load(group, &mut rows).map(|mut shard| {
            shard.skip_orders(skipped);
            shard.defer_to_directory();
            shard.end_all_sessions();
            let listed = verified.listed_showtimes();
            shard.close_unlisted_dates(|date| listed.contains(&date));
            shard.mark_restored(verified.restore_status().complete_until, options.pauses_sales);
            shard.rows()
        })
    };
    rows.by_ref().for_each(drop);
    rows.ended.expect("rows end only when the group does")?;
    refounded.map_err(|error| BackupError::Unsound { group, reason: error.to_string() })
}
