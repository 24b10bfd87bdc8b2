//! Change tracking: lists an organisation's orders by their last change, without reading the unchanged ones.

use crate::incremental::{QueryBudget, cost};
use crate::shard::Shard;
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{ChangePosition, OrderChanges, OrderId, OrganisationId, Timestamp};
use std::collections::BTreeMap;
use std::ops::Bound;

type ChangeIndex = BTreeMap<(OrganisationId, ChangePosition), u64>;

#[derive(Debug, Default)]
pub(in crate::shard) struct ChangeTracker {
    /// The last change of each order that has had one since level 4, by order counter.
    pub(in crate::shard) positions: Table<ChangePosition>,
    /// When the group reached level 4, if it had orders by then.
    pub(in crate::shard) tracked_since: StoredMap<[u64; 0], Timestamp>,
    /// The counters of all orders. Derived.
    index: ChangeIndex,
    /// The highest number of a position. Derived.
    last_number: u64,
}

impl ChangeTracker {
    /// Removes an order without a tracked change from the list.
    pub(in crate::shard) fn remove(&mut self, order: OrderId, organisation: OrganisationId) {
        self.index.remove(&(organisation, self.position_of(order.counter())));
    }

    fn position_of(&self, counter: u64) -> ChangePosition {
        self.positions.get(counter).copied().unwrap_or(ChangePosition { at: Timestamp(0), number: counter })
    }
}

impl Shard {
    /// Records the time before which changes are unknown.
    pub(in crate::shard) fn start_tracking_changes(&mut self) {
        if self.orders.len() > 0 {
            self.changes.tracked_since.insert([], self.state.now);
        }
    }

    /// Moves an order, which must exist, behind all others in the list of changes. A new order enters the list.
    ///
    /// Each call takes the next stored number. A released command must therefore make as many calls as it did in its
    /// release, also through `order_mut`, or replicas differ during an upgrade.
    pub(in crate::shard) fn mark_changed(&mut self, id: OrderId) {
        let counter = id.counter();
        let showtime = self.orders.get(counter).expect("the caller found the order").showtime;
        let organisation = self.showtimes[&showtime].organisation();
        let changes = &mut self.changes;
        let mut position = changes.position_of(counter);
        // `last_number` is derived from the stored positions, so a purge must not delete any of them.
        if self.state.rules().tracks_order_changes && !showtime.is_rehearsal() {
            // A new order is not listed yet. Its default position can be that of another order's change at time 0.
            if changes.index.get(&(organisation, position)) == Some(&counter) {
                changes.index.remove(&(organisation, position));
            }
            // An order without a tracked change has its counter as its number, so the numbers start above all counters.
            changes.last_number = changes.last_number.max(self.counters.order).saturating_add(1);
            position = ChangePosition { at: self.state.now, number: changes.last_number };
            match changes.positions.get_mut(counter) {
                Some(stored) => *stored = position,
                None => changes.positions.insert(counter, position),
            }
        }
        changes.index.insert((organisation, position), counter);
    }

    /// One page of changes. It ends with the query's first step, so that no order can change while it is collected.
    pub(in crate::shard) fn order_changes(
        &self,
        organisation: OrganisationId,
        after: ChangePosition,
        limit: u32,
    ) -> Option<OrderChanges> {
        if !self.state.rules().tracks_order_changes {
            return None;
        }
        // An order without a tracked change may have changed at any time before tracking began.
        let is_early = after.number == 0 && self.changes.tracked_since.get(&[]).is_some_and(|since| after.at <= *since);
        let after = if is_early { ChangePosition::default() } else { after };
        let later = self.changes.index.range((Bound::Excluded((organisation, after)), Bound::Unbounded));
        let mut page = OrderChanges::default();
        let mut budget = QueryBudget::new(&self.state.bounds);
        for (&(_, position), &counter) in later.take_while(|((owner, _), _)| *owner == organisation) {
            if budget.is_spent() || page.orders.len() >= limit.max(1) as usize {
                page.has_more = true;
                break;
            }
            page.orders.extend(self.orders.get(counter).map(|order| (position, self.bought_view(order))));
            budget.spend(3 * self.orders.read_cost(counter) + cost::COPY);
        }
        Some(page)
    }

    fn compute_change_index(&self) -> ChangeIndex {
        let entries = self.orders.iter().filter_map(|(counter, order)| {
            Some(((self.showtimes.get(&order.showtime)?.organisation(), self.changes.position_of(counter)), counter))
        });
        entries.collect()
    }

    pub(in crate::shard) fn load_change_index(&mut self) -> Result<(), String> {
        self.changes.index = self.compute_change_index();
        self.changes.last_number = self.changes.positions.iter().map(|(_, it)| it.number).max().unwrap_or(0);
        self.audit_positions()
    }

    fn audit_positions(&self) -> Result<(), String> {
        let is_stray = |&(counter, position): &(u64, &ChangePosition)| {
            self.orders.get(counter).is_none() || position.number <= counter
        };
        match self.changes.positions.iter().find(is_stray) {
            Some((counter, _)) => Err(format!("order {counter} has an impossible change")),
            None if self.changes.index.len() as u64 != self.orders.len() => Err("two changes share a position".into()),
            None => Ok(()),
        }
    }

    pub(in crate::shard) fn audit_changes(&self) -> Result<(), String> {
        if self.changes.index != self.compute_change_index() {
            return Err("the index of changed orders is wrong".into());
        }
        self.audit_positions()
    }
}
