//! A queue of work from many threads to one worker.
//!
//! ```text
//!            finish: queued work is still taken            the worker got `None`, or closed
//!   open ──────────────────────────────────────▶ finishing ───────────────────────────────▶ closed
//!    └──────────────── close: queued work is given back ──────────────────────────────────────▲
//! ```
//!
//! *Invariant:* accepted work is either taken, or given back by [`HandOff::close`], whenever the end comes. So nobody
//! waits for an answer that never comes.

use crate::monitor::Monitor;
use std::collections::VecDeque;

/// A queue of work from many threads to one worker. Its users have to limit its length.
#[derive(Debug)]
pub struct HandOff<T> {
    state: Monitor<QueueState<T>>,
}

struct QueueState<T> {
    items: VecDeque<T>,
    /// No more work is accepted.
    is_finishing: bool,
}

impl<T> Default for HandOff<T> {
    fn default() -> Self {
        Self { state: Monitor::new(QueueState { items: VecDeque::new(), is_finishing: false }) }
    }
}

impl<T> HandOff<T> {
    /// Queues `item` and wakes the worker. Returns the item if the queue is finishing or closed.
    pub fn push(&self, item: T) -> Result<(), T> {
        self.state.change(|state| {
            if state.is_finishing {
                return Err(item);
            }
            state.items.push_back(item);
            Ok(())
        })
    }

    /// Changes the queued work without waking the worker. `None` if the queue is finishing or closed.
    pub fn amend<R>(&self, amend: impl FnOnce(&mut VecDeque<T>) -> R) -> Option<R> {
        self.state.access(|state| (!state.is_finishing).then(|| amend(&mut state.items)))
    }

    /// For the worker: waits until `pick` takes something from the queue, and returns it. `pick`'s second argument is
    /// whether the queue is finishing; it must then take something while any work is left. Returns `None` once the
    /// queue is finishing and `pick` took nothing.
    pub async fn take<R>(&self, mut pick: impl FnMut(&mut VecDeque<T>, bool) -> Option<R>) -> Option<R> {
        self.state
            .wait_for(|state| match pick(&mut state.items, state.is_finishing) {
                Some(taken) => Some(Some(taken)),
                None => state.is_finishing.then_some(None),
            })
            .await
    }

    /// Accepts no more work. Queued work can still be taken.
    pub fn finish(&self) {
        self.state.change(|state| state.is_finishing = true);
    }

    /// Accepts no more work, and gives back what was not taken.
    pub fn close(&self) -> VecDeque<T> {
        self.state.change(|state| {
            state.is_finishing = true;
            std::mem::take(&mut state.items)
        })
    }
}
