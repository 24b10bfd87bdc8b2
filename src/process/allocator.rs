//! Returns freed memory to the operating system, because a node's memory state follows its resident size.
//!
//! mimalloc has no thread of its own. It returns a page four seconds after it was freed, but only when a thread next
//! frees one. A page that another thread has emptied also stays with its owner until that allocates again. An idle
//! node would therefore keep the memory of compressed sales and removed replicas.

use futures::future::BoxFuture;
use std::cell::Cell;
use std::pin::pin;
use std::time::{Duration, Instant};
use vestibule_raft::seams::{Spawner, ThreadSpawner};

const COLLECTION_INTERVAL: Duration = Duration::from_secs(1);

thread_local! {
    static COLLECTED_AT: Cell<Option<Instant>> = const { Cell::new(None) };
}

/// Gives up this thread's empty pages, and returns the process's pages whose delay is over. A worker calls this
/// whenever it runs out of tasks.
pub(crate) fn collect_if_due() {
    if COLLECTED_AT.get().is_none_or(|at| at.elapsed() >= COLLECTION_INTERVAL) {
        COLLECTED_AT.set(Some(Instant::now()));
        // Forcing it would also return the pages that a busy process is about to use again.
        mimalloc::collect(false);
    }
}

/// Runs the only task of a thread, and collects on that thread while the task waits.
pub(crate) async fn collecting<T>(task: impl Future<Output = T>) -> T {
    let mut task = pin!(task);
    loop {
        match tokio::time::timeout(COLLECTION_INTERVAL, &mut task).await {
            Ok(output) => return output,
            Err(_) => collect_if_due(),
        }
    }
}

/// A [`ThreadSpawner`] whose checkpointer thread collects regularly. That thread loads every replica, and no commit
/// waits for it.
pub(crate) struct CollectingSpawner;

impl Spawner for CollectingSpawner {
    fn spawn_blocking_task(&self, name: &str, task: BoxFuture<'static, ()>) -> std::io::Result<()> {
        if name != "checkpointer" {
            return ThreadSpawner.spawn_blocking_task(name, task);
        }
        ThreadSpawner.spawn_blocking_task(name, Box::pin(collecting(task)))
    }
}
