//! What the commands of one request have done, for the audit log. So no use case can forget to say it.

use std::cell::RefCell;
use std::collections::BTreeSet;
use vestibule_cluster::{Applied, CallError, ProposeError};
use vestibule_engine::{OrderId, Outcome};

/// What the commands of a request have done.
#[derive(Debug, Default)]
pub(crate) struct Effects {
    /// Whether one was carried out, and not just repeated.
    pub(crate) has_changed: bool,
    /// Whether the outcome of one is not known.
    pub(crate) has_unknown_outcome: bool,
    /// The orders that they have changed.
    pub(crate) orders: BTreeSet<OrderId>,
}

tokio::task_local!(static EFFECTS: RefCell<Effects>);

/// Does the work, and tells what its commands have done.
pub(crate) async fn track<T>(work: impl Future<Output = T>) -> (T, Effects) {
    EFFECTS.scope(RefCell::default(), async { (work.await, EFFECTS.with(RefCell::take)) }).await
}

/// Notes the result of a command, if somebody wants to know.
pub(crate) fn record(result: Result<&Applied, &CallError>) {
    let _ = EFFECTS.try_with(|effects| match (result, &mut *effects.borrow_mut()) {
        (Ok(Applied { result: Ok(outcome), replayed: false, .. }), effects) => {
            effects.has_changed = true;
            effects.orders.extend(if let Outcome::Ordered { order } = outcome { Some(order.order) } else { None });
        }
        (Err(CallError::Command(_, ProposeError::UnknownOutcome(_))), effects) => effects.has_unknown_outcome = true,
        _ => {}
    });
}
