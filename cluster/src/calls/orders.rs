//! Reads of orders, and of lists of orders that take several pages.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use futures::future::BoxFuture;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::BTreeSet;
use vestibule_engine::{
    BoughtView, CancellationTasks, GetCancellationTasks, GetOrderRecords, GetOrders, GetOrdersByKey, GetPasses,
    GroupId, InGroup, ORDER_RECORDS_MAX, OrderFilter, OrderId, OrderKey, OrderRecord, OrderSelection, RecordPart,
    ShowtimeId,
};

/// How many queries for order records one read has in flight.
const RECORDS_CONCURRENCY: usize = 8;

impl ClusterCalls {
    /// Reads parts of an order from one state (linearizable read). `None` if there is no such order.
    ///
    /// ```
    /// # use vestibule_cluster::{CallError, ClusterCalls};
    /// # use vestibule_engine::{OrderId, order_part};
    /// # async fn example(cluster: ClusterCalls, id: OrderId) -> Result<(), CallError> {
    /// if let Some((lines, notes)) = cluster.order(id, (order_part::Lines, order_part::Notes)).await? {
    ///     println!("{} lines, {} changes", lines.lines.len(), notes.len());
    /// }
    /// # Ok(())
    /// # }
    /// ```
    pub async fn order<S: OrderSelection>(&self, id: OrderId, _parts: S) -> Result<Option<S::Output>, CallError> {
        let query = InGroup(id.group(), GetOrderRecords { ids: vec![id], parts: S::parts() });
        Ok(self.read(query).await?.pop().map(OrderRecord::unpack::<S>).transpose()?)
    }

    /// Like [`Self::order`], for any number of orders in any groups. Unknown orders are left out, and those of one group
    /// keep their sequence.
    pub async fn orders<S: OrderSelection>(
        &self,
        ids: Vec<OrderId>,
        _parts: S,
        consistency: Consistency,
    ) -> Result<Vec<(OrderId, S::Output)>, CallError> {
        let mut found = Vec::new();
        for record in self.order_records(ids, S::parts(), consistency).await? {
            found.push((record.order, record.unpack::<S>()?));
        }
        Ok(found)
    }

    fn order_records(
        &self,
        mut ids: Vec<OrderId>,
        parts: Vec<RecordPart>,
        consistency: Consistency,
    ) -> BoxFuture<'_, Result<Vec<OrderRecord>, CallError>> {
        ids.sort_by_key(|id| id.group());
        let mut reads = Vec::new();
        for ids in ids.chunk_by(|one, other| one.group() == other.group()).flat_map(|it| it.chunks(ORDER_RECORDS_MAX)) {
            let query = GetOrderRecords { ids: ids.to_vec(), parts: parts.clone() };
            reads.push(self.ask(InGroup(ids[0].group(), query), consistency));
        }
        Box::pin(stream::iter(reads).buffered(RECORDS_CONCURRENCY).try_concat())
    }

    /// A page of an organisation's orders with this key, and the cursor of the next page. An empty key matches all orders.
    pub async fn orders_by_key(
        &self,
        group: GroupId,
        filter: OrderFilter,
        key: &OrderKey,
    ) -> Result<(Vec<BoughtView>, Option<OrderId>), CallError> {
        if *key == OrderKey::default() {
            return self.read(InGroup(group, GetOrders(filter))).await;
        }
        self.read(InGroup(group, GetOrdersByKey(Box::new(filter), key.clone()))).await
    }

    /// A showtime's orders that have had a pass transfer.
    pub async fn orders_with_transfers(&self, showtime: ShowtimeId) -> Result<BTreeSet<OrderId>, CallError> {
        let mut orders = BTreeSet::new();
        let mut from = 0;
        loop {
            let Some(page) = self.read(GetPasses { showtime, from }).await? else { return Ok(orders) };
            orders.extend(page.passes.iter().filter(|pass| pass.generation > 1).map(|pass| pass.order));
            let Some(next) = page.next.filter(|next| *next > from) else { return Ok(orders) };
            from = next;
        }
    }

    /// Everything that a showtime's cancellation leaves to staff.
    pub async fn cancellation_tasks(&self, id: ShowtimeId) -> Result<CancellationTasks, CallError> {
        let mut all = CancellationTasks::default();
        let mut next = Some(0);
        while let Some(from) = next {
            let page = self.read(GetCancellationTasks(id, from)).await?;
            all.unreachable.extend(page.unreachable);
            all.payouts.iter_mut().zip(page.payouts).for_each(|(sum, more)| *sum = sum.saturating_add(more));
            next = page.next;
        }
        Ok(all)
    }
}
