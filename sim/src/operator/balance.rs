//! The operator follows the balance that the controller publishes, as `ctl status` and `ctl rebalance` do.

use super::OPERATOR;
use crate::moment::Moment;
use crate::options::balancing::Balancing;
use crate::trace::Trace;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::sleep;
use vestibule_cluster::admin::Admin;
use vestibule_engine::{GroupId, NodeState, PlacementRecord};
use vestibule_proto::v1::{Balance, BalanceState};

/// The interval between two looks at the balance. It is much shorter than a freeze.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Polls the balance while the controller balances by itself, or a requested rebalance is unfinished.
#[derive(Default)]
pub(crate) struct BalanceWatch {
    /// Whether automatic balancing is still to be checked.
    is_watching: Cell<bool>,
    lifts_freezes: bool,
    is_rebalancing: Cell<bool>,
    rebalance_started: Notify,
    latest: RefCell<Option<Balance>>,
    /// The placements at the latest poll, if only the controller could have changed them since.
    placements: RefCell<BTreeMap<GroupId, PlacementRecord>>,
    moments: RefCell<Vec<Moment>>,
}

impl BalanceWatch {
    pub(super) fn new(balancing: Option<Balancing>) -> Self {
        Self {
            is_watching: Cell::new(balancing.is_some()),
            lifts_freezes: balancing.is_some_and(|it| it.lifts_freezes),
            ..Self::default()
        }
    }

    /// Repeats a request to rebalance until the balance is settled, because a new controller does not know of it.
    pub(super) fn follow_rebalance(&self) {
        self.is_rebalancing.set(true);
        self.placements.take();
        self.rebalance_started.notify_one();
    }

    /// Whether a requested rebalance is unfinished.
    pub(crate) fn is_rebalancing(&self) -> bool {
        self.is_rebalancing.get()
    }

    /// Stops following automatic balancing, so that the cluster can become idle.
    pub(crate) fn stop(&self) {
        self.is_watching.set(false);
    }

    /// The result of the latest poll. `None` if no controller answered.
    pub(crate) fn latest(&self) -> Option<Balance> {
        self.latest.borrow().clone()
    }

    /// Takes the coverage probes hit since the last call.
    pub(crate) fn take_moments(&self) -> Vec<Moment> {
        self.moments.take()
    }

    pub(super) async fn run(&self, admin: &Admin, trace: &Trace) {
        loop {
            let balance = if self.is_rebalancing.get() {
                self.continue_rebalance(admin).await
            } else if self.is_watching.get() {
                self.look(admin).await
            } else {
                self.rebalance_started.notified().await;
                continue;
            };
            let state = balance.as_ref().map(Balance::state);
            let is_frozen = balance.as_ref().is_some_and(|balance| !balance.freezes.is_empty());
            if self.latest.replace(balance).as_ref().map(Balance::state) != state {
                trace.note(OPERATOR, format!("the balance is {state:?}"));
            }
            if is_frozen {
                self.moments.borrow_mut().push(Moment::Freeze);
            }
            if is_frozen && self.lifts_freezes {
                let lifted = admin.lift_freezes().await;
                trace.note(OPERATOR, format!("lifting the freezes: {lifted:?}"));
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    async fn continue_rebalance(&self, admin: &Admin) -> Option<Balance> {
        let balance = admin.continue_rebalance().await.ok()?;
        self.is_rebalancing.set(balance.state() != BalanceState::Settled);
        Some(balance)
    }

    async fn look(&self, admin: &Admin) -> Option<Balance> {
        let overview = admin.quick_overview().await;
        let earlier = self.placements.take();
        let balance = overview.balance()?.clone();
        let is_retiring = overview.nodes.values().any(|it| !matches!(it.state, NodeState::Active | NodeState::Removed));
        if !is_retiring && !self.is_rebalancing.get() {
            let has_moved = |now: &PlacementRecord| earlier.get(&now.group).is_some_and(|it| it.voters != now.voters);
            if overview.placements.values().filter(|it| it.group != GroupId::DIRECTORY).any(has_moved) {
                self.moments.borrow_mut().push(Moment::AutomaticMove);
            }
            self.placements.replace(overview.placements);
        }
        Some(balance)
    }
}
