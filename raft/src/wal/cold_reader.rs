//! A task that reads entries which are no longer in memory. Such reads block, and must not hold up the threads that
//! answer other requests while a peer or a group catches up.

use super::segment::Segment;
use std::io;
use tokio::sync::{mpsc, oneshot};

/// The maximum number of reads that may wait.
const JOBS_MAX: usize = 64;

/// A byte range in a segment.
pub(super) struct SegmentRange {
    pub(super) segment: Segment,
    pub(super) offset: u64,
    pub(super) len: usize,
}

struct Job {
    ranges: Vec<SegmentRange>,
    answer: oneshot::Sender<Vec<io::Result<Vec<u8>>>>,
}

/// Reads the ranges in order, until `is_wanted` returns false.
pub(super) async fn read_all(ranges: Vec<SegmentRange>, is_wanted: impl Fn() -> bool) -> Vec<io::Result<Vec<u8>>> {
    let mut found = Vec::with_capacity(ranges.len());
    for SegmentRange { segment, offset, len } in ranges {
        if !is_wanted() {
            break;
        }
        found.push(segment.file.read_at(offset, len).await);
    }
    found
}

/// A handle to the reader task. The task ends with the last handle.
pub(super) struct ColdReader(mpsc::Sender<Job>);

impl ColdReader {
    /// Returns a handle and the task, which the caller must run.
    pub(super) fn new() -> (Self, impl Future<Output = ()> + Send + 'static) {
        let (jobs, mut received) = mpsc::channel::<Job>(JOBS_MAX);
        let task = async move {
            while let Some(Job { ranges, answer }) = received.recv().await {
                let found = read_all(ranges, || !answer.is_closed()).await;
                // The caller may have stopped waiting.
                let _ = answer.send(found);
            }
        };
        (Self(jobs), task)
    }

    /// Reads the ranges.
    pub(super) async fn read(&self, ranges: Vec<SegmentRange>) -> io::Result<Vec<io::Result<Vec<u8>>>> {
        let ended = || io::Error::other("the reader of the log has ended");
        let (answer, answered) = oneshot::channel();
        self.0.send(Job { ranges, answer }).await.map_err(|_| ended())?;
        answered.await.map_err(|_| ended())
    }
}
