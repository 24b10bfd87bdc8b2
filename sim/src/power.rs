//! Crash points, and the power supply shared by a machine's disk and checkpoint store.
//!
//! Every step towards durability passes a crash point ([`Edge`]). A [`Fuse`] triggers at one crash point, before or
//! after the step takes effect. All later operations on the machine hang, and the simulator takes it down in the same
//! step.
//!
//! To add a crash point, name it here and classify the operation in `disk` or `store`. Every second seed targets one,
//! in rotation. If it is rare, list the faults that lead to it in `faults_leading_to`: a sweep fails if a crash point never
//! triggers.

use std::collections::BTreeMap;
use std::fmt;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};

macro_rules! edges {
    ($($(#[$doc:meta])* $edge:ident $name:literal,)*) => {
        /// A crash point: one step towards durability.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Edge {
            $($(#[$doc])* $edge,)*
        }

        /// Every crash point and its name.
        pub const EDGES: &[(Edge, &str)] = &[$((Edge::$edge, $name),)*];
    };
}

edges! {
    /// A frame of entries, votes and commit points is written.
    FrameWrite "frame-write",
    /// A frame that truncates a log is written.
    TruncateWrite "truncate-write",
    /// A frame that purges a log is written.
    PurgeWrite "purge-write",
    /// A frame is synced.
    FrameSync "frame-sync",
    /// The header of a segment is written.
    SegmentHeader "segment-header",
    /// A file is created: a segment, the spare segment or the ballast (reserved disk space).
    FileCreate "file-create",
    /// A new zero-filled file is synced.
    FileSync "file-sync",
    /// A new file gets its name.
    FileName "file-name",
    /// An old file is reused as a segment or as the spare segment.
    Recycle "recycle",
    /// A file is removed.
    FileRemove "file-remove",
    /// A directory is synced.
    DirectorySync "directory-sync",
    /// The manifest is written.
    ManifestWrite "manifest-write",
    /// The manifest is synced.
    ManifestSync "manifest-sync",
    /// The file `seen` is written, which records how recent the data of other nodes is.
    SeenWrite "seen-write",
    /// A batch of a checkpoint is written.
    CheckpointBatch "checkpoint-batch",
    /// Checkpoints are flushed.
    CheckpointFlush "checkpoint-flush",
    /// The old contents of a checkpoint slot are removed.
    SlotClear "slot-clear",
    /// Rows of a snapshot are received.
    SnapshotPage "snapshot-page",
    /// The rows of a received snapshot are flushed.
    SnapshotFlush "snapshot-flush",
    /// The metadata of a received snapshot is written.
    SnapshotMeta "snapshot-meta",
    /// The catalog is switched to the other slot.
    SnapshotSwap "snapshot-swap",
    /// The changed catalog is flushed.
    SwapFlush "swap-flush",
    /// A new checkpoint store is created and written, and replaces the old one.
    StoreAnew "store-anew",
}

impl fmt::Display for Edge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = EDGES.iter().find(|(edge, _)| edge == self).map_or("?", |(_, name)| name);
        f.write_str(name)
    }
}

/// The kind of crash injected at a crash point.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// A power cut, which loses unsynced data.
    Power,
    /// A process kill. Unsynced data survives in the page cache.
    Process,
}

/// Triggers a power cut or process kill at a crash point.
#[derive(Debug, Clone, Copy)]
pub struct Fuse {
    /// The crash point, or `None` for any.
    pub edge: Option<Edge>,
    /// How many times the crash point is passed before the fuse triggers.
    pub passes: u64,
    /// Whether the operation at the crash point takes effect.
    pub takes_effect: bool,
    /// The kind of crash.
    pub end: End,
}

/// The outcome of an operation at a crash point.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Pass {
    /// The operation completes.
    On,
    /// The operation takes effect, but its caller gets no result.
    Last,
    /// The operation has no effect.
    Off,
}

/// The power supply of one machine. Clones share it.
#[derive(Clone, Default)]
pub struct Power {
    inner: Arc<Mutex<Inner>>,
}

#[derive(Default)]
struct Inner {
    /// Whether operations hang without power. In tests without a machine they fail instead.
    hangs: bool,
    fuse: Option<Fuse>,
    is_gone: bool,
    burnt: Option<(Edge, End)>,
    /// Whether a device error has occurred since the node's process started.
    has_failed: bool,
    /// How many times each crash point was reached.
    passed: BTreeMap<Edge, u64>,
    /// The number of crashes at each crash point.
    ends: BTreeMap<Edge, u64>,
}

impl Power {
    /// Creates a power supply whose operations hang after a power cut.
    pub(crate) fn of_machine() -> Self {
        let power = Self::default();
        power.lock().hangs = true;
        power
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// Arms a fuse, replacing any existing one.
    pub fn arm(&self, fuse: Fuse) {
        self.lock().fuse = Some(fuse);
    }

    /// Disarms the fuse.
    pub(crate) fn disarm(&self) {
        self.lock().fuse = None;
    }

    /// Cuts the power.
    pub fn cut(&self) {
        self.lock().is_gone = true;
    }

    /// Restores the power. A fuse that has not triggered stays armed.
    pub fn restore(&self) {
        let mut inner = self.lock();
        inner.is_gone = false;
        inner.burnt = None;
    }

    /// Whether the power is on.
    pub fn is_on(&self) -> bool {
        !self.lock().is_gone
    }

    /// Records a device error.
    pub(crate) fn record_failure(&self) {
        self.lock().has_failed = true;
    }

    /// Clears the record of device errors when a new process starts.
    pub(crate) fn forget_failure(&self) {
        self.lock().has_failed = false;
    }

    /// Whether a device error has occurred since the node's process started.
    pub fn has_failed(&self) -> bool {
        self.lock().has_failed
    }

    /// Takes the crash point and kind of crash of a triggered fuse.
    pub(crate) fn take_burnt(&self) -> Option<(Edge, End)> {
        self.lock().burnt.take()
    }

    /// The number of crashes at each crash point.
    pub fn ends(&self) -> BTreeMap<Edge, u64> {
        self.lock().ends.clone()
    }

    /// How many times each crash point was reached.
    pub fn passed(&self) -> BTreeMap<Edge, u64> {
        self.lock().passed.clone()
    }

    pub(crate) fn pass(&self, edge: Edge) -> Pass {
        let mut inner = self.lock();
        if inner.is_gone {
            return Pass::Off;
        }
        *inner.passed.entry(edge).or_default() += 1;
        let Some(fuse) = &mut inner.fuse else { return Pass::On };
        if fuse.edge.is_some_and(|wanted| wanted != edge) {
            return Pass::On;
        }
        if fuse.passes > 0 {
            fuse.passes -= 1;
            return Pass::On;
        }
        let fuse = *fuse;
        inner.fuse = None;
        inner.is_gone = true;
        inner.burnt = Some((edge, fuse.end));
        *inner.ends.entry(edge).or_default() += 1;
        if fuse.takes_effect { Pass::Last } else { Pass::Off }
    }

    /// The result of an operation without power.
    pub(crate) async fn power_off_error(&self) -> io::Error {
        if self.lock().hangs {
            std::future::pending::<()>().await;
        }
        io::Error::other("the power is gone")
    }

    /// Hangs if the machine has no power.
    pub(crate) async fn check(&self) {
        let hangs = {
            let inner = self.lock();
            inner.is_gone && inner.hangs
        };
        if hangs {
            std::future::pending::<()>().await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fuse_triggers_only_at_its_crash_point() {
        let power = Power::default();
        power.arm(Fuse { edge: Some(Edge::FrameSync), passes: 1, takes_effect: true, end: End::Power });
        assert_eq!(power.pass(Edge::FrameWrite), Pass::On);
        assert_eq!(power.pass(Edge::FrameSync), Pass::On);
        assert_eq!(power.pass(Edge::FrameWrite), Pass::On);
        assert_eq!(power.pass(Edge::FrameSync), Pass::Last);
        assert_eq!(power.pass(Edge::CheckpointFlush), Pass::Off, "a power cut must also stop checkpoints");
        assert_eq!(power.take_burnt(), Some((Edge::FrameSync, End::Power)));
        assert_eq!(power.take_burnt(), None);
        assert_eq!(power.ends(), BTreeMap::from([(Edge::FrameSync, 1)]));
        assert_eq!(power.passed(), BTreeMap::from([(Edge::FrameWrite, 2), (Edge::FrameSync, 2)]));
        power.restore();
        assert_eq!(power.pass(Edge::FrameSync), Pass::On);
    }
}
