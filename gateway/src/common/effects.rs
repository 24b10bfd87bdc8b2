//! Tracks the effects of a request's commands for the audit log. Tracking is task-local and automatic, so no service
//! can omit it.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_cluster::{Applied, CallError, ProposeError};
use vestibule_engine::{Currency, OrderId, Outcome};

#[derive(Debug, Default)]
pub(crate) struct Effects {
    /// Whether any command took effect. Idempotent replays do not count.
    pub(crate) has_changed: bool,
    /// Whether any command has an unknown outcome.
    pub(crate) has_unknown_outcome: bool,
    /// The orders that the commands changed.
    pub(crate) orders: BTreeSet<OrderId>,
    /// The ids of what the commands created, which the request's path cannot name.
    pub(super) created: BTreeSet<String>,
    /// The encoded audit notes.
    pub(super) notes: Vec<String>,
    /// How many further notes did not fit into the entry.
    pub(super) omitted_notes: usize,
    /// The totals that become audit notes, by field and currency.
    pub(super) amounts: BTreeMap<(&'static str, Currency), i64>,
}

impl Effects {
    fn add_subjects(&mut self, outcome: &Outcome) {
        match outcome {
            Outcome::Ordered { order } => self.orders.extend([order.order]),
            Outcome::VenueCreated { venue, .. } => self.created.extend([venue.to_string()]),
            Outcome::EventStored { event, .. } => self.created.extend([event.to_string()]),
            Outcome::DraftStored { draft, .. } => self.created.extend([draft.to_string()]),
            Outcome::ShowtimeStored { showtime } => self.created.extend([showtime.showtime.to_string()]),
            Outcome::DraftPublished { showtimes } => {
                self.created.extend(showtimes.iter().map(|it| it.showtime.to_string()))
            }
            _ => {}
        }
    }
}

tokio::task_local!(static EFFECTS: RefCell<Effects>);

/// Runs `work` and returns its result with the effects of its commands.
pub(crate) async fn track<T>(work: impl Future<Output = T>) -> (T, Effects) {
    EFFECTS.scope(RefCell::default(), async { (work.await, EFFECTS.with(RefCell::take)) }).await
}

/// Changes the effects, if they are being tracked.
pub(super) fn update(change: impl FnOnce(&mut Effects)) {
    let _ = EFFECTS.try_with(|effects| change(&mut effects.borrow_mut()));
}

/// Records a command's result, if effects are being tracked.
pub(crate) fn record(result: Result<&Applied, &CallError>) {
    let _ = EFFECTS.try_with(|effects| match (result, &mut *effects.borrow_mut()) {
        (Ok(Applied { result: Ok(outcome), replayed: false, .. }), effects) => {
            effects.has_changed = true;
            effects.add_subjects(outcome);
        }
        (Err(CallError::Command(_, ProposeError::UnknownOutcome(_))), effects) => effects.has_unknown_outcome = true,
        _ => {}
    });
}

/// Records that the request has changed nothing, although its command was accepted.
pub(crate) fn discard() {
    update(|effects| effects.has_changed = false);
}
