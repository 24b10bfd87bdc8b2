//! One access code has one ticket limit: the orders of its former holders count against its present holder.

use super::CodeMark;
use super::gates::key;
use crate::shard::Shard;
use crate::shard::orders::address_limit::places_of;
use crate::{Fingerprint, OrderId, OrderView, QueueId, ShowtimeId, UserId};
use std::collections::BTreeSet;

impl Shard {
    /// Call this before the holder of a code of sale `id` loses it.
    pub(super) fn keep_orders_of_code(&mut self, id: QueueId, code: Fingerprint, holder: UserId) {
        if !self.state.rules().counts_released_orders {
            return;
        }
        let mut orders = BTreeSet::from_iter(self.use_by_holder(id, holder).orders);
        if !orders.is_empty() {
            let key = key(self.code_owner(id), code);
            orders.extend(self.identity.released_orders.get(&key).into_iter().flatten());
            self.identity.released_orders.insert(key, orders.into_iter().collect());
        }
    }

    /// The number of places in `sale` that were ordered by former holders of the access codes that a buyer uses for `id`.
    pub(in crate::shard) fn taken_by_former_holders(&self, id: ShowtimeId, sale: ShowtimeId, user: UserId) -> u32 {
        if self.identity.released_orders.is_empty() {
            return 0;
        }
        let buyer = self.identity.canonical_id(user);
        let gates: Vec<QueueId> = match self.tour_of(id) {
            Some(tour) => self.showtimes.range(tour.round_ids()).map(|round| round.id.own_queue()).collect(),
            None => vec![id.own_queue()],
        };
        let mut orders = BTreeSet::<OrderId>::new();
        for gate in gates {
            for one in self.identity.linked_ids(user) {
                if let Some(CodeMark::Released(code)) = self.identity.code_marks.get(&key(gate, one.0)) {
                    let key = key(self.code_owner(gate), code);
                    if self.holder_of_code(&key).is_some_and(|holder| self.identity.canonical_id(holder) == buyer) {
                        orders.extend(self.identity.released_orders.get(&key).into_iter().flatten());
                    }
                }
            }
        }
        let orders = orders.into_iter().filter_map(|order| self.order(order).ok());
        let of_others =
            orders.filter(|order| order.showtime == sale && self.identity.canonical_id(order.user) != buyer);
        of_others.map(places_of).fold(0, u32::saturating_add)
    }

    /// The present holder of the released code with which an order was placed.
    pub(in crate::shard) fn next_holder_of_code(&self, order: &OrderView) -> Option<UserId> {
        let owner = self.code_owner(self.queue_of_hold(order.hold, order.showtime));
        let mut released = self.identity.released_orders.with_prefix(&[owner.row_key()]);
        let (key, _) = released.find(|(_, orders)| orders.contains(&order.order))?;
        self.holder_of_code(key)
    }

    fn holder_of_code(&self, key: &[u64; 3]) -> Option<UserId> {
        self.identity.claims.get(key).flatten()
    }
}
