//! Compares shops' data and searches by key with the model, and checks that the list of changes misses nothing.

use super::{MachineAndModel, require_equal};
use crate::*;
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct OrderReplica {
    orders: BTreeMap<OrderId, BoughtView>,
    cursors: BTreeMap<OrganisationId, ChangePosition>,
}

impl MachineAndModel {
    pub(super) fn compare_shop_data(&mut self) -> Result<(), String> {
        let model = &self.model;
        let ids = model.orders.iter().map(|order| order.order).collect();
        let wanted = ShardAnswer::ShopData(model.shop_data.clone().into_iter().collect());
        require_equal("shops' data", &self.shard.query(&ShardQuery::ShopData(ids)), &wanted)?;
        for (user, reference) in [(Some(UserId(1)), None), (None, Some("cart")), (Some(UserId(2)), Some("cart"))] {
            let key = OrderKey { user, reference: reference.map(String::from) };
            let filter = OrderFilter { organisation: OrganisationId(1), limit: 2, ..OrderFilter::default() };
            let mut wanted = model.find_orders(&filter);
            wanted.retain(|BoughtView { order, .. }| {
                let stored = model.shop_data.get(&order.order).and_then(|data| data.reference.as_deref());
                user.is_none_or(|user| user == order.user) && (reference.is_none() || stored == reference)
            });
            require_equal("orders by key", &self.find_by_key(filter, &key), &wanted)?;
        }
        self.follow_changes()
    }

    fn find_by_key(&self, mut filter: OrderFilter, key: &OrderKey) -> Vec<BoughtView> {
        let mut found = Vec::new();
        loop {
            let query = ShardQuery::OrdersByKey(Box::new(filter.clone()), key.clone());
            let ShardAnswer::Orders { orders, next } = self.shard.query(&query) else { panic!() };
            found.extend(orders);
            filter.before = next;
            if next.is_none() {
                return found;
            }
        }
    }

    fn follow_changes(&mut self) -> Result<(), String> {
        for organisation in
            self.model.shows.keys().filter(|id| !id.is_rehearsal()).map(|id| self.shard.showtimes[id].organisation())
        {
            let after = self.replica.cursors.entry(organisation).or_default();
            let mut has_more = true;
            while has_more {
                let query = ShardQuery::OrderChanges { organisation, after: *after, limit: 2 };
                let ShardAnswer::OrderChanges(Some(page)) = self.shard.query(&query) else { panic!() };
                has_more = page.has_more;
                for (position, bought) in page.orders {
                    *after = position;
                    self.replica.orders.insert(bought.order.order, bought);
                }
            }
        }
        let tracked = self.model.orders.iter().filter(|order| !order.showtime.is_rehearsal());
        let wanted = tracked.map(|order| (order.order, self.model.bought_view(order))).collect();
        require_equal("changed orders", &self.replica.orders, &wanted)
    }
}
