//! Runs a node's blocking tasks on the simulation's single thread instead of on dedicated threads.

use futures::future::BoxFuture;
use std::io;
use vestibule_raft::seams::Spawner;

/// Spawns tokio tasks instead of threads, which is safe because simulated devices never block.
#[derive(Debug, Clone, Copy, Default)]
pub struct TaskSpawner;

impl Spawner for TaskSpawner {
    fn spawn_blocking_task(&self, _name: &str, task: BoxFuture<'static, ()>) -> io::Result<()> {
        tokio::spawn(task);
        Ok(())
    }
}
